// A clerk that changes the configuration and hands the shards over itself (6.5840 of 2025, lab 5). The configuration stands in a
// versioned key/value store. Who wants to change it announces the next one there: a put for one version lets one clerk through.
// Then each shard that moves is frozen, installed and deleted, and the configuration is published. Any clerk can end what another
// has begun, for all that it needs is what was announced; and groups refuse whoever comes too late (machine/shardFence.ts).
import type { GroupId, NodeId } from '../../model/ids.ts';
import { isEqual } from '../../model/isEqual.ts';
import type { ClientOp, KvOp } from '../../model/kv.ts';
import type { OpResult } from '../../model/kvState.ts';
import type { Setup } from '../../model/setup.ts';
import {
  CONFIG_KEY,
  CONTROLLER_GROUP,
  type ConfigChange,
  type ConfigQuery,
  firstConfig,
  NEXT_KEY,
  NOBODY,
  readConfig,
} from '../../model/shard.ts';
import type { ShardConfig } from '../../model/shardConfig.ts';
import type { Reconfiguration } from '../../model/world.ts';
import { EMPTY_KV } from '../machine/kv.ts';
import { nextConfig } from '../machine/shardController.ts';
import type { Rules } from '../raft/rules.ts';
import { rulesWith } from '../raft/rulesOf.ts';

/** The beginning: nothing is known yet. */
export function beginReconfiguration(call: ConfigChange | ConfigQuery, shards: number): Reconfiguration {
  return { call, stage: 'reads', config: firstConfig(shards), next: null, isOwn: false, shard: 0, kv: EMPTY_KV };
}

/** Which group the clerk asks now, and for what. */
export function requestOf(
  reconfiguration: Reconfiguration,
  clientId: NodeId,
  requestId: number,
): { group: GroupId; op: ClientOp } {
  const { stage, config, next, shard, kv } = reconfiguration;
  const ids = { clientId, requestId };
  const num = next?.num ?? 0;
  const oldOwner = config.shards[shard] ?? NOBODY;
  switch (stage) {
    case 'reads':
      return { group: CONTROLLER_GROUP, op: get(CONFIG_KEY, ids) };
    case 'looks':
      return { group: CONTROLLER_GROUP, op: get(NEXT_KEY, ids) };
    case 'announces':
      return { group: CONTROLLER_GROUP, op: put(NEXT_KEY, reconfiguration, ids) };
    case 'freezes':
      return { group: oldOwner, op: { type: 'freezeShard', num, shard, ...ids } };
    case 'installs': {
      const op = { type: 'installShard' as const, num, shard, kv, from: clientId, ...ids };
      return { group: next?.shards[shard] ?? NOBODY, op };
    }
    case 'deletes':
      return { group: oldOwner, op: { type: 'deleteShard', num, shard, ...ids } };
    case 'publishes':
      return { group: CONTROLLER_GROUP, op: put(CONFIG_KEY, reconfiguration, ids) };
  }
}

type Ids = Pick<KvOp, 'clientId' | 'requestId'>;

function get(key: string, ids: Ids): KvOp {
  return { type: 'get', key, value: '', expected: null, ...ids };
}

/** Each configuration is written once under each key, so that the version of the key is the number of what stands there. */
function put(key: string, { config, next }: Reconfiguration, ids: Ids): KvOp {
  return { type: 'vput', key, value: JSON.stringify(next), expected: null, version: config.num, ...ids };
}

