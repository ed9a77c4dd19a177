// Compares two runs of one plan. On virtual time they have to be the same.

export interface Difference {
  /** In the trace, from 1. */
  readonly line: number;
  /** Empty: that run has ended. */
  readonly first: string;
  readonly second: string;
}

/** The first line in which two traces differ; null: none. */
export function firstDifference(a: string, b: string): Difference | null {
  if (a === b) return null;
  const [first, second] = [a.split('\n'), b.split('\n')];
  let place = 0;
  while (first[place] === second[place]) place++;
  return { line: place + 1, first: first[place] ?? '', second: second[place] ?? '' };
}
