// What a job's table shows is true of the job's input, files and attempts.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { followKey } from '../../../engine/timeline/followKey.ts';
import { simulatedSource } from '../../../engine/timeline/source.ts';
import { createTimeline, seek, type Timeline } from '../../../engine/timeline/timeline.ts';
import { countJobFiles } from '../../../model/jobs/jobFileCounts.ts';
import { formatRecord } from '../../../model/jobs/jobRecords.ts';
import { jobTable } from '../../../model/jobs/jobTable.ts';
import type { JobName } from '../../../model/jobs/mapreduce.ts';
import { read } from '../../session/page.fixture.ts';
import { file } from '../../tests/sampleJob.fixture.ts';
import { markAttempts } from './attemptMarks.ts';
import { listRecords } from './fileRecords.ts';
import { fitQuote } from './fitQuote.ts';
import { followedKeyIn } from './followedKey.ts';
import { outputRows } from './outputRows.ts';
import { taskSummaries } from './tasks.ts';
import { emittedCount, fileText, needsExplaining, otherTasks, trailText } from './trailText.ts';

function runOf(text: string, tick: number): Timeline {
  const timeline = createTimeline(simulatedSource(read(text)));
  seek(timeline, { tick });
  return timeline;
}

function mapsOf({ place: { world } }: Timeline) {
  const table = jobTable(world);
  if (!table) throw new Error('no job');
  return { table, maps: taskSummaries(world, table, countJobFiles(world), 'map', world.now) };
}

it('lists the records that were written to a file, and counts the rest', async () => {
  const text = fc.constantFrom('', 'a', 'a b', 'a\tb', 'a\nb', '\\n', '鲸');
  await fc.assert(
    fc.property(fc.array(fc.record({ key: text, value: text })), fc.nat(12), (records, limit) => {
      const written = file('mr-out-0', records.map(({ key, value }) => formatRecord(key, value)).join(''));
      expect(listRecords(written, limit)).toEqual({
        records: records.slice(0, limit),
        others: records.slice(limit).length,
      });
      expect(outputRows([written])).toMatchObject(records.map((record) => ({ ...record })));
    }),
    { seed: 1 },
  );
});

it('quotes a line whole if it fits, and otherwise keeps the key in sight', () => {
  const excerpt = ['Call me.\nThe cat ran, and ', ' dog didn’t!\nIt slept.'];
  const leads = [60, 33, 25].map((room) => fitQuote(excerpt, 'the', room)[0]);
  expect(leads).toEqual(['Call me.\nThe cat ran, and ', '…The cat ran, and ', '…ran, and ']);
});

it('marks the attempt that counts, and tells a late one from a crashed one', () => {
  const text = `raft 1
job wordcount  input text "the cat sat on the mat\\nthe dog saw the cat\\na cat and a dog"  splits 3  reduces 2  workers 3  task-timeout 1500
+60 crash w1
pause w2
wait 2000
resume w2
await job done`;
  const marksAt = (tick: number) =>
    mapsOf(runOf(text, tick)).maps.map((task) =>
      markAttempts(task)
        .map(({ record, mark }) => `${record.worker} ${mark}`)
        .join(', '),
    );
  expect(marksAt(3487)).toEqual(['w1 failed, w3 counts', 'w2 counts, w3 ignored', 'w3 none']);
  expect(marksAt(2000)[1]).toMatch(/^w2 overdue/);
});

const CATS = 'input text "the cat sat on the mat\\nthe dog saw the cat\\na cat and a dog"  splits 3';

function followedAt(timeline: Timeline, key: string | null = null) {
  const trail = followKey(timeline, key);
  if (!trail) throw new Error('no trail');
  return followedKeyIn(timeline.place.world, trail);
}

it('marks every match of grep, whichever line is followed', () => {
  const { trail } = followedAt(runOf(`raft 1\njob grep cat  ${CATS}`, 0));
  expect(trail.inputs.map((input) => [emittedCount(input), input.excerpt.join('[cat]')])).toEqual([
    [1, 'the [cat] sat on the mat\n'],
    [1, 'the dog saw the [cat]\n'],
    [1, 'a [cat] and a dog\n'],
  ]);
});

