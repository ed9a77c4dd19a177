// Measures seek time and memory for long runs.

import { rand } from '../src/engine/base/rand.ts';
import { BUSY_SCENARIO } from './cluster.ts';
import { heapMegabytes } from './heap.ts';
import { type Benchmark, percentile95, timed } from './row.ts';

const STEPS = 1_000_000;

/** The run, made once for all rows, and what the heap grew by. */
let made: Promise<{ readonly to: (step: number) => void; readonly megabytes: number }> | null = null;

function longRun() {
  made ??= (async () => {
    const { createTimeline, seek } = await import('../src/engine/timeline/timeline.ts');
    const { simulatedSource } = await import('../src/engine/timeline/source.ts');
    const before = heapMegabytes();
    const timeline = createTimeline(simulatedSource(BUSY_SCENARIO));
    seek(timeline, { step: STEPS });
    if (timeline.place.world.step !== STEPS) throw new Error('the run has stopped short');
    return { to: (step: number) => void seek(timeline, { step }), megabytes: heapMegabytes() - before };
  })();
  return made;
}

async function seekTimes(from: number, seeks: number): Promise<number> {
  const { to } = await longRun();
  const places = Array.from({ length: seeks }, (_, i) => from + (rand(1, 'bench', i) % (STEPS - from)));
  return percentile95(places.map((step) => timed(() => to(step))));
}

/** The memory that the whole run's timeline takes. */
export const memory: Benchmark = {
  name: 'memory of a run of 1,000,000 steps',
  budget: 52,
  unit: 'MB',
  run: async () => (await longRun()).megabytes,
};

/** The time to seek to a random step. */
export const seekAnywhere: Benchmark = {
  name: 'seek to any of 1,000,000 steps, 95th percentile',
  budget: 29.1,
  unit: 'ms',
  run: () => seekTimes(0, 200),
};

/** Near the end, where scrubbing mostly happens. */
export const seekNear: Benchmark = {
  name: 'seek within the last 10,000 steps, 95th percentile',
  budget: 10,
  unit: 'ms',
  run: () => seekTimes(STEPS - 10_000, 200),
};

/** Includes the reply, which may grow with the number of actions. */
export const seekAfterActions: Benchmark = {
  name: 'seek after 1,000 actions by hand, with its reply, 95th percentile',
  budget: 116,
  unit: 'ms',
  isAlone: true,
  async run() {
    const { ACTIONS, runByHand } = await import('./byHand.ts');
    const { end, seek } = runByHand(ACTIONS);
    const steps = Array.from({ length: 200 }, (_, i) => rand(1, 'bench', i) % end.step);
    return percentile95(steps.map((step) => timed(() => void seek({ step }))));
  },
};
