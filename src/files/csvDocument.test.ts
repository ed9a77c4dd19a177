import { expect, it } from 'vitest';
import { readCsv } from './csvDocument.ts';

const table = (a: string, b: string, c: string) => `"Näme";Grade\r\n "Zoë; ""Z""\r\nDoe" ;${a}\n\nAl;${b}\rBo${c}`;

it.each(['', '\uFEFF'])('changes only the given cells after %j', (mark) => {
  const csv = readCsv(mark + table('', '"9"', ''), ';');
  expect(csv?.rows).toEqual([['Näme', 'Grade'], ['Zoë; "Z"\nDoe', ''], [''], ['Al', '9'], ['Bo']]);
  const changes = [
    { row: 1, column: 1, text: '1;5' },
    { row: 3, column: 1, text: '2' },
    { row: 4, column: 2, text: '3' },
  ];
  expect(csv?.withChanges(changes)).toBe(mark + table('"1;5"', '"2"', ';;3'));
});

it.each(['a,"b\nc,d', '"a";"b"'])('refuses the quotes of %j', (text) => {
  expect(readCsv(text, ',')).toBeNull();
});
