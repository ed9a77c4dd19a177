// Notes the changes of a group's members when they are committed. Until then, a new leader can still undo them.

import { at, emptyList, slice } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import { allMembers, type Configuration, memberKindOf } from '../../model/raft/members.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { Story } from '../../model/story.ts';
import { outcomeAt, type Step, withOutcomes } from './outcomes.ts';

export function afterCommit(story: Story, event: EventOf<'CommitAdvanced' | 'ClusterRecovered'>, step: Step): Story {
  const { before, world } = step;
  if (world.ghost === before.ghost) return story;
  const group = groupOfProcess(world.processes, event.node) ?? 0;
  const history = world.ghost.groups[group];
  const known = before.ghost.groups[group]?.configs ?? emptyList();
  if (!history || history.configs === known) return story;
  // A step can have several commits, and the ghost state has them all.
  if (step.events.find(({ type }) => type === event.type) !== event) return story;
  // A forced recovery rewrites the history, and ends it with its own configuration.
  const from = event.type === 'ClusterRecovered' ? history.configs.size - 1 : known.size;
  let next = story;
  for (const index of slice(history.configs, from, history.configs.size)) {
    const op = at(history.committed, index - 1)?.entry.op;
    if (op?.type !== 'config') continue;
    const old: Configuration = next.members[group] ?? op;
    const size = op.voters.length;
    const voters = size === old.voters.length ? null : size;
    const changes = [...new Set([...allMembers(op), ...allMembers(old)])]
      .filter((id) => memberKindOf(op, id) !== memberKindOf(old, id))
      .map((id) => outcomeAt(world, event, [id], { kind: 'member', becomes: memberKindOf(op, id), voters }));
    next = op.outgoing
      ? withOutcomes(next, outcomeAt(world, event, [event.node], { kind: 'joint' }))
      : withOutcomes({ ...next, members: { ...next.members, [group]: op } }, ...changes);
  }
  return next;
}
