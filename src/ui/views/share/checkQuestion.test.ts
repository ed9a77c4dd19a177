import { expect, it } from 'vitest';
import { checkQuestion } from './checkQuestion.ts';

const DRAFT = { text: ' Who\tleads? ', choices: ['', 'n1 ', '', 'n2'], right: 3, reason: '' };

it('skips empty fields, and keeps the mark on its choice', () => {
  expect(checkQuestion(DRAFT)).toEqual({ text: 'Who leads?', choices: ['n1', 'n2'], right: 1, reason: '' });
});

it.each([
  [{ text: ' ' }, 'text', 'Type your question'],
  [{ text: 'word '.repeat(26) }, 'text', 'has 26 words'],
  [{ text: '领'.repeat(51) }, 'text', 'has 26 words'],
  [{ reason: 'word '.repeat(51) }, 'reason', 'Shorten it to 50'],
  [{ reason: 'a'.repeat(1001) }, 'reason', 'too long'],
  [{ choices: ['n1', '', '', ''], right: 0 }, 'choice-1', 'at least two'],
  [{ choices: ['n1', 'n2', ' n1', ''], right: 0 }, 'choice-2', 'the same'],
  [{ right: null }, 'right', 'Mark the right choice'],
  [{ right: 0 }, 'right', 'Mark the right choice'],
])('names the field to correct: %j', (change, field, words) => {
  expect(checkQuestion({ ...DRAFT, ...change })).toEqual({ field, message: expect.stringContaining(words) });
});
