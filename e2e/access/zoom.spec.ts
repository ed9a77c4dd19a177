// Small or zoomed windows, forced colours, and pausing. It looks at a seeded sample of the content, or with ZOOM_ALL=1 at all of it.
import type { Locator, Page } from '@playwright/test';
import { CHAPTERS, LESSONS } from '../../src/content/lessons/lessons.ts';
import { chapterQuiz } from '../../src/content/lessons/quiz.ts';
import { QUESTIONS } from '../../src/content/questions/questions.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { expectCleanLayout } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const SMALL_PHONE = { width: 320, height: 568 };
const AT_400_PERCENT = { width: 320, height: 256 };
const AT_200_PERCENT = { width: 640, height: 360 };
const SIZES = [SMALL_PHONE, AT_400_PERCENT, AT_200_PERCENT];

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

function sample<T extends { id: string }>(all: readonly T[], count: number, ...always: string[]): readonly T[] {
  if (process.env.ZOOM_ALL) return all;
  const drawn = all.toSorted((a, b) => rand(1, a.id, 0) - rand(1, b.id, 0)).slice(0, count);
  return all.filter((one) => drawn.includes(one) || always.includes(one.id));
}

/** What can't be seen or used, even by scrolling. */
function findLost(page: Page, controls: string) {
  return page.evaluate((controls) => {
    const all = (selector: string) => [...document.querySelectorAll(selector)];
    const covered = all(controls).filter((control) => {
      if (!control.checkVisibility({ visibilityProperty: true })) return false;
      control.scrollIntoView({ block: 'center', inline: 'nearest' });
      const { x, y, width, height } = control.getBoundingClientRect();
      const isHit = (share: number) => control.contains(document.elementFromPoint(x + share * width, y + height / 2));
      return width < 23.5 || ![0.1, 0.5, 0.9].every(isHit);
    });
    const notes = all('.stage-with-notes > ul > li');
    const unsaid = all('.learn .ring-verdict')
      .filter(({ textContent }) => !textContent)
      .slice(notes.length);
    const tooWide = all('.page, .learn, .lesson-body, .dialog-body').filter(
      (box) => box.scrollWidth > box.clientWidth + 1,
    );
    return [...covered, ...unsaid, ...tooWide].map((one) => one.ariaLabel ?? one.getAttribute('class'));
  }, controls);
}

const entriesOf = (page: Page) =>
  page.locator('.board [data-entry]').evaluateAll((all) => all.map(({ dataset }) => dataset.entry));

async function expectWhole(
  { page, frames }: Playground,
  name: string,
  entries: readonly unknown[] = [],
  sizes = SIZES,
) {
  // The check of the layout skips what is scrolled out of sight.
  const setOverflow = (value: string) =>
    page.locator('body, .page, .learn').evaluateAll((all, value) => {
      for (const { style } of all) style.overflow = value;
    }, value);
  for (const size of sizes) {
    const message = `${name}, ${size.width}x${size.height}`;
    await page.setViewportSize(size);
    await frames(2);
    const lost = async () => {
      const shown = await entriesOf(page);
      const controls = '.lesson :is(.button, .lesson-choice, .lesson-dots button, input)';
      return [...(await findLost(page, controls)), ...entries.filter((entry) => !shown.includes(`${entry}`))];
    };
    await expect
      .configure({ soft: true })
      .poll(lost, { message, ...(process.env.ZOOM_ALL && { timeout: 2000 }) })
      .toEqual([]);
    await setOverflow('visible');
    await expectCleanLayout(page, message);
    await setOverflow('');
  }
}

const TESTS = CHAPTERS.filter(({ hasNoQuiz }) => !hasNoQuiz).map(({ id }) => ({
  id: `test-${id}`,
  text: chapterQuiz(id, 1),
}));

