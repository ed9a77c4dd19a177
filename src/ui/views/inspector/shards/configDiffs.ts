// The configurations of a sharded store, and what each changed.
import type { GroupId, NodeId, ShardId } from '../../../../model/base/ids.ts';
import { toArray } from '../../../../model/base/list.ts';
import {
  CONFIG_KEY,
  CONTROLLER_GROUP,
  gidsOf,
  initialShardConfig,
  NO_OWNER,
  parseConfigOrInitial,
} from '../../../../model/kv/shard.ts';
import type { ShardConfig } from '../../../../model/kv/shardConfig.ts';
import { announcedConfig, newestShardConfig, shardConfigsOf } from '../../../../model/kv/worldShardConfigs.ts';
import { serversInGroup } from '../../../../model/raft/group.ts';
import type { World } from '../../../../model/world.ts';
import { clerksApplyingConfig } from '../../../../wording/shards/shardSummary.ts';

/** The past configurations of a sharded store, and the next one if it is announced. */
export interface ShardConfigHistory {
  /** Oldest first. */
  readonly configs: readonly ShardConfig[];
  /** The next configuration and the clerks that are moving shards for it; null if there is none. */
  readonly announced: { readonly config: ShardConfig; readonly by: readonly NodeId[] } | null;
}

/**
 * Returns the store's configurations. If clerks move the shards, only the current one is stored, so older ones are read from the
 * log.
 */
export function shardConfigHistory(world: World): ShardConfigHistory {
  if (world.setup.handover === 'groups') return { configs: shardConfigsOf(world), announced: null };
  const config = announcedConfig(world);
  const announced = config && { config, by: clerksApplyingConfig(world, config).map(({ id }) => id) };
  return { configs: publishedConfigs(world), announced };
}

/** Reads the published configurations from the controller's log, up to the current configuration. */
function publishedConfigs(world: World): ShardConfig[] {
  const { shards } = world.setup;
  const inForce = newestShardConfig(world);
  const servers = serversInGroup(world, CONTROLLER_GROUP).map(({ raft }) => raft);
  const furthest = servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a));
  const { log, lastApplied } = furthest;
  const found = log.base === 0 ? [initialShardConfig(shards)] : [];
  for (const { index, op } of toArray(log.entries)) {
    if (index > lastApplied) break;
    if (op.type !== 'vput' || op.key !== CONFIG_KEY) continue;
    const config = parseConfigOrInitial(op.value, shards);
    const last = found.at(-1)?.num ?? config.num - 1;
    if (config.num === last + 1 && op.version === last) found.push(config);
  }
  return found.at(-1)?.num === inForce.num ? found : [inForce];
}

/** The changes that one shard configuration made. */
export interface ConfigDiff {
  readonly config: ShardConfig;
  readonly joined: readonly GroupId[];
  readonly left: readonly GroupId[];
  /** The shards that changed owner, grouped by old and new owner. */
  readonly moved: readonly { readonly from: GroupId; readonly to: GroupId; readonly shards: readonly ShardId[] }[];
}

/** Returns the changes of each configuration, newest first. */
export function configDiffs(configs: readonly ShardConfig[]): ConfigDiff[] {
  const diffs = configs.map((config, i): ConfigDiff => {
    // If earlier configurations are unknown, the oldest known one is compared with itself.
    const before = configs[i - 1] ?? (config.num <= 1 ? initialShardConfig(config.shards.length) : config);
    const [was, is] = [gidsOf(before), gidsOf(config)];
    return {
      config,
      joined: is.filter((gid) => !was.includes(gid)),
      left: was.filter((gid) => !is.includes(gid)),
      moved: movesBetween(before, config),
    };
  });
  return diffs.reverse();
}

function movesBetween(before: ShardConfig, after: ShardConfig): ConfigDiff['moved'] {
  const moves = new Map<string, { from: GroupId; to: GroupId; shards: ShardId[] }>();
  after.shards.forEach((to, shard) => {
    const from = before.shards[shard] ?? NO_OWNER;
    if (from === to) return;
    const move = moves.get(`${from} ${to}`) ?? { from, to, shards: [] };
    move.shards.push(shard);
    moves.set(`${from} ${to}`, move);
  });
  return [...moves.values()];
}
