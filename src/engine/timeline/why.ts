// Answers "why did this happen?" with the set of events that led to it.

import type { EventRef } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { eventProcess } from '../../model/eventTraits.ts';
import { isKvWrite } from '../../model/kv/opTraits.ts';
import { withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import { serversOf } from '../../model/world.ts';
import type { Cause, Explanation, WhySubject } from '../../wire/why.ts';
import { type CauseGraph, causesOf } from './causes.ts';
import { addsEntry, covers } from './facts.ts';
import { keyEventsOf } from './keyEvents.ts';
import { timeMeasuredAt, withWait } from './measuredWait.ts';
import { compareEvents, type Past, readPast } from './past.ts';
import type { Timeline } from './timeline.ts';

/** Explains an event of the current branch. Null if the event doesn't exist. */
export function explain({ branch, source }: Timeline, ref: EventRef): Explanation | null {
  const past = readPast(branch, source);
  const event = past.eventAt(ref);
  if (!event) return null;
  const measuredMs = timeMeasuredAt(past, event, source);
  if (measuredMs === null) return explainIn(past, event);
  const causes = causesOf(past, event);
  const graph = event.type === 'BecameLeader' ? withWait(past, causes, event, event.at - measuredMs) : causes;
  return { ...explanationOf(past, event, graph), measuredMs };
}

/** `also` is a second event whose causes are added. */
export function explainIn(past: Past, event: Event, also: Event = event): Explanation {
  const keyEvents = also === event ? keyEventsOf(past, event) : null;
  if (!keyEvents) return explanationOf(past, event, causesOf(past, event, also));
  return { ...explanationOf(past, event, keyEvents.graph), keyEvents: { facts: keyEvents.facts.map(refOf) } };
}

function explanationOf(past: Past, event: Event, graph: CauseGraph): Explanation {
  const causes = [...graph]
    .sort(([a], [b]) => compareEvents(a, b))
    .map(([one, after]): Cause => ({ event: one, after: after.map(refOf), ...votersAt(past, one) }));
  const { world } = past.positionAt(event.step);
  const processes = world.processes.map((process, i) => ({ ...process, health: world.nodes[i]?.health ?? 'up' }));
  return { event, causes, processes: withoutHiddenSpares(world, processes, ({ id }) => id) };
}

const refOf = ({ step, n }: EventRef): EventRef => ({ step, n });

function votersAt(past: Past, event: Event): Pick<Cause, 'voters'> {
  if (event.type !== 'VoteCounted' && event.type !== 'PreVoteCounted' && event.type !== 'BecameLeader') return {};
  const server = serversOf(past.positionAt(event.step).world).find(({ id }) => id === event.node);
  return server ? { voters: server.raft.members.voters.length } : {};
}

/** Returns the last event up to the cursor that made a server the leader, or gave it an entry or a value. */
export function originOf({ branch, source, place }: Timeline, subject: WhySubject): EventRef | null {
  const found = readPast(branch, source).findLast(
    { step: place.world.step + 1, n: 0 },
    (event) => eventProcess(event) === subject.node && isOrigin(event, subject),
  );
  return found ? refOf(found) : null;
}

function isOrigin(event: Event, subject: WhySubject): boolean {
  switch (subject.kind) {
    case 'leader':
      return event.type === 'BecameLeader';
    case 'entry': {
      const { index } = subject;
      return event.type === 'CommitAdvanced' ? covers(event, index) : addsEntry(event, index);
    }
    case 'value': {
      // A snapshot replaces all values, so no earlier entry explains one.
      if (event.type !== 'EntryApplied') return event.type === 'SnapshotInstalled';
      const { op } = event.entry;
      const isWrite = isKvWrite(op) && op.key === subject.key;
      return isWrite && !event.repeated && event.result?.ok === true;
    }
  }
}
