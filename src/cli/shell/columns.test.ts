import { expect, it } from 'vitest';
import { columnsOf, cutTo, wrapTo } from './columns.ts';

it.each([
  ['abcde', 'abcde'],
  ['abcdef', 'abcd…'],
  ['日志，条目', '日志…'],
])('cuts %s to %s', (text, cut) => expect(cutTo(text, 5)).toBe(cut));

it.each([
  ['', ['']],
  ['ab cd ef', ['ab cd ef']],
  ['  ab cd ef', ['  ab cd', '  ef']],
  ['日志条目。好', ['日志条', '目。好']],
])('wraps “%s”', (line, rows) => expect(wrapTo(line, 8)).toEqual(rows));

it('counts two columns for kana and Hangul, and none for a combining accent', () => {
  expect(['かな', '한글', 'e\u0301'].map(columnsOf)).toEqual([4, 4, 1]);
});
