// What a scenario awaits, expects and counts of the sharded store, judged on a world.

import type { GroupId } from '../../model/ids.ts';
import type { MachineState } from '../../model/kv.ts';
import { toArray } from '../../model/list.ts';
import { groupIds } from '../../model/processes.ts';
import type { Condition, Quantity } from '../../model/scenario.ts';
import {
  CONFIG_KEY,
  CONTROLLER_GROUP,
  configNumber,
  firstConfig,
  gidsOf,
  isSettled,
  NEXT_KEY,
  NOBODY,
  readConfig,
  type ShardConfig,
} from '../../model/shard.ts';
import { newestMachine, serversOf, type World } from '../../model/world.ts';
import { count, listed } from '../../wording/richText.ts';
import { rebalance } from '../machine/rebalance.ts';
import { lastIndex, termAt } from '../raft/log.ts';
import type { Judgement } from './conditions.ts';
import { leaderOf } from './selectors.ts';

type ShardCondition = Extract<
  Condition,
  { kind: 'shard' | 'settled' | 'balanced' | 'members' | 'moved least' | 'queries agree' }
>;
type ShardQuantity = Extract<Quantity, { kind: 'config' | 'moved' | 'owned' | 'owner' }>;

/** Judges a condition about the sharded store. */
export function judgeShards(world: World, condition: ShardCondition): Judgement {
  const configs = configsOf(world);
  const newest = configs.at(-1) ?? firstConfig(world.setup.shards);
  switch (condition.kind) {
    case 'shard': {
      const { shard, gid } = condition;
      const machine = newestMachine(world, gid);
      const phase = machine?.kind === 'shardKv' ? machine.shards[shard]?.phase : undefined;
      return unless(phase === 'serving', phase ? `shard ${shard} is still ${phase}` : `group ${gid} doesn’t have it`);
    }
    case 'settled':
      return judgeSettled(world);
    case 'balanced':
      return judgeBalance(newest, condition.gids);
    case 'members': {
      const members = newest.groups[condition.gid]?.join(' ');
      const instead = members === undefined ? `there is no group ${condition.gid}` : `its servers are ${members}`;
      return unless(members === condition.servers.join(' '), instead);
    }
    case 'moved least': {
      const before = configs.at(-2);
      if (!before) return { holds: false, instead: 'the configuration hasn’t changed yet' };
      const least = moves(before.shards, rebalance(before.shards, gidsOf(newest)));
      const moved = moves(before.shards, newest.shards);
      return unless(moved <= least, `${count(moved, 'shard')} moved and ${least === 0 ? 'none' : least} had to`);
    }
    case 'queries agree':
      return judgeQueries(world);
  }
}

/** Counts what an amount names of the sharded store; null when there is none. */
export function measureShards(world: World, quantity: ShardQuantity): number | null {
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

/** The configurations that the shard controller has made, as far as any of its servers knows. */
function configsOf(world: World): readonly ShardConfig[] {
  const { shards } = world.setup;
  const machine = shards > 0 ? newestMachine(world, CONTROLLER_GROUP) : undefined;
  if (machine?.kind === 'kv') return [readConfig(machine.data[CONFIG_KEY] ?? null, shards)];
  return machine?.kind === 'shardController' ? machine.configs : [];
}

function unless(fact: boolean, instead: string): Judgement {
  return fact ? { holds: true } : { holds: false, instead };
}

/**
 * Judged by the leaders, once they have applied all that was committed before they led: what their servers knew before a
 * restart is not lost, only not applied yet.
 */
function judgeSettled(world: World): Judgement {
  const controller = leadersMachine(world, CONTROLLER_GROUP);
  if (!controller) return { holds: false, instead: 'the shard controller has no leader that’s ready' };
  if (controller.kind === 'kv' && controller.data[NEXT_KEY] !== controller.data[CONFIG_KEY]) {
    return { holds: false, instead: 'a client has started a configuration change and not finished it' };
  }
  const num = configNumber(controller);
  for (const gid of groupIds(world.processes)) {
    if (gid === CONTROLLER_GROUP) continue;
    const machine = leadersMachine(world, gid);
    if (machine?.kind !== 'shardKv') return { holds: false, instead: `group ${gid} has no leader that’s ready` };
    if (!machine.nums && machine.config.num < num) {
      return { holds: false, instead: `group ${gid} is still at configuration ${machine.config.num}, not ${num}` };
    }
    if (!isSettled(machine)) return { holds: false, instead: `group ${gid} is still moving shards` };
  }
  return { holds: true };
}

/** The machine of a group's leader, if it has applied an entry of its own term, or all there is. */
function leadersMachine(world: World, gid: GroupId): MachineState | undefined {
  const members = serversOf(world).filter(({ group }) => group === gid);
  const leader = leaderOf(members, world.unplugged);
  if (leader?.health !== 'up') return undefined;
  const { log, lastApplied, currentTerm } = leader.raft;
  const knowsAll = lastApplied === lastIndex(log) || termAt(log, lastApplied) === currentTerm;
  return knowsAll ? leader.machine : undefined;
}

function judgeBalance(config: ShardConfig, gids: readonly GroupId[]): Judgement {
  const has = gidsOf(config);
  if (has.length !== gids.length || !gids.every((gid) => has.includes(gid))) {
    return {
      holds: false,
      instead: has.length === 0 ? 'there are no groups' : `the groups are ${listed(has.map(String))}`,
    };
  }
  const counts = has.map((gid) => config.shards.filter((owner) => owner === gid).length);
  const stray = config.shards.findIndex((owner) => (has.length === 0 ? owner !== NOBODY : !has.includes(owner)));
  if (stray >= 0)
    return {
      holds: false,
      instead: `shard ${stray} belongs to ${config.shards[stray] === NOBODY ? 'no group' : `group ${config.shards[stray]}`}`,
    };
  const isEven = has.length === 0 || Math.max(...counts) - Math.min(...counts) <= 1;
  return unless(isEven, `they have ${listed(counts.map(String))} shards`);
}

function judgeQueries(world: World): Judgement {
  const told = new Map<number, string>();
  for (const { op, result, clerk } of toArray(world.operations)) {
    if (op.type !== 'query' || !result?.config) continue;
    const { config } = result;
    const text = JSON.stringify(config);
    if (op.num >= 0 && op.num !== config.num && config.num > op.num) {
      return { holds: false, instead: `${clerk} asked for configuration ${op.num} and got ${config.num}` };
    }
    if ((told.get(config.num) ?? text) !== text) {
      return { holds: false, instead: `clients got two different versions of configuration ${config.num}` };
    }
    told.set(config.num, text);
  }
  return unless(told.size > 0, 'no client has asked for a configuration yet');
}

function moves(before: readonly GroupId[], after: readonly GroupId[]): number {
  return before.filter((owner, shard) => after[shard] !== owner).length;
}
