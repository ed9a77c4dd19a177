// Follows the requests of actions to their answers, and a single request through its steps.

import type { EventRef } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { slice } from '../../model/base/list.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { type ClientOp, isKvOp, type Op } from '../../model/kv/kv.ts';
import { isKvRead } from '../../model/kv/opTraits.ts';
import { type FailedAttempt, isLasting, outageOf, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { holdersOf, isAwaited, isSameRequest } from '../../model/kv/requestTrail.ts';
import { canReach } from '../../model/network/reach.ts';
import { formQuorum } from '../../model/raft/group.ts';
import { votingLists } from '../../model/raft/members.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { OpenRequest, RequestProgress, Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { holdBehind } from './heldRequests.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';

/** How many requests are followed. A script can queue thousands, and only the answers to the latest are told. */
export const MAX_REQUESTS = 100;

export function followRequest(story: Story, op: Op | null): Story {
  if (!op || !('clientId' in op)) return story;
  const request: OpenRequest = {
    op: op as ClientOp,
    episode: story.step,
    failure: null,
    skipped: 0,
    isCommitted: false,
    wasHeld: false,
    told: 'nothing',
    stage: 'sent',
  };
  return { ...story, requests: [...story.requests, request].slice(-MAX_REQUESTS) };
}

export function updateRequest(story: Story, op: Op, change: Partial<OpenRequest>): Story {
  return {
    ...story,
    requests: story.requests.map((request) => (request.op === op ? { ...request, ...change } : request)),
  };
}

export function afterProposal(story: Story, { entry }: EventOf<'EntryProposed'>): Story {
  const request = story.requests.find(({ op, stage }) => stage === 'sent' && isSameRequest(entry.op, op));
  return request ? updateRequest(story, request.op, { stage: 'appended' }) : story;
}

/** Notes what holds up the requests that still wait in `world`, at the end of their episode. */
export function recordWaits(story: Story, world: World): Story {
  const { request, requests, outcomes } = story;
  const ref = outcomes.at(-1)?.ref ?? { step: story.step, n: 0 };
  const latest = Object.values(request?.done ?? {}).reduce((a, b) => (b.step > a.step ? b : a), ref);
  const own = requests.filter(
    ({ op, told, episode }) => episode === story.step && told !== 'reason' && isAwaited(world, op),
  );
  const isOpenEntry = request?.clerk === null && story.entries.some(({ op }) => op === request.op);
  const ops = [...own.map(({ op }) => op), ...(isOpenEntry ? [request.op] : [])];
  return ops.reduce((next, op) => recordWait(next, op, world, latest, null), story);
}

/** Records what has stopped a request or its answer. It's told if the client then times out. */
export function afterUndelivered(story: Story, event: EventOf<'MessageLost' | 'MessageHeld'>, world: World): Story {
  const { from, to, message } = event.envelope;
  if (message.type !== 'ClerkRequest' && message.type !== 'ClerkReply') return story;
  const isRequest = message.type === 'ClerkRequest';
  const client = isRequest ? from : to;
  const { requestId } = isRequest ? message.op : message;
  const request = story.requests.find(({ op }) => op.clientId === client && op.requestId === requestId);
  const reason = event.type === 'MessageLost' ? event.reason : 'paused';
  const isCut = reason === 'cut' || (reason === 'loss' && !canReach(world, from, to));
  // The labs' network also loses a request whose server crashes while it works on it.
  const isAtServer = isRequest && !event.envelope.received && (reason === 'down' || reason === 'paused');
  const why = isAtServer ? outageOf(world, to, reason) : isCut ? (isRequest ? 'request-cut' : 'answer-cut') : null;
  if (!request || !why) return story;
  const attempt: FailedAttempt = { kind: 'attempt', why, client, server: isRequest ? to : from, isOnly: false };
  return updateRequest(story, request.op, { failure: { attempt, episode: story.step } });
}

/** Tells why a request has waited, when its client first has to try again. */
export function afterRetry(story: Story, event: EventOf<'OperationRetried'>, { before }: Step): Story {
  const { clerk, requestId, reason } = event;
  const hasTimedOut = reason === 'no-answer' || reason === 'call-failed';
  const request = story.requests.find(({ op }) => op.clientId === clerk && op.requestId === requestId);
  if (!request) return story;
  const { op, stage, told, failure } = request;
  const isResent = stage !== 'resent' && (hasTimedOut || (stage === 'appended' && reason === 'not-leader'));
  const next = isResent ? updateRequest(story, op, { stage: 'resent' }) : story;
  if (told === 'reason') return next;
  return recordWait(next, op, before, event, hasTimedOut && told === 'nothing' ? failure : null);
}

/** Tells the obstacle that is in a request's way in `world`, or else the `failure` of its attempt. */
function recordWait(story: Story, op: Op, world: World, event: EventRef, failure: OpenRequest['failure']): Story {
  const present = requestObstacle(world, op, story.request?.op === op ? story.request.entry : null);
  const request = story.requests.find((open) => open.op === op);
  // A retry's copy can be stuck, but "couldn't commit" would be false of a request that is committed.
  const isOfCopy = request?.isCommitted && (present?.kind === 'minority' || present?.kind === 'leader-gone');
  const obstacle = present && isLasting(present) && !isOfCopy ? present : failure?.attempt;
  // The action's own sentence tells of a queue.
  if (!obstacle || obstacle.kind === 'queued') return story;
  const told = obstacle.kind === 'attempt' ? 'attempt' : obstacle.kind === 'moving-shard' ? 'move' : 'reason';
  const before = request?.told ?? 'nothing';
  // The new line replaces the one before, unless a tally may have counted that already.
  if (before === told || (before !== 'nothing' && story.tallies.waited)) return story;
  const outcomes = story.outcomes.filter((outcome) => outcome.kind !== 'waited' || outcome.op !== op);
  const outcome = outcomeAt(world, event, 'clientId' in op ? [op.clientId] : [], { kind: 'waited', op, obstacle });
  // The client notices only at its timeout. By then, another action may have ended the cause.
  const home = told === 'attempt' && failure && failure.episode !== story.step && { home: failure.episode };
  return withOutcomes(updateRequest({ ...story, outcomes }, op, { told }), { ...outcome, ...home });
}

export function afterAnswer(story: Story, event: EventOf<'OperationReturned'>, { before, world, events }: Step): Story {
  const { op, result, clerk } = event.operation;
  const request = story.requests.find((open) => isSameRequest(op, open.op));
  if (!result || !request) return story;
  const sender = nodeOf(before, clerk);
  const pending = sender?.kind === 'clerk' ? sender.pending : null;
  // A retry explains why a deleted request succeeds.
  const kind = isKvOp(op) && request.stage === 'resent' ? 'retried' : 'answered';
  const arrival = events.find(({ type }) => type === 'MessageDelivered');
  const server = arrival && 'envelope' in arrival ? arrival.envelope.from : (pending?.server ?? '');
  const isEarlier = request.episode !== story.step;
  const { wasHeld } = request;
  // An answer that nothing has held up owes nothing to the actions since its request, and is told with that request.
  const hasOwnLine = wasHeld || kind === 'retried' || (isEarlier && request.told !== 'nothing');
  const home = isEarlier && !hasOwnLine && { home: request.episode };
  const skipsLog = isKvRead(op) && request.stage === 'sent';
  const group = isKvOp(op) ? groupOfProcess(world.processes, server) : null;
  const body = { kind, op, result, server, isEarlier, wasHeld, skipsLog } as const;
  const next = hasOwnLine ? holdBehind(story, request.op) : story;
  return withOutcomes(next, { ...body, ...home, group, ref: refOf(event), nodes: [clerk] });
}

/** Tells that a copy of a request was skipped. Every server skips the same entries, so the first stands for all. */
export function afterSkipping(story: Story, event: EventOf<'EntryApplied'>, world: World): Story {
  const { index, op } = event.entry;
  const request = story.requests.find((open) => open.skipped < index && isSameRequest(op, open.op));
  if (!request) return story;
  const outcome = outcomeAt(world, event, [event.node], { kind: 'skipped', op: request.op, index });
  return withOutcomes(updateRequest(story, request.op, { skipped: index }), outcome);
}

/** Ticks off a step of the request that the episode follows. */
export function withProgress(story: Story, event: Event, step: Step): Story {
  const request = story.request && !story.request.done.answer ? progressAfter(story.request, event, step) : null;
  return request ? { ...story, request } : story;
}

/** Returns null if the event isn't a step of the request. */
function progressAfter(request: RequestProgress, event: Event, { before, world }: Step): RequestProgress | null {
  const { op, clerk, entry, done } = request;
  // An entry without a client has no number, and is never sent twice.
  const isOwn = (other: Entry): boolean =>
    isEqual(other.op, op) && (clerk !== null || !entry || (other.index === entry.index && other.term === entry.term));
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
      const own = fresh.find((record) => isOwn(record.entry))?.entry;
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

/** Returns the request with its step `copy` done, or null unless its entry has just reached a majority. */
function withCopy(request: RequestProgress, event: Event, world: World): RequestProgress | null {
  const { entry, done } = request;
  const leader = entry && !done.copy ? nodeOf(world, entry.leader) : undefined;
  if (!entry || leader?.kind !== 'server') return null;
  const isOnMajority = formQuorum(votingLists(leader.raft.members), holdersOf(world, leader.group, entry));
  return isOnMajority ? { ...request, done: { ...done, copy: refOf(event) } } : null;
}
