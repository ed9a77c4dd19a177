// How many more runs of a lab's test somebody gets from `record` than from `go test` in parallel.
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeLab } from '../recorder/lab.ts';
import { goTestRate, recordRate } from './labRates.ts';
import type { Benchmark } from './row.ts';

const TESTS_FOLDER = join(import.meta.dirname, '..', 'recorder', 'testdata', 'bench');

/** How many runs at once make `go test` fastest, for each core. */
const AT_ONCE_PER_CORE = { ReElection: 200, Backup: 75, Figure8Unreliable: 40 };

/** Below the ratios in docs/design/performance.md, because they vary between runs. */
const BUDGETS = { ReElection: 1.5, Backup: 0.8, Figure8Unreliable: 1 };

/** Halves the runs at once until all pass. An overloaded machine fails tests that are correct. */
async function passingGoTestRate(lab: string, test: string, atOnce: number): Promise<number> {
  const { runsPerMinute, failures } = await goTestRate(lab, test, atOnce);
  if (failures === 0) return runsPerMinute;
  if (atOnce === 1) throw new Error(`${test} fails even alone`);
  return passingGoTestRate(lab, test, Math.ceil(atOnce / 2));
}

export const againstGoTest: Benchmark[] = Object.entries(AT_ONCE_PER_CORE).map(([test, atOncePerCore]) => ({
  name: `record, ${test}: times as many runs as go test in parallel`,
  budget: BUDGETS[test as keyof typeof BUDGETS],
  unit: 'times',
  isGain: true,
  async run() {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-bench-'));
    const lab = makeLab(folder.path, 2021);
    cpSync(TESTS_FOLDER, lab, { recursive: true });
    const plain = await passingGoTestRate(lab, test, atOncePerCore * availableParallelism());
    return (await recordRate(lab, test)) / plain;
  },
}));
