// The same tests in Chromium, Firefox and WebKit: what depends on the browser's JavaScript engine, its workers and its layout.
import { expect, test } from '@playwright/test';
import { findChromium, findFirefox, findWebKit } from '../../scripts/setup.mjs';
import { byBreadth } from '../../scripts/suites.ts';
import { PRESETS } from '../../src/content/presets/presets.ts';
import { ELECTED, endOf, fingerprintOf, momentAfter, presetAt } from '../support/engine.ts';
import { type StaticHost, startHost } from '../support/staticHost.ts';
import { engineAddress, fingerprintAfter, startEngine } from './builtEngine.ts';
import type { Driver } from './driver.ts';
import { fileStartChecks } from './fileStarts.ts';
import { homeworkFileChecks } from './homeworkFile.ts';
import { startWithPuppeteer } from './puppeteerDriver.ts';
import { type Visitor, visitorOn } from './visitor.ts';
import { startWebKit } from './webkitDriver.ts';

const BROWSERS = [
  {
    name: 'Chromium',
    variable: 'CHROME_PATH',
    path: findChromium(),
    start: (path: string) => startWithPuppeteer('chrome', path),
  },
  {
    name: 'Firefox',
    variable: 'FIREFOX_PATH',
    path: findFirefox(),
    start: (path: string) => startWithPuppeteer('firefox', path),
  },
  { name: 'WebKit', variable: 'WEBKIT_PATH', path: findWebKit(), start: startWebKit },
];

const CALLED = momentAfter('raft 1\nseed 3\nawait leader\ncall c1 put x 1\n', 'leader', 'commit');
const BY_HAND = '#v=1&t=raft+1%0Aseed+7%0Aby+hand%0A@100+timeout+n3%0A@160+cut+n3+>+n1&at=40.313';

type Checks = Readonly<Record<string, (visitor: Visitor) => Promise<void>>>;

/** Serves the build with some files failing, at an address where the page starts no service worker. */
async function withFailingFiles(
  paths: RegExp,
  visit: (host: StaticHost, home: string) => Promise<void>,
): Promise<void> {
  const host = Object.assign(await startHost(), { fault: 503, faultyPaths: paths });
  await visit(host, host.origin.replace('raft.localhost', '127.0.0.1')).finally(host.stop);
}

const IN_ALL: Checks = {
  // Without the page, which would paint every run on the way and take many times as long.
  async 'the built engine runs every preset to the fingerprint that it has in Node'({ driver, open }) {
    test.slow();
    await open(ELECTED.link);
    await driver.evaluate(startEngine, engineAddress());
    for (const { id } of PRESETS) {
      const { load, fingerprint } = endOf(id);
      expect(await driver.evaluate(fingerprintAfter, load), id).toBe(fingerprint);
    }
  },

  async 'the policy of the page keeps an inline script from running'({ driver, open }) {
    await open(ELECTED.link);
    const hasRun = await driver.evaluate(() => {
      document.head.append(Object.assign(document.createElement('script'), { text: 'document.title = "run"' }));
      return document.title === 'run';
    }, null);
    expect(hasRun).toBe(false);
  },

  async 'Reload mends a failed preload of the HTML'({ open, reload, sees }) {
    for (const file of ['permalink', 'rolldown-runtime', 'index'])
      await withFailingFiles(new RegExp(`/${file}\\b.*\\.js$`), async (host, home) => {
        await open(`${home}/#v=1&p=log-and-commit&stop=3`, 'main.fault, [data-start-failure]:not([hidden])');
        host.fault = null;
        await reload();
        await sees('#root .lesson-text', '');
      });
  },

  'Reload mends a failed preload of a lazy view': ({ open, click, reload, sees }) =>
    withFailingFiles(/\/Share\b.*\.js$/, async (host, home) => {
      await open(`${home}/${ELECTED.link}`);
      await click('button', 'Share this moment');
      await sees('.notice', 'can’t be loaded');
      // Only a file that has failed is requested again.
      const scripts = host.requests.filter((path) => /\/(permalink|play)\b.*\.js$/.test(path));
      expect(scripts).toEqual([...new Set(scripts)]);
      host.fault = null;
      await reload();
      await sees('#root [data-node]', '');
      await click('button', 'Share this moment');
      await sees('dialog.share dd', /[0-9a-f]{16}/);
    }),

  async 'a failed style sheet gets the notice, and Reload mends it'({ open, reload, sees, texts }) {
    await withFailingFiles(/\/learn\b.*\.css$/, async (host, home) => {
      await open(`${home}/#v=1&p=log-and-commit&stop=3`, '.notice');
      await sees('.notice', 'can’t be loaded');
      host.fault = null;
      await reload();
      await sees('body:not(:has(#poster)) #root [data-node]', '');
      expect(await texts('.notice, [data-lacks-styles]')).toEqual([]);
    });
  },

  async 'a recording opens at the rule that it breaks'({ open, click, sees }) {
    await open('./?area=debug', '.debug-drop');
    await click('button', 'Open an example');
    await sees('[data-view="Findings"]', 'if at <= len(rf.log) {');
  },
};

