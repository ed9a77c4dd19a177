import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../../scripts/suites.ts';
import { addRun, EMPTY_TALLY, sumOf } from '../tally/tally.ts';
import {
  EMPTY_MEMORY,
  evidenceOf,
  type Memory,
  neededCleanRuns,
  type OpenProblem,
  remember,
  seedsToSeeAgain,
} from './fixEvidence.ts';

it.each([
  [1, 1, 100],
  [60, 60, 100],
  [4, 60, 100],
  [1, 7, 343],
  [1, 100, 4900],
  // 100 · 99 / (704 · 703) is just above 1 in 50.
  [2, 100, 605],
])('after %i failures in %i runs, it takes %i clean runs', (times, runs, needed) => {
  expect(neededCleanRuns({ times, runs })).toBe(needed);
});

it.each([0.5, 0.05, 0.01, 0.002])(
  'calls an unchanged rate of %f gone at most once in 50, after a search that stopped at it',
  (rate) => {
    let chance = 0;
    for (let runs = 1; runs < 20 / rate; runs++)
      chance += rate * (1 - rate) ** (runs - 1 + neededCleanRuns({ times: 1, runs }));
    expect(chance).toBeLessThanOrEqual(1 / 50);
  },
);

function searched(memory: Memory, times: number, runs: number, code: string, options: string[] = []): Memory {
  const problem = { id: 'x', isRule: true, title: 'X', place: '', isConsequence: false, precedes: [] };
  let tally = EMPTY_TALLY;
  for (let seed = 1; seed <= runs; seed++)
    tally = addRun(
      tally,
      { test: 'A', seed, hasPassed: true, isChecked: true, problems: seed <= times ? [problem] : [] },
      null,
    );
  return remember(memory, { tally, options, code, lastSeed: runs, testCount: 1 });
}

it.each([
  ['a repeated seed', 1, 1, 'a', [4, 60]],
  ['a larger search', 9, 200, 'a', [9, 200]],
  ['a smaller search of the same code', 1, 20, 'a', [4, 60]],
  ['an edit that has made it rarer', 1, 20, 'b', [1, 20]],
])('after 4 of 60 and %s, it keeps the counts of one search', (_, times, runs, code, kept) => {
  const { problems } = searched(searched(EMPTY_MEMORY, 4, 60, 'a'), times, runs, code);
  expect(problems.map((one) => [one.times, one.runs])).toEqual([kept]);
});

it('keeps a problem that a later search didn’t show, and one with other options', () => {
  const memory = searched(searched(searched(EMPTY_MEMORY, 4, 60, 'a'), 0, 70, 'b'), 1, 2, 'b', ['-storm']);
  expect([memory.nextSeed, memory.problems.map(({ options }) => options)]).toEqual([71, [[], ['-storm']]]);
});

it.each([
  [1, 5, 'A', 'a', 50],
  [1, 4, 'A', 'a', 0],
  [2, 100, 'A', 'a', 0],
  [1, 5, 'B', 'a', 0],
  [1, 5, 'A', 'b', 0],
])('after %i failures in %i runs, test %s of the code %s is worth %i more seeds', (times, runs, test, code, seeds) => {
  expect(seedsToSeeAgain(searched(EMPTY_MEMORY, times, runs, 'a'), test, code)).toBe(seeds);
});

