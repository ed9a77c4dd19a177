// What is remembered about a problem, and when its absence means that it's gone. docs/debug/reference.md explains the statistics.
import * as v from 'valibot';
import {
  COUNT,
  type CountedRun,
  chancesOf,
  listedProblems,
  MAX_PROBLEM_SEEDS,
  sumOf,
  type Tally,
  timesOf,
} from '../tally/tally.ts';

const TEST_NAME = v.pipe(v.string(), v.regex(/^[\p{L}\p{N}_]+$/u));

const OPEN_PROBLEM = v.pipe(
  v.object({
    id: v.string(),
    isRule: v.boolean(),
    title: v.string(),
    /** The options of `record` with which it came, without tests and seeds. */
    options: v.array(v.string()),
    /** The hash of the code in which it last came. */
    code: v.string(),
    /** It came `times` times in `runs` runs, all of one version of the code. */
    times: v.pipe(COUNT, v.minValue(1)),
    runs: COUNT,
    tests: v.pipe(v.array(TEST_NAME), v.minLength(1)),
    seeds: v.array(COUNT),
    /** The most tests that a search had in which it came. */
    searchedTests: v.optional(COUNT, 1),
    /** The checks that a run lacked in which it came. So they aren't needed to see it. */
    missedChecks: v.optional(v.array(v.string()), []),
    /** Each test needs its share of the clean runs, because the rate may differ between tests. */
    cleanPerTest: v.pipe(COUNT, v.minValue(1)),
    /** The runs with fresh seeds since it last came, all of the code with this hash. Only `clean` ones could have shown it. */
    since: v.nullable(
      v.object({ code: v.string(), tests: v.array(v.object({ test: v.string(), runs: COUNT, clean: COUNT })) }),
    ),
  }),
  v.check(({ times, runs }) => times <= runs),
);

/** No run so far had `nextSeed` or a higher seed. */
export const MEMORY = v.object({
  nextSeed: COUNT,
  problems: v.array(OPEN_PROBLEM),
  /** The tests that had no problem in their last search with these options. */
  passed: v.optional(v.array(v.object({ test: TEST_NAME, options: v.array(v.string()) })), []),
});

export type OpenProblem = v.InferOutput<typeof OPEN_PROBLEM>;
export type Memory = v.InferOutput<typeof MEMORY>;

export const EMPTY_MEMORY: Memory = { nextSeed: 1, problems: [], passed: [] };

/** The accepted chance of calling a problem gone that is as frequent as before. */
const FALSE_GONE_CHANCE = 1 / 50;

/** A wrong fix often makes a frequent problem rare. 100 clean runs rule out a rate above 3%, with 95% confidence. */
const MIN_CLEAN_RUNS = 100;

/**
 * Fisher's exact test: with an unchanged rate, the chance that all failures fall among the earlier runs is
 * C(runs, times) / C(runs + clean, times). It needs no estimate of the rate, and also holds for a search that stopped at its first failure.
 * The failures have chosen the tests whose runs count. So the accepted chance is divided by the number of `choices` (Bonferroni).
 */
export function neededCleanRuns({ times, runs }: Pick<OpenProblem, 'times' | 'runs'>, choices = 1): number {
  const accepted = FALSE_GONE_CHANCE / choices;
  const chanceAfter = (clean: number) => {
    let chance = 1;
    for (let i = 0; i < times && chance > accepted; i++) chance *= (runs - i) / (runs + clean - i);
    return chance;
  };
  // One failure needs the most runs.
  let [low, high] = [MIN_CLEAN_RUNS, Math.ceil(runs / accepted)];
  while (low < high) {
    const middle = low + Math.floor((high - low) / 2);
    if (chanceAfter(middle) <= accepted) high = middle;
    else low = middle + 1;
  }
  return low;
}

const binomial = (n: number, k: number): number => (k === 0 ? 1 : (binomial(n - 1, k - 1) * n) / k);

export const isSameOptions = (a: readonly string[], b: readonly string[]): boolean => a.join('\0') === b.join('\0');

/** The counts of two searches are never added. The larger search is kept, unless an edit has made the problem rarer. */
function updated(old: OpenProblem, found: OpenProblem): OpenProblem {
  const isRarer = found.code !== old.code && found.times / found.runs < old.times / old.runs;
  const { times, runs, cleanPerTest } = found.runs > old.runs || isRarer ? found : old;
  const seeds = [...new Set([...found.seeds, ...old.seeds])].slice(0, MAX_PROBLEM_SEEDS);
  // A test in which it came only now, or only before, still has to be run.
  return { ...found, times, runs, cleanPerTest, seeds, tests: [...new Set([...old.tests, ...found.tests])] };
}

export interface FinishedSearch {
  readonly tally: Tally;
  readonly options: readonly string[];
  readonly code: string;
  readonly lastSeed: number;
  /** The number of chosen tests, also those that it didn't reach. */
  readonly testCount: number;
}

