// The details that make a preset's point are in sight on a small screen.
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test.use({ viewport: { width: 1366, height: 640 } });

test('refused votes show their reasons, and a snapshot its keys', async ({ playground, page }) => {
  await test.step('Figure 7 gives the reasons for both refused votes', async () => {
    await playground.open(momentUntil(findPresetOrLesson('figure-7')?.text ?? '', 'n7.currentTerm = 8').link);
    const verdicts = page.locator('.ring-verdict, .verdict-list li');
    for (const reason of [
      /length 10\s*<\s*length 11|\(entry 10, term 6\) is older than its own \(entry 11, term 6\)/,
      /term 6\s*<\s*term 7|term 6\) is older than its own \(entry \d+, term 7\)/,
    ])
      await expect(verdicts.filter({ hasText: reason })).toBeInViewport({ ratio: 0.99 });
  });

  await test.step('a split vote has a card for each of its four refusals', async () => {
    await playground.open('#v=1&p=split-vote&at=28.360');
    await expect(page.locator('.ring-verdict', { hasText: 'already voted' })).toHaveCount(4);
  });

  await test.step('a snapshot uses free room for more keys', async () => {
    await playground.open('#v=1&p=kept-entries&at=237.1726');
    await expect(page.locator('[data-row=n1] .snapshot-box')).toHaveText(/diary.*x = 2/);
  });
});

test('Figure 7 opens finished, and its history is there for those who rewind', async ({ playground, page }) => {
  const caption = page.locator('.caption');
  const events = page.locator('.events');
  await playground.open('#v=1&p=figure-7');
  await expect(caption).toContainText('After seven terms');
  await expect(playground.story).toContainText('The servers began with the drawn logs.');
  await playground.show('Events');
  await expect(events).toContainText('Nothing has happened yet.');
  await page.keyboard.press('Home');
  await expect(page).toHaveURL(/at=0\.0/);
  await page.reload();
  await expect(caption.getByRole('heading')).toBeVisible();
  await expect(caption).not.toContainText('After seven terms');
});

test('five clients on a narrow screen show that they are reading', async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await playground.open('#v=1&p=many-reads&at=191.725');
  await expect(page.locator('.clerk .call')).toHaveText(Array(5).fill('get'));
});
