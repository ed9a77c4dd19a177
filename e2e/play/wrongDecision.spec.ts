// A step in which a bug decides otherwise than the paper.
import { expect, test } from '../support/fixtures.ts';

const FORGETS_VOTE = `raft 1
nodes 3  latency 10  election 500..900
noop off
bug vote-not-durable
link n3 > n2 latency 50
timeout n1, n3
@25 restart n2
`;

test('is marked in the events and on the timeline, and Guarantees leads to it', async ({ playground }) => {
  const { page } = playground;
  await playground.open(FORGETS_VOTE);
  await playground.show('Events');
  await playground.command('Jump to the next wrong decision');
  await expect.poll(() => playground.tick()).toBe(25);
  const correct = 'With the correct rules: n2 remembers that it has voted for n1.';
  await expect(page.getByRole('option', { name: /Wrong decision\. n2 restarts/ })).toContainText(correct);
  await expect(page.locator('.track-wrong')).toHaveCount(1);

  await playground.command('Jump to the next broken guarantee');
  await playground.show('Guarantees');
  const row = page.getByRole('listitem').filter({ hasText: 'The first wrong decision' });
  await expect(row).toContainText(correct);
  await row.getByRole('button', { name: 'Why?' }).click();
  await expect.poll(() => playground.tick()).toBe(25);
});
