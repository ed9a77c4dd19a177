import { expect, it } from 'vitest';
import { readCsv } from './csvDocument.ts';

const table = (a: string, b: string, c: string) => `"Näme";Grade\r\n "Zoë; ""Z""\r\nDoe" ;${a}\n\nAl;${b}\rBo${c}`;

it.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-8 with a mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
  ['Windows-1252', (text: string) => Buffer.from(text, 'latin1')],
  ['UTF-16LE', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('changes only the given cells in %s', (name, encode) => {
  const csv = readCsv(encode(table('', '"9"', '')), ';');
  const [ä, ë] = name === 'Windows-1252' ? '\ufffd\ufffd' : 'äë';
  expect(csv?.rows).toEqual([[`N${ä}me`, 'Grade'], [`Zo${ë}; "Z"\nDoe`, ''], [''], ['Al', '9'], ['Bo']]);
  const changes = [
    { row: 1, column: 1, text: '1;5' },
    { row: 3, column: 1, text: '2' },
    { row: 4, column: 2, text: '3' },
  ];
  expect(Buffer.from(csv?.withChanges(changes) ?? [])).toEqual(encode(table('"1;5"', '"2"', ';;3')));
});

it.each(['a,"b\nc,d', '"a";"b"'])('refuses the quotes of %j', (text) => {
  expect(readCsv(Buffer.from(text), ',')).toBeNull();
});

it('reads no two bytes of a code page as one letter', () => {
  // Ã and € in Windows-1252, which are À in UTF-8. The é shows that the file isn't UTF-8.
  expect(readCsv(Uint8Array.of(0xc3, 0x80, 0x2c, 0xe9), ',')?.rows).toEqual([['\ufffd\ufffd', '\ufffd']]);
});