for (const { id, text } of [...sample(LESSONS, 2, 'newest-log', 'puzzle-vote-not-durable'), ...sample(TESTS, 1)]) {
  test(`questions and goals lose nothing in a small window: ${id}`, async ({ playground, page }) => {
    const kinds = text.match(/^(stop|question|goal|puzzle)\b/gm) ?? [];
    await playground.open(`#v=1&${id.startsWith('test-') ? `t=${encodeURIComponent(text)}` : `p=${id}`}&stop=1`);
    for (const [i, kind] of kinds.entries()) {
      if (kind === 'stop') continue;
      await page.setViewportSize(SCREENS.laptop);
      const dot = button(page, `Step ${i + 1} of ${kinds.length}`);
      await dot.click();
      await expect(dot).toHaveAttribute('aria-current');
      await expect(page.locator('.learn-logs:not(:has(table))')).toHaveCount(0);
      await expectWhole(playground, `${id} ${i + 1}`, kind === 'question' ? await entriesOf(page) : []);
    }
  });
}

test('an answer loses nothing in a small window', async ({ playground, page }) => {
  test.slow(Boolean(process.env.ZOOM_ALL));
  const clips = QUESTIONS.filter(({ clip }) => clip);
  for (const { id } of sample(clips, 3, 'split-brain', 'next-and-match')) {
    await page.goto(`./#v=1&q=${id}`);
    await page.locator(`[data-question="${id}"] .answer-picture :is(.ring, table)`).first().waitFor();
    await expectWhole(playground, id);
  }
});

test('an embedded lesson reflows below 480 px, and shrinks to fit from there', async ({ playground, page }) => {
  await page.goto('./?embed#v=1&p=choose-a-leader&stop=2');
  await expect(page.locator('.lesson-choice')).toHaveCount(5);
  await expectWhole(
    playground,
    'embedded',
    [],
    [SMALL_PHONE, AT_400_PERCENT, { width: 390, height: 580 }, { width: 479, height: 270 }],
  );
  await expect(page.locator('html')).toHaveCSS('font-size', '16px');
  await page.setViewportSize({ width: 480, height: 270 });
  await expect(page.locator('html')).toHaveCSS('font-size', '13px');
  await expect(page.locator('.lesson-forward')).toBeInViewport({ ratio: 1 });
});

test('wider text spacing leaves a decision’s words in their places', async ({ playground, page }) => {
  await playground.open('#v=1&p=newest-log&stop=4');
  const words = page.locator('.decision text').filter({ hasText: /\w \w/ });
  await expect(words.first()).toBeVisible();
  const widths = () => words.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().width));
  const before = await widths();
  await words.evaluateAll((all) => {
    for (const { style } of all) Object.assign(style, { letterSpacing: '0.12em', wordSpacing: '0.16em' });
  });
  for (const [i, width] of (await widths()).entries()) expect(width).toBeLessThan((before[i] ?? 0) + 2);
});

test('in a low window, a question’s servers, choices and button are in sight together', async ({
  playground,
  page,
}) => {
  await page.setViewportSize(AT_200_PERCENT);
  await playground.open('#v=1&p=choose-a-leader&stop=2');
  const parts = page.locator('[data-node], .lesson-choice, .lesson-forward');
  await expect(parts).toHaveCount(11);
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.9 });
});

test('folded entries open by a click, and by the arrow keys', async ({ playground, page }) => {
  const starts = Array.from({ length: 20 }, (_, i) => `start n1 v${i}`).join('\n');
  const lesson = `raft 1\nnodes 3  noop off\ntimeout n1\nawait leader n1\n${starts}\nabout log of n1\nstop One.\nabout log of n1\nstop Two.\n`;
  const first = page.locator('[data-entry="n1@1"]');
  await page.setViewportSize(SMALL_PHONE);
  await playground.open(`#v=1&t=${encodeURIComponent(lesson)}&stop=1`);
  await page.getByRole('button', { name: 'Show entries 1 to' }).click();
  await expect(page.locator('[data-entry^="n1@"]')).toHaveCount(20);
  await button(page, 'Continue').click();
  await expect(first).toHaveCount(0);
  await page.keyboard.press('Tab'); // after a click, the arrow keys belong to the lesson
  await page.locator('[data-entry="n1@20"]').focus();
  for (let i = 0; i < 19; i++) await page.keyboard.press('ArrowLeft');
  await expect(first).toBeFocused();
  await expect(first).toBeInViewport();
});

