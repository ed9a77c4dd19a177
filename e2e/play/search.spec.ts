// Build: the search for bugs finds a run, and the page opens it where it goes wrong.
import { expect, test } from '../support/fixtures.ts';

test('finds a bug, and opens a short run at the moment at which a rule breaks', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('tab', { name: 'Search for bugs' }).click();
  await page.getByRole('combobox', { name: 'Bug' }).selectOption('vote-twice');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  const card = page.getByRole('listitem').filter({ hasText: 'One Vote per Term' });
  const link = card.getByRole('link', { name: 'Show the last step' });
  await expect(link).toBeVisible();
  const step = /[&#]at=(\d+)\./.exec((await link.getAttribute('href')) ?? '')?.[1];
  // The card names the step that the page then shows.
  await expect(card).toContainText(`Needs only 3 of the 5 servers, ends at step ${step}`);
  await link.click();
  await playground.atStep(Number(step));
  await expect(page.getByText(/voted twice in term 1/).first()).toBeVisible();
});

test('searches for a condition, and says what is wrong with it', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('test');
  await page.getByRole('tab', { name: 'Search for bugs' }).click();
  await page.getByRole('combobox', { name: 'Search for' }).selectOption('condition');
  const field = page.getByRole('textbox', { name: 'Condition' });
  await field.fill('n1.comitIndex >= 1');
  await field.press('Enter');
  await expect(field).toBeFocused();
  await expect(page.getByText(/^Column 4: /)).toBeVisible();
  await page.getByRole('button', { name: /There are two leaders/ }).click();
  await expect(page.getByText('A run until count of leaders >= 2')).toBeVisible();
  // It’s scrolled into view, however long the form is.
  await expect(page.getByRole('link', { name: 'Show the last step' })).toBeInViewport();
});

test('searches the cluster as it is now, without being told to', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nnodes 3\nawait leader\n');
  await playground.command('bug on vote-twice');
  await playground.openLabTests();
  await page.getByRole('tab', { name: 'Search for bugs' }).click();
  const start = page.getByRole('combobox', { name: 'Start with' });
  await expect(start.locator(':checked')).toHaveText('the cluster in Play, with its bugs');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  const card = page.getByRole('listitem').filter({ hasText: 'One Vote per Term' });
  await card.getByRole('link', { name: 'Show the last step' }).click();
  await expect(page.getByText(/voted twice in term 1/).first()).toBeVisible();
});
