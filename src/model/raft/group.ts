// Queries on a Raft group in a world: its leader, servers, state machine and configuration.

import type { GroupId, NodeId } from '../base/ids.ts';
import type { MachineState } from '../kv/kv.ts';
import { canExchange, canReach, type Network } from '../network/reach.ts';
import { MAIN_GROUP } from '../scenario/setup.ts';
import { newestMachine, type ServerNode, serversOf, type World } from '../world.ts';
import { allVoters, type MemberKind, type Members, memberKindOf, type VotingLists, votingLists } from './members.ts';
import { hasMajority } from './quorum.ts';
import { isLogNewer } from './raft.ts';

/** Returns the servers of all groups that are in the leader role and haven't crashed, highest term first. */
export function leadersOf(world: Pick<World, 'nodes'>): ServerNode[] {
  return serversOf(world)
    .filter((s) => s.health !== 'down' && s.raft.role.kind === 'leader')
    .sort((a, b) => b.raft.currentTerm - a.raft.currentTerm);
}

/** Returns the group's leader with the highest term, ignoring crashed servers. */
export function leaderOf(world: Pick<World, 'nodes'>, group: GroupId): ServerNode | undefined {
  let leader: ServerNode | undefined;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node.group !== group) continue;
    if (node.health === 'down' || node.raft.role.kind !== 'leader') continue;
    if (!leader || node.raft.currentTerm > leader.raft.currentTerm) leader = node;
  }
  return leader;
}

const isInLaterTerm = (servers: readonly ServerNode[], leader: ServerNode, id: NodeId): boolean =>
  servers.some((server) => server.id === id && server.raft.currentTerm > leader.raft.currentTerm);

/**
 * Returns the leaders that can still commit: a majority of their voters isn't in a later term. A leader that is being removed
 * counts until the removal commits. There can be several if a rule is broken, or if the servers disagree about the membership.
 */
export function actingLeaders(world: Pick<World, 'nodes'>, group: GroupId): ServerNode[] {
  const servers = serversInGroup(world, group);
  return leadersOf({ nodes: servers }).filter((leader) => {
    const { members } = leader.raft;
    // A recording may lack the voters.
    if (allVoters(members).length === 0) return true;
    return hasMajority(votingLists(members), (id) => !isInLaterTerm(servers, leader, id));
  });
}

/**
 * Returns the configuration of the group's leader or, without one, of the running server with the newest log. Crashed
 * servers are skipped, because their entries may never commit.
 */
export function membersInUse(world: Pick<World, 'nodes'>, group: GroupId): Members {
  return serverAhead(world, group)?.raft.members ?? { voters: [], index: -1 };
}

/**
 * Returns the leader or, without one, the running server with the newest log. Unlike in `actingLeaders`, a leader still counts if
 * exactly half of its voters are in a later term. Scripts select servers by this rule, so links depend on it.
 */
function serverAhead(world: Pick<World, 'nodes'>, group: GroupId): ServerNode | undefined {
  const all = serversInGroup(world, group);
  const leader = leadersOf({ nodes: all }).find(
    (one) =>
      !votingLists(one.raft.members).some((voters) => hasMajority([voters], (id) => isInLaterTerm(all, one, id))),
  );
  return leader ?? withNewestLog(all);
}

function withNewestLog(all: readonly ServerNode[]): ServerNode | undefined {
  const running = all.filter(({ health }) => health !== 'down');
  const known = running.length > 0 ? running : all;
  return known.find(({ raft }) => !known.some((other) => isLogNewer(other.raft.log, raft.log)));
}

/** Returns the server whose log stands for its group: the leader, or else the one with the most up-to-date log, even if it's down. */
export function representativeOf(world: Pick<World, 'nodes'>, group: GroupId): ServerNode | undefined {
  const all = serversInGroup(world, group);
  const newest = all.filter(({ raft }) => !all.some((other) => isLogNewer(other.raft.log, raft.log)));
  return actingLeaders(world, group)[0] ?? withNewestLog(newest);
}

/** Like `membersInUse`, for texts and pictures. A leader that can't commit any more may have a change that is already lost. */
export function shownMembers(world: Pick<World, 'nodes'>, group: GroupId): Members {
  const [ahead = withNewestLog(serversInGroup(world, group))] = actingLeaders(world, group);
  return ahead?.raft.members ?? { voters: [], index: -1 };
}

/** Returns the group's voters: one list, or two during joint consensus. If a recording lacks the voters, all servers count. */
export function groupVotingLists(world: Pick<World, 'nodes'>, group: GroupId = MAIN_GROUP): VotingLists {
  const members = shownMembers(world, group);
  return allVoters(members).length === 0 ? [serversInGroup(world, group).map(({ id }) => id)] : votingLists(members);
}

/** Whether the servers are a majority of every voter list. */
export function formQuorum(lists: VotingLists, servers: readonly ServerNode[]): boolean {
  return hasMajority(lists, (id) => servers.some((server) => server.id === id));
}

