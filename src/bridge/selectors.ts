// Finds the processes that a scenario's selectors mean in somebody's cluster, by what can be seen from outside.
import type { Command, Selection, Selector } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import { majority } from '../model/quorum.ts';

/** A cluster at a moment, by the names that a scenario has for its processes. */
export interface Sight {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly up: readonly NodeId[];
  readonly leader: NodeId | null;
  /** Another number each time. */
  readonly draw: () => number;
}

export const byId = (id: NodeId): Selector => ({ kind: 'id', id });

export const idsIn = (selection: Selection): NodeId[] => selection.flatMap((one) => (one.kind === 'id' ? one.id : []));

/** So many of these, at random. */
export function some<T>(all: readonly T[], count: number, draw: () => number): T[] {
  const left = [...all];
  return Array.from({ length: Math.min(count, all.length) }, () => left.splice(draw() % left.length, 1)[0] as T);
}

/** The kinds of selector that `find` knows. `rest` depends on the command. */
export const VISIBLE_SELECTORS: readonly Selector['kind'][] = [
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

export function find(sight: Sight, selector: Selector): readonly NodeId[] {
  const { servers, up, leader, draw } = sight;
  switch (selector.kind) {
    case 'id':
      return [selector.id];
    case 'leader':
      return leader === null ? [] : [leader];
    case 'followers':
      return up.filter((id) => id !== leader);
    case 'servers':
    case 'all':
      return servers;
    case 'clerks':
      return sight.clients;
    case 'up':
      return up;
    case 'down':
      return servers.filter((id) => !up.includes(id));
    case 'majority':
      return some(servers, majority(servers.length), draw);
    case 'minority':
      return some(servers, servers.length - majority(servers.length), draw);
    case 'any':
      return some(find(sight, selector.of), selector.count, draw);
    default:
      return [];
  }
}

/** All selections of a command, and the command with others in their places. */
export function selectionsOf(command: Command): {
  readonly all: readonly Selection[];
  readonly put: (all: Selection[]) => Command;
} {
  if (command.type === 'partition') return { all: command.sides, put: (sides) => ({ ...command, sides }) };
  if (command.type === 'call') {
    const { clerk, via } = command;
    const put = ([clerks, servers]: Selection[]) => ({
      ...command,
      clerk: clerks?.[0] ?? clerk,
      via: servers?.[0] ?? null,
    });
    return { all: [[clerk], via ? [via] : [{ kind: 'leader' }, { kind: 'up' }, { kind: 'servers' }]], put };
  }
  if ('from' in command)
    return { all: [command.from, command.to], put: ([from = [], to = []]) => ({ ...command, from, to }) };
  if ('message' in command && typeof command.message !== 'string') {
    const { message } = command;
    return {
      all: [message.from, message.to],
      put: ([from = [], to = []]) => ({ ...command, message: { ...message, from, to } }),
    };
  }
  if ('nodes' in command && command.nodes)
    return { all: [command.nodes], put: ([nodes = []]) => ({ ...command, nodes }) };
  return { all: [], put: () => command };
}

/** The command with ids in place of its selectors; null: one of them finds nothing. */
export function resolved(sight: Sight, command: Command): Command | null {
  const { all, put } = selectionsOf(command);
  const found = all.map((selection) => selection.flatMap((selector) => find(sight, selector)));
  const rest = sight.servers.filter((id) => !found.flat().includes(id));
  const sets = found.map((ids, i) => new Set(all[i]?.some(({ kind }) => kind === 'rest') ? [...ids, ...rest] : ids));
  return sets.some(({ size }) => size === 0) ? null : put(sets.map((ids) => [...ids].map(byId)));
}
