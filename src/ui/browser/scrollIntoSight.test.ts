import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scrollDistance } from './scrollIntoSight.ts';

const span = fc
  .tuple(fc.integer({ min: -60, max: 60 }), fc.integer({ min: 1, max: 40 }))
  .map(([start, size]) => [start, start + size] as const);

it('“nearest” scrolls by the least distance that shows as much of a part as fits', () => {
  const isLeast = fc.property(span, span, (part, view) => {
    const shown = (by: number) => Math.min(part[1] - by, view[1]) - Math.max(part[0] - by, view[0]);
    const most = Math.min(part[1] - part[0], view[1] - view[0]);
    const distances = Array.from({ length: 401 }, (_, i) => i - 200).filter((by) => shown(by) === most);
    expect(Math.abs(scrollDistance(part, view, 'nearest'))).toBe(Math.min(...distances.map(Math.abs)));
    expect(shown(scrollDistance(part, view, 'nearest'))).toBe(most);
  });
  fc.assert(isLeast, { seed: 1 });
});

it('“start” and “center” align a part that is already in view', () => {
  expect([scrollDistance([20, 30], [0, 100], 'start'), scrollDistance([20, 30], [0, 100], 'center')]).toEqual([
    20, -25,
  ]);
});