type Cluster = Network & Pick<World, 'nodes'>;

/** A server goes by its own configuration, which can differ from the leader's. A recording may lack it. */
function ownVotingLists(world: Cluster, { group, raft: { members } }: ServerNode): VotingLists {
  return allVoters(members).length === 0 ? groupVotingLists(world, group) : votingLists(members);
}

/** Returns the server's running voters that exchange messages with it, and the server itself if it is a voter. */
export function reachedVoters(world: Cluster, server: ServerNode): ServerNode[] {
  const voters = ownVotingLists(world, server).flat();
  return serversInGroup(world, server.group).filter(
    ({ id, health }) =>
      voters.includes(id) && (id === server.id || (health === 'up' && canExchange(world, server.id, id))),
  );
}

/** Returns the server's running voters that get its messages, but whose answers can't reach it. */
export function unheardVoters(world: Cluster, server: ServerNode): ServerNode[] {
  const voters = ownVotingLists(world, server).flat();
  return serversInGroup(world, server.group)
    .filter(({ id, health }) => voters.includes(id) && health === 'up')
    .filter(({ id }) => canReach(world, server.id, id) && !canReach(world, id, server.id));
}

/** Whether `reachedVoters` are a majority. The server's own health is ignored. */
export function reachesMajority(world: Cluster, server: ServerNode): boolean {
  return formQuorum(ownVotingLists(world, server), reachedVoters(world, server));
}

/** Whether a majority of the group's voters is running. Network faults are ignored. */
export function hasRunningMajority(world: Pick<World, 'nodes'>, group: GroupId): boolean {
  return formQuorum(
    groupVotingLists(world, group),
    serversInGroup(world, group).filter(({ health }) => health === 'up'),
  );
}

/** Returns the other servers' configuration if none of them has the latest change of `ahead` yet; otherwise an empty list. */
function membersOfOthers(all: readonly ServerNode[], ahead: ServerNode): Members[] {
  const { members, commitIndex } = ahead.raft;
  if (members.index <= commitIndex) return [];
  const others = all.flatMap((one) => (one === ahead || one.health === 'down' ? [] : [one.raft.members]));
  const [newest] = others.toSorted((a, b) => b.index - a.index);
  return newest && newest.index < members.index ? [newest] : [];
}

/** Returns each server's kind of membership. If servers disagree, a server is a member if a leader or all others say so. */
export function memberKindsOf(world: Pick<World, 'nodes'>, group: GroupId): ReadonlyMap<NodeId, MemberKind> {
  const all = serversInGroup(world, group);
  const [ahead = withNewestLog(all), ...rivals] = actingLeaders(world, group);
  const others = ahead && rivals.length === 0 ? membersOfOthers(all, ahead) : rivals.map(({ raft }) => raft.members);
  const configurations = [shownMembers(world, group), ...others];
  return new Map(
    all.map(({ id }) => {
      const parts = configurations.map((members) => memberKindOf(members, id));
      return [id, parts.find((part) => part !== 'none') ?? 'none'];
    }),
  );
}

/** Whether a server that is down was a member, and is none now. A spare has never had a configuration that names it. */
export function isRemovedAndDown(world: Pick<World, 'nodes'>, { id, group, health, raft }: ServerNode): boolean {
  if (health !== 'down' || (raft.members.index <= 0 && memberKindOf(raft.members, id) === 'none')) return false;
  const shown = shownMembers(world, group);
  // The running servers may only have missed the change that added it.
  if (shown.index < raft.members.index || shown.voters.length === 0) return false;
  return memberKindsOf(world, group).get(id) === 'none';
}

/** Returns the current members of the cluster, including learners. If a recording lacks the members, returns all servers. */
export function clusterMembers(world: Pick<World, 'nodes'>): ServerNode[] {
  const servers = serversInGroup(world, MAIN_GROUP);
  const parts = memberKindsOf(world, MAIN_GROUP);
  const members = servers.filter(({ id }) => parts.get(id) !== 'none');
  return members.length === 0 ? servers : members;
}

export function serversInGroup(world: Pick<World, 'nodes'>, group: GroupId): ServerNode[] {
  return world.nodes.filter((node): node is ServerNode => node.kind === 'server' && node.group === group);
}

/** Returns the group's most advanced state machine. It uses the ghost state, so it stays correct when all servers have crashed. */
export function groupMachine(world: Pick<World, 'nodes' | 'ghost'>, group: GroupId): MachineState | undefined {
  const { store, groups, services } = world.ghost;
  if (services) return services.machines[group] ?? newestMachine(world, group);
  const furthest = store.furthest[group];
  if (furthest) return furthest.machine;
  const history = groups[group];
  const applied = Math.max(0, ...serversInGroup(world, group).map(({ raft }) => raft.lastApplied));
  return history && history.committed.size > applied ? history.machine : newestMachine(world, group);
}
