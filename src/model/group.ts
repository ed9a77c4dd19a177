// Facts about one Raft group: its leader, its servers, its state and its configuration.
import type { GroupId, NodeId } from './ids.ts';
import type { MachineState } from './kv.ts';
import { everyVoter, type Members, type Part, partOf, type VotingLists, votingLists } from './members.ts';
import { hasMajority } from './quorum.ts';
import { isNewer } from './raft.ts';
import { CLUSTER } from './setup.ts';
import { CONFIG_KEY, CONTROLLER_GROUP, firstConfig, NEXT_KEY, readConfig, type ShardKvState } from './shard.ts';
import type { ShardConfig } from './shardConfig.ts';
import { newestMachine, type ServerNode, serversOf, type World } from './world.ts';

/** The running servers that think they lead, in all groups, the one with the highest term first. */
export function leadersOf(world: Pick<World, 'nodes'>): ServerNode[] {
  return serversOf(world)
    .filter((s) => s.health !== 'down' && s.raft.role.kind === 'leader')
    .sort((a, b) => b.raft.currentTerm - a.raft.currentTerm);
}

/** The leader of a group. If several servers think they lead, the one with the highest term; crashed servers don't count. */
export function leaderOf(world: Pick<World, 'nodes'>, group: GroupId): ServerNode | undefined {
  let leader: ServerNode | undefined;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node.group !== group) continue;
    if (node.health === 'down' || node.raft.role.kind !== 'leader') continue;
    if (!leader || node.raft.currentTerm > leader.raft.currentTerm) leader = node;
  }
  return leader;
}

/**
 * The leader that can still commit something, for all that says who leads. Another server may be in a later term, but not a
 * majority of the leader's voters. A leader that is being removed leads until that is committed. There are several leaders if a
 * rule is broken, or if servers disagree about who the members are and form two clusters.
 */
export function actingLeaders(world: Pick<World, 'nodes'>, group: GroupId): ServerNode[] {
  const members = groupMembers(world, group);
  return leadersOf({ nodes: members }).filter(({ raft: { currentTerm, members: own } }) => {
    const later = members.filter(({ raft }) => raft.currentTerm > currentTerm).map(({ id }) => id);
    return !votingLists(own).some((voters) => hasMajority([voters], (id) => later.includes(id)));
  });
}

/**
 * The configuration that a group's leader uses. Without a leader that can still commit, that of the running server with the newest log: what
 * only a crashed server has may never be committed.
 */
export function membersInUse(world: Pick<World, 'nodes'>, group: GroupId): Members {
  return serverAhead(world, group)?.raft.members ?? { voters: [], index: -1 };
}

/** The server whose configuration is in use. */
function serverAhead(world: Pick<World, 'nodes'>, group: GroupId): ServerNode | undefined {
  const [leader] = actingLeaders(world, group);
  if (leader) return leader;
  const all = groupMembers(world, group);
  const running = all.filter(({ health }) => health !== 'down');
  const known = running.length > 0 ? running : all;
  return known.find(({ raft }) => !known.some((other) => isNewer(other.raft.log, raft.log)));
}

/** The voters of a group: one list, or two during joint consensus. A recording may not say who they are: then all servers are. */
export function listsOf(world: Pick<World, 'nodes'>, group: GroupId = CLUSTER): VotingLists {
  const members = membersInUse(world, group);
  return everyVoter(members).length === 0 ? [groupMembers(world, group).map(({ id }) => id)] : votingLists(members);
}

/** Do these servers have every majority that it takes? */
export function isEnough(lists: VotingLists, servers: readonly ServerNode[]): boolean {
  return hasMajority(lists, (id) => servers.some((server) => server.id === id));
}

/** Whether enough of a group's voters are running to elect a leader, if they reach each other. */
export function hasRunningMajority(world: Pick<World, 'nodes'>, group: GroupId): boolean {
  return isEnough(
    listsOf(world, group),
    groupMembers(world, group).filter(({ health }) => health === 'up'),
  );
}

