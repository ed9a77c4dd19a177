import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { allFiles, type StoredFile } from '../../model/jobs/jobFiles.ts';
import { storeOf, workersOf } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { followKey } from './followKey.ts';
import { simulatedSource } from './source.ts';
import { createTimeline, seek, stepCursor, type Timeline } from './timeline.ts';

function timelineOf(text: string): Timeline {
  const read = parse(text);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  return createTimeline(simulatedSource(read.scenario));
}

it('shows why a word is counted twice, and why another one is not', () => {
  const timeline = timelineOf(findPresetOrLesson('appended-output')?.text ?? '');
  seek(timeline, { tick: 15_000 });
  expect(followKey(timeline, null)).toMatchObject({
    key: 'the',
    inputs: [{ count: 4 }, { count: 2 }],
    parts: [{ count: 8 }, { count: 2 }],
    shuffled: { count: 10 },
    output: { values: ['10'] },
  });
  // Its reduce task had read the file before w1 appended to it.
  expect(followKey(timeline, 'sea')).toMatchObject({
    parts: [{ count: 2 }, { count: 0 }],
    shuffled: { count: 1 },
    output: { values: ['1'] },
  });
});

it('quotes the word itself, and not a longer one', () => {
  const timeline = timelineOf('raft 1\njob wordcount  input text "other, the end, the"  splits 1\n');
  expect(followKey(timeline, 'the')?.inputs).toEqual([{ count: 2, excerpt: ['other, ', ' end, ', '\n'] }]);
});

it('quotes a URL or an indented line only where it is the whole key', () => {
  const excerpt = (job: string, text: string, key: string) =>
    followKey(timelineOf(`raft 1\njob ${job}  input text "${text}"  splits 1\n`), key)?.inputs[0]?.excerpt;
  expect(excerpt('urls', 'http://a.b/c http://a.b.', 'http://a.b')).toEqual(['http://a.b/c ', '.\n']);
  expect(excerpt('sort', ' a\\n a b', ' a')).toEqual(['', '\n a b\n']);
});

it('offers the nearest keys for one that is never emitted', () => {
  const timeline = timelineOf(`raft 1\njob wordcount  input text "我爱北京，北京爱我。 Whales didn't see the whale"\n`);
  const nearest = ['北京', "didn't", 'WHALE', 'whale', 'zebra'].map((key) => followKey(timeline, key)?.nearest);
  expect(nearest).toEqual([['我爱北京', '北京爱我'], ['didn'], ['whale', 'Whales'], [], []]);
});

const word = fc.constantFrom('the', 'there', 'he', 'a\\the', 'a\tthe', '鲸', '__proto__', 'http://a.b/the', '1', '');
const randomJob = fc.record({
  name: fc.constantFrom('wordcount', 'index', 'sort', 'urls', 'grep he'),
  lines: fc.array(fc.array(word, { minLength: 1, maxLength: 3 }), { minLength: 4, maxLength: 12 }),
  reduces: fc.integer({ min: 1, max: 3 }),
  bug: fc.constantFrom('', 'bug append-output', 'bug early-reduce'),
  fault: fc.constantFrom(['pause w1', 'resume w1'], ['crash w2', 'restart w2'], ['crash store', 'restart store']),
  at: fc.integer({ min: 1, max: 700 }),
  pick: fc.nat(),
});

it('counts what a plain count of the files gives, after every read and write of random runs', LONG, async () => {
  let [doubled, shuffles] = [0, 0];
  await fc.assert(
    fc.property(randomJob, ({ name, lines, reduces, bug, fault, at, pick }) => {
      const text = `${lines.map((words) => words.join(' ')).join('\n')}\nthe http://c.d`;
      const input = text.replace(/[\\\t\n]/g, (letter) => `\\u{${letter.charCodeAt(0).toString(16)}}`);
      const timeline = timelineOf(`raft 1
job ${name}  input text "${input}"  splits 3  reduces ${reduces}  task-timeout 400  map-sleep 150  reduce-sleep 150
${bug}
@${at} ${fault[0]}
+1500 ${fault[1]}`);
      const keys = followKey(timeline, null)?.frequent ?? [];
      const key = keys[pick % keys.length] ?? '';
      const written = JSON.stringify(key).slice(1, -1);
      const plainCount = (files: readonly StoredFile[]): number =>
        files.flatMap(({ text }) => text.split('\n')).filter((line) => line.split('\t')[0] === written).length;
      const countsRead = new Set<number | undefined>();
      for (let step = 0; step < 200; step++) {
        if (!stepCursor(timeline).some(({ type }) => /^File|TaskStarted/.test(type))) continue;
        const { world } = timeline.place;
        const trail = followKey(timeline, key);
        if (!trail) throw new Error('no trail');
        for (const file of allFiles(storeOf(world)?.files ?? {})) {
          const [, row, column] = /^mr-(\w+)-(\d+)$/.exec(file.name) ?? [];
          if (Number(column) !== trail.reduce) continue;
          const count = plainCount([file]);
          expect((row === 'out' ? trail.output : trail.parts[Number(row)])?.count).toBe(count);
          if (row === 'out' || file.partial || count === trail.inputs[Number(row)]?.count) continue;
          expect(bug).toBe('bug append-output');
          doubled++;
        }
        for (const { assignment, input: files } of workersOf(world))
          if (files && assignment?.task.kind === 'reduce' && assignment.task.number === trail.reduce)
            countsRead.add(plainCount(files));
        expect(countsRead.size === 0 ? trail.shuffled === null : countsRead.has(trail.shuffled?.count)).toBe(true);
        if (trail.shuffled?.count) shuffles++;
      }
    }),
    { seed: 1, numRuns: 40 },
  );
  expect(Math.min(doubled, shuffles)).toBeGreaterThan(0);
});
