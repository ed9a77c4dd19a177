// Adds a command to the story. It begins a new episode, unless it continues a quick series.

import type { NodeId, StepIndex, Tick } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { isKvOp, type Op } from '../../model/kv/kv.ts';
import { isAwaited } from '../../model/kv/requestTrail.ts';
import { actingLeaders } from '../../model/raft/group.ts';
import type { CommandType, Selector } from '../../model/scenario/command.ts';
import { NEMESIS_LINE, USER_LINE } from '../../model/scenario/scriptEvent.ts';
import type { Action, Episode, OutcomeKind, RequestProgress, Story } from '../../model/story.ts';
import { clerksOf, hasActiveWorkload, nodeOf, type World } from '../../model/world.ts';
import { settledCommand } from '../world/settledCommand.ts';
import { findDueCandidates, mayHinder, recordFault } from './faults.ts';
import { holdAtAction } from './heldRequests.ts';
import { findLinkFacts, findSmallerSide } from './linkFacts.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';
import { followRequest, MAX_REQUESTS, recordWaits } from './requests.ts';
import { recordStanding } from './standing.ts';

/** Actions can share an episode if they are at most this far apart, in virtual ms. That is a second at the default speed. */
const QUICK_MS: Tick = 50;

/** The outcomes that a series of actions may have. Any other must stand above the next action, and so ends it. */
const WITHIN_SERIES: readonly OutcomeKind[] = ['keptMajority', 'missedNothing', 'wasIdle'];
const BETWEEN_REQUESTS: readonly OutcomeKind[] = ['answered', 'compacted'];

export function afterCommand(last: Story, event: EventOf<'CommandPerformed'>, step: Step): Story {
  const action = commandAction(event, step);
  if (changesNothing(action, step)) return afterIgnoring(last, event, step.world);
  const story = addAction(last, action, step);
  const isOrder = step.world.nextMessages?.some(({ cause }) => isEqual(cause, action.ref));
  const next = isOrder ? { ...story, orders: [...story.orders, action] } : story;
  return recordStanding(recordFault(next, action, step), event, step);
}

function addAction(last: Story, action: Action, step: Step): Story {
  const story = continuesSeries(last, action) ? last : beginEpisode(recordWaits(last, step.before), action, step);
  // Of several entries without a client, the newest is followed. Several requests get a line for each answer.
  const isFollowed = action.op?.type === 'value' || story.actions.every(({ op }) => op === null);
  return {
    ...followRequest(holdAtAction(story, action, step.before), action.op),
    actions: [...story.actions, action],
    unhindered: story.unhindered.filter((id) => !mayHinder(action, id, step)),
    request: action.op === null ? story.request : isFollowed ? firstProgress(action.op) : null,
  };
}

function continuesSeries({ actions, outcomes }: Story, next: Action): boolean {
  const previous = actions.at(-1);
  if (previous?.ref.step === next.ref.step) return true;
  if (!previous || (!next.order && next.at - previous.at > QUICK_MS) || actions.length >= MAX_REQUESTS) return false;
  const areRequests = next.op !== null && actions.every(({ op }) => op !== null);
  return outcomes.every(
    ({ kind, home }) =>
      home !== undefined || WITHIN_SERIES.includes(kind) || (areRequests && BETWEEN_REQUESTS.includes(kind)),
  );
}

function beginEpisode(last: Story, { ref, at }: Action, { before }: Step): Story {
  const requests = last.requests.filter(({ op }) => isAwaited(before, op));
  const dueCandidates = findDueCandidates(before);
  return { ...last, ...emptyEpisode(ref.step, at), dueCandidates, unhindered: dueCandidates, requests };
}

export function emptyEpisode(step: StepIndex, at: Tick): Episode {
  return {
    step,
    at,
    actions: [],
    standing: null,
    dueCandidates: [],
    unhindered: [],
    outcomes: [],
    tallies: {},
    request: null,
  };
}

/** Returns the current episode, without what is under way. */
export function currentEpisode(story: Story): Episode {
  const { step, at, actions, standing, dueCandidates, unhindered, outcomes, tallies, request } = story;
  return { step, at, actions, standing, dueCandidates, unhindered, outcomes, tallies, request };
}

