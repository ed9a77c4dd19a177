// A lecturer writes a lesson and gives it to students.

import { readFileSync } from 'node:fs';
import { lessonTemplate } from '../../src/content/lessons/template.ts';
import { COMMENTED_TEXT, LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { decodeLink } from '../../src/links/link.ts';
import { FOR_LECTURE_LINE } from '../../src/scenario/forStudents.ts';
import { expect, offeredLink, rewrite, test } from '../support/fixtures.ts';

test('a lesson is written beside its preview, outlasts a reload, and opens for students', async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await playground.menu('Write a lesson');
  const editor = page.getByRole('textbox', { name: 'Lesson text' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(lesson).toContainText('This server leads.');

  await rewrite(editor, lessonTemplate().replace('await value x=1', 'await value x=2'));
  await expect(page.getByRole('button', { name: /Line 8 needs a change/ })).toBeVisible();
  await expect(editor.locator('[data-mark^=✗] + .line-note').first()).toContainText('wait for something else');
  await expect(page.getByRole('button', { name: 'Copy link for students' })).toBeDisabled();

  await test.step('the text shows the right choice, and a goal that is won too easily', async () => {
    const question = 'question Who leads? {\nchoice n2\nchoice n1\ncorrect\n}\nreveal';
    const goal = 'goal Stop all elections. { reach no leader; solve crash n1, n2, n3 }';
    await rewrite(editor, `raft 1; timeout n1; await leader\n${question}\n${goal}`);
    await expect(editor.locator('[data-mark="✓ right choice"]')).toHaveText('choice n1');
    await expect(editor.locator('.line-note')).toHaveText(['The right choice is “n1”.', /^“crash n1” alone/]);
    await expect(page.locator('.script-verdict')).toHaveText('It runs to its end, but line 8 has a warning');
    await expect(page.getByRole('button', { name: 'Copy link for students' })).toBeEnabled();
  });

  await rewrite(editor, lessonTemplate().replace('This server leads', 'Homework'));
  await expect(lesson).toContainText('It follows the new');
  await page.reload();
  await expect(lesson).toContainText('Homework');
  await editor.getByText('has it, too').click();
  await expect(lesson).toContainText('has it, too');

  const { link } = await playground.shared();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(lesson).toContainText('Homework');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(lesson.getByRole('button', { name: 'No', exact: true })).toBeEnabled();
  await expect(page.getByText('has it, too')).toHaveCount(0);
});

test('the editor gives out its own text without comments, or says what is in the way', async ({
  playground,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.clock.install();
  await playground.open();
  await playground.menu('Write a lesson');
  const editor = page.getByRole('textbox', { name: 'Lesson text' });
  const dialog = page.getByRole('dialog');
  const share = () => page.getByRole('button', { name: 'Share this moment' }).click();
  const textIn = (link = '') => {
    const decoded = decodeLink(link.replaceAll('&amp;', '&'));
    return decoded.ok ? decoded.link.text : '';
  };
  await expect(page.locator('.script-verdict')).toContainText('runs to its end');

  await test.step('neither Share nor Ctrl+P offers an older or a broken lesson', async () => {
    for (const [text, reason] of [
      [`${LESSON_TEXT}bogus line`, 'error in line 34'],
      [LESSON_TEXT.replace('role != down', 'role = down'), 'Line 32 needs a change'],
    ] as const) {
      await rewrite(editor, text);
      for (const open of [share, () => page.keyboard.press('ControlOrMeta+p')]) {
        await open();
        await expect.soft(dialog.getByRole('alert')).toContainText(reason);
        await expect.soft(dialog.getByRole('button', { name: /Copy link|Handout/ })).toHaveCount(0);
        await page.keyboard.press('Escape');
      }
    }
  });

  await test.step('Share waits for what was just typed', async () => {
    await page.clock.pauseAt(Date.now() + 600_000);
    await rewrite(editor, COMMENTED_TEXT.replace('n1 leads.', 'The newest.'));
    await share();
    await expect.soft(dialog).toContainText('checking your lesson');
    await page.clock.resume();
    await expect(dialog).toContainText('everything except your comments');
  });

  await test.step('no link, embed or file has a comment', async () => {
    for (const name of ['More', 'Embed in a web page', 'Save as a file'])
      await dialog.getByText(name, { exact: true }).click();
    for (const kind of await dialog.getByRole('radio').all()) {
      await kind.check();
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        dialog.getByRole('button', { name: 'HTML', exact: true }).click(),
      ]);
      for (const link of [
        await offeredLink(page),
        /src="(.*?)"/.exec(await dialog.getByLabel(/^HTML code/).inputValue())?.[1],
        /data-moment="(.*?)"/.exec(readFileSync(await file.path(), 'utf8'))?.[1],
      ]) {
        expect(textIn(link)).toContain('The newest.');
        expect(textIn(link)).not.toContain('secret');
      }
    }
    await page.keyboard.press('Escape');
  });
});

test('the click after “Link copied” reaches its button', async ({ playground, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await playground.open();
  await playground.menu('Write a lesson');
  const lecture = page.getByRole('button', { name: 'Copy link for the lecture' });
  const place = (await lecture.boundingBox())!;
  await page.getByRole('button', { name: 'Copy link for students' }).click();
  await expect(page.getByRole('button', { name: 'Link copied', exact: true })).toBeVisible();
  expect.soft(await lecture.boundingBox()).toEqual(place);
  await lecture.click({ position: { x: place.width - 10, y: 10 }, delay: 50 });
  await expect
    .poll(async () => decodeLink(await page.evaluate(() => navigator.clipboard.readText())))
    .toMatchObject({ link: { text: expect.stringContaining(FOR_LECTURE_LINE) } });
});

test('a lesson that is shared from Play opens as a lesson', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&tab=scenario&t=${encodeURIComponent(lessonTemplate())}`);
  await expect(page.getByText('has it, too')).toBeVisible();
  const { link } = await playground.shared();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('This server leads.');
  await expect(page.getByText('has it, too')).toHaveCount(0);
});

test('Share in the preview says that a link to an answer opens at the question', async ({ playground, page }) => {
  await playground.open();
  await playground.menu('Write a lesson');
  await rewrite(page.getByRole('textbox', { name: 'Lesson text' }), LESSON_TEXT);
  await expect(page.locator('.script-verdict')).toContainText('runs to its end');
  await page.getByRole('textbox', { name: 'Lesson text' }).getByText('How many of three').click();
  await page.getByRole('button', { name: 'Two', exact: true }).click();
  await expect(page.locator('#root .lesson-kind')).toHaveText('Not quite');
  await page.locator('.topbar-share').click();
  await page.getByRole('radio').last().check();
  await expect(page.locator('.share-intro')).toContainText('gets its start instead');
  const link = await offeredLink(page);
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.locator('.notice')).toContainText('opens at the task’s start');
  await expect(page.getByRole('button', { name: 'Two', exact: true })).toBeEnabled();
  await expect(page.getByText('One of three is no majority.')).toHaveCount(0);
});
