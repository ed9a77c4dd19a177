// Which shards each group stores and serves, and which are moving, for captions and views. A group's state is that of its most advanced
// server, even if that server has crashed.

import type { GroupId, NodeId, ShardId } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import { type ShardWorld, serves, shardStateOf } from '../../model/kv/groupShards.ts';
import type { KvState } from '../../model/kv/kvState.ts';
import { CONTROLLER_GROUP, gidsOf, NO_OWNER, type ShardPhase, shardOf } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { announcedConfig, groupConfig, shardConfigsOf } from '../../model/kv/worldShardConfigs.ts';
import type { Network } from '../../model/network/reach.ts';
import {
  actingLeaders,
  hasRunningMajority,
  leaderOf,
  reachesMajority,
  serversInGroup,
} from '../../model/raft/group.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { type ClerkNode, clerksOf, isCut, type ServerNode, type World } from '../../model/world.ts';

/** A shard that a group stores. In the phase `deleting`, the new owner has the shard and the delete entry is not applied yet. */
export interface StoredShard {
  readonly shard: ShardId;
  readonly phase: ShardPhase | 'deleting';
  readonly kv: KvState;
  /** The group runs requests for it. With a bug, that doesn't follow from the phase. */
  readonly isServed: boolean;
}

export type LinkedWorld = ShardWorld & Network;

/** Whether a group has the shard's data, and hasn't frozen it. */
function holds(world: ShardWorld, gid: GroupId, shard: ShardId): boolean {
  return shardStateOf(world, gid)?.shards[shard]?.phase === 'serving';
}

const hasCopy = (world: ShardWorld, gid: GroupId, shard: ShardId): boolean =>
  shardStateOf(world, gid)?.shards[shard] !== undefined;

/** Whether a group serves the shard, and a client may ask it: it has a copy, or is the owner for the controller or a client. */
export function answersFor(world: ShardWorld, gid: GroupId, shard: ShardId): boolean {
  if (!serves(world, gid, shard)) return false;
  if (hasCopy(world, gid, shard)) return true;
  const configs = [shardConfigsOf(world).at(-1), ...clerksOf(world).map(({ config }) => config)];
  return configs.some((config) => config?.shards[shard] === gid);
}

/** Whether a client has frozen the group's copy for a change that isn't going on any more. Only a bug causes this. */
export function isAbandoned(world: ShardWorld, gid: GroupId, shard: ShardId): boolean {
  const machine = shardStateOf(world, gid);
  const num = machine?.nums?.[shard];
  if (num === undefined || machine?.shards[shard]?.phase !== 'leaving') return false;
  return announcedConfig(world)?.num !== num && clerksApplyingConfig(world, { num }).length === 0;
}

/** Returns the shards that a group stores, served or not, sorted by number. The shard controller has none. */
export function storedShardsOf(world: ShardWorld, gid: GroupId): StoredShard[] {
  const machine = shardStateOf(world, gid);
  if (!machine) return [];
  const ordered = pendingShardOps(leaderOf(world, gid));
  return Object.entries(machine.shards).map(([id, { phase, kv }]) => {
    const shard = Number(id);
    const isServed = serves(world, gid, shard);
    return { shard, phase: phase === 'leaving' && ordered.has(shard) ? 'deleting' : phase, kv, isServed };
  });
}

/** Returns the shards that unapplied entries in the leader's log will delete (or install). */
function pendingShardOps(
  leader: ServerNode | undefined,
  order: 'deleteShard' | 'installShard' = 'deleteShard',
): ReadonlySet<ShardId> {
  const found = new Set<ShardId>();
  if (!leader) return found;
  const { log, lastApplied } = leader.raft;
  for (let offset = Math.max(0, lastApplied - log.base); offset < log.entries.size; offset++) {
    const op = at(log.entries, offset)?.op;
    if (op?.type === order) found.add(op.shard);
  }
  return found;
}

/**
 * A shard that configuration `num` moves to another group. `arrived`: the new owner serves it, but the old copy still exists.
 * `isServed`: the old owner doesn't have the configuration yet, and hasn't frozen the shard.
 */
export interface ShardMove {
  readonly num: number;
  readonly shard: ShardId;
  readonly from: GroupId;
  readonly to: GroupId;
  readonly arrived: boolean;
  readonly isServed: boolean;
}

