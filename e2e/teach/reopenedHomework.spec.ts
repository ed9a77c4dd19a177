// Homework that is opened again shows what is done, and gives the grader's verdicts.
import type { Page } from '@playwright/test';
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { delayRequest, expect, offeredLink, type Playground, test } from '../support/fixtures.ts';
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

/** Collects every text that the lesson's panel has had since the page was loaded, however briefly. */
async function watchPanel(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const texts = new Set<string>();
    Object.assign(globalThis, { panelTexts: texts });
    const collect = () => texts.add(document.querySelector('#root .lesson-body')?.textContent ?? '');
    new MutationObserver(collect).observe(document, { subtree: true, childList: true, characterData: true });
  });
  return () => page.evaluate(() => [...Reflect.get(globalThis, 'panelTexts')].join('\n'));
}

test('nothing untrue is shown on the way to a verdict or a score', { tag: '@phone-only' }, async ({ page }) => {
  const panelTexts = await watchPanel(page);
  const headline = page.locator('#root .lesson-text');
  const text = TEXT.replace('reveal', 'wait 60s\nreveal').replace(/goal .*?}/s, '');
  const graderFile = '**/assets/marks-*.js';
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.route(graderFile, (route) => route.abort());
  await page.goto(`./#v=1&stop=2&t=${encodeURIComponent(text)}`);

  await test.step('a first answer isn’t repeated', async () => {
    await press(page, 'One');
    await expect(page.locator('.lesson-forward')).toHaveText('Skip');
    await press(page, 'Step 3 of 3');
    await press(page, 'Yes');
    await expect(label(page)).toHaveText('Right!');
    expect.soft(await panelTexts()).not.toMatch(/You answered|Answered/);
  });

  await test.step('without the grader’s code, an answer that was left by a dot isn’t wrong', async () => {
    await press(page, 'Next');
    await expect.soft(headline).toContainText('couldn’t be checked');
    await expect.soft(page.getByLabel('Not checked yet')).toHaveCount(1);
    await expect(page.getByRole('button', { name: 'Hand in…' })).toBeInViewport();
  });

  await page.unrouteAll();
  const bringGrader = await delayRequest(page, graderFile);
  await test.step('a reload gives nothing up', async () => {
    await page.reload();
    await expect(label(page)).toHaveText('Right!');
    expect.soft(await panelTexts()).not.toMatch(/Given? up|What do you think/);
  });

  await test.step('the score waits for the grader', async () => {
    await press(page, 'Next');
    await expect(headline).toHaveText('Checking your answers…');
    bringGrader();
    await expect(headline).toHaveText('Questions: 2 of 2 right');
  });
});

test('a classmate’s link to the answer opens at the question, and spends no try', async ({ page }) => {
  await reopen(page, 2);
  await press(page, 'Two');
  await expect(label(page)).toHaveText('Not quite');
  await press(page, 'Share this moment');
  const link = await offeredLink(page);
  await expect(page.locator('.share-intro')).toContainText('gets its start instead');
  await page.goto('./THIRD-PARTY-NOTICES.txt');
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => void storage.clear()));
  await page.goto(link);
  await expect(page.locator('.notice')).toContainText('opens at the task’s start');
  await expect(label(page)).toHaveText('What do you think?');
  expect(await storedTries(page)).toEqual([]);
  await press(page, 'One');
  await expect(label(page)).toHaveText('Right!');
});

test('one press gives a task up and shows the sender’s run', { tag: '@phone' }, async ({
  playground,
  page,
  isMobile,
}) => {
  await reopen(page, 3);
  await crashAtGoal(playground, 'n3');
  await press(page, 'No');
  await expect(label(page)).toHaveText('Not quite');
  await press(page, 'Share this moment');
  const link = await offeredLink(page);
  await page.goto('./THIRD-PARTY-NOTICES.txt');
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => void storage.clear()));
  await page.clock.install();
  await page.goto(link);
  const offer = page.getByRole('button', { name: 'Give up and see what was sent (0 points)' });
  await expect(page.locator('.notice')).toContainText('The sender’s moves are left out.');
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
  await page.locator('#root .lesson-text').click();
  await page.clock.fastForward(60_000);
  await expect(offer).toBeInViewport({ ratio: 1 });
  expect(await storedTries(page)).toEqual([]);

  if (isMobile) await offer.tap();
  else {
    await expect(async () => {
      await page.keyboard.press('Tab');
      await expect(offer).toBeFocused({ timeout: 1 });
    }).toPass({ intervals: [0] });
    await page.keyboard.press('Space');
  }
  await expect(label(page)).toHaveText('Given up');
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
  await expect(page.locator('.notice')).toHaveCount(0);
  expect(await storedTries(page)).toMatchObject([{ stop: 4, moves: null, right: 1 }]);
});

test('a goal’s request is in the client’s menu and inspector', { tag: '@phone-only' }, async ({ playground, page }) => {
  const goal = 'goal Write x = 5. {\nreach value x=5 on servers\nsolve call c1 put x 5\n}\nstop All have x = 5.\n';
  await page.goto(`./${homeworkAt(`raft 1\nnodes 3\ntimeout n1\nawait leader n1\n${goal}`, 1)}`);
  await playground.node('c1').tap();
  await expect(page.getByRole('menuitem', { name: /^Put/ })).toHaveText(['Put x 5']);
  await page.getByRole('menuitem', { name: 'Inspect' }).tap();
  await press(page, 'Put x 5');
  await expect.poll(() => storedTries(page)).toMatchObject([{ moves: [expect.stringContaining('put x 5')] }]);
});
