// What went wrong in a scenario's script, or in code of the user's that it brought along.
import type { Coded, NoValues } from './coded.ts';
import type { Tick } from './ids.ts';
import type { Mismatch } from './mismatch.ts';
import type { RuleFailure } from './ownRule.ts';

/** `condition` is in the scenario language. */
export type ScriptProblem = Coded<{
  expect: { condition: string; mismatch: Mismatch };
  always: { condition: string; mismatch: Mismatch };
  await: { condition: string; within: Tick; mismatch: Mismatch | null };
  /** `within` is null when the line may not try again. */
  agree: { within: Tick | null; mismatch: Mismatch };
  /** Not exactly one choice of a question is `right`. */
  reveal: { right: number };
  /** The amount of a `let` line has no value. */
  let: NoValues;
  /** `goal` is its text. */
  goal: { goal: string; mismatches: readonly Mismatch[] };
  'own-rule': RuleFailure;
}>;