/** Tells that a command had no effect. Nobody chose a random fault, so one that isn't possible is no news. */
export function afterIgnoring(
  story: Story,
  event: EventOf<'CommandIgnored' | 'CommandPerformed'>,
  world: World,
): Story {
  const { line, command } = event;
  if (line === NEMESIS_LINE) return story;
  return withOutcomes(story, outcomeAt(world, event, [], { kind: 'ignored', command, isByHand: line === USER_LINE }));
}

/** The engine performs these commands even if the links already are as they ask. */
const LINK_COMMANDS: readonly CommandType[] = ['heal', 'mend', 'connect', 'cut', 'disconnect', 'partition', 'link'];

function changesNothing({ command: { type }, nodes }: Action, { before, world }: Step): boolean {
  if (type === 'workload') return nodes.length === 0;
  if (!LINK_COMMANDS.includes(type)) return false;
  const isSame = (id: string): boolean => isEqual(before.links[id] ?? before.link, world.links[id] ?? world.link);
  return (
    isEqual(before.link, world.link) &&
    isEqual(before.unplugged.toSorted(), world.unplugged.toSorted()) &&
    Object.keys({ ...before.links, ...world.links }).every(isSame)
  );
}

/** Adds an action for each `next` command that has got its message in this step. */
export function recordHits(story: Story, step: Step): Story {
  let next = story;
  for (const order of story.orders) {
    const event = firstMessageEvent(step.events.filter(({ cause }) => isEqual(cause, order.ref)));
    if (!event) continue;
    const hit: Action = { ...order, ref: refOf(event), at: event.at, envelope: event.envelope, order };
    next = addAction({ ...next, orders: next.orders.filter((other) => other !== order) }, hit, step);
  }
  return next;
}

const firstMessageEvent = (events: readonly Event[]): Extract<Event, { envelope: unknown }> | undefined =>
  events.find((event) => 'envelope' in event);

/** Returns a request with no step done. One to the shard controller has no steps, because the shards' moves tell more. */
function firstProgress(op: Op): RequestProgress | null {
  const clerk = isKvOp(op) ? op.clientId : null;
  return clerk !== null || op.type === 'value' ? { op, clerk, entry: null, done: {}, result: null } : null;
}

function commandAction(event: EventOf<'CommandPerformed'>, step: Step): Action {
  const { command, line, at } = event;
  const op = requestedOp(event, step);
  const nodes = affectedNodes(event, step);
  const target = nodes.length === 1 ? nodeOf(step.before, nodes[0] ?? '') : undefined;
  const settled = settledCommand(command, step.before, at, isLeader);
  const linkFacts = findLinkFacts(settled, event.nodes, step);
  return {
    ref: refOf(event),
    at,
    by: line === USER_LINE ? 'hand' : line < 0 ? 'nemesis' : 'script',
    command: settled,
    nodes,
    ...(linkFacts.length > 0 && { linkFacts }),
    isOnLeader: target?.kind === 'server' && actingLeaders(step.before, target.group).includes(target),
    op,
    isQueued: command.type === 'call' && !findCalledOp(step.events, event.nodes[0]),
    envelope: ('message' in command && firstMessageEvent(step.events)?.envelope) || null,
  };
}

function affectedNodes(
  { command, nodes, at }: EventOf<'CommandPerformed'>,
  { before, world }: Step,
): readonly NodeId[] {
  if (command.type === 'partition') return findSmallerSide(world);
  if (command.type !== 'workload' || command.load) return nodes;
  return nodes.filter((id) => clerksOf(before).some((clerk) => clerk.id === id && hasActiveWorkload(clerk, at)));
}

/** Whether a selector needs its server's name. When the story is read, "the leader" may be another server. */
const isLeader = (selector: Selector): boolean =>
  (selector.kind === 'of' ? selector.of : selector).kind.endsWith('leader');

/** Returns the request that a client has begun in a step. */
function findCalledOp(events: readonly Event[], client: NodeId | undefined): Op | undefined {
  const calls = events.filter((event) => event.type === 'OperationCalled');
  return calls.find(({ operation }) => operation.clerk === client)?.operation.op;
}

function requestedOp({ command, nodes: [id] }: EventOf<'CommandPerformed'>, { world, events }: Step): Op | null {
  if (command.type === 'start') return events.find((event) => event.type === 'EntryProposed')?.entry.op ?? null;
  if (command.type !== 'call') return null;
  return (
    findCalledOp(events, id) ??
    clerksOf(world)
      .find((clerk) => clerk.id === id)
      ?.queue.at(-1)?.op ??
    null
  );
}
