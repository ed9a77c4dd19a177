// Small windows: a phone upright and on its side, a low window on a desk, a page enlarged twice; and fingers on it.
import type { Locator, Page } from '@playwright/test';
import { ELECTED, momentAfter } from '../support/engine.ts';
import { expectStop } from '../support/firstLesson.ts';
import { EVENTFUL, expect, test } from '../support/fixtures.ts';
import { expectCleanLayout, findCrossedTexts } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const { link } = momentAfter(EVENTFUL, 'violation');

/** The parts of the page that have to be in sight at once. */
const partsOf = (page: Page): Readonly<Record<string, Locator>> => ({
  stage: page.getByRole('region', { name: 'The cluster' }),
  time: page.getByRole('region', { name: 'Timeline' }),
  tools: page.getByRole('group', { name: 'Tools' }),
  view: page.getByRole('region', { name: 'Views of the run' }),
  bar: page.getByRole('banner'),
});

const WINDOWS = {
  '@phone-only': {
    'a phone on its side': [844, 390],
    'a small phone on its side': [667, 375],
    'a small phone': [360, 640],
  },
  '@desktop': {
    'a page enlarged twice': [640, 360],
    'a low window': [1024, 600],
    'a low and wide window': [1280, 600],
  },
} as const;

for (const [tag, windows] of Object.entries(WINDOWS)) {
  test(`all parts of the page are in sight at once, and apart ${tag}`, async ({ playground }) => {
    const { page } = playground;
    for (const [what, [width, height]] of Object.entries(windows)) {
      await test.step(what, async () => {
        await page.setViewportSize({ width, height });
        await playground.open(`${link}&open=details`);
        await playground.frames(5);
        // Until all views have loaded, the parts still move.
        await expect(() => expectApart(page)).toPass({ timeout: 20_000 });
        await expect(playground.transport('Play')).toBeInViewport({ ratio: 1 });
        await expect(playground.node('n1')).toBeInViewport();
      });
    }
  });
}

