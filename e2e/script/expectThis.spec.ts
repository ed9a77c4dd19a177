// "Expect this" turns a run by hand into a test.
import { readFileSync } from 'node:fs';
import { runHeadless } from '../../src/cli/scenarios/headless.ts';
import { parse } from '../../src/scenario/parse.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

const RUN = 'raft 1\nnodes 3\nby hand\n@0 timeout n1\n@100 crash n3\n@100 call c1 put color red';
const LINK = momentUntil(RUN, 'value color=red on n2').link;

test('a value in a store becomes a check that passes in the saved file', { tag: '@phone' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(LINK);
  await playground.node('n1').click();
  await page.getByRole('button', { name: 'Expect this', exact: true }).click();
  await page.getByRole('menuitem', { name: 'value color=red on n1' }).click();
  const check = page.locator('.cm-line', { hasText: 'expect value color=red on n1' });
  await expect(check).toHaveAttribute('data-tone', 'passed');
  await expect(check).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Next line' })).toBeFocused();

  await page.getByRole('button', { name: 'Open, save and more' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as a file' }).click();
  const saved = parse(readFileSync(await (await saving).path(), 'utf8'));
  expect(saved.ok && runHeadless(saved.scenario, { until: null })).toMatchObject({ ok: true, annotations: [{}] });
});

test('checks are added from the script and from the inspector', async ({ playground, page }) => {
  await playground.open(LINK);
  await playground.show('Script');

  await test.step('the script offers checks of the leader while nothing is selected', async () => {
    await page.getByRole('button', { name: 'Add a check' }).click();
    await page.getByRole('menuitem', { name: 'value color=red on n1' }).click();
    await expect(page.locator('.script-verdict')).toHaveText('✓ 1 check passes');
    await expect(page.locator('.script-tools :focus')).toHaveCount(1);
  });

  await test.step('a field can be expected while the run plays', async () => {
    await playground.play();
    await playground.node('n1').click();
    await page.getByRole('button', { name: 'Expect this', exact: true }).click();
    await page.getByRole('menuitem', { name: 'n1.role = leader' }).click();
    await expect(page.locator('.cm-line[data-tone=passed]', { hasText: 'expect n1.role = leader' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Next line' })).toBeFocused();
  });
});
