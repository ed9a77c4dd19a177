// What the single HTML file shows until it has started, and what it allows. e2e/browsers/fileStarts.ts starts it in three
// browsers.
import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { type CourseSite, homeworkLink, singleFile, startCourseSite } from '../support/courseSite.ts';
import { expect, test } from '../support/fixtures.ts';

let site: CourseSite;
test.beforeEach(async () => {
  site = await startCourseSite();
});
test.afterEach(() => site.stop());

const FIRST_CHARS = 10_000;

test('a slow file shows its progress, and offers a reload only while nothing arrives', async ({ page }) => {
  const html = singleFile(homeworkLink('Slow'));
  const half = html.indexOf('</script>', html.length / 2);
  let line: ServerResponse | undefined;
  const url = site.serve('/lesson.html', (response) => {
    line = response;
    response.write(html.slice(0, FIRST_CHARS));
  });
  await page.clock.install();
  await page.goto(url, { waitUntil: 'commit' });
  const bar = page.getByRole('progressbar', { name: 'Loading Raft Playground…' });
  const reload = page.getByRole('button', { name: 'Reload' });
  await expect(bar).toHaveJSProperty('position', 0);
  await expect(reload).toHaveCount(0);

  await page.clock.fastForward(60_000);
  await expect(page.getByRole('status')).toContainText('Nothing has arrived for a while.');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await Promise.all([page.waitForEvent('framenavigated'), reload.click({ noWaitAfter: true })]);
  await expect(bar).toBeVisible();
  await page.clock.fastForward(60_000);
  await expect(reload).toBeVisible();

  line?.write(html.slice(FIRST_CHARS, half));
  await expect.poll(() => bar.evaluate(({ position }: HTMLProgressElement) => position)).toBeCloseTo(0.5, 1);
  await expect(reload).toHaveCount(0);
  line?.end(html.slice(half));
  await expect(page.locator('.lesson')).toContainText('Slow:');
  await expect(page.locator('.file-loading, [data-start-failure]')).toHaveCount(0);
});

test('the progress has the language and the colours that the page will have', async ({ page }) => {
  const url = site.serve('/lesson.html', (response) =>
    response.write(singleFile('v=1&p=terms&lang=zh').slice(0, FIRST_CHARS)),
  );
  await page.goto(url, { waitUntil: 'commit' });
  await expect(page.getByRole('progressbar')).toHaveAccessibleName('正在加载 Raft Playground…');
  await expect(page.locator('.file-loading')).toHaveCSS('color', 'rgb(255, 255, 255)');
  await page.evaluate(() => localStorage.setItem('raft-playground.preferences', '{"language":"en","theme":"light"}'));
  await page.reload({ waitUntil: 'commit' });
  await expect(page.getByRole('progressbar')).toHaveAccessibleName('Loading Raft Playground…');
  await expect(page.locator('.file-loading')).toHaveCSS('color', 'rgb(0, 0, 0)');
});

test('a file that is cut off or changed runs none of its code, and says so', async ({ page }) => {
  const html = singleFile();
  const lastSegment = html.lastIndexOf('<script');
  const files = [
    ['in the licences', html.slice(0, FIRST_CHARS), /cut off/],
    ['between two segments', html.slice(0, lastSegment), /cut off/],
    ['in the last segment', html.slice(0, html.lastIndexOf('"')), /cut off/],
    ['in Chinese', singleFile('v=1&p=terms&lang=zh').slice(0, 100_000), /不完整.*刷新$/],
    ['with a longer word', html.replace('RequestVote', 'RequestVotes'), /changed/],
    // Only the policy's hash can tell this one.
    ['with another letter', html.replace('RequestVote', 'RequestNote'), /hasn’t started/],
  ] as const;
  for (const [index, [name, file, message]] of files.entries()) {
    await page.goto(site.upload(`/${index}`, file));
    await expect(page.getByRole('alert'), name).toHaveText(message);
    // The code's first statement adds the page's styles.
    await expect(page.locator('style'), name).toHaveCount(1);
    await expect(page.locator('#root'), name).toBeEmpty();
  }
});

test('the file starts under the host’s policy that the guide names, makes no request, and runs no other script', async ({
  page,
}) => {
  const [, policy = ''] = /`(default-src[^`]*)`/.exec(readFileSync('docs/teach/hosting.md', 'utf8')) ?? [];
  expect(policy).toContain("default-src 'none'");
  const url = site.serve('/lesson.html', (response) =>
    response.setHeader('Content-Security-Policy', policy).end(singleFile(homeworkLink('Strict'))),
  );
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(url);
  await page.getByRole('button', { name: 'Two', exact: true }).click();
  await expect(page.locator('.lesson')).toContainText('Not quite');
  expect(requests.filter((address) => !/^(blob|data):/.test(address))).toEqual([url]);
  await page.evaluate(() => {
    document.head.append(Object.assign(document.createElement('script'), { text: 'document.title = "run"' }));
  });
  expect(await page.title()).not.toBe('run');
});