/** What the others take for the configuration while one server's last change hasn't reached any of them; otherwise none. */
function membersOfOthers(all: readonly ServerNode[], ahead: ServerNode): Members[] {
  const { members, commitIndex } = ahead.raft;
  if (members.index <= commitIndex) return [];
  const others = all.flatMap((one) => (one === ahead || one.health === 'down' ? [] : [one.raft.members]));
  const [newest] = others.toSorted((a, b) => b.index - a.index);
  return newest && newest.index < members.index ? [newest] : [];
}

/** What each server of a group is in it. Where servers disagree about the members, one belongs to the group if a leader or all others say so. */
export function partsOf(world: Pick<World, 'nodes'>, group: GroupId): ReadonlyMap<NodeId, Part> {
  const all = groupMembers(world, group);
  const [ahead = serverAhead(world, group), ...rivals] = actingLeaders(world, group);
  const others = ahead && rivals.length === 0 ? membersOfOthers(all, ahead) : rivals.map(({ raft }) => raft.members);
  const configurations = [membersInUse(world, group), ...others];
  return new Map(
    all.map(({ id }) => {
      const parts = configurations.map((members) => partOf(members, id));
      return [id, parts.find((part) => part !== 'none') ?? 'none'];
    }),
  );
}

/** The servers that belong to the cluster now, learners included. A recording may not say who they are: then all do. */
export function clusterMembers(world: Pick<World, 'nodes'>): ServerNode[] {
  const servers = groupMembers(world, CLUSTER);
  const parts = partsOf(world, CLUSTER);
  const members = servers.filter(({ id }) => parts.get(id) !== 'none');
  return members.length === 0 ? servers : members;
}

/** The servers of a group, in order. */
export function groupMembers(world: Pick<World, 'nodes'>, group: GroupId): ServerNode[] {
  return serversOf(world).filter((server) => server.group === group);
}

/**
 * The machine of a group as far as its log has been carried out by anybody. Servers that crash forget it, but what is in their
 * logs still holds: a group whose servers are all down owns what it owned.
 */
export function groupMachine(world: Pick<World, 'nodes' | 'ghost'>, group: GroupId): MachineState | undefined {
  const { store, groups, services } = world.ghost;
  if (services) return services.machines[group] ?? newestMachine(world, group);
  const furthest = store.furthest[group];
  if (furthest) return furthest.machine;
  const history = groups[group];
  const applied = Math.max(0, ...groupMembers(world, group).map(({ raft }) => raft.lastApplied));
  return history && history.committed.size > applied ? history.machine : newestMachine(world, group);
}

/**
 * The configurations that there have been so far, oldest first; there is always one. Where clerks hand shards over only the one in
 * force is kept.
 */
export function configsOf(world: Pick<World, 'nodes' | 'ghost' | 'setup'>): readonly ShardConfig[] {
  const { shards } = world.setup;
  const machine = groupMachine(world, CONTROLLER_GROUP);
  if (machine?.kind === 'shardController') return machine.configs;
  return [machine?.kind === 'kv' ? readConfig(machine.data[CONFIG_KEY] ?? null, shards) : firstConfig(shards)];
}

/** Where clerks hand shards over: the configuration that is announced and not in force yet; null: there is none. */
export function announcedConfig(world: Pick<World, 'nodes' | 'ghost' | 'setup'>): ShardConfig | null {
  const store = groupMachine(world, CONTROLLER_GROUP);
  const next = store?.kind === 'kv' ? store.data[NEXT_KEY] : undefined;
  if (next === undefined) return null;
  const announced = readConfig(next, world.setup.shards);
  return announced.num > newestConfig(world).num ? announced : null;
}

/**
 * The configuration that a group has come to. Where clerks hand shards over it knows none: then the one that is being gone over to,
 * or the one in force.
 */
export function groupConfig(world: Pick<World, 'nodes' | 'ghost' | 'setup'>, machine: ShardKvState): ShardConfig {
  return machine.nums ? comingConfig(world) : machine.config;
}

/** The configuration that a further change would follow: the one that is announced, or the newest. */
export function comingConfig(world: Pick<World, 'nodes' | 'ghost' | 'setup'>): ShardConfig {
  return announcedConfig(world) ?? newestConfig(world);
}

/** The newest configuration; where clerks hand shards over, the one in force. */
export function newestConfig(world: Pick<World, 'nodes' | 'ghost' | 'setup'>): ShardConfig {
  return configsOf(world).at(-1) as ShardConfig;
}
