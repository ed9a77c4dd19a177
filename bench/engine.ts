// How fast the engine runs where the page runs it: in a worker of the browser. In Node, for the shell commands, it's slower.
import type { StepName } from './engineWorker.ts';
import { askWorkers, workerCode } from './inWorkers.ts';
import { inChromium } from './onPage.ts';
import type { Benchmark } from './row.ts';

/** Steps a second, measured in a new worker. */
async function speed(name: StepName): Promise<number> {
  const code = await workerCode('engineWorker.ts');
  const { answers } = await inChromium(async (browser) => askWorkers(await browser.newPage(), code, [name]));
  return answers[0] ?? Number.NaN;
}

/** The engine's speed without invariant checks. */
export const unchecked: Benchmark = {
  name: 'engine, 5 servers, client load, invariants off',
  budget: 335_000,
  unit: 'steps/s',
  run: () => speed('unchecked'),
};

/** The engine's speed with all invariants checked after every step. */
export const checked: Benchmark = {
  name: 'engine, 5 servers, client load, invariants on',
  budget: 213_000,
  unit: 'steps/s',
  run: () => speed('checked'),
};
