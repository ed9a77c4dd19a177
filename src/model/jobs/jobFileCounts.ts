// Counts which intermediate and output files of a MapReduce job exist. The result is cached until a file is written.

import type { World } from '../world.ts';
import { storeOf } from '../world.ts';
import { allFiles, type FilesByFolder, type StoredFile } from './jobFiles.ts';

/** The state of a task's output file: missing, incomplete or under a temporary name, or complete (`there`). */
export type FileState = 'missing' | 'temporary' | 'there';

/** A file that a task must write, and its state. */
export interface TaskFileStatus {
  readonly state: FileState;
  /** Null if it's missing. */
  readonly file: StoredFile | null;
}

export interface JobFileCounts {
  /** The intermediate files, indexed by map task and then by reduce task. */
  readonly parts: readonly (readonly TaskFileStatus[])[];
  /** The output files, indexed by reduce task. */
  readonly outputs: readonly TaskFileStatus[];
  readonly partsThere: number;
  readonly outputsThere: number;
  /** The complete output files, in order. */
  readonly outputFiles: readonly StoredFile[];
}

const MISSING: TaskFileStatus = { state: 'missing', file: null };
const NAME = /^mr-(?:out-(\d+)|(\d+)-(\d+))(\..+)?$/;

const cache = new WeakMap<FilesByFolder, JobFileCounts>();

/** Returns the state of the job's files. Without a file store, all are missing. */
export function countJobFiles(world: Pick<World, 'nodes' | 'job' | 'setup'>): JobFileCounts {
  const files = storeOf(world)?.files;
  const [maps, reduces] = [world.job?.splits.length ?? 0, world.setup.job?.reduces ?? 0];
  if (!files) return countFiles([], maps, reduces);
  let counted = cache.get(files);
  if (counted === undefined) {
    counted = countFiles(allFiles(files), maps, reduces);
    cache.set(files, counted);
  }
  return counted;
}

function countFiles(files: readonly StoredFile[], maps: number, reduces: number): JobFileCounts {
  const parts = Array.from({ length: maps }, () => new Array<TaskFileStatus>(reduces).fill(MISSING));
  const outputs = new Array<TaskFileStatus>(reduces).fill(MISSING);
  const outputFiles: StoredFile[] = [];
  for (const file of files) {
    const [, output, map, reduce, temporary] = NAME.exec(file.name) ?? [];
    const row = output === undefined ? parts[Number(map)] : outputs;
    const place = Number(output ?? reduce);
    if (!row || !(place < reduces)) continue;
    const isThere = temporary === undefined && !file.partial;
    if (isThere && output !== undefined) outputFiles[place] = file;
    // A complete file still counts as complete while another attempt writes it again.
    if (isThere || row[place]?.state !== 'there') row[place] = { state: isThere ? 'there' : 'temporary', file };
  }
  const there = (cells: readonly TaskFileStatus[]) => cells.filter(({ state }) => state === 'there').length;
  return {
    parts,
    outputs,
    partsThere: parts.reduce((sum, row) => sum + there(row), 0),
    outputsThere: there(outputs),
    outputFiles: outputFiles.filter(Boolean),
  };
}
