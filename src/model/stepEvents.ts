// The events of one step, and the process that takes it.
import type { NodeId } from './base/ids.ts';
import type { Event } from './event.ts';
import { eventProcess } from './eventTraits.ts';

/** Returns the events of one step. `events` must be sorted by step. */
export function eventsOfStep(events: readonly Event[], step: number): readonly Event[] {
  let end = events.length;
  while (end > 0 && (events[end - 1]?.step ?? 0) > step) end--;
  let start = end;
  while (start > 0 && events[start - 1]?.step === step) start--;
  return events.slice(start, end);
}

/** These events name a process that may not have acted. */
const PASSIVE_EVENTS: readonly Event['type'][] = [
  'InvariantViolated',
  'MistakeFound',
  'CommandPerformed',
  'MessageLost',
  'MessageDelayed',
  'MessageDuplicated',
];

/**
 * Returns the process that takes a step; null if none does, or several. `changed` adds the processes whose state has
 * changed, because a recording has steps without events.
 */
export function findActor(events: readonly Event[], changed: readonly NodeId[] = []): NodeId | null {
  const named = events
    .filter(({ type }) => !PASSIVE_EVENTS.includes(type))
    .map(eventProcess)
    .filter((id) => id !== null);
  // A command such as `clock n1 25%` has no further event.
  const commanded = events.find((event) => event.type === 'CommandPerformed')?.nodes ?? [];
  const [actor = null, other] = new Set([...(named.length > 0 ? named : commanded), ...changed]);
  return other === undefined ? actor : null;
}
