// Follows an event's causes back. They go on to the start of the run, so this file decides where to stop. The user can ask again
// from there.

import type { EventRef } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { directCauses, majorityOf } from './directCauses.ts';
import { compareEvents, type Past } from './past.ts';
import { snapshotCauses } from './snapshotCauses.ts';

/** Events, each with those of its direct causes that are among them. */
export type CauseGraph = ReadonlyMap<Event, readonly Event[]>;

/** The most messages in a row: a client's request, its redirection, one round of replication, and the answer. */
const MAX_HOPS = 6;

/** What lies between a cause and the event that was asked about. */
interface Path {
  readonly hops: number;
  readonly hasTimer: boolean;
  readonly hasMajority: boolean;
  /** The start of the majority's decision. What its answers rest on before that belongs to other decisions. */
  readonly floor: EventRef | null;
  /** The cause is one of a snapshot's two. Their own causes are left out, except the sending of a lost message. */
  readonly isBackground?: boolean;
}

const EMPTY_PATH: Path = { hops: 0, hasTimer: false, hasMajority: false, floor: null };

/** Returns an event with its causes. `also` is a second event whose causes are added. */
export function causesOf(past: Past, event: Event, also: Event = event): CauseGraph {
  const found = new Map<Event, readonly Event[]>();
  const queue: (readonly [Event, Path])[] = [
    [event, EMPTY_PATH],
    [also, { ...EMPTY_PATH, hops: MAX_HOPS - 2, hasMajority: true }],
  ];
  for (const [next, path] of queue) {
    if (found.has(next)) continue;
    const earlier = follow(past, next, path, next === event);
    found.set(next, [...new Set(earlier.map(([cause]) => cause))]);
    queue.push(...earlier);
  }
  return found;
}

/** Returns the direct causes of an event that belong to the explanation, each with its path. */
function follow(past: Past, event: Event, path: Path, isAsked: boolean): (readonly [Event, Path])[] {
  if (!isAsked && isBeginning(event, path)) return [];
  if (path.isBackground) {
    const sending = event.type === 'MessageLost' && past.eventAt(event.envelope.cause);
    return sending ? [[sending, path]] : [];
  }
  const majority = majorityOf(past, event);
  if (majority && path.hasMajority) return [];
  // A majority is shown whole, however far from the question it is.
  const hops = (majority ? Math.min(path.hops, 2) : path.hops) + (event.type === 'MessageSent' ? 1 : 0);
  const next: Path = {
    hops,
    hasTimer: path.hasTimer || event.type === 'TimerFired',
    hasMajority: path.hasMajority || majority !== null,
    floor: majority?.start ?? (path.floor && compareEvents(event, path.floor) > 0 ? path.floor : null),
  };
  const causes = [majority?.start ?? [], majority?.answers ?? [], directCauses(past, event)].flat();
  const belongs = (cause: Event) => {
    // An arrival is never shown without its sending.
    if (cause.type === 'MessageSent') return true;
    if (cause.type === 'MessageDelivered' && hops >= MAX_HOPS) return false;
    return !next.floor || compareEvents(cause, next.floor) >= 0;
  };
  return [
    ...causes.filter(belongs).map((cause) => [cause, next] as const),
    ...snapshotCauses(past, event)
      .filter(belongs)
      .map((cause) => [cause, { ...next, isBackground: true }] as const),
  ];
}

/** Whether an event is a good place to begin the explanation. A timeout is followed further only if the question is about it. */
function isBeginning(event: Event, { hops, hasTimer }: Path): boolean {
  if (event.type === 'TimerFired') return event.timer === 'heartbeat' || hasTimer || hops > 0;
  return event.type === 'OperationCalled';
}
