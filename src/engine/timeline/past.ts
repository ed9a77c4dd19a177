// Reads the past of a branch. Steps are replayed from checkpoints as needed, and each only once.

import type { EventRef, StepIndex } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { advanceRun, type RunPosition, replayEvents } from './advance.ts';
import type { Branch } from './branch.ts';
import { checkpointBefore } from './checkpoints.ts';
import type { Stepper } from './source.ts';

/** A search goes back this far at most, which takes about a second. */
const MAX_SEARCH_STEPS = 100_000;

export interface Past {
  readonly isRecorded: boolean;
  eventAt(ref: EventRef): Event | undefined;
  /** The events before `ref`, newest first. */
  before(ref: EventRef): Iterable<Event>;
  /** Returns the newest event before `ref` that matches. */
  findLast(ref: EventRef, matches: (event: Event) => boolean): Event | undefined;
  positionAt(step: StepIndex): RunPosition;
}

/** Orders events as they happened. */
export const compareEvents = (a: EventRef, b: EventRef): number => a.step - b.step || a.n - b.n;

export function readPast({ checkpoints, userCommands, head }: Branch, stepper: Stepper): Past {
  const replayed = new Map<RunPosition, readonly Event[]>();

  /** Returns the events between the two checkpoints around a step, and the step of the first checkpoint. */
  function around(step: StepIndex): { readonly events: readonly Event[]; readonly start: StepIndex } {
    const from = checkpointBefore(checkpoints, { step: step - 1 });
    const to = checkpoints[checkpoints.indexOf(from) + 1] ?? head;
    const events = replayed.get(from) ?? replayEvents(from, to.world.step, userCommands, stepper);
    replayed.set(from, events);
    return { events, start: from.world.step };
  }

  function* before(ref: EventRef): Iterable<Event> {
    for (let { step } = ref; step > Math.max(0, ref.step - MAX_SEARCH_STEPS);) {
      const { events, start } = around(step);
      yield* events.filter((event) => compareEvents(event, ref) < 0).reverse();
      step = start;
    }
  }

  return {
    isRecorded: head.world.setup.isRecorded === true,
    before,
    eventAt: (ref) => around(ref.step).events.find((event) => compareEvents(event, ref) === 0),
    findLast(ref, matches) {
      for (const event of before(ref)) if (matches(event)) return event;
      return undefined;
    },
    positionAt(step) {
      let place = checkpointBefore(checkpoints, { step });
      for (let at = place.world.step; at < step; at++) place = advanceRun(place, userCommands, stepper);
      return place;
    },
  };
}
