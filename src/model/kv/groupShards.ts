// The state of a group's shards, and whether the group serves them.
import type { GroupId, ShardId } from '../base/ids.ts';
import { groupMachine, leaderOf, serversInGroup } from '../raft/group.ts';
import { groupIds } from '../scenario/processes.ts';
import type { World } from '../world.ts';
import { servesShardWith } from './servesShard.ts';
import type { ShardKvState } from './shard.ts';

export type ShardWorld = Pick<World, 'processes' | 'nodes' | 'ghost' | 'setup'>;

/** With a bug on only some servers, their states differ. The leader's decides, unless it lags. */
export function shardStateOf(world: ShardWorld, gid: GroupId): ShardKvState | undefined {
  const [leader, furthest] = [leaderOf(world, gid), world.ghost.store.furthest[gid]];
  const machine = leader && leader.raft.lastApplied === furthest?.index ? leader.machine : groupMachine(world, gid);
  return machine?.kind === 'shardKv' ? machine : undefined;
}

/** Whether a group would run a request for the shard once it's committed. The leader answers, so its bugs count. */
export function serves(world: ShardWorld, gid: GroupId, shard: ShardId): boolean {
  const machine = shardStateOf(world, gid);
  const { bugs = [] } = leaderOf(world, gid) ?? serversInGroup(world, gid)[0] ?? {};
  return machine !== undefined && servesShardWith(bugs)(machine.shards[shard], machine);
}

/** Whether a group has frozen the shard or waits for its data, and no group serves it. */
export function isBetweenOwners(world: ShardWorld, shard: ShardId): boolean {
  const groups = groupIds(world.processes);
  const phases = groups.map((gid) => shardStateOf(world, gid)?.shards[shard]?.phase);
  const isMoving = phases.includes('leaving') || phases.includes('arriving');
  return isMoving && !phases.includes('serving') && !groups.some((gid) => serves(world, gid, shard));
}
