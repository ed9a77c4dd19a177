// Notes the moves of shards. It compares what each group holds before and after a step, so it's true with a bug too.

import type { GroupId, ShardId } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { CONTROLLER_GROUP, isShardOp, NO_OWNER } from '../../model/kv/shard.ts';
import { targetShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { OutcomeBody, Story } from '../../model/story.ts';
import { refOf, type Step, withOutcomes } from './outcomes.ts';

export function withShardChanges(story: Story, step: Step): Story {
  // A step belongs to one process, and so to one group.
  const event = step.events.find(mayChangeShards);
  if (!event) return story;
  const group = groupOfProcess(step.world.processes, event.node) ?? CONTROLLER_GROUP;
  const changes = group === CONTROLLER_GROUP ? assignments(step) : changesOfGroup(group, step);
  return withOutcomes(story, ...changes.map((change) => ({ ...change, ref: refOf(event), nodes: [event.node] })));
}

/** The controller's configurations count from their commit, and a slow state machine applies them later. */
const mayChangeShards = (event: Event): event is EventOf<'CommitAdvanced' | 'EntryApplied'> =>
  event.type === 'CommitAdvanced' ? !event.isPolling : event.type === 'EntryApplied' && event.entry.op.type !== 'query';

type Change = Extract<OutcomeBody, { readonly group: GroupId }>;

function assignments({ before, world }: Step): Change[] {
  const [old, { num, shards }] = [targetShardConfig(before), targetShardConfig(world)];
  if (num <= old.num) return [];
  return shards.flatMap((group, shard) =>
    group === old.shards[shard] || group === NO_OWNER ? [] : { kind: 'shardAssigned', shard, num, group },
  );
}

function changesOfGroup(group: GroupId, { before, world, events }: Step): Change[] {
  const [old = {}, held = {}] = [before, world].map(({ ghost }) => ghost.store.furthest[group]?.machine.shards);
  if (old === held || !events.some((event) => event.type === 'EntryApplied' && isShardOp(event.entry.op))) return [];
  const wasReceived = (shard: ShardId): boolean =>
    events.some(
      (event) =>
        event.type === 'EntryApplied' && event.entry.op.type === 'installShard' && event.entry.op.shard === shard,
    );
  return Array.from({ length: world.setup.shards }, (_, shard): Change[] => {
    const phase = held[shard]?.phase;
    if (phase === old[shard]?.phase || phase === 'arriving') return [];
    if (phase === 'serving') return [{ kind: 'shardServed', shard, wasReceived: wasReceived(shard), group }];
    if (phase === 'leaving') return [{ kind: 'shardFrozen', shard, group }];
    return old[shard]?.phase === 'arriving' ? [] : [{ kind: 'shardDeleted', shard, group }];
  }).flat();
}
