// A clip: the part of a run that an answer plays, from its cause to its result. It adds no line to the run's script, because
// that could change the run's random choices.
import type { StepIndex, Tick } from '../base/ids.ts';
import type { Event } from '../event.ts';
import type { Milestone } from '../timeline.ts';
import type { World } from '../world.ts';
import type { LessonStop } from './director.ts';

/**
 * Names a moment: a time in ms, the first step at which a condition of the scenario language holds, or the first stop or caption
 * with these words. The search begins at the clip's previous moment. `plus` goes on for that many ms.
 */
export type Cue =
  Tick | string | { readonly when: string; readonly plus: Tick } | { readonly caption: string; readonly plus?: Tick };

export interface StopCue {
  readonly at: Cue;
  /** What to mark, as in a lesson's `about` line. */
  readonly about?: string;
}

export interface ClipCues {
  readonly from: Cue;
  readonly stops: readonly StopCue[];
}

/** `at` is the time shown, which may lie between `step` and the next step. */
export interface ClipFrame {
  readonly step: StepIndex;
  readonly at: Tick;
  readonly world: World;
}

export interface FoundClip {
  readonly from: ClipFrame;
  readonly stops: readonly (ClipFrame & Pick<LessonStop, 'about'>)[];
  /** The world after each step, from the cause to the result. They share what didn't change, also in a worker's reply. */
  readonly worlds: readonly World[];
  /** The run's events and milestones up to the result. */
  readonly events: readonly Event[];
  readonly milestones: readonly Milestone[];
}

export const clipResult = ({ from, stops }: FoundClip): ClipFrame => stops.at(-1) ?? from;
