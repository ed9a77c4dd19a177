// The screen that shows a problem with its code: the path of the example, and a program's prints.
import { smallCorrectTrace, toNdjson } from '../../src/debug/importers/traceSteps.fixture.ts';
import { expect, test } from '../support/fixtures.ts';

const PLANTED = 'if at <= len(rf.log) {';

test('the example opens at its path, and the cluster follows the lines', { tag: '@quick' }, async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./');
  await playground.area('Debug my Raft');
  await page.getByRole('button', { name: 'Open an example' }).click();
  const problem = page.locator('.problem');
  const lines = problem.locator('.listing-line');
  const current = problem.locator('[aria-current] code');
  const planted = lines.filter({ hasText: PLANTED }).last();
  await expect(planted).toBeInViewport({ ratio: 1 });
  await expect(planted.locator('.listing-note')).toHaveText(/^true: at = \d+, rf\.log = len \d+$/);
  await expect(lines.first()).toBeInViewport();
  await expect(problem.getByRole('heading', { level: 2 })).toHaveText('Entries deleted without a conflict');
  await expect(problem.locator('.problem-advice')).toHaveText(/^Cut the log only at an entry/);
  await expect(problem.getByText(/^A newer message had overtaken/)).toBeHidden();
  await expect(playground.view('Logs')).toBeInViewport();

  const atFault = await playground.step();
  await expect(current).toContainText('rf.log = append(');
  await page.keyboard.press('ArrowUp');
  await expect(current).toContainText(PLANTED);
  await expect.poll(() => playground.step()).toBeLessThan(atFault);
  await page.keyboard.press('ArrowDown');
  await playground.atStep(atFault);

  await planted.getByRole('button', { name: /^rf\.log = / }).click();
  await expect(problem.locator('.listing-buttons')).toContainText(/This is where rf\.log = len \d+ came from/);
  await expect(current).toContainText('rf.log = append(');
  await expect.poll(() => playground.step()).toBeLessThan(atFault - 1);
  await problem.getByRole('button', { name: 'Back' }).click();
  await expect(current).toContainText(PLANTED);

  await playground.show('Your prints');
  await expect(playground.view('Your prints')).toContainText(/S\d leads term 1/);
});

test('all prints up to the moment shown can be reached', async ({ playground }) => {
  const { page } = playground;
  const trace = smallCorrectTrace();
  for (let i = 1; i <= 450; i++) trace.wait(1).add({ e: 'note', n: i % 3, text: `print ${i}` });
  await playground.openArea('debug');
  const buffer = Buffer.from(toNdjson(trace.lines));
  await page.locator('.debug-drop input').setInputFiles({ name: 'a.ndjson', mimeType: 'text/plain', buffer });
  await playground.show('Your prints');
  await page.keyboard.press('End');
  const print = (i: number) => page.locator('.prints tr', { has: page.getByText(`print ${i}`, { exact: true }) });
  const earlier = page.getByRole('button', { name: 'Show earlier prints' });
  await expect(print(450)).toBeInViewport();
  await earlier.click();
  await expect(print(251)).toBeInViewport();
  await earlier.click();
  await expect(earlier).toBeHidden();
  await print(1).getByRole('button').click();
  await expect(page.locator('.prints tbody tr')).toHaveText([/print 1$/]);
});

test('a path that doesn’t fit folds its top, and cuts no line', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.openArea('debug');
  await page.getByRole('button', { name: 'Open an example' }).click();
  const listing = page.locator('.listing');
  const lines = listing.locator('.listing-line');
  const fold = listing.getByRole('button', { name: /earlier lines?$/ });
  await expect(lines.filter({ hasText: PLANTED }).last()).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 1200 });
  await expect(fold).toBeHidden();
  const all = await lines.count();

  await page.setViewportSize({ width: 1280, height: 520 });
  await expect(fold).toBeInViewport({ ratio: 1 });
  await expect.poll(() => listing.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  await expect(fold).toHaveText(`${all - (await lines.count())} earlier lines`);
  await expect(listing.getByRole('heading').first()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.problem h2')).toBeInViewport({ ratio: 1 });
  await fold.click();
  await expect(lines).toHaveCount(all);
  await expect(lines.first()).toBeInViewport();
});

test('a failed test comes first, even if nothing explains it', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('debug');
  const buffer = Buffer.from(toNdjson(smallCorrectTrace().verdict(false, '    test_test.go:9: no luck').lines));
  await page.locator('.debug-drop input').setInputFiles({ name: 'a.ndjson', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('main').getByRole('heading').first()).toHaveText('The test failed');
  await expect(page.locator('.failed-test q')).toHaveText('no luck');
  await expect(page.getByText('We can’t tell why from this recording.')).toBeInViewport();
});
