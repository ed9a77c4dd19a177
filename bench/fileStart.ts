// Compares the start of the single HTML file with the site's in WebKit, where the file's packing matters most.
import { type Plugin, preview } from 'vite';
import type { Driver } from '../e2e/browsers/driver.ts';
import { startWebKit } from '../e2e/browsers/webkitDriver.ts';
import { findWebKit } from '../scripts/setup.mjs';
import { ensureBuilt } from './dist.ts';
import { median } from './reference.ts';
import type { Benchmark, Measured } from './row.ts';

const ROUNDS = 7;

/** Switches off caching, as for a first visit, and gzip, which would add the server's own time to the file's. */
const NO_CACHE_OR_GZIP: Plugin = {
  name: 'no-cache-or-gzip',
  configurePreviewServer({ middlewares }): void {
    middlewares.use((request, response, next) => {
      request.headers['accept-encoding'] = 'identity';
      response.setHeader('Cache-Control', 'no-store');
      next();
    });
  },
};

/** Runs in the page. Resolves to the ms from the request until the first lesson's engine has answered. */
function timeOfFirstAnswer(): Promise<number> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (document.querySelector('#root[data-step] .lesson-forward')) resolve(performance.now());
      else setTimeout(look, 10);
    };
    look();
  });
}

async function timeStart(driver: Driver, url: string): Promise<number> {
  await driver.open(url);
  const ms = await driver.evaluate(timeOfFirstAnswer, null);
  // What the page loads after its start mustn't slow down the next one.
  await new Promise((resolve) => setTimeout(resolve, 1000));
  return ms;
}

async function compareStarts(driver: Driver, address: string): Promise<Measured> {
  const site: number[] = [];
  const file: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    site.push(await timeStart(driver, address));
    file.push(await timeStart(driver, `${address}offline.html`));
  }
  const detail = `${Math.round(median(file))} ms against ${Math.round(median(site))} ms`;
  return { value: median(file) / median(site), detail };
}

export const fileStart: Benchmark = {
  name: 'the single file’s start in WebKit',
  budget: 4,
  unit: 'times the site’s',
  async run(): Promise<Measured> {
    const binary = findWebKit();
    if (binary === null) throw new Error('WebKit is missing. Run `npm run setup`, or set WEBKIT_PATH.');
    await ensureBuilt();
    const server = await preview({
      logLevel: 'silent',
      plugins: [NO_CACHE_OR_GZIP],
      preview: { port: 5391, host: '127.0.0.1' },
    });
    try {
      const driver = await startWebKit(binary);
      return await compareStarts(driver, server.resolvedUrls?.local[0] ?? '').finally(driver.close);
    } finally {
      await server.close();
    }
  },
};
