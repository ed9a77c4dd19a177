// First visits on a phone with a slow connection. The budget is for all bytes until the live picture is there.
import type { Browser } from '@playwright/test';
import { DIST, ensureBuilt } from './dist.ts';
import { inChromium } from './onPage.ts';
import type { Benchmark, Measured } from './row.ts';
import { type SlowLine, serveSlowly } from './slowLine.ts';

const ROUNDS = 3;
const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };

async function visit(browser: Browser, line: SlowLine, path: string): Promise<Measured & { readonly liveMs: number }> {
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
  const { bytes, requests, chain } = traffic;
  await page.close();
  const [seen, live] = [seenMs, liveMs].map((ms) => (ms / 1000).toFixed(1));
  return {
    value: bytes / 1000,
    liveMs,
    detail: `${requests} requests, chain of ${chain}, seen ${seen} s, live ${live} s`,
  };
}

async function medianVisit(path: string): Promise<Measured> {
  await ensureBuilt();
  const line = await serveSlowly(DIST);
  return inChromium(
    async (browser) => {
      const all = [];
      for (let round = 0; round < ROUNDS; round++) all.push(await visit(browser, line, path));
      return all.sort((a, b) => a.liveMs - b.liveMs)[ROUNDS >> 1] as Measured;
    },
    [line.trustFlag],
  ).finally(line.close);
}

/** The budgets are in kB, and each was set 10 % above its size. That includes the later files that arrive while the page starts. */
const VISITS: readonly (readonly [
  name: string,
  english: number,
  chinese: number,
  path: (language: string) => string,
])[] = [
  ['first screen', 475, 517, (language) => `?lang=${language}`],
  ['shared question', 534, 597, (language) => `${language}/question-split-brain.html`],
  ['#q= link', 574, 655, (language) => `?lang=${language}#v=1&q=split-brain`],
  ['moment', 546, 589, (language) => `?lang=${language}#v=1&p=first-election&tab=logs`],
];

export const visits: readonly Benchmark[] = VISITS.flatMap(([name, english, chinese, path]) => [
  { name: `visit: ${name}`, budget: english, unit: 'kB', run: () => medianVisit(path('en')) },
  { name: `visit: ${name}, Chinese`, budget: chinese, unit: 'kB', run: () => medianVisit(path('zh-Hans')) },
]);
