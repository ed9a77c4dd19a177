// The built page in a real Chromium, for what is measured there.

import { type Browser, chromium, type Page } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../scripts/setup.mjs';
import { ensureBuilt } from './dist.ts';

const CHROMIUM = findChromium();

/** Starts Chromium, calls `measure`, and always closes the browser. */
export async function inChromium<T>(
  measure: (browser: Browser) => Promise<T>,
  flags: readonly string[] = [],
): Promise<T> {
  const browser = await chromium.launch({
    ...(CHROMIUM === null ? {} : { executablePath: CHROMIUM }),
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      ...flags,
    ],
  });
  try {
    return await measure(browser);
  } finally {
    await browser.close();
  }
}

/** Builds and serves the page, then calls `measure` with a blank tab, the URL and the browser. */
export async function onPage<T>(measure: (page: Page, address: string, browser: Browser) => Promise<T>): Promise<T> {
  await ensureBuilt();
  const server = await preview({ logLevel: 'silent', preview: { port: 5391, host: '127.0.0.1', strictPort: false } });
  try {
    return await inChromium(async (browser) => {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
      const [address = ''] = server.resolvedUrls?.local ?? [];
      return measure(page, address, browser);
    });
  } finally {
    await server.close();
  }
}
