// The poster that the HTML brings, and how the live page takes it over.
import type { Locator, Page } from '@playwright/test';
import { QUESTIONS } from '../../src/content/questions/questions.ts';
import { sceneOfParts } from '../../src/ui/lessons/sceneSpec.ts';
import { delayRequest, expect, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';

/** Opens an address without the page's code, which comes when the returned function is called. */
async function openPoster(page: Page, address: string): Promise<() => Promise<void>> {
  const bring = await delayRequest(page, '**/assets/index-*.js');
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => 'firstVisit' in globalThis);
  return async () => {
    bring();
    await expect(page.locator('#poster')).toHaveCount(0);
  };
}

/** The coordinates of the middles of the servers and the forward button. */
const places = (within: Page | Locator): Promise<number[]> =>
  within
    .locator('[data-node^="n"], .lesson-forward')
    .evaluateAll((all) =>
      all
        .map((one) => one.getBoundingClientRect())
        .flatMap(({ x, y, right, bottom }) => [(x + right) / 2, (y + bottom) / 2]),
    );

test('a tap on the first screen counts before the code has come', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  const bring = await openPoster(page, './');
  await expect(page.locator('.lesson-text')).toContainText('Five servers');
  await playground.inRole('leader').click();
  await bring();
  await expect(playground.node('n1')).not.toHaveAttribute('data-role', 'leader');
});

for (const [address, tag] of Object.entries({
  './': '@phone',
  './?lang=zh': [],
  './zh-Hans/lesson-ask-again.html': '@phone-only',
})) {
  test(`${address} keeps its text and its places when the page takes over`, { tag }, async ({
    playground: { page },
  }) => {
    const bring = await openPoster(page, address);
    const [text, before] = [await page.locator('.lesson').textContent(), await places(page)];
    await bring();
    await expect(page.locator('.lesson')).toHaveText(text ?? '');
    const after = await places(page);
    expect(after).toHaveLength(before.length);
    expect(Math.max(...after.map((value, i) => Math.abs(value - (before[i] ?? 0))))).toBeLessThan(20);
  });
}

test('on a projector, the live picture starts where the poster’s is', async ({ playground: { page } }) => {
  await page.setViewportSize(SCREENS.projector);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // Holds each animation at its start.
  await page.addInitScript(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (...args): Animation {
      const animation = animate.apply(this, args);
      animation.pause();
      return animation;
    };
  });
  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.locator('#poster[inert]')).toBeAttached();
  const [still, live] = [await places(page.locator('#poster')), await places(page.locator('#root'))];
  expect(live).toHaveLength(still.length);
  expect(Math.max(...live.map((value, i) => Math.abs(value - (still[i] ?? 0))))).toBeLessThan(20);
});

test('a moment is run before its picture’s code has come, and its picture and controls wait for no other view', async ({
  playground,
}) => {
  const { page } = playground;
  const screen = await delayRequest(page, '**/assets/screen-*.js');
  const afterPicture = await delayRequest(page, '**/assets/captions-*.js');
  const others = await delayRequest(page, '**/assets/{learn,details}-*.js');
  await page.setViewportSize(SCREENS.phone);
  await page.goto('./?lang=zh#v=1&p=first-election&at=9.202&tab=logs', { waitUntil: 'commit' });
  await playground.atStep(9);
  await expect(page.locator('.details-toggle')).toBeVisible();
  screen();
  await expect(playground.node('n1')).toBeVisible();
  afterPicture();
  await expect(page.locator('.timeline')).toHaveAccessibleName('时间轴');
  others();
});

test('a question’s page needs no other answer, is what Share gives, and keeps its language', async ({
  playground: { page },
  baseURL,
}) => {
  const address = `${baseURL}zh-Hans/question-split-brain.html`;
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const bring = await openPoster(page, address);
  await page.locator('.topbar-share').click();
  await bring();
  await expect(page.locator('.copy-link button')).toHaveAttribute('value', address);
  expect(requested.filter((url) => /\/questions-/.test(url))).toEqual([]);
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => history.state !== null);
  await page.locator('.lesson-forward').click();
  await expect(page).toHaveURL(/\d\/\?lang=zh-Hans#v=1&e=/);
  await page.goBack();
  await expect(page.locator('.answer h2')).toBeVisible();
  await page.reload();
  await expect(page.locator('.answer h2')).toContainText('脑裂');
});

test('a reader who returns to Play doesn’t see the first lesson', async ({ playground: { page } }) => {
  await page.addInitScript(() => localStorage.setItem('raft-playground.home', 'play'));
  const bring = await openPoster(page, './');
  await expect(page.locator('.lesson')).toHaveCount(0);
  await bring();
});

test('a question’s page plays in a sandboxed frame', async ({ page, baseURL }) => {
  const body = `<iframe sandbox="allow-scripts" width="800" height="580" src="${baseURL}en/question-split-brain.html"></iframe>`;
  await page.goto('./en/');
  await page.setContent(body);
  await expect(page.frameLocator('iframe').locator('#root [data-node]').first()).toBeVisible();
});

