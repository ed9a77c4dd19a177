// The single HTML file on a course site, which chooses its name and query, and has no other file of ours.
// e2e/browsers/homeworkFile.ts tries more places, in three browsers.
import { readFileSync } from 'node:fs';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { type CourseSite, coursePage, homeworkLink, singleFile, startCourseSite } from '../support/courseSite.ts';
import { expect, offeredLink, test } from '../support/fixtures.ts';

let site: CourseSite;
test.beforeEach(async () => {
  site = await startCourseSite();
});
test.afterEach(() => site.stop());

const button = (within: Page | FrameLocator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const frameAt = (page: Page, index: number): FrameLocator => page.locator('iframe').nth(index).contentFrame();
const ANSWER_LINK = '#v=1&q=figure-8-unreliable-fails';

test('offline.html leaves its name and query to the host, and offers only what one file can do', async ({
  playground,
  page,
}) => {
  const url = site.upload('/zh-Hans/question-split-brain.html?file=%2Fa%20b&token=x~y', singleFile());
  await page.goto(url);
  await expect(page.locator('.lesson-text')).toBeVisible();
  await button(page, 'Share this moment').click();
  for (const name of ['More', 'Embed in a web page', 'Save as a file'])
    await page.getByRole('dialog').getByText(name, { exact: true }).click();
  expect(await offeredLink(page)).toContain('question-split-brain.html#v=1&');
  await expect(page.getByLabel(/^HTML code/)).toHaveValue(/\.html\?embed#/);
  await page.getByRole('checkbox', { name: /after “\?”/ }).check();
  expect(await offeredLink(page)).toContain(`${url}#v=1&`);
  await expect(page.getByLabel(/^HTML code/)).toHaveValue(/token=x~y&amp;embed#/);
  await expect(button(page, 'HTML')).toBeDisabled();
  await expect(page.getByRole('dialog')).toContainText('only the full site saves another');

  await test.step('a failure opens its run, in place of a page that the host lacks', async () => {
    await page.goto(url + ANSWER_LINK);
    await page.locator('.answer-links').getByRole('button').first().click();
    await expect(playground.root.locator('.timeline')).toBeVisible();
  });

  await test.step('a link’s language stays out of the query', async () => {
    await page.goto(`${url}#v=1&p=terms&lang=zh`);
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
    expect(page.url().split('#')[0]).toBe(url);
    await page.goto(`${url}&embed#v=1&p=terms&lang=zh`);
    await expect(playground.node('n1')).toBeVisible();
    const arrow = page.locator('a.whole-page');
    await arrow.focus();
    await expect(arrow).toHaveAttribute('href', /token=x~y#v=1&.*&lang=zh/);
  });
});

test('no copied link has the host’s query, but the address keeps it', async ({ playground, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const url = site.upload('/lesson.html?token=secret', singleFile());
  const copied = async (name: string): Promise<string | undefined> => {
    await page.evaluate(() => navigator.clipboard.writeText(''));
    await button(page, name).click();
    await expect(page.getByRole('button', { name: /^(Link c|C)opied$/ })).toBeVisible();
    return (await page.evaluate(() => navigator.clipboard.readText())).split('#')[0];
  };
  await page.goto(`${url}#v=1&p=leader-crash&at=9.202`);
  await button(page, 'Share this moment').click();
  expect(await copied('Copy link')).toBe(url.split('?')[0]);
  await page.getByRole('checkbox', { name: /after “\?”/ }).check();
  expect(await copied('Copy link')).toBe(url);

  await page.reload();
  await playground.menu('Write a lesson');
  expect(await copied('Copy link for students')).toBe(url.split('?')[0]);
  expect(page.url().split('#')[0]).toBe(url);
});

test('two lessons on one course page keep their own runs and tries', async ({ page }) => {
  await page.setViewportSize({ width: 2400, height: 720 });
  const titles = ['First', 'Second'];
  const urls = titles.map((title) => site.upload(`/get?id=${title}`, singleFile(homeworkLink(title))));
  await page.goto(site.upload('/course', coursePage(urls)));
  const first = frameAt(page, 0);
  const second = frameAt(page, 1);
  await button(first, 'Two').click();
  await button(second, 'One').click();
  for (const frame of [first, second]) {
    await button(frame, 'Continue').click();
    await expect(button(frame, 'Yes')).toBeVisible();
    await frame.getByRole('navigation').getByText('Play', { exact: true }).click();
    await expect(frame.locator('.timeline')).toBeVisible();
  }
  await first.getByRole('navigation').getByText('Learn', { exact: true }).click();
  await button(first, 'Yes').click();
  await expect(first.locator('.lesson')).toContainText('It has won.');
  await first.locator('.lesson-forward').click();
  await button(first, 'Hand in…').click();
  await first.getByLabel('Your name').fill('Ada');
  const [download] = await Promise.all([page.waitForEvent('download'), button(first, 'Save the file').click()]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({
    lesson: { title: 'First' },
    answers: [{ choice: 2 }, { choice: 1 }],
  });
});

if (byBreadth({ sample: false, full: true })) {
  test('two embeds of offline.html keep their lessons after Back, and their tries after a reload', async ({ page }) => {
    const urls = ['First', 'Second'].map(
      (title) => `${site.upload(`/${title}`, singleFile())}?embed#${homeworkLink(title)}`,
    );
    await page.goto(site.upload('/course', coursePage(urls)));
    await button(frameAt(page, 0), 'Two').click();
    await button(frameAt(page, 1), 'One').click();
    for (const move of ['reload', 'goBack'] as const) {
      if (move === 'goBack') await page.goto(site.upload('/forum', coursePage([])));
      await page[move]();
      await expect(frameAt(page, 0).locator('.lesson')).toContainText(/First:.*(You answered.*Two|is no majority)/);
      await expect(frameAt(page, 1).locator('.lesson')).toContainText(/Second:.*(You answered.*One|are a majority)/);
    }
  });

  test('a replaced file shows its new lesson in the same tab', async ({ page }) => {
    for (const title of ['First', 'Second']) {
      await page.goto(site.upload('/lesson.html', singleFile(homeworkLink(title))));
      await expect(page.locator('.lesson')).toContainText(`${title}:`);
    }
  });

  test('a lesson that was saved in Chinese opens in Chinese, also after a reload', async ({ page }) => {
    await page.goto(site.upload('/get?signature=1', singleFile('v=1&p=terms&stop=2&lang=zh')));
    await expect(page.locator('.lesson-text')).toContainText(/\p{Script=Han}/u);
    await page.reload();
    await expect(page.locator('.lesson-text')).toContainText(/\p{Script=Han}/u);
  });

  test('in the strictest sandbox, a lesson runs, and all links of an answer lead to the file', async ({ page }) => {
    const url = site.upload('/get?id=1', singleFile());
    const lesson = site.upload('/get?id=2', singleFile(homeworkLink('Alone')));
    await page.goto(
      site.upload('/course', coursePage([`${url}&embed${ANSWER_LINK}`, lesson], 'sandbox="allow-scripts"')),
    );
    await button(frameAt(page, 1), 'Two').click();
    await expect(frameAt(page, 1).locator('.lesson')).toContainText('Not quite');
    const frame = frameAt(page, 0);
    await expect(frame.locator('.answer-links')).toBeVisible();
    const targets = await frame
      .locator('a')
      .evaluateAll((links: HTMLAnchorElement[]) => links.map(({ href }) => href.split('#')[0]));
    expect(targets).toEqual([url, url]);
  });
}
