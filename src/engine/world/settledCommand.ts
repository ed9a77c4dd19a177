// Makes a command independent of its place in a script, which random selectors, variables and a value's `*` are not.
import type { NodeId, Tick } from '../../model/base/ids.ts';
import {
  type Command,
  expandWildcard,
  type Selector,
  type SelectorList,
  valueOfCall,
} from '../../model/scenario/command.ts';
import type { World } from '../../model/world.ts';
import { selectorScopeOf } from './measure.ts';
import { resolvePartitionSides, resolveSelection } from './selectors.ts';

export function dependsOnPlace(selector: Selector): boolean {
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
  const scope = selectorScopeOf(before, `${now}.${before.after}`);
  const step = before.step + 1;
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
    if (!command.sides.flat().some(isNamed)) return command;
    // A side that matches nobody changes nothing, and the language can't write it.
    const sides = resolvePartitionSides(scope, command.sides).filter((side) => side.length > 0);
    // Without any side, every server is alone. A side of one server has the same effect.
    const anyServer = resolveSelection(scope, [{ kind: 'rest' }]).slice(0, 1);
    return { ...command, sides: (sides.length > 0 ? sides : [anyServer]).map(named) };
  }
  if (command.type === 'replace')
    return { ...command, nodes: list(command.nodes), by: list(command.by, command.nodes) };
  if (command.type === 'transfer') return { ...command, to: one(command.to) };
  if (command.type === 'workload') return { ...command, clerks: list(command.clerks) };
  if ('from' in command) return { ...command, from: list(command.from), to: list(command.to) };
  if ('message' in command && typeof command.message !== 'string') {
    const { next, from, to } = command.message;
    return { ...command, message: { next, from: list(from), to: list(to, from) } };
  }
  return 'nodes' in command && command.nodes ? { ...command, nodes: list(command.nodes) } : command;
}
