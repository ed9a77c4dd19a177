// A line that is typed after a menu or a dialog goes into the editor's text, or nowhere.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { layers, textOf, typingHint, wholeText } from '../support/editorText.ts';
import { momentAfter } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

// The bug lets Compare open.
const SCRIPT = 'raft 1\nnodes 3\nbug vote-twice on n3\nawait leader\ncall c1 put x 1\n';
const LINK = momentAfter(SCRIPT, 'leader').link;

/** Has every letter and sign that is a shortcut, and the digits and signs that aren't. */
const LINE = '# Follower await New leader bcfghjkmpsuxRXP = 2 + 3 - 1 ? 4.\n';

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

/** `keyboard.type` doesn't hold Shift for a capital, as people do. */
async function typeLine(page: Page, line: string): Promise<void> {
  for (const key of line) await (/[A-Z]/.test(key) ? page.keyboard.press(`Shift+Key${key}`) : page.keyboard.type(key));
}

/** Returns what a shortcut could change. A command would show in the script's text, below `by hand`. */
const describePage = async (page: Page) => ({
  text: await wholeText(page),
  layers: await layers(page).count(),
  hasTopBar: await page.locator('.topbar').isVisible(),
  playback: await page
    .locator('[aria-label="Playback controls"] button, .scrubber')
    .evaluateAll((controls) =>
      controls.map((control) => [control.ariaLabel, control.textContent, Reflect.get(control, 'value')]),
    ),
});

async function expectLine(page: Page, isInText: boolean, line = LINE): Promise<void> {
  await expect(layers(page)).toHaveCount(0);
  if (isInText) await expect(textOf(page)).toBeFocused();
  // An earlier edit may still be on its way to the run.
  let before = await describePage(page);
  if (!isInText)
    await expect(async () => {
      const earlier = before;
      await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
      before = await describePage(page);
      expect(before).toEqual(earlier);
      await expect(page.locator('.script-verdict[aria-busy=true]')).toHaveCount(0);
    }).toPass({ timeout: 20_000 });
  await typeLine(page, line);
  if (!isInText) {
    await expect(typingHint(page)).toBeInViewport();
    return expect(await describePage(page)).toEqual(before);
  }
  expect(await wholeText(page)).toContain(line);
  await expect(typingHint(page)).toHaveCount(0);
  while ((await wholeText(page)).length > before.text.length) await page.keyboard.press('Backspace');
  expect(await wholeText(page)).toBe(before.text);
}

for (const [editor, { open, backgrounds, routes }] of Object.entries(EDITORS)) {
  const all = Object.entries(routes);
  for (const [name, route] of byBreadth({ sample: editor === 'script' ? all.slice(0, 4) : [], full: all }))
    test(`after ${name}, the ${editor} gets all of a line or none, and the run gets none`, async ({
      playground,
      page,
    }) => {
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
          await expectLine(page, route.returns);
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
  await expectLine(page, false);
  await textOf(page).focus();
  for (const _ of 'wai') await page.keyboard.press('Backspace');

  await playground.node('n2').click();
  await expectLine(page, false);
  await expect(page.locator('[title$="  X"]')).toHaveCount(0);
  await playground.node('n2').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: /^Crash$/ })).toHaveAttribute('aria-keyshortcuts', 'x');
  await expect(page.getByRole('menu')).toBeFocused();
  await page.keyboard.press('x');
  await playground.hasByHand('crash n2');
});

async function openScript(playground: Playground): Promise<void> {
  await playground.open(LINK);
  await playground.show('Script');
  await textOf(playground.page).press('ControlOrMeta+End');
}

