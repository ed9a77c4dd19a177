// Drawn logs: the editor with its answers and replays, its link and picture, its lesson and the practice.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/axe.ts';
import { englishIn } from '../support/chinese.ts';
import { expect, test } from '../support/fixtures.ts';
import { findUnreadableTexts } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const row = (page: Page, name: string) => page.getByRole('group', { name, exact: true });
const cell = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });

/** Waits until the board shows these logs: `1 2 | 1`. */
async function expectLogs(page: Page, logs: string): Promise<void> {
  const read = (rows: Element[]) =>
    rows.map((one) => [...one.querySelectorAll('.entry-op')].map((op) => op.textContent).join(' ') || '-').join(' | ');
  await expect.poll(() => page.locator('fieldset.drawn-row:visible').evaluateAll(read)).toBe(logs);
}

function paste(page: Page, text: string): Promise<void> {
  return page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);
}

test('a new student answers MIT’s question on Figure 7 with four clicks, and watches the election', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('');
  await button(page, 'Lessons').click();
  await page.getByRole('menuitem', { name: 'Draw logs' }).click();
  await button(page, 'Figure 7').click();
  await expect(row(page, '(c)')).toContainText('can win 6 votes: all but (d)');
  await button(page, 'Mark (leader) as down').click();
  await expect(row(page, '(a)')).toContainText('can win 4 votes: (a), (b), (e), (f)');
  await expect(row(page, '(d)')).toContainText('can win 6 votes: (a), (b), (c), (d), (e), (f)');
  await expect(row(page, '(f)')).toContainText('can’t win 1 vote: (f)');

  await row(page, '(a)')
    .getByRole('button', { name: /^can win/ })
    .click();
  await expect(page.getByRole('row', { name: /\(c\)/ })).toContainText('same last term, length 11 > 9');
  await button(page, 'Show the election').click();
  await expect(button(page, '(a) times out, and asks for votes in term 9.')).toBeVisible();
  await button(page, /^\(a\) can win/).click();
  await expect(row(page, '(a)')).toContainText('leader of term 9');
  await expect(row(page, '(d)')).toContainText('refused its vote last term 7 > 6');
});

test('the keyboard draws logs faster than a slow worker answers, and a “no” leads to the term in which they can exist', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.answersLate(30);
  await page.goto('./#v=1&logs=-|-|-|-|-');
  await cell(page, 'n1, new entry').focus();
  await page.keyboard.type('1 2 2\n13\n122\n122\n17');
  await page.keyboard.press('Backspace');
  await expectLogs(page, '1 2 2 | 1 3 | 1 2 2 | 1 2 2 | 1');
  await expect(cell(page, 'n5, new entry')).toBeFocused();
  await expect(heading(page, 'Raft can’t get here in term 3.')).toBeVisible();
  await expect(row(page, 'n2').locator('[data-ring=alarm]')).toHaveText('3');
  const legend = page.getByRole('list', { name: 'Legend' }).getByRole('listitem');
  await expect(legend).toHaveText([/shows why Raft can’t get here/]);
  await expect(page.locator('.drawn-board [data-fate=unknown]')).toHaveCount(12);
  await expect(page.getByText('This assumes that no server is past term 3')).toBeVisible();
  expect(await axeViolations(playground)).toEqual([]);

  await button(page, 'Go on to term 4').press('Enter');
  await expect(button(page, 'Show me how')).toBeFocused();
  await expect(legend).toHaveText([/safe/, /open/, /lost/]);
  await page.keyboard.press('Enter');
  await expect(page.locator('[aria-current=step]')).toContainText('Term 1');
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowRight');
  await expect(page.locator('[aria-current=step]')).toContainText('These are the drawn logs');
  await expect(page.locator('.drawn-captions')).toContainText('no commit is undone');
  await expectLogs(page, '1 2 2 | 1 3 | 1 2 2 | 1 2 2 | 1');
  expect(await axeViolations(playground)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(button(page, 'Show me how')).toBeFocused();
});

test('a replay goes on in Play, with a way back to the drawing', async ({ playground }) => {
  const { page } = playground;
  await page.goto('./#v=1&logs=1+2|1+2|1');
  await button(page, 'Show me how').click();
  await button(page, /^These are the drawn logs/).click();
  await button(page, 'Go on playing').click();
  await expect(playground.node('n3')).toBeVisible();
  await playground.command('until now >= 3000');
  await expect(playground.inRole('leader')).toHaveCount(1);
  await button(page, 'Back to the drawing').click();
  await expectLogs(page, '1 2 | 1 2 | 1');
  await button(page, 'The run').click();
  await expect(row(page, 'n3')).toContainText('all 3 votes');
});

