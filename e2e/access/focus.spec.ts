// Where the focus goes, and which keys act. keyboardWalk.spec.ts checks that it's never lost.
import type { Page } from '@playwright/test';
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('a question leads to its choices, and an answer to Continue', async ({ playground, page }) => {
  await playground.open('#v=1&p=choose-a-leader&stop=1');
  await expect(page.locator('.lesson-dots [aria-current]')).toHaveAccessibleName(/^Step 1 /);
  await button(page, 'Continue').press('Enter');
  const choices = page.getByRole('list', { name: 'Answers' });
  await expect(choices).toBeFocused();
  await press(page, 'Enter', 'Enter');
  await playground.standsStill();
  await expect(page.locator('.lesson-kind')).toHaveText('What do you think?');
  await press(page, 'Tab', 'ArrowDown');
  await expect(choices.getByRole('button').nth(1)).toBeFocused();
  await press(page, 'Enter');
  await expect(button(page, 'Continue')).toBeFocused();

  await page.locator('.lesson-dots [tabindex="0"]').focus();
  await press(page, 'Home', 'ArrowRight', 'ArrowLeft', 'Enter');
  await expect(page.locator('.lesson-dots [aria-current]:focus')).toHaveAccessibleName(/^Step 1 /);
  await press(page, 'Tab');
  await expect(page.locator('.lesson-buttons :focus')).toHaveCount(1);
});

test('a menu takes the focus when it first opens, and gives it back', async ({ playground, page }) => {
  await playground.open('#v=1&p=terms&stop=1');
  for (const name of ['Lessons', 'Language', 'Menu']) {
    await button(page, name).press('Enter');
    const items = page.getByRole('menu', { name }).locator('[role^=menuitem]');
    await expect(items.first()).toBeFocused();
    await press(page, 'ArrowDown');
    await expect(items.nth(1)).toBeFocused();
    await press(page, 'Escape');
    await expect(button(page, name)).toBeFocused();
  }
});

test('Tab leads from a word with an open definition to the next word', async ({ playground, page }) => {
  await playground.open('#v=1&q=split-brain');
  await button(page, 'committed').press('Shift+Tab');
  await expect(page.locator('.term-meaning')).toBeVisible();
  await press(page, 'Tab');
  await expect(button(page, 'committed')).toBeFocused();
});

test('the focus stays on a control until the control goes', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  await test.step('Space plays and pauses, and leaves the focus where it is', async () => {
    for (const control of [page.locator('[data-entry]').first(), page.locator('.scrubber')]) {
      await control.press('Space');
      await expect(playground.transport('Pause')).toBeVisible();
      await press(page, 'Space');
      await expect(playground.transport('Play')).toBeVisible();
      await expect(control).toBeFocused();
    }
  });

  await test.step('a control that goes in any way passes the focus to its neighbour', async () => {
    await playground.tool('Write').focus();
    for (const [way, next] of [
      ['disabled', 'Crash'],
      ['inert', 'Split'],
      ['hidden', 'Heal'],
    ] as const) {
      await page.locator(':focus').evaluate((one, name) => {
        if (name === 'hidden') one.style.display = 'none';
        else one.toggleAttribute(name);
      }, way);
      await expect(playground.tool(next)).toBeFocused();
    }
  });
});

test('an embedded lesson leaves the focus to the page around it', async ({ page }) => {
  const body =
    '<!doctype html><input><iframe src="./?embed#v=1&p=choose-a-leader&stop=2" width="900" height="600"></iframe>';
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./course.html');
  const choice = page.frameLocator('iframe').locator('#root .lesson-choice').first();
  await expect(choice).toBeVisible();
  await expect(page.frameLocator('iframe').locator('#poster')).toHaveCount(0);
  await choice.press('ArrowUp');
  await page.locator('input').focus();
  await choice.dispatchEvent('click');
  await expect(choice).toBeDisabled();
  await page.keyboard.type('notes', { delay: 30 });
  await expect(page.locator('input')).toHaveValue('notes');
});

