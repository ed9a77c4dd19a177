// Where there is little room, or much to be said: nothing is wider than the page, and nothing lies upon anything.
import type { Locator } from '@playwright/test';
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { momentAfter } from '../support/engine.ts';
import { delayRequest, expect, type Playground, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';
import { findUnseen } from '../support/unseen.ts';

/** How far the page is wider than the window, in px. */
const tooWide = ({ page }: Playground) =>
  page.evaluate(
    () => Math.max(...[...document.querySelectorAll('.page, .stage')].map((part) => part.clientWidth)) - innerWidth,
  );

async function expectRoomInBars(playground: Playground): Promise<void> {
  const { page } = playground;
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
  const cut: string[] = [];
  for (let width = 770; width <= 1280; width += 30) {
    await page.setViewportSize({ width, height: 900 });
    await playground.frames(2);
    const beyond = await page
      .locator('.topbar, .tool-row')
      .evaluateAll((bars) => Math.max(...bars.map((bar) => bar.scrollWidth - bar.clientWidth)));
    const name = await playground.scenarioButton.evaluate((button) => button.clientWidth);
    if (beyond > 0 || name < 120) cut.push(`${width}: ${beyond} too wide, name ${name}`);
  }
  expect(cut).toEqual([]);
}

/** The buttons in sight of which a part is cut off, by the window or by what they stand in, and can't be scrolled to. */
const cutButtons = ({ page }: Playground) =>
  page.evaluate(() => {
    /** Beyond an edge of what cuts it off there, unless that can be scrolled. */
    const isOutside = (button: Element, axis: 'X' | 'Y') => {
      const [start, end, size, room] =
        axis === 'X'
          ? (['left', 'right', 'scrollWidth', 'clientWidth'] as const)
          : (['top', 'bottom', 'scrollHeight', 'clientHeight'] as const);
      const place = button.getBoundingClientRect();
      for (let box = button.parentElement; box; box = box.parentElement) {
        const overflow = getComputedStyle(box)[`overflow${axis}`];
        if (overflow === 'visible') continue;
        if (overflow !== 'hidden' && overflow !== 'clip' && box[size] > box[room]) return false;
        const edges = box.getBoundingClientRect();
        if (place[start] < edges[start] - 2 || place[end] > edges[end] + 2) return true;
      }
      return false;
    };
    return [...document.querySelectorAll('button')]
      .filter((button) => button.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
      .filter((button) => isOutside(button, 'X') || isOutside(button, 'Y'))
      .map((button) => button.getAttribute('aria-label') ?? button.textContent);
  });

const SHARDS = '#v=1&p=shards-exchanged';

test('no button is cut off, whatever runs and however large the window is', async ({ playground }) => {
  const { page } = playground;
  for (const [link, command] of [
    [momentAfter(findPresetOrLesson('stale-read')!.text, 'violation').link, 'crash n2'],
    ['#v=1&p=word-count', 'crash w1'],
    [SHARDS, 'crash n2'],
  ] as const) {
    await page.setViewportSize(SCREENS.laptop);
    await page.goto('about:blank');
    await playground.open(link);
    await playground.command(command);
    if (link === SHARDS)
      await test.step('the top bar and the row of tools have room, however narrow the window is', () =>
        expectRoomInBars(playground));
    for (const [width, height] of [
      [1366, 640],
      [1024, 768],
      [768, 1024],
      [844, 390],
      [390, 664],
    ] as const) {
      await page.setViewportSize({ width, height });
      await playground.frames(5);
      expect(await cutButtons(playground), `${link} at ${width}x${height}`).toEqual([]);
    }
  }
});

test('the longest word there may be makes no part wider than the window', { tag: '@phone-first' }, async ({
  playground,
}) => {
  await playground.open(`raft 1\nawait leader\ncall c1 put x ${'W'.repeat(1000)}\nawait answered\n`);
  await playground.show('Script');
  await expect(playground.page.getByRole('textbox', { name: 'Scenario text' })).toBeVisible();
  expect(await tooWide(playground)).toBeLessThanOrEqual(0);
});

test('a long caption keeps clear of the clerks, and can be read whole', { tag: '@phone-first' }, async ({
  playground,
}) => {
  const { page } = playground;
  const caption = `${'a long caption goes on and on '.repeat(30)}to its end`;
  await playground.open(`raft 1\nnote ${caption}\nawait leader\nwait 1000\n`);
  await playground.showDetails();
  await playground.transport('One step forward').click();
  const text = page.locator('.caption');
  const card = await playground.node('c1').boundingBox();
  const words = await text.boundingBox();
  expect((words?.y ?? 0) + (words?.height ?? 0)).toBeLessThan(card?.y ?? 0);
  await expect(text).toContainText('to its end');
  expect(await findUnseen(page)).toEqual([]);
  const step = await playground.step();
  await text.press('ArrowDown');
  await expect.poll(() => text.evaluate((cell) => cell.scrollTop)).toBeGreaterThan(0);
  expect(await playground.step()).toBe(step);
});

test('what is said of a broken rule is never cut, however many clients there are', { tag: '@phone-first' }, async ({
  playground,
}) => {
  const { page } = playground;
  for (const clients of [1, 3, 9]) {
    const text = `raft 1\nclerks ${clients}  seed 7  latency 5..40  disk 2..8\nbug commits-alone\nworkload until 2000\n`;
    await playground.open(momentAfter(text, 'violation').link);
    const caption = page.locator('.caption');
    await expect(caption.getByRole('button', { name: 'Show' })).toBeInViewport({ ratio: 1 });
    const words = caption.getByRole('paragraph').filter({ hasText: 'had it on disk (n' });
    await expect(words).toBeInViewport({ ratio: 0.99 });
    const foot = await words.boundingBox();
    expect((foot?.y ?? 0) + (foot?.height ?? 0)).toBeLessThan((await playground.node('c1').boundingBox())?.y ?? 0);
    await expect(words).toHaveText(/\.\s*$/);
  }
});

test('a notice leaves the buttons of a lesson free', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await playground.menu('Show Figure 2');
  await page.getByText('Refuse a candidate whose term is lower than yours.').first().click();
  const notice = await page.getByRole('article').filter({ hasText: 'Nothing more found' }).boundingBox();
  const lesson = await page.getByRole('region', { name: 'Lesson', exact: true }).boundingBox();
  expect((lesson?.y ?? 0) + (lesson?.height ?? 0)).toBeLessThanOrEqual(notice?.y ?? 0);
});

test('what a tab holds moves neither stage nor page', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=shards-exchanged');
  const height = async () => (await page.getByRole('region', { name: 'The cluster' }).boundingBox())?.height;
  await playground.show('Logs');
  const before = await height();
  await playground.show('Clients');
  await expect(playground.view('Clients')).not.toBeEmpty();
  expect(await height()).toBe(before);
  expect(await page.evaluate(() => document.querySelector('.page')?.scrollHeight)).toBeLessThanOrEqual(
    SCREENS.phone.height,
  );
});

