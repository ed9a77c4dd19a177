// Measures the time until the page is interactive on a first visit.
import type { Page } from '@playwright/test';
import { onPage } from './onPage.ts';
import type { Benchmark } from './row.ts';

const OPENINGS = 5;

/** Opens the page, and returns the ms from the request until the first lesson can be continued. */
async function openAnew(address: string, page: Page): Promise<number> {
  await page.addInitScript(() => {
    const isThere = () =>
      document.querySelector('#root [data-node]') !== null && document.querySelector('#root .lesson-forward') !== null;
    const look = () => {
      if (isThere()) performance.mark('answers');
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
  await page.goto(address);
  await page.waitForFunction(() => performance.getEntriesByName('answers').length > 0);
  await page.locator('#poster').waitFor({ state: 'detached' });
  await answers(page);
  return page.evaluate(() => performance.getEntriesByName('answers')[0]?.startTime ?? Number.NaN);
}

/** Checks that the page is interactive: a click crashes the leader. */
async function answers(page: Page): Promise<void> {
  await page.locator('[data-node="n1"][data-role="leader"]').click();
  await page.locator('[data-node="n1"]:not([data-role="leader"])').waitFor();
}

/** The median of a few openings, each in a browser's profile of its own. */
export const opening: Benchmark = {
  name: 'interactive on localhost, first visit',
  budget: 1780,
  unit: 'ms',
  calibration: 'page',
  run: () =>
    onPage(async (first, address) => {
      const browser = first.context().browser();
      if (!browser) throw new Error('There is no browser to open the page in.');
      const times: number[] = [];
      for (let i = 0; i < OPENINGS; i++) {
        const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
        times.push(await openAnew(address, page));
        await page.context().close();
      }
      return times.sort((a, b) => a - b)[Math.floor(OPENINGS / 2)] ?? Number.NaN;
    }),
};
