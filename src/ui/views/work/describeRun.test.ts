import { expect, it } from 'vitest';
import { QUESTION_LINKS_1_0 } from '../../store/saved/releases.fixture.ts';
import { describeRun } from './describeRun.ts';

it('shows a run’s text, but none of a link for students or a damaged link', () => {
  expect(describeRun(QUESTION_LINKS_1_0.unfinishedRun).text).toContain('crash n2');
  for (const link of [QUESTION_LINKS_1_0.question, 'v=1&s=?'])
    expect(describeRun(link)).toEqual({ name: null, text: '' });
});

it.each([
  ['title Your cluster', 'Your cluster'],
  ['nodes 3', 'Untitled'],
])('names a run with %j as Play does', (setup, name) => {
  expect(describeRun(`v=1&t=${encodeURIComponent(`raft 1\n${setup}\n@0 timeout n1`)}`).name).toBe(name);
});
