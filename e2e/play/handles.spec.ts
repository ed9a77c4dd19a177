// In Play, a server or link that the user points at shows a button for its most common fault.
import type { Locator } from '@playwright/test';
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

async function middleOf(locator: Locator) {
  const box = await locator.boundingBox();
  if (!box) throw new Error('It isn’t drawn.');
  return [box.x + box.width / 2, box.y + box.height / 2] as const;
}

test('a user crashes a server and cuts a link by pointing, and repairs both @phone', async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  const handle = page.locator('.stage-handle text');
  const link = page.locator('[data-link="n3>n4"]');
  const pointAt = async (target: Locator, label: string) => {
    // The handle's code may still be loading.
    await expect(async () => {
      const [x, y] = await middleOf(target);
      await (isMobile ? page.touchscreen.tap(x, y) : page.mouse.move(x, y, { steps: 2 }));
      await expect(handle).toHaveText([label], { timeout: 2000 });
    }).toPass({ timeout: 10_000 });
    await playground.frames(10);
  };
  const press = async (next: string) => {
    const [x, y] = await middleOf(handle);
    if (!isMobile) await page.mouse.move(x, y, { steps: 10 });
    await (isMobile ? page.touchscreen.tap(x, y) : page.mouse.dblclick(x, y));
    await expect(handle).toHaveText([next]);
  };

  await pointAt(playground.node('n2').locator('.hit'), 'Crash');
  await press('Restart');
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
  if (isMobile) await expect(page.locator('.log-strip')).toBeVisible();
  await pointAt(link.locator('.link-hit'), 'Cut');
  await press('Restore');
  await expect(link).toHaveClass(/\bcut\b/);
  await expect(page.locator('.link.selected')).toHaveAttribute('data-link', 'n3>n4');
  await pointAt(playground.node('n2').locator('.hit'), 'Restart');
  await press('Crash');
  await pointAt(link.locator('.link-hit'), 'Restore');
  await press('Cut');
  await expect(link).toHaveClass(/\bopen\b/);
  await expect(playground.inRole('crashed')).toHaveCount(0);
  if (isMobile) return;

  // A stroke that begins on the handle is a stroke.
  const [x, y] = await middleOf(handle);
  await page.mouse.down();
  await page.mouse.move(x + 30, y, { steps: 6 });
  await expect(page.locator('.lasso')).toHaveCount(1);
  await expect(handle).toHaveCount(0);
  await page.mouse.up();
  await pointAt(link.locator('.link-hit'), 'Cut');
  await page.mouse.dblclick(...(await middleOf(link.locator('.link-hit'))));
  await expect(page.getByRole('menuitem', { name: 'Cut both ways' })).toBeEnabled();
  await expect(handle).toHaveCount(0);
});

test('a handle is never under the finger that has opened it', { tag: '@phone-only' }, async ({ playground, page }) => {
  await playground.open('#v=1&p=figure-8&at=151.680');
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await expect(page.locator('.log-strip')).toBeVisible();
    await playground.frames(10);
    const server = (await playground.node(id).locator('.hit').boundingBox())!;
    const x = server.x + server.width / 2;
    const y = server.y + server.height / 2;
    await page.touchscreen.tap(x, y);
    await expect(page.locator('.log-strip')).toBeHidden();
    await playground.frames(10);
    const box = (await page.locator('.stage-handle').boundingBox())!;
    const gap = Math.hypot(
      Math.max(0, box.x - x, x - box.x - box.width),
      Math.max(0, box.y - y, y - box.y - box.height),
    );
    expect(gap, id).toBeGreaterThan(10);
    await page.locator('.details-toggle').click();
  }
});
