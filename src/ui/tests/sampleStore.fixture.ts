// For tests of the views: a small sharded store made by hand, in the middle of a hand-over.

import { initialShardConfig, type ShardKvState, type ShardState } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { memberIds, processesOf } from '../../model/scenario/processes.ts';
import { DEFAULT_SETUP, type Setup } from '../../model/scenario/setup.ts';
import type { Node, ServerNode, World } from '../../model/world.ts';
import { clerk, server, worldOf } from './sampleWorld.fixture.ts';

/** Two groups of two servers each, a shard controller of one, four shards, two clerks. */
export const STORE_SETUP: Setup = { ...DEFAULT_SETUP, shards: 4, groups: 2, servers: 2, controllers: 1, clerks: 2 };

/** Three shard configurations: no groups, all shards in group 100, then shards 2 and 3 in group 101. */
export const CONFIGS: readonly ShardConfig[] = [
  initialShardConfig(4),
  { num: 1, shards: [100, 100, 100, 100], groups: { 100: ['n1', 'n2'] } },
  { num: 2, shards: [100, 100, 101, 101], groups: { 100: ['n1', 'n2'], 101: ['n3', 'n4'] } },
];

const kv = (key: string) =>
  ({
    kind: 'kv',
    data: { [key]: 'a' },
    sessions: { c1: { requestId: 2, result: { ok: true, value: null } } },
  }) as const;
const shard = (phase: ShardState['phase'], key: string): ShardState => ({ phase, kv: kv(key) });

/** Group 100 in configuration 2: it serves shards 0 and 1, and hands 2 and 3 over. */
export const OLD_OWNER_STATE: ShardKvState = {
  kind: 'shardKv',
  gid: 100,
  config: CONFIGS[2] as ShardConfig,
  shards: {
    0: shard('serving', 'k0'),
    1: shard('serving', 'k1'),
    2: shard('leaving', 'k2'),
    3: shard('leaving', 'k3'),
  },
};

/** Group 101 in configuration 2: it waits for both of its shards. */
export const NEW_OWNER_STATE: ShardKvState = {
  kind: 'shardKv',
  gid: 101,
  config: CONFIGS[2] as ShardConfig,
  shards: { 2: { phase: 'arriving', kv: kv('k9') }, 3: { phase: 'arriving', kv: kv('k9') } },
};

/** The servers of a group. The first server leads term 1, and `rest` overrides fields. */
export function sampleGroupServers(
  group: number,
  machine: ServerNode['machine'],
  rest: Partial<ServerNode> = {},
): ServerNode[] {
  return memberIds(processesOf(STORE_SETUP), group).map((id, i, ids) => {
    const role = i === 0 ? { kind: 'leader', peers: [] } : { kind: 'follower', leaderId: ids[0] ?? null };
    const raft = { currentTerm: 1, lastApplied: 5, commitIndex: 5, role: role as ServerNode['raft']['role'] };
    return server(id, raft, { group, machine, ...rest });
  });
}

/** A sharded store in the middle of moving shards. `groups` replaces the servers of the given groups. */
export function storeWorld(rest: Partial<World> = {}, groups: { readonly [gid: number]: readonly Node[] } = {}): World {
  const nodes = [
    ...(groups[100] ?? sampleGroupServers(100, OLD_OWNER_STATE)),
    ...(groups[101] ?? sampleGroupServers(101, NEW_OWNER_STATE)),
    ...(groups[0] ?? sampleGroupServers(0, { kind: 'shardController', configs: CONFIGS, sessions: {} })),
    clerk('c1'),
    clerk('c2'),
  ];
  return worldOf(nodes, { setup: STORE_SETUP, ...rest });
}