/** Returns the shards that are moving, sorted by number. */
export function activeShardMoves(world: ShardWorld): ShardMove[] {
  const configs = shardConfigsOf(world);
  const moves = new Map<ShardId, ShardMove>();
  for (const gid of groupIds(world.processes)) {
    const machine = shardStateOf(world, gid);
    if (!machine) continue;
    const { num, shards } = groupConfig(world, machine);
    for (const { shard, phase } of storedShardsOf(world, gid)) {
      if (phase === 'serving') continue;
      const isArriving = phase === 'arriving';
      const from = isArriving ? (configs[num - 1]?.shards[shard] ?? NO_OWNER) : gid;
      const to = isArriving ? gid : (shards[shard] ?? NO_OWNER);
      if (from === to || isAbandoned(world, gid, shard)) continue;
      const arrived = !isArriving && hasReceived(world, to, shard, num);
      const move = { num, shard, from, to, arrived, isServed: isArriving && holds(world, from, shard) };
      // Both groups report the same move. The newest move wins, because an old copy can remain after the shard moves again.
      if (num >= (moves.get(shard)?.num ?? 0)) moves.set(shard, move);
    }
  }
  return [...moves.values()].sort((a, b) => a.shard - b.shard);
}

/** Returns the group that must send the shard: the move's source, or the group that the source still waits for. */
export function groupHoldingShard(world: ShardWorld, { from, shard }: ShardMove): GroupId {
  const machine = shardStateOf(world, from);
  if (machine?.shards[shard]?.phase !== 'arriving') return from;
  return shardConfigsOf(world)[groupConfig(world, machine).num - 1]?.shards[shard] ?? from;
}

/** Whether no group and no message has the shard. Only a bug causes this, and it violates invariant I35. */
export function isShardLost(world: ShardWorld & Pick<World, 'bus'>, { shard }: Pick<ShardMove, 'shard'>): boolean {
  if (!world.ghost.violations.some(({ invariant }) => invariant === 'I35')) return false;
  if (world.bus.some(({ message }) => message.type === 'InstallShard' && message.shard === shard)) return false;
  return groupIds(world.processes).every(
    (gid) =>
      storedShardsOf(world, gid).every((one) => one.shard !== shard || one.phase === 'arriving') &&
      !pendingShardOps(leaderOf(world, gid), 'installShard').has(shard),
  );
}

/** Whether a group has received the shard for configuration `num`, even if it has passed the shard on since. */
function hasReceived(world: ShardWorld, gid: GroupId, shard: ShardId, num: number): boolean {
  const machine = shardStateOf(world, gid);
  if (!machine) return false;
  const phase = machine.shards[shard]?.phase;
  return phase === 'serving' || (phase !== 'arriving' && groupConfig(world, machine).num > num);
}

export type OutageReason = 'no-server' | 'no-majority' | 'no-leader' | 'leader-paused' | 'leader-cut-off';

/** Returns why a group can't commit now, or null if it can. */
export function groupOutageReason(world: LinkedWorld, gid: GroupId): OutageReason | null {
  const members = serversInGroup(world, gid);
  if (members.every(({ health }) => health !== 'up')) return 'no-server';
  if (!hasRunningMajority(world, gid)) return 'no-majority';
  const acting = actingLeaders(world, gid);
  const leaders = acting.filter(({ health }) => health === 'up');
  if (leaders.length === 0) return acting.length === 0 ? 'no-leader' : 'leader-paused';
  return leaders.some((leader) => reachesMajority(world, leader)) ? null : 'leader-cut-off';
}

/** Returns the shards whose owner in the newest configuration serves them and has a leader with a majority. */
export function usableShards(world: LinkedWorld): ReadonlySet<ShardId> {
  const owners = shardConfigsOf(world).at(-1)?.shards ?? [];
  return new Set(
    owners.flatMap((gid, shard) =>
      serves(world, gid, shard) && groupOutageReason(world, gid) === null ? [shard] : [],
    ),
  );
}

/** The ids of two group leaders whose link is cut. */
export type CutLeaderLink = readonly [NodeId, NodeId];

/** Returns the two groups' leaders if their link is cut. Null if it is not, or if a group is unavailable anyway. */
export function cutBetween(world: LinkedWorld, one: GroupId, other: GroupId): CutLeaderLink | null {
  const [a, b] = [one, other].map((gid) =>
    groupOutageReason(world, gid) === null ? actingLeaders(world, gid)[0] : undefined,
  );
  return a && b && isCut(world, a.id, b.id) ? [a.id, b.id] : null;
}

/** Returns the cut link that stops a group's leader from fetching new configurations, or null. */
export function cutLinkToController(world: LinkedWorld, gid: GroupId): CutLeaderLink | null {
  return cutBetween(world, CONTROLLER_GROUP, gid);
}

