// Judges a student's code for one exercise.
import { EXERCISE_SEEDS, type Exercise } from '../content/exercises/exercises.ts';
import { formatCall } from '../content/exercises/failedCase.ts';
import { ruleStatements } from '../content/exercises/ownRules.ts';
import { LAB_TIMEOUT_MS, labScenario } from '../content/labs/labScenario.ts';
import { findLab } from '../content/labs/labs.ts';
import { MAX_RULE_CODE_CHARS } from '../model/raft/userRule.ts';
import { t } from '../translations/translate.ts';
import { sentences } from '../wording/text/richText.ts';
import { checkRule } from './checkRule.ts';
import { type GradingEngine, GradingError, type Mark, orThrow, REPLAY_LIMIT_MS, tooSlow } from './marks.ts';

/** Runs the same check and lab tests as the exercise's page. All other rules are the paper's. */
export async function markExercise(engine: GradingEngine, exercise: Exercise, code: string): Promise<Mark> {
  const { rule, cases, labs } = exercise;
  if (code.trim() === '') return { result: 'skipped' };
  if (code.length > MAX_RULE_CODE_CHARS)
    return { result: 'wrong', remark: t`The code has more than ${MAX_RULE_CODE_CHARS} characters.` };
  const deadline = performance.now() + REPLAY_LIMIT_MS;
  const failure = await checkRule(engine, exercise, code, () => performance.now() < deadline);
  if (typeof failure === 'string') throw new GradingError(failure);
  if (failure) {
    // A failed case needs no remark, but code that passes all cases may look right to the lecturer.
    const call = formatCall(rule, failure.input);
    return cases.includes(failure.input)
      ? { result: 'wrong' }
      : { result: 'wrong', remark: sentences(t`The code is wrong for ${call}.`, t(failure.input.why)) };
  }
  for (const lab of labs.flatMap((id) => findLab(id) ?? [])) {
    for (const seed of EXERCISE_SEEDS) {
      const test = labScenario(lab, seed);
      const script = [...ruleStatements({ [rule]: code }), ...test.script];
      const run = orThrow(await engine.trial({ ...test, script }, REPLAY_LIMIT_MS));
      const isInTime = run.endedAt <= (lab.longest ?? LAB_TIMEOUT_MS);
      if (!run.ok || !isInTime) return { result: 'wrong', remark: t`The lab test ${lab.name} failed on seed ${seed}.` };
      if (!run.ended) throw tooSlow();
    }
  }
  return { result: 'right' };
}