async function expectApart(page: Page): Promise<void> {
  const boxes: { name: string; left: number; top: number; right: number; bottom: number }[] = [];
  for (const [name, part] of Object.entries(partsOf(page))) {
    await expect(part, name).toBeInViewport({ ratio: 0.99 });
    const { x, y, width, height } = (await part.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    boxes.push({ name, left: x, top: y, right: x + width, bottom: y + height });
  }
  for (const a of boxes) {
    for (const b of boxes) {
      if (a.name >= b.name) continue;
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      expect(Math.min(across, down), `${a.name} and ${b.name} overlap`).toBeLessThanOrEqual(1);
    }
  }
}

test('by finger: open a moment, crash the leader, ask why the next one won, and share that', {
  tag: ['@phone-only', '@quick-phone'],
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&speed=1`);
  await expect(playground.tool('Crash')).toBeVisible();
  await expect(playground.view()).toHaveCount(0);
  await playground.tool('Crash').tap();
  await expect(playground.inRole('crashed')).toHaveCount(1);
  await playground.transport('Play').tap();
  await expect(playground.inRole('leader')).toHaveCount(1);
  await playground.transport('Pause').tap();
  await playground.inRole('leader').locator('.hit').first().tap();
  const why = page.getByRole('button', { name: /^Why is n\d the leader/ });
  await expect(why).toBeInViewport({ ratio: 1 });
  await why.tap();
  const causes = page.locator('.why-body');
  await expect(causes).toContainText('votes for');
  await expectCleanLayout(page, 'the causes');
  const heading = await page.locator('.why-view h2').first().innerText();
  const shared = await playground.shared();
  await page.goto('about:blank');
  await page.goto(shared.link);
  await expect(page.getByRole('heading', { name: heading })).toBeInViewport();
});

test('a link shows the details only if its sender had them open @phone-only', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  for (const views of [1, 0]) {
    await page.getByRole('button', { name: 'Details', exact: true }).tap();
    const shared = await playground.shared();
    await page.goto('about:blank');
    await playground.open(new URL(shared.link).hash);
    await expect(playground.view('Logs')).toHaveCount(views);
  }
});

/** Words within a sentence, and rows of text. */
const WITHIN_A_TEXT = '.mention, .event';

/** What a finger would miss: buttons, fields and tabs in sight that answer to less than 44 px of height, but for the odd border. */
const missed = (page: Page) =>
  page.evaluate((withinText) => {
    const LEAST = 42;
    const all =
      'button, input:not([type="range"]), select, textarea, summary, [role="tab"], [role="menuitem"], [role="option"]';
    return [...document.querySelectorAll<HTMLInputElement>(all)].flatMap((one) => {
      // The edge of a list can cut a line, so each is measured where it's whole.
      if (one.closest('.step-panel, .caption, .story-list, .call-op')) one.scrollIntoView({ block: 'center' });
      const { left, top, width, height } = one.getBoundingClientRect();
      const answers = (y: number) => {
        const touched = document.elementFromPoint(left + width / 2, y);
        return touched !== null && [one, ...(one.labels ?? [])].some((part) => part.contains(touched));
      };
      const middle = top + height / 2;
      if (
        width === 0 ||
        one.matches(withinText) ||
        middle < LEAST / 2 ||
        middle > innerHeight - LEAST / 2 ||
        !answers(middle)
      )
        return [];
      let reach = 1;
      for (const way of [-1, 1]) for (let y = middle + way; answers(y); y += way) reach++;
      // A store's cells are as high as the log's entries beside them, so that five servers fit, and the story's rows as its lines.
      // A breakpoint's dot leaves the step's card room for its facts. 24 px is WCAG 2.5.8.
      const compact = '.log-store [role=gridcell], .story-list button, .step-change > .breakpoint-dot';
      const least = one.matches(compact) ? 24 : LEAST;
      return reach >= least ? [] : [`${one.ariaLabel ?? one.textContent} (${one.className}): ${reach} px`];
    });
  }, WITHIN_A_TEXT);

test('everything on a phone is large enough for a finger', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(link);
  const found: Record<string, readonly string[]> = {};
  for (const name of await playground.views()) {
    await playground.show(name);
    await expect(playground.view(name).locator('*').first()).toBeVisible();
    // The card's rows come from the worker, after its heading.
    if (name === 'This step') await expect(page.locator('.step-change').first()).toBeVisible();
    const small = await missed(page);
    if (small.length > 0) found[name] = small;
  }
  expect(found).toEqual({});
});

/** One finger over the page, from place to place; each is a share of the element's width and height. */
async function swipe(page: Page, over: Locator, places: readonly (readonly [number, number])[]): Promise<void> {
  const box = await over.boundingBox();
  if (!box) throw new Error('nothing to swipe over');
  const finger = await page.context().newCDPSession(page);
  const [first, ...rest] = places.map(([x, y]) => ({ x: box.x + x * box.width, y: box.y + y * box.height }));
  if (!first) return;
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [first] });
  for (const place of rest) await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [place] });
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

test('by finger: time is dragged along the timeline', { tag: '@phone-only' }, async ({ playground }) => {
  await playground.open(link);
  const track = playground.page.getByRole('region', { name: 'Timeline' }).locator('.track');
  const before = await playground.tick();
  await swipe(playground.page, track, [
    [0.2, 0.3],
    [0.15, 0.3],
    [0.1, 0.3],
    [0.05, 0.3],
  ]);
  await expect.poll(playground.tick).toBeLessThan(before / 2);
});

/** Moves two fingers apart, from the middle of an element. `dx` and `dy` give their direction. */
async function spread(page: Page, over: Locator, dx: number, dy: number): Promise<void> {
  const box = await over.boundingBox();
  if (!box) throw new Error('nothing to pinch');
  const fingers = await page.context().newCDPSession(page);
  for (const px of [20, 30, 40, 50, 60]) {
    const touchPoints = [-px, px].map((by) => ({
      x: box.x + box.width / 2 + by * dx,
      y: box.y + box.height / 2 + by * dy,
    }));
    await fingers.send('Input.dispatchTouchEvent', { type: px === 20 ? 'touchStart' : 'touchMove', touchPoints });
  }
  await fingers.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

test('by finger: a pinch zooms the timeline and the diagram, and a drag pans the diagram', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(link);
  await spread(page, page.locator('.track'), 1, 0);
  await expect(page.getByRole('button', { name: 'whole run', exact: true })).toBeVisible();

  await playground.show('Space-time');
  const diagram = page.getByRole('application', { name: /^Messages and events/ });
  const summary = page.locator('#spacetime-summary');
  await expect(summary).toContainText('From');
  const shown = async () => {
    const [from = 0, to = 0] = (await summary.textContent())?.match(/\d+\.\d+/g)?.map(Number) ?? [];
    return { from, span: to - from };
  };
  await diagram.scrollIntoViewIfNeeded();
  const { span } = await shown();
  await spread(page, diagram, 0, 1);
  await expect.poll(async () => (await shown()).span).toBeCloseTo(span / 3, 2);
  const { from } = await shown();
  await swipe(page, diagram, [
    [0.5, 0.3],
    [0.5, 0.45],
    [0.5, 0.6],
  ]);
  await expect.poll(async () => (await shown()).from).toBeLessThan(from);
});

test('by finger: a lasso may begin downwards', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  // Around n1, which stands at the top, just below the caption.
  const [left, right, up, down] = [-1.4, 2.4, 0.1, 1.6];
  await swipe(page, playground.node('n1').locator('.hit').first(), [
    [left, up],
    [left, 0.9],
    [left, down],
    [0.5, down],
    [right, down],
    [right, up],
    [0.5, up],
  ]);
  await expect(page.getByRole('button', { name: /^Split the network/ })).toBeVisible();
});

test('by finger: a line asks before it splits, because it may have been meant to scroll', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  await swipe(
    page,
    playground.node('n1').locator('.hit').first(),
    [0.2, 0.7, 1.5, 2.4].map((y) => [1.3, y]),
  );
  const split = page.getByRole('button', { name: /^Split the network/ });
  await expect(split).toBeInViewport({ ratio: 1 });
  await playground.hasByHand();
  // Chromium drops a tap that comes right after a fast swipe.
  await expect(async () => {
    await split.tap();
    await expect(split).toBeHidden({ timeout: 1000 });
  }).toPass();
  await playground.hasByHand(/partition n2.* \| rest/);
});

/** How far something within an element, or itself, has been scrolled down, in px. */
const scrolled = (element: HTMLElement) =>
  Math.max(...[element, ...element.querySelectorAll('*')].map(({ scrollTop }) => scrollTop));

test('by finger: what a tab holds is scrolled, and the page stays', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${link}&tab=checks`);
  const panel = playground.view();
  const stage = page.getByRole('region', { name: 'The cluster' });
  // Before its view has come there is nothing to scroll.
  await expect(panel).not.toBeEmpty();
  const before = await stage.boundingBox();
  for (const [from, to] of [
    [0.8, 0.1],
    [0.1, 0.9],
    [0.1, 0.9],
  ] as const) {
    await swipe(page, panel, [
      [0.5, from],
      [0.5, (from + to) / 2],
      [0.5, to],
    ]);
    if (from > to) await expect.poll(() => panel.evaluate(scrolled)).toBeGreaterThan(0);
    expect(await stage.boundingBox()).toEqual(before);
  }
});

