// Compares the code for an exercise with the paper's rule. Build and the grader both use this.
import type { ExerciseCase } from '../content/exercises/cases.ts';
import type { Exercise } from '../content/exercises/exercises.ts';
import { type FailedCase, firstFailedCase } from '../content/exercises/failedCase.ts';
import { listSmallInputs } from '../content/exercises/smallInputs.ts';
import type { UserRuleId } from '../model/raft/userRule.ts';
import { t } from '../translations/translate.ts';
import type { GradingEngine } from './marks.ts';

/** The check can be stopped after this many calls. */
const BATCH_SIZE = 500;

/** The small inputs are listed only for code that has passed the cases. */
function* listBatches(rule: UserRuleId, cases: readonly ExerciseCase[]): Iterable<readonly ExerciseCase[]> {
  yield cases;
  const inputs = listSmallInputs(rule);
  for (let start = 0; start < inputs.length; start += BATCH_SIZE) yield inputs.slice(start, start + BATCH_SIZE);
}

/** A string is an error message: the check hasn't got to its end. Null means that the code is right for all inputs. */
export type RuleCheck = FailedCase | string | null;

/** Calls the code with the exercise's cases, and then with all small inputs, until one fails or `mayGoOn` is false. */
export async function checkRule(
  engine: Pick<GradingEngine, 'callRule'>,
  { rule, cases }: Pick<Exercise, 'rule' | 'cases'>,
  code: string,
  mayGoOn: () => boolean = () => true,
): Promise<RuleCheck> {
  for (const batch of listBatches(rule, cases)) {
    if (!mayGoOn()) return t`The code took too long, so its check was stopped.`;
    const results = await engine.callRule(
      rule,
      code,
      batch.map(({ args }) => args),
    );
    const failure = typeof results === 'string' ? results : firstFailedCase(batch, results);
    if (failure === null) continue;
    if (typeof failure === 'string' || !failure.result.ok || failure.result.value !== undefined) return failure;
    // Only code that lacks a `return` gets to a line after its end.
    const [again] = await engine.callRule(rule, `${code}\n;return 0;`, [failure.input.args]);
    return { ...failure, returnsUndefined: typeof again === 'object' && again.ok && again.value === undefined };
  }
  return null;
}
