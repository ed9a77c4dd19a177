// An editor's text gets keys only while it has the focus. Beside it, letters do nothing, and other shortcuts work.
import type { Locator, Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { layers, textOf, typingHint, wholeText } from '../support/editorText.ts';
import { momentAfter } from '../support/engine.ts';
import { delayRequest, expect, type Playground, test } from '../support/fixtures.ts';

const LINK = momentAfter('raft 1\nnodes 3\nawait leader\n', 'leader').link;

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name }).first();
const lineNumber = (page: Page) => page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^3$/ });

async function closeWithEscape(page: Page): Promise<void> {
  await expect(page.locator(':popover-open').or(layers(page).and(page.locator(':focus-within')))).toBeVisible();
  await page.keyboard.press('Escape');
}

/** Types at once, with the keys that the page has a use for too, and takes it back. */
async function expectTyping(page: Page): Promise<void> {
  await page.keyboard.type(' #i x');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('t');
  expect(await wholeText(page)).toContain(' #i t');
  for (const _ of ' #i t') await page.keyboard.press('Backspace');
}

/** Ends the typing hint, presses the help's shortcut, and closes the help. */
async function expectShortcut(page: Page): Promise<void> {
  if ((await typingHint(page).count()) > 0) await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible();
  await page.keyboard.press('Escape');
}

/** Commands by hand would show in the script's text, too. */
async function expectNothingButHint(page: Page, watched = /.+/g): Promise<void> {
  const before = (await wholeText(page)).match(watched);
  // A run that is still loading clears the notices.
  await expect(async () => {
    await page.keyboard.type('itb');
    await expect(typingHint(page)).toHaveCount(1, { timeout: 1000 });
  }).toPass({ timeout: 20_000 });
  await expect(layers(page)).toHaveCount(0);
  expect((await wholeText(page)).match(watched)).toEqual(before);
}

async function openScript(playground: Playground): Promise<void> {
  await playground.open(LINK);
  await playground.show('Script');
  await textOf(playground.page).press('ControlOrMeta+End');
}

test('the cursor comes back after a menu, a dialog, and a control that isn’t the run’s', async ({
  playground,
  page,
}) => {
  const bringSearch = await delayRequest(page, '**/Palette-*.js');
  await openScript(playground);

  await test.step('a search that is still loading', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.press('Escape');
    await expectTyping(page);
    bringSearch();
  });

  await test.step('a second click on a menu’s button, and a click into a field', async () => {
    await button(page, 'Open, save and more').click();
    await expect(page.getByRole('menu')).toBeFocused();
    await button(page, 'Open, save and more').click();
    await expect(textOf(page)).toBeFocused();
    await button(page, 'Open, save and more').click();
    await page.getByRole('textbox', { name: 'Request' }).click();
    await expect(layers(page)).toHaveCount(0);
    await playground.frames(3);
    await expect(page.getByRole('textbox', { name: 'Request' })).toBeFocused();
    await textOf(page).focus();
  });

  await test.step('the editor’s controls, the top bar, a panel’s size and a notice', async () => {
    const controls = ['Make the side column large', 'Show all panels', /^Undo/, 'Next line', 'Play'];
    for (const control of [
      ...controls.map((name) => button(page, name).first()),
      lineNumber(page),
      page.locator('.topbar h1'),
      page.locator('.script-foot'),
    ]) {
      await control.click();
      await expectTyping(page);
    }
    await playground.command('Start a branch here');
    await page.locator('.notice h3').dblclick({ position: { x: 8, y: 8 } });
    expect(await page.evaluate(() => getSelection()?.toString().trim())).not.toBe('');
    await textOf(page).focus();
    await button(page, 'Dismiss').click();
    await expectTyping(page);
  });

  await test.step('another language, which keeps the cursor’s place', async () => {
    await page.keyboard.type('#1');
    await button(page, 'Language').click();
    await page.getByRole('menuitemradio', { name: /中文/ }).click();
    await expect(button(page, 'Language')).toHaveCount(0);
    await expect(textOf(page)).toBeFocused();
    await page.keyboard.type('2');
    expect(await wholeText(page)).toContain('#12');
  });
});

for (const browser of ['Chromium', 'a browser that doesn’t focus a clicked button'])
  test(`signs are shortcuts wherever the focus is, and letters nowhere, in ${browser}`, async ({
    playground,
    page,
  }) => {
    await playground.open(LINK);
    if (browser !== 'Chromium')
      await page.evaluate(() =>
        addEventListener('mousedown', (press) => {
          if (!(press.target as Element).closest('button')) return;
          press.preventDefault();
          (document.activeElement as HTMLElement).blur();
        }),
      );

    await test.step('the tab, the editor’s button and the top bar get a hint', async () => {
      await playground.show('Script');
      await expect(textOf(page)).toBeVisible();
      await expectNothingButHint(page);
      await button(page, 'Next line').click();
      await expectNothingButHint(page);
      await button(page, 'Share this moment').click();
      await closeWithEscape(page);
      await expectNothingButHint(page);
      await expectShortcut(page);
    });

    const waysOut: Record<string, () => Promise<unknown>> = {
      Escape: () => page.keyboard.press('Escape'),
      'the picture’s background': () => page.locator('.ring').click({ position: { x: 4, y: 4 } }),
      'a tool, and Space twice': async () => {
        await playground.tool('Heal').click();
        await page.keyboard.type('  ');
      },
      'a playback control': () => playground.transport('One step forward').click(),
      'a view’s background': () => page.locator('.view-row').click(),
      'a choice of the playback controls': () => playground.jump('Jump to the start'),
      'a choice in a server’s menu': () => playground.choose(playground.node('n2'), /^Crash$/),
      'a choice among the views': () => playground.show('Logs'),
    };
    for (const [name, leave] of Object.entries(waysOut))
      await test.step(name, async () => {
        await textOf(page).focus();
        await leave();
        await playground.frames(2);
        await expectNothingButHint(page);
        await expectShortcut(page);
        await page.keyboard.press('ControlOrMeta+k');
        await closeWithEscape(page);
        await playground.frames(2);
        await expectShortcut(page);
      });

    await test.step('a hidden editor changes nothing, and one after a reload does', async () => {
      await button(page, 'Make the picture large').click();
      await playground.frames(2);
      await page.keyboard.press('n');
      await closeWithEscape(page);
      await button(page, 'Show all panels').click();
      await expectNothingButHint(page);
      await textOf(page).pressSequentially(' ');
      await page.reload();
      await expect(textOf(page)).toBeVisible();
      await expectNothingButHint(page);
    });
  });

