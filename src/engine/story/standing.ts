// Notes what still holds after an action, so that one without consequences has something to tell, too.

import type { GroupId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import { actingLeaders, reachedVoters, reachesMajority, unheardVoters } from '../../model/raft/group.ts';
import { allVoters } from '../../model/raft/members.ts';
import { isLogNewer } from '../../model/raft/raft.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { Outcome, Standing, Story } from '../../model/story.ts';
import type { ServerNode, World } from '../../model/world.ts';
import { outcomeAt, type Step, withOutcomes } from './outcomes.ts';

export function recordStanding(story: Story, event: EventOf<'CommandPerformed'>, step: Step): Story {
  const groups = groupIds(step.world.processes);
  const standing = findStanding(step.world, groups);
  return groups.reduce<Story>((next, group) => recordReach(next, group, event, step), { ...story, standing });
}

function findStanding(world: World, groups: readonly GroupId[]): Standing {
  if (world.job) {
    const workers = world.nodes.filter(({ kind }) => kind === 'worker');
    return { of: 'workers', working: workers.filter(({ health }) => health === 'up').length, all: workers.length };
  }
  const leaders = groups.flatMap((group) => actingLeaders(world, group)[0] ?? []);
  const working = leaders.filter((leader) => leader.health === 'up' && reachesMajority(world, leader));
  if (groups.length > 1) {
    const isControllerLed = working.some(({ group }) => group === CONTROLLER_GROUP);
    return { of: 'groups', working: working.length - Number(isControllerLed), all: groups.length - 1, isControllerLed };
  }
  const [leader] = leaders;
  if (!leader) return { of: 'nobody' };
  const voters = reachedBy(world, leader);
  const isWhole = voters.length === allVoters(leader.raft.members).length;
  const extent = leader.health === 'paused' ? 'paused' : isWhole ? 'all' : working.length > 0 ? 'majority' : 'minority';
  const reached = voters.map(({ id }) => id).filter((id) => id !== leader.id);
  const isOneWay = unheardVoters(world, leader).length > 0;
  return { of: 'leader', leader: leader.id, reached, isOneWay, extent };
}

/** Notes that a leader has kept its majority, or that the servers that are back have nothing to catch up on. */
function recordReach(story: Story, group: GroupId, event: EventOf<'CommandPerformed'>, { before, world }: Step): Story {
  const [was] = actingLeaders(before, group);
  const [leader] = actingLeaders(world, group);
  const had = reachedBy(before, was);
  const has = reachedBy(world, leader);
  const back = has.filter(({ id }) => !had.some((voter) => voter.id === id));
  if (back.length === 0 && has.length === had.length) return story;
  // What an earlier action of this episode left in place may be gone now.
  const isOutdated = (outcome: Outcome): boolean => outcome.kind === 'keptMajority' && outcome.group === group;
  const current = { ...story, outcomes: story.outcomes.filter((outcome) => !isOutdated(outcome)) };
  if (leader?.health !== 'up' || leader.id !== was?.id) return current;
  const { members, currentTerm, log } = leader.raft;
  if (members.index !== was.raft.members.index || !reachesMajority(world, leader)) return current;
  if (back.length === 0) {
    const body = { kind: 'keptMajority', reached: has.length, voters: allVoters(members).length } as const;
    return withOutcomes(current, outcomeAt(world, event, [leader.id], body));
  }
  const isInStep = ({ raft }: ServerNode): boolean =>
    raft.currentTerm === currentTerm && !isLogNewer(raft.log, log) && !isLogNewer(log, raft.log);
  // Logs with the same end are equal only while Raft's guarantees hold.
  if (world.ghost.violations.length > 0 || back.includes(leader) || !back.every(isInStep)) return current;
  const ids = back.map(({ id }) => id);
  return withOutcomes(current, outcomeAt(world, event, ids, { kind: 'missedNothing' }));
}

const reachedBy = (world: World, leader: ServerNode | undefined): ServerNode[] =>
  leader?.health === 'up' ? reachedVoters(world, leader) : [];
