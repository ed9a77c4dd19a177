import { expect, it } from 'vitest';
import { findQuestion } from '../content/questions/questions.ts';
import { scenarioOfRun } from '../content/questions/runs.ts';
import { momentFinder } from '../engine/trials/findMoment.ts';
import { BUG_IDS } from '../model/scenario/setup.ts';
import { BUG_TEXTS } from '../wording/bugs/bugTexts.ts';
import { MAX_FRAGMENT_CHARS } from './link.ts';
import { encodeQuestionLink, momentLink, questionIdOfLink } from './questionLink.ts';
import { RELEASED_QUESTIONS } from './releasedQuestions.fixture.ts';

it.each([
  [`#${encodeQuestionLink('split-brain')}`, 'split-brain'],
  ['https://example.org/?lang=zh#v=1&amp;q=split-\nbrain).', 'split-brain'],
  ['https://example.org/%23v%3D1%26q%3Dsplit-brain', 'split-brain'],
  ['#v=1&q=split-brain&lang=zh', 'split-brain'],
  ['#v=1&q=split%2', 'split%2'],
  [`#v=1&q=${'a'.repeat(99)}`, 'a'.repeat(80)],
  ['#v=2&q=split-brain', null],
  ['#q=split-brain', null],
  ['#v=1&p=terms', null],
])('reads %s', (link, id) => expect(questionIdOfLink(link)).toBe(id));

it('still finds every released question', () => {
  const lost = RELEASED_QUESTIONS.filter((id) => !findQuestion(questionIdOfLink(`#v=1&q=${id}`) ?? ''));
  expect(lost, 'Links name these ids, so each must keep a row').toEqual([]);
});

it('doesn’t read a link that is too long', () => {
  const longest = '#v=1&q=a&x='.padEnd(MAX_FRAGMENT_CHARS, 'x');
  expect([longest, `${longest}x`].map(questionIdOfLink)).toEqual(['a', null]);
});

it('links to a stop by its number, and to another moment by its step', () => {
  const [lesson, bug] = [{ scenario: 'terms' }, { bug: BUG_IDS[0] }];
  const found = momentFinder(scenarioOfRun(bug, BUG_TEXTS))(undefined);
  if (!found.ok) throw new Error('no moment');
  const { step, now: tick } = found.moment.world;
  expect(momentLink(bug, scenarioOfRun(bug, BUG_TEXTS), found.moment)).toMatchObject({
    preset: null,
    text: expect.stringContaining(`bug ${bug.bug}`),
    cursor: { step, tick },
  });
  expect(momentLink(lesson, scenarioOfRun(lesson, BUG_TEXTS), { ...found.moment, stop: 2 })).toMatchObject({
    preset: 'terms',
    text: '',
    cursor: null,
    stop: 2,
  });
});

it('reads the address of a question’s page, unless a fragment names something else', () => {
  const page = 'https://example.org/raft/zh-Hans/question-figure-8.html';
  const addresses = [page, `${page}?from=chat`, `${page}#v=1&q=other`, `${page}#v=1&p=other`];
  expect(addresses.map(questionIdOfLink)).toEqual(['figure-8', 'figure-8', 'other', null]);
});
