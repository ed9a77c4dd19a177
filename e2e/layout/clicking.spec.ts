// A visitor who clicks at random. After every click, no text may be covered or cut off, and no part of the page may have failed.
// `CLICKING_SEEDS=1..40 npx playwright test clicking` sends more of them.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { LESSONS } from '../../src/content/lessons/lessons.ts';
import { PRESETS } from '../../src/content/presets/presets.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { findOverlaps, findUnreadableTexts } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';
import { findStaleTexts, translatePage } from '../support/translator.ts';

const SEEDS = process.env.CLICKING_SEEDS ?? byBreadth({ sample: '1', full: '1..4' });
const [FIRST = 1, LAST = FIRST] = SEEDS.split('..').map(Number);

/** About as many as a person makes in a minute and a half. */
const CLICKS = 35;

const SIZES = [SCREENS.laptop, SCREENS.phone, SCREENS.monitor, SCREENS.phoneOnItsSide];

/** What would leave the page, need a file or the clipboard, or compute for minutes. */
const AVOIDED = /download|save|open a|file|copy|full screen|present|run all|search|find|^build$|^debug/i;

/** The middles of all that can be clicked and isn't covered, each with its name. */
function targets(page: Page): Promise<{ x: number; y: number; name: string }[]> {
  const kinds = 'button:enabled, summary, [role^=menuitem], [role=option], [role=gridcell], [data-node]';
  return page.locator(kinds).evaluateAll((all) =>
    all.flatMap((one) => {
      const box = one.getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      const name = one.getAttribute('aria-label') ?? one.textContent;
      return one.contains(document.elementFromPoint(x, y)) ? [{ x, y, name }] : [];
    }),
  );
}

/** Lets a click take effect, and then stops the run: what moves is looked at by other tests. */
async function settle(playground: Playground): Promise<void> {
  await playground.frames(10);
  await playground.transport('Pause').evaluateAll((all) => (all[0] as HTMLElement | undefined)?.click());
}

for (let seed = FIRST; seed <= LAST; seed++) {
  const pick = <T>(all: readonly T[], purpose: string, n = 0) => all[rand(seed, purpose, n) % all.length] as T;
  const screen = SIZES[seed % SIZES.length] as (typeof SIZES)[number];
  const { id } = seed % 5 === 0 ? pick(LESSONS, 'lesson') : pick(PRESETS, 'scenario');

  /** Calls `afterClick` with a description of the clicks so far. */
  async function clickAtRandom(playground: Playground, afterClick: (message: string) => Promise<void>): Promise<void> {
    const { page } = playground;
    await page.setViewportSize(screen);
    await playground.open(`#v=1&p=${id}`);
    const clicked: string[] = [];
    for (let n = 0; n < CLICKS; n++) {
      const offered = (await targets(page)).filter(({ name }) => !AVOIDED.test(name));
      if (offered.length === 0) await page.keyboard.press('Escape');
      else {
        const { x, y, name } = pick(offered, 'click', n);
        clicked.push(name);
        await page.mouse.click(x, y);
      }
      await page.mouse.move(0, 0);
      await settle(playground);
      await afterClick(`after ${clicked.join(' | ')}`);
    }
  }

  test(`random clicks in ${id} at ${screen.width} px (seed ${seed})`, async ({ playground, page }) => {
    const flaws = async () => [...(await findOverlaps(page)), ...(await findUnreadableTexts(page)).cut];
    await clickAtRandom(playground, (message) => expect.poll(flaws, { message, timeout: 5000 }).toEqual([]));
  });

  // A browser's translation doesn't depend on the screen, so half of the seeds are enough.
  if (seed % 4 > 1) continue;
  test(`random clicks in ${id}, translated by the browser (seed ${seed})`, async ({ playground, page }) => {
    await clickAtRandom(playground, async (message) => {
      expect([...playground.complaints, ...(await findStaleTexts(page))], message).toEqual([]);
      await translatePage(page, seed % 2 === 0);
    });
  });
}
