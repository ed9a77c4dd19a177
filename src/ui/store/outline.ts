// What Play knows of a script before it has been played: where its captions are, and where it ends.
import { createStore } from 'zustand/vanilla';
import type { Moment, PlacedNote } from '../../model/scenario/moment.ts';

export interface Outline {
  readonly captions: readonly PlacedNote[];
  readonly end: Moment;
}

/** Null unless the page may look ahead, and has. `script/lookAhead.ts` fills it. */
export const outlineStore = createStore<Outline | null>(() => null);
