// How fast the searches for bugs are, on one core, with all rules checked after every step.
import { searchExhaustively } from '../src/engine/search/exhaustive.ts';
import { findBugs, searchStartWorlds } from '../src/engine/search/findBugs.ts';
import { DEFAULT_SETUP } from '../src/model/scenario/setup.ts';
import type { World } from '../src/model/world.ts';
import { type Benchmark, timed } from './row.ts';

const WARM_UP = 3000;
const RUNS = 5000;

/** Steps a second of random runs of the correct engine, from a plain setup. */
export const random: Benchmark = {
  name: 'random search, 5 servers, checked steps',
  budget: 134_000,
  unit: 'steps/s',
  isAlone: true,
  run: () => {
    const search = findBugs({
      starts: searchStartWorlds(DEFAULT_SETUP),
      seed: 1,
      goal: null,
      shard: { index: 0, count: 1 },
    });
    const until = (runs: number): number => {
      for (;;) {
        const { value } = search.next();
        if (value.failed > 0) throw new Error('the correct engine broke a rule');
        if (value.runs >= runs) return value.steps;
      }
    };
    let steps = until(WARM_UP);
    const speeds = [1, 2, 3].map((stretch) => {
      const before = steps;
      const time = timed(() => {
        steps = until(WARM_UP + stretch * RUNS);
      });
      return ((steps - before) * 1000) / time;
    });
    return Math.max(...speeds);
  },
};

/** States a second, known ones included, of all runs with three servers, one value and two elections. */
export const exhaustive: Benchmark = {
  name: 'exhaustive search, 3 servers, generated states',
  budget: 232_000,
  unit: 'states/s',
  isAlone: true,
  run: () => {
    const [start] = searchStartWorlds({ ...DEFAULT_SETUP, servers: 3, noop: false }) as [World];
    const limits = { timeout: 2, start: 1, heartbeat: 0, duplicate: 0, crash: 0, snapshot: 0 };
    const speeds = [1, 2, 3].map(() => {
      let generated = 0;
      const time = timed(() => {
        const reports = searchExhaustively(start, limits, 1_000_000);
        let next = reports.next();
        while (!next.done) next = reports.next();
        if (!next.value.isComplete) throw new Error('the search gave up');
        ({ generated } = next.value);
      });
      return (generated * 1000) / time;
    });
    return Math.max(...speeds);
  },
};
