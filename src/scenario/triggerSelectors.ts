// Reads `any` in a breakpoint, where it stops for each process of which the condition becomes true.
import type { Trigger } from '../model/scenario/breakpoint.ts';
import type { Selector } from '../model/scenario/command.ts';
import { listDraws, listUncountedDraws } from '../model/scenario/countedCheck.ts';
import { processesOf } from '../model/scenario/processes.ts';
import type { Condition } from '../model/scenario/scenario.ts';
import type { Setup } from '../model/scenario/setup.ts';

/** Returns the selectors of a trigger that would draw again at every step. */
export function listTriggerDraws(trigger: Trigger): Selector[] {
  if (trigger.kind === 'condition') return listUncountedDraws(trigger.condition);
  if (trigger.kind === 'not') return listTriggerDraws(trigger.part);
  return 'parts' in trigger ? trigger.parts.flatMap(listTriggerDraws) : listDraws(trigger);
}

/** A script's `leader` is the one with the highest term, so it would miss all that a replaced leader does. */
export function withEveryLeader(selector: Selector): Selector {
  if (selector.kind === 'leader') return { kind: 'leaders' };
  return 'of' in selector ? { ...selector, of: withEveryLeader(selector.of) } : selector;
}

/** Returns the trigger of a condition. `any follower.commitIndex >= 2` stops for each follower of which it becomes true. */
export function conditionTrigger(condition: Condition, setup: Setup): Trigger {
  if (condition.kind === 'not') return { kind: 'not', part: conditionTrigger(condition.condition, setup) };
  const [any] = listDraws(condition);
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
