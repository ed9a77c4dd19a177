// Reads `any` and `majority` in a check as counts. A check never draws, so that chance doesn't decide its result.
import type { Selector, SelectorList } from './command.ts';
import { isDraw, isShare } from './commandTargets.ts';
import type { Condition } from './scenario.ts';

/** A check that must be true for at least `least` of the processes in `among`, and for all of `fixed`. */
export interface CountedCheck {
  readonly least: number | 'majority';
  readonly among: Selector;
  readonly fixed: SelectorList;
  /** Returns the same check about one other selector. */
  readonly about: (selector: Selector) => Condition;
}

type Subject = Pick<CountedCheck, 'about'> & { readonly selection: SelectorList };

/** Returns the processes that a condition judges one by one, or null if it has none. */
function findSubject(condition: Condition): Subject | null {
  switch (condition.kind) {
    case 'value':
      return { selection: condition.nodes, about: (node) => ({ ...condition, nodes: [node] }) };
    case 'answered':
      return { selection: condition.clerks ?? [], about: (clerk) => ({ ...condition, clerks: [clerk] }) };
    case 'answer':
      return { selection: [condition.clerk], about: (clerk) => ({ ...condition, clerk }) };
    case 'field':
    case 'view':
      return { selection: [condition.node], about: (node) => ({ ...condition, node }) };
    case 'amounts':
      return findComparedServers(condition);
    default:
      return null;
  }
}

/** Only a field that is the whole left side is compared server by server. */
function findComparedServers(comparison: Extract<Condition, { kind: 'amounts' }>): Subject | null {
  const [first, second] = comparison.left;
  if (first?.factor !== 1 || second) return null;
  const { quantity } = first;
  if (quantity.kind !== 'field' && quantity.kind !== 'progress') return null;
  const compare = (change: object): Condition => ({
    ...comparison,
    left: [{ factor: 1, quantity: { ...quantity, ...change } }],
  });
  // A leader has no `matchIndex` for itself, so its peers can't be counted as a majority.
  return quantity.kind === 'progress' && quantity.peer.kind === 'any'
    ? { selection: [quantity.peer], about: (peer) => compare({ peer }) }
    : { selection: [quantity.node], about: (node) => compare({ node }) };
}

/** Returns what a condition counts, or null if it has no such reading. */
export function readCountedCheck(condition: Condition): CountedCheck | null {
  const subject = findSubject(condition);
  const draw = subject?.selection.find(isDraw);
  if (!subject || !draw) return null;
  const { about } = subject;
  const fixed = subject.selection.filter((selector) => selector !== draw);
  if (fixed.some(isDraw)) return null;
  if (draw.kind === 'any') return isDraw(draw.of) ? null : { least: draw.count, among: draw.of, fixed, about };
  const voters: Selector = { kind: 'voters' };
  if (draw.kind === 'majority') return { least: 'majority', among: voters, fixed, about };
  const isOfGroup = draw.kind === 'of' && draw.of.kind === 'majority';
  return isOfGroup ? { least: 'majority', among: { ...draw, of: voters }, fixed, about } : null;
}

/** Returns the selectors in a syntax tree that draw at random, outermost first. */
export function listDraws(tree: unknown): Selector[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const { kind, nodes } = tree as { kind?: string; nodes?: SelectorList };
  // How many are drawn doesn't depend on the draw.
  const hasFixedSize = (one: Selector): boolean => isShare(one) || (one.kind === 'any' && !isDraw(one.of));
  if (kind === 'count' && nodes?.length === 1 && nodes.every(hasFixedSize)) return [];
  const inner = Object.values(tree).flatMap(listDraws);
  return kind === 'any' || kind === 'majority' || kind === 'minority' ? [tree as Selector, ...inner] : inner;
}

/** Returns the selectors of a condition that would have to draw, because they can't be read as a count. */
export function listUncountedDraws(condition: Condition): Selector[] {
  if (condition.kind === 'not') return listUncountedDraws(condition.condition);
  const counted = readCountedCheck(condition);
  return listDraws(counted ? counted.about(counted.among) : condition);
}
