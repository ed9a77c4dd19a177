// A saved picture shows what its preview shows, in a browser and in a program that draws SVG by itself. Videos, handouts and slides
// are made of the same SVG.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { hasRsvg } from '../../scripts/setup.mjs';
import { expect, test } from '../support/fixtures.ts';
import { differWithin, type Rectangle, worstDifference } from '../support/pictureDifference.ts';

const SLIDE = { width: 1280, height: 720 };

// A screenshot then has the size of the PNG.
test.use({ viewport: SLIDE, deviceScaleFactor: 2, colorScheme: 'light' });

// A saved picture names Courier New for drawing programs, and hides it from browsers. That doesn't hide a clone of it,
// from which the PNG would take a narrower "→" than the Chinese preview has. So this browser gets no such font.
const FONTCONFIG_FILE = join(import.meta.dirname, '../support/withoutCourierClones.conf');
test.use({
  launchOptions: [
    ({ launchOptions }, use) => use({ ...launchOptions, env: { ...process.env, FONTCONFIG_FILE } }),
    { scope: 'worker' },
  ],
});

const LONG_NOTE = `raft 1
title ${'A title that goes on and on. '.repeat(4)}${'标题很长'.repeat(10)}
nodes 3
timeout n1
await leader n1
call c1 put x "a != b"
await applied 2 on 3
by hand
@100 note ${'Donaudampfschifffahrt'.repeat(6)}`;

/** Together, these have every kind of mark. */
const MOMENTS: readonly { marks: string; link: string; isDark?: boolean; isChinese?: boolean }[] = [
  { marks: 'replaced entries', link: 'p=log-repair&stop=10' },
  { marks: 'a partition between logs, and their pale ground', link: 'p=log-repair&stop=3', isDark: true },
  { marks: 'a card between logs', link: 'p=log-repair&stop=6', isChinese: true },
  { marks: 'a refused request', link: 'p=moving-a-shard&stop=5' },
  { marks: 'a crashed server’s struck-out name', link: 'p=shards&stop=8', isDark: true, isChinese: true },
  { marks: 'snapshots', link: 'p=snapshots&stop=4' },
  { marks: 'a frame around rows', link: 'p=two-sides&stop=8' },
  { marks: 'disks, and data that is behind', link: 'p=on-disk&stop=5', isDark: true },
  { marks: 'a lease, lost messages and a question', link: 'p=leases&stop=2' },
  { marks: 'a job’s outlined files', link: 'p=map-and-reduce&stop=3' },
  { marks: 'Play’s timers and verdicts', link: 'p=figure-8&at=145.660' },
  { marks: 'a word that wraps, and a title that is cut', link: `at=26.100&t=${encodeURIComponent(LONG_NOTE)}` },
  { marks: 'causes', link: 'p=figure-8&at=145.660&sel=why145.0' },
  { marks: 'a chart', link: 'chart=measure-reads&runs=2' },
];

const MAX_STRAY_PIXELS = 4;
const TOLERANCE = { reach: 3, color: 24 };

async function save(page: Page, name: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFileSync(await download.path());
}

async function openPreview(page: Page, link: string, isChinese = false): Promise<void> {
  await page.goto(`./?lang=${isChinese ? 'zh' : 'en'}#v=1&${link}`);
  await page.waitForFunction(() => history.state !== null);
  await expect(page.locator('[aria-busy=true]')).toHaveCount(0);
  await page.getByRole('button', { name: /^(Share|分享)/ }).click();
  if (!link.startsWith('chart')) await page.locator('.share-text > summary').first().click();
  await expect(page.locator('.slide :is(svg, table)').first()).toBeAttached();
  await expect(page.locator('.slide-loading')).toHaveCount(0);
  await page.waitForLoadState('networkidle');
}

/** Enlarges the preview to the whole window, and takes a screenshot. */
async function shootPreview(page: Page): Promise<Buffer> {
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('dialog .slide-room { position: fixed; inset: 0; z-index: 9; margin: 0; border-radius: 0 }');
    document.adoptedStyleSheets = [sheet];
  });
  await expect.poll(async () => Math.round((await page.locator('.slide').boundingBox())!.width)).toBe(SLIDE.width);
  return page.screenshot();
}