/** The next stage after an answer, or the answer to the call when all is done. */
export function afterAnswer(
  reconfiguration: Reconfiguration,
  result: OpResult,
  { bugs }: Setup,
): Reconfiguration | OpResult {
  const rules = rulesWith(bugs.filter(({ node }) => node === '*').map(({ bug }) => bug));
  const { config, next, stage, shard } = reconfiguration;
  switch (stage) {
    case 'reads':
      return afterReading(reconfiguration, readConfig(result.value, config.shards.length), rules);
    case 'looks': {
      const announced = readConfig(result.value, config.shards.length);
      if (announced.num <= config.num) return propose(reconfiguration, rules);
      if (announced.num > config.num + 1) return { ...reconfiguration, stage: 'reads' }; // what it has read is out of date
      return goOver(
        { ...reconfiguration, next: announced, isOwn: reconfiguration.isOwn !== false && isEqual(announced, next) },
        rules,
      );
    }
    case 'announces':
      if (result.ok) return goOver({ ...reconfiguration, isOwn: true }, rules);
      return { ...reconfiguration, stage: 'reads', isOwn: result.value === 'maybe' ? null : false };
    case 'freezes':
      if (!result.ok) return { ...reconfiguration, stage: 'reads' };
      return carry({ ...reconfiguration, kv: result.shard?.kv ?? EMPTY_KV }, rules);
    case 'installs':
      if (!result.ok) return { ...reconfiguration, stage: 'reads' };
      return rules.keepUntilInstalled() && hadOwner(reconfiguration)
        ? { ...reconfiguration, stage: 'deletes' }
        : handOver(reconfiguration, shard + 1, rules);
    case 'deletes':
      if (!result.ok) return { ...reconfiguration, stage: 'reads' };
      return rules.keepUntilInstalled() || !getsOwner(reconfiguration)
        ? handOver(reconfiguration, shard + 1, rules)
        : { ...reconfiguration, stage: 'installs' };
    case 'publishes':
      if (!result.ok) return { ...reconfiguration, stage: 'reads' };
      if (!rules.publishLast()) return handOver(reconfiguration, 0, rules);
      return reconfiguration.isOwn ? DONE : { ...reconfiguration, stage: 'reads' };
  }
}

const DONE: OpResult = { ok: true, value: null };

/** The configuration in force is known: that may be what it wanted to bring about. */
function afterReading(reconfiguration: Reconfiguration, config: ShardConfig, rules: Rules): Reconfiguration | OpResult {
  const { call, next, isOwn } = reconfiguration;
  if (call.type === 'query') return { ...DONE, config };
  const isInForce = isOwn === null ? isEqual(config, next) : isOwn && next !== null && config.num >= next.num;
  if (isInForce) return DONE;
  const known = { ...reconfiguration, config };
  return rules.announceChange() ? { ...known, stage: 'looks' } : propose(known, rules);
}

/** Nobody has begun a change: it announces its own, if it still changes anything. */
function propose(reconfiguration: Reconfiguration, rules: Rules): Reconfiguration | OpResult {
  const { call, config } = reconfiguration;
  if (call.type === 'recover') return DONE;
  const next = call.type === 'query' ? null : nextConfig(config, call, rules);
  if (next === null) return { ok: false, value: null };
  return rules.announceChange()
    ? { ...reconfiguration, next, isOwn: null, stage: 'announces' }
    : goOver({ ...reconfiguration, next, isOwn: true }, rules);
}

/** What is announced is carried out, and comes into force when that is done. */
function goOver(reconfiguration: Reconfiguration, rules: Rules): Reconfiguration | OpResult {
  return rules.publishLast() ? handOver(reconfiguration, 0, rules) : { ...reconfiguration, stage: 'publishes' };
}

/** On to the next shard that changes hands, from this one on. */
function handOver(reconfiguration: Reconfiguration, from: number, rules: Rules): Reconfiguration | OpResult {
  const { config, next } = reconfiguration;
  for (let shard = from; shard < config.shards.length; shard++) {
    if (config.shards[shard] === next?.shards[shard]) continue;
    const moving = { ...reconfiguration, shard, kv: EMPTY_KV };
    return hadOwner(moving) ? { ...moving, stage: 'freezes' } : carry(moving, rules);
  }
  return rules.publishLast() ? { ...reconfiguration, stage: 'publishes', kv: EMPTY_KV } : DONE;
}

/** What has been frozen goes to the new owner; without one it is deleted. */
function carry(reconfiguration: Reconfiguration, rules: Rules): Reconfiguration {
  const isKept = rules.keepUntilInstalled() || !hadOwner(reconfiguration);
  return { ...reconfiguration, stage: isKept && getsOwner(reconfiguration) ? 'installs' : 'deletes' };
}

function hadOwner({ config, shard }: Reconfiguration): boolean {
  return (config.shards[shard] ?? NOBODY) !== NOBODY;
}

function getsOwner({ next, shard }: Reconfiguration): boolean {
  return (next?.shards[shard] ?? NOBODY) !== NOBODY;
}
