// Turns an explanation into a picture: a lane for each process, a numbered mark for each decision, and arrows for the messages.
// Every cause belongs to exactly one mark.

import type { EventRef, MessageId, NodeId, StepIndex } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import { eventProcess } from '../../../model/eventTraits.ts';
import { type Envelope, messageId } from '../../../model/network/message.ts';
import type { Explanation } from '../../../wire/why.ts';

/** The lane of events that belong to no process, such as a line of the scenario. */
export const SCRIPT_LANE = '';

/** With more lanes than this, servers that took no part are left out. */
const MAX_LANES = 8;

export interface Lane {
  readonly id: NodeId;
  readonly health: Explanation['processes'][number]['health'];
  /** The process has no mark. */
  readonly isIdle: boolean;
}

/** What one process did in one step, with the disk writes and sends that followed. */
export interface Mark {
  readonly number: number;
  readonly lane: NodeId;
  readonly events: readonly Event[];
  /** The events that get a sentence. */
  readonly described: readonly Event[];
  /** The event that gives the mark its label and time. */
  readonly main: Event;
  /** The numbers of the earlier marks that led to this one without a message. */
  readonly after: readonly number[];
  /** An event whose cause the explanation leaves out, or null. */
  readonly open: EventRef | null;
  /** The number of voters, if the mark counts votes. */
  readonly voters?: number;
  /** The mark has one of the facts that conflict. */
  readonly isFact: boolean;
}

/** A message between two marks, given by their numbers. */
export interface Arrow {
  readonly id: MessageId;
  readonly envelope: Envelope;
  readonly from: number;
  readonly to: number;
  readonly isLost: boolean;
}

export interface Picture {
  readonly lanes: readonly Lane[];
  readonly marks: readonly Mark[];
  readonly arrows: readonly Arrow[];
  /** The number of the mark with the event that was asked about. */
  readonly asked: number;
}

const keyOf = ({ step, n }: EventRef): string => `${step}.${n}`;

/** Events that only carry a decision to another place. An arrow shows them. */
const CARRIERS: readonly Event['type'][] = ['MessageSent', 'MessageDelivered', 'WriteStarted', 'WriteDone'];
/** Events whose sentence adds nothing beside another decision. */
const BOOKKEEPING: readonly Event['type'][] = ['TermAdopted', 'VoteCounted', 'PreVoteCounted', 'MatchAdvanced'];

interface Group {
  readonly number: number;
  readonly lane: NodeId;
  readonly events: Event[];
  readonly after: Set<number>;
  open: EventRef | null;
  voters?: number;
}

export function pictureOf({ event: asked, causes, processes, keyEvents }: Explanation): Picture {
  const isFact = (event: Event) => keyEvents?.facts.some((fact) => keyOf(fact) === keyOf(event)) ?? false;
  const isKey = (event: Event) => isFact(event) || event.wrong !== undefined;
  const isStressed = (event: Event) => keyOf(event) === keyOf(asked) || isKey(event);
  const groups: Group[] = [];
  const groupOf = new Map<string, Group>();
  const arrows: Arrow[] = [];
  for (const { event, after, voters } of causes) {
    const lane = laneOf(event, causes);
    const earlier = after.flatMap((ref) => groupOf.get(keyOf(ref)) ?? []);
    const isAsked = keyOf(event) === keyOf(asked);
    // Among key events, a broken invariant stands with the last decision, wherever that was. Facts and wrong decisions don't share a mark.
    const isEnding = keyEvents && isAsked && event.type === 'InvariantViolated';
    const near = isEnding
      ? groups.at(-1)
      : groupToJoin({ event, lane, isStressed: isStressed(event) }, groups, earlier);
    const group = near && !(isKey(event) && near.events.some(isKey)) ? near : addGroup(groups, lane);
    group.events.push(event);
    if (voters !== undefined) group.voters = voters;
    groupOf.set(keyOf(event), group);
    if (after.length === 0 && event.cause !== null && !isAsked && !keyEvents)
      group.open ??= { step: event.step, n: event.n };
    const sender = isArrival(event) ? groupOf.get(keyOf(event.envelope.cause)) : undefined;
    if (sender && isArrival(event) && !arrows.some(({ id }) => id === messageId(event.envelope))) {
      const { envelope, type } = event;
      arrows.push({
        id: messageId(envelope),
        envelope,
        from: sender.number,
        to: group.number,
        isLost: type === 'MessageLost',
      });
    }
    for (const one of earlier) if (one !== group && one.lane === lane) group.after.add(one.number);
  }
  const marks = groups.map(({ after, ...group }): Mark => {
    const described = describedEvents(group.events, isStressed, causes);
    const main = described.find(isKey) ?? mainEvent(described);
    return { ...group, after: [...after], described, main, isFact: isFact(main) };
  });
  const used = new Set(marks.map(({ lane }) => lane));
  return { lanes: lanesOf(used, processes), marks, arrows, asked: groupOf.get(keyOf(asked))?.number ?? marks.length };
}

function addGroup(groups: Group[], lane: NodeId): Group {
  const group: Group = { number: groups.length + 1, lane, events: [], after: new Set(), open: null };
  groups.push(group);
  return group;
}

