// Files that users drop on the page.
import { GO_SOURCE, SEND_LINE, traceWithFindingIn } from '../../src/debug/cli/trace/source.fixture.ts';
import { smallCorrectTrace, toNdjson } from '../../src/debug/importers/traceSteps.fixture.ts';
import { expect, test } from '../support/fixtures.ts';

test('a file with several runs shows the one that fails, what was checked, and the others on request', async ({
  playground,
}) => {
  const { page } = playground;
  const wrong = smallCorrectTrace().add({ e: 'apply', n: 2, index: 1, command: 'y' });
  const text = `\ufeffstarting\r\n${toNdjson([...smallCorrectTrace().lines, ...wrong.lines])}`;
  await playground.openArea('debug');
  await page
    .locator('.debug-drop input')
    .setInputFiles({ name: 'runs.log', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${text}`, 'utf16le') });
  await expect(page.getByRole('heading', { name: /^This run breaks/ })).toBeVisible();
  await page.getByLabel('This file has 2 runs, and 1 fails.').selectOption('1');
  await expect(page.getByRole('heading', { name: 'No broken rule found' })).toBeVisible();
  await expect(page.getByText('Line 1 isn’t a known event, and was left out.')).toBeVisible();
  await page.getByText('Which rules were checked').click();
  await expect(page.getByText(/^Not checked: terms survive a restart/)).toBeVisible();
});

test('a finding shows its lines of code once the page has the file, and notices a change', async ({ playground }) => {
  const { page } = playground;
  const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await playground.openArea('debug');
  await page.locator('.debug-drop input').setInputFiles(file('a.ndjson', traceWithFindingIn('raft/raft.go')));
  const code = page.locator('.problem');
  await expect(code).toContainText('raft/raft.go:5 in Raft.applyn2 sent it on applyCh');
  await code.getByLabel('choose raft/raft.go').setInputFiles(file('raft.go', GO_SOURCE.replace('<- m', '<- other')));
  await expect(code).toContainText('This line has changed since the recording.');

  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'raft.go'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, GO_SOURCE);
  await expect(code.locator('.listing-line:not(.context) code')).toHaveText([SEND_LINE, 'rf.apply(rf.next())']);
  const current = code.locator('[aria-current] code');
  await expect(current).toBeInViewport();
  await expect(playground.view('Logs')).toBeVisible();
  await code.getByRole('button', { name: 'Next line' }).click();
  await expect(current).toHaveText('rf.apply(rf.next())');
  await page.keyboard.press('ArrowUp');
  await expect(current).toHaveText(SEND_LINE);
  const kept = await page.evaluate(() => JSON.stringify([location.href, localStorage, sessionStorage, history.state]));
  expect(kept).not.toContain('applyCh');
});

test('a failed test opens at its cause, although no rule is broken', async ({ playground }) => {
  const { page } = playground;
  // n1 stands against a leader that has sent nothing for half a second.
  const trace = smallCorrectTrace().wait(500).elect(1, 2, [2, 0], { index: 1, term: 1 });
  trace.add({ e: 'note', n: 1, text: 'I <b>won</b>' });
  trace.verdict(false, 'S1 failed to hear', '    test_test.go:9: term changed too often', '--- FAIL: TestSmall');
  await playground.openArea('debug');
  const buffer = Buffer.from(toNdjson(trace.lines));
  await page.locator('.debug-drop input').setInputFiles({ name: 'a.ndjson', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('heading', { name: 'The test failed' })).toBeVisible();
  await expect(page.locator('.failed-test q')).toHaveText('term changed too often');
  await expect(page.getByRole('button', { name: /Shown above/ })).toHaveAttribute('aria-current', 'step');
  await expect(playground.view('Findings').getByText('Heartbeats are too rare')).toHaveCount(1);
  await expect(page.getByRole('heading', { name: 'Heartbeats are too rare for the election timeout' })).toBeVisible();
  await expect(page.getByText('No broken rule found')).toBeHidden();

  await playground.show('Your prints');
  await expect(playground.view('Your prints')).toContainText('No prints so far');
  await page.keyboard.press('End');
  await expect(playground.view('Your prints').getByRole('columnheader')).toHaveText(['Time', 'n1']);
  await expect(page.getByRole('cell', { name: 'I <b>won</b>' })).toBeVisible();
});
