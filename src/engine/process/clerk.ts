// A clerk (client) runs one op at a time. It finds the leader, and retries with the same request id (§8). In a sharded store it
// first finds the key's group, and fetches the configuration again after a "wrong group" reply (lab 4B).

import { type GroupId, NEVER, type NodeId } from '../../model/base/ids.ts';
import { append, at, replaceAt } from '../../model/base/list.ts';
import { type ClientOp, isKvOp, type KvOp } from '../../model/kv/kv.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import type { Operation } from '../../model/kv/operation.ts';
import { CONTROLLER_GROUP, FIRST_SHARD_GROUP, isShardOp, NO_OWNER, shardOf } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import type { ClerkReply, ClerkRequest } from '../../model/network/message.ts';
import { openPuzzle } from '../../model/scenario/director.ts';
import { mayRetry } from '../../model/scenario/puzzleMoves.ts';
import type { ClerkNode, PendingOp, QueuedOp, Reconfiguration } from '../../model/world.ts';
import { recordCause } from '../base/eventRecorder.ts';
import {
  earlierDeadline,
  type ProcessContext,
  queueSend,
  recordTimerFired,
  serversOfGroup,
  startTimer,
} from './context.ts';
import { advanceReconfiguration, beginReconfiguration, nextReconfigurationRequest } from './reconfiguration.ts';
import {
  configQueryOp,
  firstServerToAsk,
  groupForOp,
  groupOfServer,
  groupOwningKey,
  isFollowerRead,
  serverForOp,
  shardConfigFromResult,
} from './route.ts';
import { advanceSweep, nextServerToAsk, pickSweepServer } from './sweep.ts';
import { nextWorkloadCall, type ResolvedCall, scheduleWorkloadOp } from './workload.ts';

/** After a refusal, a clerk waits for the retry timeout divided by this number. */
const BACK_OFF_DIVISOR = 4;
const MAX_BACK_OFF_MS = 100;

/** Starts an op for the user or the workload. If another op is pending, the new one is queued. */
export function startClerkCall(
  node: ClerkNode,
  ctx: ProcessContext,
  call: ResolvedCall,
  via: NodeId | null,
  first?: NodeId,
): void {
  const op = opOf(call, node.id, node.nextRequestId);
  node.nextRequestId += 1;
  const queued = first === undefined ? { op, via } : { op, via, first };
  if (node.pending) node.queue = [...node.queue, queued];
  else begin(node, ctx, queued);
}

function opOf(call: ResolvedCall, clientId: NodeId, requestId: number): ClientOp {
  if (!('key' in call) || call.version !== undefined) return { ...call, clientId, requestId };
  const { type, key, value, expected } = call;
  return { type, key, value, expected, clientId, requestId };
}

function begin(node: ClerkNode, ctx: ProcessContext, { op, via, first }: QueuedOp): void {
  const operation: Operation = {
    clerk: node.id,
    op,
    calledAt: ctx.now,
    calledStep: ctx.step,
    returnedAt: null,
    returnedStep: null,
    result: null,
    server: null,
  };
  const place = ctx.world.operations.size;
  ctx.world.operations = append(ctx.world.operations, operation);
  const called = { type: 'OperationCalled', operation, via } as const;
  recordCause(ctx, first === undefined ? called : { ...called, first });
  if (ctx.setup.handover === 'clerk' && !isKvOp(op) && !isShardOp(op) && op.type !== 'change') {
    continueReconfiguration(node, ctx, place, beginReconfiguration(op, ctx.setup.shards), first);
  } else {
    const group = first === undefined ? groupForOp(node, ctx, op) : groupOfServer(ctx, first);
    askFor(node, ctx, { op, via, first }, place, group, null);
  }
}

/** Sends the first request for an op, which is a client call or one step of a reconfiguration. */
function askFor(
  node: ClerkNode,
  ctx: ProcessContext,
  { op, via, first }: QueuedOp,
  operation: number,
  group: GroupId,
  reconfiguration: Reconfiguration | null,
): void {
  const server = via ?? first ?? serverForOp(node, ctx, group, op);
  const unsent = {
    op,
    operation,
    server,
    group,
    via,
    attempts: 0,
    askedHere: 0,
    sweeps: {},
    mayHaveRun: false,
    backingOff: null,
    reconfiguration,
  };
  ask(node, ctx, unsent, group, server);
}

