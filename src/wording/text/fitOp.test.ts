import { expect, it } from 'vitest';
import { seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import type { Op } from '../../model/kv/kv.ts';
import { fitOpText } from './fitOp.ts';
import { opCellText, truncate } from './op.ts';

const PUT = { type: 'put', key: 'x', value: '1' };

it.each([
  [PUT, 5, 'x = 1'],
  [PUT, 4, 'x=1'],
  [{ type: 'cas', key: 'x', value: '2', expected: '1' }, 8, 'x=2 if 1'],
  [{ type: 'cas', key: 'x', value: '2', expected: '1' }, 7, 'x=2 if…'],
  [{ type: 'cas', key: 'lock', value: 'bob', expected: 'free' }, 9, 'cas lock…'],
  [{ type: 'vput', key: 'x', value: '2', version: 0 }, 8, 'x=2 if…'],
  [{ type: 'append', key: 'x', value: '12' }, 7, 'x+="12"'],
  [{ type: 'append', key: 'x', value: '12' }, 6, 'x+=12'],
  [{ ...PUT, value: 'abcdefgh' }, 7, 'x=abcd…'],
  [{ ...PUT, value: 'abcdefgh' }, 6, 'x=abc…'],
  [{ type: 'value', value: '{}', means: PUT }, 4, 'x=1'],
  [{ type: 'value', value: '{}', means: 'Install, Shard 3' }, 8, 'Install…'],
  [{ type: 'value', value: '{}', means: '一二三四五' }, 8, '一二三…'],
  [{ type: 'value', value: '{}', means: '一二三四五' }, 2, '一…'],
  [{ type: 'value', value: 'abcdefgh' }, 5, 'ab…gh'],
])('%j in %i characters is %s', (op, width, text) => {
  expect(fitOpText(op as Op, width)).toBe(text);
});

it('writes a recorded entry in a cell as the operation that it means', () => {
  expect(opCellText({ type: 'value', value: '{}', means: PUT } as Op)).toBe('x = 1');
});

it('cuts only a text that is too long', () => {
  expect([truncate('abcd', 4), truncate('abcde', 4)]).toEqual(['abcd', 'abc…']);
});

it('shortens a key that is a word before it shortens the value', () => {
  const text = (key: string, width: number) => fitOpText({ type: 'put', key, value: 'rome' } as Op, width);
  expect([9, 8, 7, 6].map((width) => text('city', width))).toEqual(['city=rome', 'ci…=rome', 'c…=rome', 'c…=ro…']);
});

/** The kind of command that a reader takes a text for. Null if the text doesn't tell. */
function kindRead(text: string): string | null {
  if (/^(cas|vput)| if/.test(text)) return 'conditional';
  if (text.includes('+=')) return 'append';
  return text.includes('=') ? 'put' : null;
}

it('never shortens a command so that it reads as another one', () => {
  const words = ['x', 'x+', 'k12', 'lock', 'balance', '1', '1;', '250000', 'a b', '', '日本語'];
  const kinds = { put: 'put', append: 'append', cas: 'conditional', vput: 'conditional', get: null };
  const meanings = new Map<string, string>();
  for (let seed = 0; seed < 300; seed++) {
    const draw = seededRandomInt('op', seed);
    const [key, value, expected] = ['key', 'value', 'expected'].map((part) => words[draw(part, words.length)]);
    for (const [type, kind] of Object.entries(kinds)) {
      const op = { type, key, value, expected, version: draw('version', 3) } as Op;
      const whole = opCellText(op);
      for (let width = 2; width < 24; width++) {
        const text = fitOpText(op, width);
        const looksWhole = !text.includes('…') && text !== type;
        const isAnother = looksWhole && (meanings.get(text) ?? whole) !== whole;
        if (isAnother || text.length > width || (text !== '…' && kindRead(text) !== kind))
          expect.fail(`${whole} in ${width} characters is ${text}`);
        meanings.set(text, whole);
      }
    }
  }
});
