// The page as a stranger meets it.
import { expect, test } from '../support/fixtures.ts';

test('loads nothing from anywhere else', { tag: '@quick' }, async ({ playground, baseURL }) => {
  const foreign: string[] = [];
  playground.page.on('request', (request) => {
    if (!request.url().startsWith(String(baseURL))) foreign.push(request.url());
  });
  await playground.open('');
  await expect(playground.page).toHaveTitle(/Raft Playground/);
  await playground.page.waitForLoadState('networkidle');
  expect(foreign).toEqual([]);
});

test('has the colours that the reader has chosen before any of its scripts has come', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('raft-playground.preferences', '{"theme":"light"}'));
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.goto('./', { waitUntil: 'load' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});
