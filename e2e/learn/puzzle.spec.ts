// A student is the network: by mouse, finger and keyboard, in Chinese, in a lecture and as homework.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { PUZZLES_CHAPTER } from '../../src/content/lessons/puzzles.ts';
import { encodeLink } from '../../src/links/link.ts';
import { studentLink } from '../../src/links/studentLink.ts';
import { axeViolations } from '../support/axe.ts';
import { englishIn, zh } from '../support/chinese.ts';
import { expect, rewrite, test } from '../support/fixtures.ts';
import { pauseReplayAtOnce, solutionButtons } from '../support/puzzleMoves.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const moves = (page: Page) => page.locator('.puzzle-history.beside li');
const textOf = (bug: string) => PUZZLES_CHAPTER.lessons.find(({ id }) => id === `puzzle-${bug}`)?.text ?? '';

async function solve(page: Page, text: string, how: 'click' | 'tap' = 'click') {
  for (const [i, move] of solutionButtons(page, text).entries()) {
    // The browser would take a quicker tap for the second of a double tap, which presses no button that has just moved.
    if (how === 'tap') await page.waitForTimeout(400);
    await move[how]();
    await expect(moves(page)).toHaveCount(i + 1);
  }
}

test('a won puzzle is replayed on correct Raft, and the own run stays @phone', async ({
  playground,
  page,
  isMobile,
}) => {
  await playground.open('#v=1&p=puzzle-vote-not-durable&stop=1');
  await button(page, 'Continue').click();
  await button(page, 'Time out n3').click();
  await button(page, 'Drop').first().click();
  await expect(button(page, 'Deliver')).toHaveCount(1);
  await button(page, 'Undo').click();
  await expect(button(page, 'Deliver')).toHaveCount(2);
  // The screens take turns. The test of a lost puzzle checks the moves on a phone.
  if (!isMobile) expect(await axeViolations(playground)).toEqual([]);
  await button(page, 'Start again').click();
  await expect(moves(page)).toHaveCount(0);
  // Not the lesson's own solution: n1 and n3 change places.
  const own = textOf('vote-not-durable').replace(/n[13]/g, (id) => (id === 'n1' ? 'n3' : 'n1'));
  await solve(page, own, isMobile ? 'tap' : 'click');
  await expect(page.locator('.lesson-text')).toHaveText('n2 and n3 lead term 1 at the same time.');
  await button(page, 'Try correct Raft').click();
  await expect(page.locator('.lesson-text')).toHaveText(/^Move 6: n1 doesn’t vote for n2/, { timeout: 15_000 });
  await expect(page.locator('.puzzle-result')).toContainText('Move 7 has become impossible.');
  await expect(page.locator('.ring [data-role=leader]')).toHaveCount(1);
  if (isMobile) expect(await axeViolations(playground)).toEqual([]);
  await button(page, 'With the bug').click();
  await expect(page.locator('.ring [data-role=leader]')).toHaveCount(2);
  await page.reload();
  await expect(page.locator('.lesson-text')).toHaveText('n2 and n3 lead term 1 at the same time.');
});

