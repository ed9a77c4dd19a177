// A server hosts a Raft core and a state machine. It carries out the core's output in a safe order: replies wait until the state
// is persisted.
import { NEVER, type NodeId } from '../../model/base/ids.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { ClerkRequest, Envelope } from '../../model/network/message.ts';
import { isFromLeader } from '../../model/network/messageTraits.ts';
import type { Timer } from '../../model/nodeBase.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { type MemberChange, mayCampaign, memberKindOf } from '../../model/raft/members.ts';
import { type Entry, isRaftMessage, persistedBytes, SNAPSHOT_AT_PERCENT, snapshotEnd } from '../../model/raft/raft.ts';
import { hasCheckQuorum, hasFastReads } from '../../model/raft/reads.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { ServerNode } from '../../model/world.ts';
import { recordCause } from '../base/eventRecorder.ts';
import { readKv } from '../machine/kv.ts';
import { mustApplyChangeFirst } from '../raft/election.ts';
import { newestConfig } from '../raft/etcd.ts';
import { startTransfer } from '../raft/leadership.ts';
import { lastIndex } from '../raft/log.ts';
import { changeMembers } from '../raft/memberChange.ts';
import type { RaftOptions, RaftOutput } from '../raft/output.ts';
import { changeOwnRule, userRuleRunner } from '../raft/ownRules.ts';
import { handleElectionTimeout, handlePersisted, handleRaftMessage, persistentStateOf } from '../raft/raft.ts';
import { propose, sendHeartbeats } from '../raft/replication.ts';
import { rulesOfServer, rulesWithBugs } from '../raft/rulesOf.ts';
import {
  finishDiskWrite,
  holdUntilWritten,
  isWaitingForDisk,
  startDiskWrite,
  startQueuedWrite,
  withDiskContent,
  writeAtOnce,
} from '../sim/disk.ts';
import { applyCommitted, finishCurrentEntry, snapshotInto } from './applying.ts';
import {
  earlierDeadline,
  incrementCounter,
  initialMembersOf,
  NO_SENDS,
  type PendingSend,
  type ProcessContext,
  queueSend,
  queueSends,
  randomDuration,
  recordTimerFired,
  startTimer,
} from './context.ts';
import { hasRecentLeader, resetLeaderContact, updateLeaderContact } from './leaderContact.ts';
import {
  handleConfigReply,
  handleInstallShard,
  handleInstallShardReply,
  handleMoverTimer,
  updateMoverTimer,
} from './mover.ts';
import { advanceReads, handleRead, handleReadIndexReply } from './reads.ts';
import {
  handleTaskTimer,
  handleWorkerMessage,
  isForCoordinator,
  nextTaskTimeout,
  setTaskTimers,
} from './replicatedCoordinator.ts';
import { crashServer, restoreFromDisk } from './serverCrash.ts';
import { redirectClerk } from './waiters.ts';

/** Caches the Raft options of the latest setup, because a setup stays the same for thousands of steps. */
let optionsCache: { readonly setup: Setup; readonly options: RaftOptions } | null = null;

function optionsOf(setup: Setup): RaftOptions {
  if (optionsCache?.setup !== setup) {
    const { batch, window, chunk, conflictHints, prevote, leaseReads, priorities } = setup;
    const noop = setup.noop || hasFastReads(setup);
    const checkQuorum = hasCheckQuorum(setup);
    const options = { batch, window, chunk, noop, conflictHints, prevote, checkQuorum, leaseReads, priorities };
    optionsCache = { setup, options };
  }
  return optionsCache.options;
}

