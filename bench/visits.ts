// First visits on a phone with a slow connection. The budget is for the files that a visit needs, because the bytes that
// arrive before the page is live depend on the processor. The times have no budget.

import type { Browser } from '@playwright/test';
import { VISITS } from '../e2e/support/visitBudgets.ts';
import { filesOfVisit, gzipKilobytes } from '../e2e/support/visitFiles.ts';
import { DIST, ensureBuilt } from './dist.ts';
import { inChromium } from './onPage.ts';
import type { Benchmark, Measured } from './row.ts';
import { type SlowLine, serveSlowly } from './slowLine.ts';

const ROUNDS = 3;
const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };

interface Timing {
  readonly liveMs: number;
  readonly detail: string;
}

async function visit(browser: Browser, line: SlowLine, path: string): Promise<Timing> {
  const page = await browser.newPage(PHONE);
  const traffic = line.count();
  await page.goto(line.address + path, { waitUntil: 'commit' });
  const timeOf = async (selector: string): Promise<number> => {
    const found = await page.waitForFunction(
      (it) => document.querySelector(it)?.checkVisibility() && performance.now(),
      selector,
    );
    return Number(await found.jsonValue());
  };
  const [seenMs, liveMs] = [await timeOf('[data-node]'), await timeOf('#root [data-node]')];
  const { requests, chain } = traffic;
  await page.close();
  const [seen, live] = [seenMs, liveMs].map((ms) => (ms / 1000).toFixed(1));
  return {
    liveMs,
    detail: `${requests} requests, chain of ${chain}, seen ${seen} s, live ${live} s`,
  };
}

async function medianVisit(path: string): Promise<Timing> {
  await ensureBuilt();
  const line = await serveSlowly(DIST);
  return inChromium(
    async (browser) => {
      const all = [];
      for (let round = 0; round < ROUNDS; round++) all.push(await visit(browser, line, path));
      return all.sort((a, b) => a.liveMs - b.liveMs)[ROUNDS >> 1] as Timing;
    },
    [line.trustFlag],
  ).finally(line.close);
}

export const visits: readonly Benchmark[] = VISITS.map(({ name, address, language, budgetKb }) => ({
  name: `visit: ${name}`,
  budget: budgetKb,
  unit: 'kB',
  async run(): Promise<Measured> {
    const { detail } = await medianVisit(address);
    return { value: gzipKilobytes(filesOfVisit(address, language)), detail };
  },
}));
