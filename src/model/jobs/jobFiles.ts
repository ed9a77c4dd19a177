// The files in a MapReduce job's shared store. They are grouped in folders, so that a step copies little data.
import type { NodeId } from '../base/ids.ts';

/** An immutable file, as a worker sends it to the store. */
export interface TextFile {
  readonly name: string;
  readonly text: string;
  /** The length in UTF-8 bytes. */
  readonly bytes: number;
  /** The hash of the text, as 16 hex digits. */
  readonly digest: string;
}

export interface StoredFile extends TextFile {
  /** The file is incomplete, because its write is in progress or was interrupted. */
  readonly partial: boolean;
  /** The process that wrote the file; null for an input file. */
  readonly writer: NodeId | null;
}

/** The store's files by folder and name. Each task has its own folder (`folderOf`), so a write copies only that folder. */
export type FilesByFolder = Readonly<Record<string, Readonly<Record<string, StoredFile>>>>;

/** Returns the name of the file that a map task writes for a reduce task, as in the labs. */
export function intermediateFileName(map: number, reduce: number): string {
  return `mr-${map}-${reduce}`;
}

/** Returns the name of a reduce task's output file. */
export function outputFileName(reduce: number): string {
  return `mr-out-${reduce}`;
}

/** Returns a file's folder, which is its name without the last number: `mr-3` for `mr-3-7`, `mr-out` for `mr-out-2`. */
export function folderOf(name: string): string {
  return name.replace(/-\d+(?=\.|$)/, '');
}

export function fileNamed(files: FilesByFolder, name: string): StoredFile | null {
  const folder = folderOf(name);
  if (!Object.hasOwn(files, folder)) return null;
  const own = files[folder] ?? {};
  return Object.hasOwn(own, name) ? (own[name] as StoredFile) : null;
}

export function allFiles(files: FilesByFolder): StoredFile[] {
  return Object.values(files).flatMap((folder) => Object.values(folder));
}

/** Returns a copy with the files `more` added. They replace files of the same name. */
export function withFiles(files: FilesByFolder, more: readonly StoredFile[]): FilesByFolder {
  const changed: Record<string, Record<string, StoredFile>> = {};
  for (const file of more) {
    const name = folderOf(file.name);
    changed[name] ??= { ...files[name] };
    (changed[name] as Record<string, StoredFile>)[file.name] = file;
  }
  return { ...files, ...changed };
}

/** Returns a copy without the named files. */
export function withoutFiles(files: FilesByFolder, names: readonly string[]): FilesByFolder {
  const gone = new Set(names);
  const folders = Object.entries(files).flatMap(([name, folder]) => {
    if (!names.some((file) => folderOf(file) === name)) return [[name, folder] as const];
    const left = Object.entries(folder).filter(([file]) => !gone.has(file));
    return left.length === 0 ? [] : [[name, Object.fromEntries(left)] as const];
  });
  return Object.fromEntries(folders);
}
