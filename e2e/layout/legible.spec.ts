// Whether the page can be read: how small its text is, whether any of it is cut off, and whether it stays where it is.
import { PINNED_WHY_LINKS } from '../../src/links/pinnedLinks.fixture.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';
import { findUnreadableTexts } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const TABS = ['Logs', 'Space-time', 'Roles', 'Clients', 'History', 'Guarantees', 'Script'];

test('no text is tiny or cut off at its foot, on a laptop or a monitor', async ({ playground }) => {
  const { page } = playground;
  const look = async (place: string, kinds: readonly ('small' | 'cut')[] = ['small', 'cut']) => {
    for (const screen of [SCREENS.monitor, SCREENS.laptop]) {
      await page.setViewportSize(screen);
      await playground.frames(3);
      const found = await findUnreadableTexts(page);
      expect(
        kinds.flatMap((kind) => found[kind]),
        `${place} at ${screen.width} px`,
      ).toEqual([]);
    }
  };
  await playground.open('#v=1&p=leader-in-minority&at=119.511');
  for (const name of TABS) {
    await playground.show(name);
    await expect(playground.view(name)).not.toBeEmpty();
    await look(name);
  }
  await playground.openLabTests();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toBeVisible();
  await look('MIT’s lab tests');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog').locator('.sign').first()).toBeVisible();
  await look('Help');
  await playground.open('#v=1&p=word-count&tab=mapreduce');
  await expect(page.locator('.job-data')).toBeVisible();
  await look('MapReduce', ['small']);
});

test('the end of a short log stays in sight beside long ones', async ({ playground }) => {
  const text = 'raft 1\nnodes 3  clerks 1\nawait applied 1 on 3\ncrash n3\nworkload\nwait 2000\n';
  await playground.open(momentUntil(text, 'n1.commitIndex >= 12').link);
  const row = playground.page.locator('.log-row');
  await expect(row.nth(2).locator('.entry')).toHaveAccessibleName(/^index 1,/);
  for (const i of [0, 2]) await expect(row.nth(i).locator('.entry').last()).toBeInViewport({ ratio: 1 });
});

test('what is presented can be read from the last row', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const link of ['#v=1&p=terms&stop=3', '#v=1&p=one-server&stop=4', '#v=1&p=leader-in-minority&at=119.511']) {
    await page.goto('about:blank');
    await playground.open(link);
    await page.keyboard.press('Shift+F');
    await expect(page.getByRole('banner')).toHaveCount(0);
    await expect(page.locator('.lesson-text')).toBeInViewport({ ratio: 0.99 });
    await playground.frames(5);
    expect(await findUnreadableTexts(page, 24), link).toEqual({ small: [], cut: [] });
    await page.keyboard.press('Shift+F');
    await expect(page.getByRole('banner')).toBeVisible();
  }
});

test('what can be read or pressed stays where it is while the run goes on', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=leader-in-minority&tab=events');
  const places = () =>
    page.evaluate(() =>
      ['.caption h2', '.tool', '.transport button', '.rules-state', '.events-head', '.view-row'].map((name) => {
        const found = document.querySelector(name)?.getBoundingClientRect();
        return `${name} ${found?.x} ${found?.y}`;
      }),
    );
  await expect(page.locator('.events-head')).toBeVisible();
  const first = await places();
  for (let i = 0; i < 12; i++) {
    const step = await playground.step();
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(() => playground.step()).not.toBe(step);
    expect(await places()).toEqual(first);
  }
});

test('a snapshot stays in sight', { tag: '@phone-only' }, async ({ playground }) => {
  await playground.open('#v=1&e=8&r=lXDm&p=snapshot-catch-up&at=321.2135&open=details');
  const snapshots = playground.page.getByRole('gridcell', { name: /^snapshot through 15/ });
  await expect(snapshots).toHaveCount(2);
  await expect(snapshots.first()).toBeInViewport();
});

test('a click on the arrow for “more below” scrolls down', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 570 });
  await playground.open(PINNED_WHY_LINKS.why);
  const causes = page.locator('.why-body');
  await expect(causes.getByRole('listitem').nth(2)).toBeAttached();
  await causes.evaluate((it) => it.scrollTo(0, 0));
  const { width = 0, height = 0 } = (await causes.boundingBox()) ?? {};
  await causes.click({ position: { x: width / 2, y: height - 6 } });
  await expect.poll(() => causes.evaluate((it) => it.scrollTop)).toBeGreaterThan(100);
});