test('the keyboard alone writes, crashes the leader, steps, and goes back to typing', async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.command('Show Script');
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.type('\nwait 5 #');
  await expect(page.locator('.script-verdict')).toHaveAttribute('aria-busy', 'false');
  await page.keyboard.press('Escape');
  await expect(page.locator('.stage')).toBeFocused();
  await playground.command('crash leader');
  await expect(textOf(page)).toContainText('crash leader');
  const step = await playground.step();
  await page.keyboard.press('ArrowRight');
  await playground.atStep(step + 1);
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('1');
  expect(await wholeText(page)).toContain('wait 5 #1');

  await playground.command('Make the side column large');
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expectShortcut(page);
  await page.keyboard.press('Shift+Tab');
  await expectTyping(page);
});

/** The controls of each walk. */
const WALKS = {
  script: {
    open: (playground: Playground) => playground.show('Script'),
    editor: '.play-script button, .cm-gutters, #tab-scenario',
    run: '.tool-row button:not(.scenario-button), .view-row button, [aria-label="Playback controls"] button, [data-node]',
  },
  lesson: {
    open: (playground: Playground) => playground.menu('Write a lesson'),
    editor: '.write-tools > button:not([aria-label$=" a file"], [aria-label^=Add]), .script-help, .cm-gutters',
    run: '.write-preview',
  },
  exercise: {
    open: (playground: Playground) => playground.area('Build'),
    editor: '.exercises li button, .task-buttons button, .cm-gutters',
    run: '.build-cluster',
  },
};

const TOP_BAR = '.topbar-search, .topbar-end button:not([aria-disabled=true])';

/** Presses one of the controls in sight, and closes what it opens. */
async function pressOne(page: Page, controls: Locator, draw: number) {
  const shown = controls.filter({ visible: true });
  const control = shown.nth(draw % (await shown.count()));
  const pressed = await control.evaluate((element) => ({
    name: (element.ariaLabel ?? element.textContent).slice(0, 24),
    opens:
      element.matches('[aria-haspopup=menu], [popovertarget], .topbar-search, .topbar-share') ||
      /Add a bug/.test(element.textContent),
  }));
  await control.click({ force: true, position: { x: 8, y: 8 } });
  if (pressed.opens) await closeWithEscape(page);
  await expect(layers(page)).toHaveCount(0);
  return pressed;
}

const ALL_WALKS = (['script', 'lesson', 'exercise'] as const).flatMap((name) => [1, 2].map((seed) => ({ name, seed })));

for (const { name, seed } of byBreadth({ sample: ALL_WALKS.slice(0, 1), full: ALL_WALKS }))
  test(`after random presses, the ${name} gets every key or none (seed ${seed})`, async ({ playground, page }) => {
    const { open, editor, run } = WALKS[name];
    await playground.open(LINK);
    await open(playground);
    await expect(textOf(page)).toBeVisible();
    const path: string[] = [];
    let hasCursor = false;
    for (let i = 0; i < 20; i++) {
      if (rand(seed, 'text', i) % 2 === 0) {
        await textOf(page).focus();
        path.push('the text');
        hasCursor = true;
      }
      const controls = [editor, TOP_BAR, run][rand(seed, 'place', i) % 3]!;
      const pressed = await pressOne(page, page.locator(controls), rand(seed, 'control', i));
      path.push(pressed.name);
      hasCursor &&= controls !== run;
      const where = path.join(' → ');

      const before = await wholeText(page);
      if (hasCursor) {
        for (const key of ['i', ' ', 'Q', 'x', 'Backspace', ' ', 'Enter', 'Q']) await page.keyboard.press(key);
        expect(await wholeText(page), where).toMatch(/i Q ?\n *Q/);
        while ((await wholeText(page)).length > before.length) await page.keyboard.press('Backspace');
      } else {
        // A pressed tool's own command may still be on its way. No tool times a server out, as T would.
        await test.step(where, () => expectNothingButHint(page, /itb|timeout/g));
        for (const key of ['Q', ' ', 'Q', 'Backspace', ' ', 'Enter', 'Q']) await page.keyboard.press(key);
        await expect(layers(page), where).toHaveCount(0);
        expect((await wholeText(page)).split('Q').length, where).toBe(before.split('Q').length);
      }
    }
  });

test('a phone’s keyboard opens only when the text is tapped', { tag: '@phone-only' }, async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.show('Script');
  await page.locator('.cm-line', { hasText: 'await leader' }).tap();
  await expect(textOf(page)).toBeFocused();
  await button(page, 'Next line').tap();
  await lineNumber(page).tap();
  await button(page, 'Open, save and more').tap();
  await item(page, 'New script').tap();
  await expect(textOf(page)).toContainText('await answered');
  await playground.frames(3);
  await expect(textOf(page)).not.toBeFocused();
});