/** Sends the next request of a reconfiguration. */
function continueReconfiguration(
  node: ClerkNode,
  ctx: ProcessContext,
  operation: number,
  reconfiguration: Reconfiguration,
  first?: NodeId,
): void {
  const { group, op } = nextReconfigurationRequest(reconfiguration, node.id, node.nextRequestId);
  node.nextRequestId += 1;
  askFor(node, ctx, { op, via: null, first }, operation, group, reconfiguration);
}

/** Sends a request to a server: the op itself, or a query to the shard controller for the key's owner. */
function ask(node: ClerkNode, ctx: ProcessContext, pending: PendingOp, group: GroupId, server: NodeId): void {
  const { op, operation, via, sweeps, mayHaveRun, reconfiguration } = pending;
  const attempts = pending.attempts + 1;
  const askedHere = group === pending.group ? pending.askedHere + 1 : 1;
  node.pending = {
    op,
    operation,
    server,
    group,
    via,
    attempts,
    askedHere,
    sweeps: { ...sweeps, [group]: advanceSweep(ctx, group, sweeps[group], server) },
    mayHaveRun,
    backingOff: null,
    reconfiguration,
  };
  const asked = asksForOwner(pending, op, group) ? configQueryOp(ctx, op) : op;
  queueSend(ctx, server, { type: 'ClerkRequest', op: asked }, ctx.cause);
  node.retryTimer = startTimer(ctx, node.rate, ctx.setup.retry);
}

/** Returns true if the clerk is asking the shard controller who owns the op's key, rather than sending the op. */
function asksForOwner({ via, reconfiguration }: PendingOp, op: ClientOp, group: GroupId): op is KvOp {
  return group === CONTROLLER_GROUP && via === null && reconfiguration === null && isKvOp(op);
}

/** Whether a reply has the result that the clerk waits for, rather than a refusal or the owner of the key. */
export function isAwaitedAnswer(
  { pending }: ClerkNode,
  ctx: ProcessContext,
  from: NodeId,
  { requestId, result }: ClerkReply,
): boolean {
  if (pending?.op.requestId !== requestId || result === null || result.refusal) return false;
  return !asksForOwner(pending, pending.op, groupOfServer(ctx, from));
}

/** Handles a reply: finishes the op, or prepares to ask another server. */
export function clerkReceives(node: ClerkNode, ctx: ProcessContext, from: NodeId, reply: ClerkReply): void {
  const { pending } = node;
  if (!pending || pending.op.requestId !== reply.requestId) return;
  const { result } = reply;
  const { op } = pending;
  const isOfOwner = asksForOwner(pending, op, groupOfServer(ctx, from));
  if (result && isAwaitedAnswer(node, ctx, from, reply))
    return handleResult(node, ctx, pending, from, markUncertainPut(pending, result));
  if (pending.server !== from || pending.backingOff) return; // the clerk no longer waits for this server
  if (result === null) return handleNotLeader(node, ctx, pending, reply.leaderId);
  const { [pending.group]: _found, ...sweeps } = pending.sweeps;
  if (isOfOwner) learnOwner(node, ctx, { ...pending, sweeps }, op, shardConfigFromResult(ctx, result));
  else {
    node.pending = { ...pending, sweeps, backingOff: 'wrong-group' };
    node.retryTimer = startTimer(ctx, node.rate, backOff(ctx));
  }
}

/** Handles a result: finishes the call, or continues its reconfiguration. */
function handleResult(node: ClerkNode, ctx: ProcessContext, pending: PendingOp, from: NodeId, result: OpResult): void {
  // A late reply from another group says nothing about the current group's leader.
  const isOfGroup = serversOfGroup(ctx, pending.group).includes(from);
  const isLeader = isOfGroup && !isFollowerRead(ctx, pending.op);
  if (isLeader && node.leaders[pending.group] !== from) node.leaders = { ...node.leaders, [pending.group]: from };
  const after = pending.reconfiguration ? advanceReconfiguration(pending.reconfiguration, result, ctx.setup) : result;
  if ('stage' in after) continueReconfiguration(node, ctx, pending.operation, after);
  else finish(node, ctx, pending, from, after);
}

