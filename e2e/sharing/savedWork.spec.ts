// Saved work: from an earlier release, in two tabs, and in a file.

import type { Page } from '@playwright/test';
import { ENGINE_VERSION } from '../../src/model/base/version.ts';
import {
  DRAFT,
  QUESTION_LINKS_1_0,
  RELEASE_1_0,
  SECOND_RELEASE,
  UNFINISHED,
} from '../../src/ui/store/saved/releases.fixture.ts';
import { axeViolations } from '../support/axe.ts';
import { homeworkLink } from '../support/courseSite.ts';
import { expect, fileWith, playgroundOn, rewrite, test } from '../support/fixtures.ts';

/** Fills the storage from an empty page of the same site. */
async function store(page: Page, stored: typeof SECOND_RELEASE): Promise<void> {
  await page.route('**/empty', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel=icon href=data:,>' }),
  );
  await page.goto('./empty');
  await page.evaluate((all) => {
    for (const where of ['localStorage', 'sessionStorage'] as const) {
      window[where].clear();
      Object.assign(window[where], all[where]);
    }
  }, stored);
}

const codeOf = (page: Page, rule: string) => page.getByRole('textbox', { name: `The code of ${rule}` });
const dialogOf = (page: Page) => page.getByRole('dialog', { name: 'Save or load your work' });

test('the work of an earlier release opens whole, and a file adds it to another browser’s', async ({
  playground,
  page,
}) => {
  await store(page, SECOND_RELEASE);
  await playground.open('');
  await playground.show('Script');
  await expect(page.getByRole('button', { name: 'Continue draft' })).toBeVisible();
  await playground.area('Build');
  await expect(codeOf(page, 'adoptTerm')).toHaveText(UNFINISHED);
  await expect(page.getByText('1 of 12 finished')).toBeVisible();
  await playground.menu('Save or load your work');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save to a file' }).click();
  const file = await (await download).path();

  const other = { 'raft-playground.exercises': '{"open":"adoptTerm","code":{"adoptTerm":"return mine;","later":"1"}}' };
  await store(page, { localStorage: other, sessionStorage: {} });
  await playground.open('');
  await playground.command('Save or load your work');
  const dialog = dialogOf(page);
  await dialog.locator('input').setInputFiles(fileWith('raft 1', 'wrong.raft'));
  await expect(dialog.getByRole('status')).toContainText('wrong.raft isn’t a file of saved work');
  await dialog.locator('input').setInputFiles(file);
  await expect(dialog.getByRole('status')).toContainText(
    'Loaded 2 finished lessons, your place in the lessons, code for 1 exercise and a draft of a scenario.',
  );
  const code = dialog.locator('details', { hasNotText: 'A run from a file' });
  await code.locator('summary').click();
  await expect(code.locator('pre')).toHaveText(UNFINISHED);
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  await dialog.getByRole('button', { name: 'Swap with the one in use' }).click();
  await expect(code.locator('pre')).toHaveText('return mine;');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await playground.area('Build');
  await expect(codeOf(page, 'adoptTerm')).toHaveText(UNFINISHED);
  await expect(page.getByText('1 of 12 finished')).toBeVisible();
  expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject({
    'raft-playground.draft': DRAFT,
    'raft-playground.exercises': expect.stringContaining('"later":"1"'),
    'raft-playground.lessons': expect.stringContaining('"lesson":"terms"'),
  });
  expect(await page.evaluate(() => sessionStorage.getItem('raft-playground.allowed-code'))).toBeNull();
});

