// Makes a command independent of its place in a script, which random selectors, variables and a value's `*` are not.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import {
  type Command,
  expandWildcard,
  type Selector,
  type SelectorList,
  valueOfCall,
} from '../../model/scenario/command.ts';
import { findIdOnTwoSides } from '../../model/scenario/commandTargets.ts';
import { withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import type { World } from '../../model/world.ts';
import { drawsAfter } from './draws.ts';
import { selectorScopeOf } from './measure.ts';
import { resolveLinkEnd, resolveLinkEnds, resolvePartitionSides, resolveSelection } from './selectors.ts';

function dependsOnPlace(selector: Selector): boolean {
  if (['any', 'majority', 'minority', 'name'].includes(selector.kind)) return true;
  return (
    'of' in selector && (('index' in selector && typeof selector.index === 'string') || dependsOnPlace(selector.of))
  );
}

export const named = (ids: readonly NodeId[]): SelectorList => ids.map((id) => ({ kind: 'id', id }));

/**
 * Returns a command that does what `command` does as the next step after `before`, at time `now`. `alsoNames` chooses further
 * selectors to replace by their processes.
 */
export function settledCommand(
  command: Command,
  before: World,
  now: Tick,
  alsoNames: (selector: Selector) => boolean = () => false,
): Command {
  const isNamed = (selector: Selector): boolean => dependsOnPlace(selector) || alsoNames(selector);
  const scope = selectorScopeOf(before, drawsAfter(before, now), command);
  const step = before.step + 1;
  const settle = (selection: SelectorList, ids: readonly NodeId[]): SelectorList =>
    selection.some(isNamed) ? named(ids) : selection;
  const list = (selection: SelectorList, others: SelectorList = []): SelectorList =>
    selection.some(isNamed) ? named(resolveSelection(scope, selection, resolveSelection(scope, others))) : selection;
  const one = (selector: Selector): Selector => list([selector])[0] ?? selector;

  if (command.type === 'call') {
    const { clerk, via, first, call } = command;
    const targets = { clerk: one(clerk), via: via && one(via), ...(first && { first: one(first) }) };
    if (!('key' in call)) return { ...command, ...targets };
    const version = typeof call.version === 'string' && { version: Number(scope.names[call.version]) };
    return { ...command, ...targets, call: { ...call, ...version, value: valueOfCall(call, step) } };
  }
  if (command.type === 'start')
    return { ...command, nodes: list(command.nodes), value: expandWildcard(command.value, step) };
  if (command.type === 'partition') {
    // An event has ids in place of variables, so it can name a server twice, which no line may.
    if (!command.sides.flat().some(isNamed) && findIdOnTwoSides(command.sides) === null) return command;
    // A side that matches nobody changes nothing, and the language can't write it.
    const sides = resolvePartitionSides(scope, command.sides).filter((side) => side.length > 0);
    // Hidden spares join the last side by themselves.
    const known = withoutHiddenSpares(before, sides.at(-1) ?? [], (id) => id);
    return { ...command, sides: (known.length > 0 ? [...sides.slice(0, -1), known] : sides).map(named) };
  }
  if (command.type === 'replace')
    return { ...command, nodes: list(command.nodes), by: list(command.by, command.nodes) };
  if (command.type === 'transfer') return { ...command, to: one(command.to) };
  if (command.type === 'workload') return { ...command, clerks: list(command.clerks) };
  if ('from' in command) {
    const [from, to] = resolveLinkEnds(scope, command);
    return { ...command, from: settle(command.from, from), to: settle(command.to, to) };
  }
  if ('message' in command && typeof command.message !== 'string') {
    const { next, from, to } = command.message;
    const senders = resolveLinkEnd(scope, from);
    const receivers = resolveLinkEnd(scope, to, senders);
    return { ...command, message: { next, from: settle(from, senders), to: settle(to, receivers) } };
  }
  return 'nodes' in command && command.nodes ? { ...command, nodes: list(command.nodes) } : command;
}
