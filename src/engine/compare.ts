// Runs two versions of a scenario side by side, and finds the first thing that happens in only one of them.

import type { Event } from '../model/event.ts';
import type { Tick } from '../model/ids.ts';
import { isEqual } from '../model/isEqual.ts';
import type { JobData } from '../model/mapreduce.ts';
import type { Scenario, UserCommand } from '../model/scenario.ts';
import type { ServerNode, World } from '../model/world.ts';
import type { CompareRequest, Difference, HiddenDifference } from '../wire/protocol.ts';
import { CHECKED, simulate } from './timeline/source.ts';
import { type Arrival, advance, inOrder, nextTick } from './timeline/walk.ts';

/**
 * The first difference between the events of two runs up to an instant, or null. The scenarios may differ only in their rules
 * (see `withoutBugs`), so their steps are the same until then.
 */
export function firstDifference({ scenario, other, until, data }: Omit<CompareRequest, 'type'>): Difference | null {
  const [one, two] = [begin(scenario, data), begin(other, data)];
  let cause: HiddenDifference | null = null;
  for (;;) {
    const at = Math.min(comingAt(one), comingAt(two));
    if (at > until) return null;
    for (const run of [one, two]) run.next = advance(run.place, run.userCommands, CHECKED);
    const pair = firstPair(one.next.events, two.next.events);
    if (pair) return { at, runs: [sideOf(one, pair[0], at), sideOf(two, pair[1], at)], cause };
    for (const run of [one, two]) run.place = run.next;
    const hidden = hiddenDifference(one.place.world, two.place.world);
    cause = hidden && (cause ?? hidden);
  }
}

/** What a server decides without an event. Later it acts on it. */
const HIDDEN: readonly (readonly [HiddenDifference['what'], (server: ServerNode) => HiddenDifference['values'][0]])[] =
  [
    ['votedFor', ({ raft }) => raft.votedFor],
    ['electionTimeout', ({ electionTimer }) => electionTimer?.firesAt ?? null],
    ['leaseStart', ({ raft: { role } }) => (role.kind === 'leader' ? (role.rounds?.leaseFrom ?? null) : null)],
  ];

/** The first thing in which two servers differ although the same has happened to them. */
function hiddenDifference(one: World, two: World): HiddenDifference | null {
  for (const [i, node] of one.nodes.entries()) {
    const twin = two.nodes[i];
    if (node.kind !== 'server' || twin?.kind !== 'server') continue;
    for (const [what, read] of HIDDEN) {
      const values = [read(node), read(twin)] as const;
      if (values[0] !== values[1]) return { at: one.now, step: one.step, node: node.id, what, values };
    }
  }
  return null;
}

/** `next`: one step after `place`. */
interface Run {
  readonly userCommands: readonly UserCommand[];
  place: Arrival;
  next: Arrival;
}

function begin(scenario: Scenario, data: JobData | undefined): Run {
  const start = { world: simulate(scenario, CHECKED, data).start, done: 0, events: [] };
  return { userCommands: inOrder(scenario.userCommands), place: start, next: start };
}

const comingAt = ({ place, userCommands }: Run): Tick => nextTick(place, userCommands, CHECKED);

type Pair = readonly [Event | undefined, Event | undefined];

/** The first events of a step that differ; null: none does. */
function firstPair(one: readonly Event[], two: readonly Event[]): Pair | null {
  for (let i = 0; i < Math.max(one.length, two.length); i++) {
    const [a, b] = [one[i], two[i]];
    if (!a || !b) return [a, b];
    if (!isSame(a, b)) return withoutExtra(a, b, one.slice(i), two.slice(i));
  }
  return null;
}

function isSame(a: Event, b: Event): boolean {
  return (isSwitch(a) && isSwitch(b)) || isEqual(withoutBookkeeping(a), withoutBookkeeping(b));
}

/** Bookkeeping makes no difference until something follows from it. What a follower confirms shows in its reply. */
function withoutBookkeeping(event: Event): Event {
  if (event.type === 'AppendAccepted') return { ...event, matchIndex: 0 };
  if (!('envelope' in event) || !('refusals' in event.envelope.message)) return event;
  return { ...event, envelope: { ...event.envelope, message: { ...event.envelope.message, refusals: 0 } } };
}

/** A command that replaces or restores a rule. Nothing has followed from it yet. */
const isSwitch = (event: Event) =>
  event.type === 'CommandPerformed' && (event.command.type === 'bug' || event.command.type === 'rule');

/** If one run only does something more before it goes on like the other, the other does nothing instead. */
function withoutExtra(a: Event, b: Event, one: readonly Event[], two: readonly Event[]): Pair {
  const isLaterInOne = a.type !== b.type && one.some(({ type }) => type === b.type);
  const isLaterInTwo = a.type !== b.type && two.some(({ type }) => type === a.type);
  if (isLaterInOne === isLaterInTwo) return [a, b];
  return isLaterInOne ? [a, undefined] : [undefined, b];
}

/** What a run does at the difference, and its step then. If its next step comes later, it does nothing. */
function sideOf({ place, next }: Run, event: Event | undefined, at: Tick): Difference['runs'][0] {
  const isNow = next.world !== place.world && next.world.now === at;
  return { event: (isNow && event) || null, step: (isNow ? next : place).world.step };
}