test('a laptop shows the legend of five or six logs, and seven logs without scrolling', async ({ playground }) => {
  const { page } = playground;
  const open = async (servers: number, rest: string) => {
    await playground.open(`raft 1\nnodes ${servers}\n${rest}`);
    await expect(page.locator('.log-row')).toHaveCount(servers);
  };
  await open(5, 'seed 7\ndisk 5\nawait leader\n');
  await expect(page.locator('.log-legend')).toBeInViewport({ ratio: 1 });
  await open(6, 'await leader\n');
  await expect(page.locator('.log-legend > span').first()).toBeInViewport({ ratio: 0.9 });
  await open(7, '');
  const bottom = async (part: string) => {
    const box = await page.locator(part).last().boundingBox();
    return (box?.y ?? 0) + (box?.height ?? 0);
  };
  expect(await bottom('.log-row')).toBeLessThanOrEqual(await bottom('.log-scroller'));
});

test('a request and its answer stand whole on their bar in the history', async ({ playground }) => {
  const calls = 'call c1 put x abcdefghijklmn\nawait answered\ncall c1 get x\nawait answered\nend\n';
  await playground.open(momentAfter(`raft 1\nseed 7\nawait leader\n${calls}`, 'end').link);
  await playground.show('History');
  const bar = playground.page.locator('.call-bar').last();
  await expect(bar).toContainText(/get x → abcdef/);
  expect(await bar.evaluate((box) => box.scrollWidth - box.clientWidth)).toBeLessThanOrEqual(0);
});

