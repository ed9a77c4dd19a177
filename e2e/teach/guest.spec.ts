// A frame is a guest in a long page: it leaves vertical wheels and swipes to that page, and never scrolls it or takes its focus.
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Locator, Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';

const PLAY = 'p=figure-8&at=145.660';
const LESSON = 'p=choose-a-leader&stop=2';

const WITH_BUG = 'raft 1\nnodes 3\nbug vote-twice\ntimeout n1, n2\nwait 100';

/** The first frame begins here. */
const FRAME_TOP = 1000;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Opens an article with a field at its top, which has the focus, and an embed of each link further down. */
async function openArticle(
  page: Page,
  origin: 'same' | 'other',
  links: readonly string[],
  query = '?embed',
): Promise<Frame[]> {
  const base = test.info().project.use.baseURL;
  const frames = links.map(
    (link) =>
      `<iframe src="${base}${query}#v=1&${link}" width="800" height="580" style="max-width: 100%; border: 0; display: block"></iframe>`,
  );
  const body = `<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
    <body style="margin: 0"><div style="height: ${FRAME_TOP}px"><input></div>${frames.join('')}<div style="height: 3000px"></div>
    <script>document.querySelector('input').focus()</script>`;
  if (origin === 'same') {
    await page.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto('./article.html');
    await page.unrouteAll();
  } else {
    const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end(body));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    server.close().closeAllConnections();
  }
  return page.frames().slice(1);
}

const scrolled = (page: Page) => page.evaluate(() => scrollY);
const stepOf = (frame: Frame) => frame.locator('#root').getAttribute('data-step');

/** Waits for so many painted frames. The compositor has to know of a scroll before it can aim a gesture. */
const paint = (where: Page | Frame, count: number) =>
  where.evaluate(async (left) => {
    for (let i = 0; i < left; i++) await new Promise(requestAnimationFrame);
  }, count);

/** Scrolls the first frame to the window's top, and returns a point of one of its elements, by shares of its size. */
async function aimAt(page: Page, element: Locator, x = 0.5, y = 0.5): Promise<Point> {
  await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
  await expect(element).toBeInViewport();
  await paint(page, 2);
  const box = (await element.boundingBox())!;
  return { x: box.x + x * box.width, y: box.y + y * box.height };
}

/** Moves a finger, and lets it rest before it lifts, so that nothing scrolls on. */
async function swipe(page: Page, from: Point, to: Point): Promise<void> {
  const finger = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove', share: number) =>
    finger.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: [{ x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) }],
    });
  await touch('touchStart', 0);
  for (const share of [0.2, 0.4, 0.6, 0.8, 1]) await touch('touchMove', share);
  await paint(page, 6);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await finger.detach();
}

/** What a vertical gesture must leave as it is. */
const stateOf = (frame: Frame) =>
  frame.evaluate(() => [
    document.querySelector<HTMLElement>('#root')!.dataset.step,
    document.querySelector('.track-whole, .question')?.textContent,
    document.querySelector('#spacetime-summary')?.textContent,
    ...[...document.querySelectorAll('[data-separator]')].map((separator) => separator.ariaValueNow),
  ]);

async function expectScrolling(
  page: Page,
  frame: Frame,
  how: 'wheel' | 'swipe',
  parts: readonly string[],
): Promise<void> {
  // A trackpad's vertical scrolling has a sideways part.
  const sidewaysPx = (await frame.evaluate(() => matchMedia('(any-pointer: fine)').matches)) ? 2 : 0;
  for (const part of parts) {
    const at = await aimAt(page, frame.locator(`#root ${part}`).first(), 0.3);
    const before = await stateOf(frame);
    if (how === 'swipe') await swipe(page, at, { x: at.x, y: at.y + 80 });
    else await page.mouse.move(at.x, at.y).then(() => page.mouse.wheel(sidewaysPx, -80));
    await expect
      .poll(() => scrolled(page), { message: `${how} on ${part}`, timeout: 5000 })
      .toBeLessThan(FRAME_TOP - 30);
    await paint(frame, 3);
    expect(await stateOf(frame), `${how} on ${part}`).toEqual(before);
  }
}

