// The end-to-end tests: the built page in a real Chromium, on a desktop and on a phone. browsers.spec.ts adds Firefox and WebKit.

// The tests import some 600 files of src. Playwright's own compiler would double the time until the first test.
import './scripts/stripTypes.mjs';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { SCREENS } from './e2e/support/screens.ts';
import { findChromium } from './scripts/setup.mjs';
import { byBreadth } from './scripts/suites.ts';

const port = Number(process.env.E2E_PORT ?? 4173);
const address = `http://127.0.0.1:${port}/`;
const preview = `node e2e/support/serveBuild.mjs ${port}`;

const chromium = findChromium();

// Tags select the screens and the suite of a test. Without a tag, it runs on the desktop, in the long suite.
//   @phone        also on the phone       @quick        its desktop run is in the quick suite
//   @phone-only   only on the phone       @quick-phone  its phone run is in the quick suite
//   @phone-first  the same steps on both screens, so the desktop run needs FULL_BREADTH=1
const suite = process.env.SUITE || 'both';
if (!['quick', 'long', 'both'].includes(suite)) {
  throw new Error(`SUITE is "${suite}". Set it to quick or long, or leave it unset to run both.`);
}

const NOT_ON_DESKTOP = byBreadth({ sample: /@phone-(only|first)/, full: /@phone-only/ });

/** A project's filters: the tests that aren't `excluded`, and of those the ones in the chosen suite. */
function testsOf(excluded: RegExp, quick: RegExp) {
  return {
    grep: suite === 'quick' ? quick : /./,
    grepInvert: suite === 'long' ? [excluded, quick] : excluded,
  };
}

/** Loading all files only to find the quick tests would take seconds, because many prepare their runs when they are imported. */
function filesWithQuickTests(): string[] {
  const folder = join(import.meta.dirname, 'e2e');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.spec.ts') && readFileSync(join(folder, file), 'utf8').includes('@quick'))
    .map((file) => file.replaceAll('\\', '/'));
}

/**
 * Chromium's address bar is made of two web pages, which cost more for each test than ours. The others are what Playwright switches
 * off and these tests notice: a second list replaces the first.
 */
const SWITCHED_OFF = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'AimEnabled',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];

export default defineConfig({
  testDir: 'e2e',
  ...(suite === 'quick' && { testMatch: filesWithQuickTests() }),
  outputDir: 'test-results',
  fullyParallel: true,
  forbidOnly: Boolean(process.env.CI),
  // A test that fails runs again to record its trace, because recording slows every test down. It has failed all the same.
  retries: 1,
  failOnFlakyTests: true,
  workers: 2,
  // For two cores that others use, too: there the longest test takes half of it.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  reporter: 'list',
  use: {
    baseURL: address,
    trace: 'on-first-retry',
    screenshot: 'only-on-failure',
    // Opening the page in a context that has been used costs half as much. Playwright empties its storage before each test.
    reuseContext: true,
    video: 'off',
    colorScheme: 'dark',
    // Nothing plays until a test says so.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      ...(chromium === null ? {} : { executablePath: chromium }),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        `--disable-features=${SWITCHED_OFF.join()}`,
      ],
    },
  },
  projects: [
    { name: 'desktop', ...testsOf(NOT_ON_DESKTOP, /@quick(?!-phone)/), use: { viewport: SCREENS.laptop } },
    {
      name: 'phone',
      ...testsOf(/^(?!.*@(quick-)?phone)/, /@quick-phone/),
      use: { viewport: SCREENS.phone, isMobile: true, hasTouch: true },
    },
  ],
  webServer: {
    // `npm test` has built the page by then and says so.
    command: process.env.E2E_BUILT ? preview : `npx vite build --logLevel warn && ${preview}`,
    url: address,
    timeout: 120_000,
  },
});
