// How long somebody waits for all lab tests.
import { runLabTest } from '../src/cli/batch/labRun.ts';
import { loadJobBook } from '../src/content/books/books.ts';
import { LABS } from '../src/content/labs/labs.ts';
import { DEFAULT_JOB } from '../src/model/jobs/mapreduce.ts';
import { type Benchmark, timed } from './row.ts';

export const allLabs: Benchmark = {
  name: 'all lab tests on one seed, one core',
  budget: 72,
  unit: 's',
  isAlone: true,
  run: async () => {
    const books = await loadJobBook({ job: DEFAULT_JOB });
    const milliseconds = timed(() => {
      for (const lab of LABS) if (!runLabTest(lab, 1, books).ok) throw new Error(`the lab test ${lab.id} failed`);
    });
    return milliseconds / 1000;
  },
};
