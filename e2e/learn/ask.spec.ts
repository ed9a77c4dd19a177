// A question is asked, its answer is seen with a picture, it plays, and Back loses nothing.
import type { Page } from '@playwright/test';
import { QUESTIONS } from '../../src/content/questions/questions.ts';
import { t } from '../../src/translations/translate.ts';
import { OWN_RULE_TITLES } from '../../src/wording/rules/ruleTitles.ts';
import { axeViolations } from '../support/axe.ts';
import { delayRequest, expect, test } from '../support/fixtures.ts';
import { findOverlaps } from '../support/looks.ts';

const STALE = 'Is it safe to read straight from the leader’s state machine?';
const UNSURE = 'split brain pizza oven recipe';

const field = (page: Page) => page.getByRole('combobox', { name: 'Ask about Raft' });
const answer = (page: Page) => page.locator('main.answer');

async function ask(page: Page, typed: string): Promise<void> {
  await page.getByRole('button', { name: 'Ask or search' }).click();
  await expect(field(page)).toBeFocused();
  await page.keyboard.insertText(typed);
}

test('two actions and the typing lead to a stale read, and Back to the lesson', { tag: ['@quick', '@phone'] }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open('');
  const sentence = await page.locator('.lesson-title').textContent();
  await ask(page, 'can the leader return an old value');
  const first = page.getByRole('option').first();
  await expect(first).toContainText(STALE);
  await expect(page.getByRole('dialog')).toContainText('dissertation, §6.4');
  await expect(page.locator('.moment-picture [data-role=leader]')).toHaveCount(2);
  await (isMobile ? first.tap() : page.keyboard.press('Enter'));
  await expect(answer(page)).toContainText('A leader may have been replaced');
  await expect(playground.inRole('leader')).toHaveCount(2);
  await expect(page).toHaveURL(/#v=1&q=read-from-leader$/);
  await page.goBack();
  await expect(page.locator('.lesson-title')).toHaveText(String(sentence));
  await expect(page.getByRole('button', { name: 'Ask or search' })).toBeFocused();
});

test('text that is inserted while the search loads is kept', { tag: '@phone' }, async ({ playground, isMobile }) => {
  const { page } = playground;
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/Palette[^/]*\.js$/, (route) => released.then(() => route.continue()));
  await playground.open('');
  const button = page.getByRole('button', { name: 'Ask or search' });
  const open = () => (isMobile ? button.tap() : page.keyboard.press('ControlOrMeta+k'));
  await button.focus();
  await open();
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();
  await open();
  await page.keyboard.type('raft ');
  await page.keyboard.insertText('脑裂');
  await page.keyboard.type('?');
  await expect(field(page)).toHaveCount(0);
  release();
  await expect(field(page)).toHaveValue('raft 脑裂?');
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();
});

test('the reader’s run outlasts the pictures and the answer', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=60.452&tab=scenario');
  await playground.command('crash n3');
  await playground.hasByHand('crash n3');
  const [step, drawn] = [await playground.step(), await playground.drawn()];
  await ask(page, STALE);
  await expect(page.locator('.moment-picture [data-node]').first()).toBeVisible();
  await playground.atStep(step);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Back to where you were' }).click();
  await playground.hasByHand('crash n3');
  await expect.poll(playground.drawn).toEqual(drawn);
  await expect(answer(page)).toHaveCount(0);
  await page.goForward();
  await expect(answer(page)).toContainText(STALE);
  await page.reload();
  await expect(answer(page)).toContainText(STALE);
});

test('a link opens the answer, with its lesson one click away', { tag: '@phone-first' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&q=figure-8');
  await expect(answer(page)).toContainText('an earlier term');
  expect(await findOverlaps(page)).toEqual([]);
  expect(await axeViolations(playground)).toEqual([]);
  await answer(page).getByRole('link', { name: 'The puzzle of Figure 8' }).click();
  await expect(page.locator('.lesson-title')).toHaveText('The puzzle of Figure 8');
});

test('an answer plays to its result, can be dragged back, and opens that moment in Play', async ({ playground }) => {
  const { page } = playground;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('#v=1&q=split-brain');
  const slider = page.getByRole('slider');
  await expect(slider).not.toHaveAttribute('aria-valuetext', '100 %');
  await expect(slider).toHaveAttribute('aria-valuetext', '100 %');
  await expect(playground.inRole('leader')).toHaveCount(2);
  await slider.fill('0');
  await expect(playground.inRole('leader')).toHaveCount(1);
  await expect(answer(page)).toContainText('Coming up');
  await slider.fill(String(await slider.getAttribute('max')));
  await page.getByRole('button', { name: 'Try it yourself' }).click();
  await expect(playground.transport('Play')).toBeVisible();
  await expect(playground.inRole('leader')).toHaveCount(2);
  await page.goBack();
  await expect(answer(page)).toContainText('split brain');
});