/**
 * Returns the cut link that blocks a move, or null. The shard is sent between the leaders once both groups have the
 * configuration, so their earlier moves are checked first.
 */
export function cutLinkBlockingMove(
  world: LinkedWorld,
  { num, from, to }: ShardMove,
  moves: readonly ShardMove[] = activeShardMoves(world),
): CutLeaderLink | null {
  for (const gid of groupsBehindConfig(world, { num }).filter((one) => one === from || one === to)) {
    const earlier = moves.find((move) => move.num < num && (move.from === gid || move.to === gid));
    const cut = earlier ? cutLinkBlockingMove(world, earlier, moves) : cutLinkToController(world, gid);
    if (cut) return cut;
  }
  return cutBetween(world, from, to);
}

/**
 * Returns the shards that an old owner still serves, against the newest configuration. Empty when clients move the shards,
 * because they freeze a shard before they publish the configuration.
 */
export function shardsAtOldOwners(world: LinkedWorld): ShardId[] {
  if (world.setup.handover === 'clerk') return [];
  const working = groupIds(world.processes).filter((gid) => groupOutageReason(world, gid) === null);
  return (shardConfigsOf(world).at(-1)?.shards ?? []).flatMap((owner, shard) => {
    const serving = working.filter((gid) => serves(world, gid, shard));
    return !serving.includes(owner) && serving.some((gid) => hasCopy(world, gid, shard)) ? [shard] : [];
  });
}

/** Returns the shards that only this group holds, although the newest configuration gives them to other groups. */
export function shardsNotHandedOver(world: ShardWorld, gid: GroupId): ShardId[] {
  const owners = shardConfigsOf(world).at(-1)?.shards ?? [];
  return owners.flatMap((owner, shard) =>
    owner !== gid && owner !== NO_OWNER && holds(world, gid, shard) && !holds(world, owner, shard) ? [shard] : [],
  );
}

/** Returns the clients that carry out an announced configuration. Clients that have not read it yet come last. */
export function clerksApplyingConfig({ nodes }: Pick<World, 'nodes'>, { num }: Pick<ShardConfig, 'num'>): ClerkNode[] {
  const changing = clerksOf({ nodes }).filter(({ health, pending }) => {
    const reconfiguration = health === 'up' ? pending?.reconfiguration : null;
    return reconfiguration && reconfiguration.call.type !== 'query' && (reconfiguration.next?.num ?? num) === num;
  });
  const isReading = ({ pending }: ClerkNode) => Number(pending?.reconfiguration?.next === null);
  return changing.sort((one, other) => isReading(one) - isReading(other));
}

const CHANGES: readonly string[] = ['join', 'leave', 'move'];

/** Returns the clients that wait for the shard controller's answer to a join, leave or move. */
export function clerksRequestingConfig(world: Pick<World, 'nodes'>): ClerkNode[] {
  return clerksOf(world).filter(({ pending }) => pending !== null && CHANGES.includes(pending.op.type));
}

/** Returns the groups that have not switched to this configuration yet. */
export function groupsBehindConfig(world: ShardWorld, { num }: Pick<ShardConfig, 'num'>): GroupId[] {
  return groupIds(world.processes).filter((gid) => {
    const machine = shardStateOf(world, gid);
    return machine !== undefined && groupConfig(world, machine).num < num;
  });
}

/** Whether all groups had left at some time, which deletes all data. Old and new answers can then contradict each other. */
export function haveAllGroupsLeft(world: Pick<World, 'nodes' | 'ghost' | 'setup'>): boolean {
  const configs = shardConfigsOf(world);
  const first = configs.findIndex((config) => gidsOf(config).length > 0);
  return first >= 0 && configs.slice(first).some((config) => gidsOf(config).length === 0);
}

/** `owners` gives the group of each shard. The result is sorted. */
export function shardsOwnedBy(owners: readonly GroupId[], gid: GroupId): ShardId[] {
  return owners.flatMap((owner, shard) => (owner === gid ? [shard] : []));
}

/** Returns the shard of the key in a client's open request, or null. A recorded program maps keys to shards in its own way. */
export function neededShard({ setup, ghost }: ShardWorld, { pending }: ClerkNode): ShardId | null {
  if (setup.shards === 0 || ghost.services || !pending || pending.reconfiguration) return null;
  return 'key' in pending.op ? shardOf(pending.op.key, setup.shards) : null;
}

/** Whether any group that can commit serves the shard. */
export function isShardServed(world: LinkedWorld, shard: ShardId): boolean {
  return groupIds(world.processes).some(
    (gid) => answersFor(world, gid, shard) && groupOutageReason(world, gid) === null,
  );
}
