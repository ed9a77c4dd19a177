// Compares the speed of a simulated MapReduce word count, with all checks, to a plain loop over the same text.
import { loadJobBook } from '../src/content/books/books.ts';
import { checkedStep } from '../src/engine/check/checkedStep.ts';
import { followKey } from '../src/engine/timeline/followKey.ts';
import { CHECKED_STEPPER, simulatedSource } from '../src/engine/timeline/source.ts';
import { createTimeline, stepCursor } from '../src/engine/timeline/timeline.ts';
import { evaluateCondition } from '../src/engine/world/conditions.ts';
import { createWorld } from '../src/engine/world/create.ts';
import { DEFAULT_JOB, type JobData } from '../src/model/jobs/mapreduce.ts';
import { defaultSetupFor } from '../src/model/scenario/setup.ts';
import { type Benchmark, timed } from './row.ts';

/** Each run splits the book differently, because task results are cached. */
const SPLITS = [7, 8, 9, 10, 11];

/** Milliseconds in which the job is done. */
function timeJob(splits: number, data: JobData): number {
  const setup = defaultSetupFor({ ...DEFAULT_JOB, splits });
  const scenario = { version: 1, title: 'Word count of a book', setup, script: [], userCommands: [] } as const;
  let world = createWorld(scenario, data);
  const time = timed(() => {
    while (world.tally.doneAt === null) world = checkedStep(world).world;
  });
  if (!evaluateCondition(world, { kind: 'output matches' }).holds) throw new Error('the job has counted wrongly');
  return time;
}

/** Milliseconds in which one loop does the same. */
function timeLoop(text: string): number {
  const counts = new Map<string, number>();
  const time = timed(() => {
    for (const [word] of text.matchAll(/\p{L}+/gu)) counts.set(word, (counts.get(word) ?? 0) + 1);
  });
  if (counts.get('Moby') === undefined) throw new Error('the loop has counted wrongly');
  return time;
}

interface Measured {
  /** The book's size, in MB. */
  readonly size: number;
  /** The best times of the job and of the plain loop, in ms. */
  readonly job: number;
  readonly loop: number;
}

let measured: Promise<Measured> | undefined;

/** Job and loop in turn, once for all rows. */
function measuredOnce(): Promise<Measured> {
  measured ??= measure();
  return measured;
}

async function measure(): Promise<Measured> {
  const data = await loadJobBook({ job: DEFAULT_JOB });
  const [text = ''] = Object.values(data.texts);
  const times = SPLITS.map((splits) => ({ loop: timeLoop(text), job: timeJob(splits, data) }));
  return {
    size: new TextEncoder().encode(text).length / 1e6,
    job: Math.min(...times.map(({ job }) => job)),
    loop: Math.min(...times.map(({ loop }) => loop)),
  };
}

/** Text that a job counts in a second. */
export const counted: Benchmark = {
  name: 'word count of a book by MapReduce, 3 workers, invariants on',
  budget: 1.29,
  unit: 'MB/s',
  isAlone: true,
  run: async () => {
    const { size, job } = await measuredOnce();
    return (size * 1000) / job;
  },
};

/** In relation to one loop in one process, which neither sorts nor sends. */
export const slowdown: Benchmark = {
  name: 'word count of a book, times as long as a plain loop',
  budget: 4.67,
  unit: 'x',
  isAlone: true,
  run: async () => {
    const { job, loop } = await measuredOnce();
    return job / loop;
  },
};

/** The first word is the most frequent one, which the engine has to find first. */
export const followed: Benchmark = {
  name: 'following a word through Moby-Dick, the slowest of five',
  budget: 174,
  aim: 100,
  unit: 'ms',
  isAlone: true,
  run: async () => {
    const setup = defaultSetupFor(DEFAULT_JOB);
    const scenario = { version: 1, title: '', setup, script: [], userCommands: [] } as const;
    const timeline = createTimeline(simulatedSource(scenario, CHECKED_STEPPER, await loadJobBook(setup)));
    while (timeline.place.world.tally.doneAt === null) stepCursor(timeline);
    const timeWord = (word: string | null): number =>
      timed(() => {
        const trail = followKey(timeline, word);
        if (Number(trail?.output?.values[0]) !== trail?.shuffled?.count) throw new Error('the word was lost');
      });
    return Math.max(...[null, 'whale', 'a', 'Ahab', 'sea'].map(timeWord));
  },
};
