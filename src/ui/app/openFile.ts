// Opens a file of any kind, chosen in the page or dropped on it: saved work, a scenario, a user's tests or a recording.
import { pageStore } from '../store/store.ts';
import { openRecording, showStart } from './openRecording.ts';

/** `others` came with it, and count if they are logs of a cluster. */
export async function openFile(file: File, others: readonly File[] = []): Promise<void> {
  const { isWorkFile, loadWorkFile } = await import('./savedWork.ts');
  if (await isWorkFile(file)) return loadWorkFile(file);
  const { isScenarioFile, openScenarioFile } = await import('./scenarioFile.ts');
  if (await isScenarioFile(file)) return openScenarioFile(file);
  const { isProgram, openProgram } = await import('../sideRuns/ownTests.ts');
  if (!(await isProgram(file))) return openRecording(file, others);
  showStart(true);
  await openProgram(file);
}

/** Opens files that are dropped on the page. Without this, the browser would leave the page and show the file. */
export function watchDrops(): void {
  addEventListener('dragover', (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    // Only while the event lasts can a browser tell which of them are folders.
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
    void openDropped(
      files,
      entries.filter(({ isDirectory }) => isDirectory),
    );
  });
}

/** Go files and folders are the source of a recording. Without a recording, they get the message of an unknown file. */
async function openDropped(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<void> {
  const isSource = ({ name }: File) => name.endsWith('.go') || folders.some((folder) => folder.name === name);
  const file = files.find((one) => !isSource(one)) ?? (pageStore.getState().recording ? undefined : files[0]);
  const opened =
    file &&
    openFile(
      file,
      files.filter((one) => one !== file && !isSource(one)),
    );
  if (files.some(isSource)) {
    const { addSources, addSourceFolders } = await import('../sideRuns/sourceFiles.ts');
    addSources(files);
    await addSourceFolders(folders);
  }
  await opened;
}
