import { DEBUG_PARTS } from '../../debugParts.ts';

/** Opens files that are dropped on the page. Without this, the browser would leave the page and show the file. */
export function watchFileDrops(): void {
  addEventListener('dragover', (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    // The browser reveals which items are folders only during the drop event.
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
    void openDropped(
      files,
      entries.filter(({ isDirectory }) => isDirectory),
    );
  });
}

async function openDropped(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<void> {
  if (await (await import('./homeworkFiles.ts')).gradeIfHomework(files, folders)) return;
  const { openPlaygroundFile } = await import('./openFile.ts');
  if (files.length === 1 && folders.length === 0 && (await openPlaygroundFile(files[0] as File, []))) return;
  await (await DEBUG_PARTS.files?.())?.openDropped(files, folders);
}