/** Handles the network's report of a failed call: the clerk asks the next server at once. */
export function handleClerkCallFailure(
  node: ClerkNode,
  ctx: ProcessContext,
  server: NodeId,
  message: ClerkRequest | ClerkReply,
): void {
  const { pending } = node;
  const requestId = message.type === 'ClerkRequest' ? message.op.requestId : message.requestId;
  if (!pending || pending.backingOff || pending.server !== server || pending.op.requestId !== requestId) return;
  askAgain(node, ctx, pending, 'call-failed');
}

function backOff(ctx: ProcessContext): number {
  return Math.min(MAX_BACK_OFF_MS, Math.max(1, Math.floor(ctx.setup.retry / BACK_OFF_DIVISOR)));
}

/** Handles a "not leader" reply, which may name the leader. */
function handleNotLeader(node: ClerkNode, ctx: ProcessContext, pending: PendingOp, leaderId: NodeId | null): void {
  const { group, server } = pending;
  // A puzzle's reader chooses only the first server. Retries to a former leader would never end.
  const puzzle = openPuzzle(ctx.world.director);
  const via = puzzle && mayRetry(puzzle, node.id) ? null : pending.via;
  const { [group]: _forgotten, ...leaders } = node.leaders;
  node.leaders = leaders;
  node.pending = { ...pending, server: via ?? nextServerToAsk(ctx, group, server, leaderId), backingOff: 'not-leader' };
  const isNamed = via === null && leaderId !== null && leaderId !== server;
  node.retryTimer = startTimer(ctx, node.rate, isNamed ? 0 : backOff(ctx));
}

/** Stores the configuration from the shard controller, and sends the op to the key's owner, if there is one. */
function learnOwner(node: ClerkNode, ctx: ProcessContext, pending: PendingOp, op: KvOp, config: ShardConfig): void {
  const shard = shardOf(op.key, config.shards.length);
  node.leaders = { ...node.leaders, [CONTROLLER_GROUP]: pending.server };
  node.config = config;
  const gid = config.shards[shard] ?? NO_OWNER;
  recordCause(ctx, { type: 'OwnerLearned', clerk: node.id, shard, num: config.num, gid });
  const owner = groupOwningKey(ctx, config, op.key);
  if (owner === CONTROLLER_GROUP) {
    node.pending = { ...pending, backingOff: 'no-owner' };
    node.retryTimer = startTimer(ctx, node.rate, backOff(ctx));
  } else ask(node, ctx, pending, owner, firstServerToAsk(node, ctx, owner));
}

function finish(node: ClerkNode, ctx: ProcessContext, pending: PendingOp, from: NodeId, result: OpResult): void {
  const called = at(ctx.world.operations, pending.operation);
  if (!called) return;
  const operation: Operation = {
    clerk: called.clerk,
    op: called.op,
    calledAt: called.calledAt,
    calledStep: called.calledStep,
    returnedAt: ctx.now,
    returnedStep: ctx.step,
    result,
    server: from,
  };
  ctx.world.operations = replaceAt(ctx.world.operations, pending.operation, operation);
  recordCause(ctx, {
    type: 'OperationReturned',
    operation,
  });
  moveOn(node, ctx);
}

/** Stops waiting for the pending call. It stays open in the history, because a server may still execute it. */
export function giveUpCall(node: ClerkNode, ctx: ProcessContext, { operation }: PendingOp): void {
  const called = at(ctx.world.operations, operation);
  if (called) ctx.world.operations = replaceAt(ctx.world.operations, operation, { ...called, givenUpAt: ctx.now });
  moveOn(node, ctx);
}

/** Ends the pending call, and begins the next one. */
function moveOn(node: ClerkNode, ctx: ProcessContext): void {
  node.pending = null;
  node.retryTimer = null;
  const next = node.queue[0];
  if (next) {
    node.queue = node.queue.slice(1);
    begin(node, ctx, next);
  } else scheduleWorkloadOp(node, ctx);
}

