// Recognises homework among the files that are dropped on the page. The grader is loaded only then.
import { decodeLeniently } from '../../../files/decodeText.ts';
import { HAND_IN_FORMAT, isSystemFile } from '../../../homework/handIn.ts';
import { pageStore } from '../../store/store.ts';
import { filesInFolders } from './droppedFolders.ts';

/** In a folder without homework, such as one of recordings, only this many files are opened. */
const MAX_PROBED_FILES = 50;

async function isHomeworkFile(file: File): Promise<boolean> {
  if (/\.zip$/i.test(file.name)) return true; // the page reads no other archives
  const head = await file
    .slice(0, 256)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  return decodeLeniently(new Uint8Array(head)).includes(`"${HAND_IN_FORMAT}"`);
}

/** Grades the files if there is homework among them, or if the dialog for grading is open. Returns false otherwise. */
export async function gradeIfHomework(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<boolean> {
  const loose = files.filter(({ name }) => !folders.some((folder) => folder.name === name));
  if (pageStore.getState().dialog !== 'grade') {
    let probed = 0;
    const inFolders = await filesInFolders(
      folders,
      (name) => /^[^.].*\.json/i.test(name) && probed++ < MAX_PROBED_FILES,
    );
    const heads = [...loose.slice(0, MAX_PROBED_FILES), ...inFolders.map(({ file }) => file)];
    if (!(await Promise.all(heads.map(isHomeworkFile))).includes(true)) return false;
  }
  const inFolders = await filesInFolders(folders, (name) => !isSystemFile(name));
  const { gradeDroppedFiles } = await import('./grading.ts');
  await gradeDroppedFiles([...loose.map((file) => ({ file, path: file.name })), ...inFolders]);
  return true;
}
