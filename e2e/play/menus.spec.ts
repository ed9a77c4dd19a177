// The menus: the scenarios, on a phone what a wide page has as buttons, and what can be done to something on the stage.
import { ELECTED } from '../support/engine.ts';
import { delayRequest, expect, test } from '../support/fixtures.ts';

test('the menu of scenarios opens at the one that is open, by mouse and by key', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=figure-8');
  const button = playground.scenarioButton;
  const openNow = page.getByRole('menuitemradio', { name: /^Figure 8 of/ });
  await button.click();
  await expect(openNow).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(openNow).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitemradio', { name: 'Catching up with a snapshot' })).toBeFocused();

  await test.step('closed by Escape and opened again at once, it stays open', async () => {
    await page.keyboard.press('Escape');
    await expect(button).toBeFocused();
    await button.click();
    await expect(openNow).toBeFocused();
    // Both keys come before the next frame.
    await Promise.all([page.keyboard.press('Escape'), page.keyboard.press('Enter')]);
    await playground.frames(4);
    await expect(openNow).toBeFocused();
  });
});

test('what a phone’s bar has no room for is in a menu', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=60.452&tab=scenario');
  await playground.command('crash n3');
  const item = (name: string | RegExp) => page.getByRole('menuitem', { name });
  const open = () => page.getByRole('button', { name: 'Menu', exact: true }).tap();
  await open();
  await expect(item('Redo')).toHaveAttribute('aria-disabled', 'true');
  await item('Undo the last change').tap();
  await playground.hasByHand();
  await open();
  await item('Redo').tap();
  await playground.hasByHand('crash n3');
  for (const [name, dialog] of [
    ['Save or load your work', 'Save or load your work'],
    ['Show help', 'Help'],
  ] as const) {
    await open();
    await item(name).tap();
    await expect(page.getByRole('dialog', { name: dialog })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
});

test('keys do nothing before the context menu has come, but Escape closes it', async ({ playground }) => {
  const { page } = playground;
  const bring = await delayRequest(page, '**/openMenu-*.js');
  await playground.open(`${ELECTED.link}&sel=n1`);
  await playground.node('n3').click({ button: 'right' });
  for (const key of ['x', 'Escape', 'ArrowRight']) await page.keyboard.press(key);
  bring();
  await playground.atStep(ELECTED.step + 1);
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(playground.node('n1')).toHaveAttribute('aria-pressed', 'true');
});

test('a server’s rare actions are under More, and all are seen at once on a laptop', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.node('n2').click({ button: 'right' });
  const menu = page.getByRole('menu', { name: 'n2' });
  const items = menu.getByRole('menuitem');
  await expect(items).toHaveCount(9);
  await expect(menu).toBeFocused();
  await page.keyboard.type('mo');
  await page.keyboard.press('Enter');
  await expect(menu.locator('[data-active-item]')).toHaveText('Make it a learner');
  await expect(items.first()).toBeInViewport({ ratio: 1 });
  await expect(items.last()).toBeInViewport({ ratio: 1 });
});