test('a whole line does nothing after a step, a dialog or a click on a message', async ({ playground, page }) => {
  await openScript(playground);
  const step = async () => {
    const before = await playground.step();
    await playground.transport('One step forward').click();
    await playground.atStep(before + 1);
  };
  const afterBugs = (close: () => Promise<unknown>) => async () => {
    await button(page, 'Add a bug').click();
    await expect(layers(page).and(page.locator(':focus-within'))).toBeVisible();
    await close();
  };
  const random = (seed: number) => {
    const keys = [...'abfknrtxFKNRX019#.,=+-?/  \n'];
    return `i${Array.from({ length: 30 }, (_, i) => keys[rand(seed, 'key', i) % keys.length]).join('')}`;
  };
  const cases: [start: () => Promise<unknown>, line: string][] = [
    [step, 'note Look at Figure 8'],
    [afterBugs(() => page.locator('dialog[open] .dialog-head button').click()), '# Follower crashes'],
    [step, 'put x 1'],
    [step, 'put x = 1'],
    [step, '3 Nodes'],
    [afterBugs(() => page.keyboard.press('Escape')), 'wait 1s\nheal\n'],
    ...[1, 2, 3].map((seed): [typeof step, string] => [step, random(seed)]),
    [() => page.locator('.ring [data-message]').first().click({ force: true }), 'heal\n'],
  ];
  for (const [start, line] of cases)
    await test.step(line, async () => {
      await textOf(page).click();
      await expect(typingHint(page)).toHaveCount(0);
      await start();
      await expectLine(page, false, line);
    });
  const before = await describePage(page);
  for (const key of ['Backspace', 'Delete']) await page.keyboard.press(key);
  expect(await describePage(page)).toEqual(before);
});

test('anything but typing ends the hint, and works as usual', async ({ playground, page }) => {
  await openScript(playground);
  const { keyboard } = page;
  async function showHint(): Promise<void> {
    await textOf(page).focus();
    await keyboard.press('Escape');
    await keyboard.type('t');
    await expect(typingHint(page)).toContainText('Esc');
  }
  const send = (init: { key: string; ctrlKey?: boolean; altKey?: boolean; keyCode?: number }) =>
    page.evaluate(
      (init) =>
        document.activeElement?.dispatchEvent(
          new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true }),
        ),
      init,
    );

  await test.step('a screen reader hears it once, and modifiers, AltGr, accents and an input method keep it', async () => {
    await showHint();
    const heard = page.locator('.announcer > *', { hasText: 'Click the text to type' });
    await expect(heard).toHaveCount(1);
    const notice = await typingHint(page).elementHandle();
    const before = await describePage(page);
    for (const key of ['Shift', 'Control', 'Alt', 'Meta', 'CapsLock', 'AltGraph']) await keyboard.press(key);
    await send({ key: '.', ctrlKey: true, altKey: true });
    await send({ key: '+', altKey: true });
    await send({ key: 'Dead' });
    await send({ key: 'Process', keyCode: 229 });
    await typeLine(page, 'imeout n1\n');
    // An announcement stays as long as other notices do. So this outlasts their timer, too.
    await expect(heard).toHaveCount(0);
    expect(await notice?.evaluate(({ isConnected }) => isConnected)).toBe(true);
    expect(await describePage(page)).toEqual(before);
  });

  for (const key of ['ArrowRight', 'F9'])
    await test.step(key, async () => {
      await showHint();
      const step = await playground.step();
      await keyboard.press(key);
      await playground.atStep(step + 1);
      await expect(typingHint(page)).toHaveCount(0);
    });

  await test.step('Esc, and then a shortcut', async () => {
    await showHint();
    await keyboard.press('Escape');
    await keyboard.press('?');
    await expect(page.getByRole('dialog', { name: 'Help' })).toContainText('until you click or press Esc');
    await keyboard.press('Escape');
  });

  await test.step('Shift+Tab and a move of the focus lead to the text', async () => {
    for (const lead of [() => keyboard.press('Shift+Tab'), () => textOf(page).focus()]) {
      await showHint();
      await lead();
      await expectLine(page, true);
    }
  });

  await test.step('Ctrl+K', async () => {
    await showHint();
    await keyboard.press('ControlOrMeta+k');
    await keyboard.type('split brain');
    await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toHaveValue('split brain');
    await keyboard.press('Escape');
    await expect(layers(page)).toHaveCount(0);
  });

  await test.step('a click hits the control that the hint has moved', async () => {
    await showHint();
    await button(page, 'What you can write').click({ delay: 100 });
    await expect(button(page, 'What you can write')).toHaveAttribute('aria-expanded', 'true');
    await expect(typingHint(page)).toHaveCount(0);
    await button(page, 'What you can write').click();
  });

  await test.step('without an editor in sight, the keys are back', async () => {
    await showHint();
    await page.locator('[data-editor]').evaluate(({ style }) => style.setProperty('display', 'none'));
    await keyboard.press('?');
    await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible();
    await expect(typingHint(page)).toHaveCount(0);
  });
});