describe('the loop of search, edit and recheck', () => {
  const problems = [{ id: 'x', isRule: true, title: 'X', place: '', isConsequence: false, precedes: [] }];
  let state = 1;
  function random(): number {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  }
  type Rates = readonly (readonly [test: string, rate: number])[];

  const TRIALS = 1009;

  /** Spreads a test's first failures evenly over the trials (Latin hypercube), because the true chance is close to the limit. */
  const spread = (trial: number, place: number) => (((trial * (1 + 37 * place) + 101 * place) % TRIALS) + 0.5) / TRIALS;

  function binomialQuantile(runs: number, rate: number, share: number): number {
    let [times, chance] = [0, (1 - rate) ** runs];
    for (let sum = chance; sum < share; sum += chance) chance *= ((runs - times) * rate) / (++times * (1 - rate));
    return times;
  }

  /** The runs that show the problem, in the order of a search. */
  function failures(rates: Rates, seeds: number, first: (place: number) => number = random) {
    const found = rates.flatMap(([test, rate], place) => {
      const gap = (chance: number) => Math.ceil(Math.log(chance) / Math.log(1 - rate));
      const runs = [];
      for (let seed = gap(first(place)); seed <= seeds; seed += gap(random())) runs.push({ test, seed, place });
      return runs;
    });
    return found.sort((a, b) => a.seed - b.seed);
  }

  function search(memory: Memory, rates: Rates, found: ReturnType<typeof failures>, code: string, seeds?: number) {
    const counted = found.slice(0, seeds ? undefined : 1);
    const tally = counted.reduce(
      (sum, run) => addRun(sum, { ...run, hasPassed: true, isChecked: true, problems }, null),
      EMPTY_TALLY,
    );
    const [{ seed = 0, place = 0 } = {}] = counted;
    const tests = rates.map(([test], i) => {
      const runs = seeds ?? seed - Number(i > place);
      return { test, runs, failures: 0, passed: runs, broken: 0, unchecked: 0 };
    });
    return remember(memory, { tally: { ...tally, tests }, options: [], code, lastSeed: 0, testCount: rates.length });
  }

  /** For each of two edits that change nothing, the chance that it's called a fix. */
  function falseGones(rates: Rates, habit: string, trial: number): number[] {
    const found = failures(rates, 100, (place) => spread(trial, place));
    if (found.length === 0) return [0, 0];
    let memory = search(EMPTY_MEMORY, rates, found, 'a', habit === 'keeps going' ? 100 : undefined);
    const problem = () => memory.problems[0] as OpenProblem;
    const own = () => rates.filter(([test]) => problem().tests.includes(test));
    if (habit === 'searches that test again') {
      const again = found.filter(({ test }) => test === found[0]?.test);
      memory = search(memory, own(), again, 'a', 100);
    }
    const seeds = habit === 'follows the advice' ? seedsToSeeAgain(memory, found[0]?.test ?? '', 'a') : 0;
    if (seeds > 0) {
      // The second search repeats the seeds of the first.
      const [first, runs] = [found[0] as (typeof found)[0], problem().runs];
      const length = binomialQuantile(seeds - runs, own()[0]?.[1] ?? 0, spread(trial, 11));
      const later = Array.from({ length }, (_, i) => ({ ...first, seed: runs + 1 + i }));
      memory = search(memory, own(), [first, ...later], 'a', seeds);
    }
    return ['b', 'c'].map((code) => {
      const share = evidenceOf(problem(), code).needed / own().length;
      const chance = own().reduce((all, [, rate]) => all * (1 - rate) ** share, 1);
      memory = search(memory, own(), failures(own(), Math.min(share, 1000)), code);
      return chance;
    });
  }

  const habits = ['stops', 'keeps going', 'searches that test again', 'follows the advice'];
  const loops = habits.flatMap((habit) => [1, 4, 8, 25].map((tests) => [habit, tests] as const));
  for (const [cases, suite] of bySuite(loops, ([habit, tests]) => habit === 'follows the advice' && tests === 1))
    it.each(cases)('rarely says “gone” wrongly if the user %s, with %i tests', suite, (habit, tests) => {
      const labs = [() => 0.01, () => 0.002, () => 0.0005, (i: number) => 0.02 / (i + 1)].map((rateOf) =>
        Array.from({ length: tests }, (_, i) => [`T${i}`, rateOf(i)] as const),
      );
      for (const rates of labs) {
        const trials = Array.from({ length: TRIALS }, (_, trial) => falseGones(rates, habit, trial));
        for (const edit of [0, 1])
          expect(
            sumOf(trials, (one) => one[edit] ?? 1) / TRIALS,
            `${rates.length} tests, ${rates[0]}`,
          ).toBeLessThanOrEqual(1 / 50);
      }
    });

  it.each([
    [1, 1, 100],
    [8, 1, 399],
    [25, 1, 1249],
    [3, 2, 100],
    [25, 2, 172],
  ])('after one seed of %i tests, of which %i failed, takes %i clean runs', (tests, failed, needed) => {
    const rates = Array.from({ length: tests }, (_, i) => [`T${i}`, 1] as const);
    const found = rates.slice(0, failed).map(([test], place) => ({ test, seed: 1, place }));
    const [problem] = search(EMPTY_MEMORY, rates, found, 'a', 1).problems;
    expect(evidenceOf(problem as OpenProblem, 'b').needed).toBe(needed);
  });
});
