// A lecture: with a remote control, in a deck of reveal.js, and on paper.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { LESSONS } from '../../src/content/lessons/lessons.ts';
import { decodeLink } from '../../src/links/link.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE } from '../../src/scenario/forStudents.ts';
import { LECTURE } from '../../src/ui/lessons/lecture.fixture.ts';
import { isAboutMouse } from '../../src/ui/lessons/mouseHints.ts';
import { expect, offeredLink, playgroundOn, rewrite, test } from '../support/fixtures.ts';
import { SCREENS as SIZES } from '../support/screens.ts';

const linkTo = (text: string, stop = 1): string => `#v=1&stop=${stop}&t=${encodeURIComponent(text)}`;

/** What the hall reads after each press of PageDown. */
const SCREENS = [
  'The timer of n1',
  'How many votes',
  'Any two sets',
  'n1 leads, and all',
  'Figure 8 (a)',
  'Can n5 win',
  'no newer log',
  'Figure 8 (b)',
  'Figure 8 (c)',
  'Is b committed',
  'counts copies only',
  'Crash n1',
  'Click n1',
  'Done!',
  'Figure 8 (d)',
];

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('a remote control goes through the link for the lecture, forward and back', async ({ playground, page }) => {
  await playground.open(linkTo(LECTURE));
  await page.getByRole('button', { name: /^Share/ }).click();
  await page.getByRole('radio', { name: 'Link for the lecture' }).check();
  const link = await offeredLink(page);
  await page.goto('about:blank');
  await page.goto(link);
  const body = page.locator('.lesson-body');
  await expect(body).toContainText('Five servers');
  for (const text of SCREENS) {
    await expect(body).not.toContainText(text);
    await page.keyboard.press('PageDown');
    await expect(body).toContainText(text);
    await expect(body).not.toContainText(/Given? up/);
  }
  await page.getByRole('slider').focus();
  for (const text of ['Crash n1', 'Is b committed', 'Figure 8 (c)']) {
    await page.keyboard.press('PageUp');
    await expect(body).toContainText(text);
  }

  await test.step('its blank button blanks the screen, and the next key only brings it back', async () => {
    const blank = page.getByRole('dialog', { name: 'Blank screen' });
    await page.keyboard.press('PageDown');
    await expect(body).toContainText('Is b committed');
    const step = await playground.step();
    async function blankAndReturn(key: string, next: string): Promise<void> {
      await page.keyboard.press(key);
      expect(await blank.boundingBox({ timeout: 5000 })).toEqual({ x: 0, y: 0, ...page.viewportSize() });
      await page.keyboard.press(next);
      await expect(blank).toHaveCount(0);
    }
    await blankAndReturn('.', 'PageDown');
    await blankAndReturn('b', 'b');
    await playground.presentInWindow();
    await blankAndReturn('b', 'ArrowRight');
    await blankAndReturn('.', 'Space');
    await playground.frames(10);
    expect(await playground.step()).toBe(step);
    await page.keyboard.press('PageDown');
    await expect(body).toContainText('counts copies only');
  });

  await test.step('its end gives no score for questions that nobody answered', async () => {
    await expect(async () => {
      await page.keyboard.press('PageDown');
      await expect(body).toContainText('The end', { timeout: 500 });
    }).toPass();
    await expect(body).not.toContainText('Questions:');
    await expect(body.getByLabel('Not right')).toHaveCount(0);
  });
});

test('a presentation skips a chapter’s test, and can go back a lesson', async ({ playground, page }) => {
  await playground.open('#v=1&p=log-and-commit&stop=1');
  await page.keyboard.press('Shift+F');
  await expect(page.locator('html')).toHaveAttribute('data-presenting');
  const title = page.locator('.lesson-title');
  const first = await title.innerText();
  await page.keyboard.press('PageUp');
  await playground.atStep(0);
  await page.keyboard.press('PageUp');
  await expect(title).toHaveText('When nobody wins');
  await expect(page.locator('.lesson-forward')).toContainText('Next');
  await page.keyboard.press('PageDown');
  await expect(title).toHaveText(first);
});

