// Reads that don't go through the log (dissertation §6.4): each waits until the server knows that its answer is new enough.
import type { NodeId, Tick } from '../../model/ids.ts';
import type { KvOp } from '../../model/kv.ts';
import { leaseOf } from '../../model/lease.ts';
import type { ReadIndexReply } from '../../model/raft.ts';
import { NO_ROUNDS, type ReadWait, type WaitingRead } from '../../model/reads.ts';
import type { ServerNode } from '../../model/world.ts';
import { latest, note, record } from '../base/recorder.ts';
import { applyOp } from '../machine/machine.ts';
import { lastTerm } from '../raft/log.ts';
import { type RaftOutput, send as sendRaft } from '../raft/output.ts';
import { askRound, propose } from '../raft/replication.ts';
import { type ProcessContext, send } from './context.ts';
import { refuse } from './waiters.ts';

/** The rule behind each wait. */
const RULE_OF = {
  'own-entry': 'knowsCommitted',
  round: 'confirmLead',
  leader: 'isFreshEnough',
  apply: 'isFreshEnough',
} as const satisfies Record<ReadWait, string>;

/** A client wants to read, or a follower asks on its behalf. */
export function takeRead(node: ServerNode, ctx: ProcessContext, out: RaftOutput, from: NodeId, op: KvOp): void {
  const reads = node.reads ?? [];
  const earlier = reads.find((read) => read.from === from && read.op.clientId === op.clientId);
  if (earlier && earlier.op.requestId > op.requestId) return; // this request is late
  if (earlier?.op.requestId === op.requestId && earlier.waitsFor !== 'leader') return; // it's the same one again
  const others = reads.filter((read) => read !== earlier);
  const read: WaitingRead = { op, from, waitsFor: 'own-entry', round: 0, readIndex: 0 };
  const { role, currentTerm } = node.raft;
  if (role.kind === 'leader') {
    node.reads = [...others, out.rules.knowsCommitted(node.raft) ? read : hold(node, ctx, read)];
  } else if (ctx.setup.followerReads && from === op.clientId && role.kind === 'follower' && role.leaderId !== null) {
    node.reads = [...others, hold(node, ctx, { ...read, waitsFor: 'leader' })];
    sendRaft(out, role.leaderId, { type: 'ReadIndex', term: currentTerm, op });
  } else giveUp(node, ctx, out, read);
}

/** The leader has told this follower how new its answer must be. */
export function takeReadIndex(node: ServerNode, ctx: ProcessContext, out: RaftOutput, reply: ReadIndexReply): void {
  const { clientId, requestId, readIndex } = reply;
  const read = node.reads?.find(({ op, waitsFor }) => {
    return waitsFor === 'leader' && op.clientId === clientId && op.requestId === requestId;
  });
  if (!node.reads || !read) return;
  const others = node.reads.filter((other) => other !== read);
  if (readIndex === null) {
    node.reads = others;
    giveUp(node, ctx, out, read);
  } else {
    const told = { ...read, waitsFor: 'apply' as const, readIndex };
    node.reads = [...others, out.rules.isFreshEnough(node.raft, readIndex) ? told : hold(node, ctx, told)];
  }
}

/** Goes on with all reads that can go on. Those that wait for a round of heartbeats share the next one. */
export function settleReads(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  let isAlone = false; // then a round is over as soon as it has begun
  do {
    const reads = (node.reads ?? []).flatMap((read) => settle(node, ctx, out, read) ?? []);
    const { role } = node.raft;
    const { round, isConfirmed } = (role.kind === 'leader' && role.rounds) || NO_ROUNDS;
    const next = out.rules.nextRound(round);
    node.reads = reads.map((read) => {
      return read.waitsFor === 'round' && read.round === 0 ? hold(node, ctx, { ...read, round: next }) : read;
    });
    isAlone = false;
    if (isConfirmed && reads.some(({ waitsFor }) => waitsFor === 'round')) {
      askRound(node.raft, out);
      const asked = node.raft.role;
      isAlone = asked.kind === 'leader' && asked.rounds?.isConfirmed === true;
    }
  } while (isAlone);
  if (node.reads.length === 0) delete node.reads;
}

/** Takes a read as far as it gets. Returns what it waits for now, or null if it's done. */
function settle(node: ServerNode, ctx: ProcessContext, out: RaftOutput, read: WaitingRead): WaitingRead | null {
  const { raft } = node;
  const { role, commitIndex } = raft;
  if (read.waitsFor === 'apply') return answer(node, ctx, out, read, null);
  if (role.kind !== 'leader') return read.waitsFor === 'leader' ? read : giveUp(node, ctx, out, read);
  if (read.waitsFor === 'round') {
    const isOver = role.rounds?.isConfirmed && role.rounds.round === read.round;
    return isOver ? answer(node, ctx, out, read, null) : read;
  }
  if (!out.rules.knowsCommitted(raft)) {
    // It may have been elected before these reads were switched on, with no entry of its own.
    if (lastTerm(raft.log) < raft.currentTerm) propose(raft, out, { type: 'noop' });
    return read;
  }
  const known = { ...read, readIndex: commitIndex };
  const lease = leaseOf(node, ctx.setup);
  if (lease && ctx.now < lease.firesAt) return answer(node, ctx, out, known, lease.firesAt);
  return { ...known, waitsFor: 'round', round: 0 };
}

/** This server knows how new the answer must be: it tells the follower that has asked, or reads as soon as it has applied so much. */
function answer(
  node: ServerNode,
  ctx: ProcessContext,
  out: RaftOutput,
  read: WaitingRead,
  leaseUntil: Tick | null,
): WaitingRead | null {
  const { op, from, readIndex } = read;
  const { clientId, requestId, key } = op;
  const { raft, id } = node;
  if (from !== clientId) {
    sendRaft(out, from, { type: 'ReadIndexReply', term: raft.currentTerm, clientId, requestId, readIndex });
    return null;
  }
  if (!out.rules.isFreshEnough(raft, readIndex)) return { ...read, waitsFor: 'apply' };
  const { result } = applyOp(node.machine, op, out.rules);
  const rule = leaseUntil === null ? 'isFreshEnough' : 'leaseFrom';
  const { lastApplied } = raft;
  record(ctx, { type: 'ReadAnswered', node: id, rule, clerk: from, requestId, key, result, lastApplied, leaseUntil });
  send(ctx, from, { type: 'ClerkReply', requestId, result, leaderId: id }, latest(ctx));
  return null;
}

/** Notes what a read waits for. */
function hold(node: ServerNode, ctx: ProcessContext, read: WaitingRead): WaitingRead {
  const { op, waitsFor, round, readIndex } = read;
  const { clientId: clerk, requestId } = op;
  const rule = RULE_OF[waitsFor];
  note(ctx, { type: 'ReadHeld', node: node.id, rule, clerk, requestId, waitsFor, round, readIndex });
  return read;
}

/** This server can't find out: the client looks for another one. */
function giveUp(node: ServerNode, ctx: ProcessContext, out: RaftOutput, { op, from }: WaitingRead): null {
  const { clientId, requestId } = op;
  if (from === clientId) refuse(node, ctx, from, requestId);
  else {
    const { currentTerm: term } = node.raft;
    sendRaft(out, from, { type: 'ReadIndexReply', term, clientId, requestId, readIndex: null });
  }
  return null;
}
