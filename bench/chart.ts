// Measures the chart of the paper's Figure 16 in the page: 1,000 runs for each of four rows.
import type { Page } from '@playwright/test';
import { onPage } from './onPage.ts';
import type { Benchmark } from './row.ts';

const OPENINGS = 3;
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
  return page.evaluate(async (wanted) => {
    const start = performance.now();
    location.hash = '#v=1&chart=measure-randomness&runs=1000';
    while (!document.querySelector(wanted)) await new Promise(requestAnimationFrame);
    await new Promise((painted) => setTimeout(painted));
    return performance.now() - start;
  }, selector);
}

/** The median of a few openings, each with new workers. */
const medianUntil = (selector: string, isOffered = false): Promise<number> =>
  onPage(async (first, address) => {
    const browser = first.context().browser();
    if (!browser) throw new Error('There is no browser to open the page in.');
    const times: number[] = [];
    for (let i = 0; i < OPENINGS; i++) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
      times.push(await timeUntil(page, address, selector, isOffered));
      await page.context().close();
    }
    return times.sort((a, b) => a - b)[Math.floor(OPENINGS / 2)] ?? Number.NaN;
  });

export const chart: readonly Benchmark[] = [
  {
    name: 'a chart: its first dots',
    budget: 1160,
    aim: 300,
    unit: 'ms',
    calibration: 'page',
    run: () => medianUntil(FIRST_DOTS),
  },
  {
    name: 'a chart: its first dots, after the menu has offered one',
    budget: 364,
    aim: 300,
    unit: 'ms',
    calibration: 'page',
    run: () => medianUntil(FIRST_DOTS, true),
  },
  {
    name: 'a chart: 1,000 runs for each of four rows, on all cores',
    budget: 5660,
    aim: 4000,
    unit: 'ms',
    calibration: 'page',
    run: () => medianUntil('.chart[data-status="done"]'),
  },
];
