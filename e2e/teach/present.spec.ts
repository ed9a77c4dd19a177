// The presentation mode: what a lecture hall sees.
import type { Page } from '@playwright/test';
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { momentAfter, momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

/** n1 is cut off, and the others have elected n2. */
const TWO_LEADERS = `raft 1
title An old leader and a new one
nodes 5  clients 1
seed 4
timeout n1
await n1.role = leader
call c1 put x 1
wait 300
partition n1 | rest
timeout n2
await n2.role = leader
wait 100
`;

/** The height of a server's term, and the area of its shape, in px. The sides of a partition fill any stage that they get. */
function sizes(page: Page) {
  return page.evaluate(() => {
    const places = [...document.querySelectorAll('.stage .server .term')].map((one) => one.getBoundingClientRect());
    const { width = 0, height = 0 } = document.querySelector('.stage .server .body')?.getBoundingClientRect() ?? {};
    return { letters: places[0]?.height ?? 0, area: width * height };
  });
}

for (const [width, height] of [
  [1280, 720],
  [1920, 1080],
] as const) {
  test(`a presentation at ${width}x${height} makes the cluster larger`, async ({ playground }) => {
    const { page } = playground;
    await page.setViewportSize({ width, height });
    await playground.open('#v=1&p=two-sides&stop=3');
    // The stage has its size only when the stop is reached and the logs are beside it.
    await expect(page.locator('.lesson-text')).toContainText('Now there are two leaders');
    await expect(page.locator('[data-row=n5] [data-entry]').first()).toBeVisible();
    await playground.standsStill();
    const before = await sizes(page);
    await page.keyboard.press('Shift+F');
    await expect.poll(async () => (await sizes(page)).letters).toBeGreaterThan(before.letters * 1.2);
    await expect.poll(async () => (await sizes(page)).area).toBeGreaterThan(before.area);
    await expect(page.locator('.stage .names')).toContainText('old leader');
    const title = page.locator('.lesson-title');
    expect(await title.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  });
}

test('a presentation says who leads, and shows an entry of every log', async ({ playground }) => {
  const { page } = playground;
  await playground.open(momentUntil(TWO_LEADERS, 'n2.role = candidate').link);
  await page.keyboard.press('Shift+F');
  await expect(async () => {
    await page.getByRole('button', { name: 'Continue' }).click();
    await expect(page.locator('.lesson-text')).toHaveText(/n1 still thinks it’s the leader/, { timeout: 500 });
  }).toPass();
  await expect(page.locator('.lesson-detail')).toContainText('The new leader is n2');
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await expect(page.locator(`[data-row=${id}] [data-entry]`).last()).toBeInViewport({ ratio: 0.99 });
  }
});

test('a presented question and its answer are in sight as a whole', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=two-sides&stop=2');
  await page.keyboard.press('Shift+F');
  await page.getByRole('button', { name: 'Show the answer' }).click();
  await expect(page.locator('.lesson-text')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.lesson-because')).toBeInViewport({ ratio: 0.99 });
});

test('the menu of a presented server stands beside it, with every action in sight', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=terms&stop=1');
  await page.keyboard.press('Shift+F');
  await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
  await playground.frames(5);
  for (const id of ['n1', 'n3', 'n5']) {
    await playground.node(id).click();
    const menu = page.locator('.context-menu');
    for (const item of await menu.getByRole('menuitem').all()) await expect(item).toBeInViewport({ ratio: 0.99 });
    const covered = async () => {
      const [box, server] = [await menu.boundingBox(), await playground.node(id).boundingBox()];
      if (!box || !server) return 'no menu, or no server';
      const width = Math.min(box.x + box.width, server.x + server.width) - Math.max(box.x, server.x);
      return width > 5 ? `${width} px of ${id}` : 'nothing';
    };
    await expect.poll(covered).toBe('nothing');
    await page.keyboard.press('Escape');
    await expect(menu).toHaveCount(0);
  }
});

test('a presentation outlasts a reload, and Escape leads back to where it began', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election');
  await page.keyboard.press('Shift+F');
  await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
  await test.step('menus have the page’s font in full screen', async () => {
    await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
    await page.getByRole('button', { name: 'Scenarios' }).click();
    await expect(page.getByRole('menu')).toHaveCSS('font-family', /^"Inter Variable"/);
  });
  await page.reload();
  await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
  await expect(page.getByRole('banner')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Play', exact: true }).first()).toBeVisible();
  await page.reload();
  await expect(page.getByRole('banner')).toBeVisible();
});