for (const [way, tag] of Object.entries({ 'Keep playing': [], Skip: '@phone-only' })) {
  test(`a paused replay stands still, and "${way}" leads to the same end`, { tag }, async ({ playground, page }) => {
    await playground.open('#v=1&p=puzzle-vote-not-durable&stop=2');
    await solve(page, textOf('vote-not-durable'));
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await pauseReplayAtOnce(page);
    // 240 frames are longer than the whole replay. The pause is the same on both screens, so one of them waits that long.
    await playground.frames(way === 'Skip' ? 12 : 240);
    for (const name of ['Start again', 'Keep playing', 'Skip'])
      await expect(button(page, name)).toBeInViewport({ ratio: 1 });
    await expect(playground.inRole('leader')).toHaveCount(0);
    await page.keyboard.press('Tab'); // after a click, no control inherits the focus
    await button(page, way).press('Enter');
    await expect(page.locator('.lesson-text')).toHaveText(/^Move 6: n3 doesn’t vote for n2/);
    await expect(playground.inRole('leader')).toHaveCount(1);
    await expect(button(page, 'Next')).toBeFocused();
  });
}

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('a puzzle is solved by keyboard, and the focus is never lost', async ({ playground, page }) => {
    await playground.open('#v=1&p=puzzle-no-log-check&stop=2');
    for (const [i, move] of solutionButtons(page, textOf('no-log-check')).entries()) {
      const wayTo = (it: Element) => document.activeElement?.compareDocumentPosition(it) ?? 0;
      for (let way = await move.evaluate(wayTo); way !== 0; way = await move.evaluate(wayTo))
        await page.keyboard.press(way === 2 ? 'Shift+Tab' : 'Tab'); // 2: the button precedes the focus
      await page.keyboard.press('Enter');
      await expect(moves(page)).toHaveCount(i + 1);
      await expect(page.locator('.lesson :focus')).toHaveCount(1);
    }
    await expect(button(page, 'Try correct Raft')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(button(page, 'Next')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('.lesson-title')).toHaveText('The request that ran twice');
  });

  // In the second puzzle, the leader still has its sessions, and skips the copy. Then a follower applies it.
  for (const [bug, servers] of Object.entries({ 'no-dedup': 1, 'sessions-not-saved': 2 })) {
    test(`the log shows the entry that correct Raft skips, in ${bug}`, async ({ playground, page }) => {
      await playground.open(`#v=1&p=puzzle-${bug}&stop=2`);
      await solve(page, textOf(bug));
      const skipped = page.getByLabel(/committed, and skipped/);
      await expect(button(page, 'Try correct Raft')).toBeVisible();
      await expect(skipped).toHaveCount(servers - 1);
      await button(page, 'Try correct Raft').click();
      await expect(page.locator('.puzzle-rule')).toBeVisible();
      await expect(skipped).toHaveCount(servers);
      await expect(page.getByText('Broken guarantee')).toHaveCount(0);
    });
  }

  test('a puzzle for each kind of harm is solved and explained in Chinese', async ({ page }) => {
    // The tests above solve the other puzzles, so each one is solved in some language.
    const solvedAbove = ['puzzle-no-log-check', 'puzzle-vote-not-durable', 'puzzle-sessions-not-saved'];
    for (const { id, text } of PUZZLES_CHAPTER.lessons.slice(1)) {
      if (solvedAbove.includes(id)) continue;
      await page.goto(`./#v=1&p=${id}&stop=2&lang=zh`);
      await expect(page.locator('.puzzle-result')).toHaveCount(0);
      await expect(page.locator('.lesson-dots button').nth(1)).toHaveAttribute('aria-current');
      await solve(page, text);
      await expect(page.locator('.puzzle-result .lesson-text')).toBeVisible();
      expect(await englishIn(page), id).toEqual([]);
      await button(page, zh('Try correct Raft')).click();
      await expect(page.locator('.puzzle-rule')).toBeVisible();
      expect(await englishIn(page), id).toEqual([]);
    }
  });

  test('a remote control goes through the hints and the solution, and the lecturer can take over', async ({
    playground,
    page,
  }) => {
    await playground.open('#v=1&p=puzzle-no-log-check&stop=2');
    await playground.presentInWindow();
    for (let press = 0; press < 4; press++) await page.keyboard.press('PageDown');
    await expect(moves(page)).toHaveCount(2);
    await page.keyboard.press('PageUp');
    await expect(moves(page)).toHaveCount(1);
    await playground.node('n2').click();
    await expect(page.getByRole('menuitem')).toHaveText([/Time out/]);
    await page.getByRole('menuitem').click();
    await expect(button(page, 'Show me')).toBeVisible();
    for (let press = 0; press < 6; press++) await page.keyboard.press('PageDown');
    await expect(page.locator('.lesson-text')).toHaveText(/^Move 2: n2 doesn’t vote for n3/);
  });

  test('only the reader’s own moves earn the tick', async ({ playground, page }) => {
    const progress = () => page.evaluate(() => JSON.parse(localStorage['raft-playground.lessons'] ?? '{}'));
    await playground.open('#v=1&p=puzzle-no-log-check&stop=2');
    const forward = page.locator('.lesson-forward');
    const solution = solutionButtons(page, textOf('no-log-check'));
    for (const name of ['Hint', 'Hint', 'Show me']) await button(page, name).click();
    for (let made = 1; made < solution.length; made++) {
      await expect(moves(page)).toHaveCount(made);
      await button(page, 'Next move').click();
    }
    await expect(forward).toHaveText('Try correct Raft');
    expect(await progress()).toMatchObject({ stop: 2, finished: [] });
    await page.reload();
    await expect(forward).toHaveText('Try correct Raft');
    expect(await progress()).toMatchObject({ stop: 2, finished: [] });
    await button(page, 'Start again').click();
    await expect(moves(page)).toHaveCount(0);
    await solve(page, textOf('no-log-check'));
    await expect.poll(progress).toMatchObject({ finished: ['puzzle-no-log-check'] });
  });

  test('a lost puzzle says why, and one click leads back', { tag: '@phone-only' }, async ({ playground, page }) => {
    await playground.open('#v=1&p=puzzle-commit-old-term&stop=2');
    await button(page, 'Deliver').last().click();
    await expect(page.locator('.puzzle-notice')).toContainText('No log has b any more');
    await expect(button(page, 'Go back to before move 1')).toBeInViewport();
    expect(await axeViolations(playground)).toEqual([]);
    await button(page, 'Go back to before move 1').click();
    await expect(moves(page)).toHaveCount(0);
    await expect(page.locator('.puzzle-notice')).toHaveCount(0);
  });

  test('an author plays first, and one click writes the solution', async ({ playground, page }) => {
    const text = textOf('vote-not-durable');
    await playground.open('#v=1&p=terms&stop=1');
    await playground.menu('Write a lesson');
    await rewrite(page.locator('.cm-content'), text.replace(/ {2}solve .*\n/g, ''));
    await expect(page.locator('.write-text')).toContainText('This puzzle has no solution yet.');
    await solve(page, text);
    await button(page, 'Write my moves as the solution').click();
    await expect(page.locator('.write-text')).toContainText('It runs to its end');
    await page.locator('.cm-line', { hasText: 'solve restart n3' }).click();
    await expect(moves(page)).toHaveCount(4);
  });

  test('the manual’s puzzle is solved as homework, previewed in the editor, and graded', async ({
    playground,
    page,
  }) => {
    const [, text = ''] = /```raft\n(.*?)```/s.exec(readFileSync('docs/teach/write-a-puzzle.md', 'utf8')) ?? [];
    await playground.open(`#${encodeLink(studentLink(builtInScenario(text)))}`);
    await button(page, 'Hint').click();
    await expect(button(page, 'Give up and see a solution (0 points)')).toBeVisible();
    await button(page, 'Time out n3').click();
    await button(page, 'Undo').click();
    await expect(moves(page)).toHaveCount(0);
    await solve(page, text);
    for (const name of ['Try correct Raft', 'Next', 'Hand in…']) await button(page, name).click();
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
    const buffer = readFileSync(await download.path());

    await page.goto('about:blank');
    await playground.open('#v=1&p=terms&stop=1');
    await playground.menu('Write a lesson');
    await rewrite(page.locator('.cm-content'), text);
    await expect(button(page, 'Time out n2')).toBeVisible();
    await solve(page, text);
    await button(page, 'Grade homework').click();
    await page
      .locator('dialog input[type=file][multiple]:not([webkitdirectory])')
      .setInputFiles({ name: 'ada.json', mimeType: 'application/json', buffer });
    await expect(page.getByRole('region', { name: 'Grades' }).locator('tbody tr')).toHaveText(['Ada1/1']);
  });
});
