// What the share dialog saves, looked at by those who are to read it: the browser's own decoder, and the importer of traces.
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { expect, playgroundOn, test } from '../support/fixtures.ts';

// A lesson's picture has logs and terms only if its text speaks of them.
const SENTENCE = 'All have it <b>now</b> & in their logs, in every term.';
const WRITE = `raft 1
nodes 3
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
stop ${SENTENCE}
`;

async function save(page: Page, name: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFileSync(await download.path());
}

/** Opens the files of the share dialog. */
async function openFiles(page: Page): Promise<void> {
  for (const name of ['More', 'Save as a file'])
    await page.getByRole('dialog').getByText(name, { exact: true }).click();
}

test('a moment is saved as a picture, a video and a diagram', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&stop=1&t=${encodeURIComponent(WRITE)}`);
  await expect(page.locator('.lesson-text')).toHaveText(SENTENCE, { useInnerText: true });
  const step = await playground.step();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await page.getByText('Picture or video').click();
  // Away from the page's policy, which forbids what these files contain.
  const reader = await page.context().newPage();
  await page.bringToFront();

  const png = await save(page, 'PNG');
  expect([png.readUInt32BE(16), png.readUInt32BE(20)], 'width and height').toEqual([2560, 1440]);

  const svg = (await save(page, 'SVG')).toString();
  const texts = await reader.evaluate((text) => {
    const file = new DOMParser().parseFromString(text, 'image/svg+xml');
    return [...file.querySelectorAll('parsererror, text')].map((one) => one.textContent);
  }, svg);
  expect(texts.join('').slice(0, SENTENCE.length)).toBe(SENTENCE);
  expect(texts.join()).toContain('leader');
  expect(
    texts.filter((text) => text === 'x = 1'),
    'three servers and their logs',
  ).toHaveLength(6);
  expect(texts, 'the terms of the entries').toContain('t1');
  expect(svg.replace(/<style>.*<\/style>/s, '')).not.toContain('var(');

  await page.getByRole('spinbutton', { name: 'The last' }).fill('10');
  const video = await save(page, 'Video');
  await playground.atStep(step);
  await reader.bringToFront();
  const played = await reader.evaluate(async (base64) => {
    const video = document.createElement('video');
    video.muted = true;
    video.src = URL.createObjectURL(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
    await video.play();
    return [video.videoWidth, video.videoHeight, Math.round(video.duration * 10) / 10];
  }, video.toString('base64'));
  expect(played, '10 ms at 1/20, and two seconds for the last frame').toEqual([1280, 720, 2.2]);
  await reader.close();

  await page.getByText('Picture or video').click();
  await page.evaluate(() => Reflect.deleteProperty(globalThis, 'VideoEncoder'));
  await expect(page.getByRole('button', { name: 'Video' })).toHaveCount(0);
  await page.getByText('Picture or video').click();
  await expect(page.getByText('this browser can’t encode video here')).toBeVisible();

  await openFiles(page);
  expect((await save(page, 'Mermaid')).toString()).toMatch(
    /^sequenceDiagram\n {2}participant n1\n(.*\n)*.*Note over n1: candidate/,
  );
});

test('a lesson is saved as one file that needs no network', async ({ playground, browser }, info) => {
  const { page } = playground;
  await playground.open('#v=1&p=choose-a-leader&stop=2');
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await openFiles(page);
  const file = info.outputPath('lesson.html');
  writeFileSync(file, await save(page, 'HTML'));

  const context = await browser.newContext({ offline: true, reducedMotion: 'reduce' });
  const away = playgroundOn(await context.newPage());
  await away.page.goto(pathToFileURL(file).href);
  await expect(away.page.locator('.lesson-text')).toHaveText(
    'Who will be the first to run out of time? Look at the arcs.',
  );
  await away.page.getByRole('button', { name: 'Show the answer' }).click();
  await expect(away.page.getByLabel('Right')).toBeVisible();
  await away.page.getByRole('button', { name: 'Share this moment' }).click();
  await expect(away.page.getByRole('dialog')).toContainText('it works only on this computer');
  expect(away.complaints).toEqual([]);
  await context.close();
});
