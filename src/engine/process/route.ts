// Whom a clerk asks: which group, and which of its servers. In a cluster that is not sharded there is one group. In a sharded
// store the configuration tells, and the shard controller tells the configuration.
import type { GroupId, NodeId } from '../../model/ids.ts';
import { type ClientOp, isKvOp, type KvOp } from '../../model/kv.ts';
import type { OpResult } from '../../model/kvState.ts';
import { CLUSTER } from '../../model/setup.ts';
import { CONFIG_KEY, CONTROLLER_GROUP, NOBODY, readConfig, shardOf } from '../../model/shard.ts';
import type { ShardConfig } from '../../model/shardConfig.ts';
import type { ClerkNode } from '../../model/world.ts';
import { rand } from '../base/rand.ts';
import { membersOf, type ProcessContext } from './context.ts';

/** The group that an op belongs to, as far as the clerk knows; the shard controller when it does not. */
export function groupFor({ config }: ClerkNode, ctx: ProcessContext, op: ClientOp): GroupId {
  if (ctx.setup.shards === 0) return CLUSTER;
  return config !== null && isKvOp(op) ? ownerOf(ctx, config, op.key) : CONTROLLER_GROUP;
}

/** The group that owns a key by a configuration, if it has servers here; otherwise the shard controller, for another may be known there. */
export function ownerOf(ctx: ProcessContext, config: ShardConfig, key: string): GroupId {
  const gid = config.shards[shardOf(key, config.shards.length)] ?? NOBODY;
  const members = membersOf(ctx, gid);
  return config.groups[gid]?.some((id) => members.includes(id)) ? gid : CONTROLLER_GROUP;
}

/** The group of a server. */
export function groupOf({ setup, groups }: ProcessContext, server: NodeId): GroupId {
  if (setup.shards > 0) for (const group in groups) if (groups[group]?.includes(server)) return Number(group);
  return CLUSTER;
}

/** Where a clerk begins in a group: with the server that answered last, else anywhere. */
export function firstServer({ id, leaders }: ClerkNode, ctx: ProcessContext, group: GroupId): NodeId {
  const members = membersOf(ctx, group);
  return leaders[group] ?? (members[rand(ctx.setup.seed, 'first server', id) % members.length] as NodeId);
}

/** Can any server answer this op, not just the leader? */
export function isForAnybody({ setup }: ProcessContext, op: ClientOp): boolean {
  return setup.followerReads && op.type === 'get';
}

/** Where a clerk begins with an op: reads that anybody can answer are spread over the servers. */
export function serverFor(node: ClerkNode, ctx: ProcessContext, group: GroupId, op: ClientOp): NodeId {
  if (!isForAnybody(ctx, op)) return firstServer(node, ctx, group);
  const members = membersOf(ctx, group);
  return members[rand(ctx.setup.seed, 'reader', node.id, op.requestId) % members.length] as NodeId;
}

/** What a clerk asks the shard controller when it does not know who owns a key. */
export function whoOwns({ setup }: ProcessContext, { clientId, requestId }: KvOp): ClientOp {
  if (setup.handover === 'groups') return { type: 'query', num: -1, clientId, requestId };
  return { type: 'get', key: CONFIG_KEY, value: '', expected: null, clientId, requestId };
}

/** The configuration that the shard controller has told. */
export function configInResult({ setup }: ProcessContext, { config, value }: OpResult): ShardConfig {
  return config ?? readConfig(value, setup.shards);
}
