// How fast the engine runs where the page runs it: in a worker of the browser. In Node, for the shell commands, it's slower.
import { join } from 'node:path';
import { build } from 'vite';
import type { StepName } from './engineWorker.ts';
import { inChromium } from './onPage.ts';
import type { Benchmark } from './row.ts';

/** The worker's code as one script. */
async function workerCode(): Promise<string> {
  const entry = join(import.meta.dirname, '..', 'bench', 'engineWorker.ts');
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, lib: { entry, formats: ['iife'], name: 'engineWorker' } },
  });
  const [result] = Array.isArray(built) ? built : [];
  if (!result) throw new Error('the worker was not built');
  return result.output[0].code;
}

/** Steps a second, measured in a new worker. */
async function speed(name: StepName): Promise<number> {
  const code = await workerCode();
  return inChromium(async (browser) => {
    const page = await browser.newPage();
    return page.evaluate(
      ([script, step]) =>
        new Promise<number>((resolve, reject) => {
          const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
          worker.onmessage = ({ data }) => resolve(data);
          worker.onerror = ({ message }) => reject(new Error(message));
          worker.postMessage(step);
        }),
      [code, name] as const,
    );
  });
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