it('tells a file that will never be written from one that is still to come', () => {
  const text = `raft 1\njob wordcount  ${CATS}  reduces 4\nbug no-empty-file`;
  const cellsAt = (tick: number) => {
    const { parts, outputs } = followedAt(runOf(text, tick)).files;
    return [parts[2]?.[2], outputs[2]].map((cell) => cell && fileText('file', cell));
  };
  expect(cellsAt(10)).toEqual(Array(2).fill('file: not written yet'));
  expect(cellsAt(5000)).toEqual(Array(2).fill('file: missing, although its task is done'));
  const timeline = runOf(text, 5000);
  const followed = followedAt(timeline);
  expect(needsExplaining('wordcount', followed)).toBe(true);
  expect(trailText({ name: 'wordcount', pattern: '' }, followed, mapsOf(timeline).maps).replace(/\s/g, ' ')).toBe(
    'The file of map 2 for reduce 2 is missing. Without all its files, reduce 2 gave up and wrote nothing. The output has no line for “the”.',
  );
});

const word = fc.constantFrom('the', 'there', 'The', 'didn’t', '鲸', 'http://a.b', 'http://a.b/the', '');
const randomJob = fc.record({
  name: fc.constantFrom<JobName>('wordcount', 'index', 'sort', 'urls', 'grep'),
  lines: fc.array(fc.array(word, { minLength: 1, maxLength: 3 }), { minLength: 4, maxLength: 10 }),
  fault: fc.constantFrom(['pause w1', 'resume w1'], ['crash w2', 'restart w2'], ['crash m1', 'restart m1']),
  at: fc.integer({ min: 1, max: 500 }),
  from: fc.nat(2),
  rows: fc.nat(3),
});

async function checkRandomJobs(numRuns: number): Promise<void> {
  let repeated = 0;
  // Workers exit while their coordinator is away, so they are restarted too.
  await fc.assert(
    fc.property(randomJob, ({ name, lines, fault, at, from, rows }) => {
      const input = [...lines.map((words) => words.join(' ')), 'the http://a.b'].join('\\n');
      const timeline = runOf(
        `raft 1
job ${name === 'grep' ? 'grep he' : name}  input text "${input}"  splits 5  reduces 2  task-timeout 400  map-sleep 150
@${at} ${fault[0]}
+700 ${fault[1]}
restart workers`,
        6000,
      );
      const trail = followKey(timeline, null);
      if (!trail) throw new Error('no trail');
      const followed = followedKeyIn(timeline.place.world, trail);
      const { table, maps } = mapsOf(timeline);
      // The rows in sight and the line about the others add up to what the reduce task has read, or to grep's matching lines.
      const inSight = trail.inputs.slice(from, from + rows);
      const others = otherTasks(followed, { from, to: from + rows });
      expect(inSight.length + others.tasks).toBe(maps.length);
      expect(inSight.reduce((sum, one) => sum + emittedCount(one), others.records)).toBe(
        name === 'grep' ? input.split('\\n').filter((line) => line.includes('he')).length : trail.shuffled?.count,
      );
      // Without a bug, nothing is called wrong.
      expect(needsExplaining(name, followed)).toBe(false);
      // These inputs are quoted whole, with a highlight for each record, or for each match of grep.
      if (name === 'grep')
        expect(trail.inputs.flatMap(({ excerpt }) => excerpt.slice(1))).toHaveLength(input.split('he').length - 1);
      else if (name !== 'index') for (const { count, excerpt } of trail.inputs) expect(excerpt).toHaveLength(count + 1);
      // The tick is on the worker whose result the coordinator has.
      for (const task of maps.filter(({ attempts }) => attempts.length > 1)) {
        const ticked = markAttempts(task).filter(({ mark }) => mark === 'counts');
        const accepted = table.maps[task.number]?.attempts.filter(({ status }) => status === 'done');
        expect(ticked.map(({ record }) => record.worker)).toEqual(accepted?.map(({ worker }) => worker));
        repeated++;
      }
    }),
    { seed: 1, numRuns },
  );
  expect(repeated).toBeGreaterThan(0);
}

it('shows true sums, highlights and ticks for random jobs with faults', () => checkRandomJobs(10));
it('shows them for many more jobs', LONG, () => checkRandomJobs(150));
