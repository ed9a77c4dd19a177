// The single file keeps a copy of local storage, because a course site clears that. e2e/browsers/homeworkFile.ts has
// the answers to homework, in three browsers.
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { type CourseSite, homeworkLink, singleFile, startCourseSite } from '../support/courseSite.ts';
import { expect, rewrite, test } from '../support/fixtures.ts';

let site: CourseSite;
test.beforeEach(async () => {
  site = await startCourseSite();
});
test.afterEach(() => site.stop());

const CODE = 'return 2; // mine';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const editor = (page: Page) => page.getByRole('textbox', { name: 'The code of electionQuorum' });
const databases = (page: Page) => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));

test('code outlasts a login in another tab, and one while the page is closed', async ({ page, context }) => {
  const url = site.upload('/offline.html?area=build', singleFile());
  await page.goto(url);
  await rewrite(editor(page), CODE);
  const other = await context.newPage();
  await other.goto(site.login);
  await expect.poll(() => other.evaluate(() => localStorage['raft-playground.exercises'])).toContain('mine');
  await other.close();
  await expect(editor(page)).toHaveText(CODE);

  await page.goto(site.login);
  await page.goto(url);
  await expect(editor(page)).toHaveText(CODE);
  expect(await databases(page)).toEqual(['raft-playground']);
});

test('a lesson starts although IndexedDB doesn’t answer, and the first answer counts afterwards', async ({ page }) => {
  const url = site.upload('/lesson.html', singleFile(homeworkLink('Silence')));
  await page.addInitScript(() => {
    if (sessionStorage.isSilent) IDBFactory.prototype.open = () => ({}) as IDBOpenDBRequest;
  });
  async function logInAndOpen(isSilent: string): Promise<void> {
    await page.goto(site.login);
    await page.evaluate((value) => {
      sessionStorage.clear();
      sessionStorage.isSilent = value;
    }, isSilent);
    await page.goto(url);
  }
  await page.goto(url);
  await press(page, 'Two');
  await expect(page.locator('.lesson')).toContainText('Not quite');
  await logInAndOpen('yes');
  await press(page, 'One');
  await expect(page.locator('.lesson')).toContainText('Right!');
  await page.evaluate(() => sessionStorage.removeItem('isSilent'));
  await page.reload();
  await expect(page.locator('.lesson')).toContainText('Not quite');
});

test('the site and a file on a disk open no database', async ({ page }) => {
  await page.addInitScript(() => {
    // Playwright doesn't empty the storage of files on a disk between tests.
    localStorage.clear();
    IDBFactory.prototype.open = () => {
      document.documentElement.dataset.database = '';
      return {} as IDBOpenDBRequest;
    };
  });
  for (const address of ['./', pathToFileURL('dist/offline.html').href]) {
    await page.goto(`${address}#${homeworkLink('Elsewhere')}`);
    await press(page, 'Two');
    await expect(page.locator('.lesson')).toContainText('Not quite');
    await expect(page.locator('html')).not.toHaveAttribute('data-database');
    expect(await page.evaluate(() => Object.keys(localStorage))).toEqual(['raft-playground.attempts']);
  }
});
