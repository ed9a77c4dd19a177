// The page under the browser's own translation. clicking.spec.ts takes it through the other views.
import { expect, test } from '../support/fixtures.ts';
import { findStaleTexts, translatePage } from '../support/translator.ts';

test('the first lesson goes on after the first click', async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await translatePage(page);
  await expect(page.locator('.lesson-text font').first()).toBeVisible();
  await playground.inRole('leader').click();
  await expect(page.locator('.lesson-text')).not.toContainText('Five servers');
  expect(await findStaleTexts(page)).toEqual([]);
});

test('each step reads as without translation, after a careful one and after a rough one', async ({ playground }) => {
  const { page } = playground;
  const texts: string[] = [];
  for (const isTranslated of [false, true]) {
    await page.goto('about:blank');
    await playground.open('#v=1&t=raft%201%0Anodes%203');
    for (let step = 1; step <= 10; step++) {
      if (isTranslated) await translatePage(page, step > 5);
      await playground.transport('One step forward').click();
      await playground.standsStill();
      const details = page.getByRole('region', { name: 'This step' });
      await expect(details.getByRole('heading', { name: `Step ${step}` })).toBeVisible();
      if (isTranslated) await expect(details).toHaveText(texts[step] ?? '');
      else texts[step] = (await details.textContent()) ?? '';
      expect(await findStaleTexts(page)).toEqual([]);
    }
  }
  expect(new Set(texts).size).toBeGreaterThan(8);
});

test('names, fields and requests that stand alone aren’t translated', async ({ playground, page }) => {
  await playground.open(
    `#v=1&at=90.900&t=${encodeURIComponent('raft 1\nnodes 3\nawait leader\ncall c1 put zebra apple')}`,
  );
  await playground.node('n1').click();
  await expect(page.locator('.inspector')).toContainText('votedFor');
  await expect(page.locator('.store-value').first()).toContainText('apple');
  await translatePage(page);
  await expect(page.locator('font', { hasText: /^(n\d|votedFor|zebra|apple|put zebra apple)$/ })).toHaveText([]);
});