test('a file takes Play’s run and the questions of release 1.0.0 to another browser', async ({ playground, page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  async function openForm(): Promise<void> {
    await button('Share this moment').click();
    await expect(page.getByRole('radio', { name: 'This moment' })).toBeChecked();
    await page.getByRole('radio', { name: 'Ask what happens next' }).check();
  }
  async function expectCopiedQuestion(): Promise<void> {
    await openForm();
    const link = QUESTION_LINKS_1_0.question.replace('e=9', `e=${ENGINE_VERSION}`);
    await expect(button('Copy link')).toHaveAttribute('value', new URL(link, page.url()).href);
    await page.keyboard.press('Escape');
  }
  async function expectUnfinishedQuestion(): Promise<void> {
    await expect(playground.inRole('follower')).toHaveCount(2);
    await openForm();
    await expect(page.getByLabel('Your question')).toHaveValue('Who leads next? 谁是领导者？');
    await page.keyboard.press('Escape');
  }
  await store(page, RELEASE_1_0);
  await playground.open(QUESTION_LINKS_1_0.unfinishedRun);
  await expectUnfinishedQuestion();
  await page.goto('./empty');
  await playground.open(QUESTION_LINKS_1_0.copiedRun);
  await expectCopiedQuestion();
  await playground.area('Learn');
  await expect(page).toHaveURL(/crash-the-leader/);
  await playground.menu('Save or load your work');
  const download = page.waitForEvent('download');
  await button('Save to a file').click();
  const file = await (await download).path();

  await store(page, { localStorage: {}, sessionStorage: {} });
  await playground.open();
  await playground.menu('Save or load your work');
  await dialogOf(page).locator('input').setInputFiles(file);
  await expect(dialogOf(page)).toContainText('1 unfinished question. The file’s run is under “Other versions”.');
  await dialogOf(page).locator('summary', { hasText: 'Who leads next?' }).click();
  await button('Open its run').click();
  await expectUnfinishedQuestion();
  await playground.menu('Save or load your work');
  await page.getByText('A run from a file').click();
  await button('Open this run').click();
  await expect(playground.inRole('follower')).toHaveCount(4);
  await expectCopiedQuestion();
  await page.goBack();
  await expectUnfinishedQuestion();
});

test('the page asks before it runs the code of a file’s run', async ({ playground, page }) => {
  const run = `v=1&t=${encodeURIComponent('raft 1\nrule electionQuorum {\nreturn 1;\n}\n')}`;
  await playground.open();
  await playground.menu('Save or load your work');
  const file = fileWith(JSON.stringify({ format: 'raft-playground-work', version: 1, run }), 'work.json');
  await dialogOf(page).locator('input').setInputFiles(file);
  await page.getByText('A run from a file').click();
  await page.getByRole('button', { name: 'Open this run' }).click();
  await expect(page.getByRole('dialog', { name: /code/ })).toContainText('return 1;');
  expect(await page.evaluate(() => sessionStorage.getItem('raft-playground.allowed-code'))).toBeNull();
});

test('a second tab shows the code that the first one writes', async ({ playground, page, context }) => {
  const second = playgroundOn(await context.newPage());
  for (const tab of [playground, second]) {
    await tab.open();
    await tab.area('Build');
  }
  await rewrite(codeOf(second.page, 'electionQuorum'), 'return 2;');
  await expect(codeOf(page, 'electionQuorum')).toHaveText('return 2;');
  await second.page.close();
});

test('the page says when the storage is full', async ({ playground, page }) => {
  await playground.open();
  await playground.area('Build');
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await rewrite(codeOf(page, 'electionQuorum'), 'return 2;');
  await page.getByRole('button', { name: 'Save…' }).click();
  await expect(dialogOf(page)).toContainText('This browser doesn’t keep your work');
  await expect(dialogOf(page)).toContainText('Code for 1 exercise');
});

test('the page names the other versions that fill the storage, and empties their list', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.area('Build');
  await page.evaluate(() => {
    const items = ['a', 'b'].map((letter) => ({ of: 'draft', text: `title Version ${letter}` }));
    for (let size = 1 << 22; size >= 1; size >>= 1) {
      const longer = { of: 'draft', text: `${items[0]?.text}${' '.repeat(size)}` };
      try {
        localStorage.setItem('raft-playground.copies', JSON.stringify({ version: 1, items: items.with(0, longer) }));
        items[0] = longer;
      } catch {
        // A smaller piece may still fit.
      }
    }
  });
  await rewrite(codeOf(page, 'electionQuorum'), 'return 2; // for which there is no room');
  const warning = page.getByText('the list “Other versions” takes up room');
  await expect(warning).toBeVisible();
  await page.getByRole('button', { name: 'Make room…' }).click();
  await dialogOf(page).getByRole('button', { name: 'Empty the list…' }).click();
  await expect(dialogOf(page).locator('details')).toHaveCount(2);
  await dialogOf(page).getByRole('button', { name: 'Delete all 2 for good' }).click();
  await expect(dialogOf(page).locator('details')).toHaveCount(0);
  await expect(warning).toHaveCount(0);
  expect(await page.evaluate(() => localStorage.getItem('raft-playground.exercises'))).toContain('there is no room');
});

test('a reload says so if the run didn’t fit into the tab’s storage', async ({ playground, page }) => {
  await playground.open();
  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, text) {
      if (this === sessionStorage && text.length > 50) throw new DOMException('full', 'QuotaExceededError');
      setItem.call(this, key, text);
    };
  });
  await page.reload();
  await expect(page.getByText('Your last changes to this run may be missing')).toBeVisible();
});

test('a file brings answers back into the open homework, and replaces no first try', async ({ playground, page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const label = page.locator('#root .lesson-kind');
  await playground.open(`#${homeworkLink('Away')}`);
  for (const name of ['One', 'Continue', 'Yes']) await press(name);
  await expect(label).toHaveText('Right!');
  await playground.menu('Save or load your work');
  const [file] = await Promise.all([page.waitForEvent('download'), press('Save to a file')]);

  await store(page, { localStorage: {}, sessionStorage: {} });
  await playground.open(`#${homeworkLink('Away')}`);
  for (const name of ['Two', 'Continue']) await press(name);
  await expect(page.locator('#root .lesson-text')).toHaveText('Does n1 lead?');
  await playground.menu('Save or load your work');
  await dialogOf(page)
    .locator('input')
    .setInputFiles(await file.path());
  await expect(dialogOf(page).getByRole('status')).toContainText('Loaded 1 first answer.');
  await page.keyboard.press('Escape');
  await expect(label).toHaveText('Answered');
  for (const name of ['Show the answer', 'Next']) await press(name);
  await expect(page.locator('#root .lesson-text')).toHaveText('Questions: 1 of 2 right');
});
