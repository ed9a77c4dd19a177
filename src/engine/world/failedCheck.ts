// Describes a check that has failed, with the mistake in the cluster's setup that explains it, if there is one.
import type { ShardId } from '../../model/base/ids.ts';
import { isKvOp } from '../../model/kv/kv.ts';
import { isKvWrite } from '../../model/kv/opTraits.ts';
import { CONTROLLER_GROUP, NO_OWNER, shardOf } from '../../model/kv/shard.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';
import type { FailedCheck, SetupMistake } from '../../model/problems/scriptProblem.ts';
import { findNewLeader } from '../../model/raft/oldLeader.ts';
import { snapshotEnd } from '../../model/raft/raft.ts';
import type { OldLeader } from '../../model/scenario/oldLeader.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { type Amount, type Condition, type Quantity, withoutNot } from '../../model/scenario/scenario.ts';
import { mentions } from '../../model/scenario/walkScript.ts';
import { clerksOf, nodeOf, serversOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { configsOf } from './shards.ts';

export function describeFailedCheck<Mismatch extends ConditionMismatch | null>(
  world: World,
  condition: Condition,
  mismatch: Mismatch,
): FailedCheck<Mismatch> {
  const mistake =
    mismatch &&
    (findSnapshotsOff(world, condition, mismatch) ??
      findEmptyGroup(world, condition, mismatch) ??
      findNoGroup(world, condition) ??
      findFixedTimeout(world, mismatch));
  const text = printCondition(condition);
  const comparison = mentions(condition, 'new leader') && { oldLeader: findComparedLeader(world, text) };
  return { condition: text, mismatch, ...(mistake && { mistake }), ...comparison };
}

/** Returns the old leader of the group that a printed condition's `new leader` is about. */
export function findComparedLeader(world: World, condition: string): OldLeader | null {
  const { oldLeaders } = world.director;
  const named = /\bnew leader of (\d+)/.exec(condition)?.[1];
  const found = findNewLeader(oldLeaders, serversOf(world), world.unplugged);
  const group = named === undefined ? (found ?? oldLeaders[0])?.group : Number(named);
  return oldLeaders.find((old) => old.group === group) ?? null;
}

/** A check on answers or values has failed while a client waits with a key, and the shards have no owner. */
function findNoGroup(world: World, condition: Condition): SetupMistake | null {
  if (world.setup.shards === 0 || !['answered', 'answer', 'value', 'committed'].includes(condition.kind)) return null;
  const client = clerksOf(world).find(({ pending }) => pending && isKvOp(pending.op));
  const isJoining = clerksOf(world).some(({ pending }) => pending?.op.type === 'join');
  const hasOwner = newestShardConfig(world).shards.some((owner) => owner !== NO_OWNER);
  return client && !isJoining && !hasOwner ? { code: 'no-group', client: client.id } : null;
}

/** No leader has been found, although several elections have begun, and all servers wait equally long. */
function findFixedTimeout({ setup, counters }: World, mismatch: ConditionMismatch): SetupMistake | null {
  const [least, most] = setup.election;
  const isStuck = mismatch.code === 'no-leader' && least === most && counters.elections > 2 * setup.servers;
  return isStuck ? { code: 'fixed-timeout', timeout: least } : null;
}

/** A snapshot could have made the check pass, and none is taken, by the setup or by a command. */
function findSnapshotsOff(world: World, condition: Condition, mismatch: ConditionMismatch): SetupMistake | null {
  const { setup, counters } = world;
  if (setup.snapshot > 0 || setup.snapshotEvery > 0 || counters.snapshots > 0) return null;
  // The counter leaves out the snapshot of a forced recovery.
  if (serversOf(world).some(({ raft }) => snapshotEnd(raft) > 0)) return null;
  const isCompared = ['field-is', 'compared', 'is-true'].includes(mismatch.code);
  return isCompared && canSnapshotHelp(condition, mismatch) ? { code: 'snapshots-off' } : null;
}

const growsWithSnapshot = (part: Condition | Quantity): boolean =>
  part.kind === 'field' ? part.field === 'snapshotIndex' : part.kind === 'snapshots' || part.kind === 'snapshotSize';

/** Returns a positive number if a snapshot raises the amount, and a negative one if it lowers it. */
const snapshotWeight = (amount: Amount): number =>
  amount.filter(({ quantity }) => growsWithSnapshot(quantity)).reduce((sum, { factor }) => sum + factor, 0);

/** Whether a snapshot moves the two sides of a comparison in the direction that the check asks for. */
function canSnapshotHelp(condition: Condition, mismatch: ConditionMismatch): boolean {
  const check = withoutNot(condition);
  if (check.kind !== 'amounts') return growsWithSnapshot(check);
  const weight = snapshotWeight(check.left) - snapshotWeight(check.right);
  if (weight === 0) return false;
  const raisesLeft = weight > 0;
  const isNegated = condition.kind === 'not';
  if (check.op === '=' || check.op === '!=') {
    const needsDifference = (check.op === '!=') !== isNegated;
    return needsDifference || raisesLeft === (mismatch.code !== 'compared' || mismatch.left < mismatch.right);
  }
  return raisesLeft === (check.op.startsWith('>') !== isNegated);
}

/** Looks at earlier configurations too, because a group without servers never hands a shard on. */
function findEmptyGroup(world: World, condition: Condition, mismatch: ConditionMismatch): SetupMistake | null {
  if (world.setup.shards === 0) return null;
  const groups = groupIds(world.processes).filter((group) => group !== CONTROLLER_GROUP);
  const needed = neededShards(world, condition, mismatch);
  const configs = configsOf(world);
  // The store starts afresh when its last group has left.
  const start = configs.findLastIndex(({ shards }) => shards.every((owner) => owner === NO_OWNER));
  for (const { shards } of configs.slice(start + 1)) {
    for (const shard of needed) {
      const group = shards[shard] ?? NO_OWNER;
      if (group !== NO_OWNER && !groups.includes(group)) return { code: 'empty-group', shard, group, groups };
    }
  }
  return null;
}

/** Returns the shards that have to be served or moved for the check to pass. */
function neededShards(world: World, condition: Condition, mismatch: ConditionMismatch): ShardId[] {
  const { shards } = world.setup;
  if (condition.kind === 'shard') return [condition.shard];
  if ('key' in condition && condition.key !== null)
    return hasOpenWrite(world, condition.key) ? [shardOf(condition.key, shards)] : [];
  if (mismatch.code === 'group-moving' || mismatch.code === 'group-behind') return [...Array(shards).keys()];
  const client = 'node' in mismatch ? nodeOf(world, mismatch.node) : undefined;
  const op = client?.kind === 'clerk' && client.pending?.op;
  return op && isKvOp(op) ? [shardOf(op.key, shards)] : [];
}

/** Whether a write of this key is pending or queued. Otherwise, no stuck shard keeps the key from changing. */
function hasOpenWrite(world: World, key: string): boolean {
  const open = clerksOf(world).flatMap(({ pending, queue }) => (pending ? [pending, ...queue] : queue));
  return open.some(({ op }) => isKvWrite(op) && op.key === key);
}
