// How long it takes to decide whether a long history of many clients is linearizable.
import { generateLinearizableHistory } from '../src/engine/history/legalHistory.ts';
import { decideLinearizability } from '../src/engine/history/linearizability.ts';
import { type Benchmark, timed } from './row.ts';

/** Returns the best of five times, in ms, to check a linearizable history of this size. */
export function measureHistory(seed: number, operations: number, clients: number, keys: number): number {
  const history = generateLinearizableHistory({ seed, operations, clients, keys });
  const times = [1, 2, 3, 4, 5].map(() => {
    return timed(() => {
      const { verdict } = decideLinearizability(history);
      if (verdict !== 'linearizable') throw new Error(`a legal history was found ${verdict}`);
    });
  });
  return Math.min(...times);
}

/** The history of a long session. */
export const ordinary: Benchmark = {
  name: 'linearizability of 10,000 operations, 10 keys, 20 clients',
  budget: 84.7,
  unit: 'ms',
  isAlone: true,
  run: () => measureHistory(1, 10_000, 20, 10),
};

/** A history far longer than any real session. */
export const large: Benchmark = {
  name: 'linearizability of 50,000 operations, 10 keys, 50 clients',
  budget: 785,
  unit: 'ms',
  isAlone: true,
  run: () => measureHistory(1, 50_000, 50, 10),
};
