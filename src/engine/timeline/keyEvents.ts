// Chooses the few events that tell why an invariant broke: the two facts that conflict, the wrong decisions that led to them, and
// the turning points in between. An expectation that fails after a wrong decision has key events too.

import type { NodeId } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { eventProcess } from '../../model/eventTraits.ts';
import type { Envelope } from '../../model/network/message.ts';
import { type CauseGraph, causesOf } from './causes.ts';
import { conflictOf } from './conflicts.ts';
import { earlierViolation } from './directCauses.ts';
import { compareEvents, type Past } from './past.ts';
import { turningPoints } from './turningPoints.ts';

export interface KeyEvents {
  readonly facts: readonly Event[];
  readonly graph: CauseGraph;
}

/** The steps that fit on a laptop's screen. Only the facts and the wrong decisions may go beyond it. */
const MAX_STEPS = 8;
/** A bug repeats its wrong decision, and more examples say nothing new. */
const MAX_WRONG_DECISIONS = 2;

/** Returns null for an event that its causes explain. */
export function keyEventsOf(past: Past, event: Event): KeyEvents | null {
  if (past.isRecorded) return null;
  if (event.type === 'InvariantViolated') return keyEventsOfViolation(past, event);
  return event.type === 'ExpectationFailed' ? keyEventsOfFailure(past, event) : null;
}

function keyEventsOfViolation(past: Past, broken: EventOf<'InvariantViolated'>): KeyEvents {
  const facts = conflictOf(past, broken);
  const earlier = earlierViolation(past, broken);
  const earlierFacts = earlier?.type === 'InvariantViolated' ? conflictOf(past, earlier) : [];
  const trigger = (broken.cause && past.eventAt(broken.cause)) ?? [];
  const shown = [facts, earlierFacts, facts.some(({ step }) => step === broken.step) ? [] : trigger].flat();
  const wrong = withOrigin(past, wrongDecisionsBehind(past, broken, shown));
  const losses = facts.flatMap((fact) => (fact.type === 'MessageLost' ? sendingOf(past, fact) : []));
  const main = [...shown, ...losses, ...wrong, broken];
  const parts = [
    ...wrong.map((event) => messageBehind(past, event)),
    ...turningPoints(past, main, broken),
    ...shown.toReversed().map((event) => messageBehind(past, event)),
  ];
  return { facts, graph: graphOf(past, withPartsThatFit(main, parts)) };
}

/** Nothing tells which wrong decision an expectation depends on, so the first and the last are chosen. */
function keyEventsOfFailure(past: Past, failure: Event): KeyEvents | null {
  const wrong = [...past.before(failure)].filter((event) => event.wrong);
  const [last, first] = [wrong[0], wrong.at(-1)];
  if (!first || !last) return null;
  const main = [first, last, failure];
  const parts = [...turningPoints(past, main, failure), messageBehind(past, last)];
  const later = parts.filter((part) => part.every(({ step }) => step >= first.step));
  return { facts: [], graph: graphOf(past, withPartsThatFit(main, later)) };
}

/**
 * Returns the last wrong decisions among the causes of the facts. A wrong value can also wait in a server without causing an event,
 * as a lost vote does. So if the causes have none, returns the last one of a process that took part.
 */
function wrongDecisionsBehind(past: Past, broken: Event, facts: readonly Event[]): readonly Event[] {
  const causes = facts.flatMap((fact) => [...causesOf(past, fact).keys()]);
  const places = new Set(causes.map((event) => placeOf(event.step, eventProcess(event))));
  const start = Math.min(...causes.map(({ step }) => step));
  const among: Event[] = [];
  for (const event of past.before(broken)) {
    if (event.step < start) break;
    if (event.wrong && (event.step === broken.step || places.has(placeOf(event.step, event.wrong.node))))
      among.push(event);
  }
  if (among.length > 0) return among.slice(0, MAX_WRONG_DECISIONS);
  const lastOf = (events: readonly Event[]) =>
    past.findLast(broken, ({ wrong }) => wrong !== undefined && events.some((e) => eventProcess(e) === wrong.node));
  return [lastOf(facts) ?? lastOf(causes) ?? []].flat();
}

/** A wrong decision can follow from one of another kind: a leader renews the lease that it should have given up. */
function withOrigin(past: Past, wrong: readonly Event[]): readonly Event[] {
  const [only] = wrong;
  if (!only || wrong.length >= MAX_WRONG_DECISIONS) return wrong;
  const origin = past.findLast(only, (event) => event.wrong?.node === only.wrong?.node && event.type !== only.type);
  return origin ? [only, origin] : wrong;
}

const placeOf = (step: number, node: NodeId | null): string => `${step} ${node}`;

/** Returns the arrival that began an event's step, its sending, and the decision to send it. Empty if no message began the step. */
function messageBehind(past: Past, event: Event): readonly Event[] {
  const arrival = past.eventAt({ step: event.step, n: 0 });
  return arrival?.type === 'MessageDelivered' ? [arrival, ...sendingOf(past, arrival)] : [];
}

function sendingOf(past: Past, { envelope }: { readonly envelope: Envelope }): readonly Event[] {
  const sending = past.eventAt(envelope.cause);
  return sending ? [sending, decisionToSend(past, sending) ?? sending] : [];
}

/** A message may have waited for the disk. */
function decisionToSend(past: Past, { cause }: Event): Event | undefined {
  const event = cause ? past.eventAt(cause) : undefined;
  if (event?.type === 'WriteDone' || event?.type === 'WriteStarted') return decisionToSend(past, event);
  return event?.type === 'MessageDelivered' ? undefined : event;
}

/** Adds each part whole or not at all. The most important parts come first. */
function withPartsThatFit(main: readonly Event[], parts: readonly (readonly Event[])[]): ReadonlySet<Event> {
  const size = (events: readonly Event[]) =>
    new Set(events.filter((event) => event.type !== 'MessageSent' || main.includes(event)).map(({ step }) => step))
      .size;
  let chosen = main;
  for (const part of parts) {
    const more = [...chosen, ...part];
    if (size(more) <= Math.max(MAX_STEPS, size(chosen))) chosen = more;
  }
  return new Set(chosen);
}

function graphOf(past: Past, events: ReadonlySet<Event>): CauseGraph {
  const causes = (event: Event) => {
    if (event.type === 'MessageDelivered' || event.type === 'MessageLost') return [past.eventAt(event.envelope.cause)];
    if (event.type === 'MessageSent') return [decisionToSend(past, event)];
    return [past.eventAt({ step: event.step, n: 0 })];
  };
  const isShownBefore = (event: Event, cause: Event | undefined): cause is Event =>
    cause !== undefined && events.has(cause) && compareEvents(cause, event) < 0;
  return new Map([...events].map((event) => [event, causes(event).filter((cause) => isShownBefore(event, cause))]));
}
