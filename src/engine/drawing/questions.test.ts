// Questions in the style of exams and forums, with their known answers.

import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { fateText } from '../../wording/drawing/answers.ts';
import { impossibleText } from '../../wording/drawing/impossible.ts';
import { answerDrawing } from './answer.ts';
import { drawingOf, expectReplays, replay, termsOfLogs } from './drawing.fixture.ts';

const COPIED_LATER = '1 3 3 3 5 | 1 1 4 | 1 3 3 | 1 | 1 3 3 3';
const OVERWRITE = '1 2 2 | 1 3 | 1 2 2 | 1 2 2 | 1';
const SEVEN =
  '1 1 3 3 5 5 down | 1 1 3 3 5 | 1 1 3 | 1 1 3 3 5 5 5 | 1 1 3 3 5 5 6 | 1 1 3 3 3 | 1 1 2 2 2 2 2 | term 7';
const CUT_OFF = '1 2 | 1 2 | 1 2 3 down | 1 2 3 | 1 2 3 | term 40';
const FIGURE_8C = '2 3 5 | 2 3 | 2 | 2 3 | 2 4';
const FIGURE_8E = '2 3 5 | 2 3 5 | 2 | 2 3 5 | 2 4';
const CUT_BACK = '1 4 | 1 4 | 1 1 5 | 2 | - | term 6';

const ask = (text: string) => answerDrawing(drawingOf(text));
const winners = (text: string) => ask(text).candidacies.flatMap(({ result }, i) => (result === 'wins' ? i + 1 : []));
const entry = (text: string, name: string) => ask(text).entries.find(({ index, term }) => `${index}/${term}` === name)!;
const withFate = (text: string, wanted: string) =>
  ask(text).entries.flatMap(({ index, term, fate }) => (fate === wanted ? `${index}/${term}` : []));

function whyNot(text: string) {
  const impossible = ask(text).impossible!;
  return [
    impossibleText(drawingOf(text), impossible),
    impossible.cells.map((c) => `n${c.server + 1}:${c.index}`).join(' '),
  ];
}

describe('Can these logs exist?', () => {
  it('Terms never go down, but they can pass without an entry', () => {
    expect(whyNot('1 3 3 2')).toEqual([
      'Raft can’t get here. Terms never go down in a log, but entry 4 of n1 has a lower term than the entry before it.',
      'n1:3 n1:4',
    ]);
    expect(ask('2 2 5').impossible).toBeNull();
  });

  it('Logs with the same entry agree before it', () => {
    expect(whyNot('1 2 2 4 | 1 1 3 4 | ? | ? | ?')).toEqual([
      'Raft can’t get here. n1 and n2 both have entry 4 from term 4, so by Log Matching they can’t differ at index 2.',
      'n1:2 n1:4 n2:2 n2:4',
    ]);
  });

  it('The entries of a term begin in one place', () => {
    expect(whyNot('S1: 1 3 | S2: 1 1 3 | ? | ? | ?')).toEqual([
      'Raft can’t get here. Term 3 has only one leader, so its entries can’t begin at index 2 on S1 and at index 3 on S2.',
      'n1:2 n2:3',
    ]);
  });

  it('Entries on a majority can have been copied after a later election', () => {
    expect(ask(COPIED_LATER).impossible).toBeNull();
  });

  it('A server can’t have won against three newer logs, unless they were copied in one more term', () => {
    expect(whyNot(OVERWRITE)).toEqual([
      'Raft can’t get here in term 3. Only n2 has entry 2 from term 3, so n2 must have won that term. ' +
        'At the election, the winner’s log ended with entry 1 from term 1. It needed 3 votes, so at least 1 from n1, n3 or n4. ' +
        'n1, n3 and n4 were more up to date, and would refuse: last term 2 > 1. Raft can get here in term 4, whose leader adds nothing and only copies older entries. ' +
        'Raft can get here if these are only 5 of 7 servers.',
      'n1:2 n2:2 n3:2 n4:2',
    ]);
    expect(ask(`${OVERWRITE} | term 4`).impossible).toBeNull();
  });

  it.each([
    ['1 1 3 3 6 | 1 1 2 2', 3],
    ['1 1 | 1 1 | 1 2', 5],
    ['1 | 1 | 1 | 1 | 2', null],
    ['1 3 | 1 1 3', null],
  ])('%s can be a part of a cluster of %s', (text, size) => {
    expect(ask(text).impossible?.possibleWithServers).toBe(size);
    if (size === null) return;
    const larger = text + ' | ?'.repeat(size - text.split('|').length);
    replay(drawingOf(larger), ask(larger).term, { kind: 'history' });
  });

  it.each([
    [
      '1 1 | 1 1 | 1 | 1 2',
      'at least 1 from n1 or n2. n1 and n2 were more up to date, and would refuse: same last term, length 2 > 1.',
    ],
    [
      '1 | 1 | 1 | 1 | 2',
      'The winner’s log was empty at the election. It needed 3 votes, so at least 2 from n1, n2, n3 or n4.',
    ],
    ['1 1 | 1 1 | 1 1 | 1 2 | 1 2', 'n4 has entry 2 from term 2, so n4 or another server must have won'],
    ['1 1 | 1 1 | 1 1 | 1 2 | ?', 'so n4 or another server must have won'],
    [
      '1 2 2 | 1 2 2 | 1 2 | 1 1 1 | 1 3 4 | 1 3 | 1',
      'last term 2 > 1. n4 was more up to date, and would refuse: same last term, length 3 > 1. This is the best case',
    ],
    ['leader: 1 2 | follower: 1 1 | follower: 1 1', 'at least 1 from n2 or n3.'],
  ])('The lost election in %s is explained', (text, reason) => expect(whyNot(text)[0]).toContain(reason));
});

