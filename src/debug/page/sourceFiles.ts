// The user's source files, for showing the lines that findings point to. They are kept apart from the page's state, so that
// they never get into a link, the browser's storage or an export.

import { createStore } from 'zustand/vanilla';
import { filesInFolders } from '../../ui/app/files/droppedFolders.ts';
import { type FoundLine, locateSourceLine, MAX_SOURCE_BYTES, splitSourceLines } from '../codePaths/sourceLines.ts';
import type { SourceLocation } from '../recording/sourceLocation.ts';

interface Source {
  /** The file's name, with the folders that the browser reveals. */
  readonly path: string;
  readonly text: () => Promise<string>;
}

export interface SourceFiles {
  /** The files that the user chose, newest first. */
  readonly chosen: readonly Source[];
  /** The files that the `raft-playground open` command serves. */
  readonly served: () => Promise<readonly Source[]>;
}

export const sourceFileStore = createStore<SourceFiles>(() => ({ chosen: [], served: async () => [] }));

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => {
    made ??= make();
    return made;
  };
}

const isSourceFile = ({ name }: { readonly name: string }): boolean => name.endsWith('.go');

/** A file is read only when a finding names it. */
export function addSourceFiles(files: readonly File[], pathOf = (file: File) => file.webkitRelativePath): void {
  const added = files
    .filter((file) => isSourceFile(file) && file.size <= MAX_SOURCE_BYTES)
    .map((file) => ({ path: pathOf(file) || file.name, text: once(() => file.text()) }));
  sourceFileStore.setState(({ chosen }) => ({ chosen: [...added, ...chosen] }));
}

export async function addSourceFolders(folders: readonly FileSystemEntry[]): Promise<void> {
  const found = await filesInFolders(folders, (name) => isSourceFile({ name }));
  const paths = new Map(found.map(({ file, path }) => [file, path]));
  addSourceFiles([...paths.keys()], (file) => paths.get(file) ?? '');
}

/** Sets the URL of a JSON map from file names to texts. It is fetched when the first source line is shown. */
export function setSourceFilesUrl(address: string): void {
  const load = async (): Promise<Source[]> => {
    const texts: Record<string, string> = await (await fetch(address)).json();
    return Object.entries(texts).map(([path, text]) => ({ path, text: async () => text }));
  };
  sourceFileStore.setState({ served: once(() => load().catch(() => [])) });
}

export type SourceLineMatch = FoundLine<{ readonly lines: readonly string[] }>;

/** Finds a source line; null if the file is missing. A same-named file in another folder counts only if it has the line. */
export async function findSourceLine(
  { chosen, served }: SourceFiles,
  place: SourceLocation,
): Promise<SourceLineMatch | null> {
  const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);
  const isSame = (path: string) => `/${path}`.endsWith(`/${place.file}`) || `/${place.file}`.endsWith(`/${path}`);
  const named = [...chosen, ...(await served())].filter(({ path }) => nameOf(path) === nameOf(place.file));
  // A browser can't read a file that was changed after it was chosen.
  const read = async ({ path, text }: Source) => [{ path, lines: splitSourceLines(await text()) }];
  const sources = (await Promise.all(named.map((source) => read(source).catch(() => [])))).flat();
  const found = locateSourceLine(
    place,
    sources.toSorted((a, b) => Number(isSame(b.path)) - Number(isSame(a.path))),
  );
  return found && (found.line !== null || isSame(found.source.path)) ? found : null;
}
