// The page object: what the end-to-end tests may know of the page. Nothing else touches selectors.
import { writeFileSync } from 'node:fs';
import { test as base, expect, type Locator, type Page } from '@playwright/test';
import { decodeLink } from '../../src/links/link.ts';

/** The playground as a test sees and handles it. */
export interface Playground {
  readonly page: Page;
  /** Opens the page: at the first scenario of the Play area, as a newcomer finds it (''), at a link (`#...`), or with the text of a scenario, at its beginning. */
  open(linkOrScenario?: string): Promise<void>;
  /** Opens the page in an area, by its URL. */
  openArea(id: 'build' | 'test' | 'debug'): Promise<void>;
  /** From the next `open` on every answer of the engine comes so many ms late, as on a slow machine. */
  answersLate(ms: number): Promise<void>;
  /** The element that names the moment shown. */
  readonly root: Locator;
  /** The step that is painted. */
  step(): Promise<number>;
  /** The virtual instant that is painted, in ms. */
  tick(): Promise<number>;
  /** Waits until exactly this step is painted. */
  atStep(step: number): Promise<void>;
  /** Waits until this virtual instant, in ms, has been painted. */
  pastTick(tick: number): Promise<void>;
  /** A process on the stage: `n1`, `c1`. */
  node(id: string): Locator;
  /** Every server that is drawn as this role (`leader`, `candidate`, `follower`). */
  inRole(role: string): Locator;
  /** The messages in flight; one of them by its name, `n1>n3@1000`. */
  messages(id?: string): Locator;
  /** A button of time: `Play` (while it stands still), `Pause` (while it runs), `One step forward`. */
  transport(name: string): Locator;
  /** Picks a jump from the menu of the timeline: `Breakpoints…`. */
  jump(name: string): Promise<void>;
  /** A tool above the cluster: `Split`. */
  tool(name: string): Locator;
  /** The button of the menu of views. It names the one that is open. */
  readonly viewButton: Locator;
  /** On an upright phone, shows the open view and the buttons that step. Other screens always show them. */
  showDetails(): Promise<void>;
  /** Opens a view below the cluster: `Scenario`. */
  show(view: string): Promise<void>;
  /** The view below the cluster; with a name, only if it's that one. */
  view(name?: string): Locator;
  /** The whole story, in the side column or opened on the stage. */
  readonly story: Locator;
  /** The names of all views of this run. */
  views(): Promise<readonly string[]>;
  /** The button of the menu of scenarios. It names the one that is open. */
  readonly scenarioButton: Locator;
  /** Lets the screen be painted so many times: long enough for what moves to have moved. */
  frames(count: number): Promise<void>;
  /** Starts the presentation without the full screen, in which a window can't be resized. */
  presentInWindow(): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Waits until time stands still for a dozen frames (what was asked before a pause may have to be answered); the instant. */
  standsStill(): Promise<number>;
  /** What is drawn, in words: one line for each process and each message in flight. */
  drawn(): Promise<readonly string[]>;
  /** Enters a line into the palette, by keyboard alone: a command as in a scenario, or the label of an action. */
  command(line: string): Promise<void>;
  openLabTests(): Promise<void>;
  openSettings(): Promise<void>;
  /** Goes to an area of the page by its name, `Build`: by the top bar, or on a phone by the menu. */
  area(name: string): Promise<void>;
  /** Picks a line of the menu at the end of the top bar. */
  menu(item: string | RegExp): Promise<void>;
  /** Picks a line of the context menu of something on the stage, by mouse, also one under "More". */
  choose(target: Locator, item: string | RegExp): Promise<void>;
  /** Waits until exactly these commands have been given by hand, in this order, as the open view "Scenario" shows them. */
  hasByHand(...commands: readonly (string | RegExp)[]): Promise<void>;
  /** What the share dialog says of the moment shown; it is closed again. */
  shared(): Promise<{ readonly link: string; readonly text: string; readonly fingerprint: string }>;
  /** What the page complained of on the console so far. */
  readonly complaints: readonly string[];
}

/** A run in which every view has something to show, with a place of every kind to jump to: calls, a crash, a cut, a broken invariant. */
export const EVENTFUL = `raft 1
nodes 3  latency 20  election 500..900
bug vote-twice on n3
timeout n1
await leader n1
call c1 put x 1
await committed x=1 on 2
call c1 append x 2
crash n1
+50 restart n1
cut n1 > n2
timeout n2, n1
`;

/** Replaces the text of a code editor. Playwright's `fill` reaches only the lines that are drawn. */
export async function rewrite(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a');
  await editor.page().keyboard.insertText(text);
}

/** `open` doesn't wait for steps beyond this, because such tests watch the seek in progress. */
const MAX_AWAITED_STEP = 100_000;

let ignoresAnnouncements = false;

/** The announcer repeats visible texts for a few seconds. A test that looks for a text means the visible one, in any scope. */
function ignoreAnnouncements(page: Page): void {
  if (ignoresAnnouncements) return;
  ignoresAnnouncements = true;
  for (const scope of [page.mainFrame(), page.locator('body'), page.frameLocator('iframe')]) {
    const prototype: Pick<Locator, 'getByText'> = Object.getPrototypeOf(scope);
    const { getByText } = prototype;
    prototype.getByText = function (text, options) {
      return getByText
        .call(this, text, options)
        .locator('xpath=self::*[not(parent::*[contains(@class, "announcer")])]');
    };
  }
}

