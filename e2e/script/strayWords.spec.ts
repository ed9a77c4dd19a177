// Words that are typed after a menu or a dialog go into the editor's text, or nowhere.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { layers, textOf, typingHint, wholeText } from '../support/editorText.ts';
import { momentAfter } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

// The bug lets Compare open.
const SCRIPT = 'raft 1\nnodes 3\nbug vote-twice on n3\nawait leader\ncall c1 put x 1\n';
const LINK = momentAfter(SCRIPT, 'leader').link;

/** Has every letter that is a shortcut, but for K. Its two spaces play and pause. */
const WORDS = 'await new leaderbcfghjmpsuxRXP';

type Act = (playground: Playground, page: Page) => Promise<unknown>;

interface Route {
  readonly open: Act;
  /** Whether the first press is on the editor's controls or the top bar, or is a key in the text. */
  readonly returns: boolean;
  /** The button that ends the dialog with a result. */
  readonly confirm?: string;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();
const pick = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name }).first().click();

const byButton = (name: string | RegExp, returns: boolean, item?: string | RegExp): Route => ({
  returns,
  async open(_, page) {
    await button(page, name).click();
    if (item) await pick(page, item);
  },
});

const byScenarios = (item?: string): Route => ({
  returns: true,
  async open({ scenarioButton }, page) {
    await scenarioButton.click();
    if (item) await pick(page, item);
  },
});

const bySearch = (action: string): Route => ({ returns: true, open: (playground) => playground.command(action) });

const afterEscape = (key: string): Route => ({
  returns: false,
  async open(_, { keyboard }) {
    await keyboard.press('Escape');
    await keyboard.press(key);
  },
});

const EVERYWHERE: Record<string, Route> = {
  'the page’s menu': byButton('Menu', true),
  'the languages': byButton('Language', true),
  'the search’s button': byButton('Ask or search', true),
  'Ctrl+K': { returns: true, open: (_, page) => page.keyboard.press('ControlOrMeta+k') },
  'Ctrl+K after Esc': afterEscape('ControlOrMeta+k'),
  'the help by its key': afterEscape('?'),
  'the help by the menu': byButton('Menu', true, /^Show help/),
  'saved work by the menu': byButton('Menu', true, 'Save or load your work'),
};

const SEARCHED = [
  'Set up the cluster',
  'Search all scenarios',
  'Start a MapReduce job',
  'Add a bug',
  'Breakpoints…',
  'Change a rule in JavaScript',
  'Compare without bugs',
  'Share this moment',
  'Ask what happens next',
  'Grade homework',
  'Save or load your work',
  'Show help and keyboard shortcuts',
];

const SHARE = byButton('Share this moment', true);

const IN_PLAY: Record<string, Route> = {
  'Set up the cluster': { ...byScenarios('Set up the cluster'), confirm: 'Start new run' },
  'Breakpoints by the speeds': { returns: false, open: (playground) => playground.jump('Breakpoints…') },
  'the speeds': byButton(/^Speed and jumps/, false),
  'Write or open a scenario': byScenarios('Write or open a scenario'),
  'the scenarios': byScenarios(),
  'Search all scenarios': byScenarios('Search all scenarios'),
  'Start a MapReduce job': byScenarios('Start a MapReduce job'),
  'Breakpoints by the step’s card': {
    returns: false,
    async open(playground, page) {
      await playground.transport('One step forward').click();
      await button(page, 'Breakpoints').click();
    },
  },
  Share: SHARE,
  'the script’s menu': byButton('Open, save and more', true),
  'Add a check': byButton('Add a check', true),
  'Add a bug': byButton('Add a bug', false),
  'the views': byButton(/^View: /, false),
  'a server’s menu': { returns: false, open: (playground) => playground.node('n1').click({ button: 'right' }) },
  ...EVERYWHERE,
  ...Object.fromEntries(SEARCHED.map((action) => [`${action} by the search`, bySearch(action)])),
};

