// What axe finds in the page.
import axe from 'axe-core';
import { type Playground, test } from './fixtures.ts';

/** The rules whose result depends on colours. */
const OF_COLOURS = ['color-contrast', 'link-in-text-block'];

/** The controls that are drawings. Their names describe them in a sentence, and needn't repeat all that is drawn on them. */
const DRAWINGS = 'svg *, .entry, .board-entry, .snapshot-box, .job-attempt, .log-strip';

/**
 * Whatever axe finds in the page or a part of it, in words that lead to the place. Colours are checked in both themes,
 * but on the phone only in the dark one.
 */
export async function axeViolations({ page }: Playground, part = 'html'): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  const find = async (theme: string, options: axe.RunOptions) => {
    const violations = await page.evaluate(
      async ({ part, options, drawings }) => {
        const found = await (globalThis as unknown as { axe: typeof axe }).axe.run(part, options);
        return found.violations.map(({ id, nodes }) => ({
          id,
          nodes: nodes
            .filter(({ element }) => id !== 'label-content-name-mismatch' || !element?.matches(drawings))
            .map(({ target, failureSummary }) => ({ target, failureSummary })),
        }));
      },
      {
        part,
        options: { ...options, resultTypes: ['violations'], elementRef: true } satisfies axe.RunOptions,
        drawings: DRAWINGS,
      },
    );
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${theme}: ${id} at ${target.join(' ')}: ${failureSummary}`),
    );
  };
  const rules = {
    // This is axe's only rule for WCAG 2.2 AA, and it's off by default.
    'target-size': { enabled: true },
  };
  const inDark = await find('dark', { rules });
  if (test.info().project.use.isMobile) return inDark;
  await page.emulateMedia({ colorScheme: 'light' });
  const inLight = await find('light', { runOnly: OF_COLOURS });
  await page.emulateMedia({ colorScheme: 'dark' });
  return [...inDark, ...inLight];
}
