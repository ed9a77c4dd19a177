// Which language a reader gets, and what stays the same when it changes.
import type { Page } from '@playwright/test';
import { englishIn } from '../support/chinese.ts';
import { presetAt } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

async function choose(page: Page, name: string, language: string): Promise<void> {
  await page.locator('.language-button').click();
  await page.getByRole('menuitemradio', { name }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

test('an English visitor loads no Chinese, not even for the language menu', async ({ playground }) => {
  const { page } = playground;
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()));
  await playground.open();
  await page.getByRole('button', { name: 'Language' }).click();
  await expect(page.getByRole('menuitemradio')).toHaveText(['English', '简体中文']);
  await expect(page.getByRole('menu')).toContainText('No native reader has reviewed it');
  expect(scripts.length).toBeGreaterThan(3);
  expect((await Promise.all(scripts)).join('').match(/\p{Script=Han}+/gu)).toBeNull();
  // Nor does the service worker, which fetches the rest of the page.
  const worker = await (await page.request.get('serviceWorker.js')).text();
  const fetchedLater = /^const FILES = .*/m.exec(worker)?.[0];
  expect(fetchedLater).toContain('assets/LanguageMenu-');
  expect(fetchedLater).not.toMatch(/assets\/(wording|scenarios|content)-/);
});

test('the switch keeps the run, and the choice outlasts a reload', async ({ playground }) => {
  const { page } = playground;
  await playground.open(presetAt('leader-crash', 60).link);
  await playground.command('crash n2');
  await playground.atStep(61);
  const before = await playground.drawn();
  await choose(page, '简体中文', 'zh-Hans');
  await expect(page.locator('.language-button')).toBeFocused();
  await expect(page.locator('body')).toContainText(/(\p{Script=Han}\P{Script=Han}*){20}/u);
  await page.reload();
  await playground.atStep(61);
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  await choose(page, 'English', 'en');
  await expect.poll(() => playground.drawn()).toEqual(before);
});

test('the switch keeps a recording, and words its findings anew', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('debug');
  await page.getByRole('button', { name: 'Open an example' }).click();
  await expect(playground.view('Findings')).toContainText('conflict');
  const step = await playground.step();
  await choose(page, '简体中文', 'zh-Hans');
  await expect(playground.view('Findings')).toContainText('冲突');
  expect([await playground.step(), await englishIn(page)]).toEqual([step, []]);
});

test('a link or an embed names a language, and shows the same moment', async ({ playground }) => {
  const { page } = playground;
  const { link, step, tick } = presetAt('leader-crash', 60);
  for (const address of [`./${link}&lang=zh`, `./?embed&lang=zh-CN${link}`]) {
    await page.goto('about:blank');
    await page.goto(address);
    await playground.atStep(step);
    await expect(playground.node('n1')).toBeVisible();
    expect([await playground.tick(), await page.locator('html').getAttribute('lang')]).toEqual([tick, 'zh-Hans']);
    expect(await englishIn(page)).toEqual([]);
  }
});

test('the static pages can lead to an area, in their language', async ({ page }) => {
  await page.goto('./?lang=zh-Hans&area=debug');
  await expect(page.getByRole('link', { name: '下载 raft-trace.go' })).toBeVisible();
});

test('the page is English, and says why, if the translation can’t be fetched', async ({ page }) => {
  await page.route('**/assets/{texts,scenarios}-*', (route) => route.abort());
  await page.goto('./?lang=zh');
  await expect(page.getByText('This part of the page can’t be loaded')).toBeVisible();
  await expect(page.locator('.lesson-text')).toContainText('Five servers');
});
