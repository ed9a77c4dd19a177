// What the leader of a group of the sharded store does beside Raft (lab 4B): it asks the shard controller for the next
// configuration, sends shards that must leave to their new owner until that one has them, and takes those that arrive.
// Whatever it decides goes through its log first. A new leader goes on where the old one was: all it needs is in the machine.
import type { GroupId, LogIndex, NodeId, ShardId } from '../../model/ids.ts';
import type { Op } from '../../model/kv.ts';
import type { ClerkReply, InstallShard, InstallShardReply } from '../../model/message.ts';
import type { Entry, RaftState } from '../../model/raft.ts';
import { CONTROLLER_GROUP, isSettled, NOBODY, type ShardKvState } from '../../model/shard.ts';
import type { Mover, ServerNode } from '../../model/world.ts';
import { latest, note } from '../base/recorder.ts';
import { entryAt, lastIndex, lastTerm } from '../raft/log.ts';
import type { RaftOutput } from '../raft/output.ts';
import { propose } from '../raft/replication.ts';
import { arm, fire, membersOf, type ProcessContext, send } from './context.ts';
import { afterAsking, dueServer, successor } from './sweep.ts';

/** The mover of a server that does not lead, or has just begun. */
export const IDLE_MOVER: Mover = { timer: null, asks: {}, silent: [], sweeps: {} };

/** Pause between two beats, in ms of the server's clock: how often the labs' servers ask for a configuration. */
const BEAT = 100;

/** Leading begins or ends: the beat with it. */
export function setMover(node: ServerNode, ctx: ProcessContext): void {
  const { mover } = node;
  if (!mover) return;
  if (node.raft.role.kind !== 'leader') {
    if (mover.timer) node.mover = IDLE_MOVER;
  } else if (!mover.timer) node.mover = { ...mover, timer: arm(ctx, node.rate, BEAT) };
}

/** A beat: who has kept silent is passed over, and whatever is still to be done is asked for again. */
export function moverBeats(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  const { mover } = node;
  if (!mover?.timer || node.machine.kind !== 'shardKv') return;
  fire(ctx, node.id, 'mover', mover.timer);
  const asks = { ...mover.asks };
  for (const gid of mover.silent) asks[gid] = successor(ctx, gid, asks[gid] ?? '', null);
  node.mover = { timer: arm(ctx, node.rate, BEAT), asks, silent: [], sweeps: mover.sweeps };
  if (isHeldUp(node.raft)) propose(node.raft, out, { type: 'noop' });
  if (isSettled(node.machine)) askForConfig(node, ctx, out, node.machine);
  else for (const shard of leaving(node.machine)) sendShard(node, ctx, out, node.machine, shard);
}

/**
 * Does the newest entry wait for one of this leader's term (§5.4.2)? It may be a shard that nobody sends again. If new leaders
 * append no empty entry and no client asks for anything, the mover has to end this.
 */
function isHeldUp({ log, commitIndex, currentTerm }: RaftState): boolean {
  return lastIndex(log) > commitIndex && lastTerm(log) < currentTerm;
}

function leaving({ shards }: ShardKvState): ShardId[] {
  return Object.keys(shards)
    .map(Number)
    .filter((id) => shards[id]?.phase === 'leaving');
}

function askForConfig(node: ServerNode, ctx: ProcessContext, out: RaftOutput, { config }: ShardKvState): void {
  const to = askedOf(node, ctx, CONTROLLER_GROUP);
  if (to === undefined) return;
  const num = out.rules.configAfter(config);
  const op = { type: 'query' as const, num, clientId: node.id, requestId: config.num + 1 };
  send(ctx, to, { type: 'ClerkRequest', op }, ctx.cause);
}

/** The controller answers: the next configuration goes into the log, unless it is there already. */
export function takeConfig(
  node: ServerNode,
  ctx: ProcessContext,
  out: RaftOutput,
  from: NodeId,
  reply: ClerkReply,
): void {
  heard(node, ctx, CONTROLLER_GROUP, reply.result === null ? reply.leaderId : from, reply.result !== null);
  const config = reply.result?.config;
  if (!config || node.machine.kind !== 'shardKv' || !out.rules.acceptConfig(node.machine, config)) return;
  proposeOnce(node, out, { type: 'reconfigure', config }, (op) => op.type === 'reconfigure');
}

function sendShard(node: ServerNode, ctx: ProcessContext, out: RaftOutput, state: ShardKvState, shard: ShardId): void {
  const gid = state.config.shards[shard] ?? NOBODY;
  const to = askedOf(node, ctx, gid);
  const kv = state.shards[shard]?.kv;
  if (to === undefined || !kv) return;
  const { num } = state.config;
  const { cause } = ctx;
  note(ctx, { type: 'ShardSent', node: node.id, rule: 'keepUntilInstalled', shard, num, gid, to });
  send(ctx, to, { type: 'InstallShard', num, shard, gid, kv }, latest(ctx));
  ctx.cause = cause;
  if (!out.rules.keepUntilInstalled()) proposeDelete(node, out, num, shard);
}

