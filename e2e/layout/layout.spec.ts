// The check of the layout in Play: each kind of run after the user's faults. Each gets the laptop and the phone, and half of the
// other screens.
import type { ViewportSize } from '@playwright/test';
import { bugScenario } from '../../src/content/bugs/bugScripts.ts';
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { expect, test } from '../support/fixtures.ts';
import { addStyle, expectCleanLayout, findCrossedTexts, findLayoutFaults, findOverlaps } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

/** A scenario, what the user has done to it, and the virtual ms at which it's looked at. Neighbours get different screens. */
const RUNS = [
  ['leader-in-minority', '@400 pause n4\n@420 crash n5', 900],
  ['first-election', '@400 timeout n2\n@401 timeout n4', 415],
  ['joint-consensus', '@342 crash n4\n@343 cut n5 > n2', 2172],
  ['join-and-leave', '@634 partition n7, n8, n9 | rest\n@640 crash n1', 3000],
  ['word-count', '@1000 disconnect w1', 9000],
  ['coordinator-dies', '@4383 disconnect n3', 11_469],
] as const;

for (const [i, [id, byHand, tick]] of RUNS.entries()) {
  test(`every text can be read in ${id}`, async ({ playground }) => {
    const { page } = playground;
    const text = `${findPresetOrLesson(id)?.text}\nby hand\n${byHand}\n`;
    await playground.open(text);
    await playground.command(`until now >= ${tick}`);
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
    const [large, low, presented] =
      i % 2 === 0 ? [monitor, phoneOnItsSide, projector] : [projector, laptopAt200Percent, wideProjector];
    await look('played', laptop, large, low, phone);
    await playground.showDetails();
    await look('with details', phone);
    await page.setViewportSize(presented);
    await playground.presentInWindow();
    await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
    await look('presented', presented);
  });
}

test('two elections in one tick leave one verdict beside each server, and none in the logs', async ({ playground }) => {
  const { page } = playground;
  await playground.open(bugScenario('longer-log-wins', { title: 'A bug', right: 'None.' }));
  await playground.command('until now >= 75');
  await expect(page.locator('.ring-verdict .as-wrong').first()).toBeVisible();
  await expect(page.locator('.logs')).not.toContainText('Vote');
  expect(await findOverlaps(page)).toEqual([]);
});

test('the check notices a text that leaves the screen, and an outline through a name', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nawait leader\nabout log of n1\nstop Look.\n')}&stop=1`);
  await expectCleanLayout(page, 'a marked row');
  await addStyle(page, 'tr.pointed::after { top: 35% !important } .log-legend { translate: 100vw }');
  expect(await findCrossedTexts(page)).toEqual(
    expect.arrayContaining(['on a line: n1', expect.stringMatching(/^cut/)]),
  );
});

test('the check notices log cells that lie on one spot, or are invisible', { tag: '@phone-first' }, async ({
  playground,
  page,
}) => {
  await playground.open('#v=1&p=leader-in-minority&at=119.511');
  await expect(page.locator('.log-track .entry').nth(3)).toBeVisible();
  await expectCleanLayout(page, 'the logs');
  for (const [rule, fault] of [
    ['.entry { left: 0 !important }', /^covered: a cell in the log of n1$/],
    ['.entry { left: 0 !important } .entry-box, .snapshot-box { background: none !important }', / \/ /],
    ['.log-cells { visibility: hidden }', /^hidden: a cell in the log of n1$/],
    ['.entry { display: none }', /^hidden: a cell in the log of n1$/],
    ['.entry-box { opacity: 0 !important }', /^hidden: a cell in the log of n1$/],
    ['.entry { translate: 100vw }', /^out of sight: a cell in the log of n1$/],
  ] as const) {
    await addStyle(page, rule);
    await expect.poll(() => findLayoutFaults(page), rule).toContainEqual(expect.stringMatching(fault));
  }
});
