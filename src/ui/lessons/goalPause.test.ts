import { expect, it } from 'vitest';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { LINKED_TEXTS } from '../../links/linkedTexts.ts';
import { lessonTasks } from '../../model/scenario/director.ts';
import { read } from '../session/page.fixture.ts';
import { leadsOnWithoutPause } from './goalPause.ts';

function stopsWithoutPause(text = '') {
  const { script } = read(text);
  return lessonTasks(script)
    .map(({ stop }) => stop)
    .filter((stop) => leadsOnWithoutPause(script, stop));
}

it('only these goals of the course lead on without a pause', () => {
  const lessons = LESSONS.map(({ id, text }) => [id, stopsWithoutPause(text)] as const);
  expect(Object.fromEntries(lessons.filter(([, stops]) => stops.length > 0))).toEqual({
    'crash-the-leader': [1, 4, 9, 11, 15, 17, 20, 22],
    'one-server': [5],
    'choose-a-leader': [8],
    'log-and-commit': [10],
    'after-a-crash': [7],
    'two-sides': [6],
    'majorities-overlap': [6],
    'ask-again': [5],
    snapshots: [4],
    'read-index': [5],
    'add-a-server': [8],
    shards: [5, 8],
    'moving-a-shard': [7],
  });
});

it('the first lesson of 1.0.0 pauses at stops 14 and 21, after which it has no ring', () => {
  const released = LINKED_TEXTS['crash-the-leader']?.find(({ revision }) => revision === 'lVhZ');
  expect(stopsWithoutPause(released?.text)).toEqual([1, 4, 9, 11, 16, 19]);
});
