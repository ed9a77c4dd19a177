// A lesson's tasks with motion on: each leads on, whatever the reader does meanwhile, and nothing opens unasked.
// `READER_SEEDS=1..20 npx playwright test learn/tasks` sends more readers.
import type { Locator } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { expectStop, FIRST_STOPS, firstLessonAt, goalWith } from '../support/firstLesson.ts';
import { expect, test } from '../support/fixtures.ts';

const SEEDS = process.env.READER_SEEDS ?? byBreadth({ sample: '1', full: '1..2' });
const [FIRST = 1, LAST = FIRST] = SEEDS.split('..').map(Number);
const inWords = { useInnerText: true };
const UNASKED = '[role=menu], .term-meaning, .notice, .lesson-hints li, .lesson-left';

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'no-preference' }));

for (let seed = FIRST; seed <= LAST; seed++) {
  test(`a restless reader finishes the first lesson without a hint (seed ${seed})`, async ({ playground, page }) => {
    test.slow();
    let draws = 0;
    const below = (limit: number) => rand(seed, 'reader', draws++) % limit;
    const forward = page.locator('.lesson-forward');
    const label = page.locator('.lesson-kind');
    const dawdle = () => playground.frames(1 + below(30));
    const press = (target: Locator) => target.click({ clickCount: 1 + below(2), force: true });
    const seenStops = () => page.locator('.lesson-dots .seen').count();
    async function reload() {
      const seen = await seenStops();
      await page.reload();
      await page.locator('#poster').waitFor({ state: 'detached' });
      await expect(forward).toBeVisible();
      await expect.poll(seenStops).toBeGreaterThanOrEqual(seen);
      await playground.frames(30);
    }
    /** Reloads or pauses now and then. Returns once the picture stands still. */
    async function interrupt() {
      await dawdle();
      await expect(page.locator(UNASKED)).toHaveCount(0);
      const choice = below(4);
      if (choice === 0) await reload();
      // The button may go at any moment, so it's found and pressed at once.
      if (choice === 1) await page.evaluate(() => document.querySelector<HTMLElement>('.lesson-pause')?.click());
      await expect(forward).not.toHaveText('Skip', { timeout: 60_000 });
      await playground.standsStill();
    }
    /** Presses Continue if an interruption has left the lesson on its way. */
    async function arriveAt(stop: number) {
      if ((await seenStops()) < stop) {
        await expect(forward).toHaveText('Continue');
        await press(forward);
      }
      await expectStop(page, stop);
    }

    await playground.open(`${firstLessonAt(1)}&speed=0.1`);
    for (const [i, stop] of FIRST_STOPS.entries()) {
      await test.step(`stop ${i + 1}`, async () => {
        await expect(page.locator('.lesson-text')).toHaveText(stop.text, inWords);
        await dawdle();
        if (stop.do === 'goal') {
          const solution = JSON.stringify(stop.solution);
          const role = /restart/.test(solution) ? 'crashed' : /followers/.test(solution) ? 'follower' : 'leader';
          const targets = stop.button ? page.locator('.lesson-action') : playground.inRole(role);
          for (let tries = below(3) === 0 ? 2 : 1; tries > 0; tries--) {
            await expect(label).toHaveText('Your turn');
            await expect(targets.first()).toBeVisible();
            await press(targets.nth(below(await targets.count())));
            await expect(page.locator('.lesson-text')).toHaveText(String(FIRST_STOPS[i + 1]?.text), inWords);
            await interrupt();
            if (tries === 1) break;
            await press(page.locator('.lesson-back'));
            await playground.standsStill();
          }
          return arriveAt(i + 2);
        }
        const choices = page.locator('.lesson-choice:enabled');
        while (stop.do === 'question' && (await choices.count()) > 0) {
          await press(choices.nth(below(stop.choices.length)));
          await interrupt();
        }
        await press(forward);
        if (i + 1 === FIRST_STOPS.length) return;
        await interrupt();
        await arriveAt(i + 2);
      });
    }
    await expect(page.getByRole('button', { name: 'Go on in Play' })).toBeVisible();
  });
}

test('a move plays on after a reload, and Back then leads to the task', async ({ playground, page }) => {
  const goal = goalWith('restart');
  await playground.open(`${firstLessonAt(goal)}&speed=0.002`);
  await expectStop(page, goal);
  await playground.inRole('crashed').dblclick();
  await expect(page.locator('.lesson-kind')).toHaveText('Coming up');
  await page.reload();
  await expect(page.locator('.lesson-text')).toHaveText(String(FIRST_STOPS[goal]?.text), inWords);
  await page.getByRole('button', { name: 'Skip' }).click();
  await expectStop(page, goal + 1);
  await page.locator('.lesson-back').click();
  await expect(page.locator('.lesson-kind')).toHaveText('Your turn');
  await playground.inRole('leader').click();
  await expect(page.locator('.lesson-hints li')).toHaveCount(1);
  await expect(page.getByRole('menu')).toHaveCount(0);
});

test('a click on the marked client does its task', { tag: '@phone-first' }, async ({ playground, page }) => {
  const goal = goalWith('call c1');
  await playground.open(firstLessonAt(goal));
  await expectStop(page, goal);
  await playground.node('c1').dblclick();
  await expectStop(page, goal + 1);
  await expect(page.locator(UNASKED)).toHaveCount(0);
});

test('a goal of homework counts, whether its motion is watched or skipped', async ({ playground, page }) => {
  const goal = (id: string, until: number) =>
    `goal Crash ${id}. {\nreach now > ${until}\nsolve crash ${id}\n}\nwait 5\nstop So.`;
  const lesson = `raft 1\ntimeout n1\nstop Look.\n${goal('n2', 5)}\n${goal('n3', 1000)}\nend`;
  await playground.open(`#v=1&t=${encodeURIComponent(lesson)}&stop=2`);
  await expectStop(page, 2);
  await playground.node('n2').click({ force: true });
  await expectStop(page, 3);
  await page.locator('.lesson-forward').click();
  await expectStop(page, 4);
  await playground.node('n3').click({ force: true });
  await page.getByRole('button', { name: 'Skip' }).click();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.locator('.lesson')).toContainText('2 of 2');
});

test('a definition opens only under a mouse that moves', async ({ playground, page }) => {
  await playground.open(
    `#v=1&t=${encodeURIComponent('raft 1\nstop A majority.\nstop A majority, again.\nend')}&stop=1`,
  );
  const word = page.locator('.term-word');
  await word.hover();
  await expect(page.locator(UNASKED)).toHaveCount(1);
  await page.keyboard.press('PageDown');
  await expectStop(page, 2);
  await playground.frames(30);
  await expect(page.locator(UNASKED)).toHaveCount(0);
  await word.hover({ position: { x: 5, y: 10 } });
  await expect(page.locator(UNASKED)).toHaveCount(1);
});