test('“Try it yourself” is disabled until the answer’s run has loaded', async ({ playground }) => {
  const { page } = playground;
  const release = await delayRequest(page, '**/assets/thread-*.js');
  await page.goto('./#v=1&q=committed-and-applied');
  const button = page.getByRole('button', { name: 'Try it yourself' });
  await expect(button).toBeDisabled();
  release();
  await button.click();
  await expect(playground.transport('Play')).toBeVisible();
});

test('an answer in a lesson’s run leaves the reader’s own lesson where it was', async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  const title = String(await page.locator('.lesson-title').textContent());
  await ask(page, 'How does ReadIndex work?');
  await page.keyboard.press('Enter');
  await expect(answer(page)).toContainText('How does ReadIndex work?');
  await expect(playground.node('n1')).toBeVisible();
  await page.getByRole('button', { name: 'Try it yourself' }).click();
  await expect(playground.transport('Play')).toBeVisible();
  await playground.area('Learn');
  await expect(page.locator('.lesson-title')).toHaveText(title);
  await playground.area('Play');
  await page.getByRole('button', { name: 'Back to the answer' }).click();
  await expect(answer(page)).toContainText('How does ReadIndex work?');
});

test('an answer without a run is only text, and an unknown link says why it fails', async ({ playground }) => {
  const { page } = playground;
  await page.goto('./#v=1&q=raft-and-paxos');
  await expect(page.getByRole('heading', { name: /Paxos/ })).toBeVisible();
  await expect(page.getByRole('slider')).toHaveCount(0);
  await page.goto('./#v=1&q=nothing');
  await expect(page.locator('.fault')).toContainText('no question called "nothing"');
});

async function expectUnsure(page: Page): Promise<void> {
  await expect(page.getByRole('group', { name: 'Closest questions' }).getByRole('option').first()).toContainText(
    'split brain',
  );
  await expect(page.getByRole('button', { name: 'See all questions' })).toBeInViewport();
}

test('an unsure search says so on a phone', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await ask(page, UNSURE);
  await expectUnsure(page);
});

test('the search copes with an input method, unsure and unrelated questions, and a failed test', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('');
  await test.step('the Enter of an input method opens nothing', async () => {
    await ask(page, '脑裂');
    await expect(page.getByRole('option').first()).toContainText(/split brain/i);
    await field(page).dispatchEvent('keydown', { key: 'Enter', isComposing: true });
    await playground.frames(20);
    await expect(field(page)).toBeVisible();
  });
  await test.step('an unsure search says so, and names the question that it answers', async () => {
    await field(page).fill(UNSURE);
    await expectUnsure(page);
    await expect(page.locator('.palette-preview h2')).toContainText('split brain');
  });
  await test.step('a question on another subject leads to the list of all questions', async () => {
    await field(page).fill('Can I bake bread without yeast?');
    await page.getByRole('button', { name: 'See all questions' }).click();
    await expect(page.getByRole('option')).toHaveCount(QUESTIONS.length);
    await expect(field(page)).toHaveValue('');
  });
  await test.step('a failed test leads to the page on its failure, and “homework” to setting one', async () => {
    await page.mouse.move(0, 0); // or the mouse could choose a line of the list
    await field(page).fill('My TestFigure8Unreliable fails');
    await page.keyboard.press('Enter');
    const opened = page.waitForEvent('popup');
    await page.getByRole('link', { name: /failed to reach agreement/ }).click();
    await expect((await opened).getByRole('heading', { level: 1 })).toContainText('failed to reach agreement');
    await ask(page, 'homework');
    await page
      .getByRole('option', { name: /homework.* Tool/i })
      .first()
      .click();
    await expect(page.getByRole('button', { name: 'Grade homework' })).toBeVisible();
  });
});

test('settings, exercises and tools are found and opened', async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await ask(page, 'Spare servers');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'Spare servers' })).toBeFocused();
  await page.keyboard.press('Escape');
  for (const rule of ['grantVote', 'electionQuorum'] as const) {
    const title = t(OWN_RULE_TITLES[rule]);
    await ask(page, title);
    await page.getByRole('option', { name: `${title} Exercise` }).click();
    await expect(page.locator('.task')).toContainText(title);
  }
  await ask(page, '');
  await page.getByRole('option', { name: 'Search for a run that breaks a guarantee' }).click();
  await expect(page.getByRole('tab', { name: 'Search for bugs', selected: true })).toBeVisible();
});