test('a saved setting turns off every shortcut of one character, and its hint', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  await playground.command('Turn single-key shortcuts off or on');
  await page.reload();
  await playground.atStep(ELECTED.step);
  await playground.node('n2').click();
  const speed = page.getByRole('button', { name: /^Speed and jumps/ });
  const before = await speed.textContent();
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  await press(
    page,
    ...letters,
    ...letters.map((one) => `Shift+${one.toUpperCase()}`),
    ...'.?=+-',
    'NumpadAdd',
    'ArrowRight',
  );
  await playground.standsStill();
  await playground.atStep(ELECTED.step + 1);
  await expect(speed).toHaveText(String(before));
  await playground.menu(/^Show help/);
  const hints = page.locator('kbd').filter({ hasText: /^(⇧ ?)?[!-~]$/ });
  const setting = page.getByRole('checkbox', { name: /single-key/ });
  await expect(setting).not.toBeChecked();
  await expect(hints).toHaveCount(0);
  await setting.check();
  await expect(hints).not.toHaveCount(0);
  await press(page, 'Escape', 'x');
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
});

test('no letter leads out of a test', async ({ playground, page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('raft-playground.lessons', '{"lesson":"quiz-elections","stop":1}'),
  );
  await page.goto('./');
  const choice = page.locator('.lesson-choice').first();
  await expect(choice).toBeEnabled();
  await playground.standsStill();
  const step = await playground.step();
  await press(page, ...'abcdefghijklmnopqrstuvwxyz.');
  await playground.standsStill();
  await playground.atStep(step);
  await expect(choice).toBeEnabled();
});

test('the first Tab stops in Play lead to the request line and the stores', async ({ page }) => {
  await page.goto('./?area=play');
  const request = page.getByRole('textbox', { name: 'Request' });
  const store = page.getByRole('gridcell', { name: /^Store of n1/ });
  await expect(request).toBeEditable();
  await expect(store).toBeVisible();
  await press(page, 'Tab', 'Enter');
  await expect(request).toBeFocused();
  await button(page, 'Jump to the stores').press('Enter');
  await expect(store).toBeFocused();
});

test('in a lesson, the side arrows move among the servers, but not after a click', async ({ playground, page }) => {
  const hints = page.locator('.lesson-hints li');
  await playground.open('#v=1&p=choose-a-leader&stop=8');
  await expect(page.locator('.lesson-dots [aria-current]')).toHaveAccessibleName(/^Step 8 /);
  await playground.node('n1').press('ArrowRight');
  await expect(playground.node('n2')).toBeFocused();
  await press(page, 'Shift+F10');
  await expect(page.getByRole('menu', { name: 'n2' })).toBeFocused();
  await press(page, 'Escape');
  await expect(playground.node('n2')).toBeFocused();
  await press(page, 'ArrowRight', 'ArrowRight', 'ArrowLeft');
  await expect(playground.node('n3')).toBeFocused();
  await expect(hints).toHaveCount(0);

  await playground.node('n2').click({ button: 'right' });
  await expect(page.getByRole('menu', { name: 'n2' })).toBeFocused();
  await press(page, 'Escape', 'ArrowRight');
  await expect(hints).toHaveCount(1);
});

for (const key of ['Enter', 'ArrowRight', 'PageDown']) {
  const isRemote = key !== 'Enter';
  test(`after ${key} has led to a question, → ${isRemote ? 'shows the answer' : 'moves among the choices'}`, async ({
    playground,
    page,
  }) => {
    await playground.open('#v=1&p=choose-a-leader&stop=1');
    await expect(page.locator('.lesson-dots [aria-current]')).toHaveAccessibleName(/^Step 1 /);
    await button(page, 'Continue').press(key);
    const choices = page.getByRole('list', { name: 'Answers' });
    await expect(choices).toBeFocused();
    await press(page, 'ArrowRight');
    if (!isRemote) {
      await press(page, 'ArrowRight', 'ArrowLeft', 'ArrowRight');
      await expect(choices.getByRole('button').nth(1)).toBeFocused();
    }
    await expect(choices.locator('.right')).toHaveCount(isRemote ? 1 : 0);
  });
}