/** Returns each text of the file, with the place where a browser draws it in the PNG. */
async function findTexts(reader: Page, svg: string): Promise<(Rectangle & { readonly text: string })[]> {
  await reader.setContent(`<body style="margin: 0; zoom: 2">${svg}</body>`);
  return reader.evaluate(async () => {
    await document.fonts.ready;
    return [...document.querySelectorAll('text')].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x, y, width, height, text: element.textContent };
    });
  });
}

const drawWithRsvg = (svg: string): Buffer =>
  execFileSync('rsvg-convert', ['--zoom=2'], { input: svg, maxBuffer: 50_000_000 });

/** A text in another font may be a little higher and wider. */
const withMargin = ({ x, y, width, height }: Rectangle): Rectangle => {
  const margin = height / 4;
  return { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
};

for (const { marks, link, isDark, isChinese } of MOMENTS)
  test(`a saved picture has ${marks}`, async ({ playground: { page } }) => {
    await page.emulateMedia({ colorScheme: isDark ? 'dark' : 'light' });
    await openPreview(page, link, isChinese);
    const png = await save(page, 'PNG');
    const svg = (await save(page, 'SVG')).toString();
    const preview = await shootPreview(page);
    // Away from the page's policy, which forbids what these files contain.
    const reader = await page.context().newPage();

    const difference = await worstDifference(reader, [preview, png], TOLERANCE);
    expect.soft(difference.pixels, `the PNG, at ${difference.x}, ${difference.y}`).toBeLessThan(MAX_STRAY_PIXELS);

    const paints = [...svg.matchAll(/\b(?:fill|stroke|stop-color)(?:="|:)([^";]*)/g)].map(([, value]) => value!);
    const foreign = paints.filter((value) => !/^(none|#[\da-f]{6}|url\(#[^)]+\))$/.test(value));
    expect.soft([...new Set(foreign)], 'colours that SVG 1.1 lacks').toEqual([]);

    test.skip(!hasRsvg(), 'This needs rsvg-convert. On Debian, `npm run setup` installs it.');
    const drawn = drawWithRsvg(svg);
    const texts = await findTexts(reader, svg);
    const shapes = await worstDifference(reader, [png, drawn], TOLERANCE, texts.map(withMargin));
    expect.soft(shapes.pixels, `librsvg, at ${shapes.x}, ${shapes.y}`).toBeLessThan(MAX_STRAY_PIXELS);
    const withoutTexts = drawWithRsvg(svg.replace(/<text .*?<\/text>/g, ''));
    const isInSight = await differWithin(reader, [drawn, withoutTexts], texts);
    expect(texts.length).toBeGreaterThan(10);
    expect(
      texts.filter((_, i) => !isInSight[i]),
      'texts that librsvg hides',
    ).toEqual([]);
    await reader.close();
  });

for (const link of ['p=log-repair&stop=10', 'p=moving-a-shard&stop=5', 'p=shards&stop=8'])
  test(`the comparison notices one lost strike-through in ${link}`, async ({ playground: { page } }) => {
    await openPreview(page, link);
    const preview = await shootPreview(page);
    await page.evaluate(() => {
      const struck = [...document.querySelectorAll('.slide :is(s, .failed > .entry-op, .crashed .inner-name)')];
      struck[0]?.setAttribute('data-lost', '');
      document.adoptedStyleSheets[0]?.insertRule('[data-lost] { text-decoration-line: none !important }');
      document.adoptedStyleSheets[0]?.insertRule('[data-lost]::after { display: none }');
    });
    const { pixels } = await worstDifference(page, [preview, await page.screenshot()], TOLERANCE);
    expect(pixels).toBeGreaterThanOrEqual(MAX_STRAY_PIXELS);
  });

test('a group’s name keeps its distance from the first index', async ({ playground: { page } }) => {
  await openPreview(page, 'p=moving-a-shard&stop=5');
  await shootPreview(page);
  const [name, index] = await page.locator('.slide .board thead th').evaluateAll((cells) =>
    cells.map((cell) => {
      const range = new Range();
      range.selectNodeContents(cell);
      return range.getBoundingClientRect().toJSON() as DOMRect;
    }),
  );
  expect(index!.left - name!.right).toBeGreaterThan(12);
});

test('the preview follows the note, and has room for the longest one', async ({ playground: { page } }) => {
  await openPreview(page, 'p=figure-8&at=145.660');
  const note = '这条笔记很长。'.repeat(40);
  await page.getByRole('dialog').getByRole('textbox').first().fill(note);
  const sentence = page.locator('.slide-sentence');
  await expect(sentence).toHaveText(`“${note}”`);
  expect(await sentence.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
});
