// While one steps, the picture marks the step, and its card is within reach by keyboard and on a phone.
import type { Page } from '@playwright/test';
import { sourceAt } from '../../src/wording/tests/toldStory.fixture.ts';
import { expect, test } from '../support/fixtures.ts';

const figure8 = (at: string) => `#v=1&e=9&p=figure-8&at=${at}`;
const cardOf = (page: Page) => page.locator('.step-panel');
const MARKS = '[data-pointed], [data-band]';

async function expectMarks(page: Page, actor: string, band: string) {
  await expect(page.locator('[data-pointed]')).toHaveAttribute('data-pointed', actor);
  await expect(page.locator('[data-band]')).toHaveAttribute('data-band', band);
}

test('a step has marks, and older messages fade until they are chosen', async ({ playground, page }) => {
  await playground.open(figure8('147.660'));
  await expect(page.locator(MARKS)).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expectMarks(page, 'n1', 'n2>n1');
  const refusal = playground.messages('n3>n1@660');
  const drawn = refusal.locator('../..');
  await expect(drawn).toHaveAttribute('opacity', '0.35');
  await expect(page.locator('.message-label')).toHaveCount(0);
  await refusal.focus();
  await expect(drawn).toHaveAttribute('opacity', '1');
  await refusal.blur();
  await expect(drawn).toHaveAttribute('opacity', '0.35');
  await refusal.hover();
  await expect(drawn).toHaveAttribute('opacity', '1');
  await refusal.click();
  await expect(page.locator('.message-label')).toHaveText('refused');

  await playground.presentInWindow();
  await expect(page.locator('.side-column')).toHaveCount(0);
  await expect(page.locator(MARKS)).toHaveCount(0);
  await page.keyboard.press('Shift+F');
  await expectMarks(page, 'n1', 'n2>n1');
  await playground.play();
  await expect(page.locator(MARKS)).toHaveCount(0);
});

test('Enter twice follows a card’s message, and leaves the run alone', { tag: '@phone' }, async ({
  playground,
  page,
}) => {
  await playground.open(`${figure8('145.660')}&tab=step`);
  await cardOf(page).locator('[data-row=sent] button').press('Enter');
  await page.keyboard.press('Enter');
  await playground.atStep(149);
  await expect(cardOf(page)).toBeFocused();
  await cardOf(page).locator('[data-row=got]').getByRole('button', { name: 'AppendEntriesReply' }).press('Enter');
  await expect(page.getByRole('button', { name: 'To sending' })).toBeFocused();
  await page.keyboard.press('Enter');
  await playground.atStep(145);
  expect((await playground.shared()).text).not.toContain('by hand');
});

test('captions are headings, and neither they nor the card’s values get a stray outline', async ({
  playground,
  page,
}) => {
  await playground.open(figure8('144.660'));
  await expect(playground.story.getByRole('heading')).toHaveCount(9);
  await playground.story.getByRole('button', { name: /^\(c\)/ }).click();
  await playground.atStep(151);
  await page.keyboard.press('ArrowLeft');
  await playground.atStep(150);
  await expect(playground.story).toHaveCSS('outline-style', 'none');
  await page.keyboard.press('ArrowLeft');
  await page.emulateMedia({ forcedColors: 'active' });
  await expect(cardOf(page).locator('.changed').first()).toHaveCSS('outline-style', 'none');
  await page.emulateMedia({ forcedColors: null });
});

test('the card keeps its height at a breakpoint', async ({ playground, page }) => {
  await playground.open('#v=1&e=9&p=split-brain&at=73.1286&open=script,step');
  const { height } = (await cardOf(page).boundingBox())!;
  await playground.node('n1').focus();
  await playground.command('Breakpoints…');
  await page.getByRole('dialog').getByRole('textbox').fill('n1 steps down');
  await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('n1 steps down');
  expect((await cardOf(page).boundingBox())!.height).toBe(height);
  await expect(page.locator('.notice')).toBeInViewport({ ratio: 1 });
});

test('a mark separates a committed index from its count', async ({ playground }) => {
  await playground.open('#v=1&e=9&p=replication&at=92.412');
  await expect(playground.view('Logs')).toContainText(/Commits entry 2:\s*3 of 5/);
});

test('a phone marks a step without unfolding, and Details has its facts first', { tag: '@phone-only' }, async ({
  playground,
  page,
}) => {
  const strip = page.locator('.log-strip');
  const details = page.locator('.details-toggle');
  await playground.open(figure8('149.670'));
  await playground.transport('One step forward').tap();
  await expect(page).toHaveURL(/tab=logs&open=step/);
  await page.reload();
  await expectMarks(page, 'n3', 'n1>n3');
  await strip.tap();
  await expect(playground.view('Logs')).toBeVisible();
  await details.tap();
  await details.tap();
  await expect(cardOf(page).locator('[data-row=sent]')).toBeInViewport({ ratio: 1 });
  await expect(cardOf(page).getByRole('button').first()).toHaveText('Why?');
  await cardOf(page).getByRole('button', { name: 'AppendEntries', exact: true }).tap();
  await expect(page.locator('.inspector').getByText('leaderCommit')).toBeInViewport({ ratio: 1 });
  await expectMarks(page, 'n3', 'n1>n3');
});

for (const [view, note, isFolded] of [
  ['tab=step', '', false],
  ['tab=step&open=details', '@25 note Look at this.', true],
  ['tab=logs&open=step', '', true],
] as const)
  test(`a phone keeps the step of a shared run with ${view} ${note}`, { tag: '@phone-only' }, async ({
    playground,
    page,
  }) => {
    const script = `nodes 3  latency 10\nby hand\n@15 timeout n1\n${note}`;
    const { step } = sourceAt(script, 25).world;
    await playground.open(`#v=1&at=${step}.25&${view}&t=${encodeURIComponent(`raft 1\n${script}`)}`);
    await expectMarks(page, 'n3', 'n1>n3');
    await expect(page.locator('.details-toggle')).toHaveAttribute('aria-expanded', String(!isFolded));
    await playground.showDetails();
    await expect(cardOf(page)).toContainText('n3 votes for n1');
  });

test('the logs and the card tell the same refusal, and "Why?" follows its own sentence', async ({
  playground,
  page,
}) => {
  await playground.open('#v=1&p=figure-7&at=725.660&tab=step');
  await expect(page.locator('.step-headline')).toContainText('n7 rejects');
  await expect(page.locator('.log-decisions.over')).toContainText('Refused');
  await expect(page.locator('.picture-text')).toContainText('n7, Refused');
  await page.getByRole('button', { name: 'Hide this step' }).click();
  await expect(page.locator('.log-decisions.over')).toContainText('Accepted');
  await playground.open('#v=1&p=exactly-once&at=98.659&tab=step');
  await expect(page.locator('.step-headline')).toContainText('confirmed by 2 of 3. Why? n1 skips entry 4');
});

test('a verdict without room is told below the caption while the step’s card is folded away', {
  tag: '@phone-only',
}, async ({ playground, page }) => {
  await playground.open('#v=1&p=stale-read&at=92.419&tab=logs&open=step');
  await expect(page.locator('.step-event')).toBeHidden();
  await expect(page.locator('.verdict-list')).toContainText('n5 doesn’t vote for n3');
});
