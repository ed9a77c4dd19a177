// A user who presses at once, while the engine's replies or a download are held back.
import type { Page } from '@playwright/test';
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { encodeLink } from '../../src/links/link.ts';
import { ELECTED, linkToText, momentAfter } from '../support/engine.ts';
import { expectStop, FIRST_STOPS, firstLessonAt } from '../support/firstLesson.ts';
import { delayRequest, expect, type Playground, playgroundOn, test } from '../support/fixtures.ts';
import { controlEngine } from '../support/heldEngine.ts';
import { homeworkAt, storedStop, storedTries } from '../support/storedWork.ts';
import { STORY_QUESTION } from '../support/storyQuestion.ts';

const PHONE = { tag: '@phone-only' };
const BOOK = '**/assets/data-*.js';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

test('the engine’s first reply shows the stop that was asked for', PHONE, async ({ playground, page }) => {
  const engine = await controlEngine(page, true);
  const ways: [name: string, stop: number, go: () => Promise<unknown>][] = [
    ['a link', 5, () => page.goto(`./${firstLessonAt(5)}`)],
    ['a dot', 19, () => button(page, 'Step 19 of').click()],
    ['a reload', 19, () => page.reload()],
    ['a return visit', 19, () => page.goto('./')],
  ];
  for (const [name, stop, go] of ways) {
    await test.step(name, async () => {
      await go();
      await engine.answerOnce();
      await expectStop(page, stop);
      await expect.poll(() => storedStop(page)).toBe(stop);
    });
  }
  await playground.area('Play');
  await engine.release();
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.area('Learn');
  await expectStop(page, 19);
  expect(await storedStop(page)).toBe(19);
});

test('a press on the way back to homework gives nothing up', PHONE, async ({ playground, page }) => {
  const engine = await controlEngine(page);
  await playground.open(homeworkAt(LESSON_TEXT, 2));
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.standsStill();
  await engine.hold();
  await playground.area('Learn');
  await engine.hasReply();
  await page.locator('.lesson-forward').click();
  await engine.release();
  await expectStop(page, 2);
  await playground.standsStill();
  expect(await storedTries(page)).toEqual([]);
});

test('a question’s controls stay where they first appear', PHONE, async ({ playground, page }) => {
  const bring = await delayRequest(page, '**/assets/{GiveUp,StoryButton,LessonStory}-*.js');
  await playground.open(homeworkAt(STORY_QUESTION, 1));
  await page.evaluate(() => firstVisit?.loaded);
  const tops = () =>
    page.locator('.lesson button:visible').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().y));
  const before = await tops();
  bring();
  await expect(button(page, 'Give up')).toBeVisible();
  await expect(page.locator('.lesson-story')).toBeAttached();
  expect(await tops()).toEqual(before);
});

test('a dialog’s Close stays in place when the engine answers', { tag: '@phone' }, async ({ playground, page }) => {
  const engine = await controlEngine(page);
  const dialog = page.getByRole('dialog');
  async function expectCloseToStay(opener: string, content: string): Promise<void> {
    await engine.hold();
    await button(page, opener).click();
    await engine.hasReply();
    const close = dialog.getByRole('button', { name: 'Close' });
    const before = await close.boundingBox();
    await engine.release();
    await expect(dialog.locator(content).first()).toBeVisible();
    expect.soft(await close.boundingBox(), opener).toEqual(before);
    await expect(dialog).toBeInViewport({ ratio: 1 });
    await close.click();
  }

  // After a jump over several steps, Share has to ask for the fingerprint.
  const text = 'raft 1\nnodes 3  latency 10  election 500..900\nbug vote-twice\ntimeout n1, n2\n';
  await playground.open(momentAfter(text, 'leader').link);
  await playground.jump('Jump to the start');
  await playground.atStep(0);
  await playground.standsStill();
  await expectCloseToStay('Share this moment', '.copy-link');
  await expectCloseToStay('Compare without bugs', '[data-node]');

  const chart = 'raft 1\nvary election 150..300 | election 600..900\nawait leader\nmeasure took = now\nend\n';
  await page.goto(`./#v=1&runs=10&t=${encodeURIComponent(chart)}`);
  await expect(page.getByText('20 runs in all')).toBeVisible();
  await button(page, /median: pick/)
    .last()
    .click();
  await expectCloseToStay('Side by side', '[data-node]');
});

test('a lesson’s end takes no tap until it has loaded, but the top bar does', PHONE, async ({ playground, page }) => {
  const bring = await delayRequest(page, '**/LessonEnding-*.js');
  await playground.open(firstLessonAt(FIRST_STOPS.length));
  await page.locator('.lesson-forward').click();
  await expect(page.getByText('Loading…')).toBeVisible();
  for (const [width, height] of [
    [844, 340],
    [320, 256],
    [390, 664],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.getByText('Loading…')).toBeInViewport();
    await page.getByText('Loading…').click({ trial: true });
  }
  await button(page, 'Lessons').click({ force: true });
  await button(page, /^Area/).click({ trial: true });
  bring();
  await expect(button(page, 'Go on in Play')).toBeVisible();
  await expect(page.getByRole('menu')).toHaveCount(0);
});

