// Describes a check that has failed, with the mistake in the cluster's setup that explains it, if there is one.
import type { ShardId } from '../../model/base/ids.ts';
import { isKvOp } from '../../model/kv/kv.ts';
import { CONTROLLER_GROUP, NO_OWNER, shardOf } from '../../model/kv/shard.ts';
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';
import type { FailedCheck, SetupMistake } from '../../model/problems/scriptProblem.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { type Condition, withoutNot } from '../../model/scenario/scenario.ts';
import { conditionQuantities } from '../../model/scenario/walkScript.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { configsOf } from './shards.ts';

export function describeFailedCheck<Mismatch extends ConditionMismatch | null>(
  world: World,
  condition: Condition,
  mismatch: Mismatch,
): FailedCheck<Mismatch> {
  const mistake =
    mismatch && (findSnapshotsOff(world, condition, mismatch) ?? findEmptyGroup(world, condition, mismatch));
  return { condition: printCondition(condition), mismatch, ...(mistake && { mistake }) };
}

/** The check has compared a value that only a snapshot changes, and none is taken, by the setup or by a command. */
function findSnapshotsOff(world: World, condition: Condition, { code }: ConditionMismatch): SetupMistake | null {
  const { setup, counters } = world;
  if (setup.snapshot > 0 || setup.snapshotEvery > 0 || counters.snapshots > 0) return null;
  const quantities = conditionQuantities(condition);
  // A snapshot only lowers a sum such as `lastIndex - snapshotIndex`.
  const canHelp = quantities.length <= 2 || ('op' in condition && condition.op.startsWith('<'));
  const isCompared = ['field-is', 'compared', 'is-true'].includes(code);
  const needsSnapshot = [withoutNot(condition), ...quantities].some((part) =>
    part.kind === 'field' ? part.field === 'snapshotIndex' : part.kind === 'snapshots' || part.kind === 'snapshotSize',
  );
  return isCompared && canHelp && needsSnapshot ? { code: 'snapshots-off' } : null;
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
  if ('key' in condition && condition.key !== null) return [shardOf(condition.key, shards)];
  if (mismatch.code === 'group-moving' || mismatch.code === 'group-behind') return [...Array(shards).keys()];
  const client = 'node' in mismatch ? nodeOf(world, mismatch.node) : undefined;
  const op = client?.kind === 'clerk' && client.pending?.op;
  return op && isKvOp(op) ? [shardOf(op.key, shards)] : [];
}
