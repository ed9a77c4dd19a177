// Every copy of the page has its licences, and the help leads to them.
import { copyFileSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';
import { startHost } from '../support/staticHost.ts';

const built = () => readFileSync('dist/THIRD-PARTY-NOTICES.txt', 'utf8').trim();

async function expectNoticesInHelp(page: Page) {
  const link = page.getByRole('dialog', { name: 'Help' }).getByRole('link', { name: 'Licences' });
  // A prerendered page gets its keys a little later.
  await expect(async () => {
    if (!(await link.isVisible())) await page.keyboard.press('?');
    await expect(link).toBeVisible({ timeout: 2000 });
  }).toPass();
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await tab.waitForLoadState();
  expect((await tab.locator('pre').textContent())?.trim()).toBe(built());
  await tab.close();
}

test('the notices cover our code, the workers, WebAssembly, fonts and the MPL’s source @quick', () => {
  const notices = built();
  expect(notices).toContain(readFileSync('LICENSE', 'utf8').replaceAll('\r\n', '\n').trim());
  const fonts = ['@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono'];
  for (const name of [
    'react',
    'idb-keyval',
    'quickjs-emscripten-core',
    '@jitl/quickjs-wasmfile-release-sync',
    ...fonts,
  ])
    expect(notices).toContain(`=\n${name} `);
  expect(notices).toMatch(/mediabunny \S+ \(MPL-2\.0\)\n\n.*source.*\n.*https:\/\/github\.com\/\w+\/mediabunny/);
});

test('a site in a subfolder opens them from a lesson and from a shared link', async ({ page }) => {
  const host = await startHost();
  host.builds['/raft/'] = 1;
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  try {
    for (const path of ['en/lesson-ask-again.html', '#v=1&p=figure-8&at=145.660']) {
      await page.goto(`${host.origin}/raft/${path}`);
      await expectNoticesInHelp(page);
      await expect(page.getByRole('link', { name: 'Licences' })).toHaveJSProperty(
        'pathname',
        '/raft/THIRD-PARTY-NOTICES.txt',
      );
    }
    expect(requested.filter((url) => url.includes('NOTICES'))).toEqual([]);
  } finally {
    host.stop();
  }
});

test('offline.html opens them as a file that is alone in its folder', async ({ page }, testInfo) => {
  const file = testInfo.outputPath('offline.html');
  copyFileSync('dist/offline.html', file);
  await page.goto(pathToFileURL(file).href);
  await expectNoticesInHelp(page);
});
