import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createWorkerPool, IDLE_MS, type WorkerPool } from './pool.ts';
import { createEngineConnection, type EngineWorker } from './remote.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const REQUEST = { type: 'judge', operations: [] } as const;

/** A worker's reply is the worker itself. It takes so long that jobs meet the end of idle workers. */
function setUp(size: number): { pool: WorkerPool; running: Set<unknown> } {
  const running = new Set<unknown>();
  function start(): EngineWorker {
    const worker = {
      onmessage: null as ((message: unknown) => void) | null,
      postMessage: ({ id }: { id: number }) =>
        void setTimeout(() => worker.onmessage?.({ data: { id, body: worker } }), IDLE_MS / 4),
      terminate: (): void => void running.delete(worker),
    };
    running.add(worker);
    return worker as unknown as EngineWorker;
  }
  return { pool: createWorkerPool(Array.from({ length: size }, () => createEngineConnection({ start }))), running };
}

it('gives each job one worker of its own, in order, also after a job has failed, and keeps one worker', () => {
  const job = fc.record({
    pauseMs: fc.constantFrom(0, 1, IDLE_MS, 2 * IDLE_MS),
    requests: fc.nat(4),
    fails: fc.boolean(),
  });
  return fc.assert(
    fc.property(fc.array(job, { minLength: 1 }), async (jobs) => {
      const { pool, running } = setUp(3);
      const lent = new Set<unknown>();
      const begun: number[] = [];
      const results: Promise<unknown>[] = [];
      for (const [i, { pauseMs, requests, fails }] of jobs.entries()) {
        const result = pool.withWorker(async (ask) => {
          begun.push(i);
          const worker = await ask(REQUEST);
          expect([running.has(worker), lent.has(worker)]).toEqual([true, false]);
          lent.add(worker);
          for (let n = 0; n < requests; n++) expect(await ask(REQUEST)).toBe(worker);
          lent.delete(worker);
          return fails ? Promise.reject(i) : i;
        });
        results.push(result.catch((error: unknown) => error));
        await vi.advanceTimersByTimeAsync(pauseMs);
      }
      await vi.runAllTimersAsync();
      expect([await Promise.all(results), begun, running.size]).toEqual([[...jobs.keys()], [...jobs.keys()], 1]);
    }),
    { numRuns: 50 },
  );
});

it('starts no worker by itself, and gives the first job the warm one', async () => {
  const { pool, running } = setUp(3);
  await vi.runAllTimersAsync();
  expect(running.size).toBe(0);
  pool.warmUp();
  pool.warmUp();
  await vi.advanceTimersByTimeAsync(1);
  const warm = [...running];
  await vi.runAllTimersAsync();
  const reply = pool.ask(REQUEST);
  await vi.runAllTimersAsync();
  expect(warm).toEqual([await reply]);
});
