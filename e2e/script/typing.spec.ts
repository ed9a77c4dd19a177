// What is typed reaches the editor, whichever menu or button was used before.
import type { Locator, Page } from '@playwright/test';
import { momentAfter } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

const LINK = momentAfter('raft 1\nnodes 3\nawait leader\n', 'leader').link;

const textOf = (page: Page) => page.locator('.cm-content');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name }).first();

/** Types a comment of letters that are shortcuts too, and takes it back. */
async function expectTyping(page: Page): Promise<void> {
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.keyboard.type('#wit');
  await expect(textOf(page)).toContainText('#wit', { timeout: 5000 });
  for (const _ of '#wit') await page.keyboard.press('Backspace');
}

/** Clicks the editor's lower left corner, which no menu covers. */
async function clickText(page: Page): Promise<void> {
  const box = (await textOf(page).boundingBox())!;
  await page.mouse.click(box.x + 4, Math.min(box.y + box.height, page.viewportSize()!.height - 130) - 8);
}

test('in Play, typing reaches the script after menus and line numbers', async ({ playground, page }) => {
  await playground.open(LINK);

  await test.step('“Write or open a scenario”, and a click', async () => {
    await playground.scenarioButton.click();
    await item(page, /^Write or open/).click();
    await expect(item(page, 'New script')).toBeFocused();
    await clickText(page);
    await expectTyping(page);
  });

  for (const name of [/^Language/, 'Menu', /^View: /, 'Add a check'])
    await test.step(`a click while ${name} is open`, async () => {
      await button(page, name).click();
      await expect(page.getByRole('menu')).toBeVisible();
      await clickText(page);
      await expectTyping(page);
    });

  await test.step('a line’s number, and the items of the editor’s menus', async () => {
    await page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^3$/ }).click();
    await expect(page.locator('.cm-gutterElement.breakpoint')).toHaveText('3');
    await expectTyping(page);
    await button(page, 'Open, save and more').click();
    await item(page, 'Copy the text').click();
    await expectTyping(page);
    await button(page, 'Add a check').click();
    await expect(page.getByRole('menu')).toBeFocused();
    await page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^3$/ }).click();
    await expectTyping(page);
    await button(page, 'Add a check').click();
    await item(page, /./).click();
    await expect(textOf(page)).toContainText('expect');
    await expectTyping(page);
  });

  await test.step('Escape and the keyboard return to the menu’s button', async () => {
    const more = button(page, 'Open, save and more');
    await more.click();
    await expect(page.getByRole('menu')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(more).toBeFocused();
    await page.keyboard.press('Enter');
    await item(page, 'Copy the text').press('Enter');
    await expect(more).toBeFocused();
  });
});

test('a click reaches Build’s editor while a menu is open, and a line’s number keeps the cursor', async ({
  playground,
  page,
}) => {
  await playground.openArea('build');
  await button(page, 'Menu').click();
  await expect(page.getByRole('menu')).toBeVisible();
  await page
    .locator('.cm-line')
    .first()
    .click({ position: { x: 4, y: 4 } });
  await expectTyping(page);
  await page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^1$/ }).click();
  await expectTyping(page);
});

test('on a laptop, a pen keeps the cursor as the mouse does', async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.show('Script');
  const cdp = await page.context().newCDPSession(page);
  const pressWithPen = async (control: Locator) => {
    await control.hover();
    const { x, y, width, height } = (await control.boundingBox())!;
    const press = { x: x + width / 2, y: y + height / 2, button: 'left', clickCount: 1, pointerType: 'pen' } as const;
    await cdp.send('Input.dispatchMouseEvent', { type: 'mousePressed', ...press });
    await cdp.send('Input.dispatchMouseEvent', { type: 'mouseReleased', ...press });
  };
  await clickText(page);
  await pressWithPen(button(page, 'Next line'));
  await expectTyping(page);

  await playground.scenarioButton.click();
  await item(page, /^Write or open/).click();
  await pressWithPen(item(page, 'New script'));
  await expect(textOf(page)).toContainText('await answered');
  await expect(textOf(page)).toBeFocused();
  await expectTyping(page);
});

test('a phone’s keyboard opens only if it was open', { tag: '@phone-only' }, async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.show('Script');
  const addCheck = async (count: number) => {
    await button(page, 'Add a check').tap();
    await page.getByRole('menuitem').nth(count).tap();
    await expect(page.locator('.cm-line', { hasText: 'expect' })).toHaveCount(count);
  };
  await page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^3$/ }).tap();
  await addCheck(1);
  await expect(textOf(page)).not.toBeFocused();
  await page.locator('.cm-line', { hasText: 'await leader' }).tap();
  await addCheck(2);
  await expect(textOf(page)).toBeFocused();

  await button(page, 'Next line').tap();
  await button(page, 'Open, save and more').tap();
  await item(page, 'New script').tap();
  await expect(textOf(page)).toContainText('await answered');
  await playground.frames(3);
  await expect(textOf(page)).not.toBeFocused();

  // A touch screen can have a real keyboard.
  await button(page, 'Add a check').press('Tab');
  await expect(button(page, 'Open, save and more')).toBeFocused();
  await page.keyboard.press('Enter');
  await item(page, 'New script').press('Enter');
  await expect(textOf(page)).toBeFocused();
});
