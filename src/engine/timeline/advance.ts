// Advances a run by one step: either the next simulated step, or a user command at its exact position.

import type { StepIndex, Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { commandsBefore, compareTimes } from '../../model/scenario/byHand.ts';
import type { Annotation, ExactTime, UserCommand } from '../../model/scenario/scenario.ts';
import type { Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { nextStory } from '../story/story.ts';
import type { Transition } from '../world/draft.ts';
import type { Stepper } from './source.ts';

/** A position in a run: a world, and the number of user commands performed so far (`done`). */
export interface RunPosition {
  readonly world: World;
  readonly done: number;
  /** Only the simulated run of a timeline has one. */
  readonly story?: Story | undefined;
}

/** A position, with the events of the step that led to it. */
export interface StepResult extends RunPosition {
  readonly events: readonly Event[];
}

/** Returns the time of the next step or user command, never before `world.now`, or NEVER if there is none. */
export function nextStepTick(
  { world, done }: RunPosition,
  userCommands: readonly UserCommand[],
  { nextAt }: Pick<Stepper, 'nextAt'>,
): Tick {
  const next = nextAt(world);
  const userCommand = userCommands[done];
  return userCommand === undefined ? next : Math.min(next, Math.max(userCommand.tick, world.now));
}

/**
 * Performs the next user command if it is due, otherwise the next step. A command whose exact position never comes (after an
 * engine change) runs before its tick ends. If nothing is due, returns the same position with no events.
 */
export function advanceRun(place: RunPosition, userCommands: readonly UserCommand[], stepper: Stepper): StepResult {
  const { world, done } = place;
  const userCommand = userCommands[done];
  if (userCommand !== undefined && isDue(userCommand, world, stepper.nextAt(world))) {
    const next = stepper.perform(world, userCommand.command, Math.max(userCommand.tick, world.now), 0);
    return positionAfter(place, next, done + 1);
  }
  return positionAfter(place, stepper.step(world), done);
}

/** Returns the position to which a step leads. `done` counts the user commands after it. */
export function positionAfter(place: RunPosition, { world, events }: Transition, done: number): StepResult {
  return { world, done, events, story: place.story && nextStory(place.story, { before: place.world, world, events }) };
}

/** Whether an annotation comes before the next step or user command. */
export function isAnnotationDue(
  annotation: Annotation,
  { world, done }: RunPosition,
  userCommands: readonly UserCommand[],
  { nextAt }: Pick<Stepper, 'nextAt'>,
): boolean {
  return isDue(annotation, world, nextAt(world)) && commandsBefore(annotation, userCommands) <= done;
}

function isDue({ tick, after }: ExactTime, world: World, next: Tick): boolean {
  if (tick !== next) return tick < next;
  return world.now < tick ? after === 0 : world.after >= after;
}

/** Replays from a position up to and including step `to`, and returns all events. */
export function replayEvents(
  from: RunPosition,
  to: StepIndex,
  userCommands: readonly UserCommand[],
  stepper: Stepper,
): Event[] {
  const events: Event[] = [];
  // The story adds no event, so it's left behind.
  let place: RunPosition = { world: from.world, done: from.done };
  while (place.world.step < to) {
    const result = advanceRun(place, userCommands, stepper);
    if (result.world === place.world) break;
    for (const event of result.events) events.push(event);
    place = result;
  }
  return events;
}

/** Sorts user commands into the order in which they are performed. */
export function sortUserCommands(userCommands: readonly UserCommand[]): UserCommand[] {
  return userCommands.slice().sort(compareTimes);
}
