// A failed `committed` tells a value that nobody has from one that no single entry writes.
import { expect, it } from 'vitest';
import { checked, LED, noteOf } from './checked.fixture.ts';

it.each([
  ['x=ab', 'n1 has this value, but no single entry that it has committed writes it. To check a store, use “value”.'],
  ['x=abc', 'No server has committed it.'],
  ['y=none', 'No server has committed it.'],
])('after a put and an append, “committed %s” fails with: %s', (pair, reason) => {
  const writes = 'call c1 put x a / await answered / call c1 append x b / await value x=ab on n1';
  expect(noteOf(checked(`${LED} / ${writes} / expect committed ${pair} on 1`), 9)).toBe(reason);
});