/** Adds the problems and the passed tests of a search. A problem that came with other options is remembered on its own. */
export function remember(memory: Memory, { tally, options, code, lastSeed, testCount }: FinishedSearch): Memory {
  const found = listedProblems(tally).map((problem): OpenProblem => {
    const { id, isRule, first, seeds } = problem;
    const counts = { times: timesOf(problem), runs: chancesOf(tally, problem) };
    const tests = problem.tests.map(({ test }) => test);
    const old = memory.problems.find((one) => one.id === id && isSameOptions(one.options, options));
    // A later search of fewer tests repeats the seed that has chosen them.
    const searchedTests = Math.max(testCount, old?.searchedTests ?? 1);
    // The user has chosen between the counts of two searches of this code.
    const choices = binomial(searchedTests, tests.length) * (old?.code === code ? 2 : 1);
    const cleanPerTest = Math.ceil(neededCleanRuns(counts, choices) / tests.length);
    return {
      id,
      isRule,
      title: first.title,
      options: [...options],
      code,
      ...counts,
      tests,
      seeds,
      searchedTests,
      missedChecks: first.missedChecks,
      cleanPerTest,
      since: null,
    };
  });
  const isSame = (a: OpenProblem, b: OpenProblem) => a.id === b.id && isSameOptions(a.options, b.options);
  const known = memory.problems.map((old) => {
    const again = found.find((one) => isSame(one, old));
    return again ? updated(old, again) : old;
  });
  const notRun = memory.passed.filter(
    (one) => !isSameOptions(one.options, options) || !tally.tests.some(({ test }) => test === one.test),
  );
  const passed = tally.tests.flatMap(({ test, failures }) => (failures > 0 ? [] : { test, options: [...options] }));
  return {
    nextSeed: Math.max(memory.nextSeed, lastSeed + 1),
    passed: [...notRun, ...passed],
    problems: [...known, ...found.filter((one) => !known.some((old) => isSame(one, old)))],
  };
}

/**
 * One failure says little about a rate, so "gone" takes many runs. Returns the seeds of `test` that show such a problem about ten
 * times, or 0 if that would save little.
 */
export function seedsToSeeAgain({ problems }: Memory, test: string, code: string): number {
  const problem = problems.find((one) => one.code === code && one.times === 1 && one.tests.includes(test));
  return problem && problem.cleanPerTest > 2 * MIN_CLEAN_RUNS ? 10 * problem.runs : 0;
}

function countsSince({ since, tests }: OpenProblem, code: string): NonNullable<OpenProblem['since']>['tests'] {
  const rows = since?.code === code ? since.tests : [];
  return tests.map((test) => rows.find((row) => row.test === test) ?? { test, runs: 0, clean: 0 });
}

/** Counts a run with a fresh seed in which the problem didn't come. A test that failed has ended early, so its run isn't clean. */
export function withAbsence(problem: OpenProblem, run: CountedRun, code: string): OpenProblem {
  const couldShow = run.isChecked || run.missedChecks?.every((one) => problem.missedChecks.includes(one)) === true;
  const isClean = run.hasPassed && (couldShow || !problem.isRule);
  const tests = countsSince(problem, code).map((row) =>
    row.test === run.test ? { test: row.test, runs: row.runs + 1, clean: row.clean + Number(isClean) } : row,
  );
  return { ...problem, since: { code, tests } };
}

/** Forgets the runs that weren't clean, because another --field may let the next ones be checked. */
export function withOnlyCleanRuns(problem: OpenProblem, code: string): OpenProblem {
  const tests = countsSince(problem, code).map((row) => ({ ...row, runs: row.clean }));
  return { ...problem, since: { code, tests } };
}

/** A test is given up after this many runs that aren't clean, if fewer than one in five are. */
const MIN_HIDDEN_RUNS = 20;

export interface Evidence {
  readonly runs: number;
  /** The runs that weren't clean. */
  readonly lost: number;
  /** The clean runs that count. Those beyond a test's share don't, so this ends at `needed`. */
  readonly clean: number;
  readonly needed: number;
  /** The tests that need more runs. */
  readonly pending: readonly string[];
  /** The tests that lack clean runs, and hardly give any. */
  readonly hidden: readonly string[];
}

/** The search for a problem is over if no test is pending or hidden. */
export function evidenceOf(problem: OpenProblem, code: string): Evidence {
  const [rows, share] = [countsSince(problem, code), problem.cleanPerTest];
  const lacking = rows.filter(({ clean }) => clean < share);
  const hidden = lacking.filter(({ runs, clean }) => runs - clean >= MIN_HIDDEN_RUNS && 5 * clean < runs);
  return {
    runs: sumOf(rows, ({ runs }) => runs),
    lost: sumOf(rows, ({ runs, clean }) => runs - clean),
    clean: sumOf(rows, ({ clean }) => Math.min(clean, share)),
    needed: share * rows.length,
    pending: lacking.filter((row) => !hidden.includes(row)).map(({ test }) => test),
    hidden: hidden.map(({ test }) => test),
  };
}
