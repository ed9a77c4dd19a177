// A homework goes from a lecturer to students, and back to a table.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { chapterQuiz } from '../../src/content/lessons/quiz.ts';
import { LESSON, LESSON_TEXT, studentFile } from '../../src/homework/homework.fixture.ts';
import { encodeLink } from '../../src/links/link.ts';
import { studentLink } from '../../src/links/studentLink.ts';
import { ENGINE_VERSION } from '../../src/model/base/version.ts';
import { axeViolations } from '../support/axe.ts';
import { dropFolder } from '../support/dropFolder.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, type Playground, playgroundOn, rewrite, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';

test.use({ contextOptions: { reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'] } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Saves the file by keyboard, and returns its name and text. */
async function handIn(page: Page, name: string, summary = 'The file has') {
  await button(page, 'Hand in…').focus();
  for (const key of ['Shift+Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('textbox', { name: 'Your name' })).toBeFocused();
  await expect(page.getByRole('dialog')).toContainText(summary);
  await page.keyboard.type(name);
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  await expect(page.getByText(/^Saved as .*\.json/)).toBeVisible();
  await page.keyboard.press('Escape');
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8') };
}

function drop(page: Page, files: readonly { name: string; text: string }[]) {
  return page.evaluate((dropped) => {
    const dataTransfer = new DataTransfer();
    for (const { name, text } of dropped) dataTransfer.items.add(new File([text], name));
    dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
  }, files);
}

const rows = (page: Page) => page.getByRole('region', { name: 'Grades' }).locator('tbody tr');

// src/homework/grade.test.ts grades the same file with its id.
test('a file for an earlier text of a built-in lesson is graded, even without an id', async ({ playground, page }) => {
  const lesson = { id: null, title: 'The puzzle of Figure 8', revision: '2pIZ', seed: 1 };
  const answers = [5, 7].map((stop) => ({ stop, choice: 2, moves: [] }));
  await playground.open();
  await drop(page, [{ name: 'a.json', text: studentFile('Ada', { lesson, answers }) }]);
  await expect(rows(page)).toContainText(['1/3']);
});

test('a run becomes a question, which is answered on a phone and gets its mark', async ({ playground, browser }) => {
  const { page } = playground;
  const text = 'raft 1\nnodes 3  clerks 0\nby hand\n@0 timeout n1\n@100 partition n1 | rest\n@200 note n1 is lost.';
  await playground.open(momentUntil(text, 't > 200ms').link);
  const step = await playground.step();
  await page.keyboard.press('ControlOrMeta+Shift+L');
  await page.getByRole('radio', { name: 'Ask what happens next' }).check();
  await page.getByLabel('Your question').fill('Can the other two elect a leader?');
  for (const [i, choice] of ['Yes', 'No'].entries())
    await page.getByLabel(`Choice ${i + 1}`, { exact: true }).fill(choice);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert').filter({ hasText: 'Mark the right choice' })).toBeVisible();
  await page.keyboard.press('Space');
  await page.getByLabel('Why is it right?').fill('word '.repeat(51));
  await expect(page.getByRole('alert').filter({ hasText: 'Shorten it to 50' })).toBeVisible();
  await page.getByLabel('Why is it right?').clear();
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  await button(page, 'Copy link').click();
  await expect(button(page, 'Copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const phone = await browser.newPage({ reducedMotion: 'reduce', viewport: SCREENS.phone, hasTouch: true });
  const student = playgroundOn(phone);
  await phone.goto(link);
  await expect(button(phone, 'Yes')).toBeVisible();
  await expect(phone.getByText(/no majority|n1 is lost/)).toHaveCount(0);
  await button(phone, 'Yes').tap();
  await expect(student.inRole('leader')).toHaveCount(2);
  await button(phone, 'Next').tap();
  const file = await handIn(phone, 'Ada', 'Questions answered, right or wrong: 1 of 1.');
  await phone.getByRole('button', { name: /^Go on in Play/ }).tap();
  await expect(phone.locator('.timeline')).toBeVisible();
  await expect(student.inRole('leader')).toHaveCount(2);
  expect(student.complaints).toEqual([]);
  await phone.context().close();

  await test.step('after a reload, the form is back, and gives the same link', async () => {
    await page.reload();
    await playground.atStep(step);
    await button(page, 'Share this moment').click();
    await page.getByRole('radio', { name: 'Ask what happens next' }).check();
    await expect(page.getByLabel('Your question')).toHaveValue('Can the other two elect a leader?');
    await expect(button(page, 'Copy link')).toHaveAttribute('value', link);
    await page.getByText('open it as a lesson').click();
    await expect(page.getByText('It runs to its end')).toBeVisible();
    await playground.area('Play');
    await expect(playground.story).toContainText('The sender cut');
    await playground.atStep(step);
    await button(page, 'Share this moment').click();
    await page.getByRole('radio', { name: 'Ask what happens next' }).check();
    await expect(button(page, 'Copy link')).toHaveAttribute('value', link);
    await page.getByText('open it as a lesson').click();
  });

  await test.step('the editor refuses the link, and the question is among the drafts', async () => {
    await rewrite(page.getByRole('textbox', { name: 'Lesson text' }), link);
    await expect(page.locator('.script-verdict')).toContainText('The editor doesn’t open links');
    await drop(page, [file]);
    await expect(rows(page)).toHaveText(['Ada1/1']);
    await page.keyboard.press('Escape');
    await playground.menu('Save or load your work');
    await page.getByText('A question whose link you copied').click();
    await button(page, 'Open as a lesson').click();
    await button(page, 'Copy link for students').click();
    await expect(button(page, 'Link copied')).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  });
});

/** Goes through the editor's template: a stop, a question, a goal and a stop. */
async function doLesson({ page, inRole }: Playground, answer: string, givesUp: boolean, isFirstTry = true) {
  await button(page, 'Continue').click();
  if (isFirstTry) await expect(page.getByText('Your first answer counts.')).toBeVisible();
  await button(page, answer).click();
  await expect(page.getByText('has it, too')).toBeVisible();
  await button(page, 'Continue').click();
  await expect(page.getByText(isFirstTry ? 'Your turn' : 'Already done')).toBeVisible();
  if (givesUp)
    for (const name of ['Hint', 'Give up and see a solution (0 points)', 'Continue']) await button(page, name).click();
  else await inRole('crashed').click();
  await button(page, 'Next').click();
}

test('a homework goes from the editor, through three students, to a table', async ({ playground, browser }, info) => {
  const { page } = playground;
  await playground.open();
  await playground.menu('Write a lesson');
  await button(page, 'Copy link for students').click();
  await expect(button(page, 'Link copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const folder = info.outputPath('class');
  mkdirSync(folder, { recursive: true });
  for (const [name, answer, givesUp] of [
    ['Ada', 'No', false],
    ['=Bob', 'Yes', false],
    ['李雷', 'Yes', true],
  ] as const) {
    const student = playgroundOn(await browser.newPage({ reducedMotion: 'reduce' }));
    await student.page.goto(link);
    await doLesson(student, answer, givesUp);
    if (name === '=Bob') {
      await student.page.reload();
      await button(student.page, 'Next').click();
      await button(student.page, 'Start again').click();
      await doLesson(student, 'No', false, false);
    }
    await expect(student.page.getByText(`Questions: ${Number(answer === 'No')} of 1 right`)).toBeVisible();
    const goals = `Goals reached: ${Number(!givesUp)} of 1.`;
    await expect(student.page.getByText(goals)).toBeVisible();
    const file = await handIn(student.page, name, `Questions answered, right or wrong: 1 of 1. ${goals}`);
    writeFileSync(join(folder, file.name), file.text);
    expect(student.complaints).toEqual([]);
    await student.page.context().close();
  }
  writeFileSync(join(folder, 'cut.json'), '{"format": "raft-playground-homework", "ver');
  writeFileSync(join(folder, '.DS_Store'), '\0');

  await dropFolder(page, folder);
  await expect(rows(page)).toHaveText(['=Bob1/2', 'Ada2/2', '李雷0/2']);
  await expect(page.getByRole('region', { name: 'Not graded' }).getByRole('listitem')).toHaveText([
    /^class\/cut\.json The file was cut off/,
  ]);
  await expect(page.getByRole('region', { name: 'Most often wrong' }).getByRole('listitem')).toHaveText([
    /Is x lost\?2 of 3/,
    /Restart the crashed server\.1 of 3/,
  ]);
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  const [csv] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as CSV').click()]);
  expect(readFileSync(await csv.path(), 'utf8')).toContain("\r\n'=Bob,1,2,0,1,class/Bob-my-first-lesson.json,\r\n");
  for (const name of ['Remove Ada', 'Remove class/cut.json']) await button(page, name).click();
  await expect(rows(page)).toHaveText(['=Bob1/2', '李雷0/2']);
  await expect(page.getByText('2 of 2 files graded')).toBeVisible();

  // Files that are dropped on the editor don't become a part of the lesson.
  await page.keyboard.press('Escape');
  const editor = page.getByRole('textbox', { name: 'Lesson text' });
  await editor.evaluate(
    (target, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'a.json'));
      target.dispatchEvent(
        new DragEvent('drop', {
          dataTransfer,
          bubbles: true,
          composed: true,
          cancelable: true,
          clientX: 200,
          clientY: 300,
        }),
      );
    },
    readFileSync(join(folder, 'Ada-my-first-lesson.json'), 'utf8'),
  );
  await button(page, 'Grade only the new files').click();
  await expect(rows(page)).toHaveText(['Ada2/2']);
  await button(page, 'Clear').click();
  await page.keyboard.press('Escape');
  await expect(editor).not.toContainText('raft-playground-homework');

  // After an edit, only the link has the lesson that the students got.
  await rewrite(editor, 'raft 1\nstop Another one.');
  await button(page, 'Grade homework').click();
  await page.getByText('Grade against another lesson').click();
  await page.getByRole('textbox', { name: /^Its link/ }).fill(link);
  await button(page, 'Use this lesson').click();
  await expect(page.getByText('Lesson: My first lesson')).toBeVisible();
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expect(rows(page)).toHaveText(['=Bob1/2', 'Ada2/2', '李雷0/2']);
});

test('a test goes on after a reload, shows no text, and is graded when its file is dropped', { tag: '@quick' }, async ({
  playground,
}) => {
  const { page } = playground;
  await page.addInitScript(() => localStorage.setItem('raft-playground.lessons', '{"lesson":"quiz-logs"}'));
  await playground.open('');
  const choices = page.getByRole('list', { name: 'Answers' }).getByRole('button');
  for (const next of ['Continue', 'Continue', 'Next']) {
    await choices.first().click();
    await expect(choices.first()).toBeDisabled();
    if (next === 'Next') await page.reload();
    await expect(choices.first()).toHaveAttribute('aria-pressed', 'true');
    await button(page, next).click();
  }
  const score = /^\d/.exec(String(await page.getByRole('heading', { name: /of 3 right/ }).textContent()));
  const file = await handIn(page, 'Ada');
  expect(JSON.parse(file.text).answers).toHaveLength(3);
  await drop(page, [file]);
  await expect(rows(page)).toHaveText([`Ada${score}/3`]);
  await page.keyboard.press('Escape');

  await button(page, 'Share this moment').click();
  await expect(page.getByText('Embed in a web page')).toBeAttached();
  await expect(page.getByText('Scenario text')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await playground.command('Show Script');
  await expect(playground.view('Script')).toHaveText(/text isn’t shown/);
});

test('a finished test waits for its hand-in, and a retry or a lecture begins anew', async ({ playground }) => {
  const { page } = playground;
  await page.addInitScript(() => {
    localStorage['raft-playground.lessons'] ??= '{"lesson":"quiz-logs"}';
  });
  await playground.open('');
  const choices = page.getByRole('list', { name: 'Answers' }).getByRole('button');
  const score = page.getByRole('heading', { name: /of 3 right/ });
  for (const next of ['Continue', 'Continue', 'Next']) {
    await choices.first().click();
    await expect(choices.first()).toBeDisabled();
    await button(page, next).click();
  }
  const file = JSON.parse((await handIn(page, 'Ada')).text);

  await page.goto('./THIRD-PARTY-NOTICES.txt');
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('./');
  await expect(score).toBeVisible();
  expect(JSON.parse((await handIn(page, 'Ada')).text)).toMatchObject({ lesson: file.lesson, answers: file.answers });
  await page.keyboard.press('Escape');
  await button(page, 'Try again').click();
  await expect(choices.first()).toBeEnabled();

  await page.getByRole('button', { name: /Lessons/ }).click();
  await page.locator('#quiz-logs').click();
  await expect(score).toBeVisible();
  await page.keyboard.press('Shift+F');
  await expect(choices.first()).toBeEnabled();
  await page.keyboard.press('PageDown');
  await expect(page.getByLabel('Right', { exact: true })).toBeVisible();
});

test('a finished test outlasts a retry, a presentation and a classmate’s link', { tag: '@phone-only' }, async ({
  playground,
  page,
}) => {
  await page.addInitScript(() => {
    localStorage['raft-playground.lessons'] ??= '{"lesson":"quiz-logs"}';
  });
  const choice = page.getByRole('list', { name: 'Answers' }).getByRole('button').first();
  const score = page.getByRole('heading', { name: /of 3 right/ });
  const isAtQuestion = (number: number) =>
    expect(button(page, `Step ${number} of 3`)).toHaveAttribute('aria-current', 'step');
  async function answer(next?: string) {
    await choice.click();
    await expect(choice).toBeDisabled();
    if (next) await button(page, next).click();
  }
  async function newVisit(link = '') {
    await page.goto('./THIRD-PARTY-NOTICES.txt');
    await page.evaluate(() => sessionStorage.clear());
    await page.goto(`./${link}`);
  }
  async function chooseInLessons(item: string) {
    await page.getByRole('button', { name: /Lessons/ }).click();
    await page
      .getByRole('group', { name: /^When logs differ/ })
      .getByText(item)
      .click();
  }
  await playground.open('');
  for (const next of ['Continue', 'Continue', 'Next']) await answer(next);
  const { lesson, answers } = JSON.parse((await handIn(page, 'Ada')).text);

  await test.step('a retry that skips the first question goes on', async () => {
    await button(page, 'Try again').click();
    await expect(choice).toBeEnabled();
    await button(page, 'Step 2 of 3').click();
    await isAtQuestion(2);
    await answer();
    await newVisit();
    await expect(choice).toBeEnabled();
    await isAtQuestion(3);
  });

  await test.step('a presentation and a link have attempts of their own', async () => {
    await page.reload();
    await isAtQuestion(3);
    await page.keyboard.press('Shift+F');
    await isAtQuestion(1);
    await answer();
    await newVisit(`#v=1&e=${ENGINE_VERSION}&stop=1&t=${encodeURIComponent(chapterQuiz('logs', 2_000_000))}`);
    await answer();
    await chooseInLessons('Test yourself');
    await isAtQuestion(3);
  });

  await answer('Next');
  await expect(page.locator('.lesson-kind')).toHaveText('Not finished yet');
  await chooseInLessons('Your last score');
  await expect(page.locator('.lesson-kind')).toHaveText(/assed/);
  expect(JSON.parse((await handIn(page, 'Ada')).text)).toMatchObject({ lesson, answers });

  await chooseInLessons('Test yourself');
  await isAtQuestion(1);
  await answer();
  await newVisit();
  await expect(score).toBeVisible();
  expect(JSON.parse((await handIn(page, 'Ada')).text).lesson.seed).not.toBe(lesson.seed);
});

for (const reducedMotion of ['reduce', 'no-preference'] as const) {
  test(`the forward button gives up neither a question nor a goal, with motion set to ${reducedMotion}`, async ({
    playground,
  }) => {
    const { page } = playground;
    await page.emulateMedia({ reducedMotion });
    await playground.open(`#${encodeLink(studentLink(LESSON))}`);
    await expect(page.locator('.lesson-text')).toHaveText('n1 leads.');
    const forward = page.locator('.lesson-forward');
    const pressOften = async () => {
      await forward.dblclick();
      for (const key of ['ArrowRight', 'ArrowRight', 'Space', 'PageDown']) await page.keyboard.press(key);
      await expect(forward).toBeDisabled();
    };
    await pressOften();
    await expect(button(page, 'One')).toBeEnabled();
    await button(page, 'Give up and see the answer (0 points)').click();
    await expect(page.getByText('You gave this up, so you get no point for it.')).toBeVisible();
    await expect(page.getByLabel('Right', { exact: true })).toHaveCount(0);
    await pressOften();
    await expect(button(page, 'Give up and see a solution (0 points)')).toBeVisible();
  });
}

test('the zip archive from Canvas is graded, and the gradebook comes back filled', async ({ playground }, info) => {
  const { page } = playground;
  const folder = info.outputPath('downloads');
  const book = (a: string, b: string) => `Student,ID,Section,Logs (7),Votes (8)\nAda,11,,,${a}\nAda,12,,1,${b}\n`;
  const files = { 'a_11_5_a.json': studentFile('Ada'), 'a_12_6_a.json': studentFile('Ada', { answers: [] }) };
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'all.zip'),
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))),
  );
  await playground.open();
  await dropFolder(page, join(folder, 'all.zip'));
  await expect(page.getByRole('dialog')).toBeVisible();
  await drop(page, [
    { name: 'lesson.raft', text: LESSON_TEXT },
    { name: 'book.csv', text: book('', '') },
  ]);
  await expect(rows(page)).toHaveText(['AdaID 11same namea_11_5_a.json3/3', 'AdaID 12same namea_12_6_a.json0/3']);
  await page.getByRole('combobox', { name: 'Column for the grades' }).selectOption('Votes (8)');
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the filled sheet').click()]);
  expect(readFileSync(await saved.path(), 'utf8')).toBe(book('3', '0'));
});

test('the code for exercises is handed in, and tested again', async ({ playground }) => {
  const { page } = playground;
  const code = {
    electionQuorum: 'return Math.floor(servers / 2) + 1;',
    adoptTerm: 'for (const a = []; ; ) a.push("x".repeat(1e6));',
  };
  await page.addInitScript(
    (saved) => localStorage.setItem('raft-playground.exercises', saved),
    JSON.stringify({ code, passed: code }),
  );
  await playground.open();
  await playground.area('Build');
  await drop(page, [await handIn(page, 'Ada')]);
  await expect(rows(page)).toHaveText(['Ada1/12']);
  await page.getByText('Grade against another lesson').click();
  await page.getByRole('textbox', { name: /^Its link/ }).fill('adoptTerm');
  await page.keyboard.press('Enter');
  await expect(rows(page)).toHaveText(['Ada0/1']);
  await drop(page, [{ name: 'class.zip', text: 'PK\u0003\u0004' }]);
  await expect(page.getByRole('region', { name: 'Not graded' })).toContainText('class.zip The zip archive is cut off');
  await expect(rows(page)).toHaveText(['Ada0/1']);
});