const isArrival = (event: Event): event is Extract<Event, { envelope: unknown }> =>
  event.type === 'MessageDelivered' || event.type === 'MessageLost' || event.type === 'MessageHeld';

/** A delay or a copy is drawn at the sender, because the message hasn't arrived yet. A command is drawn where it took effect. */
function laneOf(event: Event, causes: Explanation['causes']): NodeId {
  if (event.type === 'MessageDelayed' || event.type === 'MessageDuplicated') return event.envelope.from;
  if (event.type !== 'CommandPerformed') return eventProcess(event) ?? SCRIPT_LANE;
  if (event.wrong) return event.wrong.node;
  const effect = causes.find(({ after }) => after.some((ref) => keyOf(ref) === keyOf(event)));
  if (effect) return laneOf(effect.event, causes);
  return (event.nodes.length === 1 && event.nodes[0]) || SCRIPT_LANE;
}

/** `earlier` has the groups of the event's direct causes. */
function groupToJoin(
  { event, lane, isStressed }: { readonly event: Event; readonly lane: NodeId; readonly isStressed: boolean },
  groups: readonly Group[],
  earlier: readonly Group[],
): Group | undefined {
  const ofStep = groups.findLast((group) => group.lane === lane && group.events.at(-1)?.step === event.step);
  // A mark has at most one arrival.
  if (isArrival(event)) return ofStep?.events.every(({ type }) => type === 'CommandPerformed') ? ofStep : undefined;
  const isCarrier = CARRIERS.includes(event.type) && !isStressed;
  if (ofStep && (isCarrier || ofStep.events[0]?.step === event.step)) return ofStep;
  // In a recording, a decision comes some steps after its message's arrival.
  const isUndecided = ({ events }: Group) => events.every(({ type }) => type === 'MessageDelivered');
  const latest = earlier.toSorted((a, b) => a.number - b.number).at(-1);
  return latest?.lane === lane && (isCarrier || isUndecided(latest)) ? latest : undefined;
}

function describedEvents(
  events: readonly Event[],
  isStressed: (event: Event) => boolean,
  causes: Explanation['causes'],
): readonly Event[] {
  const without = (types: readonly Event['type'][], from: readonly Event[]) => {
    const left = from.filter((e) => !types.includes(e.type) || isStressed(e) || 'gap' in e || isTooSlow(e, causes));
    return left.length > 0 ? left : from.slice(-1);
  };
  return without(BOOKKEEPING, without(CARRIERS, events));
}

/** Whether a slow disk made a candidate time out. An election needs two writes in a row: the candidate's and a voter's. */
function isTooSlow(write: Event, causes: Explanation['causes']): boolean {
  if (write.type !== 'WriteStarted') return false;
  const timeout = causes.find(
    ({ event }) =>
      event.type === 'TimerFired' && event.timer === 'election' && event.cause && keyOf(event.cause) === keyOf(write),
  );
  return timeout !== undefined && 2 * (write.doneAt - write.at) >= timeout.event.at - write.at;
}

/** Prefers the last decision of a rule, because it has the comparison. */
const mainEvent = (described: readonly Event[]): Event =>
  (described.findLast((event) => 'rule' in event) ?? described.at(-1)) as Event;

/** Clients come first. The other servers of a group are shown too, so that a majority is seen as one. */
function lanesOf(used: ReadonlySet<NodeId>, processes: Explanation['processes']): Lane[] {
  const groups = new Set(
    processes.filter(({ id, kind }) => kind === 'server' && used.has(id)).map(({ group }) => group),
  );
  const withPeers = processes.filter(({ id, kind, group }) => used.has(id) || (kind === 'server' && groups.has(group)));
  const shown = withPeers.length <= MAX_LANES ? withPeers : processes.filter(({ id }) => used.has(id));
  const lanes = shown
    .toSorted((a, b) => Number(b.kind === 'clerk') - Number(a.kind === 'clerk'))
    .map(({ id, health }) => ({ id, health, isIdle: !used.has(id) }));
  const others = [...used].filter((id) => !lanes.some((lane) => lane.id === id));
  return [...others.map((id): Lane => ({ id, health: 'up', isIdle: false })), ...lanes];
}

/** Where the run's present step is in a picture. */
export interface Present {
  /** The numbers of the marks that were made in this step. */
  readonly at: readonly number[];
  /** Between two marks: the number of the earlier one, or 0 before the first. Null at a mark. */
  readonly after: number | null;
}

export function presentIn({ marks }: Picture, step: StepIndex): Present {
  const at = marks.filter(({ main }) => main.step === step).map(({ number }) => number);
  return { at, after: at.length > 0 ? null : (marks.findLast(({ main }) => main.step < step)?.number ?? 0) };
}

/** Gives pictures the same lanes, so that they can be compared. A lane is idle only if it is idle in all. */
export function withSameLanes(pictures: readonly Picture[]): Picture[] {
  const all = pictures.toSorted((a, b) => b.lanes.length - a.lanes.length).flatMap(({ lanes }) => lanes);
  const ids = [...new Set(all.map(({ id }) => id))];
  return pictures.map((picture) => ({
    ...picture,
    lanes: ids.map((id) => ({
      id,
      health: picture.lanes.find((lane) => lane.id === id)?.health ?? 'up',
      isIdle: all.every((lane) => lane.id !== id || lane.isIdle),
    })),
  }));
}
