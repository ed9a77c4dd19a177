// From one milestone to the next. Milestones that were thinned out for drawing are found again by running that part again.
import type { Event } from '../../model/event.ts';
import type { StepIndex, Tick } from '../../model/ids.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import { lastBefore } from './checkpoints.ts';
import { isComplete, milestonesOf } from './milestones.ts';
import { onward, returnPoint, seek, type Timeline } from './timeline.ts';
import { eventsUpTo, nextTick } from './walk.ts';

/** Most steps that one search runs: about a second. */
export const MOST_STEPS = 500_000;

/**
 * Moves the cursor to the next milestone of one of these kinds, running the branch on for at most `horizon` ms beyond what
 * is known of it. False: there is none; the cursor stays, and the branch has been run no further than before.
 */
export function jumpForward(timeline: Timeline, kinds: readonly MilestoneKind[], horizon: Tick): boolean {
  const { branch, place, tick } = timeline;
  const goBack = returnPoint(timeline);
  const limit = Math.max(tick, branch.headTick) + horizon;
  if (isComplete(branch.milestones, kinds)) {
    const known = branch.milestones.list.find((m) => m.step > place.world.step && kinds.includes(m.kind));
    if (known) return seek(timeline, { step: known.step });
    seek(timeline, { step: branch.head.world.step });
  }
  const isWanted = (events: readonly Event[]) =>
    milestonesOf(events, place.world.processes).some((m) => kinds.includes(m.kind));
  return runTo(timeline, isWanted, limit) || goBack();
}

/**
 * Moves the cursor to the next step with an event like this, running on for at most `horizon` ms beyond what is known of the
 * branch. False: there is none; the cursor stays.
 */
export function jumpToEvent(timeline: Timeline, isWanted: (event: Event) => boolean, horizon: Tick): boolean {
  const goBack = returnPoint(timeline);
  const limit = Math.max(timeline.tick, timeline.branch.headTick) + horizon;
  return runTo(timeline, (events) => events.some(isWanted), limit) || goBack();
}

/** Runs on to the first step with such events. False: there is none by the instant `limit`. */
function runTo(timeline: Timeline, isWanted: (events: readonly Event[]) => boolean, limit: Tick): boolean {
  const { branch, source } = timeline;
  for (let steps = 0; steps < MOST_STEPS && nextTick(timeline.place, branch.userCommands, source) <= limit; steps++) {
    const { world } = timeline.place;
    if (isWanted(onward(timeline))) return true;
    if (timeline.place.world === world) break; // nothing is pending
  }
  return false;
}

/** Moves the cursor to the milestone of one of these kinds before it. False: there is none; the cursor stays. */
export function jumpBack(timeline: Timeline, kinds: readonly MilestoneKind[]): boolean {
  const step = stepBefore(timeline, kinds);
  return step !== undefined && seek(timeline, { step });
}

function stepBefore({ branch, place, source }: Timeline, kinds: readonly MilestoneKind[]): StepIndex | undefined {
  const { step } = place.world;
  if (isComplete(branch.milestones, kinds)) {
    return branch.milestones.list.findLast((m) => m.step < step && kinds.includes(m.kind))?.step;
  }
  for (let last = step - 1; last > 0; ) {
    const from = lastBefore(branch.checkpoints, { step: last - 1 });
    const segment = milestonesOf(eventsUpTo(from, last, branch.userCommands, source), from.world.processes);
    const found = segment.findLast((m) => kinds.includes(m.kind));
    if (found) return found.step;
    last = from.world.step;
  }
  return undefined;
}
