// Divides Vitest's tests between `npm test` and `npm run test:long`. Each test belongs to exactly one of them.
// It also has the switch FULL_BREADTH, which says how often the long tests repeat a check, in Vitest and Playwright.

/** Returns `full` with FULL_BREADTH=1, and otherwise `sample`: the fixed part of it that every commit runs. */
export function byBreadth<T>(choices: { readonly sample: T; readonly full: T }): T {
  const setting = process.env.FULL_BREADTH || '0';
  if (setting !== '0' && setting !== '1')
    throw new Error(`FULL_BREADTH is "${setting}". Set it to 1 for the full breadth, or leave it unset.`);
  return setting === '1' ? choices.full : choices.sample;
}

/** The tag, as Vitest's configurations declare it. */
export const LONG_TAG = { name: 'long', description: 'Runs in `npm run test:long`, and not in `npm test`.' };

/** Options for `it` and `describe`: `it('…', LONG, () => {})`. */
export const LONG = { tags: [LONG_TAG.name] };

/** Options for one of many cases, of which `npm test` runs only some: `it(name, longUnless(seed <= 2), () => {})`. */
export function longUnless(isQuick: boolean): { tags: string[] } {
  return isQuick ? { tags: [] } : LONG;
}

/** Divides a table: `for (const [cases, suite] of bySuite(TABLE, isQuick)) it.each(cases)(name, suite, () => {})`. */
export function bySuite<T>(
  cases: readonly T[],
  isQuick: (row: T, index: number) => boolean,
): (readonly [cases: T[], suite: { tags: string[] }])[] {
  return [true, false].map((quick) => [cases.filter((row, i) => isQuick(row, i) === quick), longUnless(quick)]);
}

/** Options for fast-check. `path` is the number of the first case to run. */
interface PropertyRuns {
  readonly seed: number;
  readonly numRuns: number;
  readonly path?: string;
}

/** Divides the cases of a property test: the first tenth is quick, and the others are long. The sample is a third. */
export function propertySuites({ seed, numRuns }: PropertyRuns): (readonly [PropertyRuns, { tags: string[] }])[] {
  const quickRuns = Math.ceil(numRuns / 10);
  const allRuns = byBreadth({ sample: Math.ceil(numRuns / 3), full: numRuns });
  return [
    [{ seed, numRuns: quickRuns }, longUnless(true)],
    [{ seed, numRuns: allRuns - quickRuns, path: String(quickRuns) }, LONG],
  ];
}
