// Facts about shards: the configuration and shards of a server's group, and the contents of messages and entries that move shards.
import { kvBytes, type MachineState, type Op } from '../../../model/kv.ts';
import type { KvState } from '../../../model/kvState.ts';
import type { JobState } from '../../../model/mapreduce.ts';
import { CONTROLLER_GROUP, configIn, gidsOf, type ShardKvState, type ShardPhase } from '../../../model/shard.ts';
import type { ShardConfig } from '../../../model/shardConfig.ts';
import type { ServerNode } from '../../../model/world.ts';
import { bytes, count } from '../../../wording/amounts.ts';
import { configText, opText } from '../../../wording/op.ts';
import { ownedBy } from '../../../wording/shardSummary.ts';
import { type Fact, fact, factOf } from './Facts.tsx';

/** As far as this server has applied its log. Empty without a sharded store. */
export function ownerFacts({ machine, mover, health }: ServerNode): Fact[] {
  if (machine.kind === 'kv' || machine.kind === 'coordinator' || health === 'down') return [];
  if (machine.kind === 'shardController') {
    const newest = machine.configs.at(-1);
    return newest ? [fact('newest', configText(newest), 'The latest configuration this server has applied')] : [];
  }
  return [
    ...(machine.nums
      ? []
      : [fact('config', machine.config.num, 'The latest configuration of its group that this server has applied')]),
    fact('serves', shardNumbers(machine, 'serving') || 'nothing', 'Shards that clients can read and write here'),
    ...awaited(machine),
    ...leaving(machine),
    ...(mover?.timer ? [askedServers(mover)] : []),
  ];
}

function awaited(machine: ShardKvState): Fact[] {
  const shards = shardNumbers(machine, 'arriving');
  return shards === '' ? [] : [fact('waiting for', shards, 'Shards it owns but hasn’t received yet')];
}

function leaving({ config, shards, nums }: ShardKvState): Fact[] {
  const way = (id: number) => (nums ? `for configuration ${nums[id]}` : `to ${config.shards[id]}`);
  const parts = Object.entries(shards).flatMap(([id, { phase }]): [string, string][] =>
    phase === 'leaving' ? [[id, way(Number(id))]] : [],
  );
  if (parts.length === 0) return [];
  return [factOf('hands over', parts, 'Frozen shards, kept until the new owner has committed them')];
}

function shardNumbers({ shards }: ShardKvState, wanted: ShardPhase): string {
  return Object.keys(shards)
    .filter((id) => shards[Number(id)]?.phase === wanted)
    .join(', ');
}

/** The servers of other groups that the leader's `mover` sends shards to. */
function askedServers({ asks, silent }: NonNullable<ServerNode['mover']>): Fact {
  const parts = Object.entries(asks).map(([gid, server]): [string, string] => [
    Number(gid) === CONTROLLER_GROUP ? 'controller' : gid,
    silent.includes(Number(gid)) ? `${server}, no answer yet` : server,
  ]);
  const about = 'The servers it asks for the next configuration and sends shards to.';
  return parts.length === 0 ? fact('asks', 'none yet', about) : factOf('asks', parts, about);
}

/** How many configurations are listed. */
const NEWEST = 6;

/** The keys of each shard, or the configurations, newest first. */
export function storeFacts(machine: Exclude<MachineState, KvState | JobState>): Fact[] {
  if (machine.kind === 'shardController') {
    return machine.configs
      .slice(-NEWEST)
      .reverse()
      .map((config) => ({ ...fact(`${config.num}`, ownersText(config)), about: `Configuration ${config.num}` }));
  }
  return Object.entries(machine.shards).map(([id, { phase, kv }]) => {
    const keys = pairs(kv);
    const about = `Shard ${id}`;
    if (phase === 'arriving') return fact(`shard ${id}`, 'not here yet', about);
    return keys.length === 0 ? fact(`shard ${id}`, 'empty', about) : factOf(`shard ${id}`, keys, about);
  });
}

function ownersText(config: ShardConfig): string {
  return configText(config).slice(`${config.num}: `.length);
}

/** How many keys of a shard are listed. */
const KEYS = 12;

function pairs({ data }: KvState): [string, string][] {
  const keys = Object.keys(data).sort();
  const shown = keys
    .slice(0, KEYS)
    .map((key): [string, string] => [key, data[key] === '' ? '(empty)' : (data[key] ?? '')]);
  return keys.length > KEYS ? [...shown, ['and', `${keys.length - KEYS} more`]] : shown;
}

/** The last request of each client on each shard. It moves with the shard. */
export function shardSessionFacts({ shards }: ShardKvState): Fact[] {
  return Object.entries(shards).flatMap(([id, { kv, phase }]) => {
    const clerks = Object.entries(kv.sessions).map(([clerk, { requestId }]): [string, number] => [clerk, requestId]);
    return clerks.length === 0 || phase === 'arriving' ? [] : [factOf(`shard ${id}`, clerks)];
  });
}

export function carriedFacts(kv: KvState): Fact[] {
  const keys = pairs(kv);
  const clerks = Object.entries(kv.sessions).map(([clerk, { requestId }]): [string, string] => [
    clerk,
    `request ${requestId}`,
  ]);
  return [
    fact('data', `${bytes(kvBytes(kv))} · ${count(Object.keys(kv.data).length, 'key')}`),
    ...(keys.length === 0 ? [] : [factOf('keys', keys)]),
    ...(clerks.length === 0
      ? []
      : [factOf('sessions', clerks, 'The last request of each client, so a repeated request runs only once')]),
  ];
}

export function opFacts(op: Op): Fact[] {
  switch (op.type) {
    case 'reconfigure':
      return [
        fact('config', op.config.num, 'From this entry on, the group uses this configuration'),
        ...owningFacts(op.config),
      ];
    case 'freezeShard':
      return [
        fact('shard', op.shard, 'From this entry on, it’s frozen so a client can move it'),
        fact('config', op.num, 'The configuration that moves it away'),
      ];
    case 'installShard':
      return [
        fact('shard', op.shard, 'From this entry on, clients can use it here'),
        fact('config', op.num, 'The configuration that moves it to this group'),
        fact('from', op.from, 'The server that sent it and waits for a reply'),
        ...carriedFacts(op.kv),
      ];
    case 'deleteShard':
      return [
        fact('shard', op.shard, 'The new owner has it, so it’s deleted here'),
        fact('config', op.num, 'The configuration that moves it away'),
      ];
    case 'value':
      return [
        fact('op', opText(op)),
        ...(op.means === undefined ? [] : [fact('command', op.value, 'As it was recorded')]),
      ];
    default:
      return [fact('op', opText(op)), ...writtenFacts(op)];
  }
}

/** The owners of the shards, if the operation writes a configuration. */
export function writtenFacts(op: Op): Fact[] {
  const config = op.type === 'vput' ? configIn(op.value) : null;
  return config ? owningFacts(config) : [];
}

function owningFacts(config: ShardConfig): Fact[] {
  return gidsOf(config).map((gid) => {
    const owned = ownedBy(config.shards, gid);
    return fact(
      `group ${gid}`,
      owned.length === 0 ? 'no shard' : owned.join(', '),
      'The shards it owns in this configuration',
    );
  });
}
