// Reads and replaces a command's selectors, such as `leader` or `$old`.

import type { NodeId } from '../base/ids.ts';
import type { Command, Selector, SelectorList } from './command.ts';

/** Returns the single process that a command targeted; null if there are several or none. `nodes` are the affected processes. */
export function singleTarget({ type }: Command, nodes: readonly NodeId[]): NodeId | null {
  const [first = null, next = null] = nodes;
  if (type === 'transfer') return next; // the first node is the old leader
  return nodes.length === 1 ? first : null;
}

/** Returns the command with process ids in place of `$variables`, so that it makes sense without the script. */
export function resolveVariables(
  command: Command,
  names: Readonly<Record<string, number | readonly NodeId[]>>,
): Command {
  const resolve = (one: unknown): readonly unknown[] => {
    const name = typeof one === 'object' && one !== null && 'name' in one ? names[String(one.name)] : undefined;
    return typeof name === 'object' && name.length > 0 ? name.map((id) => ({ kind: 'id', id })) : [one];
  };
  const fields = Object.entries(command).map(([field, value]) => [
    field,
    Array.isArray(value)
      ? value.flatMap((one) => (Array.isArray(one) ? [one.flatMap(resolve)] : resolve(one)))
      : resolve(value)[0],
  ]);
  return Object.fromEntries(fields);
}

/** Returns the command with these processes as its targets. */
export function withTargets(command: Command, ids: readonly NodeId[]): Command {
  const nodes = ids.map((id): Selector => ({ kind: 'id', id }));
  const [first] = nodes;
  if (command.type === 'transfer' && first) return { ...command, to: first };
  return 'nodes' in command && command.nodes ? ({ ...command, nodes } as Command) : command;
}

const ONE_PROCESS: readonly Selector['kind'][] = [
  'id',
  'name',
  'leader',
  'old leader',
  'new leader',
  'coordinator',
  'store',
];

/** Whether a selection can never have more than one process. A variable counts as one. */
export function isOneProcess([only, other]: SelectorList): boolean {
  if (!only || other) return false;
  if (only.kind === 'any') return only.count === 1;
  return 'of' in only ? isOneProcess([only.of]) : ONE_PROCESS.includes(only.kind);
}

export const hasRest = (selection: SelectorList): boolean => selection.some(({ kind }) => kind === 'rest');

/** Returns the word that a selector narrows or draws from: `followers` for `any 2 followers of 101`. */
export const baseSelector = (selector: Selector): Selector => ('of' in selector ? baseSelector(selector.of) : selector);

/** A variable may hold clients. So may `all`, where only clients can stand. */
export function mayBeClient(selector: Selector): boolean {
  const base = baseSelector(selector);
  return base.kind === 'id' ? /^c\d/.test(base.id) : ['clerks', 'name', 'all'].includes(base.kind);
}

/** Whether a selector is `majority` or `minority`, of all servers or of one group. */
export function isShare(selector: Selector): boolean {
  const { kind } = selector.kind === 'of' ? selector.of : selector;
  return kind === 'majority' || kind === 'minority';
}

/** Whether a selector chooses at random in a command. */
export const isDraw = (selector: Selector): boolean =>
  selector.kind === 'any' || isShare(selector) || ('of' in selector && isDraw(selector.of));

export type CutCommand = Extract<Command, { readonly type: 'cut' | 'mend' }>;

/** A command's selections, and a function that rebuilds the command with others. */
export interface CommandSelections {
  readonly all: readonly SelectorList[];
  readonly put: (all: readonly SelectorList[]) => Command;
}

export function commandSelections(command: Command): CommandSelections {
  if (command.type === 'partition') return { all: command.sides, put: (sides) => ({ ...command, sides }) };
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

export const listIds = (side: SelectorList): string[] =>
  side.filter((selector) => selector.kind === 'id').map(({ id }) => id);

/** Returns an id that two sides of a partition name, or null. */
export function findIdOnTwoSides(sides: readonly SelectorList[]): string | null {
  const placed = new Set<string>();
  for (const ids of sides.map(listIds)) {
    const repeated = ids.find((id) => placed.has(id));
    if (repeated) return repeated;
    for (const id of ids) placed.add(id);
  }
  return null;
}
