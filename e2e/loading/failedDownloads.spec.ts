// Fails the files of three journeys in turn. The user does what the page still allows, and none of that may be lost.
import type { Locator, Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { decodeLink } from '../../src/links/link.ts';
import { expectStop } from '../support/firstLesson.ts';
import { expect, playgroundOn, prepareRoutes, test } from '../support/fixtures.ts';
import { homeworkAt, storedStop, storedTries } from '../support/storedWork.ts';

const PHONE = { tag: '@phone-only' };

/** The sample has the files whose failure has done harm before, a worker's file, and the code of Learn and Play. */
const FAILING_FILES = byBreadth({
  sample: /\/(permalink|visits|thread|learn|play)-.*\.js$|\/(index|learn|verdicts)-.*\.css$/,
  full: /./,
});

interface Journey {
  readonly address: string;
  control(page: Page): Locator;
  /** Waits until the page has taken the press on that control. */
  isDone(page: Page): Promise<void>;
  isStored(page: Page): Promise<void>;
}

const JOURNEYS: Record<string, Journey> = {
  'the first lesson': {
    address: './',
    control: (page) => page.locator('#root [data-role=leader]'),
    isDone: (page) => expectStop(page, 2),
    isStored: (page) => expect.poll(() => storedStop(page)).toBe(2),
  },
  homework: {
    address: `./${homeworkAt(LESSON_TEXT, 2)}`,
    control: (page) => page.locator('.lesson-choices button').first(),
    isDone: (page) => expect(page.locator('.lesson-kind')).toHaveText('Right!'),
    isStored: (page) => expect.poll(() => storedTries(page)).toMatchObject([{ stop: 2, choice: 1 }]),
  },
  Play: {
    address: './?area=play',
    control: (page) => page.getByRole('button', { name: 'Write', exact: true }),
    isDone: (page) => expect(page.locator('#root')).not.toHaveAttribute('data-step', '0'),
    async isStored(page) {
      await leave(page);
      const { link = '' } = await page.evaluate(() => JSON.parse(sessionStorage['raft-playground.visit.0'] ?? '{}'));
      const decoded = decodeLink(link);
      expect(decoded.ok && decoded.link.text).toContain('put x 1');
    },
  },
};

/** Goes to a document of the same origin without any code. */
const leave = (page: Page) => page.goto('./THIRD-PARTY-NOTICES.txt');

const reloadButton = (page: Page): Locator => page.getByRole('button', { name: /^Reload/ }).first();

/** Fails a file until the next reload, because Firefox doesn't fetch a module again. A worker's file fails only once. */
async function failFile(page: Page, file: string): Promise<() => Promise<void>> {
  await page.route(file, (route) => route.abort(), /\/(thread|code)-/.test(file) ? { times: 1 } : {});
  return async () => {
    await page.unroute(file);
    await page.reload();
  };
}

/** Presses a control as soon as it's there. Returns false if the page offers a reload in its place. */
async function pressIfPossible(page: Page, control: Locator): Promise<boolean> {
  await page.waitForLoadState('networkidle');
  await expect(control.or(reloadButton(page)).first()).toBeVisible();
  // A view asks for its own files once it's drawn, and their failure can take the control away again.
  await page.evaluate(async () => {
    for (let frames = 0; frames < 10; frames++) await new Promise(requestAnimationFrame);
  });
  if (!(await control.isVisible())) return false;
  await control.press('Enter'); // without its style sheet, another element may cover it
  return true;
}

for (const [name, { address, control, isDone, isStored }] of Object.entries(JOURNEYS)) {
  test(`${name} is kept, whichever file fails`, PHONE, async ({ page }) => {
    test.slow();
    const files = new Set<string>();
    page.on('request', (request) => /\/assets\/.*\.(js|css)$/.test(request.url()) && files.add(request.url()));
    await page.goto(address);
    await pressIfPossible(page, control(page));
    await isDone(page);
    expect(files.size).toBeGreaterThan(15);
    expect([...files].filter((file) => FAILING_FILES.test(file)).length).toBeGreaterThan(4);
    for (const file of files) {
      if (!FAILING_FILES.test(file)) continue;
      await test.step(file, async () => {
        await leave(page);
        await page.evaluate(() => [localStorage.clear(), sessionStorage.clear()]);
        const reload = await failFile(page, file);
        await page.goto(address, { waitUntil: 'load' });
        if (!(await pressIfPossible(page, control(page)))) {
          await reload();
          await control(page).click();
        }
        await isDone(page);
        await isStored(page);
        await page.unroute(file);
      });
    }
  });
}

const KEEPING_FILES = '**/assets/{permalink,visits}-*.js';

test('without the code that keeps runs, the page says so, and keeps Play’s run once it opens', async ({ page }) => {
  const playground = playgroundOn(page);
  await failFile(page, KEEPING_FILES);
  await page.goto('./');
  await expect(page.getByText('Your own moves in this run aren’t being kept')).toBeVisible();
  await playground.area('Play');
  await expect(page.locator('.area[aria-current]')).toHaveText('Learn');
  await expect(reloadButton(page)).toBeVisible();
  await page.unrouteAll();
  await playground.area('Play');
  // An older Chromium doesn't fetch the file again.
  await expect(playground.tool('Write').or(reloadButton(page)).first()).toBeVisible();
  if (await reloadButton(page).isVisible()) await page.reload();
  await playground.tool('Write').click();
  await expect(playground.story).toContainText('put x 1');
  await page.reload();
  await expect(playground.story).toContainText('put x 1');
});

test('a run outlasts a reload in which a download fails', async ({ page }) => {
  const playground = playgroundOn(page);
  await page.goto('./?area=play');
  await playground.tool('Write').click();
  await playground.play();
  await expect(playground.story).toContainText('put x 1');
  // The preload and the first import fail, and a later import may succeed.
  await page.route(KEEPING_FILES, async (route) =>
    (await page.locator('main.fault').isVisible()) ? route.continue() : route.abort(),
  );
  await page.reload();
  await expect(page.locator('main.fault')).toContainText('can’t be loaded');
  await page.waitForLoadState('networkidle');
  await page.unrouteAll();
  await reloadButton(page).click();
  await expect(playground.story).toContainText('put x 1');
});

for (const name of ['learn', 'index'])
  test(`without the style sheet ${name}, homework offers a reload until it’s done`, PHONE, async ({ page }) => {
    await page.clock.install();
    await failFile(page, `**/assets/${name}-*.css`);
    await page.goto(`./${homeworkAt(LESSON_TEXT, 3)}`);
    await expect(page.locator('.notice')).toContainText('After a reload, your run is still there.');
    await page.clock.fastForward(60_000);
    await page.unrouteAll();
    await expect(reloadButton(page)).toBeInViewport();
    await reloadButton(page).click({ timeout: 20_000 });
    await expect(page.locator('#root [data-node=n2]')).toBeInViewport();
    await expect(page.locator('.notice')).toHaveCount(0);
  });

test('a download that fails early doesn’t say that moves are lost', async ({ page }) => {
  let release = (): void => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(KEEPING_FILES, (route) => held.then(() => route.continue()));
  await failFile(page, '**/assets/verdicts-*.css');
  await page.goto('./', { waitUntil: 'commit' });
  const notice = page.locator('.notice');
  await expect(notice).toContainText('can’t be loaded');
  expect(await notice.innerText()).not.toContain('aren’t being kept');
  release();
  await expect(notice).toContainText('After a reload, your run is still there.');
});

const FAILURES: Record<string, Parameters<Page['route']>[1]> = {
  'no connection': (route) => route.abort(),
  'an error page': (route) => route.fulfill({ status: 503, body: 'Try later' }),
};

test('pictures are saved again after their fonts have failed', async ({ page }) => {
  await prepareRoutes(page);
  await playgroundOn(page).open();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await page.locator('.share-text > summary').first().click();
  const save = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (const fail of Object.values(FAILURES)) {
    await page.route('**/*.woff2', fail);
    await Promise.all([page.waitForRequest('**/*.woff2'), save('PNG')]);
    await expect(page.getByText('The picture’s fonts can’t be loaded')).toBeVisible();
    await page.unroute('**/*.woff2');
  }
  const [download] = await Promise.all([page.waitForEvent('download'), save('SVG')]);
  expect(download.suggestedFilename()).toMatch(/\.svg$/);
});

for (const [name, fail] of Object.entries(FAILURES))
  test(`the example says that it can’t be loaded after ${name}, and opens at the next try`, async ({ page }) => {
    await prepareRoutes(page);
    await playgroundOn(page).openArea('debug');
    await page.route('**/*.gz', fail, { times: 1 });
    await page.getByRole('button', { name: 'Open an example' }).click();
    await expect(page.getByText('The example can’t be loaded')).toBeVisible();
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(page.locator('[data-node]').first()).toBeVisible();
  });