/** For Chromium, the other files have tests of these. */
const BESIDE_CHROMIUM: Checks = {
  'takes over a question’s page': async ({ open, click, sees }) => {
    await open('./zh-Hans/question-split-brain.html', 'body:not(:has(#poster)) [data-node]');
    await click('.lesson-forward');
    await sees('.back-to-sheet', /\p{Script=Han}/u);
  },

  async 'links to shards and to a job open'({ open, shared }) {
    for (const preset of ['join-and-leave', 'word-count']) {
      const { link, step, fingerprint } = presetAt(preset, 60);
      await open(link, `#root[data-step="${step}"] [data-node]`);
      expect((await shared()).fingerprint, preset).toBe(fingerprint);
    }
  },

  async 'a link with commands by hand shows the same world as Node, and the link made of it opens in Chinese'({
    open,
    shared,
    sees,
  }) {
    await open(BY_HAND, '#root[data-step="40"]');
    const { link, fingerprint } = await shared();
    expect([fingerprint, fingerprintOf(link)]).toEqual(Array(2).fill(fingerprintOf(BY_HAND)));
    await open(`${link}&lang=zh`, '#root[data-step="40"]');
    await sees('[data-node="n1"]', '任期');
  },

  async 'a run plays, and elects another leader when the first has crashed'({ driver, open, click, texts, sees }) {
    const leader = '[data-node][data-role="leader"]';
    await open(ELECTED.link, leader);
    await click(leader);
    await driver.type('x');
    await expect.poll(() => texts(leader)).toEqual([]);
    await driver.type('+++');
    await click('.button.play');
    await sees(leader, '');
  },

  async 'an exercise passes with code that is typed in'({ driver, open, click, sees }) {
    await open('./?area=build', '.task');
    await click('.task .code-editor');
    await driver.type('\nreturn Math.floor(servers / 2) + 1;');
    await click('button', 'Run the tests');
    await sees('.task', 'Your code passes 4 cases, all small inputs and 1 lab test.');
  },

  async 'a script runs as it is typed'({ driver, open, click, sees }) {
    await open('#v=1&tab=scenario&t=raft+1%0Aawait+leader');
    await sees('.script-verdict', '1 check passes');
    await click('.script-editor .code-editor');
    await driver.type('; expect no leader');
    await sees('.script-verdict', 'Line 2 fails');
  },

  async 'the cursor comes back after a dialog, and leaves for the picture'({ driver, open, click, sees }) {
    await open('#v=1&tab=scenario&t=raft+1%0Aawait+leader');
    await sees('.script-verdict', '1 check passes');
    await click('.script-editor .code-editor');
    await click('button', 'Share this moment');
    await click('dialog button', 'Close');
    await driver.type('; expect no leader');
    await sees('.script-verdict', 'Line 2 fails');
    await click('.button.play');
    await driver.type('q');
    await driver.press('Escape');
    await driver.type('?');
    await sees('dialog h2', 'Help');
    const text = () =>
      driver.evaluate(
        () => document.querySelector('.code-editor')?.shadowRoot?.querySelector('.cm-content')?.textContent,
        null,
      );
    expect(await text()).not.toContain('q');
  },

  async 'a lab test passes'({ open, click, sees }) {
    await open('./?area=test', 'table');
    await click('button', 'Run InitialElection');
    await sees('.announcer', /1 test: \d+ passed(?!.*failed)/);
  },

  async 'the search finds a bug, and its run opens'({ open, click, choose, sees }) {
    await open(ELECTED.link);
    await click('button', 'Ask or search');
    await click('[role="option"]', 'Search for a run that breaks a guarantee');
    await sees('.bug-search', '');
    await choose('vote-twice');
    await click('.bug-search [type="submit"]');
    await click('.bug-search-card a', 'Show the last step');
    await sees('#root:has([data-node])', /voted twice in term 1/);
  },

  async 'a saved picture has each text of the stage in its place'({ driver, open, click, sees }) {
    await open('#v=1&p=figure-8&at=145.660', '#root[data-step="145"] [data-node]');
    await click('button', 'Share this moment');
    await click('summary', 'Picture or video');
    await sees('.slide text', '3 of 5 votes');
    await driver.evaluate(() => {
      // The file's text goes into the page, in place of a download.
      const output = document.head.appendChild(document.createElement('output'));
      HTMLAnchorElement.prototype.click = () => {};
      URL.createObjectURL = (file) => {
        void (file as Blob).text().then((text) => output.append(text.replace(/<style>.*<\/style>/s, '')));
        return '';
      };
    }, null);
    await click('button', 'SVG');
    await sees('head > output', '</svg>');
    const misplaced = await driver.evaluate(() => {
      const file = document.querySelector('head > output')?.textContent ?? '';
      const saved = [...file.matchAll(/<text x="(.*?)"[^>]* y="(.*?)"[^>]*>([^<]*)<\/text>/g)];
      const shown = [...document.querySelectorAll<SVGTextElement>('.slide text:not(:has(tspan))')];
      return shown
        .filter((text) => {
          const { x, y, width, height } = text.getBBox();
          const isWithin = (at: number, from: number, size: number) => at > from - 3 && at < from + size + 3;
          return !saved.some(
            ([, left, baseline, words]) =>
              words === text.textContent &&
              isWithin(Number(left), x, width) &&
              isWithin(Number(baseline), y + 0.7 * height, 0.15 * height),
          );
        })
        .map(({ textContent }) => textContent);
    }, null);
    expect(misplaced).toEqual([]);
  },

  async 'the space-time diagram is painted'({ driver, open, colours }) {
    await open(`${CALLED.link}&tab=spacetime`, '.spacetime-picture canvas');
    const box = await driver.evaluate(
      () => document.querySelector('.spacetime-picture')?.getBoundingClientRect().toJSON() as DOMRect,
      null,
    );
    // Around the canvas, everything is grey. Term 1 is blue.
    const isBlue = (colour: number) => ((colour >>> 16) & 255) - (colour & 255) > 80;
    await expect.poll(async () => (await colours(box)).filter(isBlue).length).toBeGreaterThan(500);
  },

  async 'a log’s strip is painted to its end, and no scrollbar covers the last row'({ driver, open, colours }) {
    await open(ELECTED.link, '.log-row:has(+ .log-overlay) .log-cells');
    const { end, ...seen } = await driver.evaluate(() => {
      const scroller = document.querySelector('.log-scroller') as HTMLElement;
      const cells = scroller.querySelector('.log-row:has(+ .log-overlay) .log-cells') as Element;
      const { right, y, bottom } = cells.getBoundingClientRect();
      return {
        end: { x: right - 97, y: y + 8, width: 100, height: 1 },
        isWide: scroller.scrollWidth > scroller.clientWidth,
        isCovered:
          (cells.closest('.log-row')?.getBoundingClientRect().bottom ?? bottom) >
          scroller.getBoundingClientRect().top + scroller.clientHeight,
      };
    }, null);
    expect(seen).toEqual({ isWide: false, isCovered: false });
    // The end of the strip is empty: how much of it has another colour than the gap behind it?
    const row = await colours(end);
    expect(row.filter((colour) => colour !== row.at(-1)).length / row.length).toBeGreaterThan(0.9);
  },

  async 'typed words reach the text or nothing, after dialogs, Esc, Shift+Tab and Ctrl+K'({
    driver,
    open,
    click,
    sees,
  }) {
    const look = () =>
      driver.evaluate(() => {
        const host = document.querySelector('.code-editor');
        return {
          text: host?.shadowRoot?.querySelector('.cm-content')?.textContent ?? '',
          hasCursor: host !== null && document.activeElement === host,
          hasDialog: document.querySelector('dialog[open]') !== null,
        };
      }, null);
    async function expectWords(words: string, areInText: boolean): Promise<void> {
      await expect.poll(look).toMatchObject({ hasCursor: areInText, hasDialog: false });
      const { text } = await look();
      await driver.type(words);
      if (!areInText) await sees('.notice', 'Click the text to type');
      await expect.poll(async () => (await look()).text.includes(words)).toBe(areInText);
      expect(await look()).toMatchObject({ hasDialog: false, ...(!areInText && { text }) });
    }
    await open(`${ELECTED.link}&open=script`, '.code-editor');
    await click('.code-editor');
    await expectWords('#', true);

    await click('.scenario-button');
    await click('[role=menuitem]', 'Set up the cluster');
    await sees('dialog[open]', 'Start new run');
    await driver.press('Escape');
    await expectWords('await', true);

    await driver.press('Escape');
    await expectWords('timber /F = 1', false);
    await driver.press('Shift+Tab');
    await expectWords('bit', true);

    await click('button', 'Speed and jumps');
    await click('button', 'Breakpoints…');
    await sees('dialog[open]', 'Breakpoints');
    await driver.press('Escape');
    await expectWords('twice', false);

    // The button has the focus, and some browsers press it when Space comes up. The search still gets its keys.
    await driver.type(' ');
    expect(await driver.evaluate(() => document.querySelector(':popover-open') === null, null)).toBe(true);
    await sees('.notice', 'Click the text to type');
    await driver.press('Control+k');
    await sees('.palette', 'Understand');
    await driver.type('split brain');
    await sees('[role=option]', 'split brain');
    await driver.press('Escape');
    await expect.poll(() => driver.evaluate(() => document.querySelector('.palette') === null, null)).toBe(true);

    // Until something is typed, Shift+Tab passes through the text, and doesn't change its indentation.
    await click('.code-editor');
    await driver.press('Escape');
    await driver.press('Shift+Tab');
    await expect.poll(look).toMatchObject({ hasCursor: true });
    await driver.press('Shift+Tab');
    await expect.poll(look).toMatchObject({ hasCursor: false });
  },

  async 'a lesson runs in a sandboxed frame'({ open, click, sees }) {
    await open('./embed.html', '#events [data-raft="ready"]');
    await click('button', 'Next stop');
    await sees('#events li', '"stop","number":1');
  },
};

