// Keeps chance out of breakpoints. In a script, `any`, `majority` and `minority` draw processes at random. A breakpoint is checked
// at every step, so it would draw again each time.
import type { Trigger } from '../model/scenario/breakpoint.ts';
import type { Selector } from '../model/scenario/command.ts';
import { processesOf } from '../model/scenario/processes.ts';
import type { Condition, Quantity } from '../model/scenario/scenario.ts';
import type { Setup } from '../model/scenario/setup.ts';

const isShare = ({ kind }: Selector | Quantity): boolean => kind === 'majority' || kind === 'minority';

/** Returns the selectors in a syntax tree that draw at random, outermost first. */
export function randomSelectorsIn(tree: unknown): Selector[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const node = tree as Selector | Quantity;
  // A majority's size doesn't depend on the draw.
  if (node.kind === 'count' && node.nodes.length === 1 && node.nodes.every(isShare)) return [];
  const inner = Object.values(tree).flatMap(randomSelectorsIn);
  return node.kind === 'any' || isShare(node) ? [node as Selector, ...inner] : inner;
}

/** A script's `leader` is the one with the highest term, so it would miss all that a replaced leader does. */
export function withEveryLeader(selector: Selector): Selector {
  if (selector.kind === 'leader') return { kind: 'leaders' };
  return 'of' in selector ? { ...selector, of: withEveryLeader(selector.of) } : selector;
}

/** Returns the trigger of a condition. `any follower.commitIndex >= 2` stops for each follower of which it becomes true. */
export function conditionTrigger(condition: Condition, setup: Setup): Trigger {
  if (condition.kind === 'not') return { kind: 'not', part: conditionTrigger(condition.condition, setup) };
  const [any] = randomSelectorsIn(condition);
  if (any?.kind !== 'any' || any.count > 1) return { kind: 'condition', condition };
  const parts = processesOf(setup).map(({ id }): Trigger => {
    const ofOne = JSON.stringify(condition, (_, value) => (value === any ? { kind: 'id', id } : value));
    return {
      kind: 'and',
      parts: [
        { kind: 'among', id, nodes: withEveryLeader(any.of) },
        { kind: 'condition', condition: JSON.parse(ofOne) },
      ],
    };
  });
  return { kind: 'or', parts };
}