const EDITORS: Record<string, { open: Act; backgrounds: string[]; routes: Record<string, Route> }> = {
  script: { open: (playground) => playground.show('Script'), backgrounds: ['.ring', '.view-row'], routes: IN_PLAY },
  lesson: {
    open: (playground) => playground.menu('Write a lesson'),
    backgrounds: ['.write-preview'],
    routes: { ...EVERYWHERE, Share: SHARE, 'Grade homework': byButton('Grade homework', true) },
  },
  exercise: {
    async open(playground, page) {
      await playground.area('Build');
      await textOf(page).pressSequentially('1');
    },
    backgrounds: ['.build-cluster'],
    routes: { ...EVERYWHERE, 'Hand in': byButton('Hand in…', true), Save: byButton('Save or load your work…', true) },
  },
};

/** Returns the ways to close what is open. */
async function listWaysToClose(page: Page, { confirm }: Route, backgrounds: string[]): Promise<Record<string, Act>> {
  const isModal = (await page.locator('dialog[open], .palette').count()) > 0;
  const hasCloseButton = (await page.locator('dialog[open] .dialog-head').count()) > 0;
  const clickOn = (selector: string) => async () => {
    const box = (await page.locator(selector).first().boundingBox())!;
    await page.mouse.click(box.x + (selector === '.view-row' ? box.width / 2 : box.width - 6), box.y + box.height - 6);
  };
  return {
    Esc: () => page.keyboard.press('Escape'),
    ...(hasCloseButton && { '×': () => page.locator('dialog[open] .dialog-head button').click() }),
    ...Object.fromEntries((isModal ? ['body'] : backgrounds).map((part) => [`a click on ${part}`, clickOn(part)])),
    ...(confirm && { [confirm]: () => button(page, confirm).click() }),
  };
}

async function expectWords(page: Page, areInText: boolean): Promise<void> {
  await expect(layers(page)).toHaveCount(0);
  if (areInText) await expect(textOf(page)).toBeFocused();
  const before = await wholeText(page);
  await page.keyboard.type(WORDS);
  if (!areInText) await expect(typingHint(page)).toHaveCount(1);
  await expect(layers(page)).toHaveCount(0);
  const after = await wholeText(page);
  expect(after.includes(WORDS)).toBe(areInText);
  // A command would show in the script's text, below `by hand`.
  expect(after.replace(WORDS, '')).toBe(before);
  if (areInText) for (const _ of WORDS) await page.keyboard.press('Backspace');
}

for (const [editor, { open, backgrounds, routes }] of Object.entries(EDITORS)) {
  const all = Object.entries(routes);
  for (const [name, route] of byBreadth({ sample: editor === 'script' ? all.slice(0, 4) : [], full: all }))
    test(`after ${name}, the ${editor} gets all words or none, and the run gets none`, async ({ playground, page }) => {
      await playground.open(LINK);
      await open(playground, page);
      async function openLayer(): Promise<void> {
        await textOf(page).press('ControlOrMeta+End');
        await route.open(playground, page);
        // An earlier menu may still be open, and the next one loading.
        await expect(async () => {
          await playground.frames(4);
          expect(
            await page
              .locator(':popover-open')
              .or(layers(page).and(page.locator(':focus-within')))
              .count(),
          ).toBe(1);
        }).toPass({ timeout: 10_000 });
      }
      await openLayer();
      const ways = Object.entries(await listWaysToClose(page, route, backgrounds));
      for (const [i, [way, close]] of ways.entries())
        await test.step(way, async () => {
          if (i > 0) await openLayer();
          await close(playground, page);
          await expectWords(page, route.returns);
        });
    });
}

test('a second Esc leads to the picture, where only a server’s menu has letters', async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.show('Script');
  await textOf(page).press('ControlOrMeta+End');
  await page.keyboard.type('wai');
  await expect(page.getByRole('listbox')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expectWords(page, false);
  await textOf(page).focus();
  for (const _ of 'wai') await page.keyboard.press('Backspace');

  await playground.node('n2').click();
  await expectWords(page, false);
  await expect(page.locator('[title$="  X"]')).toHaveCount(0);
  await playground.node('n2').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: /^Crash$/ })).toHaveAttribute('aria-keyshortcuts', 'x');
  await expect(page.getByRole('menu')).toBeFocused();
  await page.keyboard.press('x');
  await playground.hasByHand('crash n2');
});
