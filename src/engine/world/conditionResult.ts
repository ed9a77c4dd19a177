// The result of evaluating a condition: true, or false with what was found instead.
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';

export type ConditionResult =
  { readonly holds: true } | { readonly holds: false; readonly mismatch: ConditionMismatch };

export const CONDITION_MET: ConditionResult = { holds: true };

export const conditionUnmet = (mismatch: ConditionMismatch): ConditionResult => ({ holds: false, mismatch });

/** A condition on several processes has to hold for each. Returns the first mismatch, or `ifNone` if there are no processes. */
export function judgeEach<T>(
  all: readonly T[],
  ifNone: ConditionResult,
  judge: (one: T) => ConditionResult,
): ConditionResult {
  return all.length === 0 ? ifNone : (all.map(judge).find(({ holds }) => !holds) ?? CONDITION_MET);
}
