// A clerk: one op at a time. It finds the leader, asks again when nobody answers, and never changes a request's id (§8). In a
// sharded store it finds the group first (lab 4B), and asks for the configuration anew when the group says it is the wrong one.
import { type GroupId, NEVER, type NodeId } from '../../model/ids.ts';
import { type ClientOp, isKvOp, type KvOp } from '../../model/kv.ts';
import type { OpResult } from '../../model/kvState.ts';
import { append, at, replaceAt } from '../../model/list.ts';
import type { ClerkReply, ClerkRequest } from '../../model/message.ts';
import type { Operation } from '../../model/operation.ts';
import { CONTROLLER_GROUP, FIRST_GROUP, isShardOp, NOBODY, shardOf } from '../../model/shard.ts';
import type { ShardConfig } from '../../model/shardConfig.ts';
import type { ClerkNode, Pending, Reconfiguration } from '../../model/world.ts';
import { note } from '../base/recorder.ts';
import { arm, fire, membersOf, type ProcessContext, send, sooner } from './context.ts';
import { drawCall, type SettledCall, scheduleLoad } from './load.ts';
import { afterAnswer, beginReconfiguration, requestOf } from './reconfiguration.ts';
import { configInResult, firstServer, groupFor, groupOf, isForAnybody, ownerOf, serverFor, whoOwns } from './route.ts';
import { afterAsking, dueServer, successor } from './sweep.ts';

/** Pause after a refusal before somebody is asked again: a share of the retry time-out, and at most so many ms. */
const BACK_OFF = 4;
const LONGEST_BACK_OFF = 100;

/** The user (or the load) asks for an op: it is called at once, or waits until the one before is answered. */
export function clerkCalls(node: ClerkNode, ctx: ProcessContext, call: SettledCall, via: NodeId | null): void {
  const op = opOf(call, node.id, node.nextRequestId);
  node.nextRequestId += 1;
  if (node.pending) {
    node.queue = [...node.queue, { op, via }];
    return;
  }
  begin(node, ctx, op, via);
}

function opOf(call: SettledCall, clientId: NodeId, requestId: number): ClientOp {
  if (!('key' in call) || call.version !== undefined) return { ...call, clientId, requestId };
  const { type, key, value, expected } = call;
  return { type, key, value, expected, clientId, requestId };
}

function begin(node: ClerkNode, ctx: ProcessContext, op: ClientOp, via: NodeId | null): void {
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
  note(ctx, {
    type: 'OperationCalled',
    operation,
    via,
  });
  if (ctx.setup.handover === 'clerk' && !isKvOp(op) && !isShardOp(op) && op.type !== 'change') {
    continueReconfiguration(node, ctx, place, beginReconfiguration(op, ctx.setup.shards));
  } else askFor(node, ctx, op, place, groupFor(node, ctx, op), via, null);
}

/** Asks for the first time for an op: what was called for, or a part of a reconfiguration. */
function askFor(
  node: ClerkNode,
  ctx: ProcessContext,
  op: ClientOp,
  operation: number,
  group: GroupId,
  via: NodeId | null,
  reconfiguration: Reconfiguration | null,
): void {
  const server = via ?? serverFor(node, ctx, group, op);
  const first = {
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
  ask(node, ctx, first, group, server);
}

/** The next request of a reconfiguration. */
function continueReconfiguration(
  node: ClerkNode,
  ctx: ProcessContext,
  operation: number,
  reconfiguration: Reconfiguration,
): void {
  const { group, op } = requestOf(reconfiguration, node.id, node.nextRequestId);
  node.nextRequestId += 1;
  askFor(node, ctx, op, operation, group, null, reconfiguration);
}

/** Asks a server: for the op, or the shard controller for the owner of its key. */
function ask(node: ClerkNode, ctx: ProcessContext, pending: Pending, group: GroupId, server: NodeId): void {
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
    sweeps: { ...sweeps, [group]: afterAsking(ctx, group, sweeps[group], server) },
    mayHaveRun,
    backingOff: null,
    reconfiguration,
  };
  const asked = asksForOwner(pending, op, group) ? whoOwns(ctx, op) : op;
  send(ctx, server, { type: 'ClerkRequest', op: asked }, ctx.cause);
  node.retryTimer = arm(ctx, node.rate, ctx.setup.retry);
}

