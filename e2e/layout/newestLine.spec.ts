// The story's newest line can be read, in the side column and on the stage.

import type { Locator } from '@playwright/test';
import { sourceAt } from '../../src/wording/tests/toldStory.fixture.ts';
import { expect, test } from '../support/fixtures.ts';

/** Whether a row is drawn whole. The scroll hint ignores the pointer, so only its place shows what it covers. */
const isReadable = (row: Locator) =>
  row.evaluate((element) => {
    const box = element.closest('.more-below')!;
    const hint = getComputedStyle(box, '::after');
    const covered = Number(hint.opacity) > 0.5 ? Number.parseFloat(hint.height) : 0;
    const { top, bottom, height } = element.getBoundingClientRect();
    const room = box.getBoundingClientRect();
    return height > 0 && top >= room.top && bottom <= room.bottom - covered + 1;
  });

for (const [place, texts] of [
  ['figure-8&at=145.660&tab=step', ['n1 won term 4']],
  ['replication&at=92.412&tab=step', ['Answer c1']],
  ['split-brain&at=130.1886&open=script', ['stepped down', 'n1 deleted']],
  ['replication&at=130.582&sel=n2', ['Apply', 'Answer c1']],
] as const)
  test(`${place} shows “${texts.join('” and “')}”`, async ({ playground, page }) => {
    await playground.open(`#v=1&e=9&p=${place}`);
    if (place.endsWith('step')) await expect(page.locator('.story-later')).toBeAttached();
    await playground.frames(5);
    for (const text of texts)
      await expect.poll(() => isReadable(page.locator('.story li:visible', { hasText: text }).last())).toBe(true);
  });

test('on the stage, older rows give way to a note, and return with more room', async ({ playground, page }) => {
  const script = `timeout n1\n@200 call c1 put x 1 to n1\nby hand\n@400 note ${'Look at this. '.repeat(10)}`;
  const { step } = sourceAt(script, 400).world;
  await playground.open(`#v=1&at=${step}.400&open=script&t=${encodeURIComponent(`raft 1\n${script}`)}`);
  const rows = page.locator('.story.short li:visible');
  await expect(page.locator('section.caption')).toContainText('Look at this');
  await expect(rows.first()).not.toContainText('Reach');
  await expect(rows.last()).toContainText('Answer c1');
  await page.setViewportSize({ width: 1366, height: 1000 });
  await expect(rows).toHaveCount(5);
});
