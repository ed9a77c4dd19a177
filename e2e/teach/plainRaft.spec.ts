// Plain Raft is for exercises by hand: a write is one entry in a leader's log.
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { momentUntil } from '../support/engine.ts';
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
  await page.getByRole('tab', { name: 'Story' }).click();

  await playUntilElected();
  await line.fill('two words');
  await line.press('Enter');
  await expect(story).toContainText(/Append “two words” to n\d’s log/);
  await playground.tool('Heal').click();
  await playground.play();
  await expect(story).toContainText('deleted the uncommitted entry 1 (a), because');
});

test('a lesson from the run has only the teacher’s notes, and only what was played', async ({ playground, page }) => {
  const stops = page.locator('.cm-line', { hasText: /\bstop / });
  // The request still waits for its answer when the teacher stops.
  const preset = findPresetOrLesson('plain-raft')?.text.replace('clerks 0', 'clerks 1');
  const text = `${preset}by hand\n@500 note Mine.\n@600 call c1 put x 1\n`;
  const { link, tick } = momentUntil(text, 'now > 600');
  await playground.open(link);
  await playground.command('Write a lesson');
  await page.getByRole('button', { name: 'Start from your run' }).click();
  await expect(stops).toHaveText([/stop Mine\.$/, `@${tick + 1} stop Say what the picture shows.`]);
});