/** Turns a versioned put's version error into `maybe` if an earlier try or duplicate may have succeeded (6.5840 of 2025). */
function markUncertainPut({ op, mayHaveRun }: PendingOp, result: OpResult): OpResult {
  const isMaybe = op.type === 'vput' && result.value === 'version' && (mayHaveRun || result.isCopy);
  return isMaybe ? { ok: false, value: 'maybe' } : result;
}

/** Handles a clerk's due timer: retries the request, or starts the workload's next op. */
export function clerkWakes(node: ClerkNode, ctx: ProcessContext): void {
  const { retryTimer, loadTimer, pending } = node;
  if (retryTimer && retryTimer.firesAt <= ctx.now) {
    node.retryTimer = null;
    if (!pending) return;
    recordTimerFired(ctx, node.id, 'retry', retryTimer, pending.backingOff);
    askAgain(node, ctx, pending, 'no-answer');
  } else if (loadTimer && loadTimer.firesAt <= ctx.now) {
    node.loadTimer = null;
    if (!node.load || (node.load.until !== null && ctx.now >= node.load.until)) return;
    recordTimerFired(ctx, node.id, 'load', loadTimer);
    startClerkCall(node, ctx, nextWorkloadCall(node, ctx), null);
  }
}

/** A move of a puzzle: the clerk asks the same server again, or the next one after a refusal. */
export function forceRetry(node: ClerkNode, ctx: ProcessContext, pending: PendingOp): void {
  askAgain(node, ctx, { ...pending, via: pending.via && pending.server }, 'no-answer');
}

/** Retries after a back-off, a timeout or a failed call. If a whole shard group was silent, the clerk asks the controller again. */
function askAgain(
  node: ClerkNode,
  ctx: ProcessContext,
  pending: PendingOp,
  silence: 'no-answer' | 'call-failed',
): void {
  const { via, group, backingOff, askedHere } = pending;
  const isStoreGroup = group >= FIRST_SHARD_GROUP && via === null && pending.reconfiguration === null;
  const doubtsGroup = isStoreGroup && (backingOff === 'wrong-group' || askedHere >= serversOfGroup(ctx, group).length);
  const nextGroup = doubtsGroup ? CONTROLLER_GROUP : group;
  const next = doubtsGroup
    ? firstServerToAsk(node, ctx, CONTROLLER_GROUP)
    : nextServerToAsk(ctx, group, pending.server, null);
  const wanted = backingOff && !doubtsGroup ? pending.server : next;
  const server = via ?? pickSweepServer(ctx, pending.sweeps[nextGroup], wanted);
  recordCause(ctx, {
    type: 'OperationRetried',
    clerk: node.id,
    requestId: pending.op.requestId,
    server,
    attempts: pending.attempts + 1,
    reason: backingOff ?? silence,
    asksOwner: asksForOwner(pending, pending.op, nextGroup),
  });
  const isLeftOpen = backingOff !== 'wrong-group' && !asksForOwner(pending, pending.op, group);
  ask(node, ctx, { ...pending, mayHaveRun: pending.mayHaveRun || isLeftOpen }, nextGroup, server);
}

/** Crashes a clerk. Its pending call stays open in the history forever. */
export function crashClerk(node: ClerkNode, ctx: ProcessContext): void {
  node.health = 'down';
  node.pending = null;
  node.queue = [];
  node.inbox = [];
  node.leaders = {};
  node.config = null;
  node.retryTimer = null;
  node.loadTimer = null;
  recordCause(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** Restarts a clerk and resumes its workload. Request ids are not reused. */
export function restartClerk(node: ClerkNode, ctx: ProcessContext): void {
  node.health = 'up';
  recordCause(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
  scheduleWorkloadOp(node, ctx);
}

/** Returns the time of the clerk's next timer. */
export function clerkWakeAt(node: ClerkNode): number {
  if (node.health !== 'up') return NEVER;
  return earlierDeadline(earlierDeadline(NEVER, node.retryTimer), node.loadTimer);
}
