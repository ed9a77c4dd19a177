// A server: hosts a Raft core and a machine, in the order that makes them safe: persist, then send, then apply, then answer.
import { NEVER, type NodeId } from '../../model/ids.ts';
import type { Op } from '../../model/kv.ts';
import { type MemberChange, mayStand, partOf } from '../../model/members.ts';
import type { ClerkRequest, Envelope } from '../../model/message.ts';
import { isFromLeader } from '../../model/messageTraits.ts';
import type { Timer } from '../../model/nodeBase.ts';
import { type Entry, isRaftMessage, persistedBytes, snapshotEnd } from '../../model/raft.ts';
import { hasCheckQuorum, hasFastReads } from '../../model/reads.ts';
import type { CommandRefusal } from '../../model/refusal.ts';
import type { Setup } from '../../model/setup.ts';
import type { ServerNode } from '../../model/world.ts';
import { latest, note, record } from '../base/recorder.ts';
import { readKv } from '../machine/kv.ts';
import { applyOp, machineBytes } from '../machine/machine.ts';
import { startTransfer } from '../raft/leadership.ts';
import { entryAt, lastIndex } from '../raft/log.ts';
import { changeMembers, configApplied } from '../raft/memberChange.ts';
import type { RaftOptions, RaftOutput } from '../raft/output.ts';
import { changeOwnRule, ownDecisions } from '../raft/ownRules.ts';
import { persisted, persistedOf, receive, timeOut } from '../raft/raft.ts';
import { heartbeat, propose } from '../raft/replication.ts';
import { rulesOf, rulesWith } from '../raft/rulesOf.ts';
import { compact } from '../raft/snapshot.ts';
import { finishWrite, goOnWriting, holdBack, isHeld, recallDisk, write, writeAtOnce } from '../sim/disk.ts';
import {
  arm,
  bootstrapOf,
  count,
  draw,
  fire,
  NO_SENDS,
  type ProcessContext,
  type Send,
  send,
  sendAll,
  sooner,
} from './context.ts';
import { forgetContact, hearsLeader, noteContact } from './leaderContact.ts';
import { moverApplied, moverBeats, setMover, shardAnswered, takeConfig, takeShard } from './mover.ts';
import { settleReads, takeRead, takeReadIndex } from './reads.ts';
import {
  isForCoordinator,
  replicaApplied,
  replicaReceives,
  replicaWakeAt,
  replicaWakes,
  setTaskTimers,
} from './replicatedCoordinator.ts';
import { crashServer, startFrom } from './serverCrash.ts';
import { refuse, tellWaiters } from './waiters.ts';

/** The options of the latest setup. A pure memo: a run has one setup for thousands of steps. */
let known: { readonly setup: Setup; readonly options: RaftOptions } | null = null;

function optionsOf(setup: Setup): RaftOptions {
  if (known?.setup !== setup) {
    const { batch, window, chunk, prevote, leaseReads, priorities } = setup;
    const noop = setup.noop || hasFastReads(setup);
    const options = { batch, window, chunk, noop, prevote, checkQuorum: hasCheckQuorum(setup), leaseReads, priorities };
    known = { setup, options };
  }
  return known.options;
}

/** What a Raft core has asked for so far: nothing. */
function outputFor(node: ServerNode, ctx: ProcessContext): RaftOutput {
  const rules = rulesOf(node, ctx.setup.profile);
  const bootstrap = bootstrapOf(ctx, node.group);
  const options = optionsOf(ctx.setup);
  return {
    self: node.id,
    rules,
    options,
    hearsLeader: (options.prevote || options.checkQuorum) && hearsLeader(node, ctx),
    bootstrap,
    recorder: ctx,
    sends: NO_SENDS,
    persist: false,
    resetElectionTimer: false,
    heardLeader: false,
    startsElection: false,
    restore: null,
  };
}

/** A restart from disk. */
export function restartServer(node: ServerNode, ctx: ProcessContext): void {
  const recalled = rulesWith(node.bugs).recallState(node.disk.durable);
  node.disk = recallDisk(node.disk, recalled);
  startFrom(node, ctx, recalled);
  node.health = 'up';
  node.incarnation += 1;
  forgetContact(node, ctx);
  note(ctx, {
    type: 'NodeRestarted',
    node: node.id,
    term: recalled.currentTerm,
    lastIndex: lastIndex(recalled.log),
  });
  // What it knows to be committed, it applies again at once.
  node.raft.commitIndex = Math.max(node.raft.commitIndex, Math.min(recalled.commitIndex ?? 0, lastIndex(recalled.log)));
  const out = outputFor(node, ctx);
  out.resetElectionTimer = true;
  applyOutput(node, ctx, out);
}

