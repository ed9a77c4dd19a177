// Follows the requests of actions to their answers, and a single request through its steps.

import type { EventRef } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { slice } from '../../model/base/list.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { type ClientOp, isKvOp, type Op } from '../../model/kv/kv.ts';
import { isKvRead } from '../../model/kv/opTraits.ts';
import { isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { holdersOf, isAwaited, isSameRequest } from '../../model/kv/requestTrail.ts';
import { formQuorum } from '../../model/raft/group.ts';
import { votingLists } from '../../model/raft/members.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { OpenRequest, RequestProgress, Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';

/** A script can queue thousands of requests. Only the answers to the latest ones are told. */
export const MAX_REQUESTS = 100;

export function withRequest(story: Story, op: Op | null): Story {
  if (!op || !('clientId' in op)) return story;
  const request: OpenRequest = { op: op as ClientOp, skipped: 0, hasWaited: false, stage: 'sent' };
  return { ...story, requests: [...story.requests, request].slice(-MAX_REQUESTS) };
}

function withChange(story: Story, op: Op, change: Partial<OpenRequest>): Story {
  return { ...story, requests: story.requests.map((one) => (one.op === op ? { ...one, ...change } : one)) };
}

export function afterProposal(story: Story, { entry }: EventOf<'EntryProposed'>): Story {
  const request = story.requests.find(({ op, stage }) => stage === 'sent' && isSameRequest(entry.op, op));
  return request ? withChange(story, request.op, { stage: 'appended' }) : story;
}

/** Notes what holds up the requests that still wait in `world`, at the end of their episode. */
export function withWaits(story: Story, world: World): Story {
  const { request, requests, outcomes, actions } = story;
  const ref = outcomes.at(-1)?.ref ?? { step: story.step, n: 0 };
  const latest = Object.values(request?.done ?? {}).reduce((a, b) => (b.step > a.step ? b : a), ref);
  const ops = requests.flatMap(({ op, hasWaited }) => (hasWaited || !isAwaited(world, op) ? [] : op));
  const own = ops.filter((op) => actions.some((one) => one.op === op));
  const entry = request?.clerk === null && !request.done.commit ? [request.op] : [];
  return [...own, ...entry].reduce((so, op) => withWait(so, op, world, latest, false), story);
}

/** A client that has to try again has waited. */
export function afterRetry(story: Story, event: EventOf<'OperationRetried'>, { before }: Step): Story {
  const { clerk, requestId, reason } = event;
  const hasTimedOut = reason === 'no-answer' || reason === 'call-failed';
  const request = story.requests.find(({ op }) => op.clientId === clerk && op.requestId === requestId);
  if (!request) return story;
  const { op, stage, hasWaited } = request;
  const isResent = stage !== 'resent' && (hasTimedOut || (stage === 'appended' && reason === 'not-leader'));
  const next = isResent ? withChange(story, op, { stage: 'resent' }) : story;
  return hasWaited ? next : withWait(next, op, before, event, hasTimedOut);
}

function withWait(story: Story, op: Op, world: World, event: EventRef, hasTimedOut: boolean): Story {
  const obstacle = requestObstacle(world, op, story.request?.op === op ? story.request.entry : null);
  // The action's own sentence tells of a queue.
  if (!obstacle || obstacle.kind === 'queued' || !(isLasting(obstacle) || hasTimedOut)) return story;
  const nodes = 'clientId' in op ? [op.clientId] : [];
  return withOutcomes(
    withChange(story, op, { hasWaited: true }),
    outcomeAt(world, event, nodes, { kind: 'waited', op, obstacle }),
  );
}

export function afterAnswer(story: Story, event: EventOf<'OperationReturned'>, { before, world, events }: Step): Story {
  const { op, result, clerk } = event.operation;
  const request = story.requests.find((one) => isSameRequest(op, one.op));
  if (!result || !request) return story;
  const sender = nodeOf(before, clerk);
  const pending = sender?.kind === 'clerk' ? sender.pending : null;
  // A retry explains why a deleted request succeeds.
  const kind = isKvOp(op) && request.stage === 'resent' ? 'retried' : 'answered';
  const [server = pending?.server ?? ''] = events.flatMap((one) =>
    one.type === 'MessageDelivered' ? one.envelope.from : [],
  );
  const isEarlier = !story.actions.some((one) => one.op !== null && isSameRequest(one.op, op));
  const skipsLog = isKvRead(op) && request.stage === 'sent';
  const group = isKvOp(op) ? groupOfProcess(world.processes, server) : null;
  const body = { kind, op, result, server, isEarlier, skipsLog } as const;
  return withOutcomes(story, { ...body, group, ref: refOf(event), nodes: [clerk] });
}

/** Every server skips the same entries, and the first one stands for all. */
export function afterSkipping(story: Story, event: EventOf<'EntryApplied'>, world: World): Story {
  const { index, op } = event.entry;
  const request = story.requests.find((one) => one.skipped < index && isSameRequest(op, one.op));
  if (!request) return story;
  const outcome = outcomeAt(world, event, [event.node], { kind: 'skipped', op: request.op, index });
  return withOutcomes(withChange(story, request.op, { skipped: index }), outcome);
}

export function withProgress(story: Story, event: Event, step: Step): Story {
  const request = story.request && !story.request.done.answer ? progressAfter(story.request, event, step) : null;
  return request ? { ...story, request } : story;
}

/** Returns null if the event isn't a step of the request. */
function progressAfter(request: RequestProgress, event: Event, { before, world }: Step): RequestProgress | null {
  const { op, clerk, entry, done } = request;
  // An entry without a client has no number, and is never sent twice.
  const isOwn = (one: Entry): boolean =>
    isEqual(one.op, op) && (clerk !== null || !entry || (one.index === entry.index && one.term === entry.term));
  switch (event.type) {
    case 'EntryProposed': {
      const { index, term } = event.entry;
      if (done.commit || !isOwn(event.entry) || (entry?.leader === event.node && entry.term === term)) return null;
      const appended = { ...request, entry: { leader: event.node, index, term }, done: { append: refOf(event) } };
      return withCopy(appended, event, world) ?? appended;
    }
    case 'AppendAccepted':
      return event.added > 0 ? withCopy(request, event, world) : null;
    case 'CommitAdvanced': {
      const group = groupOfProcess(world.processes, event.node) ?? 0;
      const committed = world.ghost.groups[group]?.committed;
      if (done.commit || !committed || !entry) return null;
      const fresh = slice(committed, before.ghost.groups[group]?.committed.size ?? 0, committed.size);
      const own = fresh.find((one) => isOwn(one.entry))?.entry;
      if (!own) return null;
      // An earlier copy can be committed before the one that was followed.
      const followed = { ...request, entry: { leader: entry.leader, index: own.index, term: own.term } };
      const copied = withCopy(followed, event, world) ?? followed;
      return { ...copied, done: { ...copied.done, commit: refOf(event) } };
    }
    case 'EntryApplied':
      if (done.apply || !isOwn(event.entry)) return null;
      // A group that doesn't serve the shard sends the client to another one, where the steps begin again.
      if (event.result?.refusal) return entry?.leader === event.node ? { ...request, entry: null, done: {} } : null;
      return { ...request, done: { ...done, apply: refOf(event) } };
    case 'OperationReturned': {
      const { result } = event.operation;
      return isEqual(event.operation.op, op) ? { ...request, result, done: { ...done, answer: refOf(event) } } : null;
    }
    default:
      return null;
  }
}

function withCopy(request: RequestProgress, event: Event, world: World): RequestProgress | null {
  const { entry, done } = request;
  const leader = entry && !done.copy ? nodeOf(world, entry.leader) : undefined;
  if (!entry || leader?.kind !== 'server') return null;
  const isOnMajority = formQuorum(votingLists(leader.raft.members), holdersOf(world, leader.group, entry));
  return isOnMajority ? { ...request, done: { ...done, copy: refOf(event) } } : null;
}
