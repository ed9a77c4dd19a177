// A write can be followed while the run plays, and a pause tells the rest.
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test('a write shows its steps and its label, and a pause shows the details', { tag: '@phone-only' }, async ({
  playground,
  page,
}) => {
  await playground.open(`${ELECTED.link}&speed=0.005`);
  const caption = page.locator('.caption');
  await playground.tool('Write').click();
  await playground.transport('Play').click();
  await expect(caption.getByRole('heading')).toHaveText('c1 has sent “put x 1”.');
  await expect(caption.getByRole('listitem').last()).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('.request-label').first()).toBeVisible();
  await expect(caption).not.toContainText('follow it');
  await playground.transport('Pause').click();
  await expect(caption).toContainText('All 4 other servers follow it.');
  await expect(caption.getByRole('listitem')).toHaveCount(0);
});