/** Is it not the op that a group is asked for, but who owns its key? (The shard controller answers no call of the store.) */
function asksForOwner({ via, reconfiguration }: Pending, op: ClientOp, group: GroupId): op is KvOp {
  return group === CONTROLLER_GROUP && via === null && reconfiguration === null && isKvOp(op);
}

/** An answer arrives: the op is done, or somebody else must be asked. */
export function clerkReceives(node: ClerkNode, ctx: ProcessContext, from: NodeId, reply: ClerkReply): void {
  const { pending } = node;
  if (!pending || pending.op.requestId !== reply.requestId) return;
  const { result } = reply;
  const { op } = pending;
  const isOfOwner = asksForOwner(pending, op, groupOf(ctx, from));
  if (result && !result.refusal && !isOfOwner) return answered(node, ctx, pending, from, asKnown(pending, result));
  if (pending.server !== from || pending.backingOff) return; // it has moved on already
  if (result === null) return turnedAway(node, ctx, pending, reply.leaderId);
  const { [pending.group]: _found, ...sweeps } = pending.sweeps;
  if (isOfOwner) learnOwner(node, ctx, { ...pending, sweeps }, op, configInResult(ctx, result));
  else {
    node.pending = { ...pending, sweeps, backingOff: 'wrong-group' };
    node.retryTimer = arm(ctx, node.rate, backOff(ctx));
  }
}

/** What was asked for is done: the call with it, or a part of its reconfiguration. */
function answered(node: ClerkNode, ctx: ProcessContext, pending: Pending, from: NodeId, result: OpResult): void {
  // A late answer of a group asked before says nothing of the one that is asked now.
  const isOfGroup = membersOf(ctx, pending.group).includes(from);
  const isLeader = isOfGroup && !isForAnybody(ctx, pending.op);
  if (isLeader && node.leaders[pending.group] !== from) node.leaders = { ...node.leaders, [pending.group]: from };
  const after = pending.reconfiguration ? afterAnswer(pending.reconfiguration, result, ctx.setup) : result;
  if ('stage' in after) continueReconfiguration(node, ctx, pending.operation, after);
  else finish(node, ctx, pending, from, after);
}

/** The network says that no answer will come: the next server is asked at once. */
export function callOfClerkFailed(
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
  return Math.min(LONGEST_BACK_OFF, Math.max(1, Math.floor(ctx.setup.retry / BACK_OFF)));
}

/** The server that was asked does not lead; it may have named the one that does. */
function turnedAway(node: ClerkNode, ctx: ProcessContext, pending: Pending, leaderId: NodeId | null): void {
  const { via, group, server } = pending;
  const { [group]: _forgotten, ...leaders } = node.leaders;
  node.leaders = leaders;
  node.pending = { ...pending, server: via ?? successor(ctx, group, server, leaderId), backingOff: 'not-leader' };
  const isNamed = via === null && leaderId !== null && leaderId !== server;
  node.retryTimer = arm(ctx, node.rate, isNamed ? 0 : backOff(ctx));
}

