// Decides which exercises are finished. Code that an older release or a loaded file calls passed is checked first.
import { createStore } from 'zustand/vanilla';
import { EXERCISES } from '../../../content/exercises/exercises.ts';
import type { FailedCase } from '../../../content/exercises/failedCase.ts';
import { checkRule } from '../../../homework/checkRule.ts';
import type { UserRuleId, UserRules } from '../../../model/raft/userRule.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { type CheckedExercises, readCheckedExercises, saveExercises } from '../../store/saved/exercises.ts';

type Codes = Omit<CheckedExercises, 'open'>;

/** White space around the code doesn't count. */
const isSameCode = (saved?: string, current?: string): boolean =>
  saved !== undefined && saved.trim() === current?.trim();

/** Whether the rule's current code has passed today's tests. */
export const isFinished = ({ code, checked }: Codes, rule: UserRuleId): boolean =>
  isSameCode(checked[rule], code[rule]);

/** Whether the rule's current code has passed some release's tests, but not yet this browser's check. */
export const isUnchecked = (codes: Codes, rule: UserRuleId): boolean =>
  isSameCode(codes.passed[rule], codes.code[rule]) && !isFinished(codes, rule);

/** Returns the only rules that may join other runs. Older code is left out, because the user can no longer see it. */
export const finishedRules = (codes: Codes): UserRules =>
  Object.fromEntries(
    EXERCISES.filter(({ rule }) => isFinished(codes, rule)).map(({ rule }) => [rule, codes.checked[rule]]),
  );

/** Why a passed rule's `code` has no tick. A string `failure` says why it couldn't be checked. */
export interface LostTick {
  readonly code: string;
  readonly failure: FailedCase | string;
}

/**
 * Lost ticks aren't stored. Each visit finds them again, and so can show their failing input until the code is changed.
 */
export const lostTicksStore = createStore<Readonly<Partial<Record<UserRuleId, LostTick>>>>()(() => ({}));

let lastCheck: Promise<void> = Promise.resolve();

/** Checks the passed rules that need it. One runs at a time, so that slow code can't take all workers. */
export function checkPassedRules(): void {
  async function checkAll(): Promise<void> {
    for (const exercise of EXERCISES) {
      const { rule } = exercise;
      const saved = readCheckedExercises();
      const code = saved.passed[rule] ?? '';
      const lost = lostTicksStore.getState()[rule];
      if (!isUnchecked(saved, rule) || (lost?.code === code && typeof lost.failure !== 'string')) continue;
      const failure = await checkRule(backgroundEngine, exercise, code);
      if (failure !== null) lostTicksStore.setState({ [rule]: { code, failure } });
      else if (readCheckedExercises().passed[rule] === code) saveExercises({ checked: { [rule]: code } });
    }
  }
  lastCheck = lastCheck.then(checkAll).catch(reportError);
}
