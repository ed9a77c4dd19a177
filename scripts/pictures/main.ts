// `npm run picture`: takes the pictures of the manual, and the link preview, from the built page.
// `npm run picture -- play debug` takes only those whose file names contain one of these words.
import { writeFileSync } from 'node:fs';
import { type Browser, chromium, type Page } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../setup.mjs';
import { film } from './film.ts';
import { SCREENSHOTS, type Screenshot } from './screenshots.ts';

/** The browser's window on a small laptop. */
const LAPTOP = { width: 1366, height: 640 };
/** High enough to keep small text sharp. */
const WEBP_QUALITY = 80;
/** Longer than any of the page's transitions. */
const SETTLE_MS = 1200;

async function still(page: Page, file: string, scale: number): Promise<Buffer> {
  const { width, height } = page.viewportSize() ?? LAPTOP;
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send('Page.captureScreenshot', {
    clip: { x: 0, y: 0, width, height, scale },
    ...(file.endsWith('.webp') ? { format: 'webp', quality: WEBP_QUALITY } : { format: 'png' }),
  });
  return Buffer.from(data, 'base64');
}

async function take(browser: Browser, url: string, screenshot: Screenshot): Promise<void> {
  const { file, link, prepare, filmUntilMs, scale = 1.5, colorScheme = 'light', locale = 'en-US' } = screenshot;
  const page = await browser.newPage({
    viewport: screenshot.size ?? LAPTOP,
    deviceScaleFactor: scale,
    colorScheme,
    locale,
  });
  if (filmUntilMs) await page.clock.install();
  await page.goto(url + link, { waitUntil: 'networkidle' });
  await page.locator('#poster').waitFor({ state: 'detached' });
  await page.waitForTimeout(SETTLE_MS);
  await prepare?.(page);
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  const bytes = filmUntilMs ? await film(page, filmUntilMs) : await still(page, file, scale);
  writeFileSync(file, bytes);
  console.log(`${file}: ${Math.round(bytes.length / 1000)} kB`);
  await page.close();
}

const words = process.argv.slice(2);
const chosen = SCREENSHOTS.filter(({ file }) => words.length === 0 || words.some((word) => file.includes(word)));
if (chosen.length === 0)
  throw new Error(`No picture has such a name. There are: ${SCREENSHOTS.map(({ file }) => file).join(', ')}.`);

const server = await preview({ logLevel: 'silent', preview: { port: 5391, host: '127.0.0.1' } });
const executablePath = findChromium();
const browser = await chromium.launch({
  ...(executablePath === null ? {} : { executablePath }),
  args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking'],
});
try {
  for (const screenshot of chosen) await take(browser, server.resolvedUrls?.local[0] ?? '', screenshot);
} finally {
  await browser.close();
  await server.close();
}
