import { expect, it } from 'vitest';
import { matching } from './matching.ts';

const ITEMS = [
  { id: 'a', group: 'Log', title: 'Cuts its log', about: 'After a vote, it can’t go on.' },
  { id: 'vote-twice', group: 'Elections', title: 'Says yes again', about: '', keywords: 'etcd' },
  { id: 'c', group: 'Log', title: 'Keeps entries', about: '' },
];
const found = (typed: string) =>
  [...matching(ITEMS, typed)].map(([group, items]) => [group, ...items.map(({ id }) => id)]);

it('shows everything by group before anything is typed', () => {
  expect(found(' ')).toEqual([
    ['Log', 'a', 'c'],
    ['Elections', 'vote-twice'],
  ]);
});

it('finds names before descriptions, and needs every word', () => {
  expect(found('VOTE')).toEqual([
    ['Elections', 'vote-twice'],
    ['Log', 'a'],
  ]);
  expect(found('etcd vote')).toEqual([['Elections', 'vote-twice']]);
  expect(found("can't")).toEqual([['Log', 'a']]);
  expect(found('vote (')).toEqual([]);
});
