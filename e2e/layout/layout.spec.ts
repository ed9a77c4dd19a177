// The check of the layout in Play: each kind of run after the user's faults, on each screen.
import type { ViewportSize } from '@playwright/test';
import { bugScenario } from '../../src/content/bugs/bugScripts.ts';
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { expect, test } from '../support/fixtures.ts';
import { expectCleanLayout, findCrossedTexts, findOverlaps } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

/** A scenario, what the user has done to it, and the virtual ms at which it's looked at. */
const RUNS = [
  ['leader-in-minority', '@400 pause n4\n@420 crash n5', 900],
  ['joint-consensus', '@342 crash n4\n@343 cut n5 > n2', 2172],
  ['join-and-leave', '@634 partition n7, n8, n9 | rest\n@640 crash n1', 3000],
  ['first-election', '@400 timeout n2\n@401 timeout n4', 415],
  ['word-count', '@1000 disconnect w1', 9000],
  ['coordinator-dies', '@4383 disconnect n3', 11_469],
] as const;

for (const [id, byHand, tick] of RUNS) {
  test(`every text can be read in ${id}`, async ({ playground }) => {
    const { page } = playground;
    const text = `${findPresetOrLesson(id)?.text}\nby hand\n${byHand}\n`;
    await playground.open(text);
    await playground.command('Breakpoints…');
    await page.getByRole('dialog').locator('input').fill(`now >= ${tick}`);
    await page.keyboard.press('Enter');
    await playground.pastTick(tick);
    await page.getByRole('button', { name: /^Dismiss/ }).click();
    const look = async (mode: string, ...screens: readonly ViewportSize[]): Promise<void> => {
      for (const screen of screens) {
        await page.setViewportSize(screen);
        // On a phone, the ring gives way to more than five logs.
        await expect(page.locator('[data-node], [data-taller=view] [data-view]').first()).toBeVisible();
        await playground.frames(8);
        await expectCleanLayout(page, `${id} ${mode}`);
      }
    };
    const { laptop, monitor, projector, wideProjector, phone, phoneOnItsSide, laptopAt200Percent } = SCREENS;
    await look('played', laptop, monitor, projector, phoneOnItsSide, laptopAt200Percent, phone);
    await playground.showDetails();
    await look('with details', phone, wideProjector);
    await playground.presentInWindow();
    await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
    await look('presented', wideProjector, projector);
  });
}

test('two elections in one tick leave one verdict beside each server, and none in the logs', async ({ playground }) => {
  const { page } = playground;
  await playground.open(bugScenario('longer-log-wins', { title: 'A bug', right: 'None.' }));
  await playground.command('Breakpoints…');
  await page.getByRole('dialog').locator('input').fill('now >= 75');
  await page.keyboard.press('Enter');
  await expect(page.locator('.ring-verdict .as-wrong').first()).toBeVisible();
  await expect(page.locator('.logs')).not.toContainText('Vote');
  expect(await findOverlaps(page)).toEqual([]);
});

test('the check notices a text that leaves the screen, and an outline through a name', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nawait leader\nabout log of n1\nstop Look.\n')}&stop=1`);
  await expectCleanLayout(page, 'a marked row');
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('tr.pointed::after { top: 35% !important } .log-legend { translate: 100vw }');
    document.adoptedStyleSheets = [sheet];
  });
  expect(await findCrossedTexts(page)).toEqual(
    expect.arrayContaining(['on a line: n1', expect.stringMatching(/^cut/)]),
  );
});
