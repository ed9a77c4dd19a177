import { expect, it } from 'vitest';
import { fnvOfText } from './fnv1a.ts';

it('gives the values of the published test vectors', () => {
  expect(['', 'a', 'foobar'].map(fnvOfText)).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
});
