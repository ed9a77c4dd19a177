// Judges a time of the page against runs of the engine without the page. The two take turns, because these times follow the
// machine's speed of the moment, which the calibrations don't predict.
import { availableParallelism } from 'node:os';
import type { Browser } from '@playwright/test';
import { askWorkers, workerCode } from './inWorkers.ts';
import type { Measured } from './row.ts';

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/** Returns the ms that new workers of a blank page, one on each core, need for `runs` seeds of each row of Figure 16. */
async function timeRuns(browser: Browser, code: string, runs: number): Promise<number> {
  const seeds = Array.from({ length: runs }, (_, i) => i + 1);
  const cores = availableParallelism();
  const shares = Array.from({ length: cores }, (_, core) => seeds.filter((seed) => seed % cores === core));
  const page = await browser.newPage();
  const { ms } = await askWorkers(page, code, shares);
  await page.context().close();
  return ms;
}

export interface Turns {
  readonly rounds: number;
  /** The reference's seeds for each of the four rows. It should take about as long as the page. */
  readonly runs: number;
}

/** Returns the median of the rounds' ratios. `timePage` returns ms, and leaves the page idle. */
export async function againstRuns(
  browser: Browser,
  { rounds, runs }: Turns,
  timePage: () => Promise<number>,
): Promise<Measured> {
  const code = await workerCode('runsWorker.ts');
  const turns: { page: number; reference: number }[] = [];
  for (let round = 0; round < rounds; round++) {
    turns.push({ page: await timePage(), reference: await timeRuns(browser, code, runs) });
  }
  const [page, reference] = [median(turns.map((turn) => turn.page)), median(turns.map((turn) => turn.reference))];
  return {
    value: median(turns.map((turn) => turn.page / turn.reference)),
    detail: `${Math.round(page)} ms against ${Math.round(reference)} ms for ${(4 * runs).toLocaleString('en')} runs without the page`,
  };
}