async function openJobForm(playground: Playground) {
  await playground.scenarioButton.click();
  await playground.page.getByRole('menuitem', { name: /^Start a MapReduce job/ }).click();
  return playground.page.getByRole('dialog', { name: 'Start a MapReduce job' });
}

test('the job’s form stays during the download, and Cancel keeps the old run', async ({ playground, page }) => {
  const engine = await controlEngine(page);
  const bring = await delayRequest(page, BOOK);
  await playground.open(ELECTED.link);
  const form = await openJobForm(playground);
  await button(page, 'Start job').click();
  await expect(form.getByText('Loading the job…')).toBeVisible();
  await button(page, 'Cancel').click();
  bring();
  await page.waitForEvent('requestfinished', (request) => request.url().includes('/data-'));
  await openJobForm(playground);
  await engine.hold();
  await button(page, 'Start job').click();
  await engine.answerOnce();
  await expect(form).toBeHidden();
  await expect(page.getByText('Loading the job…')).toBeVisible();
  await playground.atStep(ELECTED.step);
  await engine.release();
  await expect(playground.node('w1')).toBeVisible();
});

test('a book that fails keeps the form’s text and the old run, and a link says so', async ({ page }) => {
  const playground = playgroundOn(page);
  await page.route(BOOK, (route) => route.abort());
  await playground.open(ELECTED.link);
  const form = await openJobForm(playground);
  await form.getByLabel('Seed', { exact: true }).fill('4711');
  await button(page, 'Start job').click();
  await expect(form.getByText('The book couldn’t be downloaded')).toBeVisible();
  await expect(form.getByLabel('Seed', { exact: true })).toHaveValue('4711');
  await playground.atStep(ELECTED.step);
  await page.goto('./#v=1&p=word-count');
  await expect(page.getByRole('heading', { name: 'The book couldn’t be downloaded' })).toBeVisible();
});

test('no press reaches the run that a job replaces', { tag: '@phone-first' }, async ({ playground, page }) => {
  const bring = await delayRequest(page, BOOK);
  await playground.open(ELECTED.link);
  await playground.tool('Crash').focus();
  await page.goto('./#v=1&p=word-count');
  await expect(page.getByText('Loading the job…')).toBeVisible();
  await playground.tool('Crash').dispatchEvent('click');
  await page.keyboard.press('ArrowRight');
  await playground.standsStill();
  await playground.atStep(ELECTED.step);
  bring();
  await expect(playground.node('w1')).toBeVisible();
  await expect(page.getByText('Loading the job…')).toHaveCount(0);
});

test('F8 right after an edit acts on the edited run', async ({ playground, page }) => {
  const engine = await controlEngine(page);
  const text = 'raft 1\nwait 100\ncrash n1\n';
  await playground.open(`#${encodeLink({ ...linkToText(text), breakpoints: [{ text: 'line 3', isOn: true }] })}`);
  await playground.show('Script');
  const editor = playground.view('Script').locator('.cm-content');
  await expect(page.locator('.script-verdict')).toHaveAttribute('aria-busy', 'false');
  await engine.hold();
  await editor.press('ControlOrMeta+Home');
  await editor.press('End');
  await page.keyboard.insertText('\nwait 50');
  await page.keyboard.press('F8');
  await engine.release();
  await expect(page.getByText('Breakpoint: line 4')).toBeVisible();
  expect(await playground.standsStill()).toBe(150);
});

for (const view of ['tab=step', 'tab=logs&sel=n1']) {
  test(`an embed with ${view} reports the moment that it was sent to`, async ({ page }) => {
    await page.goto('./embed.html');
    const messages = page.getByRole('list', { name: 'Messages from the frame' });
    await expect(messages).toContainText('"ready"');
    await messages.evaluate((list) => list.replaceChildren());
    await page
      .locator('iframe')
      .evaluate((frame, src) => frame.setAttribute('src', src), `./?embed=dark#v=1&p=figure-8&${view}`);
    await expect(messages).toContainText('"ready"');
    await expect(page.frameLocator('iframe').locator('.step-panel, .inspector').first()).toBeVisible();
    for (const step of [12, 30, 5]) {
      await page.evaluate((data) => frames[0]?.postMessage(data, '*'), { raft: 'seek', step });
      await expect(messages).toContainText(`"moment","step":${step},`);
    }
  });
}

test('requests that are typed while their code loads are all sent', async ({ playground, page }) => {
  const bringSender = await delayRequest(page, '**/sendRequest-*.js');
  await playground.open('raft 1\nnodes 3\n');
  const field = page.getByRole('textbox', { name: 'Request', exact: true });
  await field.pressSequentially('put a 1\nput b 2\nput c 3\n');
  bringSender();
  await playground.show('Script');
  await playground.hasByHand('call c1 put a 1', 'call c1 put b 2', 'call c1 put c 3');
  await expect(field).toHaveValue('');
});
