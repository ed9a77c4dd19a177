// Notes what still holds after an action, so that one without consequences has something to tell, too.

import type { GroupId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { actingLeaders, reachedVoters, reachesMajority } from '../../model/raft/group.ts';
import { allVoters } from '../../model/raft/members.ts';
import { isLogNewer } from '../../model/raft/raft.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { Outcome, Standing, Story } from '../../model/story.ts';
import type { ServerNode, World } from '../../model/world.ts';
import { outcomeAt, type Step, withOutcomes } from './outcomes.ts';

export function recordStanding(story: Story, event: EventOf<'CommandPerformed'>, step: Step): Story {
  const groups = groupIds(step.world.processes);
  const standing = standingOf(step.world, groups);
  return groups.reduce<Story>((so, group) => withReach(so, group, event, step), { ...story, standing });
}

function standingOf(world: World, groups: readonly GroupId[]): Standing {
  if (world.job) {
    const workers = world.nodes.filter(({ kind }) => kind === 'worker');
    return { of: 'workers', working: workers.filter(({ health }) => health === 'up').length, all: workers.length };
  }
  const leaders = groups.flatMap((group) => actingLeaders(world, group)[0] ?? []);
  const working = leaders.filter((one) => one.health === 'up' && reachesMajority(world, one)).length;
  if (groups.length > 1) return { of: 'groups', working, all: groups.length };
  const [leader] = leaders;
  if (!leader) return { of: 'nobody' };
  const voters = reachedBy(world, leader);
  const isWhole = voters.length === allVoters(leader.raft.members).length;
  const extent = leader.health === 'paused' ? 'paused' : isWhole ? 'all' : working > 0 ? 'majority' : 'minority';
  return { of: 'leader', leader: leader.id, reached: voters.flatMap(({ id }) => (id === leader.id ? [] : id)), extent };
}

/** Notes that a leader has kept its majority, or that the servers that are back have nothing to catch up on. */
function withReach(story: Story, group: GroupId, event: EventOf<'CommandPerformed'>, { before, world }: Step): Story {
  const [[was], [leader]] = [actingLeaders(before, group), actingLeaders(world, group)];
  const [had, has] = [reachedBy(before, was), reachedBy(world, leader)];
  const back = has.filter(({ id }) => !had.some((one) => one.id === id));
  if (back.length === 0 && has.length === had.length) return story;
  // What an earlier action of this episode left in place may be gone now.
  const isOutdated = (one: Outcome): boolean => one.kind === 'keptMajority' && one.group === group;
  const current = { ...story, outcomes: story.outcomes.filter((one) => !isOutdated(one)) };
  if (leader?.health !== 'up' || leader.id !== was?.id) return current;
  const { members, currentTerm, log } = leader.raft;
  if (members.index !== was.raft.members.index || !reachesMajority(world, leader)) return current;
  if (back.length === 0) {
    const body = { kind: 'keptMajority', reached: has.length, voters: allVoters(members).length } as const;
    return withOutcomes(current, outcomeAt(world, event, [leader.id], body));
  }
  const isInStep = ({ raft }: ServerNode): boolean =>
    raft.currentTerm === currentTerm && !isLogNewer(raft.log, log) && !isLogNewer(log, raft.log);
  if (back.includes(leader) || !back.every(isInStep)) return current;
  const ids = back.map(({ id }) => id);
  return withOutcomes(current, outcomeAt(world, event, ids, { kind: 'missedNothing' }));
}

const reachedBy = (world: World, leader: ServerNode | undefined): ServerNode[] =>
  leader?.health === 'up' ? reachedVoters(world, leader) : [];