async function isReady(frame: Frame, step?: number): Promise<void> {
  await expect(frame.locator('#root')).toHaveAttribute('data-step', step === undefined ? /^[1-9]/ : `${step}`);
  await expect(frame.locator('#poster')).toHaveCount(0);
}

test.describe('with a mouse and a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 900, height: 700 } });

  for (const origin of ['same', 'other'] as const)
    test(`Play scrolls an article of the ${origin} origin, and keeps its other gestures`, async ({ page }) => {
      const frame = (await openArticle(page, origin, [`${PLAY}&tab=spacetime`]))[0]!;
      await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
      await isReady(frame, 145);
      const parts = [
        '.ring',
        '.server',
        '.track',
        '.spacetime-surface',
        '[data-separator][aria-orientation=horizontal]',
      ];
      await expectScrolling(page, frame, 'wheel', parts);
      await expectScrolling(page, frame, 'swipe', parts);
      if (origin === 'same') return;

      const track = frame.locator('.track');
      await test.step('Ctrl with the wheel zooms', async () => {
        const { x, y } = await aimAt(page, track, 0.2);
        await page.mouse.move(x, y);
        await page.keyboard.down('Control');
        await page.mouse.wheel(0, -100);
        await page.keyboard.up('Control');
        await frame.getByRole('button', { name: 'whole run', exact: true }).click();
        expect(await scrolled(page)).toBe(FRAME_TOP);
      });

      await test.step('a finger pans the diagram sideways', async () => {
        const summary = frame.locator('#spacetime-summary');
        const before = (await summary.textContent())!;
        const at = await aimAt(page, frame.locator('.spacetime-surface'));
        await swipe(page, at, { x: at.x + 90, y: at.y });
        await expect(summary).not.toHaveText(before);
      });

      await test.step('a slide of a deck keeps the wheel', async () => {
        await page.evaluate(() => frames[0]!.postMessage({ raft: 'deck' }, '*'));
        await expect(frame.locator('html')).toHaveAttribute('data-in-deck');
        const { x, y } = await aimAt(page, track, 0.2);
        await page.mouse.move(x, y);
        await page.mouse.wheel(0, -100);
        await expect(frame.getByRole('button', { name: 'whole run', exact: true })).toBeVisible();
        await expect(frame.locator('[data-separator][aria-orientation=horizontal]')).toBeEnabled();
        expect(await scrolled(page)).toBe(FRAME_TOP);
      });
    });
});

for (const origin of ['same', 'other'] as const) {
  test(`a lesson scrolls an article of the ${origin} origin`, { tag: '@phone' }, async ({ page, isMobile }) => {
    const frame = (await openArticle(page, origin, [LESSON]))[0]!;
    await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
    await isReady(frame);
    const slider = '.lesson-slider input';
    await expectScrolling(page, frame, isMobile ? 'swipe' : 'wheel', ['.ring', '.server', '.lesson-text', slider]);
    if (!isMobile) return;

    // A tap and a sideways drag still move the slider.
    const atStop = await stepOf(frame);
    const left = await aimAt(page, frame.locator(`#root ${slider}`), 0.1);
    await page.touchscreen.tap(left.x, left.y);
    await expect.poll(() => stepOf(frame)).not.toBe(atStop);
    await swipe(page, left, { x: 380, y: left.y });
    await expect.poll(() => stepOf(frame)).toBe(atStop);
  });

  test(`no embed scrolls an article of the ${origin} origin, or takes its focus`, async ({ page }) => {
    const links = [
      PLAY,
      'p=leader-crash&at=9.202&tab=logs&sel=why9.0',
      `t=${encodeURIComponent(WITH_BUG)}&open=compare`,
    ];
    const [play, why, compare] = await openArticle(page, origin, links);
    await expect(play!.getByRole('tab', { selected: true })).toBeAttached();
    await expect(why!.locator('.why-view h2[tabindex]')).toBeAttached();
    await expect(compare!.locator('dialog[open] input[type=range]')).toBeAttached();
    await paint(page, 10);
    await page.keyboard.type('mine');
    await expect(page.locator('input')).toHaveValue('mine');
    expect(await scrolled(page)).toBe(0);

    await test.step('Tab brings a dialog’s control into sight', async () => {
      await page
        .locator('iframe')
        .last()
        .evaluate((frame) => {
          frame.insertAdjacentHTML('beforebegin', '<button style="position: fixed">Before</button>');
        });
      await page.getByRole('button').press('Tab');
      await expect(compare!.locator('dialog :focus')).toBeInViewport();
    });
  });
}

