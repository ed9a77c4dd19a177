// A lesson with `show story`: what was done stands beside the question, and what followed explains the answer.
import { FOR_STUDENTS_LINE } from '../../src/scenario/forStudents.ts';
import { axeViolations } from '../support/axe.ts';
import { expect, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';
import { STORY_QUESTION } from '../support/storyQuestion.ts';

const LINK = `#v=1&t=${encodeURIComponent(STORY_QUESTION)}&stop=1`;
const ACTIONS = [
  'The scenario made n1 time out.',
  'c1 sent “put x 1”.',
  'The scenario cut c1, n1 and n2 off from the other servers.',
  'c1 sent “put x 2”.',
  'c2 sent “put x 3”.',
];
const DECIDING = 'c2 got its answer to “put x 3”: ok.';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the story gives nothing away, then explains the answer, and a look at a line changes nothing', async ({
  playground,
  page,
}) => {
  await page.setViewportSize(SCREENS.laptop);
  await playground.open(LINK);
  const story = page.getByRole('region', { name: 'The story' });
  await expect(story.locator('p, li')).toHaveText(ACTIONS);
  for (const one of await page.locator('.story-action, .lesson-choice').all())
    await expect(one).toBeInViewport({ ratio: 1 });

  // A choice made while looking at an earlier moment answers the question.
  await story.getByRole('button', { name: 'c1 sent “put x 1”.' }).click();
  await expect(page.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  await expect(story.locator('p, li')).toHaveText(ACTIONS);
  await page.getByRole('button', { name: /^c1’s/ }).click();
  await expect(page.locator('.lesson-kind')).toHaveText('Not quite');
  await expect(story).toContainText('The scenario repaired the network.');

  const root = page.locator('[data-step]').first();
  const end = (await root.getAttribute('data-step')) ?? '';
  const places = () => story.locator('p, li').evaluateAll((all) => all.map((row) => row.getBoundingClientRect().top));
  const before = await places();
  for (const name of [/^n1 couldn’t commit/, DECIDING]) {
    await story.getByRole('button', { name }).click();
    await expect(story.getByRole('button', { name })).toHaveAttribute('aria-current', 'true');
    await expect(root).not.toHaveAttribute('data-step', end);
    await expect(page.locator('.lesson-kind')).toHaveText('Not quite');
    expect(await places()).toEqual(before);
  }
  expect(await axeViolations(playground, '.lesson')).toEqual([]);
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(root).toHaveAttribute('data-step', end);
  await page.locator('.lesson-forward').click();
  await expect(page.getByRole('heading', { name: 'Questions: 0 of 1 right' })).toBeVisible();
});

for (const [name, size, query] of [
  ['on a phone', SCREENS.phone, ''],
  ['in a presentation', SCREENS.wideProjector, ''],
  ['in a frame', { width: 800, height: 450 }, '?embed=light'],
] as const)
  test(`${name}, all choices are in sight, and the story is one click away`, async ({ playground, page }) => {
    await page.setViewportSize(size);
    await page.goto(`./${query}${LINK}`);
    const choices = page.locator('.lesson-choice');
    await expect(choices).toHaveCount(3);
    if (name === 'in a presentation') await playground.presentInWindow();
    const done = page.getByRole('button', { name: 'What was done' });
    await expect(done).toBeVisible();
    await expect(choices.last()).toBeInViewport({ ratio: 0.99 });
    await done.click();
    await expect(page.locator('.story-action')).toHaveText(ACTIONS);
    await expect(page.locator('.story-action').last()).toBeInViewport();
    await done.click();
    await choices.first().click();
    await expect(page.locator('.lesson-kind')).toHaveText('Not quite');
    await page.getByRole('button', { name: 'What happened' }).click();
    await expect(page.getByRole('button', { name: DECIDING })).toBeInViewport({ ratio: 0.99 });
  });

test('a handout says what was done at the question, and what followed only with the answer', async ({
  playground,
  page,
}) => {
  await playground.open(LINK);
  await page.keyboard.press('ControlOrMeta+p');
  await expect(page.locator('.paper.ready')).toBeAttached({ timeout: 30_000 });
  await expect(page.locator('.paper-question .paper-story p')).toHaveText(ACTIONS);
  await expect(page.locator('.paper > h2 + section .paper-story')).toContainText(DECIDING);
});

test('on a phone, the scroll hint doesn’t cover “Give up” below three choices that fit', async ({
  playground,
  page,
}) => {
  await page.setViewportSize(SCREENS.phone);
  const text = STORY_QUESTION.replace(/(choice \S+), .*/g, '$1') + FOR_STUDENTS_LINE;
  await playground.open(`#v=1&t=${encodeURIComponent(text)}&stop=1`);
  await expect(page.getByRole('button', { name: 'Give up and see the answer' })).toBeInViewport();
  const hint = () => page.locator('.lesson-body').evaluate((body) => getComputedStyle(body, '::after').opacity);
  await playground.frames(2);
  await expect.poll(hint).toBe('0');
});
