// Evaluates a scenario's conditions and quantities for the sharded store.
import type { GroupId } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { MachineState } from '../../model/kv/kv.ts';
import { configNumber } from '../../model/kv/kv.ts';
import {
  CONFIG_KEY,
  CONTROLLER_GROUP,
  gidsOf,
  initialShardConfig,
  isSettled,
  NEXT_CONFIG_KEY,
  NO_OWNER,
  parseConfigOrInitial,
} from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { Condition, Quantity } from '../../model/scenario/scenario.ts';
import { newestMachine, serversOf, type World } from '../../model/world.ts';
import { rebalance } from '../machine/rebalance.ts';
import { lastIndex, termAt } from '../raft/log.ts';
import { CONDITION_MET, type ConditionResult, conditionUnmet } from './conditionResult.ts';
import { findLeaderNode } from './selectors.ts';
import { survivingMachine } from './survivingMachine.ts';

type ShardCondition = Extract<
  Condition,
  { kind: 'shard' | 'settled' | 'balanced' | 'members' | 'moved least' | 'queries agree' }
>;
type ShardQuantity = Extract<Quantity, { kind: 'config' | 'moved' | 'owned' | 'owner' }>;

export function evaluateShardCondition(world: World, condition: ShardCondition): ConditionResult {
  const configs = configsOf(world);
  const newest = configs.at(-1) ?? initialShardConfig(world.setup.shards);
  switch (condition.kind) {
    case 'shard': {
      const { shard, gid } = condition;
      const machine = newestMachine(world, gid);
      const phase = machine?.kind === 'shardKv' ? machine.shards[shard]?.phase : undefined;
      if (phase === undefined) return conditionUnmet({ code: 'shard-elsewhere', group: gid });
      return phase === 'serving' ? CONDITION_MET : conditionUnmet({ code: `shard-${phase}`, shard });
    }
    case 'settled':
      return judgeSettled(world);
    case 'balanced':
      return judgeBalance(newest, condition.gids);
    case 'members': {
      const servers = newest.groups[condition.gid];
      if (servers === undefined) return conditionUnmet({ code: 'no-such-group', group: condition.gid });
      return isEqual(servers, condition.servers) ? CONDITION_MET : conditionUnmet({ code: 'servers-are', servers });
    }
    case 'moved least': {
      const before = configs.at(-2);
      if (!before) return conditionUnmet({ code: 'config-unchanged' });
      const least = moves(before.shards, rebalance(before.shards, gidsOf(newest)));
      const moved = moves(before.shards, newest.shards);
      return moved <= least ? CONDITION_MET : conditionUnmet({ code: 'moved-too-many', moved, least });
    }
    case 'queries agree':
      return judgeQueries(world);
  }
}

/** Returns a quantity of the sharded store, or null if it doesn't exist. */
export function evaluateShardQuantity(world: World, quantity: ShardQuantity): number | null {
  const configs = configsOf(world);
  const newest = configs.at(-1);
  if (!newest) return null;
  switch (quantity.kind) {
    case 'config':
      return newest.num;
    case 'moved':
      return moves(configs.at(-2)?.shards ?? newest.shards, newest.shards);
    case 'owned':
      return newest.shards.filter((owner) => owner === quantity.gid).length;
    case 'owner':
      return newest.shards[quantity.shard] ?? null;
  }
}

/** Returns the shard controller's configurations, from its most up-to-date server. */
export function configsOf(world: World): readonly ShardConfig[] {
  const { shards } = world.setup;
  const machine = shards > 0 ? survivingMachine(world, CONTROLLER_GROUP) : undefined;
  if (machine?.kind === 'kv') return [parseConfigOrInitial(machine.data[CONFIG_KEY] ?? null, shards)];
  return machine?.kind === 'shardController' ? machine.configs : [];
}

/** Checks that no shard is moving. Uses only leaders that have applied all earlier commits, since a restarted server's state lags. */
function judgeSettled(world: World): ConditionResult {
  const controller = leadersMachine(world, CONTROLLER_GROUP);
  if (!controller) return conditionUnmet({ code: 'controller-not-ready' });
  if (controller.kind === 'kv' && controller.data[NEXT_CONFIG_KEY] !== controller.data[CONFIG_KEY]) {
    return conditionUnmet({ code: 'change-unfinished' });
  }
  const num = configNumber(controller);
  for (const gid of groupIds(world.processes)) {
    if (gid === CONTROLLER_GROUP) continue;
    const machine = leadersMachine(world, gid);
    if (machine?.kind !== 'shardKv') return conditionUnmet({ code: 'group-not-ready', group: gid });
    if (!machine.nums && machine.config.num < num) {
      return conditionUnmet({ code: 'group-behind', group: gid, num: machine.config.num, newest: num });
    }
    if (!isSettled(machine)) return conditionUnmet({ code: 'group-moving', group: gid });
  }
  return CONDITION_MET;
}

/** Returns the state machine of a group's leader, if the leader has applied its whole log or an entry of its own term. */
function leadersMachine(world: World, gid: GroupId): MachineState | undefined {
  const members = serversOf(world).filter(({ group }) => group === gid);
  const leader = findLeaderNode(members, world.unplugged);
  if (leader?.health !== 'up') return undefined;
  const { log, lastApplied, currentTerm } = leader.raft;
  const knowsAll = lastApplied === lastIndex(log) || termAt(log, lastApplied) === currentTerm;
  return knowsAll ? leader.machine : undefined;
}

function judgeBalance(config: ShardConfig, gids: readonly GroupId[]): ConditionResult {
  const has = gidsOf(config);
  if (has.length !== gids.length || !gids.every((gid) => has.includes(gid)))
    return conditionUnmet({ code: 'groups-are', groups: has });
  const counts = has.map((gid) => config.shards.filter((owner) => owner === gid).length);
  const stray = config.shards.findIndex((owner) => (has.length === 0 ? owner !== NO_OWNER : !has.includes(owner)));
  const owner = config.shards[stray];
  if (owner !== undefined)
    return conditionUnmet({ code: 'shard-belongs-to', shard: stray, group: owner === NO_OWNER ? null : owner });
  const isEven = has.length === 0 || Math.max(...counts) - Math.min(...counts) <= 1;
  return isEven ? CONDITION_MET : conditionUnmet({ code: 'shard-counts', counts });
}

function judgeQueries(world: World): ConditionResult {
  const returned = new Map<number, ShardConfig>();
  for (const { op, result, clerk } of toArray(world.operations)) {
    if (op.type !== 'query' || !result?.config) continue;
    const { config } = result;
    if (op.num >= 0 && op.num !== config.num && config.num > op.num) {
      return conditionUnmet({ code: 'wrong-config', node: clerk, asked: op.num, got: config.num });
    }
    if (!isEqual(returned.get(config.num) ?? config, config)) {
      return conditionUnmet({ code: 'configs-differ', num: config.num });
    }
    returned.set(config.num, config);
  }
  return returned.size > 0 ? CONDITION_MET : conditionUnmet({ code: 'no-queries' });
}

function moves(before: readonly GroupId[], after: readonly GroupId[]): number {
  return before.filter((owner, shard) => after[shard] !== owner).length;
}