test('however long a request is that comes next, the line is whole', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`raft 1\nelection 50000..60000  latency 250\ncall c1 put ${'W'.repeat(40)} 1\n`);
  await playground.transport('One step forward').click();
  const time = page.locator('.readout-next .number');
  await expect(time).toHaveText('in 250 ms');
  const end = async (part: Locator) => {
    const box = await part.boundingBox();
    return (box?.x ?? 0) + (box?.width ?? 0);
  };
  expect(await end(time)).toBeLessThanOrEqual(await end(page.locator('.readout-next')));
  const words = page.locator('.readout-next > :first-child');
  expect(await words.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
});

test('the time until a message is lost isn’t read as the time of a crash', async ({ playground }) => {
  await playground.open('raft 1\nnodes 2  election 50000..60000  latency 250\ncrash n1\ntimeout n2\n');
  const line = playground.page.locator('.readout-next');
  await playground.transport('One step forward').click();
  await expect(line).toContainText('n2');
  await playground.transport('One step forward').click();
  await expect(line).toHaveText('next, in 250 ms: a message to n1 is lost');
});

test('nothing moves when the timeline comes', { tag: '@phone-first' }, async ({ playground }) => {
  const { page } = playground;
  const bring = await delayRequest(page, '**/play-*.js');
  await playground.open();
  const stage = page.getByRole('region', { name: 'The cluster' });
  const height = async () => Math.round((await stage.boundingBox())?.height ?? 0);
  const before = await height();
  bring();
  await expect(page.getByRole('group', { name: 'Playback controls' })).toBeVisible();
  expect(await height()).toBe(before);
});

test('a very low window keeps a stage of some height', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 640, height: 360 });
  await playground.open();
  const stage = await page.getByRole('region', { name: 'The cluster' }).boundingBox();
  expect(stage?.height).toBeGreaterThan(240);
});

test('no line of a sentence begins with a comma, however wide it is', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nseed 7\nawait leader\n');
  await playground.command('Jump to the next commit');
  await playground.show('Events');
  await expect(page.locator('.event-rows')).toContainText('commits entry 1');
  const wrong = await page.locator('.event-rows').evaluate((rows) => {
    const begun = new Set<string>();
    for (let width = 180; width < 340; width += 3) {
      rows.style.width = `${width}px`;
      for (const line of rows.querySelectorAll('.event > span')) {
        const { left } = line.getBoundingClientRect();
        const texts = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
        for (let text = texts.nextNode(); text; text = texts.nextNode()) {
          for (const { index } of (text.nodeValue ?? '').matchAll(/[.,:;)]/g)) {
            const mark = document.createRange();
            mark.setStart(text, index);
            mark.setEnd(text, index + 1);
            if (mark.getBoundingClientRect().left < left + 1) begun.add(line.textContent ?? '');
          }
        }
      }
    }
    return [...begun];
  });
  expect(wrong).toEqual([]);
});

test('a condition to run until is read whole, and so is its name', { tag: '@phone-first' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=word-count');
  await playground.jump('Breakpoints…');
  const examples = page.getByRole('dialog', { name: 'Breakpoints' }).getByRole('list', { name: 'Examples' });
  await expect(examples).toContainText('attempts of map');
  const cut = await examples.evaluate((list) => {
    const { right } = list.getBoundingClientRect();
    const parts = [...list.querySelectorAll('button > *')];
    return parts.filter((part) => part.getBoundingClientRect().right > right).map((part) => part.textContent);
  });
  expect(cut).toEqual([]);
});

test('on a tablet, the search box keeps its label to itself', async ({ playground, page }) => {
  await playground.open('#v=1&p=figure-8&at=151.680');
  await playground.tool('Write').click();
  await expect(page.locator('.topbar-end').getByRole('button', { name: /Undo/ })).toBeVisible();
  for (const width of [768, 820, 900]) {
    await page.setViewportSize({ width, height: 1100 });
    await playground.frames(5);
    expect(await page.locator('.topbar-search').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  }
});