describe('Who can win the next election?', () => {
  it('A long log with old terms gets no vote', () => {
    expect(winners(SEVEN)).toEqual([2, 4, 5]);
    expect(ask(SEVEN).candidacies[1]?.voters).toEqual([1, 2, 5, 6]);
    expect(ask(SEVEN).candidacies[6]?.voters).toEqual([6]);
  });

  it('A high currentTerm doesn’t help', () => expect(winners(CUT_OFF)).toEqual([4, 5]));

  it('An unknown log is counted for neither side', () => {
    const results = (text: string) => ask(text).candidacies.map(({ result }) => result);
    expect(results('1 2 | 1 | - | ? | 1 2 down')).toEqual(['wins', 'unknown', 'loses', 'unknown', 'down']);
    expect(results('? | - | -')).toEqual(['wins', 'wins', 'wins']);
  });
});

describe('What becomes of an entry?', () => {
  it('Being on a majority doesn’t make it safe', () => {
    expect(withFate(COPIED_LATER, 'safe')).toEqual(['1/1']);
    expect(entry(COPIED_LATER, '3/3')).toMatchObject({ holders: [0, 2, 4], fate: 'open' });
  });

  it('It isn’t committed if it reached the majority in a later term', () => {
    expect(entry(FIGURE_8C, '2/3')).toMatchObject({ fate: 'open', mayBeCommitted: false });
    expect(winners(FIGURE_8C)).toContain(5);
  });

  it('It is committed together with an entry of that term', () => {
    expect(entry(FIGURE_8E, '2/3')).toMatchObject({ fate: 'safe', mayBeCommitted: true });
    expect(winners(FIGURE_8E)).toEqual([1, 2, 4]);
    expect(withFate(FIGURE_8E, 'lost')).toEqual(['2/4']);
  });

  it('It can be lost although all who can win have it', () => {
    expect(entry(CUT_BACK, '1/1')).toMatchObject({ fate: 'open', textbookFate: 'safe', mayBeCommitted: false });
    expect(entry(CUT_BACK, '1/2')).toMatchObject({ fate: 'open', textbookFate: 'lost' });
    expect(fateText(entry(CUT_BACK, '1/1'))).toMatch(
      /^By the textbook, entry 1 from term 1 is safe.* But it can still be lost/,
    );
    const world = replay(drawingOf(CUT_BACK), 6, { kind: 'lose', index: 1, term: 1 });
    expect(termsOfLogs(world)).toEqual(Array(5).fill([2, 8]));
  });

  it('Unknown logs leave it safe only if no later term can hide in them', () => {
    expect(entry('1 1 | 1 1 | 1 1 | ? | ?', '2/1').fate).toBe('safe');
    expect(entry('1 1 | 1 1 | 1 1 | ? | ? | term 2', '2/1').fate).toBe('unknown');
  });
});

describe('Every "can" has a replay that passes through the drawn logs', () => {
  const check = (text: string) => expectReplays(drawingOf(text), ask(text));
  it.each(['2 2 5', '- | -', '1 | 2 | ? | ? | ? | term 3', OVERWRITE])('%s', check);
  it.each([COPIED_LATER, `${OVERWRITE} | term 4`, SEVEN, CUT_OFF, FIGURE_8C, FIGURE_8E, CUT_BACK])('%s', LONG, check);
});