test('a presented scenario can be paused, goes from caption to caption, and says when it’s over', async ({
  playground,
}) => {
  const { page } = playground;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const text = page.locator('.lesson-text');
  await playground.open('#v=1&p=leader-crash&at=9.202');
  await page.keyboard.press('Shift+F');
  await page.keyboard.press('Space');
  await expect(button('Pause')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(button('Pause')).toHaveCount(0);
  await playground.standsStill();
  // The first press plays on, and the second one doesn't wait.
  const next = async () => {
    await page.keyboard.press('PageDown');
    await page.keyboard.press('PageDown');
  };
  await next();
  await expect(text).toContainText('Next, the');
  await next();
  await expect(text).toContainText('has crashed');
  await page.keyboard.press('PageUp');
  await expect(text).toContainText('Next, the');
  await expect(async () => {
    await next();
    await expect(button('Start again')).toBeVisible({ timeout: 500 });
  }).toPass();
  await expect(page.locator('.lesson-kind')).toHaveText('The end of the scenario');
  await expect(page.locator('.notice')).toHaveCount(0);
  await button('Start again').click();
  await expect(text).toContainText('First, five servers');

  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.getByRole('menuitemradio', { name: 'The leader in the minority' }).click();
  await expect(text).toContainText('First, n1 is elected');
  await expect(button('Leave the presentation')).toBeVisible();
});

test('the panels are as wide as before after a presentation on a larger screen', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.open('#v=1&p=leader-crash&at=9.202');
  const width = () => page.locator('#right').evaluate((panel) => Math.round(panel.getBoundingClientRect().width));
  const before = await width();
  // A window in full screen can't be resized, and the new size stands for the full screen here.
  await page.evaluate(() => {
    document.documentElement.requestFullscreen = async () => {};
  });
  await page.keyboard.press('Shift+F');
  await expect(page.locator('#right')).toHaveCount(0);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.keyboard.press('Shift+F');
  await expect(page.locator('#right')).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(width).toBe(before);
});

test('where presented logs differ, every server’s entry is in sight', async ({ playground }) => {
  const { page } = playground;
  await playground.open(momentAfter(findPresetOrLesson('leader-in-minority')!.text, 'leader', 'leader').link);
  await page.keyboard.press('Shift+F');
  const newest = page.locator('.learn-logs [data-entry$="@3"]');
  await expect(newest.filter({ hasText: 'no-op' }).first()).toBeInViewport({ ratio: 0.99 });
  await expect(newest.filter({ hasText: 'x = ' }).first()).toBeInViewport({ ratio: 0.99 });
});

test('after the lecturer’s own fault, each stop says what has happened', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=leader-in-minority&at=119.511');
  await page.keyboard.press('Shift+F');
  await playground.choose(playground.node('n2'), /^Crash(?! and)/);
  await expect(page.locator('.lesson-kind')).toHaveText('n2 crashes');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(page.locator('.lesson-kind')).toHaveText('n3 leads term 2');
  await page.getByRole('button', { name: 'Back to the scenario' }).click();
  await expect(page.locator('.lesson-text')).toContainText('The network has split');
});

test('the group whose server has crashed gets its names and its log on the screen', async ({ playground }) => {
  const { page } = playground;
  const text = 'raft 1\nshards 4  groups 2  nodes 3\nawait leader\nwait 100\ncrash n4\nnote n4 is down.\n';
  await playground.open(`#v=1&speed=0.5&t=${encodeURIComponent(text)}`);
  await page.keyboard.press('Shift+F');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(playground.node('n4').locator('.inner-name')).toHaveText('n4');
  await expect(page.locator('[data-row=n4]')).toBeInViewport();
});

test('a link to Play is presented with its cluster, and Escape leads to Play', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=terms&stop=1');
  await page.keyboard.press('Shift+F');
  await playground.open('#v=1&p=leader-crash&at=9.202');
  await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
  await expect(playground.node('n1')).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(page.locator('#right')).toBeVisible();
});

test('captions end when the run goes another way, and a button leads back', async ({ playground }) => {
  const { page } = playground;
  await playground.open(
    momentAfter(findPresetOrLesson('high-term')!.text.replace('nodes 3', 'nodes 3  prevote on'), 'failure', 'failure')
      .link,
  );
  await expect(page.locator('.caption')).toContainText('The captions have ended: they need “n3.currentTerm >= 2”');
  await expect(page.locator('.caption')).not.toContainText('n3 is');
  await page.keyboard.press('Shift+F');
  await expect(page.locator('.lesson-body')).toContainText('The captions have ended');
  await page.getByRole('button', { name: 'Back to the scenario' }).click();
  await expect(page.locator('.lesson-text')).toContainText('First, n1 is elected');
});

for (const [width, height] of [
  [1366, 768],
  [1920, 1080],
] as const) {
  test(`drawn logs from a link are presented with their explanation at ${width}x${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#v=1&logs=1+2+2|1+3|1+down|term+4');
    await page.getByRole('button', { name: 'Figure 7' }).click();
    await page.keyboard.press('Shift+F');
    await expect(page.locator('html')).toHaveAttribute('data-presenting');
    await page.getByRole('button', { name: /can’t win 2 votes/ }).click();
    const rows = page.locator('fieldset.drawn-row');
    await expect(rows).toHaveCount(7);
    const buttons = ['Show me how', 'Show the election'].map((name) => page.getByRole('button', { name }));
    for (const part of [...(await rows.all()), page.getByText(/^\(b\) can’t win/).first(), ...buttons])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await buttons[0]!.click();
    await expect(page.locator('.drawn-captions [aria-current]')).toBeInViewport();
  });
}

test('a chart from a link is presented whole, also after a reload', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#v=1&chart=measure-reads&runs=20');
  const openRun = page.getByRole('button', { name: 'Open this run' });
  await expect(openRun).toBeVisible();
  await page.keyboard.press('Shift+F');
  await expect(page.locator('html')).toHaveAttribute('data-presenting');
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-presenting');
  for (const part of [page.locator('.chart-plot').last(), openRun]) await expect(part).toBeInViewport({ ratio: 0.99 });
});
