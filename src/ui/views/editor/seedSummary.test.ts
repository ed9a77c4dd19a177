import { expect, it } from 'vitest';
import { runDot } from '../../../engine/trials/measurement.ts';
import { runTrial } from '../../../engine/trials/trial.ts';
import { MEASURE_LIMITS } from '../../../model/measure/measurement.ts';
import { seedFindings } from '../../../wording/measure/seedFindings.ts';
import { read } from '../../session/page.fixture.ts';
import { SEED_COUNT, seedSummary } from './seedSummary.ts';

const SEEDS = Array.from({ length: SEED_COUNT }, (_, i) => i + 1);
const withSeed = (seed: number) =>
  read(`raft 1\nnodes 3  seed ${seed}\nawait leader within 260\nend\nby hand\n@300 expect n1.currentTerm = 1`);

it('lists the seeds with which the text fails on its own', () => {
  const failing = SEEDS.filter((seed) => !runTrial(withSeed(seed), { until: null }).ok);
  const dots = SEEDS.toReversed().map((seed) => runDot(withSeed(1), seed));
  expect(seedSummary(dots)).toBe(`${failing.length} of 100 seeds fail.`);
  const at3 = SEEDS.filter((seed) => runTrial(withSeed(seed), { until: null }).failures.some(({ line }) => line === 3));
  expect(seedFindings(dots)[0]).toMatchObject({ text: `${at3.length} seeds fail at line 3.`, seed: at3[0] });
});

it('gives no verdict for runs that were cut short', () => {
  const dot = { ...runDot(read('raft 1\nend'), 1), steps: MEASURE_LIMITS.steps };
  const summary = seedSummary(SEEDS.map((seed) => ({ ...dot, seed, ok: seed > 50 })));
  expect(summary).toMatch(/^No verdict for 100 of 100/);
});

it('leads to where a failed wait began, and counts the lines after it', () => {
  const scenario = read('raft 1\nwait 20\nawait leader within 5\nrestart down\nexpect leader\nend');
  expect(seedFindings([runDot(scenario, 7)])).toEqual([
    { text: '1 seed fails at line 3.', seed: 7, where: { step: 2, at: 20 } },
    { text: '1 seed fails at line 5.', seed: 7, where: 5 },
    { text: 'In 1 seed, line 4 had no effect.', seed: 7, where: 4 },
  ]);
});

it('names a broken guarantee, unless the script expects it', () => {
  const text = 'raft 1\nnodes 4\nbug half-quorum\npartition n1 n2 | n3 n4\ntimeout n1\ntimeout n3\nwait 100\n';
  const found = (last: string) => seedFindings([runDot(read(text + last), 1)]).map((one) => one.text);
  expect(found('end')[0]).toMatch(/^1 seed breaks “/);
  expect(found('expect violation\nend')).toEqual([]);
});
