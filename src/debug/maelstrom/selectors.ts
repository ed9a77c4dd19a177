// Resolves a scenario's selectors in a user's cluster, using only what is visible from outside.

import {
  completeSides,
  type SelectableNode,
  type SelectorView,
  selectEnds,
  selectIds,
  selectList,
  selectSides,
} from '../../engine/world/selectorResolver.ts';
import type { NodeId } from '../../model/base/ids.ts';
import type { Command, Selector, SelectorList } from '../../model/scenario/command.ts';
import { type CommandSelections, commandSelections } from '../../model/scenario/commandTargets.ts';

/** The visible state of a cluster at one moment. Processes have their scenario ids. */
export interface ClusterView {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly up: readonly NodeId[];
  readonly leader: NodeId | null;
  /** The server that led when a command last hit the leader. */
  readonly oldLeader: NodeId | null;
  /** Returns a new random number on each call. */
  readonly draw: () => number;
}

export const idSelector = (id: NodeId): Selector => ({ kind: 'id', id });

export const idsInSelection = (selection: SelectorList): NodeId[] =>
  selection.flatMap((one) => (one.kind === 'id' ? one.id : []));

/** Picks `count` different items at random. */
export function pickRandom<T>(all: readonly T[], count: number, draw: () => number): T[] {
  const left = [...all];
  return Array.from({ length: Math.min(count, all.length) }, () => left.splice(draw() % left.length, 1)[0] as T);
}

/** The kinds of selector that work on a user's cluster. */
export const SUPPORTED_SELECTORS: readonly Selector['kind'][] = [
  'id',
  'leader',
  'old leader',
  'new leader',
  'followers',
  'servers',
  'clerks',
  'all',
  'up',
  'down',
  'majority',
  'minority',
  'rest',
  'any',
];

/** Returns the resolver's view of the servers and of `clients`. Every server votes, and no log is visible. */
function viewOf(cluster: ClusterView, clients: readonly NodeId[]): SelectorView<SelectableNode> {
  const servers = cluster.servers.map(
    (id): SelectableNode => ({ id, kind: 'server', health: cluster.up.includes(id) ? 'up' : 'down' }),
  );
  const leads = ({ id }: SelectableNode) => id === cluster.leader;
  return {
    nodes: [...servers, ...clients.map((id): SelectableNode => ({ id, kind: 'clerk' }))],
    servers,
    unplugged: [],
    names: {},
    leaderAmong: (some) => some.find(leads) ?? null,
    oldLeaderAmong: (some) => some.find(({ id }) => id === cluster.oldLeader) ?? null,
    newLeaderAmong: (some) => some.find((server) => leads(server) && server.id !== cluster.oldLeader) ?? null,
    leads,
    membersOf: () => ({ voters: cluster.servers }),
    lastIndexOf: () => 0,
    drawSome(ids, count, _, reluctance) {
      const preferred = ids.filter((id) => !reluctance?.(id));
      return pickRandom(preferred.length >= count ? preferred : ids, count, cluster.draw);
    },
  };
}

export const selectInCluster = (cluster: ClusterView, selector: Selector): NodeId[] =>
  selectIds(viewOf(cluster, cluster.clients), selector);

/** Like `commandSelections`, but also with the client of a request, and the servers that it may ask. */
export function selectionsOfCommand(command: Command): CommandSelections {
  if (command.type === 'call') {
    const { clerk, via } = command;
    const put = ([clerks, servers]: readonly SelectorList[]) => ({
      ...command,
      clerk: clerks?.[0] ?? clerk,
      via: servers?.[0] ?? null,
    });
    return { all: [[clerk], via ? [via] : [{ kind: 'leader' }, { kind: 'up' }, { kind: 'servers' }]], put };
  }
  return commandSelections(command);
}

/** Replaces a command's selectors with ids. Returns null if a selection matches no process. */
export function resolveCommandSelectors(cluster: ClusterView, command: Command): Command | null {
  const { all, put } = selectionsOfCommand(command);
  // Faults never hit a client, or its links.
  const view = viewOf(cluster, command.type === 'call' ? cluster.clients : []);
  const found = selectAll(view, command, all);
  if (found.some((ids) => ids.length === 0)) return null;
  return put((command.type === 'partition' ? completeSides(view, found) : found).map((ids) => ids.map(idSelector)));
}

function selectAll(view: SelectorView<SelectableNode>, { type }: Command, all: readonly SelectorList[]): NodeId[][] {
  if (type === 'partition') return selectSides(view, all);
  const [from, to] = all;
  return from && to && type !== 'call'
    ? selectEnds(view, from, to)
    : all.map((selection) => selectList(view, selection));
}
