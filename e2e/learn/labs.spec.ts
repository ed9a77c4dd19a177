// Build: a lab is run on some seeds in the background, with the paper's rules and with a broken one, and watched.
import { expect, test } from '../support/fixtures.ts';

test('runs a lab on two seeds, and both pass', { tag: '@quick' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await playground.openLabTests();
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('2');
  await page.getByRole('button', { name: 'Run InitialElection' }).click();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toContainText('2 passed');
  await expect(page.locator('.announcer > *').filter({ hasText: '1 test: 2 passed' })).toHaveCount(1);
});

test('a failed run leads to the step at which it failed', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('2');
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('commit-old-term');
  await page.getByRole('button', { name: /^Raft: more tests/ }).click();
  await page.getByRole('button', { name: 'Run Figure8Scripted' }).click();
  const failed = page.getByRole('list', { name: /^Runs of Figure8Scripted/ });
  const link = failed.getByRole('link', { name: 'seed 1' });
  await expect(link).toBeVisible();
  const step = /[&#]at=(\d+)\./.exec((await link.getAttribute('href')) ?? '')?.[1];
  await link.click();
  await playground.atStep(Number(step));
});

test('a bug is shown by its shortest run, and by a test that finds it', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('half-quorum');
  await page.getByRole('button', { name: 'Show me' }).click();
  await playground.atStep(0);
  await page.keyboard.press('Space');
  await expect(
    page.getByText('n1 became the leader of term 1 with the votes of 2 of 4 servers.').first(),
  ).toBeVisible();

  await playground.openLabTests();
  await page.getByRole('button', { name: 'Show where it fails' }).first().click();
  await expect(page.getByText(/^Broken guarantee: Elected by a Majority/).first()).toBeVisible();
});

test('a failed line is told with its text and has its number in the tab Script', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('1');
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('answer-by-index');
  await page.getByRole('button', { name: /^Raft: more tests/ }).click();
  await page.getByRole('button', { name: 'Run IndexReuse' }).click();
  const failed = page.getByRole('list', { name: /^Runs of IndexReuse/ }).getByRole('listitem');
  await expect(failed).toContainText(/line \d+\s*Expected “open of c4 = 1”, but/);
  const line = /line (\d+)/.exec(await failed.innerText())?.[1];
  await failed.getByRole('link', { name: 'seed 1' }).click();
  await expect.poll(() => playground.tick()).toBeGreaterThan(0);
  await playground.show('Script');
  const shown = page.getByRole('textbox', { name: 'Scenario text' }).locator('[aria-current=step]');
  await expect(shown).toHaveText('expect open of c4 = 1');
  await expect(shown).toHaveAttribute('data-mark', /^✗/);
  await expect(page.locator('.script-verdict')).toContainText(`Line ${line} `);
});

test('labs are found by what they catch, only those are run, and nothing moves under the hand', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  const table = page.getByRole('table', { name: /^Tests of/ });
  await page.getByRole('searchbox', { name: 'Search tests' }).fill('figure 8 mapreduce');
  await expect(page.getByText('No test matches your search.')).toBeVisible();
  await page.getByRole('searchbox', { name: 'Search tests' }).fill('figure 8');
  await expect(table.getByRole('row', { name: /^Figure8Scripted/ })).toBeVisible();
  await expect(table.getByRole('row', { name: /^InitialElection/ })).toHaveCount(0);
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('1');
  const before = await table.boundingBox();
  await page.getByRole('button', { name: /^Run \d tests$/ }).click();
  await expect(page.getByText(/^\d passed$/).first()).toBeVisible();
  expect(await table.boundingBox()).toEqual(before);
});

test('who is in another area when the labs are done is told so, and led back', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('textbox', { name: /^Last seed/ }).fill('100');
  await page.getByRole('button', { name: 'Run suite Raft 2A (3A since 2024)' }).click();
  await playground.area('Play');
  await expect(page.getByText('3 tests: 300 passed')).toBeVisible();
  await page.getByRole('button', { name: 'Show the results' }).click();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toContainText('100 passed');
  await expect(page.getByRole('button', { name: 'Show the results' })).toHaveCount(0);
});

test('all labs can be started and stopped again, and one can be watched', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('button', { name: /^Run all/ }).click();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toContainText('passed');
  await page.getByRole('button', { name: 'Stop suite Raft 2A (3A since 2024)' }).click();
  await expect(page.getByRole('button', { name: 'Run suite Raft 2A (3A since 2024)' })).toBeVisible();
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.locator('.announcer > *').filter({ hasText: /^Stopped\./m })).toHaveCount(1);
  await expect(page.getByRole('button', { name: /^Run all/ })).toBeVisible();

  await page.getByRole('button', { name: 'Watch InitialElection' }).click();
  await playground.pastTick(50);
  await playground.pause();
});
