// Collects the events of one step and links each to its cause.
import type { Event, Happening } from '../../model/event.ts';
import type { EventRef, StepIndex, Tick } from '../../model/ids.ts';
import type { Envelope } from '../../model/message.ts';

/** The events of the step under way. `cause` is what the next event will be put down to. */
export interface Recorder {
  /** The instant. */
  readonly now: Tick;
  readonly step: StepIndex;
  readonly events: Event[];
  cause: EventRef | null;
}

/** A recorder for a step in which these events have happened already. What is noted next has no cause until it is given one. */
export function recorder(now: Tick, step: StepIndex, events: readonly Event[] = []): Recorder {
  return { now, step, events: [...events], cause: null };
}

/** Names the event that was recorded last. */
export function latest(rec: Recorder): EventRef {
  return { step: rec.step, n: rec.events.length - 1 };
}

/** Puts what is noted next down to this step: to its last decision, or else to what it did last but send. */
export function blameStep(rec: Recorder): void {
  const decided = rec.events.findLastIndex((event) => 'rule' in event);
  const n = decided >= 0 ? decided : rec.events.findLastIndex(({ type }) => type !== 'MessageSent');
  rec.cause = n < 0 ? null : { step: rec.step, n };
}

/** Records what happened. What happens next in this step is put down to it. */
export function note(rec: Recorder, happening: Happening): void {
  record(rec, happening);
  rec.cause = latest(rec);
}

type Stamped = { at: Tick; step: StepIndex; n: number; cause: EventRef | null };

/**
 * Records what happened without making it the cause of what follows: a message sent, say. The happening must be a fresh
 * literal: it is stamped with its place and becomes the event (a copy would cost twenty times as much).
 */
export function record(rec: Recorder, happening: Happening): void {
  const event = happening as Event & Stamped;
  event.at = rec.now;
  event.step = rec.step;
  event.n = rec.events.length;
  event.cause = rec.cause;
  rec.events.push(event);
}

/** Records the two things that happen most, a message sent and a message delivered. */
export function recordMessage(rec: Recorder, type: 'MessageSent' | 'MessageDelivered', envelope: Envelope): void {
  rec.events.push({ type, envelope, at: rec.now, step: rec.step, n: rec.events.length, cause: rec.cause });
}