/** A shard is offered. What has come before, or belongs to a configuration that is over, is there: the sender may delete it. */
export function takeShard(
  node: ServerNode,
  ctx: ProcessContext,
  out: RaftOutput,
  from: NodeId,
  offer: InstallShard,
): void {
  const { num, shard, kv } = offer;
  const { role } = node.raft;
  if (node.machine.kind !== 'shardKv') return;
  const own = node.machine.config.num;
  const op = { type: 'installShard' as const, num, shard, kv, from };
  const isAwaited = out.rules.acceptShard(node.machine, op);
  const verdict = role.kind !== 'leader' ? 'not-leader' : isAwaited ? 'taken' : num > own ? 'waiting' : 'installed';
  note(ctx, { type: 'ShardOffered', node: node.id, rule: 'acceptShard', from, shard, num, own, verdict });
  if (verdict !== 'taken') {
    const leaderId = role.kind === 'follower' ? role.leaderId : null;
    return answer(ctx, from, { type: 'InstallShardReply', num, shard, verdict, leaderId });
  }
  proposeOnce(node, out, op, (other) => other.type === 'installShard' && other.shard === shard && other.num === num);
  if (!out.rules.confirmCommitted()) confirm(node, ctx, from, num, shard);
}

/** The new owner answers: the shard can be deleted here, or somebody else must be asked. */
export function shardAnswered(
  node: ServerNode,
  ctx: ProcessContext,
  out: RaftOutput,
  from: NodeId,
  reply: InstallShardReply,
): void {
  const { machine } = node;
  if (machine.kind !== 'shardKv' || machine.config.num !== reply.num) return;
  const gid = machine.config.shards[reply.shard] ?? NOBODY;
  if (machine.shards[reply.shard]?.phase !== 'leaving') return;
  heard(node, ctx, gid, reply.verdict === 'not-leader' ? reply.leaderId : from, reply.verdict !== 'not-leader');
  if (reply.verdict === 'installed') proposeDelete(node, out, reply.num, reply.shard);
}

/**
 * An entry has been applied by a leader: who sent the shard is told. What a configuration takes away is sent at once, and when
 * all of it has been handed over the next one is asked for; while some is still on its way nothing is sent before the next beat.
 */
export function moverApplied(node: ServerNode, ctx: ProcessContext, { op }: Entry): void {
  if (op.type !== 'reconfigure' && op.type !== 'installShard' && op.type !== 'deleteShard') return;
  if (node.raft.role.kind !== 'leader' || !node.mover || node.machine.kind !== 'shardKv') return;
  if (op.type === 'installShard') confirm(node, ctx, op.from, op.num, op.shard);
  if (op.type !== 'reconfigure' && !isSettled(node.machine)) return;
  node.mover = { ...node.mover, timer: arm(ctx, node.rate, 0) };
}

function confirm(node: ServerNode, ctx: ProcessContext, to: NodeId, num: number, shard: ShardId): void {
  answer(ctx, to, { type: 'InstallShardReply', num, shard, verdict: 'installed', leaderId: node.id });
}

function answer(ctx: ProcessContext, to: NodeId, reply: InstallShardReply): void {
  send(ctx, to, reply, latest(ctx));
}

function proposeDelete(node: ServerNode, out: RaftOutput, num: number, shard: ShardId): void {
  const isSame = (op: Op) => op.type === 'deleteShard' && op.shard === shard && op.num === num;
  proposeOnce(node, out, { type: 'deleteShard', num, shard }, isSame);
}

/**
 * Proposes an op unless one like it waits in the log to be applied. One of an earlier term does not count: it may wait for
 * ever, for nothing but an entry of this term can commit it (§5.4.2). The second of two changes nothing.
 */
function proposeOnce({ raft }: ServerNode, out: RaftOutput, op: Op, isLike: (op: Op) => boolean): void {
  for (let index: LogIndex = lastIndex(raft.log); index > raft.lastApplied; index--) {
    const entry = entryAt(raft.log, index);
    if (entry?.term !== raft.currentTerm) break;
    if (isLike(entry.op)) return;
  }
  propose(raft, out, op);
}

/** Whom to ask of a group; until it is heard from, it counts as silent. */
function askedOf(node: ServerNode, ctx: ProcessContext, gid: GroupId): NodeId | undefined {
  if (!node.mover) return undefined;
  const { timer, asks, silent, sweeps } = node.mover;
  const wanted = asks[gid] ?? membersOf(ctx, gid)[0];
  // All shards of one beat go to the same server.
  if (wanted === undefined || silent.includes(gid)) return wanted;
  const to = dueServer(ctx, sweeps[gid], wanted);
  const sweep = afterAsking(ctx, gid, sweeps[gid], to);
  node.mover = { timer, asks: { ...asks, [gid]: to }, silent: [...silent, gid], sweeps: { ...sweeps, [gid]: sweep } };
  return to;
}

/** A group has been heard from; `leader` is whom to ask next time, null: the next in line. `isFound`: that leader has answered itself. */
function heard(node: ServerNode, ctx: ProcessContext, gid: GroupId, leader: NodeId | null, isFound: boolean): void {
  if (!node.mover) return;
  const { asks, silent, timer, sweeps } = node.mover;
  const next = leader ?? successor(ctx, gid, asks[gid] ?? '', null);
  const { [gid]: _ended, ...others } = sweeps;
  node.mover = {
    timer,
    asks: { ...asks, [gid]: next },
    silent: silent.filter((other) => other !== gid),
    sweeps: isFound ? others : sweeps,
  };
}
