// Runs forwards or backwards to a breakpoint. Every step is checked, so the stop is exact.
import type { StepIndex, Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { Trigger } from '../../model/scenario/breakpoint.ts';
import type { LineByHand } from '../../model/scenario/byHand.ts';
import { advanceRun, isAnnotationDue, nextStepTick, type RunPosition } from './advance.ts';
import { checkpointBefore } from './checkpoints.ts';
import { seek, stepCursor, type Timeline } from './timeline.ts';
import { isHit, isSlow, type Step } from './triggers.ts';

/** The index of the first trigger that the cursor's step hits. `further` means interrupted, and `never` that no step hits one. */
export type BreakpointResult = number | 'further' | 'never';

/** How many steps a search checks before it asks whether it may go on. */
const stepsPerSlice = (triggers: readonly Trigger[]): number => (triggers.some(isSlow) ? 1 : 64);

/**
 * Moves the cursor to the next step that hits a trigger, up to the time `limit`. Pauses when `more()` is false; calling again
 * continues. Use `saveCursor` to go back.
 */
export function runToBreakpoint(
  timeline: Timeline,
  triggers: readonly Trigger[],
  limit: Tick,
  more: () => boolean,
): BreakpointResult {
  const { branch, source } = timeline;
  const slice = stepsPerSlice(triggers);
  for (let steps = 1; nextStepTick(timeline.place, branch.userCommands, source) <= limit; steps++) {
    const before = timeline.place;
    const events = stepCursor(timeline);
    const step = stepBetween(timeline, before, timeline.place, events);
    if (step.world === before.world) break; // no step is due
    const hit = triggers.findIndex((trigger) => isHit(trigger, step));
    if (hit >= 0) return hit;
    if (steps % slice === 0 && !more()) return 'further';
  }
  return 'never';
}

/**
 * Moves the cursor to the previous step that hits a trigger. When `more()` is false, it pauses at the first step that it hasn't
 * checked; calling again with `goesOn` continues there.
 */
export function runBackToBreakpoint(
  timeline: Timeline,
  triggers: readonly Trigger[],
  goesOn: boolean,
  more: () => boolean,
): BreakpointResult {
  const { world } = timeline.place;
  const slice = stepsPerSlice(triggers);
  const isStepUnchecked = goesOn || timeline.tick > world.now;
  let steps = 0;
  for (const step of stepsBackFrom(timeline, isStepUnchecked ? world.step : world.step - 1)) {
    const hit = triggers.findIndex((trigger) => isHit(trigger, step));
    if (hit >= 0) {
      seek(timeline, { step: step.world.step });
      return hit;
    }
    if (++steps % slice === 0 && !more()) {
      seek(timeline, { step: step.before.step });
      return 'further';
    }
  }
  return 'never';
}

/** Yields the steps from `last` down to the first. It replays them from one checkpoint at a time. */
function* stepsBackFrom(timeline: Timeline, last: StepIndex): Generator<Step> {
  const { branch, source } = timeline;
  for (let end = last; end > 0;) {
    const start = checkpointBefore(branch.checkpoints, { step: end - 1 });
    const steps: Step[] = [];
    for (let place = start, left = end - start.world.step; left > 0; left--) {
      const next = advanceRun(place, branch.userCommands, source);
      steps.push(stepBetween(timeline, place, next, next.events));
      place = next;
    }
    yield* steps.reverse();
    end = start.world.step;
  }
}

function stepBetween(timeline: Timeline, from: RunPosition, to: RunPosition, events: readonly Event[]): Step {
  const reaches = (line: LineByHand): boolean => hasReached(timeline, to, line) && !hasReached(timeline, from, line);
  return { before: from.world, world: to.world, events, reaches };
}

function hasReached({ branch, source }: Timeline, place: RunPosition, line: LineByHand): boolean {
  return typeof line === 'number' ? place.done > line : isAnnotationDue(line, place, branch.userCommands, source);
}
