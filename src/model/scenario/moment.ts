// A position in a run, which can lie between two steps.
import type { StepIndex, Tick } from '../base/ids.ts';

/** A step, and a time from that step up to the next one. */
export interface Moment {
  readonly step: StepIndex;
  readonly tick: Tick;
}

export const compareMoments = (a: Moment, b: Moment): number => a.step - b.step || a.tick - b.tick;

/** A user's note, at the moment for which it was written. */
export interface PlacedNote extends Moment {
  readonly text: string;
}