// The projector has the least room, so it gets every goal.
for (const [size, goals, every] of [
  ['projector', 'each goal', 1],
  ['monitor', 'every third goal', 3],
] as const) {
  test(`${goals} stays beside its hints on a ${size}`, async ({ playground, page }) => {
    await page.setViewportSize(SIZES[size]);
    await playground.open('#v=1&p=terms&stop=1');
    await page.keyboard.press('Shift+F');
    let count = 0;
    for (const { id, title, text } of LESSONS) {
      for (const [i, stop] of text
        .split(/^(?=(?:stop|question|goal) )/m)
        .slice(1)
        .entries()) {
        const hints = stop.match(/^ *hint .*/gm)?.filter((hint) => !isAboutMouse(hint)) ?? [];
        if (hints.length === 0 || count++ % every !== 0) continue;
        await page.evaluate((hash) => location.assign(hash), `#v=1&p=${id}&stop=${i + 1}`);
        await expect(page.locator('.lesson-title')).toHaveText(title);
        await expect(page.locator('.lesson-dots button').nth(i)).toHaveAttribute('aria-current');
        await expect(page.locator('html')).toHaveAttribute('data-presenting');
        for (const shown of hints.keys()) {
          await page.keyboard.press('PageDown');
          await expect.soft(page.locator('.lesson-hints li').nth(shown), id).toBeInViewport({ ratio: 0.99 });
          await expect.soft(page.locator('.lesson-text'), id).toBeInViewport({ ratio: 0.99 });
        }
      }
    }
  });
}

test('the dots of a long lesson stay in one row beside large logs', async ({ playground, page }) => {
  await page.setViewportSize(SIZES.projector);
  await playground.open('#v=1&p=old-entries&stop=2');
  await page.keyboard.press('Shift+F');
  await expect(page.locator('[data-presenting] .learn-logs.alone')).toBeVisible();
  const rows = (dots: Element[]): number => new Set(dots.map((dot) => dot.getBoundingClientRect().top)).size;
  await expect.poll(() => page.locator('.lesson-dots li').evaluateAll(rows)).toBe(1);
});

/** Opens a deck as the manual describes it, with this link on its second slide. */
async function openDeck(page: Page, baseURL: string | undefined, link: string): Promise<void> {
  const [, snippet = ''] =
    /## In reveal\.js.*?```html\n(.*?)```/s.exec(readFileSync('docs/teach/embed.md', 'utf8')) ?? [];
  const home = new URL('./', baseURL).href;
  await page.route('**/reveal/*', (route) =>
    route.fulfill({ path: `node_modules/reveal.js/dist/${route.request().url().split('/').at(-1)}` }),
  );
  await page.goto('./embed.html');
  await page.setContent(`<!doctype html><link rel="stylesheet" href="reveal/reveal.css">
    <div class="reveal"><div class="slides"><section>Before</section>
    <section><iframe src="${home}?embed${link}" width="800" height="580"></iframe></section>
    <section>After</section><section>Last</section></div></div><script src="reveal/reveal.js"></script>
    <script>addEventListener('message', ({ data }) => { if (data.raft === 'deck') document.title = 'joined'; })</script>
    ${snippet.replace('https://example.org/raft/', home)}`);
  await expect(page).toHaveTitle('joined');
}

for (const reducedMotion of ['reduce', 'no-preference'] as const) {
  test(`an answer waits for its slide, and the keys go through its stops (${reducedMotion})`, async ({
    page,
    baseURL,
  }) => {
    await page.emulateMedia({ reducedMotion });
    await openDeck(page, baseURL, '#v=1&q=split-brain');
    const frame = page.frameLocator('iframe');
    const slide = page.locator('section.present');
    await expect(frame.locator('.stage')).toBeAttached();
    await page.keyboard.press('PageDown');
    await expect(frame.locator('.stage')).toBeVisible();
    await expect(frame.getByRole('slider')).toHaveValue('0');
    for (const stop of ['1', '2']) {
      await page.keyboard.press('PageDown');
      await expect(frame.locator('.answer-line')).toHaveAttribute('data-stop', stop, { timeout: 30_000 });
    }
    await page.keyboard.press('PageDown');
    await expect(slide).toHaveText('After');
    await page.keyboard.press('PageUp');
    await page.keyboard.press('PageUp');
    await expect(frame.locator('.answer-line')).toHaveAttribute('data-stop', '1');
    await page.keyboard.press('PageUp');
    await expect(frame.getByRole('slider')).toHaveValue('0');
    await page.keyboard.press('PageUp');
    await expect(slide).toHaveText('Before');
  });
}

test('a slide stands still while the deck is blank', async ({ page, baseURL }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openDeck(page, baseURL, '#v=1&q=split-brain');
  const frame = page.frameLocator('iframe');
  const position = () => frame.locator('input[type=range]').inputValue();
  await expect(frame.locator('.stage')).toBeAttached();
  await page.keyboard.press('PageDown');
  await page.evaluate(() => frames[0]?.postMessage({ raft: 'play' }, '*'));
  await expect.poll(position).not.toBe('0');
  await page.keyboard.press('.');
  let held = '';
  await expect(async () => {
    held = await position();
    await playgroundOn(page).frames(60);
    expect(await position()).toBe(held);
  }).toPass();
  await page.keyboard.press('.');
  await expect.poll(position).not.toBe(held);
});

