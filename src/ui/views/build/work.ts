// The user's work on the exercises: their code, which is saved in the browser, and the tests that run it.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { EXERCISE_SEEDS, EXERCISES, type Exercise } from '../../../content/exercises/exercises.ts';
import { firstFailedCase } from '../../../content/exercises/failedCase.ts';
import { withOwnRules } from '../../../content/exercises/ownRules.ts';
import type { Lab } from '../../../content/labs/lab.ts';
import { labScenario } from '../../../content/labs/labScenario.ts';
import { findLab, LABS } from '../../../content/labs/labs.ts';
import { isSyntaxError } from '../../../model/problems/codeFault.ts';
import { USER_RULE_IDS, type UserRuleId, type UserRules } from '../../../model/raft/userRule.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { t } from '../../../translations/translate.ts';
import { cannotRunText, exerciseFailureText } from '../../../wording/problems/codeFault.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { allowCode } from '../../session/ownCode.ts';
import { type LabFailure, labFailureOf, labFailureText } from '../../sideRuns/labResults.ts';
import { readExercises, saveExercises } from '../../store/saved/exercises.ts';
import { STORAGE_KEYS, watchStorageKey } from '../../store/saved/storage.ts';
import { pageStore } from '../../store/store.ts';
import { previewCorrectCode, previewPaperRule, previewWrongCode } from './preview.ts';

const MORE_SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

/**
 * The result of testing the user's code. `call`: the call that gave a wrong answer. `line`: the line of the error, from 1.
 * `run`: a link to the moment at which the run failed. `scenario`: the scenario of that run.
 */
export type ExerciseResult =
  | { readonly kind: 'running'; readonly text: string }
  | { readonly kind: 'passed'; readonly text: string }
  | {
      readonly kind: 'failed';
      readonly text: string;
      readonly call: string | null;
      readonly line: number | null;
      readonly run: string | null;
      readonly scenario: Scenario | null;
    };

interface Work {
  readonly open: UserRuleId;
  readonly code: UserRules;
  readonly passed: UserRules;
  /** The number of hints shown for each exercise. A number above the count of hints also shows the solution. */
  readonly hints: Readonly<Partial<Record<UserRuleId, number>>>;
  readonly verdict: ExerciseResult | null;
}

const workStore = createStore<Work>()(() => ({ ...readExercises(), hints: {}, verdict: null }));

export const useExerciseWork = <T>(selector: (work: Work) => T): T => useStore(workStore, selector);

const FAILED = { kind: 'failed', call: null, line: null, run: null, scenario: null } as const;

/** Incremented to cancel the running tests. */
let testRunId = 0;

// This tab, another tab or a loaded file can change the saved code. A change clears the test result.
watchStorageKey(STORAGE_KEYS.exercises, () => {
  const { code, passed } = readExercises();
  const { open, code: before } = workStore.getState();
  if (code[open] !== before[open]) stopTests();
  workStore.setState({ code, passed });
});

// A finished result is in the old language, so it is cleared. Running tests continue in the new language.
pageStore.subscribe(({ language }, before) => {
  if (language !== before.language && workStore.getState().verdict?.kind !== 'running') stopTests();
});

// Opens the exercise that the search has found.
pageStore.subscribe(
  ({ sought }) => sought,
  (sought) => sought && 'exercise' in sought && openExercise(sought.exercise),
  { fireImmediately: true },
);

export function openExercise(open: UserRuleId): void {
  testRunId++;
  workStore.setState({ open, verdict: null });
  saveExercises({ open });
}

export function saveRuleCode(rule: UserRuleId, code: string): void {
  // Skips unchanged text: the editor also reports text that it was given, and another tab may have saved newer code.
  if (code !== workStore.getState().code[rule]) saveExercises({ code: { [rule]: code } });
}

export function showHint(rule: UserRuleId): void {
  workStore.setState(({ hints }) => ({ hints: { ...hints, [rule]: (hints[rule] ?? 0) + 1 } }));
}

export function stopTests(): void {
  testRunId++;
  workStore.setState({ verdict: null });
}

/** One run of the tests. Its results are ignored once the next run has started. */
interface TestRun {
  readonly isCurrent: () => boolean;
  readonly report: (verdict: ExerciseResult) => void;
}

function beginTests(): TestRun {
  const mine = ++testRunId;
  const isCurrent = () => mine === testRunId;
  return { isCurrent, report: (verdict) => void (isCurrent() && workStore.setState({ verdict })) };
}

/** Returns the rules whose current code has passed. Older code is left out, because the user can no longer see it. */
const finishedRules = (work: Work): UserRules =>
  Object.fromEntries(USER_RULE_IDS.flatMap((id) => (isFinished(work, id) ? [[id, work.passed[id]]] : [])));

