// Measures the chart of the paper's Figure 16 in the page: 1,000 runs for each of four rows.
import type { Page } from '@playwright/test';
import { FIGURE_16 } from './figure16.ts';
import { onPage } from './onPage.ts';
import { againstRuns, type Turns } from './reference.ts';
import type { Benchmark, Measured } from './row.ts';

const RUNS = 1000;
/** The time to find an item in a menu. The page prepares a chart meanwhile. */
const READING_MS = 1000;
const FIRST_DOTS = '.chart-dots[d^="M"]';

/** Follows the chart's link in a page that is open. Returns the ms until `selector` matches, and a frame has been painted. */
async function timeUntil(page: Page, address: string, selector: string, isOffered: boolean): Promise<number> {
  await page.goto(`${address}?area=play`);
  await page.locator('[data-node]').first().waitFor();
  await page.waitForLoadState('networkidle');
  if (isOffered) {
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Measure this' }).waitFor();
    await page.waitForTimeout(READING_MS);
    await page.keyboard.press('Escape');
  }
  return page.evaluate(
    async ([hash, wanted]) => {
      const start = performance.now();
      location.hash = hash;
      while (!document.querySelector(wanted)) await new Promise(requestAnimationFrame);
      await new Promise((painted) => setTimeout(painted));
      return performance.now() - start;
    },
    [`#v=1&chart=${FIGURE_16}&runs=${RUNS}`, selector] as const,
  );
}

/** Each opening has new workers. */
const openings = (selector: string, turns: Turns, isOffered = false): Promise<Measured> =>
  onPage((_, address, browser) =>
    againstRuns(browser, turns, async () => {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
      const ms = await timeUntil(page, address, selector, isOffered);
      await page.context().close();
      return ms;
    }),
  );

export const chart: readonly Benchmark[] = [
  {
    name: 'a chart: its first dots',
    budget: 1.2,
    aim: 0.4,
    unit: 'times',
    run: () => openings(FIRST_DOTS, { rounds: 15, runs: 25 }),
  },
  {
    name: 'a chart: its first dots, after the menu has offered one',
    budget: 0.75,
    unit: 'times',
    run: () => openings(FIRST_DOTS, { rounds: 15, runs: 5 }, true),
  },
  {
    name: 'a chart: 1,000 runs for each of four rows, on all cores',
    budget: 1.6,
    unit: 'times',
    run: () => openings('.chart[data-status="done"]', { rounds: 9, runs: RUNS }),
  },
];
