// Adds a command to the story. It begins a new episode, unless it continues a quick series.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { isKvOp, type Op } from '../../model/kv/kv.ts';
import { isAwaited } from '../../model/kv/requestTrail.ts';
import { actingLeaders } from '../../model/raft/group.ts';
import type { Selector } from '../../model/scenario/command.ts';
import { NEMESIS_LINE, USER_LINE } from '../../model/scenario/scriptEvent.ts';
import type { Action, Episode, OutcomeKind, RequestProgress, Story } from '../../model/story.ts';
import { clerksOf, isCut, nodeOf, serversOf, type World } from '../../model/world.ts';
import { settledCommand } from '../world/settledCommand.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';
import { MAX_REQUESTS, withRequest, withWaits } from './requests.ts';
import { recordStanding } from './standing.ts';

/** Actions can share an episode if they are at most this far apart, in virtual ms. That is a second at the default speed. */
const QUICK_MS: Tick = 50;

/** Any other outcome must stand above the next action, and so ends a series. */
const WITHIN_SERIES: readonly OutcomeKind[] = ['keptMajority', 'missedNothing', 'wasIdle'];
const BETWEEN_REQUESTS: readonly OutcomeKind[] = ['answered', 'compacted'];

export function afterCommand(last: Story, event: EventOf<'CommandPerformed'>, step: Step): Story {
  const action = actionOf(event, step);
  const story = continuesSeries(last, action) ? last : beginEpisode(withWaits(last, step.before), action, step.world);
  // Of several entries without a client, the newest is followed. Several requests get a line for each answer.
  const isFollowed = action.op?.type === 'value' || story.actions.every(({ op }) => op === null);
  const told: Story = {
    ...withRequest(story, action.op),
    actions: [...story.actions, action],
    request: action.op === null ? story.request : isFollowed ? progressOf(action.op) : null,
  };
  return recordStanding(told, event, step);
}

function continuesSeries({ actions, outcomes }: Story, next: Action): boolean {
  const previous = actions.at(-1);
  if (previous?.ref.step === next.ref.step) return true;
  if (!previous || next.at - previous.at > QUICK_MS || actions.length >= MAX_REQUESTS) return false;
  const areRequests = next.op !== null && actions.every(({ op }) => op !== null);
  return outcomes.every(({ kind }) => WITHIN_SERIES.includes(kind) || (areRequests && BETWEEN_REQUESTS.includes(kind)));
}

function beginEpisode(last: Story, { ref, at }: Action, world: World): Story {
  const requests = last.requests.filter(({ op }) => isAwaited(world, op));
  return { ...last, step: ref.step, at, actions: [], outcomes: [], tallies: {}, request: null, requests };
}

export const episodeOf = ({ step, at, actions, standing, outcomes, tallies, request }: Story): Episode => ({
  step,
  at,
  actions,
  standing,
  outcomes,
  tallies,
  request,
});

/** Nobody chose a random fault, so one that isn't possible is no news. */
export function afterIgnoring(story: Story, event: EventOf<'CommandIgnored'>, world: World): Story {
  if (event.line === NEMESIS_LINE) return story;
  return withOutcomes(story, outcomeAt(world, event, [], { kind: 'ignored', command: event.command }));
}

/** Notes the messages that waiting commands have got in this step. */
export function withHits(story: Story, { before, world, events }: Step): Story {
  return (before.nextMessages ?? []).reduce((so, { command, cause }) => {
    const event = firstMessageEvent(events.filter((one) => isEqual(one.cause, cause)));
    if (!event || world.nextMessages?.some((one) => isEqual(one.cause, cause))) return so;
    const { envelope } = event;
    const own = so.actions.find(({ ref }) => isEqual(ref, cause));
    if (own) return withEnvelope(so, own, envelope);
    return withOutcomes(so, outcomeAt(world, event, [envelope.from], { kind: 'hit', command, envelope }));
  }, story);
}

const withEnvelope = (story: Story, action: Action, envelope: Action['envelope']): Story => ({
  ...story,
  actions: story.actions.map((one) => (one === action ? { ...one, envelope } : one)),
});

const firstMessageEvent = (events: readonly Event[]): Extract<Event, { envelope: unknown }> | undefined =>
  events.find((event) => 'envelope' in event);

/** A request to the shard controller has no steps, because the shards' moves tell more. */
function progressOf(op: Op): RequestProgress | null {
  const clerk = isKvOp(op) ? op.clientId : null;
  return clerk !== null || op.type === 'value' ? { op, clerk, entry: null, done: {}, result: null } : null;
}

function actionOf(event: EventOf<'CommandPerformed'>, step: Step): Action {
  const { command, line, at } = event;
  const op = opOf(event, step);
  const nodes = command.type === 'partition' ? smallerSide(step.world) : event.nodes;
  const target = nodes.length === 1 ? nodeOf(step.before, nodes[0] ?? '') : undefined;
  return {
    ref: refOf(event),
    at,
    by: line === USER_LINE ? 'hand' : line < 0 ? 'nemesis' : 'script',
    command: settledCommand(command, step.before, at, isLeader),
    nodes,
    isOnLeader: target?.kind === 'server' && actingLeaders(step.before, target.group).includes(target),
    op,
    isQueued: command.type === 'call' && !step.events.some(({ type }) => type === 'OperationCalled'),
    envelope: ('message' in command && firstMessageEvent(step.events)?.envelope) || null,
  };
}

/** When the story is read, "the leader" may be another server. */
const isLeader = (selector: Selector): boolean => (selector.kind === 'of' ? selector.of : selector).kind === 'leader';

function opOf({ command, nodes: [id] }: EventOf<'CommandPerformed'>, { world, events }: Step): Op | null {
  if (command.type === 'start') return events.find((one) => one.type === 'EntryProposed')?.entry.op ?? null;
  if (command.type !== 'call') return null;
  const called = events.find((one) => one.type === 'OperationCalled')?.operation.op;
  return (
    called ??
    clerksOf(world)
      .find((clerk) => clerk.id === id)
      ?.queue.at(-1)?.op ??
    null
  );
}

/** Returns the servers of the smaller side, and the clients that reach only them. Empty unless there are exactly two sides. */
function smallerSide(world: World): NodeId[] {
  const servers = serversOf(world).map(({ id }) => id);
  const sideOf = (id: NodeId): NodeId[] => servers.filter((other) => other === id || !isCut(world, id, other));
  const sides = new Map(servers.map((id) => [sideOf(id).join(), sideOf(id)]));
  const [smaller = [], ...others] = [...sides.values()].sort((a, b) => a.length - b.length);
  if (others.length !== 1) return [];
  return [...smaller, ...clerksOf(world).flatMap(({ id }) => (sideOf(id).join() === smaller.join() ? id : []))];
}
