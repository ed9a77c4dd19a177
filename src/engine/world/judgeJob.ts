// Whether a MapReduce job is done, and done right.
import { fileNamed, type StoredFile } from '../../model/jobFiles.ts';
import { countCompleted, jobTable } from '../../model/jobTable.ts';
import type { JobPlan } from '../../model/mapreduce.ts';
import type { Condition } from '../../model/scenario.ts';
import type { World } from '../../model/world.ts';
import { storeOf } from '../../model/world.ts';
import { findDifference, sequentialLines } from '../mapreduce/sequential.ts';
import { outputsOf } from '../process/store.ts';
import { HOLDS, type Judgement, unmet } from './judgement.ts';

/** Judges a condition about a job. */
export function judgeJob(
  world: World,
  job: JobPlan,
  condition: Extract<Condition, { kind: 'job done' | 'output matches' }>,
): Judgement {
  const { tally } = world;
  if (job.missing !== null) return unmet({ code: 'input-missing', missing: job.missing });
  if (condition.kind === 'output matches') return judgeOutput(world);
  if (tally.doneAt !== null) return HOLDS;
  const completed = countCompleted(jobTable(world));
  const reduces = world.setup.job?.reduces ?? 0;
  return unmet({
    code: 'tasks-left',
    mapsDone: completed.map,
    maps: job.splits.length,
    reducesDone: completed.reduce,
    reduces,
  });
}

/** What one loop yields, by the first file of the input: it is the same object in all worlds of a run. */
const expected = new WeakMap<StoredFile, { readonly key: string; readonly lines: readonly string[] }>();

/** Are the outputs together what one loop over the whole input yields? */
function judgeOutput(world: World): Judgement {
  const store = storeOf(world);
  const { job: setup } = world.setup;
  if (!store || !setup || !world.job) return unmet({ code: 'no-job' });
  const inputs = world.job.splits.flatMap(({ file }) => fileNamed(store.files, file) ?? []);
  const [first] = inputs;
  if (!first) return unmet({ code: 'no-input' });
  const key = `${setup.name} ${setup.pattern} ${setup.splits} ${world.job.results?.digest ?? ''}`;
  let known = expected.get(first);
  if (known?.key !== key) {
    known = {
      key,
      lines: sequentialLines(
        setup,
        world.job,
        inputs.map(({ text }) => text),
      ),
    };
    expected.set(first, known);
  }
  const difference = findDifference(
    known.lines,
    outputsOf(store.files).map(({ text }) => text),
  );
  return difference === null ? HOLDS : unmet(difference);
}