/** The shard controller has told the configuration: the owner of the key is asked, if there is one. */
function learnOwner(node: ClerkNode, ctx: ProcessContext, pending: Pending, op: KvOp, config: ShardConfig): void {
  const shard = shardOf(op.key, config.shards.length);
  node.leaders = { ...node.leaders, [CONTROLLER_GROUP]: pending.server };
  node.config = config;
  const gid = config.shards[shard] ?? NOBODY;
  note(ctx, { type: 'OwnerLearned', clerk: node.id, shard, num: config.num, gid });
  const owner = ownerOf(ctx, config, op.key);
  if (owner === CONTROLLER_GROUP) {
    node.pending = { ...pending, backingOff: 'no-owner' };
    node.retryTimer = arm(ctx, node.rate, backOff(ctx));
  } else ask(node, ctx, pending, owner, firstServer(node, ctx, owner));
}

function finish(node: ClerkNode, ctx: ProcessContext, pending: Pending, from: NodeId, result: OpResult): void {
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
  node.pending = null;
  node.retryTimer = null;
  note(ctx, {
    type: 'OperationReturned',
    operation,
  });
  const next = node.queue[0];
  if (next) {
    node.queue = node.queue.slice(1);
    begin(node, ctx, next.op, next.via);
  } else scheduleLoad(node, ctx);
}

/**
 * What the clerk knows by an answer. A versioned put that finds another version has not been done; unless an earlier request
 * may have done it (6.5840 of 2025).
 */
function asKnown({ op, mayHaveRun }: Pending, result: OpResult): OpResult {
  const isMaybe = op.type === 'vput' && result.value === 'version' && mayHaveRun;
  return isMaybe ? { ok: false, value: 'maybe' } : result;
}

/** A clerk's own timers: ask again, or begin the next op of its load. */
export function clerkWakes(node: ClerkNode, ctx: ProcessContext): void {
  const { retryTimer, loadTimer, pending } = node;
  if (retryTimer && retryTimer.firesAt <= ctx.now) {
    node.retryTimer = null;
    if (!pending) return;
    fire(ctx, node.id, 'retry', retryTimer, pending.backingOff);
    askAgain(node, ctx, pending, 'no-answer');
  } else if (loadTimer && loadTimer.firesAt <= ctx.now) {
    node.loadTimer = null;
    if (!node.load || (node.load.until !== null && ctx.now >= node.load.until)) return;
    fire(ctx, node.id, 'load', loadTimer);
    clerkCalls(node, ctx, drawCall(node, ctx), null);
  }
}

/** After a pause, a silence or a failed call. When a whole group of the sharded store has kept silent, it may own the key no more. */
function askAgain(node: ClerkNode, ctx: ProcessContext, pending: Pending, silence: 'no-answer' | 'call-failed'): void {
  const { via, group, backingOff, askedHere } = pending;
  const isStoreGroup = group >= FIRST_GROUP && via === null && pending.reconfiguration === null;
  const doubtsGroup = isStoreGroup && (backingOff === 'wrong-group' || askedHere >= membersOf(ctx, group).length);
  const nextGroup = doubtsGroup ? CONTROLLER_GROUP : group;
  const next = doubtsGroup ? firstServer(node, ctx, CONTROLLER_GROUP) : successor(ctx, group, pending.server, null);
  const wanted = backingOff && !doubtsGroup ? pending.server : next;
  const server = via ?? dueServer(ctx, pending.sweeps[nextGroup], wanted);
  note(ctx, {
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

/** A clerk dies: its call stays open for ever, for nobody is left to hear the answer. */
export function crashClerk(node: ClerkNode, ctx: ProcessContext): void {
  node.health = 'down';
  node.pending = null;
  node.queue = [];
  node.inbox = [];
  node.leaders = {};
  node.config = null;
  node.retryTimer = null;
  node.loadTimer = null;
  note(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** A clerk starts again, with new request ids; its load goes on. */
export function restartClerk(node: ClerkNode, ctx: ProcessContext): void {
  node.health = 'up';
  note(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
  scheduleLoad(node, ctx);
}

/** When the clerk acts next by itself. */
export function clerkWakeAt(node: ClerkNode): number {
  if (node.health !== 'up') return NEVER;
  return sooner(sooner(NEVER, node.retryTimer), node.loadTimer);
}
