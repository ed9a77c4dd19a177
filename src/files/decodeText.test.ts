import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodingProblemText } from '../wording/problems/encoding.ts';
import { createDecoder, decodeText } from './decodeText.ts';

const utf8 = (text: string) => Buffer.from(text);
const little = (text: string) => Buffer.from(text, 'utf16le');
const big = (text: string) => little(text).swap16();
const bytes = (text: string) => Buffer.from(text, 'latin1');

const TEXTS = ['raft 1\ntitle Café 中文 😀 \ufffd\n\nend', 'हिन्दी भाषा\nहिन्दी\n', '一个人，一本书。\n一天\n', 'a\n'];

describe('a file', () => {
  it('gives the same text in UTF-8, and in UTF-16 with its byte order mark, with any line end', () => {
    for (const text of TEXTS)
      for (const encode of [utf8, little, big])
        for (const mark of encode === utf8 ? ['', '\ufeff'] : ['\ufeff'])
          for (const end of ['\n', '\r\n', '\r'])
            expect(decodeText(encode(mark + text.replaceAll('\n', end)))).toMatchObject({ ok: true, text });
    expect(decodeText(utf8(''))).toEqual({ ok: true, text: '' });
  });

  it.each([
    ['GBK', '\xc1\xec\xb5\xbc\xd5\xdf'],
    ['one character of GBK', '\xd6\xd0'],
    ['Big5', '\xa4\xa4\xa4\xe5'],
    ['Shift JIS', '\x93\xfa\x96\x7b\x8c\xea'],
    ['EUC-KR', '\xc7\xd1\xb1\xdb'],
    ['Windows-1251', '\xeb\xe8\xe4\xe5\xf0'],
    ['Windows-1250', '\xc8ern\xfd'],
    ['Windows-1252', 'Gr\xf6\xdfe'],
    ['Windows-1254', 'Y\xfdlmaz'],
    ['UTF-8 that is cut off', '\xe4\xb8'],
    ['a mix', '\xc3\xa9 \xe9'],
  ])('is refused in %s, with the line and the encoding as the cause', (_, word) => {
    const decoded = decodeText(bytes(`raft 1\r\n\r\ntitle ${word}\r\nend`));
    expect(decoded).toMatchObject({ ok: false, line: 3 });
    expect(decoded.ok || encodingProblemText(decoded)).toContain('encoding');
  });

  it('is refused if it is no text, UTF-16 without its mark, or half a character of UTF-16', () => {
    for (const file of ['a\0\n\0', 'PK\x03\x04\x14\0\0\0\x08\0', '\xff\xfe\0\0a\0\0\0', `${'a'.repeat(99)}\0b`])
      expect(decodeText(bytes(file))).toMatchObject({ ok: false, fault: 'zero-bytes' });
    expect(decodeText(little('\ufeffa\n\ud800b'))).toMatchObject({ ok: false, line: 2 });
  });

  it('gives the same text and the same problem wherever it is cut into pieces', () => {
    const long = `\ufeff${(TEXTS[0] as string).replaceAll('\n', '\r\n').repeat(60)}`;
    const ascii = 'a\r\n'.repeat(500);
    for (const file of [
      utf8(long),
      little(long),
      big(long),
      bytes(`${ascii}a\xe7\xe3o`),
      bytes(`${ascii}\xd6\xd0\n`),
    ]) {
      const [whole, ...others] = [file.length, 1, 2, 3, 7, 1025].map((size) => {
        const decoder = createDecoder();
        let text = '';
        for (let at = 0; at < file.length; at += size) text += decoder.push(file.subarray(at, at + size));
        return { text: text + decoder.end(), problem: decoder.problem() };
      });
      for (const other of others) expect(other).toEqual(whole);
    }
  });
});

it('gives back any text, in any supported encoding and in pieces of any size', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'a \né中😀\ufffd') });
  const forms = fc.constantFrom([utf8, ''], [utf8, '\ufeff'], [little, '\ufeff'], [big, '\ufeff']);
  const ends = fc.constantFrom('\n', '\r\n', '\r');
  const isKept = fc.property(texts, forms, ends, fc.integer({ min: 1, max: 5 }), (text, [encode, mark], end, size) => {
    const file = encode(mark + text.replaceAll('\n', end));
    const decoder = createDecoder();
    let read = '';
    for (let at = 0; at < file.length; at += size) read += decoder.push(file.subarray(at, at + size));
    expect([read + decoder.end(), decoder.problem()]).toEqual([text, null]);
  });
  await fc.assert(isKept, { seed: 1, numRuns: 300 });
});