test('Play’s controls can be reached in a window that is zoomed to 200 or 400 %', async ({ playground, page }) => {
  await playground.open('#v=1&t=raft+1%0Aseed+7&at=0.0');
  for (const size of [AT_400_PERCENT, AT_200_PERCENT]) {
    await page.setViewportSize(size);
    await playground.frames(5);
    for (const view of ['Logs', 'Messages', 'Script']) {
      await playground.show(view);
      const controls = '.page :is(.button:not(.pane-size), .field), .log-store > button';
      await expect.poll(() => findLost(page, controls), { message: `${view} at ${size.width} px` }).toEqual([]);
    }
    await button(page, 'Share this moment').click();
    await page.getByRole('textbox', { name: 'What should they notice?' }).fill('Look at n4.');
    await expect.poll(() => findLost(page, 'dialog :is(.button, .field)')).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

test('the first screen can be paused, and its goal still works', async ({ playground, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('');
  await button(page, 'Pause').press('Enter');
  const pausedAt = await playground.standsStill();
  await expect(button(page, 'Keep playing')).toBeFocused();
  await page.keyboard.press('Enter');
  await playground.pastTick(pausedAt + 5);
  await button(page, 'Pause').click();
  await playground.inRole('leader').click();
  await expect(page.locator('[aria-current=step]')).toHaveAccessibleName(/^Step 2 /);
});

test('an answer can be played again and paused', async ({ playground, page }) => {
  await page.goto('./#v=1&q=split-brain');
  const slider = page.getByRole('slider');
  // The page itself presses Pause, so that a slow test can't miss the clip.
  await button(page, 'Watch from the start').evaluate(async (toggle: HTMLElement) => {
    toggle.click();
    while (toggle.ariaLabel !== 'Pause') await new Promise(requestAnimationFrame);
    toggle.click();
  });
  await expect(button(page, 'Keep playing')).toBeVisible();
  const pausedAt = await slider.inputValue();
  await playground.frames(20);
  expect(await slider.inputValue()).toBe(pausedAt);
});

/** Whether an element and the few px around it look different without this attribute. */
async function showsState(target: Locator, attribute: string) {
  const { x, y, width, height } = (await target.boundingBox())!;
  const shot = () => target.page().screenshot({ clip: { x, y, width, height: height + 8 } });
  const before = await shot();
  await target.evaluate((element, name) => element.removeAttribute(name), attribute);
  return !before.equals(await shot());
}

for (const colorScheme of ['light', 'dark'] as const) {
  test(`states are visible in forced colours: ${colorScheme}`, async ({ playground, page }) => {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await playground.open('#v=1&p=newest-log&stop=3');
    await expect(button(page, 'Yes')).toBeVisible();
    await expect(page.locator('[aria-current=step]')).toHaveAccessibleName(/^Step 3 /);
    expect(await showsState(page.locator('[aria-current=step]'), 'aria-current')).toBe(true);
    expect(await showsState(page.locator('.area[aria-current]'), 'aria-current')).toBe(true);
    expect(await showsState(page.getByRole('slider'), 'style')).toBe(true);
    await playground.area('Play');
    expect(await showsState(page.getByRole('tab', { selected: true }), 'aria-selected')).toBe(true);
    await playground.tool('Write').click();
    expect(await showsState(playground.story.locator('[aria-current=step]'), 'aria-current')).toBe(true);
  });
}