/** A message reaches a server that is up. */
export function serverReceives(node: ServerNode, ctx: ProcessContext, envelope: Envelope): void {
  const { message, from } = envelope;
  const { type } = message; // read once: it’s slow, because there are so many kinds of messages
  if (type === 'ClerkRequest') return takeRequest(node, ctx, from, message);
  const out = outputFor(node, ctx);
  switch (type) {
    case 'ClerkReply':
      takeConfig(node, ctx, out, from, message);
      break;
    case 'InstallShard':
      takeShard(node, ctx, out, from, message);
      break;
    case 'InstallShardReply':
      shardAnswered(node, ctx, out, from, message);
      break;
    default:
      if (isRaftMessage(message)) {
        receive(node.raft, out, from, message);
        if (type === 'ReadIndex') takeRead(node, ctx, out, from, message.op);
        else if (type === 'ReadIndexReply') takeReadIndex(node, ctx, out, message);
      } else if (node.taskTimers && isForCoordinator(message)) replicaReceives(node, ctx, out, from, message);
  }
  applyOutput(node, ctx, out);
}

/** Whatever of the server's own is due first: a disk write, the heartbeat, the election. */
export function serverWakes(node: ServerNode, ctx: ProcessContext): void {
  const { disk, electionTimer, heartbeatTimer } = node;
  if (disk.writing !== null && disk.writing.doneAt <= ctx.now) {
    writeDone(node, ctx);
    return;
  }
  const out = outputFor(node, ctx);
  if (heartbeatTimer !== null && heartbeatTimer.firesAt <= ctx.now) beat(node, ctx, out, heartbeatTimer);
  else if (electionTimer !== null && electionTimer.firesAt <= ctx.now) {
    const { kind } = node.raft.role;
    const isUnasked = kind === 'candidate' && isHeld(disk, 'RequestVote');
    fire(ctx, node.id, kind === 'leader' ? 'quorum' : 'election', electionTimer, isUnasked ? 'disk' : null);
    out.resetElectionTimer = true;
    timeOut(node.raft, out);
  } else if (node.taskTimers) replicaWakes(node, ctx, out);
  else if (node.mover) moverBeats(node, ctx, out);
  applyOutput(node, ctx, out);
}

function beat(node: ServerNode, ctx: ProcessContext, out: RaftOutput, timer: Timer): void {
  const isHeldBack = !out.rules.sendWhileWriting() && node.disk.writing !== null;
  fire(ctx, node.id, 'heartbeat', timer, isHeldBack ? 'disk' : null);
  node.heartbeatTimer = arm(ctx, node.rate, ctx.setup.heartbeat);
  heartbeat(node.raft, out);
}

/** The heartbeat timer fires now, by the user's hand. Returns false if the server has none, because it doesn't lead. */
export function forceHeartbeat(node: ServerNode, ctx: ProcessContext): boolean {
  const { heartbeatTimer } = node;
  if (heartbeatTimer === null) return false;
  const out = outputFor(node, ctx);
  beat(node, ctx, out, heartbeatTimer);
  applyOutput(node, ctx, out);
  return true;
}

/** The election timer fires now, by the user's hand. */
export function forceElection(node: ServerNode, ctx: ProcessContext): void {
  const out = outputFor(node, ctx);
  out.resetElectionTimer = true;
  timeOut(node.raft, out);
  applyOutput(node, ctx, out);
}

/** This leader hands over to another server. */
export function transferTo(node: ServerNode, ctx: ProcessContext, to: NodeId): void {
  const out = outputFor(node, ctx);
  startTransfer(node.raft, out, to);
  applyOutput(node, ctx, out);
}

/** This leader changes the members of its group. Returns why it can't, or null when it has. */
export function changeMembersAt(node: ServerNode, ctx: ProcessContext, change: MemberChange): CommandRefusal | null {
  const out = outputFor(node, ctx);
  const refusal = changeMembers(node.raft, out, change);
  applyOutput(node, ctx, out);
  return refusal;
}

/** An op is proposed straight at this server. Returns the entry that it became, or null when this server does not lead. */
export function proposeDirectly(node: ServerNode, ctx: ProcessContext, op: Op): Entry | null {
  const out = outputFor(node, ctx);
  const entry = propose(node.raft, out, op);
  applyOutput(node, ctx, out);
  return entry;
}

/** Compacts the log through lastApplied now. */
export function takeSnapshot(node: ServerNode, ctx: ProcessContext): void {
  const out = outputFor(node, ctx);
  snapshotInto(node, ctx, out);
  applyOutput(node, ctx, out);
}

function snapshotInto(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  if (!out.rules.mayCompact(node.raft)) return;
  compact(node.raft, out, node.machine, machineBytes(node.machine), ctx.setup.snapshotKeep);
  count(ctx, 'snapshots');
}

