// The ranking, on a few entries of its own.
import { describe, expect, it } from 'vitest';
import type { Entry } from './entry.ts';
import { createIndex } from './entryIndex.ts';
import { readQuery } from './query.ts';
import { type Answers, bestAnswers, listMatches } from './ranking.ts';
import { subjectOf } from './subject.ts';

const entry = (kind: Entry['kind'], id: string, title: string, answer = '', more = {}): Entry => ({
  kind,
  id,
  title,
  answer,
  ...more,
});
const inLesson = { target: { scenario: 'disks' } };

const ENTRIES = [
  entry('caption', 'caption', 'Pictures', 'A snapshot replaces the log.', { target: { scenario: 'pictures' } }),
  entry('preset', 'preset', 'A snapshot', 'A snapshot replaces the log.'),
  entry('question', 'snapshot', 'What is a snapshot?', 'A snapshot replaces the log.', { wordings: 'compaction' }),
  entry('question', 'vote', 'When is votedFor reset?', 'In a higher term.'),
  entry('question', 'client-leader', 'client waits leader'),
  entry('question', 'leader-client', 'leader waits client'),
  entry('question', 'brain', 'How is split brain prevented?'),
  entry('stop', 'disk-1', 'Disks', 'The disk is slow.', inLesson),
  entry('stop', 'disk-2', 'Disks', 'The disk is full.', inLesson),
  entry('failure', 'agreement', 'failed to reach agreement'),
  entry('failure', 'apply', 'apply error'),
  entry('question', 'restore', 'How is a backup restored?', 'Keep paper, scissors, stone and glue.'),
  entry('caption', 'game', 'Game', 'Stone, paper, scissors, glue.'),
  entry('lab', '2B/backup', 'Backup'),
  entry('lab', '3B/backup', 'Backup'),
  entry('bug', 'lease', 'Lease', 'It ends late.', { details: 'etcd' }),
  entry('bug', 'lease-clock', 'A lease on a wrong clock', 'A lease is a lease.'),
  entry('bug', 'leader', 'The leader stays'),
  entry('bug', 'lead', 'Leads alone 孤独的国王'),
];
const index = createIndex([ENTRIES]);
const idsOf = (entries: readonly Entry[]) => entries.map(({ id }) => id).join(' ');
const summaryOf = ({ entries, hasGoodMatch }: Answers): string =>
  `${hasGoodMatch || entries.length === 0 ? '' : 'weak: '}${idsOf(entries)}`;

it.each([
  ['a question before a preset, and no caption that is far weaker', 'snapshots', 'snapshot preset'],
  ['by a wording', 'compacting', 'snapshot'],
  ['an exact title first', 'LEASE!', 'lease lease-clock'],
  ['an id first', 'lease-clock', 'lease-clock lease'],
  ['no caption by its scenario’s title', 'Pictures', ''],
  ['the same order of words first', 'leader waiting clients', 'leader-client client-leader'],
  ['one stop of a lesson', 'disk', 'disk-1'],
  ['one of the tests with the same name', 'Backup', '2B/backup restore'],
  ['a question before a test with an ordinary name', 'backup', 'restore 2B/backup'],
  ['a remembered sentence first', 'stone paper scissors glue', 'game restore'],
  ['no sentence by three words', 'stone paper scissors', 'restore game'],
  ['a name in lower case', 'votedfor', 'vote'],
  ['a missing letter', 'snapsot?', 'snapshot preset'],
  ['swapped letters', 'colck?', 'lease-clock'],
  ['no typo in a short word', 'dask?', ''],
  ['no typo in the first letter', 'znapshot?', ''],
  ['no word with two typos', 'snpsot?', ''],
  ['a word with “re”', 'recompact', 'snapshot'],
  ['an unfinished last word', 'split bra', 'brain'],
  ['no finished word by its start', 'snap ', ''],
  ['English by a Chinese synonym', '脑裂', 'brain'],
  ['a pasted message', 'config.go:475: foo(8230) bar baz qux failed to reach agreement', 'agreement'],
  ['a short title among other words', 'foo bar baz qux apply error', 'weak: apply'],
  ['half of a question that is surely ours', 'raft split brain glue', 'brain restore'],
  ['half of a question whose main word is unknown', 'raft split brain foo', 'weak: brain'],
  ['half of another question', 'split brain foo', 'weak: brain'],
  ['little of another question', 'snapshot foo bar', 'weak: snapshot preset'],
  ['what is surely ours, despite unknown words', 'raft snapshot foo bar baz qux', 'weak: snapshot preset'],
  ['everyday words that are scattered over an entry', 'restored glue', 'weak: restore'],
  ['two typos in a long word', 'compaktiun?', 'snapshot'],
  ['nothing for another system', 'Kafka failed to reach agreement', ''],
  ['nothing for filler', 'what is it', ''],
  ['nothing for nothing', '', ''],
  ['nothing past the limit', `${' '.repeat(400)}snapshot log`, ''],
])('finds %s', (_, typed, ids) => expect(summaryOf(bestAnswers(index, typed))).toBe(ids));

