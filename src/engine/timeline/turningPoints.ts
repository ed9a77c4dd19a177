// Finds what changed the situation between the key events: crashes, restarts, partitions and new leaders.

import type { Event } from '../../model/event.ts';
import { eventProcess } from '../../model/eventTraits.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Past } from './past.ts';

const SPLITS: readonly Command['type'][] = ['partition', 'cut', 'disconnect'];
const REPAIRS: readonly Command['type'][] = ['heal', 'mend', 'connect'];
const SERVER_FAULTS: readonly Command['type'][] = ['wipe', 'restore', 'clock'];

const isCommand = (event: Event | undefined, types: readonly Command['type'][]): boolean =>
  event?.type === 'CommandPerformed' && types.includes(event.command.type);

/**
 * Returns the turning points from the first of the `main` events up to `end`, the most important first. Each is a list of events that
 * make sense only together, such as a crash and its restart.
 */
export function turningPoints(past: Past, main: readonly Event[], end: Event): (readonly Event[])[] {
  const { processes } = past.positionAt(end.step).world;
  const actors = new Set(main.map(eventProcess));
  const groups = processes.filter(({ id, kind }) => kind === 'server' && actors.has(id)).map(({ group }) => group);
  const isPeer = (node: string) => processes.some(({ id, group }) => id === node && groups.includes(group));
  const events = eventsSince(past, startOf(past, main), end);

  const faults = [...actors].flatMap((node) => {
    const own = events.filter((event) => eventProcess(event) === node);
    const last = (...types: readonly Event['type'][]) =>
      types.flatMap((type) => own.find((e) => e.type === type) ?? []);
    const commands = own.filter((event) => isCommand(event, SERVER_FAULTS)).slice(0, 1);
    return [last('NodeCrashed', 'NodeRestarted'), last('NodePaused', 'NodeResumed'), last('WriteFailed'), commands];
  });
  const split = events.find((event) => isCommand(event, SPLITS));
  const repair = events.find((event) => isCommand(event, REPAIRS) && event.step > (split?.step ?? end.step));
  const leaders = events.filter(
    (event) => (event.type === 'BecameLeader' || event.type === 'TransferStarted') && isPeer(event.node),
  );
  return [...faults, [split ?? [], repair ?? []].flat(), ...leaders.map((event) => [event])].filter(
    (part) => part.length > 0,
  );
}

/** A partition belongs to an explanation that begins during it. */
function startOf(past: Past, main: readonly Event[]): number {
  const step = Math.min(...main.map((event) => event.step));
  const change = past.findLast({ step, n: 0 }, (event) => isCommand(event, SPLITS) || isCommand(event, REPAIRS));
  return change && isCommand(change, SPLITS) ? change.step : step;
}

/** Newest first. */
function eventsSince(past: Past, step: number, end: Event): Event[] {
  const events: Event[] = [];
  for (const event of past.before(end)) {
    if (event.step < step) break;
    events.push(event);
  }
  return events;
}
