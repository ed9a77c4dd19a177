// Lists the files in folders that were dropped on the page.

/** Limits the scan, so that dropping a home folder by mistake doesn't freeze the page. A large class has a folder for each student. */
const MAX_FOLDERS = 2000;

/** A file, with its path from the dropped folder on. */
export interface DroppedFile {
  readonly file: File;
  readonly path: string;
}

/** Leaves out hidden folders. `isWanted` gets the name of each file. */
export async function filesInFolders(
  folders: readonly FileSystemEntry[],
  isWanted: (name: string) => boolean,
): Promise<DroppedFile[]> {
  const [waiting, found] = [[...folders], [] as DroppedFile[]];
  for (let i = 0; i < Math.min(waiting.length, MAX_FOLDERS); i++) {
    for (const entry of await entriesOf(waiting[i] as FileSystemDirectoryEntry)) {
      if (entry.isDirectory && !/^(\.|node_modules$)/.test(entry.name)) waiting.push(entry);
      if (!entry.isFile || !isWanted(entry.name)) continue;
      const file = await new Promise<File | null>((done) =>
        (entry as FileSystemFileEntry).file(done, () => done(null)),
      );
      if (file) found.push({ file, path: entry.fullPath.slice(1) });
    }
  }
  return found;
}

/** Lists a folder. `readEntries` returns the entries in batches, and an empty batch at the end. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const [reader, entries] = [folder.createReader(), [] as FileSystemEntry[]];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((done) => reader.readEntries(done, () => done([])));
    if (batch.length === 0) return entries;
    entries.push(...batch);
  }
}
