// Resolves a scenario's selectors in a user's cluster, using only what is visible from outside.

import {
  type SelectableNode,
  type SelectorView,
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
    leads,
    membersOf: () => ({ voters: cluster.servers }),
    lastIndexOf: () => 0,
    drawSome: (ids, count) => pickRandom(ids, count, cluster.draw),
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

/** Resolves the two ends of a link or a request. `rest` means the servers that the command doesn't name otherwise. */
function selectEnds(view: SelectorView<SelectableNode>, ends: readonly SelectorList[]): NodeId[][] {
  const isRest = ({ kind }: Selector) => kind === 'rest';
  const named = ends.map((end) =>
    selectList(
      view,
      end.filter((one) => !isRest(one)),
    ),
  );
  return named.map((ids, i) => [...ids, ...selectList(view, ends[i]?.filter(isRest) ?? [], named.flat())]);
}

/** Replaces a command's selectors with ids. Returns null if a selection matches no process. */
export function resolveCommandSelectors(cluster: ClusterView, command: Command): Command | null {
  const { all, put } = selectionsOfCommand(command);
  // Faults never hit clients, so `all` means the servers there.
  const view = viewOf(cluster, command.type === 'call' ? cluster.clients : []);
  const found = command.type === 'partition' ? selectSides(view, all) : selectEnds(view, all);
  return found.some((ids) => ids.length === 0) ? null : put(found.map((ids) => ids.map(idSelector)));
}
