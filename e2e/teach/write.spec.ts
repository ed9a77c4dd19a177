// A lecturer writes a lesson and gives it to students.
import { lessonTemplate } from '../../src/content/lessons/template.ts';
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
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