/** A clerk's request: proposed by a leader, refused by anybody else. */
function takeRequest(node: ServerNode, ctx: ProcessContext, clerk: NodeId, request: ClerkRequest): void {
  const out = outputFor(node, ctx);
  const { op } = request;
  const { machine } = node;
  if (op.type === 'get' && machine.kind === 'kv' && node.raft.role.kind === 'leader' && !out.rules.readThroughLog()) {
    const result = readKv(machine, op.key);
    const reply = { type: 'ClerkReply' as const, requestId: op.requestId, result, leaderId: node.id };
    send(ctx, clerk, reply, ctx.cause);
    return;
  }
  if (op.type === 'get' && hasFastReads(ctx.setup)) {
    takeRead(node, ctx, out, clerk, op);
    return applyOutput(node, ctx, out);
  }
  const entry = propose(node.raft, out, op);
  if (entry) {
    node.waiters = [...node.waiters, { index: entry.index, term: entry.term, clerk, requestId: op.requestId }];
  } else refuse(node, ctx, clerk, op.requestId);
  applyOutput(node, ctx, out);
}

/** The disk write under way is done. Returns false if there is none. */
export function writeDone(node: ServerNode, ctx: ProcessContext): boolean {
  const done = node.disk.writing;
  if (!done) return false;
  ctx.cause = done.cause;
  const { currentTerm: term, log } = done.persisted;
  node.disk = finishWrite(node.disk);
  if (node.disk.unheard?.failed) {
    const stops = rulesOf(node, ctx.setup.profile).stopOnWriteError();
    note(ctx, { type: 'WriteFailed', node: node.id, lastIndex: lastIndex(log), term, stops });
  } else {
    note(ctx, {
      type: 'WriteDone',
      node: node.id,
      lastIndex: lastIndex(log),
      term,
    });
  }
  if (node.health === 'up') hearOfWrite(node, ctx);
  return true;
}

/** What waited for the disk goes on. A process that was paused hears only now of a write that was finished meanwhile. */
export function hearOfWrite(node: ServerNode, ctx: ProcessContext): void {
  const done = node.disk.unheard;
  if (!done) return;
  if (done.failed && rulesOf(node, ctx.setup.profile).stopOnWriteError()) return crashServer(node, ctx);
  ctx.cause = done.cause;
  node.disk = goOnWriting(node.disk, ctx.now, ctx.now + draw(ctx, 'disk', node.id, node.disk.delay, 1));
  sendAll(ctx, [...done.held]);
  const out = outputFor(node, ctx);
  persisted(node.raft, out, done.persisted);
  applyOutput(node, ctx, out);
}

/** Carries out the core's wishes until it has none: write, send, apply, compact, answer. */
function applyOutput(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  if (out.startsElection) count(ctx, 'elections');
  out.startsElection = false;
  if (out.restore !== null) node.machine = out.restore.machine;
  apply(node, ctx, out);
  const { snapshot: limit, snapshotKeep } = ctx.setup;
  // What is kept doesn't make room. So there are more new entries than kept ones between two snapshots.
  if (limit > 0 && persistedBytes(node.raft.log) * 100 >= limit * 95) {
    if (node.raft.lastApplied > snapshotEnd(node.raft) + snapshotKeep) snapshotInto(node, ctx, out);
  }
  if (node.reads !== undefined) settleReads(node, ctx, out);
  const durableNow = persistAndSend(node, ctx, out);
  if (durableNow) {
    out.sends = NO_SENDS;
    out.persist = false;
    out.restore = null;
    persisted(node.raft, out, node.disk.durable);
    if (out.persist || out.sends.length > 0 || node.raft.lastApplied < node.raft.commitIndex) {
      return applyOutput(node, ctx, out);
    }
  }
  noteContact(node, ctx, out);
  setTimers(node, ctx, out.resetElectionTimer);
  if (node.ownRules !== undefined) giveUpFailedRule(node, ctx);
}

/** A rule of the user's that fails is given up: from now on, this server decides as the paper does. */
function giveUpFailedRule(node: ServerNode, ctx: ProcessContext): void {
  const failure = ownDecisions()?.takeFailure();
  if (!failure) return;
  const own = changeOwnRule(node.ownRules, failure.ownRule, null);
  if (own === undefined) delete node.ownRules;
  else node.ownRules = own;
  note(ctx, { type: 'RuleFailed', node: node.id, ...failure });
}

/**
 * Writes what must be durable and sends what may leave. Replies wait for the disk (Figure 2); a leader's AppendEntries do
 * not, for it writes in parallel with its followers (dissertation §10.2.1). Returns true when the write was durable at once.
 */
