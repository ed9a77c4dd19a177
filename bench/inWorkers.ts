// Runs a worker of the benchmark in a blank page, without the web app.
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { build } from 'vite';

/** Returns the code of a worker in this folder as one script. */
export async function workerCode(file: string): Promise<string> {
  const entry = join(import.meta.dirname, '..', 'bench', file);
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, lib: { entry, formats: ['iife'], name: 'worker' } },
  });
  const [result] = Array.isArray(built) ? built : [];
  if (!result) throw new Error('the worker was not built');
  return result.output[0].code;
}

/** Starts a new worker for each request, all at once. Returns their answers, and the ms until the last one. */
export function askWorkers(
  page: Page,
  code: string,
  requests: readonly unknown[],
): Promise<{ answers: number[]; ms: number }> {
  return page.evaluate(
    async ([script, all]) => {
      const start = performance.now();
      const ask = (request: unknown): Promise<number> => {
        const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
        worker.postMessage(request);
        return new Promise<number>((resolve, reject) => {
          worker.onmessage = ({ data }) => resolve(data);
          worker.onerror = ({ message }) => reject(new Error(message));
        }).finally(() => worker.terminate());
      };
      return { answers: await Promise.all(all.map(ask)), ms: performance.now() - start };
    },
    [code, requests] as const,
  );
}
