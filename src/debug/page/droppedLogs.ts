import { type DroppedFile, filesInFolders } from '../../ui/app/files/droppedFolders.ts';

/** Names such as `etcd.log`, `m1.txt`, `vault.log.2.gz` and `syslog`. A member's data files are too large to read in vain. */
const LOG_NAME = /^[^.].*\.(?:log|out|txt|jsonl?|gz)\b|^(?:syslog|messages)\b/i;

/** Returns the files that may be logs, named by their paths inside the folders. Folders with Go files are source code instead. */
export async function logsInFolders(folders: readonly FileSystemEntry[]): Promise<File[]> {
  const found = await filesInFolders(folders, (name) => LOG_NAME.test(name) || name.endsWith('.go'));
  if (found.some(({ path }) => path.endsWith('.go'))) return [];
  // The first file decides how all are read, so a note or a configuration must not come before the logs.
  const rank = ({ file }: DroppedFile) => Number(!/log\b/i.test(file.name));
  return found
    .sort((a, b) => rank(a) - rank(b) || a.path.localeCompare(b.path, 'en', { numeric: true }))
    .map(({ file, path }) => new File([file], folders.length > 1 ? path : path.slice(path.indexOf('/') + 1)));
}
