// With the form's defaults, only a fault makes the coordinator give up on a task, and then it does so soon.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../../scripts/suites.ts';
import { loadJobBook } from '../../../content/books/books.ts';
import { largestTasks } from '../../../engine/mapreduce/taskSizes.ts';
import { runTrial } from '../../../engine/trials/trial.ts';
import { toArray } from '../../../model/base/list.ts';
import { JOB_NAMES } from '../../../model/jobs/mapreduce.ts';
import { print } from '../../../scenario/print.ts';
import { loadInterpreter } from '../../../userCode/quickjs/interpreter.ts';
import { JOB_MEMORY_MB, runOwnJob } from '../../../userCode/quickjs/ownJob.ts';
import { read } from '../../session/page.fixture.ts';
import { pastedText } from './inputFiles.ts';
import { DEFAULT_JOB_DRAFT, type JobDraft, parseJobDraft, withSpeedFor } from './jobDraft.ts';

const quickjs = await loadInterpreter(JOB_MEMORY_MB);

/** Starts the job as the form does. Then runs it again, and crashes the worker of one attempt as it begins to compute. */
async function checkDraft(changes: Partial<JobDraft>, pick: number): Promise<void> {
  const draft = { ...DEFAULT_JOB_DRAFT, pattern: 'a', ...changes };
  const parsed = parseJobDraft(draft);
  const job = parsed.ok && parsed.scenario.setup.job;
  if (!job) throw new Error('the form has errors');
  const { texts } = draft.own ? { texts: { [draft.own.name]: draft.own.text } } : await loadJobBook({ job });
  const text = print(withSpeedFor(parsed.scenario, largestTasks(job, { texts, results: null })));
  const own = job.name === 'custom' ? runOwnJob(quickjs, { job, texts }) : null;
  const data = { texts, results: own?.ok ? own.results : null };
  const attemptsWith = (script: string) => {
    const { ok, world } = runTrial(read(`${text}\n${script}\nawait job done within 20000\nend`), { until: null, data });
    expect(ok, job.name).toBe(true);
    return toArray(world.ghost.attempts);
  };
  const healthy = attemptsWith('');
  expect(
    healthy.filter(({ why, lateAt }) => why !== 'idle' || lateAt !== null),
    job.name,
  ).toEqual([]);

  const victim = healthy[pick % healthy.length];
  if (!victim) throw new Error('no attempt');
  const [late, ...others] = attemptsWith(`@${victim.startedAt} crash ${victim.worker}`).filter(({ lateAt }) => lateAt);
  expect([late?.task, others]).toEqual([victim.task, []]);
  expect(Number(late?.lateAt) - Number(victim.startedAt)).toBeLessThan(2000);
}

const WORDS = ['a', 'I', 'the', 'whale', 'harpooneer', 'didn’t', '鲸', 'किताब', 'http://a.b/c', '12', '\\', '\t'];

/** Few words make one reduce task large, long lines one map task, and a long name the records of grep and the index. */
const randomText = (maxChars: number) =>
  fc
    .record({
      words: fc.shuffledSubarray(WORDS, { minLength: 1 }),
      rareWords: fc.constantFrom(0, 30, 5000),
      chars: fc.constantFrom(0, 300, 4000, 11_000, 19_000, 30_000, 100_000).filter((chars) => chars <= maxChars),
      lineWords: fc.constantFrom(1, 3, 12, 200, 5000),
      name: fc.constantFrom('a.txt', `${'long '.repeat(11)}.txt`),
      draws: fc.iterator(fc.noBias(fc.nat())),
    })
    .map(({ words, rareWords, chars, lineWords, name, draws }) => {
      const draw = (below: number): number => draws.next().value! % below;
      const rare = () => [...`${draw(rareWords)}`].map((digit) => 'abcdefghij'[+digit]).join('');
      const word = () => (rareWords > 0 && draw(2) ? rare() : words[draw(words.length)]);
      let text = '';
      for (let lines = 0; lines < 3 || text.length < chars; lines++)
        text += `${Array.from({ length: 1 + draw(Math.min(lineWords, 6 + Math.floor(chars / 12))) }, word).join(' ')}\n`;
      return { ...pastedText(text), name };
    });

const checkRandomTexts = (name: JobDraft['name'], maxChars: number, numRuns: number) =>
  fc.assert(
    fc.property(
      randomText(maxChars),
      fc.constantFrom<JobDraft['coordinator']>('pull', 'push', 'replicated'),
      fc.nat(1000),
      (own, coordinator, seed) => checkDraft({ name, source: 'own', own, coordinator, seed: `${seed}` }, seed),
    ),
    { seed: 1 + JOB_NAMES.indexOf(name), numRuns, endOnFailure: true },
  );

it.each(JOB_NAMES)('only a crashed worker times out in %s', (name) => checkRandomTexts(name, 11_000, 1));

it.each(JOB_NAMES)('that holds for %s of longer texts, the book and numbers too', LONG, async (name) => {
  await checkRandomTexts(name, 100_000, byBreadth({ sample: 10, full: 40 }));
  await checkDraft({ name, source: 'numbers' }, 9);
  await checkDraft({ name }, 9);
});
