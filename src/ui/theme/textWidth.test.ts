import { describe, expect, it } from 'vitest';
import { textWidth, truncateToWidth, widthInLetters } from './textWidth.ts';

describe('the width of a label', () => {
  it('is near that in Inter, also without a canvas', () => {
    // From the font's own table.
    expect(textWidth('asks n4 · 9 waiting', 12) / 106.5).toBeCloseTo(1, 1);
    expect(textWidth('term 3', 12, { weight: 600 }) / 37.9).toBeCloseTo(1, 1);
  });

  it('has a square for each Chinese character', () => {
    expect(textWidth('任期', 12, { weight: 400 })).toBe(24);
    expect(textWidth('任期 3', 10, { font: 'code' })).toBeCloseTo(32);
    expect([widthInLetters('term 3'), widthInLetters('任期 3')]).toEqual([6, 6]);
  });

  it('decides where it is shortened', () => {
    expect([60, 59, 40, 1].map((room) => truncateToWidth('网络已修复', room, 12, { weight: 400 }))).toEqual([
      '网络已修复',
      '网络已修…',
      '网络…',
      '网…',
    ]);
  });
});