test('a link that is entered while the first lesson loads isn’t lost', async ({ playground: { page, root } }) => {
  const [engine, links] = [await delayRequest(page, '**/thread-*.js'), await delayRequest(page, '**/permalink-*.js')];
  await page.goto('./', { waitUntil: 'commit' });
  await expect(root.locator('.learn')).toBeAttached();
  await page.evaluate(() => location.assign('#v=1&q=split-brain'));
  engine();
  await expect(root).toHaveAttribute('data-step');
  links();
  await expect(page.locator('.answer h2')).toContainText('split brain');
});

const ON_THE_RING = QUESTIONS.filter(({ clip }) =>
  clip?.stops.map(({ show }) => sceneOfParts(show, [])).every(({ shown, figures }) => shown === 'servers' && !figures),
);

/** All these pages have one layout, so each screen gets one of them. */
const SAMPLE = ON_THE_RING.filter((_, i) => i === 0 || i === 20);

for (const [i, { id }] of SAMPLE.entries()) {
  test(`the question ${id} keeps its places when the page takes over`, { tag: i % 2 ? [] : '@phone-only' }, async ({
    playground: { page },
  }) => {
    const bring = await openPoster(page, `./en/question-${id}.html`);
    const before = await places(page);
    await bring();
    const after = await places(page);
    expect(after).toHaveLength(before.length);
    expect(Math.max(...after.map((value, i) => Math.abs(value - (before[i] ?? 0))))).toBeLessThan(20);
  });
}

test('a clip waits under a pressed poster, and a release without a click ends the press', async ({
  playground,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const bring = await openPoster(page, './en/question-split-brain.html');
  const poster = page.locator('#poster');
  await poster.dispatchEvent('pointerdown');
  await expect(poster).toHaveAttribute('data-pressed');
  await poster.dispatchEvent('pointerup');
  await expect(poster).not.toHaveAttribute('data-pressed');

  // The poster's own time limit would end the press on a slow machine.
  await page.evaluate(() => void Object.assign(performance, { now: () => 0 }));
  await poster.dispatchEvent('pointerdown');
  const brought = bring();
  await expect(page.locator('#root [data-node]').first()).toBeAttached();
  await playground.frames(20);
  const slider = page.locator('#root input[type=range]');
  await expect(slider).toHaveValue('0');
  await poster.dispatchEvent('pointerup');
  await brought;
  await expect(slider).not.toHaveValue('0');
});

for (const [why, address, script, text] of [
  ['doesn’t arrive', './en/question-split-brain.html', null, /hasn’t started.*Safari or iOS 17/],
  ['can’t be parsed', './?lang=zh#v=1&p=figure-8', '(?', /没有启动.*iOS 17/],
] as const) {
  test(`if the script ${why}, the page says so and offers a reload`, async ({ page }) => {
    await page.route('**/assets/index-*.js', (route) =>
      script ? route.fulfill({ body: script, contentType: 'text/javascript' }) : route.abort(),
    );
    await page.goto(address, { waitUntil: 'load' });
    await expect(page.getByRole('alert')).toHaveText(text);
    await page.unrouteAll();
    await page.getByRole('alert').getByRole('button').click();
    await expect(page.locator('#root [data-node]').first()).toBeVisible();
    await expect(page.getByText(text)).toHaveCount(0);
  });
}

test('a browser that lacks a function is told which browsers work', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'toSorted'));
  for (const address of ['./', './offline.html']) {
    await page.goto(address, { waitUntil: 'load' });
    await expect(page.getByRole('alert')).toContainText('iOS 17, Chrome or Edge 117, or Firefox 125');
  }
});

test('Back and Forward tell two documents of one tab apart', async ({ playground: { page } }) => {
  for (const name of ['lesson-choose-a-leader', 'question-split-brain']) {
    await page.goto(`./en/${name}.html`);
    await page.waitForFunction(() => history.state !== null);
  }
  await page.goBack();
  await expect(page.locator('#root .lesson-text')).toBeVisible();
  await expect(page.locator('.answer')).toHaveCount(0);
  await page.goForward();
  await expect(page.locator('#root .answer h2')).toContainText('split brain');
});

test('the first screen doesn’t wait for the descriptions of a cluster', async ({ playground }) => {
  const { page } = playground;
  const bring = await delayRequest(page, '**/assets/captions-*.js');
  await page.goto('./?lang=zh', { waitUntil: 'commit' });
  await expect(page.locator('#root .lesson-text')).toContainText('服务器');
  await expect(page.locator('#poster')).toHaveCount(0);
  await playground.inRole('leader').click();
  await expect(playground.node('n1')).not.toHaveAttribute('data-role', 'leader');
  bring();
});
