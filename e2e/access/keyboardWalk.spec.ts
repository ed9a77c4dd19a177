// A visitor who presses keys at random. After every key, something that is shown has the focus. That must hold at any speed of the
// machine, although the walk's course depends on it. `WALK_SEEDS=1..10 npx playwright test keyboardWalk` sends more visitors.
import type { Page } from '@playwright/test';
import { rand } from '../../src/engine/base/rand.ts';
import { expect, test } from '../support/fixtures.ts';

const [FIRST = 1, LAST = FIRST] = (process.env.WALK_SEEDS ?? '1').split('..').map(Number);

const ACTIONS = 25;

const STORES = `#v=1&t=${encodeURIComponent('raft 1\nnodes 3\ntimeout n1\nawait leader n1\ncall c1 put x 1\n+200 snapshot n1\ncall c1 put y 2\n')}&at=40.250`;

const STARTS = {
  'the first screen': '',
  'a lesson': '#v=1&p=choose-a-leader&stop=2',
  'a test': '',
  'a puzzle': '#v=1&p=puzzle-no-log-check&stop=2',
  'an answer': '#v=1&q=split-brain',
  'the stores': STORES,
  'the script': `${STORES}&tab=scenario`,
  'the events': `${STORES}&tab=events`,
  'the messages': `${STORES}&tab=messages`,
  Build: '?area=build',
  Debug: '?area=debug',
};

const KEYS = 'Enter Enter Enter Enter Enter Space Space Escape ArrowDown ArrowRight ArrowLeft End x w'.split(' ');

/** What would leave the page, need a file or the clipboard, compute for minutes, or change these names. */
const AVOIDED =
  /^A |download|save|open a|file|folder|copy|print|video|full screen|present|run all|find|measure|language|中文/i;

/** The name of what has the focus two frames from now, or null if nothing that is shown has it. */
function focusedName(page: Page): Promise<string | null> {
  return page.evaluate(async () => {
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    const one = document.activeElement;
    if (!one || one.matches('body, :disabled, [inert] *') || !one.checkVisibility()) return null;
    return `${one.tagName} ${(one.ariaLabel ?? one.textContent).slice(0, 40)}`;
  });
}

/** Tab rightly leaves the page at its ends. This goes on until it's back. */
async function tab(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  for (let i = 0; i < 2 && (await page.evaluate(() => document.activeElement === document.body)); i++)
    await page.keyboard.press(key);
}

/** Stands in for many presses of Tab, which would spend most of the walk in the top bar. */
async function jumpToControl(page: Page, random: number): Promise<void> {
  await page.evaluate((n) => {
    const layer = [...document.querySelectorAll('dialog, .palette, [role=menu]')].findLast((one) =>
      one.checkVisibility(),
    );
    const stops = [...(layer ?? document).querySelectorAll<HTMLElement>('*')].filter(
      (one) =>
        (one.tabIndex >= 0 || one.matches('[role^=menuitem]')) &&
        one.checkVisibility() &&
        !one.matches(':disabled, [inert] *, .area, [data-focus-trap]'),
    );
    stops[n % stops.length]?.focus();
  }, random);
}

for (let seed = FIRST; seed <= LAST; seed++) {
  for (const [start, link] of Object.entries(STARTS)) {
    test(`random keys never lose the focus, from ${start} (seed ${seed})`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion: seed % 2 === 1 ? 'reduce' : 'no-preference' });
      if (seed % 3 === 0) await page.setViewportSize({ width: 390, height: 664 });
      if (start === 'a test')
        await page.addInitScript(() => localStorage.setItem('raft-playground.lessons', '{"lesson":"quiz-elections"}'));
      await page.goto(`./${link}`);
      await expect(page.locator('main button:visible').first()).toBeVisible();
      const done: string[] = [];
      async function expectFocus(): Promise<string> {
        let name: string | null = null;
        const message = `after ${done.join(' | ')}`;
        await expect.poll(async () => (name = await focusedName(page)), { message, timeout: 5000 }).not.toBeNull();
        return name ?? '';
      }
      await page.locator('main button:visible:enabled').last().focus();
      for (let n = 0; n < ACTIONS; n++) {
        const draw = (purpose: string, count: number) => rand(seed, `${start} ${purpose}`, n) % count;
        const move = draw('move', 6);
        if (move === 0) await tab(page, draw('way', 2) === 0 ? 'Tab' : 'Shift+Tab');
        if (move > 2) await jumpToControl(page, draw('control', 10_000));
        const name = await expectFocus();
        const key = AVOIDED.test(name) ? 'Escape' : String(KEYS[draw('key', KEYS.length)]);
        done.push(`${key} on ${name}`);
        await page.keyboard.press(key);
        await expectFocus();
      }
    });
  }
}
