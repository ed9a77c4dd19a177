// Intervals of a log's time. A long log has thousands, so they are kept in order and searched by halving.

import { binarySearch } from '../../model/base/binarySearch.ts';
import type { LeaderPeriod } from './report.ts';

export type Interval = Pick<LeaderPeriod, 'from' | 'to'>;

export const byStart = (a: Interval, b: Interval): number => a.from.ms - b.from.ms;

/** Returns the same time as intervals that are in order and apart. */
export function union(intervals: readonly Interval[]): Interval[] {
  const joined: Interval[] = [];
  for (const { from, to } of intervals.toSorted(byStart)) {
    const last = joined.at(-1);
    if (!last || from.ms > last.to.ms) joined.push({ from, to: to.ms < from.ms ? from : to });
    else if (to.ms > last.to.ms) joined[joined.length - 1] = { from: last.from, to };
  }
  return joined;
}

/** Returns the intervals of a `union` that overlap `whole`. */
export function overlapping(whole: Interval, joined: readonly Interval[]): Interval[] {
  const firstWhere = (holds: (interval: Interval) => boolean): number =>
    binarySearch(joined.length, (i) => holds(joined[i] as Interval));
  return joined.slice(
    firstWhere(({ to }) => to.ms > whole.from.ms),
    firstWhere(({ from }) => from.ms >= whole.to.ms),
  );
}

/** Returns the parts of `whole` that lie outside a `union`. */
export function subtract(whole: Interval, joined: readonly Interval[]): Interval[] {
  const cuts = overlapping(whole, joined);
  return [whole.from, ...cuts.map(({ to }) => to)]
    .map((from, i) => ({ from, to: cuts[i]?.from ?? whole.to }))
    .filter(({ from, to }) => from.ms < to.ms);
}
