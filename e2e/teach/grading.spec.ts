// The dialog for grading loses neither the lecturer's table nor a grade of their sheet.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { LESSON_TEXT, studentFile } from '../../src/homework/homework.fixture.ts';
import { axeViolations } from '../support/axe.ts';
import { zh } from '../support/chinese.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const rows = (page: Page) => page.getByRole('region', { name: 'Grades', exact: true }).locator('tbody tr');
const column = (page: Page) => page.getByRole('combobox', { name: 'Column for the grades' });

const book = (ada: string, bob: string) => `Student,ID,Logs (7),Votes (8)\nAda,11,1,${ada}\nBob,12,,${bob}\n`;

function drop(page: Page, files: Record<string, string | number[]>) {
  return page.evaluate((dropped) => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of Object.entries(dropped))
      dataTransfer.items.add(new File([typeof content === 'string' ? content : Uint8Array.from(content)], name));
    dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
  }, files);
}

async function gradeClass({ page, open }: Playground) {
  await open();
  await drop(page, {
    'ada_11_5_a.json': studentFile('Ada'),
    'bob_12_6_a.json': studentFile('Bob'),
    'lesson.raft': LESSON_TEXT,
    'book.csv': book('2.5', ''),
  });
  await column(page).selectOption('Votes (8)');
}

async function saveSheet(page: Page) {
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the filled sheet').click()]);
  return readFileSync(await saved.path(), 'utf8');
}

test('a flagged score is entered only on request, and a sheet in a code page is refused', async ({
  playground,
  page,
}) => {
  await gradeClass(playground);
  await drop(page, {
    'eve_13_7_a.json': studentFile('Eve').replace('"choice": 1,', '"choice": 1, "isRight": false,'),
    'book.csv': `${book('', '')}Eve,13,,\n`,
  });
  await expect(rows(page).filter({ hasText: 'Eve' })).toContainText('other run');
  expect(await saveSheet(page)).toContain('Eve,13,,\n');
  await button(page, 'Enter the flagged scores').click();
  expect(await saveSheet(page)).toContain('Eve,13,,3\n');

  const buffer = Buffer.from(book('', '').replace('Ada', 'Zoë'), 'latin1');
  await page.locator('.grade-sheet input[type=file]').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByRole('alert')).toContainText('Line 2 of the sheet isn’t UTF-8');
  await drop(page, { 'book.csv': book('', '') });
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a dropped sheet in a code page is no student’s file, and the export replaces it', async ({
  playground,
  page,
}) => {
  const inCodePage = [...Buffer.from(book('', '').replace('Ada', 'Zoë'), 'latin1')];
  await playground.open();
  await playground.command('Grade homework');
  await expect(page.getByRole('dialog', { name: 'Grade homework' })).toBeVisible();
  await drop(page, { 'excel.csv': inCodePage });
  await expect(page.getByRole('alert')).toContainText('excel.csv Line 2 of the sheet isn’t UTF-8');
  await drop(page, { 'ada_11_5_a.json': studentFile('Ada'), 'lesson.raft': LESSON_TEXT, 'notes.csv': 'a,b\n' });
  await expect(page.getByText('1 of 2 files graded')).toBeVisible();
  await expect(page.getByRole('alert')).toContainText('excel.csv');
  await drop(page, { 'book.csv': book('', '') });
  await expect(column(page)).toBeVisible();
  await expect(page.getByRole('dialog')).not.toContainText('excel.csv');
  await expect(page.getByRole('dialog')).toContainText('notes.csv');

  await page.setViewportSize({ width: 390, height: 400 });
  await drop(page, { 'excel.csv': inCodePage });
  await expect(page.getByRole('alert')).toBeInViewport();
});

test('a different grade stays in the sheet until the lecturer replaces it', async ({ playground, page }) => {
  await gradeClass(playground);
  expect(await saveSheet(page)).toBe(book('2.5', '3'));
  await expect(page.getByText('“Ada” already has the grade 2.5, which stays.')).toBeVisible();
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  await button(page, 'Replace the grades that differ').click();
  await page.keyboard.press('Escape');
  await playground.command('Grade homework');
  expect(await saveSheet(page)).toBe(book('3', '3'));
  await column(page).selectOption('Logs (7)');
  await expect(page.getByText('“Ada” already has the grade 1, which stays.')).toBeVisible();
  await column(page).selectOption('Votes (8)');
  await drop(page, { 'book.csv': book('2', '') });
  await expect(page.getByText('“Ada” already has the grade 2, which stays.')).toBeVisible();
});

test('the table outlasts every way of closing its dialog, until it’s cleared', async ({ playground, page }) => {
  await gradeClass(playground);
  await page.evaluate(() => history.pushState(null, '', location.href));
  const ways = {
    'a click beside it': () => page.mouse.click(5, 300),
    Escape: () => page.keyboard.press('Escape'),
    'its button': () => button(page, 'Close').click(),
    Back: () => page.goBack(),
  };
  for (const [way, close] of Object.entries(ways)) {
    await close();
    await expect(page.getByRole('dialog'), way).toHaveCount(0);
    await playground.command('Grade homework');
    await expect(rows(page), way).toHaveCount(2);
    await expect(column(page), way).toHaveValue('Votes (8)');
  }
  await page.keyboard.press('Escape');
  await playground.command('Save or load your work');
  await page.keyboard.press('Escape');
  await playground.command('Grade homework');
  await page.mouse.click(5, 300);
  await button(page, 'Show the table').click();
  await expect(rows(page)).toHaveCount(2);

  await page.keyboard.press('Escape');
  await drop(page, { 'cy.json': studentFile('Cy'), 'lesson.raft': LESSON_TEXT });
  await expect(rows(page)).toHaveCount(3);
  await button(page, 'Grade only the new files').click();
  await expect(rows(page)).toHaveText(['Cy3/3']);
  await expect(column(page)).toHaveCount(0);
  await button(page, 'Clear').click();
  await expect(page.getByText('Choose your students’ files, or drop them here')).toBeVisible();
  await expect(page.getByText('The table of grades is kept')).toHaveCount(0);
});

test('a kept table changes its language with the page', async ({ playground, page }) => {
  await gradeClass(playground);
  await page.keyboard.press('Escape');
  await page.locator('.language-button').click();
  await page.getByRole('menuitemradio', { name: '简体中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill(zh('Grade homework'));
  await page
    .getByRole('option', { name: zh('Grade homework') })
    .first()
    .click();
  await expect(page.getByRole('columnheader', { name: '题目 1' })).toBeVisible();
});
