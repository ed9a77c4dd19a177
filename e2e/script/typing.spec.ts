// While the user works in an editor, letters go into its text. While they work in the run, letters are shortcuts.
import type { Locator, Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { momentAfter } from '../support/engine.ts';
import { delayRequest, expect, type Playground, test } from '../support/fixtures.ts';

const LINK = momentAfter('raft 1\nnodes 3\nawait leader\n', 'leader').link;

const textOf = (page: Page) => page.locator('.cm-content');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name }).first();
const lineNumber = (page: Page) => page.locator('.cm-lineNumbers .cm-gutterElement', { hasText: /^3$/ });

/** Types a comment of letters that are shortcuts too, and takes it back. */
async function expectTyping(page: Page, typed = '#th'): Promise<void> {
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.keyboard.type(typed);
  await expect.soft(textOf(page)).toContainText(typed, { timeout: 3000 });
  for (const _ of typed) await page.keyboard.press('Backspace');
}

/** Presses the help's shortcut, and closes the help. */
async function expectShortcut(page: Page): Promise<void> {
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible();
  await page.keyboard.press('Escape');
}

test('every way into the script leads the letters there, and every way out makes them shortcuts', async ({
  playground,
  page,
}) => {
  const bringSearch = await delayRequest(page, '**/Palette-*.js');
  await playground.open(LINK);
  const more = button(page, 'Open, save and more');
  const cdp = await page.context().newCDPSession(page);

  await test.step('the tab, and a line’s number', async () => {
    await playground.show('Script');
    await lineNumber(page).click();
    await expectTyping(page);
  });

  await test.step('two clicks on a menu’s button', async () => {
    await textOf(page).press('End');
    await more.click();
    await expect(page.getByRole('menu')).toBeFocused();
    await more.click();
    await expectTyping(page);
  });

  await test.step('Undo in the top bar, after which Space is the text’s too', async () => {
    await textOf(page).pressSequentially(' ');
    await button(page, /^Undo/).click();
    await expect.soft(textOf(page)).toBeFocused({ timeout: 3000 });
    await expectTyping(page, ' #t');
  });

  await test.step('a file, and the notice that offers the draft', async () => {
    const openFile = async (line: string) => {
      await playground.scenarioButton.click();
      await item(page, /^Write or open/).click();
      const chooser = page.waitForEvent('filechooser');
      await item(page, 'Open a file…').click();
      await (await chooser).setFiles({ name: 'a.raft', mimeType: '', buffer: Buffer.from(`raft 1\n${line}\n`) });
      await expect(textOf(page)).toContainText(line);
    };
    await openFile('nodes 4');
    await expectTyping(page);
    await openFile('nodes 2');
    await button(page, 'Go back to my draft').click();
    await expect(textOf(page)).toContainText('nodes 4');
    await expectTyping(page);
  });

  await test.step('“Continue draft”', async () => {
    await playground.open('#v=1&p=split-vote&tab=scenario');
    await button(page, 'Continue draft').click();
    await expect(textOf(page)).toContainText('nodes 4');
    await expectTyping(page);
  });

  await test.step('a menu keeps its keys, and Enter presses its button', async () => {
    await more.click();
    await expect(page.getByRole('menu')).toBeFocused();
    await page.keyboard.press('c');
    await expect(item(page, 'Copy the text')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(more).toBeFocused();
    await page.keyboard.press('Enter');
    await item(page, 'Copy the text').press('Enter');
    await expect(more).toBeFocused();
    await expectTyping(page);
  });

  await test.step('Escape closes a dialog that is still loading, and doesn’t leave the editor', async () => {
    await page.getByRole('button', { name: /^Ask or search/ }).click();
    await page.keyboard.press('Escape');
    await expectTyping(page);
    bringSearch();
  });

  await test.step('after a dialog or a panel’s size, only a letter brings the cursor back', async () => {
    await button(page, 'Share this moment').click();
    await button(page, 'Close').click();
    await expect(button(page, 'Share this moment')).toBeFocused();
    await expectTyping(page);
    await button(page, 'Make the side column large').click();
    await page.keyboard.press('Escape');
    await expect(button(page, 'Make the side column large')).toBeVisible();
    await textOf(page).press('End');
  });

  await test.step('AltGr, a dead key and an input method find the text, but Ctrl doesn’t', async () => {
    const [ALT, CTRL] = [1, 2];
    for (const key of [
      { key: '@', modifiers: CTRL | ALT },
      { key: 'Dead' },
      { key: 'Process', windowsVirtualKeyCode: 229 },
      { key: 'c', modifiers: CTRL },
    ]) {
      await more.focus();
      await cdp.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...key });
      await expect(key.key === 'c' ? more : textOf(page)).toBeFocused();
    }
  });

  await test.step('Escape and Tab lead out, and a hidden editor takes nothing', async () => {
    await expectTyping(page);
    await page.keyboard.press('Escape');
    await expectShortcut(page);
    await page.keyboard.press('Tab');
    await expectTyping(page);
    await page.locator('.script-tools button').first().focus();
    await page.keyboard.press('Shift+Tab');
    await expectShortcut(page);
    await lineNumber(page).click();
    await playground.command('Make the picture large');
    await expectShortcut(page);
  });
});

