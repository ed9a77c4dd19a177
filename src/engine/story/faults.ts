// Finds the action to which an election belongs, if that isn't the latest one. This decides only where a line stands,
// and never what it says.

import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import { canReach } from '../../model/network/reach.ts';
import { actingLeaders, leadersOf, reachedVoters, reachesMajority, unheardVoters } from '../../model/raft/group.ts';
import { allMembers } from '../../model/raft/members.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import type { Action, Story } from '../../model/story.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import type { Step } from './outcomes.ts';

/** Makes the current episode the last fault of each server that the action names, or whose reach it changes. */
export function recordFault(story: Story, { op, command, nodes }: Action, { before, world }: Step): Story {
  if (op !== null) return story;
  const reach = (state: World, id: NodeId): string => reachedIds(state, id).join();
  const affected = serversOf(world).filter(({ id }) => nodes.includes(id) || reach(before, id) !== reach(world, id));
  return {
    ...story,
    lastFaults: { ...story.lastFaults, ...Object.fromEntries(affected.map(({ id }) => [id, story.step])) },
    dueCandidates: story.dueCandidates.filter((id) => command.type !== 'timeout' || !nodes.includes(id)),
  };
}

function reachedIds(world: World, id: NodeId): NodeId[] {
  const server = nodeOf(world, id);
  return server?.kind === 'server' ? reachedVoters(world, server).map((voter) => voter.id) : [];
}

/** These commands change only who reaches whom. */
const REACH_COMMANDS: readonly CommandType[] = [
  'crash',
  'restart',
  'pause',
  'resume',
  'cut',
  'mend',
  'partition',
  'heal',
  'disconnect',
  'connect',
];

/** Whether an action may cost a server its election. A dropped message or a rival's timeout can, as can a lost voter. */
export function mayHinder({ op, command, nodes }: Action, id: NodeId, { before, world }: Step): boolean {
  if (op !== null) return false;
  if (!REACH_COMMANDS.includes(command.type) || nodes.includes(id)) return true;
  const reached = reachedIds(world, id);
  // A running voter that is restarted loses the answer that it was about to send.
  const isLost = (voter: NodeId): boolean =>
    !reached.includes(voter) || (command.type === 'restart' && nodes.includes(voter));
  return reachedIds(before, id).some(isLost);
}

/** Returns the step of the earlier episode since which a server can only lose elections, and disturbs nobody, or null. */
export function findEarlierFault({ lastFaults, step }: Story, id: NodeId, world: World): StepIndex | null {
  const fault = lastFaults[id] ?? step;
  const server = nodeOf(world, id);
  if (fault === step || server?.kind !== 'server') return null;
  const { prevote, checkQuorum } = world.setup;
  // With these options, the others stay with a leader that this server doesn't hear.
  const [leader] = prevote || checkQuorum ? actingLeaders(world, server.group) : [];
  const isShutOut = leader?.health === 'up' && reachesMajority(world, leader) && !hears(world, server, leader);
  if (isShutOut) return fault;
  return reachesMajority(world, server) || (!prevote && spreadsTerm(world, server)) ? null : fault;
}

/** Whether a candidate's term gets to a server that could be elected, or that a leader hears. */
function spreadsTerm(world: World, candidate: ServerNode): boolean {
  const leaders = leadersOf(world).filter(({ group }) => group === candidate.group);
  const reachesLeader = ({ id }: ServerNode): boolean =>
    leaders.some((leader) => leader.health === 'up' && (leader.id === id || canReach(world, id, leader.id)));
  return [...reachedVoters(world, candidate), ...unheardVoters(world, candidate)].some(
    (voter) => reachesMajority(world, voter) || reachesLeader(voter),
  );
}

const hears = (world: World, { id }: ServerNode, leader: ServerNode): boolean =>
  leader.health === 'up' && allMembers(leader.raft.members).includes(id) && canReach(world, leader.id, id);

/** Returns the running servers that hear no leader of their term, and could win. Nothing is due before a run begins. */
export function findDueCandidates(world: World): NodeId[] {
  if (world.now === 0) return [];
  const leaders = leadersOf(world);
  const isLed = (server: ServerNode): boolean =>
    leaders.some(
      (leader) =>
        leader === server || (leader.raft.currentTerm >= server.raft.currentTerm && hears(world, server, leader)),
    );
  return serversOf(world)
    .filter((server) => server.health === 'up' && !isLed(server) && reachesMajority(world, server))
    .map(({ id }) => id);
}
