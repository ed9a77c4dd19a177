import { expect, it } from 'vitest';
import { wheelZoom } from './usePanZoom.ts';

it.each([
  [100, 0],
  [-120, 0],
  [53, 0],
  [3, 1],
  [-1, 2],
])('a notch of %d in mode %d zooms by the same step with Ctrl as without', (deltaY, deltaMode) => {
  const plain = wheelZoom({ deltaY, deltaMode, ctrlKey: false });
  expect(Math.sign(plain)).toBe(-Math.sign(deltaY));
  expect(wheelZoom({ deltaY, deltaMode, ctrlKey: true })).toBe(plain);
});

it('a trackpad’s pinch counts tenfold, up to one notch', () => {
  const pinch = (deltaY: number) => wheelZoom({ deltaY, deltaMode: 0, ctrlKey: true });
  expect(pinch(-2)).toBeCloseTo(0.04);
  expect(pinch(-40)).toBeCloseTo(0.2);
});
