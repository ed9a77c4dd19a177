// A run with a bug beside the same run by the paper's rules.
import { expect, test } from '../support/fixtures.ts';

const VOTE_TWICE = `raft 1
nodes 3  latency 10  election 500..900
bug vote-twice
timeout n1, n2
`;

test('says where a difference comes from, if that can’t be seen', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`raft 1
nodes 3  latency 10  election 500..900
noop off
bug vote-not-durable
link n3 > n2 latency 50
timeout n1, n3
@25 restart n2
`);
  await page.getByRole('button', { name: 'Compare without bugs' }).click();
  const dialog = page.getByRole('dialog', { name: 'Compare without bugs' });
  const cause = dialog.getByText('The wrong decision is earlier');
  await expect(cause).toContainText('With the correct rules: n2 remembers that it has voted for n1.');
  await cause.getByRole('button', { name: 'Open this moment' }).click();
  await expect.poll(() => playground.tick()).toBe(25);
});

test('shows the first difference that a bug makes, and opens it in the run', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open(VOTE_TWICE);
  await page.getByRole('button', { name: 'Compare without bugs' }).click();
  const dialog = page.getByRole('dialog', { name: 'Compare without bugs' });
  await expect(dialog.getByRole('region', { name: 'This run' })).toContainText(
    'n2 votes for n1 in term 1, although it has already voted for itself.',
  );
  const other = dialog.getByRole('region', { name: 'By the paper’s rules' });
  await expect(other).toContainText('it has already voted for itself');

  // One clock moves both runs.
  const time = dialog.getByRole('slider');
  await expect(time).toHaveValue('10');
  await dialog.getByRole('button', { name: 'Play' }).click();
  await expect.poll(async () => Number(await time.inputValue())).toBeGreaterThan(20);
  await dialog.getByRole('button', { name: 'Pause' }).click();
  await dialog.getByRole('button', { name: 'First difference' }).click();
  await expect(time).toHaveValue('10');

  await dialog.getByRole('button', { name: 'Open this moment' }).click();
  await expect(dialog).toBeHidden();
  await playground.atStep(2);
});
