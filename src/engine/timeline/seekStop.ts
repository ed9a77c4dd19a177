// Moves the cursor to a lesson's stop. Goals on the way get the lesson's own solution.

import { countStops } from '../../model/scenario/director.ts';
import { LESSON_STOP_KINDS, SEARCH_HORIZON_MS } from '../../model/timeline.ts';
import { jumpToNextMilestone } from './jump.ts';
import { seek, type Timeline } from './timeline.ts';
import { solveGoal } from './userCommands.ts';

/** Like `runToStop`, but in both directions. The reader's moves stay, up to the last stop that the branch has reached. */
export function seekStop(timeline: Timeline, number: number, more: () => boolean): boolean {
  const known = timeline.branch.milestones.list.filter(({ kind }) => LESSON_STOP_KINDS.includes(kind));
  seek(timeline, { step: (known[number - 1] ?? known.at(-1))?.step ?? 0 });
  return runToStop(timeline, number, more);
}

/**
 * Runs on to the stop with this number, counted from 1, or else to the last one that can be reached. Returns false if
 * `more` has interrupted it; calling again continues.
 */
export function runToStop(timeline: Timeline, number: number, more: () => boolean): boolean {
  const last = Math.min(number, countStops(timeline.place.world.script));
  const isThere = (): boolean => (timeline.place.world.director.stop?.number ?? 0) >= last;
  while (!isThere()) {
    const { director, step } = timeline.place.world;
    // Past the goal's own step, its solution is already under way.
    if (director.stop?.step === step) solveGoal(timeline);
    if (!jumpToNextMilestone(timeline, LESSON_STOP_KINDS, SEARCH_HORIZON_MS)) return true;
    if (!more()) return isThere();
  }
  return true;
}
