import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { printable } from '../../files/printable.ts';
import { posixQuote, windowsQuote } from './invocation.ts';

it.each([
  ['a/b-1.c=d,e:f', 'a/b-1.c=d,e:f'],
  ['a b', "'a b'"],
  ['$x', "'$x'"],
  ['=ls', "'=ls'"],
  ['', "''"],
  ["it's", "'it'\\''s'"],
  ['a\nb', "$'a\\nb'"],
  ["\x1b1'\\", "$'\\0331\\'\\\\'"],
])('writes %j for a shell as %s', (text, word) => expect(posixQuote(text)).toBe(word));

it('quotes any argument so that bash reads it back from the terminal', async ({ skip }) => {
  skip(spawnSync('bash', ['-c', ':']).status !== 0, 'bash is missing. Install it, and put it on the PATH.');
  const unit = fc.constantFrom(...'an07 \'"\\$!*?~#=-{,}\n\t\r\x01\x1b\x7f\x85\u2028\u202eé中😀');
  const words = await fc.sample(fc.string({ unit, maxLength: 8 }), { seed: 1, numRuns: 500 });
  const input = printable(`printf '%s\\0' ${words.map(posixQuote).join(' ')}`);
  const { stdout } = spawnSync('bash', { input, encoding: 'utf8', env: { PATH: process.env.PATH, LC_ALL: 'C' } });
  expect(stdout.split('\0').slice(0, -1)).toEqual(words);
});

it.each([
  ['--seed=3', '--seed=3'],
  ['runs\\a b.ndjson', '"runs\\a b.ndjson"'],
  ['my runs\\', '"my runs\\\\"'],
  ['^TestA$|^TestB$', '"^TestA$|^TestB$"'],
  ["it's $(x)", "'it''s $(x)'"],
])('writes %j for Windows as %s', (text, word) => expect(windowsQuote(text)).toBe(word));