/** Creates an empty output for one call of the Raft core. */
function outputFor(node: ServerNode, ctx: ProcessContext): RaftOutput {
  const rules = rulesOfServer(node, ctx.setup.profile);
  const bootstrap = initialMembersOf(ctx, node.group);
  const options = optionsOf(ctx.setup);
  return {
    self: node.id,
    rules,
    options,
    hearsLeader: (options.prevote || options.checkQuorum) && hasRecentLeader(node, ctx),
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

/** Restarts a server from its disk. */
export function restartServer(node: ServerNode, ctx: ProcessContext): void {
  const recalled = rulesWithBugs(node.bugs).recallState(node.disk.durable);
  node.disk = withDiskContent(node.disk, recalled);
  restoreFromDisk(node, ctx, recalled);
  node.health = 'up';
  if (node.isStopped) delete node.isStopped;
  node.incarnation += 1;
  resetLeaderContact(node, ctx);
  recordCause(ctx, {
    type: 'NodeRestarted',
    node: node.id,
    term: recalled.currentTerm,
    lastIndex: lastIndex(recalled.log),
    ...(recalled.snapshot && { snapshotIndex: recalled.snapshot.lastIncludedIndex }),
  });
  // The server reapplies the entries that its disk marks as committed.
  node.raft.commitIndex = Math.max(node.raft.commitIndex, Math.min(recalled.commitIndex ?? 0, lastIndex(recalled.log)));
  const out = outputFor(node, ctx);
  out.resetElectionTimer = true;
  applyOutput(node, ctx, out);
}

/** Handles a message to a running server. */
export function serverReceives(node: ServerNode, ctx: ProcessContext, envelope: Envelope): void {
  const { message, from } = envelope;
  const { type } = message; // read once, because this access is slow with so many message types
  if (type === 'ClerkRequest') return handleClerkRequest(node, ctx, from, message);
  const out = outputFor(node, ctx);
  switch (type) {
    case 'ClerkReply':
      handleConfigReply(node, ctx, out, from, message);
      break;
    case 'InstallShard':
      handleInstallShard(node, ctx, out, from, message);
      break;
    case 'InstallShardReply':
      handleInstallShardReply(node, ctx, out, from, message);
      break;
    default:
      if (isRaftMessage(message)) {
        handleRaftMessage(node.raft, out, from, message);
        if (type === 'ReadIndex') handleRead(node, ctx, out, from, message.op);
        else if (type === 'ReadIndexReply') handleReadIndexReply(node, ctx, out, message);
      } else if (node.taskTimers && isForCoordinator(message)) handleWorkerMessage(node, ctx, out, from, message);
  }
  applyOutput(node, ctx, out);
}

/** Handles a server's first due event: a finished disk write or entry, or a heartbeat, election, task or mover timer. */
export function serverWakes(node: ServerNode, ctx: ProcessContext): void {
  const { disk, applier, electionTimer, heartbeatTimer } = node;
  if (disk.writing !== null && disk.writing.doneAt <= ctx.now) {
    completeDiskWrite(node, ctx);
    return;
  }
  const out = outputFor(node, ctx);
  if (applier?.current && applier.current.timer.firesAt <= ctx.now) finishCurrentEntry(node, ctx, out);
  else if (heartbeatTimer !== null && heartbeatTimer.firesAt <= ctx.now) beat(node, ctx, out, heartbeatTimer);
  else if (electionTimer !== null && electionTimer.firesAt <= ctx.now) {
    const { kind } = node.raft.role;
    const isUnasked = kind === 'candidate' && isWaitingForDisk(disk, 'RequestVote');
    const after = isUnasked ? 'disk' : mustApplyChangeFirst(node.raft, out.rules) ? 'apply' : null;
    recordTimerFired(ctx, node.id, kind === 'leader' ? 'quorum' : 'election', electionTimer, after);
    out.resetElectionTimer = true;
    handleElectionTimeout(node.raft, out);
  } else if (node.taskTimers) handleTaskTimer(node, ctx, out);
  else if (node.mover) handleMoverTimer(node, ctx, out);
  applyOutput(node, ctx, out);
}

function beat(node: ServerNode, ctx: ProcessContext, out: RaftOutput, timer: Timer): void {
  const isHeldBack = !out.rules.sendWhileWriting() && node.disk.writing !== null;
  recordTimerFired(ctx, node.id, 'heartbeat', timer, isHeldBack ? 'disk' : null);
  node.heartbeatTimer = startTimer(ctx, node.rate, ctx.setup.heartbeat);
  sendHeartbeats(node.raft, out);
}

/** Fires the heartbeat timer on the user's command. Returns false if the server isn't the leader. */
export function forceHeartbeat(node: ServerNode, ctx: ProcessContext): boolean {
  const { heartbeatTimer } = node;
  if (heartbeatTimer === null) return false;
  const out = outputFor(node, ctx);
  beat(node, ctx, out, heartbeatTimer);
  applyOutput(node, ctx, out);
  return true;
}

/** Fires the election timer on the user's command. */
export function forceElection(node: ServerNode, ctx: ProcessContext): void {
  const out = outputFor(node, ctx);
  out.resetElectionTimer = true;
  handleElectionTimeout(node.raft, out);
  applyOutput(node, ctx, out);
}

/** Starts a leadership transfer from this leader to another server. */
export function startTransferAt(node: ServerNode, ctx: ProcessContext, to: NodeId): void {
  const out = outputFor(node, ctx);
  startTransfer(node.raft, out, to);
  applyOutput(node, ctx, out);
}

/** Starts a membership change on this leader. Returns the reason for a refusal, or null on success. */
export function changeMembersAt(node: ServerNode, ctx: ProcessContext, change: MemberChange): CommandRefusal | null {
  const out = outputFor(node, ctx);
  const refusal = changeMembers(node.raft, out, change);
  applyOutput(node, ctx, out);
  return refusal;
}

/** Proposes an op at this server, without a client. Returns the new entry, or null if the server can't accept it. */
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

/** Finishes the entry that is being applied, on the user's command. Returns false if there is none. */
export function forceApply(node: ServerNode, ctx: ProcessContext): boolean {
  if (!node.applier?.current) return false;
  const out = outputFor(node, ctx);
  finishCurrentEntry(node, ctx, out);
  applyOutput(node, ctx, out);
  return true;
}

/** Handles a clerk's request. A leader proposes it, and other servers refuse it. */
function handleClerkRequest(node: ServerNode, ctx: ProcessContext, clerk: NodeId, request: ClerkRequest): void {
  const out = outputFor(node, ctx);
  const { op } = request;
  const { machine } = node;
  if (op.type === 'get' && machine.kind === 'kv' && node.raft.role.kind === 'leader' && !out.rules.readThroughLog()) {
    const result = readKv(machine, op.key);
    const reply = { type: 'ClerkReply' as const, requestId: op.requestId, result, leaderId: node.id };
    queueSend(ctx, clerk, reply, ctx.cause);
    return;
  }
  if (op.type === 'get' && hasFastReads(ctx.setup)) {
    handleRead(node, ctx, out, clerk, op);
    return applyOutput(node, ctx, out);
  }
  const entry = propose(node.raft, out, op);
  if (entry) {
    node.waiters = [...node.waiters, { index: entry.index, term: entry.term, clerk, requestId: op.requestId }];
  } else redirectClerk(node, ctx, clerk, op.requestId);
  applyOutput(node, ctx, out);
}

/** Completes the disk write in progress. Returns false if there is none. */
export function completeDiskWrite(node: ServerNode, ctx: ProcessContext): boolean {
  const done = node.disk.writing;
  if (!done) return false;
  ctx.cause = done.cause;
  const { currentTerm: term, log } = done.persisted;
  node.disk = finishDiskWrite(node.disk);
  if (node.disk.unheard?.failed) {
    const stops = rulesOfServer(node, ctx.setup.profile).stopOnWriteError();
    recordCause(ctx, { type: 'WriteFailed', node: node.id, lastIndex: lastIndex(log), term, stops });
  } else {
    recordCause(ctx, {
      type: 'WriteDone',
      node: node.id,
      lastIndex: lastIndex(log),
      term,
    });
  }
  if (node.health === 'up') resumeAfterWrite(node, ctx);
  return true;
}

/** Sends the held messages and informs Raft after a disk write. A paused server does this when it resumes. */
export function resumeAfterWrite(node: ServerNode, ctx: ProcessContext): void {
  const done = node.disk.unheard;
  if (!done) return;
  if (done.failed && rulesOfServer(node, ctx.setup.profile).stopOnWriteError()) return crashServer(node, ctx);
  ctx.cause = done.cause;
  node.disk = startQueuedWrite(node.disk, ctx.now, ctx.now + randomDuration(ctx, 'disk', node.id, node.disk.delay, 1));
  queueSends(ctx, [...done.held]);
  const out = outputFor(node, ctx);
  handlePersisted(node.raft, out, done.persisted, () => wouldLeaveJointForever(node, ctx));
  applyOutput(node, ctx, out);
}

/** Carries out the Raft core's output until none is left: apply, compact, answer, write and send. */
function applyOutput(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  if (out.startsElection) incrementCounter(ctx, 'elections');
  out.startsElection = false;
  if (out.restore !== null) node.machine = out.restore.machine;
  applyCommitted(node, ctx, out);
  const { snapshot: limit, snapshotKeep } = ctx.setup;
  // Kept entries free no space, so a snapshot needs more than `snapshotKeep` new entries.
  if (limit > 0 && persistedBytes(node.raft.log) * 100 >= limit * SNAPSHOT_AT_PERCENT) {
    if (node.raft.lastApplied > snapshotEnd(node.raft) + snapshotKeep) snapshotInto(node, ctx, out);
  }
  if (node.reads !== undefined) advanceReads(node, ctx, out);
  const durableNow = persistAndSend(node, ctx, out);
  if (durableNow) {
    out.sends = NO_SENDS;
    out.persist = false;
    out.restore = null;
    handlePersisted(node.raft, out, node.disk.durable, () => wouldLeaveJointForever(node, ctx));
    if (out.persist || out.sends.length > 0 || node.raft.lastApplied < node.raft.commitIndex) {
      return applyOutput(node, ctx, out);
    }
  }
  updateLeaderContact(node, ctx, out);
  setTimers(node, ctx, out.resetElectionTimer);
  if (node.ownRules !== undefined) dropFailedRule(node, ctx);
}

/**
 * Whether ending joint consensus again would keep time from passing. In etcd, a leader stays joint until it applies the
 * final configuration. With the bug `leave-joint-early`, it appends that entry again after each write, so it must stop
 * if its writes take no time.
 */
function wouldLeaveJointForever({ id, raft, applier, disk }: ServerNode, ctx: ProcessContext): boolean {
  if (raft.members.outgoing === undefined || newestConfig(raft) === raft.members.index) return false;
  const mayApply = raft.lastApplied < raft.commitIndex && !applier?.current;
  const nextWriteEnd = disk.writing?.doneAt ?? ctx.now + randomDuration(ctx, 'disk', id, disk.delay);
  return !mayApply && nextWriteEnd === ctx.now;
}

/** Removes a user's rule that has failed. The server uses the paper's rule from then on. */
function dropFailedRule(node: ServerNode, ctx: ProcessContext): void {
  const failure = userRuleRunner()?.takeFailure();
  if (!failure) return;
  const own = changeOwnRule(node.ownRules, failure.ownRule, null);
  if (own === undefined) delete node.ownRules;
  else node.ownRules = own;
  recordCause(ctx, { type: 'RuleFailed', node: node.id, ...failure });
}

/**
 * Starts the disk write and sends messages. Replies wait for the disk (Figure 2), but a leader's AppendEntries don't
 * (dissertation §10.2.1). Returns true if the write finished at once.
 */
function persistAndSend(node: ServerNode, ctx: ProcessContext, out: RaftOutput): boolean {
  const busy = node.disk.writing !== null;
  const instant = out.persist && !busy && node.disk.delay[1] === 0 && node.disk.fault?.kind !== 'failing';
  if (instant) node.disk = writeAtOnce(node.disk, persistentStateOf(node.raft));
  else if (!out.persist && !busy) {
    queueSends(ctx, out.sends);
    return false;
  }
  const held = sendOrHold(ctx, out, !instant && out.rules.persistBeforeReply());
  if (out.persist && !instant) {
    const doneAt = ctx.now + randomDuration(ctx, 'disk', node.id, node.disk.delay);
    const state = persistentStateOf(node.raft);
    if (!busy) {
      recordCause(ctx, {
        type: 'WriteStarted',
        node: node.id,
        doneAt,
        lastIndex: lastIndex(state.log),
        term: state.currentTerm,
      });
    }
    node.disk = startDiskWrite(node.disk, state, held, ctx.now, doneAt, ctx.cause);
  } else if (busy) node.disk = holdUntilWritten(node.disk, held);
  return instant;
}

/** Sends what doesn't have to wait for the disk, and returns the rest. */
function sendOrHold(ctx: ProcessContext, { sends, rules }: RaftOutput, mustWait: boolean): readonly PendingSend[] {
  if (!mustWait) {
    queueSends(ctx, sends);
    return NO_SENDS;
  }
  if (!rules.sendWhileWriting() || !sends.some(canSkipDiskWait)) return sends;
  queueSends(ctx, sends.filter(canSkipDiskWait));
  return sends.filter((pending) => !canSkipDiskWait(pending));
}

/** A leader's AppendEntries, heartbeats, snapshots and read indexes do not wait for its own disk. */
function canSkipDiskWait({ message }: PendingSend): boolean {
  return isFromLeader(message) || message.type === 'ReadIndexReply';
}

/** Returns true if the server isn't a member by its own committed configuration. It then waits for a leader's message. */
export function isNonMember({ id, raft: { members, commitIndex } }: ServerNode): boolean {
  return memberKindOf(members, id) === 'none' && members.index <= commitIndex;
}

/** Starts and stops the timers that the server's role needs. */
export function setTimers(node: ServerNode, ctx: ProcessContext, resetElection: boolean): void {
  if (node.mover !== null) updateMoverTimer(node, ctx);
  if (node.taskTimers !== null) setTaskTimers(node, ctx);
  const { role } = node.raft;
  const { setup } = ctx;
  // A witness has an election timer like any voter, but starts no election when it fires.
  const isTimed =
    role.kind === 'leader'
      ? hasCheckQuorum(setup) || setup.priorities !== false || role.transferTo !== undefined
      : mayCampaign(node.raft, node.id) || node.raft.members.witnesses?.includes(node.id);
  if (!isTimed) node.electionTimer = null;
  else if (resetElection || node.electionTimer === null) {
    node.electionTimer = startTimer(ctx, node.rate, randomDuration(ctx, 'election', node.id, ctx.setup.election));
  }
  if (role.kind === 'leader') {
    if (node.heartbeatTimer === null) node.heartbeatTimer = startTimer(ctx, node.rate, ctx.setup.heartbeat);
  } else node.heartbeatTimer = null;
}

/** Returns the time of the server's next timer, finished disk write or applied entry. */
export function serverWakeAt(node: ServerNode): number {
  const { disk, applier, electionTimer, heartbeatTimer, mover, taskTimers } = node;
  const written = disk.writing !== null ? disk.writing.doneAt : NEVER;
  if (node.health !== 'up') return written; // a paused server's disk keeps writing; a crashed server has no write
  let at = earlierDeadline(earlierDeadline(written, electionTimer), heartbeatTimer);
  if (applier?.current) at = earlierDeadline(at, applier.current.timer);
  if (mover !== null) at = earlierDeadline(at, mover.timer);
  return taskTimers !== null ? nextTaskTimeout(taskTimers, at) : at;
}