const ON_ITS_SIDE = { width: 844, height: 390 };

test('no text reaches over the right edge', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('1');
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('half-quorum');
  await page.getByRole('button', { name: 'Run InitialElection' }).tap();
  await expect(page.getByText('Broken guarantee: Elected by a Majority')).toBeVisible();
  for (const size of [SCREENS.phone, ON_ITS_SIDE, { width: 667, height: 375 }]) {
    await page.setViewportSize(size);
    await playground.frames(5);
    expect(await textsOutside(page), `Test at ${size.width} px`).toEqual([]);
  }
  for (const area of ['Build', 'Debug my Raft', 'Play', 'Learn']) {
    await playground.area(area);
    await playground.frames(5);
    expect(await textsOutside(page), area).toEqual([]);
  }
});

/** Texts that are cut off, and fields that are too narrow for their placeholder. */
async function textsOutside(page: Page): Promise<string[]> {
  return page.evaluate(
    (outside) => {
      const canvas = document.createElement('canvas').getContext('2d');
      for (const field of document.querySelectorAll<HTMLInputElement>('input[placeholder]')) {
        const { font, paddingLeft, paddingRight } = getComputedStyle(field);
        if (!canvas || !field.checkVisibility()) continue;
        canvas.font = font;
        const room = field.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
        if (canvas.measureText(field.placeholder).width > room) outside.push(field.placeholder);
      }
      return outside;
    },
    await findCrossedTexts(page),
  );
}

test('a recording has no tools, until correct Raft goes on from it', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('debug');
  await page.getByRole('button', { name: 'Open an example' }).tap();
  await expect(playground.view('Findings')).toBeVisible();
  await expect(playground.tool('Crash')).toHaveCount(0);
  // The listing comes later and may scroll the page, which would move the button away from under the finger.
  await expect(page.getByText('rf.log = append(').first()).toBeInViewport();
  await page.getByRole('button', { name: 'Continue with correct Raft' }).tap();
  await playground.tool('Crash').tap();
  await expect(playground.inRole('crashed')).toHaveCount(1);
  expect(await playground.views()).not.toContain('Findings');
});