test('pasted rows with an error can be corrected, limits are refused, and Undo, a reload and Back lose nothing', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election');
  await playground.scenarioButton.click();
  await page.getByRole('menuitem', { name: 'Draw logs' }).click();
  await expect(heading(page, 'Raft can get here.')).toBeVisible();
  await paste(page, '    3 4 <- slot\nS1: 5\nS2: 5 6');
  await button(page, 'Draw these logs').click();
  await expectLogs(page, '5 5 5 | 5 5 5 6');
  await expect(page.getByText('The text begins at index 3.')).toBeVisible();
  await paste(page, 'S1: 1 1\nS2: 1 x 2\nS3: ?');
  await expect(page.getByRole('dialog')).toContainText('Line 2, column 7: “x” isn’t a term.');
  await page.keyboard.press('Escape');
  await button(page, 'Text…').click();
  await expect(cell(page, 'Your text')).toHaveValue('S1: 1 1\nS2: 1 x 2\nS3: ?');
  await cell(page, 'Your text').fill('S1: 1 1\nS2: 1 1 2\nS3: ?');
  await button(page, 'Draw these logs').click();
  await expect(row(page, 'S3')).toContainText('unknown log');

  await cell(page, 'S1, new entry').click();
  await page.keyboard.type('1'.repeat(14));
  await expect(page.getByText('has 16 entries, but the limit is 15')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  const logs = `${'1 '.repeat(14)}| 1 1 2 | -`;
  await expectLogs(page, logs);
  await page.reload();
  await expectLogs(page, logs);
  await playground.area('Play');
  await expect(playground.node('n1')).toBeVisible();
  await page.goBack();
  await expectLogs(page, logs);
  await page.goBack();
  await expect(playground.node('n1')).toBeVisible();
});

test('a pasted text waits to be confirmed, says what is left out, offers both readings, and can be a part of a larger cluster', async ({
  playground,
}) => {
  const { page } = playground;
  await page.goto('./#v=1&logs=1');
  await expect(heading(page, 'Raft can get here.')).toBeVisible();
  await paste(page, 'Leader: [1,1,3,3,6]\nFollower: [1,1,2,2]\ncommitIndex: 2');
  const logs = cell(page, 'Logs to draw (you can edit them)');
  await expect(logs).toHaveValue('Leader: 1 1 3 3 6\nFollower: 1 1 2 2\n?');
  await expect(page.getByText('Left out: “commitIndex: 2”')).toBeInViewport();
  await expect(page.getByText('This assumes a third server')).toBeInViewport();
  await expectLogs(page, '1');
  await logs.fill('Leader: 1 1 3 3 6\nFollower: 1 1 2 2');
  await button(page, 'Draw these logs').click();
  await expect(heading(page, 'Raft can’t get here with only 2 servers.')).toBeVisible();
  await button(page, 'Make it 3 servers').click();
  await expect(heading(page, 'Raft can get here.')).toBeVisible();
  await paste(page, 'S1: (1,1,5) (2,1,7)\nS2: (1,1,5)');
  await expect(page.getByRole('dialog')).toContainText('Which number in “(1,1,5)” is the term?');
  expect(await axeViolations(playground)).toEqual([]);
  await page.getByRole('radio', { name: 'Reading 2' }).check();
  await button(page, 'Draw these logs').click();
  await expectLogs(page, '5 7 | 5');
  await paste(page, 'S1: 1 2\nS2: 1');
  await expectLogs(page, '1 2 | 1');
});

test('a drawing is saved as a picture and works in a sandboxed frame, with or without its answers', async ({
  playground: { page },
}) => {
  await page.goto('./#v=1&logs=2+3+5|2+3|2|2+3|2+4');
  await expect(heading(page, 'Raft can get here.')).toBeVisible();
  await button(page, 'Share this moment').click();
  const save = async (kind: string) => {
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, kind).click()]);
    return readFileSync(await download.path());
  };
  await page.getByLabel('Only the logs, for an exam').check();
  expect(String(await save('SVG'))).toMatch(/^<svg(?!.*can win).*>n5</s);
  await page.getByText('Embed in a web page').click();
  const examCode = await page.getByLabel(/^HTML code/).inputValue();
  await page.getByLabel('With the answers').check();
  await expect.poll(async () => String(await save('SVG'))).toContain('can win');
  expect((await save('PNG')).toString('latin1', 1, 4)).toBe('PNG');

  const code = await page.getByLabel(/^HTML code/).inputValue();
  await page.goto('./embed.html');
  const embed = (iframe: string) =>
    page.evaluate((html) => {
      document.body.innerHTML = html.replace('<iframe', '<iframe sandbox="allow-scripts"');
    }, iframe);
  const frame = page.frameLocator('iframe');
  await embed(examCode);
  await expect(frame.getByRole('group', { name: 'n5' })).toMatchAriaSnapshot(
    '- text: n5 entry 1, term 2 entry 2, term 4',
  );
  await expect(frame.locator('[data-fate], button, input')).toHaveCount(0);
  await embed(code);
  await frame.getByRole('textbox', { name: 'n1, term of entry 2' }).click();
  await expect(frame.getByText('n5 can win without it.')).toBeVisible();
  await frame.getByRole('button', { name: 'Show it being lost' }).click();
  await expect(frame.getByRole('button', { name: /is gone from all logs/ })).toBeVisible();
});

