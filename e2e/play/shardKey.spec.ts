// A link about a moved shard shows its key in the new owner's stores.
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';

const MOVED = momentUntil(
  `raft 1
nodes 3  shards 6  groups 2  clerks 2
call c1 join 100, 101
call c1 put a 1
await answered
call c1 move 1 to 101`,
  'shard 1 at 101',
);

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('a shard leads to its key, and the recipient sees it marked', async ({ playground }) => {
  const { page } = playground;
  const marked = page.getByRole('grid', { name: 'Logs, Group 101' }).locator('.store-value[data-marked]');
  await playground.open(`${MOVED.link}&tab=shards&open=details`);
  await page.getByRole('button', { name: /^Shard 1, group 101/ }).click();
  await page.locator('.inspector-part', { hasText: 'Group 101 serves it' }).getByRole('button').click();
  await expect(marked.filter({ hasText: '1' }).first()).toBeInViewport();
  await expect(page.locator('body')).not.toBeFocused();

  await page.getByRole('button', { name: 'Share this moment' }).click();
  await page.getByRole('textbox', { name: 'What should they notice?' }).fill('The key has moved.');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Copied', exact: true })).toBeVisible();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));

  for (const size of [SCREENS.phone, SCREENS.laptop]) {
    await page.goto('about:blank');
    await page.setViewportSize(size);
    await playground.open(hash);
    await expect(page.getByRole('blockquote')).toHaveText('The key has moved.');
    await expect(marked.filter({ hasText: '1' }).first()).toBeInViewport({ ratio: 0.9 });
  }
  // A laptop has room for the whole group.
  for (const row of [0, 1, 2]) await expect(marked.nth(row)).toBeInViewport({ ratio: 0.9 });
});