test('what has just come is scrolled into sight', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await playground.area('Build');
  await page.getByRole('button', { name: 'Run the tests' }).tap();
  await expect(page.getByText('electionQuorum(5)')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Hint' }).tap();
  await expect(page.locator('.task-hints li')).toBeInViewport({ ratio: 1 });
  await test.step('a tap on what isn’t available tells why', async () => {
    await page.getByRole('button', { name: 'Share this moment' }).tap({ force: true });
    await expect(page.getByText('Your exercises stay on this device.')).toBeVisible();
  });

  await page.setViewportSize(ON_ITS_SIDE);
  await playground.open('#v=1&p=two-sides');
  await page.getByRole('button', { name: /^Step 8 of/ }).tap();
  await expectStop(page, 8);
  await page.getByRole('button', { name: 'Show the answer' }).tap();
  await expect(page.locator('.lesson-because')).toBeInViewport({ ratio: 1 });
});

test('the results of a suite leave room for what it has', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('1');
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('vote-twice');
  await page.getByRole('button', { name: 'Run InitialElection' }).tap();
  const suite = page.getByRole('row', { name: /^Raft 2A/ });
  const result = await suite.getByText(/^1 (passed|failed)/).boundingBox();
  const tests = await suite.getByText(/^1 of 3 tests run, 1 recommended for this bug$/).boundingBox();
  if (!result || !tests) throw new Error('no results');
  expect(tests.x + tests.width).toBeLessThanOrEqual(result.x);
});

test('the button that repairs the network covers no server', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=two-sides');
  await page.getByRole('button', { name: /^Step 6 of/ }).tap();
  await expectStop(page, 6);
  const repair = page.getByRole('button', { name: 'Repair the network' });
  for (const size of [SCREENS.phone, ON_ITS_SIDE]) {
    await page.setViewportSize(size);
    await playground.frames(5);
    const button = await repair.boundingBox();
    if (!button) throw new Error('no button');
    for (const id of ['n1', 'n5']) {
      const node = await playground.node(id).boundingBox();
      if (!node) throw new Error(`no ${id}`);
      const apart = node.x >= button.x + button.width || node.y + node.height <= button.y;
      expect(apart, `${id} at ${size.width} px`).toBe(true);
    }
  }
});

test('a tapped server’s inspector fits each screen, and a tap beside its menu only closes the menu', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.node('n1').locator('.hit').first().tap();
  const all = page.getByRole('button', { name: 'All actions for n1' });
  await all.tap();
  const menu = page.getByRole('menu', { name: 'n1' });
  await expect(menu).toBeVisible();
  await expect(menu.locator('[data-active-item]')).toHaveCount(0);
  await page.touchscreen.tap(150, 100);
  await expect(menu).toHaveCount(0);
  await expect(all).toBeVisible();

  await test.step('on its side, what a server knows is in sight below its buttons', async () => {
    await page.setViewportSize(ON_ITS_SIDE);
    await playground.frames(5);
    const inspector = page.getByRole('region', { name: 'Inspector' });
    for (const fact of ['currentTerm', 'commitIndex']) {
      await expect(inspector.getByText(fact, { exact: true })).toBeInViewport({ ratio: 1 });
    }
    await expect(inspector.getByRole('button', { name: 'All actions for n1' })).toBeInViewport({ ratio: 1 });
  });

  await test.step('its state is whole, also in little room', async () => {
    await page.setViewportSize({ width: 300, height: 640 });
    await playground.frames(5);
    const state = playground.view('Inspector').locator('header').getByRole('paragraph');
    await expect(state).toHaveText(/\w/);
    expect(await state.evaluate((text) => text.scrollWidth > text.clientWidth)).toBe(false);
  });
});

test('a swipe to the side never leaves the page @phone-only', async ({ playground }) => {
  const { page } = playground;
  await page.goto('about:blank');
  const screen = await page.context().newCDPSession(page);
  const swipe = async (on: Locator) => {
    const box = (await on.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const y = box.y + box.height / 2;
    for (let x = 60; x <= 330; x += 30)
      await screen.send('Input.dispatchTouchEvent', {
        type: x === 60 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x, y }],
      });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await playground.frames(12);
  };
  // Left of the first entry, there is nothing to scroll to.
  await playground.open(link);
  for (const name of ['Logs', 'Inspector', 'Story', 'Events']) {
    await playground.show(name);
    for (let i = 0; i < 3; i++) await swipe(playground.view());
  }
  for (let i = 0; i < 3; i++) await swipe(playground.tool('Split'));
  await expect(playground.node('n1')).toBeVisible();
});
