// Chromium and Firefox, driven by puppeteer.
import puppeteer from 'puppeteer-core';
import { type Driver, VIEWPORT } from './driver.ts';

export async function startWithPuppeteer(name: 'chrome' | 'firefox', executablePath: string): Promise<Driver> {
  const browser = await puppeteer.launch({
    browser: name,
    executablePath,
    headless: true,
    timeout: 120_000,
    defaultViewport: VIEWPORT,
    args: name === 'chrome' ? ['--no-sandbox', '--disable-gpu', '--force-prefers-reduced-motion'] : [],
    extraPrefsFirefox: { 'ui.prefersReducedMotion': 1 },
  });
  const page = await browser.newPage();
  let frame = page.mainFrame();
  return {
    async open(url) {
      // The old page stops updating its URL. If it does that as a navigation starts, Firefox reports the navigation as failed,
      // and puppeteer then misses the end of every later one.
      await page.evaluate(() => {
        history.pushState = history.replaceState = () => {};
      });
      await page.goto('about:blank');
      await page.goto(url);
      frame = page.mainFrame();
    },
    async enterFrame() {
      frame = await page.waitForFrame((candidate) => candidate.parentFrame() !== null);
    },
    evaluate: (inPage, argument) => frame.evaluate(`(${inPage})(${JSON.stringify(argument)})`) as Promise<never>,
    clickAt: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    async press(key) {
      if (key === 'Escape') return page.keyboard.press(key);
      const [modifier, other] = key === 'Shift+Tab' ? (['Shift', 'Tab'] as const) : (['Control', 'k'] as const);
      await page.keyboard.down(modifier);
      await page.keyboard.press(other);
      await page.keyboard.up(modifier);
    },
    screenshot: () => page.screenshot({ encoding: 'base64' }),
    close: () => browser.close(),
  };
}
