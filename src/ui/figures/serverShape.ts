// The outlines about a server, as SVG paths about its centre. Arithmetic alone.

import { onEllipse, round } from './geometry.ts';

/** A timer's arc takes three quarters of a circle. The gap at the bottom is for the badge with the term. */
const GAUGE = 1.5 * Math.PI;
/** How far below the centre both ends of the arc are, in radii. */
export const GAUGE_END = Math.SQRT1_2;
/** The radius of the corners of a leader's square, as a share of half its side. */
export const CORNER = 0.42;

/** A share of a timer's arc, clockwise from the lower left. */
export function gaugePath(radius: number, share = 1): string {
  const at = (angle: number) => {
    const { x, y } = onEllipse({ x: 0, y: 0 }, radius, radius, angle - GAUGE / 2);
    return `${round(x)} ${round(y)}`;
  };
  const r = round(radius);
  return `M${at(0)}A${r} ${r} 0 ${GAUGE * share > Math.PI ? 1 : 0} 1 ${at(GAUGE * share)}`;
}

/** The same about a leader's square, whole. */
export function squareGaugePath(half: number): string {
  const r = round(half * CORNER);
  const side = round(2 * (half - r));
  return `M${round(-half)} ${side / 2}v${-side}a${r} ${r} 0 0 1 ${r} ${-r}h${side}a${r} ${r} 0 0 1 ${r} ${r}v${side}`;
}

/** Where one of so many votes stands on a candidate's arc: side by side about 12 o'clock. `step` in stage units. */
export function beadAt(radius: number, offset: number, count: number, step: number) {
  const turn = Math.min(step / radius, GAUGE / count);
  const { x, y } = onEllipse({ x: 0, y: 0 }, radius, radius, (offset - (count - 1) / 2) * turn);
  return { x: round(x), y: round(y) };
}