test('the lesson accepts only logs that Raft can reach, and a wrong answer in the practice gets its replay', async ({
  playground,
}) => {
  const { page } = playground;
  await page.goto('./#v=1&task=1');
  await cell(page, 'n3, new entry').click();
  await page.keyboard.type('3');
  await expect(page.getByText('n3 must have won that term')).toBeVisible();
  await expect(page.getByText('Your turn')).toBeVisible();
  await page.keyboard.press('Backspace');
  await expectLogs(page, '1 1 2 | 1 1 2 | 1');
  await expect(cell(page, 'n3, new entry')).toBeFocused();
  await page.keyboard.type('12');
  await button(page, 'Continue').click();
  for (const name of ['Hint', 'Show me', 'Continue']) await button(page, name).click();
  await cell(page, 'n2, new entry').press('Backspace');
  await expect(button(page, 'Practise')).toBeVisible();
  expect(await axeViolations(playground)).toEqual([]);
  await button(page, 'Lessons').click();
  await expect(page.getByRole('menuitem', { name: 'Make a server win' }).getByLabel('Finished')).toBeVisible();
  await page.getByRole('menuitem', { name: 'Practise with new logs' }).click();
  await expect(button(page, 'Check my answer')).toBeVisible();

  await page.goto('./#v=1&practice=2');
  await expectLogs(page, '1 1 4 4 4 | 1 | 1 1 4 4 | 1 1 2 3 | 1 1 4');
  expect(await row(page, 'n5').ariaSnapshot()).toContain('n5 entry 1, term 1 entry 2, term 1 entry 3, term 4\n');
  for (const name of ['n1', 'n3', 'n4', 'n5']) await page.getByLabel(`${name} can win`).check();
  await button(page, 'Check my answer').click();
  await expect(page.getByText('n4 can’t win. It needs 3 votes')).toBeVisible();
  await button(page, 'Show the election').click();
  await button(page, /^n4 can’t win/).click();
  await expect(row(page, 'n4')).toContainText('candidate in term 5');
  await button(page, 'Back to the question').click();
  await expect(row(page, 'n4')).toContainText('you marked it');
  await button(page, 'New logs').click();
  for (const name of ['1 from term 1', '2 from term 1', '3 from term 1', '4 from term 3']) {
    await row(page, 'n1').getByLabel(`Entry ${name} is safe`).check();
  }
  await button(page, 'Check my answer').click();
  await expect(page.getByText('1 right in a row')).toBeVisible();
});

test('Figure 7, its replay, the lesson and the practice fit a phone, in Chinese', async ({ playground: { page } }) => {
  await page.setViewportSize(SCREENS.phone);
  const expectFits = async () => {
    const cells = page.locator('.drawn-board:visible .drawn-cell');
    await expect(cells.first()).toBeVisible();
    const edges = await cells.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right));
    expect(Math.max(...edges)).toBeLessThanOrEqual(390);
    expect(await findUnreadableTexts(page)).toEqual({ small: [], cut: [] });
    expect(await englishIn(page)).toEqual([]);
  };
  await page.goto('./?lang=zh#v=1&logs=1');
  await button(page, 'Figure 7').click();
  await expect(row(page, '(f)')).toContainText('不能当选');
  await expectFits();
  await button(page, '演示过程').click();
  await expect(page.locator('[aria-current=step]')).toBeInViewport({ ratio: 1 });
  await expectFits();
  for (const [link, title] of [
    ['task=2', '让一个节点当选'],
    ['practice=2', '用新日志练习'],
  ] as const) {
    await page.goto(`./?lang=zh#v=1&${link}`);
    await expect(heading(page, title)).toBeVisible();
    await expectFits();
  }
});