/** The playground on a page, for tests with more than one. */
export function playgroundOn(page: Page): Playground {
  ignoreAnnouncements(page);
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(`uncaught: ${error.message}`));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  const root = page.locator('#root');
  const transport = (name: string) =>
    page.getByRole('group', { name: 'Playback controls' }).getByRole('button', { name, exact: true });
  const viewButton = page.getByRole('button', { name: /^View: / });
  const view = (name?: string) =>
    page.locator(name === undefined ? '[data-view]' : `[data-view="${name}"], [data-side-view="${name}"]`);
  const showDetails = async (): Promise<void> => {
    const toggle = page.locator('.details-toggle[aria-expanded=false]');
    await expect(page.locator('.tool-row')).toBeAttached();
    if (await toggle.isVisible()) await toggle.click();
  };
  const number = async (name: string) => Number(await root.getAttribute(name));
  return {
    page,
    complaints,
    root,
    async open(linkOrScenario = '#v=1&p=first-election') {
      const isText = linkOrScenario !== '' && !linkOrScenario.startsWith('#');
      await page.goto(isText ? `./#v=1&t=${encodeURIComponent(linkOrScenario)}` : `./${linkOrScenario}`);
      // A slow machine reaches the link's step in several slices, so wait for that step.
      const link = decodeLink(isText ? '' : linkOrScenario);
      const step = (link.ok && link.link.cursor?.step) || 0;
      const goal = step > 0 && step < MAX_AWAITED_STEP ? step : null;
      // An answer plays beside the page's own run, and needs none.
      if (!linkOrScenario.includes('&q='))
        await expect(root).toHaveAttribute('data-step', goal === null ? /^\d+$/ : String(goal));
      // The page marks its history entry when it has opened the link.
      if (/&(q|stop)=/.test(linkOrScenario)) await page.waitForFunction(() => history.state !== null);
      await expect(page.locator('#poster')).toHaveCount(0);
      // The picture of causes hides the cluster.
      const picture = linkOrScenario.includes('&sel=why') ? '.why-main' : '[data-node]';
      await expect(page.locator(picture).first()).toBeVisible();
    },
    async openArea(id) {
      await page.goto(`./?area=${id}`);
      await expect(page.getByRole('main')).not.toBeEmpty();
    },
    async answersLate(ms) {
      await page.addInitScript((late) => {
        const Quick = globalThis.Worker;
        globalThis.Worker = class extends Quick {
          override set onmessage(receive: ((message: MessageEvent) => void) | null) {
            super.onmessage = receive && ((message: MessageEvent) => void setTimeout(() => receive(message), late));
          }
        };
      }, ms);
    },
    step: () => number('data-step'),
    tick: () => number('data-tick'),
    atStep: (step) => expect(root).toHaveAttribute('data-step', String(step)),
    pastTick: (tick) => expect.poll(() => number('data-tick')).toBeGreaterThanOrEqual(tick),
    node: (id) => page.locator(`[data-node="${id}"]`),
    inRole: (role) => page.locator(`[data-node][data-role="${role}"]`),
    messages: (id) => page.locator(id === undefined ? '[data-message]' : `[data-message="${id}"]`),
    transport,
    showDetails,
    async jump(name) {
      await showDetails();
      await page.getByRole('button', { name: /^Speed and jumps/ }).click();
      await transport(name).click();
    },
    tool: (name) => page.getByRole('group', { name: 'Tools' }).getByRole('button', { name, exact: true }),
    viewButton,
    async show(name) {
      await showDetails();
      const sideTab = page.locator('.side-column').getByRole('tab', { name, exact: true });
      if ((await sideTab.count()) > 0) await sideTab.click();
      else {
        await viewButton.click();
        await page.getByRole('menuitemradio', { name, exact: true }).click();
      }
      await expect(view(name)).toBeVisible();
    },
    view,
    story: page.getByRole('region', { name: 'The story', exact: true }),
    async views() {
      await showDetails();
      await viewButton.click();
      const items = page.getByRole('menu', { name: /^View/ }).getByRole('menuitemradio');
      await expect(items.first()).toBeVisible();
      const names = await items.evaluateAll((all) => all.map(({ ariaLabel }) => String(ariaLabel)));
      await viewButton.click();
      return names;
    },
    scenarioButton: page.locator('.scenario-button'),
    frames: (count) =>
      page.evaluate(async (left) => {
        for (; left > 0; left--) await new Promise(requestAnimationFrame);
      }, count),
    async presentInWindow() {
      await page.evaluate(() => {
        document.documentElement.requestFullscreen = () => Promise.resolve();
      });
      // Beside an editor, the key is off.
      if (await page.locator('[data-editor]').first().isVisible()) await this.command('Presentation mode');
      else await page.keyboard.press('Shift+F');
    },
    play: () => transport('Play').click(),
    pause: () => transport('Pause').click(),
    async standsStill() {
      let tick = -1;
      await expect(async () => {
        tick = await this.tick();
        await this.frames(12);
        expect(await this.tick()).toBe(tick);
      }).toPass();
      return tick;
    },
    drawn: () =>
      page
        .locator('[data-node], [data-message]')
        .evaluateAll((all) =>
          all.map((one) => `${one.getAttribute('data-message') ?? ''} ${one.getAttribute('aria-label')}`),
        ),
    async command(line) {
      await page.keyboard.press('ControlOrMeta+k');
      await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
      // Each key would start a search. access/keys.spec.ts and play/palette.spec.ts type key by key.
      await page.keyboard.insertText(line);
      const palette = page.getByRole('dialog', { name: 'Ask or search' });
      await expect(palette.getByRole('option').first()).toContainText(line);
      await page.keyboard.press('Enter');
      await expect(palette).toBeHidden();
    },
    async area(name) {
      const areas = page.getByRole('navigation', { name: 'Areas' });
      if (await areas.isVisible()) return areas.getByRole('button', { name, exact: true }).click();
      await page.getByRole('button', { name: /^Area: / }).click();
      await page.getByRole('menuitemradio', { name }).click();
    },
    async openLabTests() {
      await this.area('Build');
      await page.getByRole('tab', { name: 'MIT’s lab tests' }).click();
    },
    async openSettings() {
      await page.locator('.scenario-button').click();
      await page.getByRole('menuitem', { name: 'Set up the cluster' }).click();
    },
    async menu(item) {
      await page.getByRole('button', { name: 'Menu', exact: true }).click();
      await page.getByRole('menuitem', { name: item }).click();
    },
    async choose(target, item) {
      await target.click({ button: 'right' });
      const [wanted, more] = [page.getByRole('menuitem', { name: item }), page.getByRole('menuitem', { name: 'More' })];
      await expect(wanted.or(more).first()).toBeVisible();
      if ((await wanted.count()) === 0) await more.click();
      await wanted.click();
      await expect(page.getByRole('menu')).toHaveCount(0);
    },
    async hasByHand(...commands) {
      const lines = view('Script').locator('.cm-line:has-text("by hand") ~ .cm-line').filter({ hasText: '@' });
      const wanted = commands.map((command) => (typeof command === 'string' ? at(command) : command));
      // The editor draws only the lines near those in sight.
      await expect(async () => {
        await view('Script')
          .locator('.cm-scroller')
          .evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
        await expect(lines).toHaveText(wanted, { timeout: 1000 });
      }).toPass({ timeout: 15_000 });
    },
    async shared() {
      await page.getByRole('button', { name: 'Share this moment' }).click();
      const dialog = page.getByRole('dialog', { name: 'Share this moment' });
      const link = await offeredLink(page);
      const text = await dialog.getByLabel(/^(You can also run it|For the author)/).inputValue();
      const parts = await dialog.locator('dd').allTextContents();
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
      return { link, text, fingerprint: /[0-9a-f]{16}/.exec(parts.join())?.[0] ?? '' };
    },
  };
}