test('letters reach a lesson’s text and an exercise’s code as soon as they are open', async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.menu('Write a lesson');
  await expect(textOf(page)).toBeVisible();
  await expectTyping(page);
  await page.locator('.write-preview .lesson-forward').click();
  await expectShortcut(page);

  await playground.area('Build');
  await expect(page.locator('.task .cm-content')).toBeVisible();
  await expectTyping(page);
  await button(page, 'Hint').click();
  await expectTyping(page);
});

/** The controls of each walk, by where they put the user's work. */
const WALKS = {
  script: {
    open: (playground: Playground) => playground.show('Script'),
    editor: '.play-script button, .cm-gutters, #tab-scenario',
    run: '.tool-row button, .view-row button, [aria-label="Playback controls"] button, [data-node]',
  },
  lesson: {
    open: (playground: Playground) => playground.menu('Write a lesson'),
    editor: '.write-text button:not([aria-label$=" a file"]), .cm-gutters',
    run: '.write-preview',
  },
  exercise: {
    open: (playground: Playground) => playground.area('Build'),
    editor: '.exercises li button, .task-buttons button, .cm-gutters',
    run: '.build-cluster',
  },
};

/** These leave the work where it is. */
const TOP_BAR = '.topbar-search, .topbar-end button:not([aria-disabled=true])';

/** Presses one of the controls in sight, and closes what it opens. Returns the control's name. */
async function pressOne(page: Page, controls: Locator, draw: number): Promise<string> {
  const shown = controls.filter({ visible: true });
  const control = shown.nth(draw % (await shown.count()));
  const { name, opens } = await control.evaluate((one) => ({
    name: one.ariaLabel ?? one.textContent,
    opens: one.matches('[aria-haspopup=menu], .topbar-search, .topbar-share') || /Add a bug/.test(one.textContent),
  }));
  await control.click({ force: true, position: { x: 8, y: 8 } });
  if (opens) {
    const layer = page.locator('dialog[open], [role=dialog], [role=menu]').filter({ visible: true });
    await expect(layer.and(page.locator(':focus-within')), name).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(layer).toHaveCount(0);
  }
  return name;
}

const ALL_WALKS = (['script', 'lesson', 'exercise'] as const).flatMap((name) => [1, 2].map((seed) => ({ name, seed })));

for (const { name, seed } of byBreadth({ sample: ALL_WALKS.slice(0, 1), full: ALL_WALKS }))
  test(`after random presses, a letter reaches the ${name} unless the run was used last (seed ${seed})`, async ({
    playground,
    page,
  }) => {
    const { open, editor, run } = WALKS[name];
    await playground.open(LINK);
    await open(playground);
    await expect(textOf(page)).toBeVisible();
    // No shortcut has this letter, so the run's presses can be checked without changing the run.
    const countTyped = async () => (await page.locator('.cm-line').allInnerTexts()).join().split('Q').length - 1;
    const path: string[] = [];
    let isInEditor = true;
    for (let i = 0; i < 20; i++) {
      const controls = [editor, editor, TOP_BAR, run][rand(seed, 'place', i) % 4]!;
      path.push(await pressOne(page, page.locator(controls), rand(seed, 'control', i)));
      if (controls !== TOP_BAR) isInEditor = controls === editor;
      const before = await countTyped();
      await page.keyboard.press('Q');
      expect(await countTyped(), path.join(' → ')).toBe(before + Number(isInEditor));
      if (isInEditor) await page.keyboard.press('Backspace');
    }
    expect(playground.complaints).toEqual([]);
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

  // A touch screen can have a real keyboard.
  await expectTyping(page);
});