test('the keys of reveal.js go through the lesson and on, also after a click into it', async ({ page, baseURL }) => {
  await openDeck(page, baseURL, linkTo(LECTURE + FOR_LECTURE_LINE));
  const slide = page.locator('section.present');
  const body = page.frameLocator('iframe').locator('.lesson-body');
  await page.keyboard.press('PageDown');
  await expect(body).toContainText('Five servers');
  await page.keyboard.press('PageUp');
  await expect(slide).toHaveText('Before');
  await page.keyboard.press('PageDown');
  for (const [i, text] of SCREENS.entries()) {
    if (i === 4) await page.frameLocator('iframe').locator('.lesson-title').click();
    await page.keyboard.press(i % 2 ? 'PageDown' : 'ArrowRight');
    await expect(body).toContainText(text);
  }
  for (const text of ['After', 'Last']) {
    await page.keyboard.press('ArrowRight');
    await expect(slide).toHaveText(text);
  }
});

/** Returns the width and height of each printed page, in points. */
async function printedPages(page: Page): Promise<readonly (readonly number[])[]> {
  await expect(page.locator('.paper.ready')).toBeAttached({ timeout: 30_000 });
  const pdf = await page.pdf({ preferCSSPageSize: true, path: test.info().outputPath('printed.pdf') });
  return [...pdf.toString('latin1').matchAll(/\/MediaBox \[0 0 (\S+) (\S+)\]/g)].map((box) => box.slice(1).map(Number));
}

test('Ctrl+P in the editor prints every stop, and then the answers', async ({ playground, page }) => {
  await playground.open('#v=1&p=terms&stop=1');
  await playground.menu(/Write a lesson/);
  await rewrite(page.getByRole('textbox', { name: 'Lesson text' }), LECTURE);
  await expect(page.locator('.lesson-title')).toHaveText('Elections and Figure 8');
  await expect(page.locator('.lesson-body')).toContainText('Figure 8 (d)');
  await page.keyboard.press('ControlOrMeta+p');
  expect(await printedPages(page)).toHaveLength(6);
  // The tests prefer dark pages, but paper needs dark ink.
  await expect(page.locator('.paper')).toHaveCSS('color', 'rgb(26, 28, 32)');
  await expect(page.locator('.paper section img')).toHaveCount(14);
  await expect(page.locator('.paper h2 ~ section')).toContainText([
    'Any two sets',
    'no newer log',
    'counts copies only',
  ]);
});

test('homework prints up to its open question, with the link for students', async ({ playground, page }) => {
  await playground.open(linkTo(LECTURE + FOR_STUDENTS_LINE));
  await page.keyboard.press('ControlOrMeta+p');
  await printedPages(page);
  await expect(page.locator('.paper section')).toHaveCount(3);
  await expect(page.locator('.paper')).not.toContainText('Any two sets');
  const printed = decodeLink((await page.locator('.paper a').getAttribute('href')) ?? '');
  expect(printed.ok && printed.link.text).toContain(FOR_STUDENTS_LINE);
});

test('a print from the browser’s menu says how to get the handout', async ({ playground, page }) => {
  await playground.open('#v=1&p=terms&stop=1');
  const hint = page.getByText(/^Print a handout: (Ctrl |⌘)P$/);
  await expect(hint).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(hint).toBeInViewport({ ratio: 1 });
});

test('a Chinese handout links to the Chinese lesson', async ({ playground, page }) => {
  await playground.open('#v=1&p=terms&stop=1&lang=zh');
  await page.keyboard.press('ControlOrMeta+p');
  await expect(page.locator('.paper.ready a')).toHaveAttribute('href', /\?lang=zh-Hans#v=1&.*p=terms/, {
    timeout: 30_000,
  });
});

test('a saved picture has the logs of the screen, and slides have a page for each stop and answer', async ({
  playground,
  page,
}) => {
  await playground.open(linkTo(LECTURE + FOR_LECTURE_LINE, 8));
  await expect(page.locator('.lesson-body')).toContainText('Figure 8 (c)');
  const onScreen = await page.locator('.board tbody th').allTextContents();
  await page.getByRole('button', { name: /^Share/ }).click();
  await page.getByText('Picture or video').click();
  await expect(page.locator('.slide .alone tbody th')).toHaveText(onScreen);
  await expect(page.locator('.slide .stage')).toHaveCount(0);
  await page.getByText('Print or PDF').click();
  await page.getByRole('button', { name: 'Slides' }).click();
  expect(await printedPages(page)).toEqual(Array(14).fill([960, 540]));
});
