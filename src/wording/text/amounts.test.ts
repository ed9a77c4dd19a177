import { describe, expect, it } from 'vitest';
import { NEVER } from '../../model/base/ids.ts';
import {
  countdownText,
  durationText,
  exactSizeText,
  msRangeText,
  noBreakBeforeUnits,
  percentText,
  roundedSizeText,
} from './amounts.ts';
import { andList, count } from './richText.ts';

describe('figures', () => {
  it('write a span in ms below a second and in seconds above', () => {
    expect([durationText(-3), durationText(4), durationText(999), durationText(1250), durationText(12_300)]).toEqual([
      '0 ms',
      '4 ms',
      '999 ms',
      '1.25 s',
      '12.3 s',
    ]);
  });
  it('say when something is due', () => {
    expect([countdownText(104, 100.9), countdownText(100, 100), countdownText(NEVER, 0)]).toEqual([
      'in 4 ms',
      'now',
      'never',
    ]);
  });
  it('group the thousands of a size, which is never rounded', () => {
    expect(exactSizeText(1048)).toBe('1\u202f048 B');
  });
  it('round a size that need not be exact', () => {
    expect([812, 1500, 150_400, 999_600, 1_250_000].map(roundedSizeText)).toEqual([
      '812 B',
      '1.5 kB',
      '150 kB',
      '1.0 MB',
      '1.3 MB',
    ]);
  });
  it('stay on one line with their units, and break before other words', () => {
    expect(noBreakBeforeUnits('It took 95 ms, until 0.690 s. 5 servers store 3 shards.')).toBe(
      'It took 95\u00a0ms, until 0.690\u00a0s. 5 servers store 3 shards.',
    );
  });
  it('write chances, ranges, counts and lists as people say them', () => {
    expect([percentText(300), percentText(125), percentText(0)]).toEqual(['30\u00a0%', '12.5\u00a0%', '0\u00a0%']);
    expect([msRangeText([10, 30]), msRangeText([5, 5])]).toEqual(['10 to 30 ms', '5 ms']);
    expect([count(1, 'entry', 'entries'), count(2, 'entry', 'entries')]).toEqual(['1 entry', '2 entries']);
    expect([andList([]), andList(['n1']), andList(['n1', 'n2', 'n3'])]).toEqual(['', 'n1', 'n1, n2 and n3']);
  });
});
