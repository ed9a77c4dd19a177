import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { runDot } from '../../engine/trials/measurement.ts';
import { rowLabels } from '../../model/measure/measurement.ts';
import { rowStatistics } from '../../model/measure/statistics.ts';
import { parse } from '../../scenario/parse.ts';
import { print } from '../../scenario/print.ts';
import { rowScenario } from '../../scenario/rows.ts';
import { findQuestion } from '../questions/questions.ts';
import { findMeasurement, MEASUREMENTS } from './measurements.ts';
import { findPresetOrLesson } from './presets.ts';

function scenarioOf(text = '') {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

function measured(id: string, name: string, runs: number, edit = (text: string) => text) {
  const scenario = scenarioOf(edit(findMeasurement(id)?.text ?? ''));
  return rowLabels(scenario).map((_, row) => {
    const ofRow = rowScenario(scenario, row);
    const dots = Array.from({ length: runs }, (_, i) => runDot(ofRow, i + 1));
    expect(dots.filter(({ ok }) => !ok)).toEqual([]);
    const statistics = rowStatistics(dots, name);
    return { median: statistics?.median.value ?? Number.NaN, mean: statistics?.mean ?? Number.NaN };
  });
}

const medians = (...args: Parameters<typeof measured>) => measured(...args).map(({ median }) => median);
const within = (share: number, wanted = 0) =>
  expect.toSatisfy((value) => Math.abs(value - wanted) <= share * wanted, `within ${share} of ${wanted}`);

it.each(MEASUREMENTS)('$id answers a question, and each row runs', ({ id, question, text, source }) => {
  const scenario = scenarioOf(text);
  expect(findQuestion(question)).toBeDefined();
  expect(findPresetOrLesson(id)).toBeUndefined();
  expect(print(scenario)).toBe(text);
  expect(source?.rows.length ?? 0).toBeLessThanOrEqual(rowLabels(scenario).length);
  for (const row of rowLabels(scenario).keys()) expect(runDot(rowScenario(scenario, row), 1).ok).toBe(true);
});

describe('what the measurements say', LONG, () => {
  it('Figure 16, top: the medians are within 10 % of the paper’s, except with 5 ms of randomness', () => {
    const [narrow, ...others] = medians('measure-randomness', 'downtime', 1000);
    expect(others).toEqual([141, 146, 171].map((paper) => within(0.1, paper)));
    expect(narrow).toBeGreaterThan(2 * 150);
  }, 60_000);

  it('Figure 16, bottom: the time grows with the timeout, close to the paper’s', () => {
    const ours = medians('measure-timeout', 'downtime', 300);
    expect(ours).toEqual(findMeasurement('measure-timeout')?.source?.rows.map(({ median }) => within(0.2, median)));
    expect([ours[0], ours[4]]).toEqual([within(0.1, 30), within(0.1, 150)]);
  }, 60_000);

  it('the wide-area means are within 10 % of the dissertation’s', () => {
    const mean = (down: string) =>
      measured('measure-continents', 'downtime', 2000, (text) =>
        text.replace(/ \|.*/, '').replace('crash n1', `crash ${down}`),
      )[0]?.mean;
    expect([mean('n1'), mean('n1, n2')]).toEqual([within(0.1, 475), within(0.1, 650)]);
  }, 60_000);

  it('across continents, elections are slower, and need more terms unless the timeout grows', () => {
    const [near = 0, ...far] = medians('measure-continents', 'downtime', 300);
    expect(Math.min(...far)).toBeGreaterThan(1.3 * near);
    const [few = 0, many = 0, longer = 0] = measured('measure-continents', 'terms', 300).map(({ mean }) => mean);
    expect(many).toBeGreaterThan(1.3 * Math.max(few, longer));
  }, 60_000);

  it('PreVote prevents needless terms, and CheckQuorum alone adds some', () => {
    const [neither = 0, checkQuorum, ...preVote] = measured('measure-lost-messages', 'terms', 50).map(
      ({ mean }) => mean,
    );
    expect(checkQuorum).toBeGreaterThan(neither);
    expect(Math.max(...preVote)).toBeLessThan(neither / 20);
  }, 60_000);

  it('a read takes two round trips and a disk write, two round trips, or one', () => {
    expect(medians('measure-reads', 'read', 200)).toEqual([24.5, 20, 10].map((ms) => within(0.1, ms)));
  }, 60_000);

  it('etcd fails over in about 1.2 s, with or without PreVote', () => {
    const [on, off] = medians('measure-etcd-failover', 'downtime', 500);
    expect([on, off]).toEqual([within(0.05, 1225), within(0.03, on)]);
  }, 60_000);
});
