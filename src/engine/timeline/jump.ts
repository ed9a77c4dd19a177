// Moves the cursor to the next or previous milestone. Milestones that were thinned out are found again by replay.

import { NEVER, type StepIndex, type Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { countStops } from '../../model/scenario/director.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import { nextStepTick, replayEvents } from './advance.ts';
import { checkpointBefore } from './checkpoints.ts';
import { hasAllMilestones, milestonesOf } from './milestones.ts';
import { saveCursor, seek, stepCursor, type Timeline } from './timeline.ts';

/** The limit for one jump. This many steps take about a second. */
export const MAX_JUMP_STEPS = 500_000;

/**
 * Moves the cursor to the next milestone of these kinds, simulating at most `horizon` ms past the head. If there is none, returns
 * false and changes nothing. A lesson's next stop may be any time away: after 'further', call again to continue.
 */
export function jumpToNextMilestone(
  timeline: Timeline,
  kinds: readonly MilestoneKind[],
  horizon: Tick,
): boolean | 'further' {
  const { branch, place, tick } = timeline;
  const goBack = saveCursor(timeline);
  const limit = Math.max(tick, branch.headTick) + horizon;
  if (hasAllMilestones(branch.milestones, kinds)) {
    const known = branch.milestones.list.find((m) => m.step > place.world.step && kinds.includes(m.kind));
    if (known) return seek(timeline, { step: known.step });
    seek(timeline, { step: branch.head.world.step });
  }
  const isWanted = (events: readonly Event[]) =>
    milestonesOf(events, place.world.processes).some((m) => kinds.includes(m.kind));
  if (runTo(timeline, isWanted, limit)) return true;
  if (!isStopComing(timeline.place.world, kinds)) return goBack();
  // One more step, because nothing at all may happen within the horizon.
  return isWanted(stepCursor(timeline)) || 'further';
}

/** Whether a lesson's script is on its way to a stop or an answer, and needs no help from the reader. */
function isStopComing({ director, script }: World, kinds: readonly MilestoneKind[]): boolean {
  const { wakeAt, stop } = director;
  if (wakeAt === NEVER) return false;
  if (kinds.includes('answer') && stop?.action.do === 'question' && stop.right === null) return true;
  return kinds.includes('stop') && (stop?.number ?? 0) < countStops(script);
}

/**
 * Moves the cursor to the next matching event, simulating at most `horizon` ms past the head. If there is none, returns false and
 * changes nothing.
 */
export function jumpToEvent(timeline: Timeline, isWanted: (event: Event) => boolean, horizon: Tick): boolean {
  const goBack = saveCursor(timeline);
  const limit = Math.max(timeline.tick, timeline.branch.headTick) + horizon;
  return runTo(timeline, (events) => events.some(isWanted), limit) || goBack();
}

/** Advances to the first step whose events match. Returns false if there is none by the time `limit`. */
function runTo(timeline: Timeline, isWanted: (events: readonly Event[]) => boolean, limit: Tick): boolean {
  const { branch, source } = timeline;
  for (
    let steps = 0;
    steps < MAX_JUMP_STEPS && nextStepTick(timeline.place, branch.userCommands, source) <= limit;
    steps++
  ) {
    const { world } = timeline.place;
    if (isWanted(stepCursor(timeline))) return true;
    if (timeline.place.world === world) break; // no step is due
  }
  return false;
}

/** Moves the cursor to the previous milestone of these kinds. Returns false if there is none. */
export function jumpToPreviousMilestone(timeline: Timeline, kinds: readonly MilestoneKind[]): boolean {
  const step = stepBefore(timeline, kinds);
  return step !== undefined && seek(timeline, { step });
}

function stepBefore({ branch, place, source }: Timeline, kinds: readonly MilestoneKind[]): StepIndex | undefined {
  const { step } = place.world;
  if (hasAllMilestones(branch.milestones, kinds)) {
    return branch.milestones.list.findLast((m) => m.step < step && kinds.includes(m.kind))?.step;
  }
  for (let last = step - 1; last > 0;) {
    const from = checkpointBefore(branch.checkpoints, { step: last - 1 });
    const segment = milestonesOf(replayEvents(from, last, branch.userCommands, source), from.world.processes);
    const found = segment.findLast((m) => kinds.includes(m.kind));
    if (found) return found.step;
    last = from.world.step;
  }
  return undefined;
}
