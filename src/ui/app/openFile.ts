// Opens a file of any kind, chosen in the page or dropped on it: saved work, a scenario, a user's tests or a recording.
import { openRecording, showStart } from './openRecording.ts';

export async function openFile(file: File): Promise<void> {
  const { isWorkFile, loadWorkFile } = await import('./savedWork.ts');
  if (await isWorkFile(file)) return loadWorkFile(file);
  const { isScenarioFile, openScenarioFile } = await import('./scenarioFile.ts');
  if (await isScenarioFile(file)) return openScenarioFile(file);
  const { isProgram, openProgram } = await import('../sideRuns/ownTests.ts');
  if (!(await isProgram(file))) return openRecording(file);
  showStart(true);
  await openProgram(file);
}

/** Opens files that are dropped on the page. Without this, the browser would leave the page and show the file. */
export function watchDrops(): void {
  addEventListener('dragover', (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', (event) => {
    const [file] = event.dataTransfer?.files ?? [];
    if (!file) return;
    event.preventDefault();
    void openFile(file);
  });
}
