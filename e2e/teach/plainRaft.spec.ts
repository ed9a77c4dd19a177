// Plain Raft is for exercises by hand: a write is one entry in a leader's log.
import { expect, test } from '../support/fixtures.ts';

test('in Plain Raft, the next leader overwrites the entry of one that was cut off', async ({ playground, page }) => {
  await playground.open('#v=1&p=plain-raft&speed=0.5');
  const story = playground.story;
  const line = page.getByRole('textbox', { name: 'Request' });
  const leader = playground.inRole('leader');
  async function playUntilElected(): Promise<void> {
    await playground.play();
    await expect(leader).toHaveCount(1);
    await playground.pastTick((await playground.tick()) + 100);
    await playground.pause();
  }

  await test.step('the request line takes no request, and there is no store', async () => {
    await line.fill('put x 1');
    await line.press('Enter');
    await expect(page.locator('.request-mistake')).toContainText('no store');
    await expect(page.locator('.log-gauge, .log-store')).toHaveCount(0);
    await line.fill('');
  });

  await playUntilElected();
  await expect(page.getByText('first choose Disconnect').first()).toBeVisible();
  await playground.choose(leader, 'Disconnect');
  await playground.tool('Write').click();
  await expect(story).toContainText(/Append “a” to n\d’s log/);
  await expect(story).toContainText(/Only n\d has the entry/);
  await leader.click();
  await expect(page.getByText('currentTerm').first()).toBeVisible();
  await expect(page.getByText(/Key\/value store/)).toHaveCount(0);
  await playground.tool('Crash').click();
  await expect(leader).toHaveCount(0);

  await playUntilElected();
  await line.fill('two words');
  await line.press('Enter');
  await expect(story).toContainText(/Append “two words” to n\d’s log/);
  await playground.tool('Heal').click();
  await playground.play();
  await expect(story).toContainText('deleted the uncommitted entry 1 (a), because');
});
