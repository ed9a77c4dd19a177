// Homework that is opened again shows what is done, and gives the grader's verdicts.
import type { Page } from '@playwright/test';
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { homeworkAt, storedTries } from '../support/storedWork.ts';

const TEXT = LESSON_TEXT.replace('solve crash n2', 'solve crash any follower');

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const label = (page: Page) => page.locator('#root .lesson-kind');
const note = (page: Page, text: string) => page.locator('#root .lesson-note', { hasText: text });

/** Opens the link as a new tab would: with the browser's storage, but without the tab's. */
async function reopen(page: Page, stop: number): Promise<void> {
  await page.goto('./THIRD-PARTY-NOTICES.txt');
  await page.evaluate(() => sessionStorage.clear());
  await page.goto(`./${homeworkAt(TEXT, stop)}`);
}

async function crashAtGoal({ page, node }: Playground, id: string): Promise<void> {
  await expect(page.locator('#root .lesson-text')).toContainText('Crash a follower');
  await node(id).click();
  await expect(label(page)).toHaveText('Done!');
  await press(page, 'Continue');
  await expect(page.locator('#root .lesson-text')).toHaveText('Is n2 still up?');
}

test('an answered question and a reached goal say so', { tag: '@phone-only' }, async ({ playground, page }) => {
  await reopen(page, 2);
  await press(page, 'Two');
  await expect(label(page)).toHaveText('Not quite');
  await press(page, 'Continue');
  await crashAtGoal(playground, 'n3');
  const tries = await storedTries(page);

  await reopen(page, 1);
  await press(page, 'Continue');
  await expect(label(page)).toHaveText('Answered');
  await expect(note(page, 'You answered “Two”. Your first answer counts.')).toBeInViewport();
  await press(page, 'One');
  await expect(label(page)).toHaveText('Your first answer was wrong.');
  await press(page, 'Continue');
  await expect(label(page)).toHaveText('Already done');
  await expect(note(page, 'You’ve already reached this goal')).toBeInViewport();
  await press(page, 'Show me');
  await expect(label(page)).toHaveText('Done!');
  expect(await storedTries(page)).toEqual(tries);
});

test('an answer is judged by the run in which it was given', { tag: '@phone-only' }, async ({ playground, page }) => {
  await reopen(page, 3);
  await crashAtGoal(playground, 'n3');
  await press(page, 'Yes');
  await expect(label(page)).toHaveText('Right!');

  for (const wasShown of [true, false]) {
    // Without `right`, the tab was closed before the run had shown its answer.
    if (!wasShown)
      await page.evaluate(() => {
        const key = 'raft-playground.attempts';
        localStorage[key] = localStorage[key].replace(/,"right":\d/, '');
      });
    await reopen(page, 3);
    await crashAtGoal(playground, 'n2');
    await press(page, 'Show the answer');
    await expect(label(page)).toHaveText('Your first answer was right.');
    await expect(note(page, 'In this run, the answer is “No”.')).toBeInViewport();
    expect((await storedTries(page)).at(-1)).toMatchObject({ stop: 4, choice: 1, right: 1 });
  }
});