function persistAndSend(node: ServerNode, ctx: ProcessContext, out: RaftOutput): boolean {
  const busy = node.disk.writing !== null;
  const instant = out.persist && !busy && node.disk.delay[1] === 0 && node.disk.fault?.kind !== 'failing';
  if (instant) node.disk = writeAtOnce(node.disk, persistedOf(node.raft));
  else if (!out.persist && !busy) {
    sendAll(ctx, out.sends);
    return false;
  }
  const held = sendOrHold(ctx, out, !instant && out.rules.persistBeforeReply());
  if (out.persist && !instant) {
    const doneAt = ctx.now + draw(ctx, 'disk', node.id, node.disk.delay);
    const state = persistedOf(node.raft);
    if (!busy) {
      note(ctx, {
        type: 'WriteStarted',
        node: node.id,
        doneAt,
        lastIndex: lastIndex(state.log),
        term: state.currentTerm,
      });
    }
    node.disk = write(node.disk, state, held, ctx.now, doneAt, ctx.cause);
  } else if (busy) node.disk = holdBack(node.disk, held);
  return instant;
}

/** Sends what doesn't have to wait for the disk, and returns the rest. */
function sendOrHold(ctx: ProcessContext, { sends, rules }: RaftOutput, mustWait: boolean): readonly Send[] {
  if (!mustWait) {
    sendAll(ctx, sends);
    return NO_SENDS;
  }
  if (!rules.sendWhileWriting() || !sends.some(isLeadersCall)) return sends;
  sendAll(ctx, sends.filter(isLeadersCall));
  return sends.filter((wish) => !isLeadersCall(wish));
}

/** A leader's AppendEntries, heartbeats, snapshots and read indexes do not wait for its own disk. */
function isLeadersCall({ message }: Send): boolean {
  return isFromLeader(message) || message.type === 'ReadIndexReply';
}

/** Applies what is committed, in order, and answers the clerks that wait for it. */
function apply(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  const { raft } = node;
  while (raft.lastApplied < raft.commitIndex) {
    const entry = entryAt(raft.log, raft.lastApplied + 1);
    if (!entry) break;
    raft.lastApplied += 1;
    const { state, result, repeated } = applyOp(node.machine, entry.op, out.rules);
    node.machine = state;
    record(ctx, {
      type: 'EntryApplied',
      node: node.id,
      entry,
      result,
      repeated,
    });
    if (raft.role.kind === 'leader') count(ctx, 'commits');
    const cause = latest(ctx);
    if (entry.op.type === 'config') configApplied(raft, out);
    if (node.taskTimers) replicaApplied(node, ctx, entry, result?.job);
    if (node.waiters.length > 0) tellWaiters(node, ctx, out, { entry, result, cause });
    if (node.mover) moverApplied(node, ctx, entry);
    if (ctx.setup.snapshotEvery > 0 && entry.index % ctx.setup.snapshotEvery === 0) snapshotInto(node, ctx, out);
  }
  if (raft.role.kind !== 'leader' && node.waiters.length > 0) tellWaiters(node, ctx, out, null);
}

/** Isn't it a member, as far as it knows? Then it waits until a leader writes to it. */
export function isOutside({ id, raft: { members, commitIndex } }: ServerNode): boolean {
  return partOf(members, id) === 'none' && members.index <= commitIndex;
}

/** Arms and disarms what the server's role asks for. */
export function setTimers(node: ServerNode, ctx: ProcessContext, resetElection: boolean): void {
  if (node.mover !== null) setMover(node, ctx);
  if (node.taskTimers !== null) setTaskTimers(node, ctx);
  const { role } = node.raft;
  const { setup } = ctx;
  // A witness keeps its timer like any voter, but nothing follows when it runs out.
  const isTimed =
    role.kind === 'leader'
      ? hasCheckQuorum(setup) || setup.priorities !== false || role.transferTo !== undefined
      : mayStand(node.raft, node.id) || node.raft.members.witnesses?.includes(node.id);
  if (!isTimed) node.electionTimer = null;
  else if (resetElection || node.electionTimer === null) {
    node.electionTimer = arm(ctx, node.rate, draw(ctx, 'election', node.id, ctx.setup.election));
  }
  if (role.kind === 'leader') {
    if (node.heartbeatTimer === null) node.heartbeatTimer = arm(ctx, node.rate, ctx.setup.heartbeat);
  } else node.heartbeatTimer = null;
}

/** When the server acts next by itself. */
export function serverWakeAt(node: ServerNode): number {
  const { disk, electionTimer, heartbeatTimer, mover, taskTimers } = node;
  const written = disk.writing !== null ? disk.writing.doneAt : NEVER;
  if (node.health !== 'up') return written; // a disk goes on while its process is paused; a crash leaves nothing to write
  let at = sooner(sooner(written, electionTimer), heartbeatTimer);
  if (mover !== null) at = sooner(at, mover.timer);
  return taskTimers !== null ? replicaWakeAt(taskTimers, at) : at;
}