test('a frame without ?embed scrolls its article', { tag: '@phone' }, async ({ page, isMobile }) => {
  const frame = (await openArticle(page, 'same', [LESSON], ''))[0]!;
  await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
  await isReady(frame);
  await expectScrolling(page, frame, isMobile ? 'swipe' : 'wheel', ['.ring', '.lesson-slider input']);
});

test('five logs fit the frame that Share offers', async ({ page }) => {
  const frame = (await openArticle(page, 'same', ['p=leader-crash&at=300.1806&tab=logs']))[0]!;
  await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
  await isReady(frame, 300);
  await expect(frame.locator('[data-row=n5] [data-entry]').first()).toBeInViewport({ ratio: 0.99 });
  expect(await frame.locator('.log-scroller').evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
});

test('that frame shows a task’s question and its logs on a phone', { tag: '@phone-only' }, async ({ page }) => {
  for (const [i, frame] of (await openArticle(page, 'same', ['practice=4711', 'task=2'])).entries()) {
    await page.evaluate((top) => scrollTo(0, top), FRAME_TOP + i * 580);
    const question = (await frame.locator('.drawn-verdict').first().boundingBox())!;
    const buttons = (await frame.locator('.drawn-controls').boundingBox())!;
    const lastLog = (await frame.locator('.drawn-cells').last().boundingBox())!;
    expect(question.y + question.height).toBeLessThan(buttons.y);
    expect(lastLog.y + lastLog.height).toBeLessThan(question.y);
  }
});

test('a lesson that goes on leaves its reader further down, and Tab brings it back', async ({ page }) => {
  const frame = (await openArticle(page, 'same', [LESSON]))[0]!;
  await isReady(frame);
  await frame.locator('#root .lesson-choice').first().press('Tab');
  await page.evaluate(() => scrollTo(0, 2500));
  const messages = await page.evaluateHandle(() => {
    const all: string[] = [];
    addEventListener('message', ({ data }) => all.push(data.raft === 'stop' ? `stop ${data.number}` : data.raft));
    return all;
  });
  await page.keyboard.press('Enter');
  await expect.poll(() => messages.jsonValue()).toContain('answer');
  for (const expected of ['stop 3', 'stop 4']) {
    await expect(async () => {
      await page.evaluate(() => frames[0]!.postMessage({ raft: 'next' }, '*'));
      await expect.poll(() => messages.jsonValue(), { timeout: 1000 }).toContain(expected);
    }).toPass();
    await paint(page, 5);
    expect(await scrolled(page)).toBe(2500);
  }
  await page.keyboard.press('Tab');
  await expect(frame.locator(':focus')).toBeInViewport();
});

test('by finger, Play scrolls an article, and taps and sideways drags stay', { tag: '@phone-only' }, async ({
  page,
}) => {
  const frame = (await openArticle(page, 'other', [PLAY]))[0]!;
  await page.evaluate((top) => scrollTo(0, top), FRAME_TOP);
  await isReady(frame, 145);
  await expectScrolling(page, frame, 'swipe', ['.ring', '.server', '.track']);

  const at = await aimAt(page, frame.locator('.track'), 0.1);
  await page.touchscreen.tap(at.x, at.y);
  await expect.poll(async () => Number(await stepOf(frame))).toBeLessThan(145);
  const tapped = Number(await stepOf(frame));
  await swipe(page, at, { x: at.x + 80, y: at.y });
  await expect.poll(async () => Number(await stepOf(frame))).toBeGreaterThan(tapped);

  const [from, to] = [
    await aimAt(page, frame.locator('[data-node=n3] .body')),
    await aimAt(page, frame.locator('[data-node=n4] .body')),
  ];
  await swipe(page, from, to);
  await expect(frame.locator('#root')).toContainText(/cut the link from n3 to n4|reconnected n3/);
  expect(await scrolled(page)).toBe(FRAME_TOP);
});
