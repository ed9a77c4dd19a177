// The mixed runs: they pass with correct Raft, they try everything together, and a failure comes as a short text that repeats it.
import { beforeAll, describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../../../../scripts/suites.ts';
import { findBugs, searchStartWorlds } from '../../../engine/search/findBugs.ts';
import { SWITCHABLE_OPTIONS } from '../../../model/scenario/runtimeOptions.ts';
import { type BugId, SETUP_FIELDS, SETUP_OPTIONS } from '../../../model/scenario/setup.ts';
import { runHeadless } from '../../scenarios/headless.ts';
import { runMixedPlan, shrinkMixedPlan } from './mixedRun.ts';
import { type MixedRunPlan, randomMixedPlan, randomSetup, randomSetupsForSearch } from './plan.ts';
import { parseGeneratedScenario } from './scenarioWriter.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const replay = (text: string) => runHeadless(parseGeneratedScenario(text), { until: null });

type Run = ReturnType<typeof runMixedPlan>;

function expectSameFromText({ text, world }: Run): void {
  const again = replay(text).world;
  // One step more, for the line `end`.
  expect([again.step, again.now, again.nodes]).toEqual([world.step + 1, world.now, world.nodes]);
}

describe('the setups', () => {
  const setups = seeds(600).map((seed) => randomSetup(seed));
  const fixed = ['clerks', 'shards', 'groups', 'controllers', 'handover', 'hiddenSpares'];

  it.each(SETUP_FIELDS.filter((field) => !fixed.includes(field)))('draw %s', (field) => {
    const advice = `Draw ${field} in randomOptions.ts, and add it to OPTIONAL in mixed/mixedRun.ts`;
    expect(new Set(setups.map((setup) => JSON.stringify(setup[field]))).size, advice).toBeGreaterThan(1);
  });

  it.each(SETUP_OPTIONS.profile.choices)(
    'have every size and every pair of switches with the profile %s',
    (profile) => {
      const own = setups.filter((setup) => setup.profile === profile);
      expect(new Set(own.map(({ servers }) => servers))).toEqual(new Set([1, 2, 3, 4, 5]));
      const pairs = SWITCHABLE_OPTIONS.flatMap((a) => SWITCHABLE_OPTIONS.map((b) => [a, b] as const));
      expect(pairs.filter(([a, b]) => !own.some((setup) => setup[a] && setup[b]))).toEqual([]);
    },
  );
});

it('the first mixed runs of correct Raft pass, and are the runs that their texts give', () => {
  for (const seed of seeds(3)) {
    const run = runMixedPlan(randomMixedPlan(seed));
    expect(run.failure, run.text).toBeNull();
    expectSameFromText(run);
  }
});

describe('mixed runs of correct Raft', LONG, () => {
  let runs: Run[] = [];
  beforeAll(() => {
    runs = seeds(200)
      .slice(3)
      .map((seed) => runMixedPlan(randomMixedPlan(seed)));
  });

  it('pass', () => {
    expect(runs.filter(({ failure }) => failure !== null).map(({ text }) => text)).toEqual([]);
  });

  it('are the runs that their texts give', () => {
    for (const run of runs.slice(0, 22)) expectSameFromText(run);
  });

  it.each([
    /^cut n\d > n\d$/m,
    /^cut n\d <> n\d$/m,
    /^add .* as witness$/m,
    /^add .* as learner$/m,
    /^promote /m,
    /^remove n\d, n\d$/m,
    /^replace [\s\S]*^restart n/m,
    /# for good$/m,
    /^call c3 get x via/m,
    /^# One cut link/m,
    /^# A transfer succeeds/m,
    /^# The only candidate/m,
    /^# A majority elects/m,
  ])('have lines like %s', (line) => {
    expect(runs.some(({ text }) => line.test(text))).toBe(true);
  });
});

describe('a mixed run with a bug', () => {
  function firstFailed(bug: BugId): MixedRunPlan {
    const seed = seeds(300).find((one) => runMixedPlan(randomMixedPlan(one, [bug])).failure !== null);
    if (seed === undefined) throw new Error(`${bug} was not noticed`);
    return randomMixedPlan(seed, [bug]);
  }

  for (const bug of ['half-quorum', 'local-read'] as const)
    it(`${bug} shrinks to a text that fails with the bug only`, longUnless(bug === 'half-quorum'), () => {
      const plan = firstFailed(bug);
      const long = runMixedPlan(plan);
      const short = runMixedPlan(shrinkMixedPlan(plan, long.failure as string));
      expect(short.failure).toBe(long.failure);
      expect(short.text.length).toBeLessThan(long.text.length);
      expect(replay(short.text).ok).toBe(false);
      expect(runMixedPlan({ ...plan, setup: { ...plan.setup, bugs: [] } }).failure).toBeNull();
    });
});

it('the search finds nothing in mixed setups', LONG, () => {
  const starts = randomSetupsForSearch(1).flatMap((setup) => searchStartWorlds(setup));
  for (const { runs, findings, seen } of findBugs({ starts, seed: 1, goal: null, shard: { index: 0, count: 1 } })) {
    if (runs < 500) continue;
    expect(findings.map(({ failure }) => failure)).toEqual([]);
    expect(seen.changed).toBeGreaterThan(50);
    break;
  }
});

it('the search doesn’t call a cluster stuck whose new leader completes its own removal', LONG, () => {
  const starts = randomSetupsForSearch(1).flatMap((setup) => (setup.apply[1] > 0 ? searchStartWorlds(setup) : []));
  // One of the hundred runs from this one has such a leader.
  const { value } = findBugs({ starts, seed: 1, goal: null, shard: { index: 4600, count: 1 } }).next();
  expect(value.failed).toBe(0);
});