/** These checks have found a fault of one browser, or are about what browsers do differently. */
const IN_BOTH = /typed words|saved picture|diagram|strip|sandboxed|fingerprint|policy/;

/** In the sample, Firefox and WebKit take turns with the other checks. Reload has failed only in WebKit. */
function isInSample(browser: string, title: string, index: number): boolean {
  if (title.includes('Reload')) return browser === 'WebKit';
  return browser === 'Chromium' || IN_BOTH.test(title) || index % 2 === Number(browser === 'WebKit');
}

for (const { name, variable, path, start } of BROWSERS) {
  test.describe(`in ${name}`, () => {
    test.skip(path === null, `${name} is missing. Run \`npm run setup\`, or set ${variable}.`);
    // One after another in one browser.
    test.describe.configure({ mode: 'default' });
    let driver: Driver;
    test.beforeAll(async () => {
      driver = await start(path ?? '');
    });
    test.afterAll(() => driver?.close());

    const checks = Object.entries({ ...IN_ALL, ...(name !== 'Chromium' && BESIDE_CHROMIUM) });
    const sample = checks.filter(([title], i) => isInSample(name, title, i));
    const fileChecks = [...fileStartChecks(name), ...homeworkFileChecks(name)];
    for (const [title, check] of [...byBreadth({ sample, full: checks }), ...fileChecks]) {
      test(title, async ({ baseURL }) => {
        const visitor = visitorOn(driver, String(baseURL));
        await check(visitor);
        expect(await visitor.errors(), 'errors that nothing has caught').toEqual([]);
      });
    }
  });
}
