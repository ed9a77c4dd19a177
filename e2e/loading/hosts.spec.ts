// Shared links, offline use and updates on imitations of the common hosts.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { expect, test } from '../support/fixtures.ts';
import { HOSTS, type StaticHost, startHost } from '../support/staticHost.ts';

const QUESTION = '/zh-Hans/question-split-brain.html';
const HOST_NAMES = Object.keys(HOSTS) as StaticHost['name'][];

let host: StaticHost;
test.beforeEach(async () => {
  host = await startHost();
});
test.afterEach(() => host.stop());

/** Waits until the service worker of this folder is active, and a cache has each script that the page has used. */
async function visit(page: Page, path: string): Promise<void> {
  await page.addInitScript(() => addEventListener('opened', () => document.body.setAttribute('data-opened', '')));
  await page.goto(host.origin + path);
  await expect(page.locator('body')).toHaveAttribute('data-opened');
  const isCached = async (): Promise<boolean> => {
    const used = performance.getEntriesByType('resource').filter(({ name }) => /assets.*\.js(on)?$/.test(name));
    const kept = await Promise.all(used.map(({ name }) => caches.match(name)));
    const hasQuestions =
      document.documentElement.lang === 'en' || used.some(({ name }) => name.includes('/questions.'));
    return hasQuestions && navigator.serviceWorker.controller?.state === 'activated' && kept.every(Boolean);
  };
  await expect.poll(() => page.evaluate(isCached), { timeout: 60_000 }).toBe(true);
}

/** Waits until the new build's service worker is installed. The browser would look for it by itself, some seconds later. */
async function installUpdate(page: Page): Promise<void> {
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  const waiting = () => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state);
  await expect.poll(waiting, { timeout: 60_000 }).toBe('installed');
}

async function goOffline(page: Page): Promise<void> {
  await page.goto('about:blank');
  host.stop();
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

/** Gives the worker the cache name of earlier releases. */
function withoutScope(code: string): string {
  const edited = code.replace(/(?<=\{VERSION\}) \$\{scope\}/, '');
  expect(edited).not.toBe(code);
  return edited;
}

// The sample has both redirects that have broken links: one drops `.html`, and one also turns the path into lower case.
for (const name of byBreadth<typeof HOST_NAMES>({ sample: ['Cloudflare Pages', 'Netlify'], full: HOST_NAMES })) {
  test(`${name}: a shared Chinese question opens, and again without a network`, async ({ page }) => {
    host.name = name;
    await visit(page, QUESTION);
    await expect(page.locator('.answer h2')).toContainText('脑裂');
    await goOffline(page);
    await page.goto(host.origin + HOSTS[name](QUESTION));
    await expect(page.locator('.answer h2')).toContainText('脑裂');
    await page.goto(`${host.origin}/index.html`);
    await expect(page.locator('#root [data-node="n1"]')).toBeVisible();
  });
}

test('on each host, an unknown page leads to the contents, whose links work', async ({ page }) => {
  for (const name of HOST_NAMES) {
    host.name = name;
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await page.goto(`${host.origin}/en/question-split-brai.html`);
    await page.getByRole('link', { name: 'All pages' }).click();
    await page.getByRole('link', { name: 'All questions, by topic' }).click();
    await expect(page.locator('[href="question-split-brain.html"]'), name).toBeVisible();
  }
});

// A stall comes last, because the worker doesn't ask the network for a while after it.
for (const faults of [
  [503, 'stalls in mid-response'],
  ['hangs up in mid-response', 429, 'never answers'],
] as const) {
  test(`the offline copy hides no 404, and opens if the host fails: ${faults.join(', ')}`, async ({ page }) => {
    host.name = 'Netlify';
    await visit(page, '/');
    const missing = await page.goto(`${host.origin}/en/question-split-brai.html`);
    expect([missing?.status(), missing?.fromServiceWorker()]).toEqual([404, true]);
    for (const fault of faults)
      await test.step(`${fault}`, async () => {
        host.fault = fault;
        await page.goto(host.origin);
        await expect(page.locator('body')).toHaveAttribute('data-opened');
        await expect(page.locator('#root [data-node="n1"]')).toBeVisible();
        await page.goto(`${host.origin}/en/question-split-brain.html`);
        await expect(page.locator('.answer h2')).toContainText(/split.brain/i);
      });
  });
}

for (const isEarlierRelease of [false, true]) {
  test(`a new build works offline, in the reader’s language (after an earlier release: ${isEarlierRelease})`, async ({
    page,
  }) => {
    if (isEarlierRelease) host.editWorker = withoutScope;
    host.builds['/raft/'] = 1;
    await visit(page, '/raft/?lang=zh');
    host.editWorker = (code) => code;
    host.builds['/raft/'] = 2;
    await visit(page, `/raft${QUESTION}`);
    await installUpdate(page);
    // The new worker takes over when no page of its folder is open.
    await page.goto(`${host.origin}/en/`);
    await expect
      .poll(() => page.evaluate(() => caches.keys()), { timeout: 60_000 })
      .toEqual([expect.stringMatching(/^raft-playground-2/)]);
    await goOffline(page);
    await page.goto(`${host.origin}/raft/?lang=zh`);
    await expect(page.locator('script[type=module]')).toHaveAttribute('src', /build2/);
    await expect(page.locator('#root .lesson-text')).toContainText('节点');
  });
}

test('the first visit after an update goes on without a network', async ({ page }) => {
  host.name = 'Netlify'; // It has no HTTP cache that would keep the old page.
  await visit(page, '/?area=play');
  host.builds['/'] = 2;
  await page.goto('about:blank');
  await visit(page, '/?area=play');
  await expect(page.locator('script[type=module]')).toHaveAttribute('src', /build2/);
  await installUpdate(page);
  host.stop();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await expect(page.getByRole('dialog', { name: 'Share this moment' })).toBeVisible();
});

test('two copies on one host both work offline', async ({ page }) => {
  Object.assign(host.builds, { '/spring/': 2, '/autumn/': 3 });
  for (const folder of ['/spring/', '/autumn/']) await visit(page, folder);
  await goOffline(page);
  for (const folder of ['/spring/', '/autumn/']) {
    await page.goto(host.origin + folder);
    await expect(page.locator('#root [data-node="n1"]')).toBeVisible();
  }
});

test('Copy works without navigator.clipboard, as over plain http', async ({ playground: { page } }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await page.goto('./?area=debug');
  const command = page.locator('.debug-command').first();
  await command.getByRole('button', { name: 'Copy' }).click();
  await expect(command.getByRole('button', { name: 'Copied' })).toBeFocused();
  const text = await command.locator('code').innerText();
  await page.goto('data:text/html,<textarea></textarea>');
  await page.getByRole('textbox').press('ControlOrMeta+v');
  await expect(page.getByRole('textbox')).toHaveValue(text);
});

test('the plain pages’ colours need no newer browser than the playground', async ({ request }) => {
  const styles = await (await request.get('site.css')).text();
  expect([styles.includes('--surface:'), styles.includes('light-dark(')]).toEqual([true, false]);
});
