// The notes and checks after `by hand`. An annotation belongs to a moment, so every branch through that moment has it.

import type { Tick } from '../../model/base/ids.ts';
import { commandsBefore, compareTimes, countAtTime, isCheck } from '../../model/scenario/byHand.ts';
import type { Annotation, AnnotationAction, ExactTime } from '../../model/scenario/scenario.ts';
import { isAnnotationDue, nextStepTick, type RunPosition } from './advance.ts';
import type { Branch } from './branch.ts';
import type { Timeline } from './timeline.ts';

/** Returns the exact time of the cursor, when the page shows the time `tick`. */
export function timeAtCursor({ branch, place, source }: Timeline, tick: Tick): ExactTime {
  const { now, after } = place.world;
  const at = Math.max(now, Math.min(tick, nextStepTick(place, branch.userCommands, source)));
  return { tick: at, after: at === now ? after : 0 };
}

/**
 * Returns the annotations of a branch that forks at a position, when the page shows the time `tick`. A later note tells of the old
 * future, so it stays behind. A check says what the user wants of any future.
 */
export function annotationsOfFork({ branch, source }: Timeline, place: RunPosition, tick: Tick): Annotation[] {
  return branch.annotations.filter(
    (one) => isCheck(one) || (one.tick <= tick && isAnnotationDue(one, place, branch.userCommands, source)),
  );
}

/** Adds an annotation at the cursor, unless that moment already has the same one. */
export function addAnnotation(timeline: Timeline, action: AnnotationAction, tick: Tick): void {
  const { userCommands } = timeline.branch;
  const { done } = timeline.place;
  // A typed command may name another step than the one at which it runs. The lines must still be in the order of their times.
  const [previous, next] = [userCommands[done - 1], userCommands[done]];
  let time = timeAtCursor(timeline, tick);
  if (previous && compareTimes(time, previous) < 0) time = previous;
  if (next && compareTimes(time, next) > 0) time = next;
  const commandsAbove = countAtTime(userCommands.slice(0, done), time);
  const added = { tick: time.tick, after: time.after, ...(commandsAbove > 0 && { commandsAbove }), line: 0, action };
  for (const branch of branchesThrough(timeline, added)) {
    if (!branch.annotations.some((one) => isSame(one, added)))
      branch.annotations = [...branch.annotations, added].sort(compareAnnotations);
  }
  timeline.revision += 1;
}

export function removeAnnotation(timeline: Timeline, removed: Annotation): void {
  for (const branch of branchesThrough(timeline, removed))
    branch.annotations = branch.annotations.filter((one) => !isSame(one, removed));
  timeline.revision += 1;
}

/** Returns the run's own copy of an annotation, if it has one. That copy knows whether it came with the scenario. */
export const knownAnnotation = ({ branches }: Timeline, annotation: Annotation): Annotation =>
  branches.flatMap(({ annotations }) => annotations).find((one) => isSame(one, annotation)) ?? annotation;

const compareAnnotations = (a: Annotation, b: Annotation): number =>
  compareTimes(a, b) || (a.commandsAbove ?? 0) - (b.commandsAbove ?? 0);

const isSame = (a: Annotation, b: Annotation): boolean =>
  compareAnnotations(a, b) === 0 && JSON.stringify(a.action) === JSON.stringify(b.action);

/** Returns the branches that are the same run as the current one, up to the annotation. */
function branchesThrough({ branches, branch }: Timeline, annotation: Annotation): Branch[] {
  const pastOf = ({ userCommands }: Branch): string =>
    JSON.stringify(userCommands.slice(0, commandsBefore(annotation, userCommands)));
  const past = pastOf(branch);
  return branches.filter((other) => pastOf(other) === past);
}
