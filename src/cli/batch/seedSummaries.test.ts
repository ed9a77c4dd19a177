// Merges the notable seeds of several machines.
import { expect, it } from 'vitest';
import { mergeNotableSeeds } from './seedSummaries.ts';

const notable = (name: string, ...seeds: number[]) => ({
  name,
  runs: seeds.map((seed) => ({ seed, linesWithoutEffect: [5] })),
});

it('keeps the seeds of each scenario apart', () => {
  const first = [notable('a', 1), notable('b', 2)];
  const second = [notable('a', 3), notable('b', 4)];
  expect(mergeNotableSeeds([first, second])).toEqual([notable('a', 1, 3), notable('b', 2, 4)]);
});
