// The settings: what can be changed in the running cluster is changed by commands, the rest by a new run; what makes no sense
// is told, and the reader's own likes are kept.
import { momentAfter } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

const SCRIPT = 'raft 1\nseed 7\ntimeout n1\nawait leader\ncrash n5\n';
const ELECTED = momentAfter(SCRIPT, 'leader');

/** Opens the settings by the menu. */
async function openSettings(playground: Playground) {
  const { page } = playground;
  await playground.openSettings();
  const dialog = page.getByRole('dialog', { name: 'Set up the cluster' });
  await expect(dialog).toBeVisible();
  return {
    dialog,
    field: (name: string) => dialog.getByRole('textbox', { name, exact: true }),
    change: dialog.getByRole('button', { name: 'Apply to this run' }),
    again: dialog.getByRole('button', { name: 'Start new run' }),
  };
}

test('a new run has the figures that were asked for', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  const { dialog, field, change, again } = await openSettings(playground);
  await field('Servers').fill('7');
  await field('Seed').fill('42');
  await field('Heartbeat').fill('40');
  await expect(dialog).toContainText('To change the number of servers, seed and heartbeat, start a new run.');
  await expect(change).toHaveAttribute('aria-disabled', 'true');
  await again.click();
  await expect(dialog).toBeHidden();
  await expect(playground.node('n7')).toBeVisible();
  await playground.atStep(0);
  const { text } = await playground.shared();
  expect(text).toContain('nodes 7');
  expect(text).toContain('seed 42');
  expect(text).toContain('heartbeat 40');
  expect(text).toContain('crash n5');
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(playground.step).toBeGreaterThan(0);
});

test('the settings refuse what makes no sense, and apply the rest to the run', async ({ playground, page }) => {
  await playground.open(`${ELECTED.link}&tab=scenario`);

  await test.step('what makes no sense is told where it stands, and starts nothing', async () => {
    const before = await playground.drawn();
    const { dialog, field, again } = await openSettings(playground);
    for (const servers of ['0', '1000000000', '-1', '3.5', 'five', '']) {
      await field('Servers').fill(servers);
      await expect(field('Servers')).toHaveAttribute('aria-invalid', 'true');
      await expect(again).toHaveAttribute('aria-disabled', 'true');
      await again.click({ force: true });
    }
    await field('Servers').fill('3');
    await expect(field('Servers')).toHaveAttribute('aria-invalid', 'false');
    await expect(dialog).toContainText(/The script doesn’t fit.*n5/);
    await expect(again).toHaveAttribute('aria-disabled', 'true');
    const withScript = dialog.getByRole('checkbox', { name: /^Keep the script/ });
    await withScript.uncheck();
    await expect(again).toHaveAttribute('aria-disabled', 'false');
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await playground.atStep(ELECTED.step);
    expect(await playground.drawn()).toEqual(before);
  });

  await test.step('each figure of network, disk and rules is a command that can be taken back', async () => {
    const { dialog, field, change } = await openSettings(playground);
    await dialog.getByRole('button', { name: 'Discard' }).click();
    await expect(field('Servers')).toHaveValue('5');
    await expect(change).toHaveAttribute('aria-disabled', 'true');
    await field('Loss').fill('12.5');
    await dialog.getByRole('button', { name: 'Add a bug…' }).click();
    await dialog.getByRole('button', { name: /^Votes twice in a term/ }).click();
    await dialog.getByRole('combobox', { name: 'Where' }).selectOption('n2');
    await dialog.getByRole('button', { name: 'Add this bug' }).click();
    await change.click();
    await expect(dialog).toBeHidden();
    await playground.hasByHand('link all <> all loss 12.5%', /^@[0-9.]+ bug on [a-z-]+ on n2$/);
    await expect(page.getByText(/^Bug on n2: /)).toBeVisible();
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('ControlOrMeta+z');
    await playground.hasByHand();
    await expect(page.getByText(/^Bug( on|:)/)).toHaveCount(0);
  });

  await test.step('rare options are under More', async () => {
    const { dialog, field, change } = await openSettings(playground);
    await expect(field('Duplicates')).toBeHidden();
    await dialog.getByText('More', { exact: true }).click();
    await field('Duplicates').fill('5');
    await change.click();
    await playground.hasByHand('link all <> all duplicate 5%');
  });
});

test('colours, speed and the sizes of panels are kept between visits', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.menu('Switch between light and dark');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await page.keyboard.press('-');
  await expect(page.getByRole('button', { name: /^Speed/ })).toHaveText('Speed and jumps 1/50×');
  const stage = page.locator('[data-panel][id=stage]');
  const heightOf = async () => (await stage.boundingBox())?.height ?? 0;
  const before = await heightOf();
  await page.getByRole('separator').and(page.locator('[aria-orientation=horizontal]')).first().focus();
  await page.keyboard.press('ArrowUp');
  await expect.poll(heightOf).toBeLessThan(before - 5);
  const after = await heightOf();

  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await expect(page.getByRole('button', { name: /^Speed/ })).toHaveText('Speed and jumps 1/50×');
  await expect.poll(heightOf).toBeCloseTo(after, 0);
});
