// The page without its server. Under a name of its own, as on 127.0.0.1 no service worker is started.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';

const READS_A_BOOK = `#v=1&t=${encodeURIComponent('raft 1\njob wordcount\n')}`;

const named = (baseURL: string | undefined) => String(baseURL).replace('127.0.0.1', 'raft.localhost');

/** The addresses of what is kept. */
async function kept(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const opened = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    const requests = await Promise.all(opened.map((cache) => cache.keys()));
    return requests.flat().map(({ url }) => url);
  });
}

const isBook = (url: string) => /\/data-[\w-]+\.js$/.test(url);
const isLarge = (url: string) => isBook(url) || url.endsWith('.wasm');

test.afterEach(({ context }) => context.setOffline(false)); // the next test uses the same context

test('opens, and answers a first question, without a network once it has been visited', async ({
  playground,
  baseURL,
  context,
}) => {
  const { page } = playground;
  await page.goto(named(baseURL));
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.reload();
  await context.setOffline(true);
  await page.goto(named(baseURL));
  await expect(playground.node('n1')).toBeVisible();
  await page.getByRole('button', { name: 'Ask or search' }).click();
  await page.getByRole('combobox', { name: 'Ask about Raft' }).fill('How does Raft prevent split brain?');
  await expect(page.locator('.moment-picture :is([data-node], [data-entry])').first()).toBeVisible();
  await page.goto(`${named(baseURL)}en/question-split-brain.html`);
  await expect(page.locator('.answer [data-node]').first()).toBeVisible();
  // A teacher's own file isn't replaced by the built-in lesson of that name.
  const other = await context.newPage();
  await expect(other.goto(`${named(baseURL)}hw/lesson-terms.html`)).rejects.toThrow('net::ERR_');
  await other.close();
});

test('keeps a book once it has been read, and not before', async ({ playground, baseURL, context }) => {
  const { page } = playground;
  await page.goto(named(baseURL));
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  const first = await kept(page);
  expect(first.length).toBeGreaterThan(40);
  expect(first.filter(isLarge)).toEqual([]);

  await page.goto(named(baseURL) + READS_A_BOOK);
  await expect(playground.node('w1')).toBeVisible();
  await expect.poll(async () => (await kept(page)).filter(isBook).length).toBe(1);

  await context.setOffline(true);
  await page.reload();
  await expect(playground.node('w1')).toBeVisible();
  await expect(page.getByText('The job can’t start')).toHaveCount(0);
});

test('keeps a book that a first visit has read before anything could be kept', async ({ playground, baseURL }) => {
  const { page } = playground;
  await page.goto(named(baseURL) + READS_A_BOOK);
  await expect(playground.node('w1')).toBeVisible();
  await expect.poll(async () => (await kept(page)).filter(isBook).length).toBe(1);
});
