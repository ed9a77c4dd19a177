// What a job's table knows of one moment: where its key is, and the state of each file.
import { toArray } from '../../../model/base/list.ts';
import { countJobFiles, type FileState, type TaskFileStatus } from '../../../model/jobs/jobFileCounts.ts';
import type { KeyTrail } from '../../../model/jobs/keyTrail.ts';
import { type TaskKind, taskName } from '../../../model/jobs/mapreduce.ts';
import type { World } from '../../../model/world.ts';

/** omitted: the task's result was accepted, but it hasn't written this file. Only a bug causes this. */
export type ShownState = FileState | 'omitted';

export interface ShownFile extends Pick<TaskFileStatus, 'file'> {
  readonly state: ShownState;
}

/** A trail with the files that it was counted in, so that the table never mixes the files of two moments. */
export interface FollowedKey {
  readonly trail: KeyTrail;
  readonly files: {
    /** By map task, and then by reduce task. */
    readonly parts: readonly (readonly ShownFile[])[];
    readonly outputs: readonly ShownFile[];
  };
}

const OMITTED: ShownFile = { state: 'omitted', file: null };

export function followedKeyIn(world: World, trail: KeyTrail): FollowedKey {
  const { parts, outputs } = countJobFiles(world);
  const accepted = new Set(
    toArray(world.ghost.attempts).flatMap(({ task, outcome }) => (outcome === 'won' ? taskName(task) : [])),
  );
  const shown = (status: TaskFileStatus, kind: TaskKind, number: number): ShownFile =>
    status.state === 'missing' && accepted.has(taskName({ kind, number })) ? OMITTED : status;
  return {
    trail,
    files: {
      parts: parts.map((row, map) => row.map((status) => shown(status, 'map', map))),
      outputs: outputs.map((status, reduce) => shown(status, 'reduce', reduce)),
    },
  };
}
