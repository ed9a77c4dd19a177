// A lecturer's keys: pausing, the blank screen, a remote control over a menu, and a help that tells the truth about them.
import type { Page } from '@playwright/test';
import { expect, offeredLink, type Playground, test } from '../support/fixtures.ts';

const LESSON = '#v=1&p=choose-a-leader&stop=6';
const blank = (page: Page) => page.getByRole('dialog', { name: 'Blank screen' });
const stopNumber = (page: Page) => page.locator('.lesson-dots [aria-current]').getAttribute('aria-label');

async function isPlaying(playground: Playground): Promise<boolean> {
  const tick = await playground.tick();
  await playground.frames(30);
  return (await playground.tick()) > tick;
}

async function crash(playground: Playground, id: string): Promise<void> {
  await playground.choose(playground.node(id), /^Crash$/);
  await expect(playground.node(id)).toHaveAttribute('data-role', 'crashed');
}

/** Presses a key, and checks that it does what a row of the help says. */
const EFFECTS: Record<string, (playground: Playground, press: () => Promise<void>) => Promise<void>> = {
  async 'Play or pause'(playground, press) {
    await crash(playground, 'n2'); // A lesson then plays on, and no longer pauses at its stops.
    const wasPlaying = await isPlaying(playground);
    for (const expected of [!wasPlaying, wasPlaying]) {
      await press();
      await expect.poll(() => isPlaying(playground)).toBe(expected);
    }
    await expect(blank(playground.page)).toHaveCount(0);
  },
  async 'Blank screen'({ page }, press) {
    await press();
    await expect(blank(page)).toBeVisible();
    await press();
  },
  async 'Restart and resume all'(playground, press) {
    await crash(playground, 'n2');
    await press();
    await expect(playground.node('n2')).not.toHaveAttribute('data-role', 'crashed');
  },
  async Continue({ page }, press) {
    const before = await page.locator('.lesson-body').innerText();
    await press();
    await expect(page.locator('.lesson-body')).not.toHaveText(before, { useInnerText: true });
  },
  async 'One step forward'(playground, press) {
    const step = await playground.step();
    await press();
    await playground.atStep(step + 1);
  },
};

const PRESSES = { Space: 'Space', K: 'k', '.': '.', B: 'b', '→': 'ArrowRight' };

for (const [place, link, keys] of [
  ['Play', '#v=1&p=first-election', ['Space', 'B', '→']],
  ['a lesson', LESSON, ['K', 'B', '→']],
  ['a presentation', LESSON, ['K', 'B', '→']],
] as const)
  test(`the keys do what the help says, in ${place}`, async ({ playground, page }) => {
    for (const key of keys) {
      await page.goto('about:blank');
      await playground.open(link);
      if (place === 'a presentation' && !(await page.locator('html[data-presenting]').count()))
        await playground.presentInWindow();
      await page.keyboard.press('?');
      const label = await page.locator(`.help-keys dt:has(kbd:text-is("${key}")) + dd`).innerText();
      await page.keyboard.press('Escape');
      await test.step(`${key}: ${label}`, () => EFFECTS[label]!(playground, () => page.keyboard.press(PRESSES[key])));
    }
  });

test('K pauses the lecturer’s own experiment, and it stands still behind a blank screen', async ({
  playground,
  page,
}) => {
  await playground.open(LESSON);
  await playground.presentInWindow();
  await crash(playground, 'n2');
  await expect.poll(() => isPlaying(playground)).toBe(true);

  await page.keyboard.press('.');
  await expect(blank(page)).toBeVisible();
  await playground.standsStill();
  await page.keyboard.press('PageDown');
  await expect.poll(() => isPlaying(playground)).toBe(true);

  await page.keyboard.press('k');
  const tick = await playground.standsStill();
  await playground.command('Blank screen');
  await blank(page).click();
  expect(await playground.standsStill()).toBe(tick);
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
});

test('a remote control closes a server’s menu, and then acts', async ({ playground, page }) => {
  await playground.open('#v=1&p=choose-a-leader&stop=2');
  await playground.presentInWindow();
  for (const key of ['PageUp', 'PageDown', 'ArrowLeft', 'ArrowRight', 'b']) {
    const before = await stopNumber(page);
    await playground.node('n2').click({ button: 'right' });
    await expect(page.getByRole('menu')).toBeFocused();
    await page.keyboard.press(key);
    await expect(page.getByRole('menu')).toHaveCount(0);
    if (key === 'b') await expect(blank(page)).toBeVisible();
    else await expect.poll(() => stopNumber(page), key).not.toBe(before);
  }
});

test('a lesson in an article doesn’t go blank', async ({ playground, page }) => {
  await playground.open(LESSON);
  await page.getByRole('button', { name: /^Share/ }).click();
  await page.getByRole('radio', { name: 'Link for the lecture' }).check();
  await page.goto(`./?embed${new URL(await offeredLink(page)).hash}`);
  await expect(playground.node('n1')).toBeVisible();
  await EFFECTS['Play or pause']!(playground, () => page.keyboard.press('.'));
});
