// Decides whether one execution of a line gets a remark. A line gets at most one.
import type { NodeId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { hasRunningMajority, isRemovedAndDown } from '../../model/raft/group.ts';
import type { Command, Selector, SelectorList } from '../../model/scenario/command.ts';
import {
  type CutCommand,
  commandSelections,
  hasRest,
  isOneProcess,
  standsForRest,
} from '../../model/scenario/commandTargets.ts';
import { knownNodes } from '../../model/scenario/hiddenSpares.ts';
import type { Remark } from '../../model/scenario/lineRemark.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { cutLinkIds, hasCuts, type Node, nodeOf, type World } from '../../model/world.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { printSelection } from '../../scenario/printValues.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolvePartitionSides, resolveSelection, type SelectorScope } from '../world/selectors.ts';
import { dependsOnPlace, named } from '../world/settledCommand.ts';

type Performed = EventOf<'CommandPerformed'>;

const REST: SelectorList = [{ kind: 'rest' }];

/** Returns the scope in which the step after `before` has resolved its selectors, so that random ones draw the same. */
const scopeAt = (before: World, now: number): SelectorScope => selectorScopeOf(before, `${now}.${before.after}`);

/** `command` is the one that was written. The event's has ids in place of variables. */
export function judgeCommand(command: Command, event: Performed, before: World): Remark | null {
  const scope = scopeAt(before, event.at);
  const { all, put } = commandSelections(command);
  for (const [i, selection] of all.entries()) {
    const remark = judgeSelection(selection, event.nodes, scope, (others) => printCommand(put(all.with(i, others))));
    if (remark) return remark;
  }
  switch (command.type) {
    case 'partition':
      return isHeal(command.sides, before) ? null : judgePartition(command.sides, event, scope);
    case 'cut':
      return judgeCut(command, scope, before);
    case 'restart':
    case 'connect':
      return judgeUndo(command.type, command.nodes, event.nodes, before);
    case 'recover':
      return judgeRecovery(command.nodes, before, event.at);
    default:
      return null;
  }
}

export function judgeLet(name: string, selection: SelectorList, before: World, now: number): Remark | null {
  const scope = scopeAt(before, now);
  const stored = resolveSelection(scope, selection);
  return judgeSelection(selection, stored, scope, (others) => `let ${name} = ${printSelection(others)}`);
}

/** Finds a word that selects all that the others do, and further processes among those that the line has `affected`. */
function judgeSelection(
  selection: SelectorList,
  affected: readonly NodeId[],
  scope: SelectorScope,
  printWith: (others: SelectorList) => string,
): Remark | null {
  if (selection.length < 2) return null;
  for (const word of selection) {
    if (word.kind === 'id' || word.kind === 'rest' || dependsOnPlace(word)) continue;
    const others = selection.filter((selector) => selector !== word);
    const wide = resolveSelection(scope, [word]);
    const narrow = resolveSelection(scope, others);
    // `leader, followers` has no leader at times, and then means what it says.
    const isContained = (narrow.length > 0 || word.kind === 'all') && narrow.every((id) => wide.includes(id));
    const nodes = wide.filter((id) => affected.includes(id) && !narrow.includes(id));
    if (!isContained || nodes.length === 0) continue;
    const instead = printWith(others);
    return { code: 'wider-word', word: printSelection([word]), others: printSelection(others), nodes, instead };
  }
  return null;
}

/** Whether a partition ends earlier cuts by putting `servers` or `all` on its only side, as one of MIT's tests does. */
const isHeal = ([only, other]: readonly SelectorList[], before: World): boolean =>
  !other && hasCuts(before) && (only ?? []).some(({ kind }) => kind === 'servers' || kind === 'all');

const printPartition = (...sides: SelectorList[]): string => printCommand({ type: 'partition', sides });

function judgePartition(sides: readonly SelectorList[], { caveat }: Performed, scope: SelectorScope): Remark | null {
  if (caveat?.kind === 'no-cut') return judgeWholeNetwork(sides, scope);
  const known = knownNodes(scope);
  const nodes = caveat?.kind === 'no-side' ? caveat.nodes.filter((id) => known.some((node) => node.id === id)) : [];
  if (nodes.length < 2) return null;
  const [from, to] = sides;
  // Two clients have no link.
  const placed = resolveSelection(scope, sides.flat());
  const areClients = known.every(({ id, kind }) => kind === 'clerk' || !placed.includes(id));
  const isLink = from && to && sides.length === 2 && sides.every(isOneProcess) && !areClients;
  const kept = sides.length > 1 && standsForRest(sides.at(-1) ?? []) ? sides.slice(0, -1) : sides;
  const cut = isLink ? printCommand({ type: 'cut', from, to, both: true }) : null;
  return { code: 'no-side', nodes, cut, instead: printPartition(...kept, REST) };
}

/** Explains a partition that cuts nothing. */
function judgeWholeNetwork(sides: readonly SelectorList[], scope: SelectorScope): Remark {
  const resolved = resolvePartitionSides(scope, sides);
  const empty = sides.find((side, i) => resolved[i]?.length === 0 && resolveSelection(scope, side).length === 0);
  const whole = sides.find((_, i) => resolved[i]?.length !== 0) ?? [];
  const half = whole.every(({ kind }) => kind === 'id') ? Math.floor(whole.length / 2) : 0;
  const instead = empty?.some(({ kind }) => kind === 'leader')
    ? `await leader; ${printPartition(...sides)}`
    : half > 0
      ? printPartition(whole.slice(0, half), whole.slice(half))
      : printPartition([{ kind: 'minority' }], REST);
  return { code: 'no-cut', emptySide: empty ? printSelection(empty) : null, instead };
}

function judgeCut(command: CutCommand, scope: SelectorScope, before: World): Remark | null {
  const { from, to, both } = command;
  if (hasRest(from) === hasRest(to)) return null;
  const side = hasRest(from) ? to : from;
  const nodes = resolveSelection(scope, side);
  const included = resolveSelection(scope, REST);
  if (nodes.length < 2 || !nodes.some((id) => included.includes(id))) return null;
  const others = named(included.filter((id) => !nodes.includes(id)));
  if (others.length === 0) return null; // It names all servers, so it can only be meant to cut them apart.
  const byName = hasRest(from) ? { ...command, from: others } : { ...command, to: others };
  // A partition would end the earlier cuts.
  const instead = both && cutLinkIds(before).length === 0 ? printPartition(side, REST) : printCommand(byName);
  return { code: 'cut-apart', nodes, instead };
}

/** Whether a selector says which servers it wants, by their names or their health, and not just by their role. */
const isDeliberate = (selector: Selector): boolean =>
  'of' in selector
    ? isDeliberate(selector.of)
    : ['id', 'name', 'up', 'down', 'connected', 'disconnected'].includes(selector.kind);

const groupOf = (node: Node): number | null => (node.kind === 'server' ? node.group : null);

function judgeUndo(
  type: 'restart' | 'connect',
  selection: SelectorList,
  nodes: readonly NodeId[],
  before: World,
): Remark | null {
  if (selection.some(isDeliberate)) return null;
  const isRestart = type === 'restart';
  const hasFault = ({ id, health }: Node): boolean => (isRestart ? health !== 'up' : before.unplugged.includes(id));
  const met = before.nodes.filter(({ id }) => nodes.includes(id));
  if (met.some(hasFault)) return null;
  const isAlike = (node: Node): boolean =>
    met.some((other) => other.kind === node.kind && groupOf(other) === groupOf(node));
  const isMissed = (node: Node): boolean =>
    !isRestart || (node.health === 'down' && !(node.kind === 'server' && isRemovedAndDown(before, node)));
  const faulty = before.nodes
    .filter((node) => (node.kind === 'server' || node.kind === 'worker') && hasFault(node))
    .filter((node) => isAlike(node) && isMissed(node))
    .map(({ id }) => id);
  if (faulty.length === 0) return null;
  const word: SelectorList = [{ kind: isRestart ? 'down' : 'disconnected' }];
  const isExact = resolveSelection(selectorScopeOf(before), word).length === faulty.length;
  const instead = printCommand({ type, nodes: isExact ? word : named(faulty) });
  return { code: isRestart ? 'still-down' : 'still-disconnected', nodes, faulty, instead };
}

/** This also holds for a `recover` that was refused, because the refusal doesn't mention `restart`. */
export function judgeRecovery(selection: SelectorList, before: World, now: number): Remark | null {
  const survivors = resolveSelection(scopeAt(before, now), selection);
  const nodes = survivors.filter((id) => nodeOf(before, id)?.health === 'down');
  if (nodes.length === 0 || !hasRunningMajority(before, MAIN_GROUP)) return null;
  return { code: 'needless-recovery', nodes, instead: printCommand({ type: 'restart', nodes: named(nodes) }) };
}
