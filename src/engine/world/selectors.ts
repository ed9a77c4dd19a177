// Resolves selectors in the simulation's world, at the moment when a command runs.

import type { NodeId } from '../../model/base/ids.ts';
import { membersInUse } from '../../model/raft/group.ts';
import { findNewLeader, findOldLeader } from '../../model/raft/oldLeader.ts';
import type { Selector, SelectorList } from '../../model/scenario/command.ts';
import { knownNodes } from '../../model/scenario/hiddenSpares.ts';
import type { OldLeader } from '../../model/scenario/oldLeader.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { Node, ServerNode } from '../../model/world.ts';
import { rand } from '../base/rand.ts';
import { lastIndex } from '../raft/log.ts';
import type { Draws } from './draws.ts';
import {
  completeSides,
  type DrawSome,
  type SelectorView,
  selectEnds,
  selectIds,
  selectList,
  selectSides,
} from './selectorResolver.ts';

/** The state that selectors are resolved against. */
export interface SelectorScope {
  readonly nodes: readonly Node[];
  readonly setup: Setup;
  readonly draws: Draws;
  readonly isTakingOut: boolean;
  readonly unplugged: readonly NodeId[];
  readonly names: Readonly<Record<string, number | readonly NodeId[]>>;
  readonly oldLeaders: readonly OldLeader[];
}

/** Returns the leader with the highest term, or null. Crashed and disconnected servers don't count. */
export function findLeaderNode(nodes: readonly Node[], unplugged: readonly NodeId[] = []): ServerNode | null {
  let leader: ServerNode | null = null;
  for (const node of nodes) {
    if (node.kind !== 'server' || node.health === 'down' || node.raft.role.kind !== 'leader') continue;
    if (unplugged.includes(node.id)) continue;
    if (!leader || node.raft.currentTerm > leader.raft.currentTerm) leader = node;
  }
  return leader;
}

/**
 * Picks `count` ids at random, keeping their order. Each id has its own rank, so leaving one out doesn't reorder the
 * others.
 */
function drawSome({ setup, draws }: SelectorScope, ...[ids, count, salt, reluctance]: Parameters<DrawSome>): NodeId[] {
  if (count === 0 || count >= ids.length) return ids.slice(0, count);
  const ranked = ids
    .map((id) => ({ id, rank: rand(setup.seed, 'any', `${draws.now}.${draws.ordinal(`${salt} ${id}`)}`, salt, id) }))
    .sort((a, b) => (reluctance ? reluctance(a.id) - reluctance(b.id) : 0) || a.rank - b.rank || (a.id < b.id ? -1 : 1))
    .map(({ id }) => id);
  return ids.filter((id) => ranked.indexOf(id) < count);
}

const viewOf = (scope: SelectorScope): SelectorView<ServerNode> => ({
  nodes: scope.nodes,
  servers: knownNodes(scope).filter((node) => node.kind === 'server'),
  unplugged: scope.unplugged,
  names: scope.names,
  leaderAmong: (servers) => findLeaderNode(servers, scope.unplugged),
  oldLeaderAmong: (servers) => servers.find(({ id }) => id === findOldLeader(scope.oldLeaders, servers)?.id) ?? null,
  newLeaderAmong: (servers) => findNewLeader(scope.oldLeaders, servers, scope.unplugged),
  leads: ({ raft }) => raft.role.kind === 'leader',
  membersOf: ({ group }) => membersInUse(scope, group),
  lastIndexOf: ({ raft }) => lastIndex(raft.log),
  drawSome: (...draw) => drawSome(scope, ...draw),
  isTakingOut: scope.isTakingOut,
});

export const resolveSelector = (scope: SelectorScope, selector: Selector, taken?: readonly NodeId[]): NodeId[] =>
  selectIds(viewOf(scope), selector, taken);

export const resolveSelection = (scope: SelectorScope, selection: SelectorList, taken?: readonly NodeId[]): NodeId[] =>
  selectList(viewOf(scope), selection, taken);

/** Resolves the senders or the receivers of messages. There, `all` includes the clients. */
export const resolveLinkEnd = (scope: SelectorScope, selection: SelectorList, taken?: readonly NodeId[]): NodeId[] =>
  selectList({ ...viewOf(scope), isLinkEnd: true }, selection, taken);

export const resolveLinkEnds = (
  scope: SelectorScope,
  { from, to }: { readonly from: SelectorList; readonly to: SelectorList },
): [from: NodeId[], to: NodeId[]] => selectEnds(viewOf(scope), from, to);

export const resolveWrittenSides = (scope: SelectorScope, sides: readonly SelectorList[]): NodeId[][] =>
  selectSides(viewOf(scope), sides);

/** Returns the sides that a partition makes: the written ones, and one more if processes are left. */
export const resolvePartitionSides = (scope: SelectorScope, sides: readonly SelectorList[]): NodeId[][] =>
  completeSides(viewOf(scope), resolveWrittenSides(scope, sides));
