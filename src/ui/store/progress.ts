// Which lessons the reader has finished, and where the last visit ended.
import { changeSaved, readSaved } from './saved.ts';
import { type Fields, itemsIn, textsIn } from './savedFormat.ts';
import { SLOTS } from './storage.ts';

export interface Place {
  /** The lesson that was open last. */
  readonly lesson: string | null;
  /** The number of its stop, from 1; 0: its beginning. */
  readonly stop: number;
  /** Which text of the lesson has that stop, as in a link. Null: the place was saved by a release that didn't say. */
  readonly revision: string | null;
}

export interface Progress extends Place {
  /** Ids of lessons, and of tests that were passed. */
  readonly finished: readonly string[];
}

export function progressIn({ finished, lesson, stop, revision }: Fields): Progress {
  return {
    finished: textsIn(finished),
    lesson: typeof lesson === 'string' ? lesson : null,
    stop: typeof stop === 'number' && Number.isInteger(stop) && stop > 0 ? stop : 0,
    revision: typeof revision === 'string' ? revision : null,
  };
}

export const readProgress = (): Progress => progressIn(readSaved(SLOTS.lessons));

/** Notes where the reader is, and more lessons that are finished. A finished lesson stays finished. */
export function addProgress({ finished, lesson, stop, revision }: Progress): void {
  changeSaved(SLOTS.lessons, (saved) => ({
    finished: [...new Set([...itemsIn(saved.finished), ...finished])],
    lesson,
    stop,
    revision,
  }));
}
