// The user's work on the exercises: their code, which is saved in the browser, and the tests that run it.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Exercise } from '../../../content/exercises/exercises.ts';
import { type FailedCase, formatCall, wrongAnswerText } from '../../../content/exercises/failedCase.ts';
import type { Lab } from '../../../content/labs/lab.ts';
import { findLab, LABS } from '../../../content/labs/labs.ts';
import { checkRule } from '../../../homework/checkRule.ts';
import { isSyntaxError } from '../../../model/problems/codeFault.ts';
import type { UserRuleId, UserRules } from '../../../model/raft/userRule.ts';
import { t } from '../../../translations/translate.ts';
import { cannotRunText, exerciseFailureText } from '../../../wording/problems/codeFault.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { allowCode } from '../../session/ownCode.ts';
import { type CheckedExercises, readCheckedExercises, saveExercises } from '../../store/saved/exercises.ts';
import { STORAGE_KEYS, watchStorageKey } from '../../store/saved/storage.ts';
import { pageStore } from '../../store/store.ts';
import { type FailedLabRun, type LabOptions, runLabs } from './labRuns.ts';
import { previewCorrectCode, previewPaperRule, previewWrongCode } from './preview.ts';
import { finishedRules, type LostTick } from './ticks.ts';

const MORE_SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

/**
 * The result of testing the user's code. `call`: the call that gave a wrong answer. `line`: the line of the error, from 1.
 * `run`: a link to the moment at which the run failed.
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
    };

interface Work extends CheckedExercises {
  /** The number of hints shown for each exercise. A number above the count of hints also shows the solution. */
  readonly hints: Readonly<Partial<Record<UserRuleId, number>>>;
  readonly verdict: ExerciseResult | null;
}

const workStore = createStore<Work>()(() => ({ ...readCheckedExercises(), hints: {}, verdict: null }));

export const useExerciseWork = <T>(selector: (work: Work) => T): T => useStore(workStore, selector);

const FAILED = { kind: 'failed', call: null, line: null, run: null } as const;

/** Incremented to cancel the running tests. */
let testRunId = 0;

// This tab, another tab or a loaded file can change the saved code. A change clears the test result.
watchStorageKey(STORAGE_KEYS.exercises, () => {
  const { code, passed, checked } = readCheckedExercises();
  const { open, code: before } = workStore.getState();
  if (code[open] !== before[open]) stopTests();
  workStore.setState({ code, passed, checked });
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

function explainFailedCase(rule: UserRuleId, code: string, failure: FailedCase): ExerciseResult {
  const { input, result, returnsUndefined } = failure;
  const call = formatCall(rule, input);
  if (result.ok) return { ...FAILED, text: wrongAnswerText(code, input, result.value, returnsUndefined), call };
  const { fault, line } = result;
  return { ...FAILED, text: exerciseFailureText(fault, line), line, call: isSyntaxError(fault) ? null : call };
}

export function explainLostTick(rule: UserRuleId, { code, failure }: LostTick): ExerciseResult {
  if (typeof failure === 'string')
    return { ...FAILED, text: sentences(t`This code has passed before, but couldn’t be checked again.`, failure) };
  const result = explainFailedCase(rule, code, failure);
  return {
    ...result,
    text: sentences(t`This code has lost its tick, because the tests now try more inputs.`, result.text),
  };
}

const explainFailedLab = ({ text, run }: FailedLabRun): ExerciseResult => ({ ...FAILED, text, run });

const findLabs = (ids: readonly string[]): Lab[] => ids.flatMap((id) => findLab(id) ?? []);

function testInLabs(
  { isCurrent, report }: TestRun,
  labs: readonly Lab[],
  own: UserRules,
  options: LabOptions = {},
): Promise<FailedLabRun | null> {
  allowCode(...Object.values(own));
  const showProgress = (text: string) => report({ kind: 'running', text });
  return runLabs({ trial: backgroundEngine.trial, isCurrent, showProgress }, labs, own, options);
}

/** Checks an exercise's code, then runs its lab tests with all finished rules, and updates the preview. */
export async function testExercise(exercise: Exercise): Promise<void> {
  const { rule, cases } = exercise;
  const code = (workStore.getState().code[rule] ?? '').trimEnd();
  const tests = beginTests();
  tests.report({ kind: 'running', text: t`Running your code…` });
  const mistake = await checkRule(backgroundEngine, exercise, code, tests.isCurrent);
  if (!tests.isCurrent()) return;
  if (typeof mistake === 'string') return tests.report({ ...FAILED, text: mistake });
  if (mistake) {
    // Code that throws has no run to show, but the preview may still show earlier code.
    void (mistake.result.ok ? previewWrongCode(exercise, code, null) : previewPaperRule(exercise));
    return tests.report(explainFailedCase(rule, code, mistake));
  }
  const labs = findLabs(exercise.labs);
  const own = { ...finishedRules(workStore.getState()), [rule]: code };
  const together = await testInLabs(tests, labs, own, { tested: rule });
  // Another exercise's mistake doesn't cost this one its tick, as it doesn't in the grader.
  const alone = together?.culprits.length ? await testInLabs(tests, labs, { [rule]: code }) : together;
  if (!tests.isCurrent()) return;
  if (alone) {
    void previewWrongCode(exercise, code, alone.scenario);
    return tests.report(explainFailedLab(alone));
  }
  void previewCorrectCode(exercise, code);
  saveExercises({ passed: { [rule]: code }, checked: { [rule]: code } });
  if (together)
    return tests.report(
      explainFailedLab({ ...together, text: sentences(t`This exercise is finished.`, together.text) }),
    );
  tests.report({
    kind: 'passed',
    text: t`Your code passes ${count(cases.length, 'case')}, all small inputs and ${count(labs.length, 'lab test')}.`,
  });
}

/** Runs all Raft lab tests with all of the user's finished rules. */
export async function testAllRules(): Promise<void> {
  const tests = beginTests();
  const labs = LABS.filter(({ suite }) => suite.startsWith('Raft'));
  const failure = await testInLabs(tests, labs, finishedRules(workStore.getState()));
  const passed = t`Your Raft passes all ${labs.length} Raft tests of the labs.`;
  tests.report(failure ? explainFailedLab(failure) : { kind: 'passed', text: passed });
}

/** Runs the lab tests of one rule on ten seeds, before the user applies `code` to a cluster. */
export async function testRule(
  { rule, labs }: Pick<Exercise, 'rule' | 'labs'>,
  own: UserRules,
  code: string,
): Promise<void> {
  const tests = beginTests();
  const needed = findLabs(labs);
  const failure = await testInLabs(tests, needed, { ...own, [rule]: code }, { tested: rule, seeds: MORE_SEEDS });
  const passed = t`${needed.map(({ name }) => name).join(', ')}: all runs passed.`;
  tests.report(failure ? explainFailedLab(failure) : { kind: 'passed', text: passed });
}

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