/** Returns the link that the open Share dialog would copy. */
export const offeredLink = async (page: Page): Promise<string> =>
  (await page.locator('.copy-link button').getAttribute('value')) ?? '';

/**
 * Call this before opening a page that gets a route later. The first `page.route` returns before an open page knows of
 * it, so the request of a key or a click can slip past. This route matches nothing, but starts the interception.
 */
export async function prepareRoutes(page: Page): Promise<void> {
  await page.route('**/no-such-file', (route) => route.continue());
}

/** Delays the response for a file until the returned function is called. */
export async function delayRequest(page: Page, file: string): Promise<() => void> {
  let bring = () => {};
  const held = new Promise<void>((resolve) => {
    bring = resolve;
  });
  await page.route(file, async (route) => {
    await held;
    await route.continue();
  });
  return bring;
}

/** A command as a line below `by hand`: behind its instant. */
function at(command: string): RegExp {
  return new RegExp(`^@[0-9.]+ ${RegExp.escape(command)}$`);
}

/** `test` with a playground, which fails at its end if the page has complained on the console. */
export const test = base.extend<{ playground: Playground }>({
  // `goto` waits until the live page has replaced the poster, unless a test asks for an earlier moment.
  page: async ({ page }, use) => {
    ignoreAnnouncements(page);
    const { goto } = page;
    page.goto = async (address, options) => {
      const response = await goto.call(page, address, options);
      if (!options?.waitUntil) await page.locator('#poster').waitFor({ state: 'detached' });
      return response;
    };
    await use(page);
    page.goto = goto;
  },
  playground: async ({ page }, use) => {
    const playground = playgroundOn(page);
    await use(playground);
    expect(playground.complaints, 'errors and warnings on the console').toEqual([]);
  },
});

/** Writes a file for the page to open; its path. A large text that isn't in a file takes a minute on its way into the browser. */
export function fileWith(content: string | Buffer, name: string): string {
  const path = test.info().outputPath(name);
  writeFileSync(path, content);
  return path;
}

export { expect };
