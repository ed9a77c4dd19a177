import { expect, it } from 'vitest';
import { findPresetOrLesson } from '../../../content/presets/presets.ts';
import { lessonPausesOf } from '../../../engine/tests/lessonPauses.fixture.ts';
import type { KeyValue } from '../../../model/jobs/mapreduce.ts';
import { read } from '../../session/page.fixture.ts';
import { wordFlowOf } from './wordFlow.ts';

const flowsOf = (text: string) => lessonPausesOf(read(text)).map(({ world }) => wordFlowOf(world));
const flows = flowsOf(findPresetOrLesson('map-and-reduce')?.text ?? '');
const lines = (records: readonly (KeyValue | null)[]) => records.map((one) => `${one?.key} ${one?.value}`);

it('has only the input before a map task has written its files', () => {
  const [first] = flows;
  expect(first?.words).toEqual(['the', 'cat', 'sat']);
  expect(first?.maps[0]?.input.join('')).toBe('the cat sat on the mat');
  expect(first?.maps.map(({ workers }) => workers.length)).toEqual([1, 1, 0, 0]);
  expect(first?.maps.flatMap(({ files }) => files)).toEqual(Array(8).fill(null));
  expect(first?.reduces).toEqual(Array(2).fill({ workers: [], groups: null, output: null }));
});

it('follows each word through its files to its sum', () => {
  const { maps = [], reduces = [] } = flows.at(-1) ?? {};
  const written = lines(maps[0]?.files.flat() ?? []);
  expect(written.toSorted()).toEqual(['cat 1', 'mat 1', 'on 1', 'sat 1', 'the 1', 'the 1']);
  expect(lines(reduces.flatMap(({ output }) => output ?? []))).toEqual(expect.arrayContaining(['the 8', 'cat 3']));
  for (const { groups, output } of reduces) {
    const counted = groups?.map(({ key, values }) => `${key} ${values.length}`);
    expect(counted?.toSorted()).toEqual(lines(output ?? []));
  }
});

it.each(['index  input text "a"  reduces 2', 'wordcount  input text "a"  reduces 4'])(
  'is left out of job %s',
  (job) => {
    expect(flowsOf(`raft 1\njob ${job}\nstop Count the words.\nend`)).toEqual([null]);
  },
);