/** Runs an exercise's test cases, then its lab tests with all finished rules, and updates the preview. */
export async function testExercise(exercise: Exercise): Promise<void> {
  const { rule, cases } = exercise;
  const code = (workStore.getState().code[rule] ?? '').trimEnd();
  const tests = beginTests();
  tests.report({ kind: 'running', text: t`Running your code…` });
  const called = await backgroundEngine.callRule(
    rule,
    code,
    cases.map(({ args }) => args),
  );
  if (!tests.isCurrent()) return;
  if (typeof called === 'string') return tests.report({ ...FAILED, text: called });
  const mistake = firstFailedCase(exercise, called);
  if (mistake && 'fault' in mistake) {
    void previewPaperRule(exercise); // The preview may still show earlier code.
    return tests.report({ ...FAILED, text: exerciseFailureText(mistake.fault, mistake.line), line: mistake.line });
  }
  if (mistake) {
    void previewWrongCode(exercise, code, null);
    return tests.report({ ...FAILED, text: mistake.message, call: mistake.call });
  }
  const own = { ...finishedRules(workStore.getState()), [rule]: code };
  const labs = exercise.labs.flatMap((id) => findLab(id) ?? []);
  const failure = await runLabs(labs, own, tests);
  if (!tests.isCurrent()) return;
  if (failure?.scenario) void previewWrongCode(exercise, code, failure.scenario);
  if (failure) return tests.report(failure);
  void previewCorrectCode(exercise, code);
  saveExercises({ passed: { [rule]: code } });
  tests.report({
    kind: 'passed',
    text: t`Your code passes ${count(cases.length, 'case')} and ${count(labs.length, 'lab test')}.`,
  });
}

/** Runs all Raft lab tests with all of the user's finished rules. */
export async function testAllRules(): Promise<void> {
  const tests = beginTests();
  const labs = LABS.filter(({ suite }) => suite.startsWith('Raft'));
  const failure = await runLabs(labs, finishedRules(workStore.getState()), tests);
  tests.report(failure ?? { kind: 'passed', text: t`Your Raft passes all ${labs.length} Raft tests of the labs.` });
}

/** Runs the lab tests of one rule on ten seeds, before the user applies `code` to a cluster. */
export async function testRule(
  { rule, labs }: Pick<Exercise, 'rule' | 'labs'>,
  own: UserRules,
  code: string,
): Promise<void> {
  const tests = beginTests();
  const needed = labs.flatMap((id) => findLab(id) ?? []);
  const failure = await runLabs(needed, { ...own, [rule]: code }, tests, MORE_SEEDS);
  tests.report(failure ?? { kind: 'passed', text: t`${needed.map(({ name }) => name).join(', ')}: all runs passed.` });
}

/** Returns the shortest failing run of the first test that fails; null if all tests pass. */
async function runLabs(
  labs: readonly Lab[],
  own: UserRules,
  { isCurrent, report }: TestRun,
  seeds = EXERCISE_SEEDS,
): Promise<Extract<ExerciseResult, { kind: 'failed' }> | null> {
  allowCode(...Object.values(own));
  for (const lab of labs) {
    let shortest: { readonly failure: LabFailure; readonly steps: number; readonly scenario: Scenario } | null = null;
    for (const seed of seeds) {
      report({ kind: 'running', text: t`Running the lab test ${lab.name} on seed ${seed} of ${seeds.length}…` });
      const scenario = withOwnRules(labScenario(lab, seed), own);
      const reply = await backgroundEngine.trial(scenario);
      if (!isCurrent()) return null;
      const failure = labFailureOf(scenario, reply, lab.longest);
      const steps = typeof reply === 'string' ? 0 : reply.steps;
      if (failure && (!shortest || steps < shortest.steps)) shortest = { failure, steps, scenario };
    }
    if (shortest) {
      const { seed, link } = shortest.failure;
      const text = sentences(t`The lab test ${lab.name} failed on seed ${seed}.`, labFailureText(shortest.failure));
      return { ...FAILED, text, run: link, scenario: shortest.scenario };
    }
  }
  return null;
}

/** Returns the number of finished exercises. */
export const selectFinishedCount = (work: Pick<Work, 'code' | 'passed'>): number =>
  EXERCISES.filter(({ rule }) => isFinished(work, rule)).length;

/** Whether the current code of the rule has passed its tests. */
export const isFinished = ({ code, passed }: Pick<Work, 'code' | 'passed'>, rule: UserRuleId): boolean =>
  passed[rule] !== undefined && passed[rule] === code[rule]?.trimEnd();

/** Shows and returns the syntax error in the code; null if there is none. */
export async function checkSyntax(
  { rule, cases }: Pick<Exercise, 'rule' | 'cases'>,
  code: string,
): Promise<ExerciseResult | null> {
  const [first] = cases;
  const called = await backgroundEngine.callRule(rule, code, first ? [first.args] : []);
  const result = typeof called === 'string' ? undefined : called[0];
  if (!result || result.ok || !isSyntaxError(result.fault)) return null;
  const verdict = { ...FAILED, text: cannotRunText(result.fault), line: result.line };
  workStore.setState({ verdict });
  return verdict;
}