describe('a question is a sure answer', () => {
  const rows = createIndex([
    [
      ...ENTRIES,
      entry('question', 'full', 'When does a volume fill up?', 'Amber birch cedar daisy elm.', {
        wordings: 'why is storage scarce | “no space left on device”',
      }),
    ],
  ]);

  it.each([
    ['volume fills up', true],
    ['storage is scarce', true],
    ['why is storage scarce', true],
    ['why does a volume fill up', false],
    ['birch cedar daisy elm', true],
    ['write /var/wal/0.tmp: No space left on device', true],
    ['foo bar baz: on a device, no space is left', false],
    ['storage scarce volume fill up', false],
  ])('to “%s”: %s', (typed, isSure) => {
    const { entries, ...labels } = bestAnswers(rows, typed);
    expect([entries[0]?.id, labels]).toEqual(['full', { hasGoodMatch: true, isSure }]);
  });
});

it('puts the entry that defines a word first', () => {
  const rows = [
    entry('question', 'a', 'Quorum size', 'A quorum.'),
    entry('question', 'b', 'What is a quorum, and why?'),
  ];
  const asked = ['What’s a quorum in Raft?', 'quorum', 'quorum sizes'];
  expect(asked.map((typed) => bestAnswers(createIndex([rows]), typed).entries[0]?.id)).toEqual(['b', 'b', 'a']);
});

it('gives at most eight answers, and five of one kind', () => {
  const many = Array.from({ length: 12 }, (_, i) => entry(i < 6 ? 'question' : 'bug', `${i}`, 'A term'));
  expect(summaryOf(bestAnswers(createIndex([many]), 'terms'))).toBe('0 1 2 3 4 6 7 8');
});

it('searches all languages of an entry', () => {
  const both = createIndex([[entry('question', 'a', 'The king')], [entry('question', 'a', '孤独的国王')]]);
  expect(['国王', 'king 孤独', '王后'].map((typed) => summaryOf(bestAnswers(both, typed)))).toEqual(['a', 'a', '']);
});

it('replaces the entries that the caller has added', () => {
  const own = createIndex([ENTRIES]);
  own.setExtra([entry('action', 'dark', 'Dark theme')]);
  expect(summaryOf(bestAnswers(own, 'theme'))).toBe('dark');
  own.setExtra([entry('action', 'share', 'Share a link')]);
  expect([summaryOf(bestAnswers(own, 'theme')), own.has('theme'), own.has('share')]).toEqual(['', false, true]);
});

it.each([
  ['raft term', 'raft'],
  ['leader term foo bar', 'raft'],
  ['votedfor foo bar', 'raft'],
  ['etcd leader in Docker', 'raft'],
  ['Kafka or Raft leader', 'raft'],
  ['slow snapshot', 'possible'],
  ['snapshot foo', 'possible'],
  ['raft foo bar', 'raft'],
  ['quorum heartbeats', 'raft'],
  ['脑裂和心跳', 'raft'],
  ['脑裂', 'possible'],
  ['commit master replica', 'raft'],
  ['commit master', 'possible'],
  ['commit foo', 'unclear'],
  ['slow disk', 'unclear'],
  ['etcd Docker', 'unclear'],
  ['snapshot Docker', 'unclear'],
  ['Kafka leader election', 'unclear'],
])('the subject of “%s” is %s', (typed, subject) => expect(subjectOf(index, readQuery(index, typed))).toBe(subject));

describe('a list', () => {
  it.each([
    ['lease', 'lease lease-clock'],
    ['lease cl', 'lease-clock'],
    ['lead', 'leader lead'],
    ['lead ', 'lead'],
    ['etcd', 'lease'],
    ['lease stays', ''],
    ['snapshot', ''],
    ['国', 'lead'],
    ['tays', ''],
    ['the ', 'lease lease-clock leader lead'],
  ])('filtered by “%s” has “%s”', (typed, ids) => expect(idsOf(listMatches(index, typed, 'bug'))).toBe(ids));

  it('finds a part of the Chinese title of an entry that has an English one too', () => {
    const both = createIndex([[entry('bug', 'king', 'A king')], [entry('bug', 'king', '孤独的国王')]]);
    expect(idsOf(listMatches(both, '国', 'bug'))).toBe('king');
  });
});
