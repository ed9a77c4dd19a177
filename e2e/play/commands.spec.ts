// Each command has one name and one menu, and whatever it opens closes without losing anything.
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test('each command stands in one menu, and the search finds it by that name @phone', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  const items = page.getByRole('menuitem');
  const names: string[] = [];
  for (const button of [playground.scenarioButton, page.getByRole('button', { name: 'Menu', exact: true })]) {
    await button.click();
    await expect(items.first()).toBeVisible();
    names.push(...(await items.evaluateAll((all) => all.map((item) => item.firstChild?.textContent ?? ''))));
    await page.keyboard.press('Escape');
    await expect(items).toHaveCount(0);
  }
  expect(names[0]).toBe('New cluster');
  expect(names).toEqual([...new Set(names)]);
  await page.getByRole('button', { name: 'Ask or search' }).click();
  const search = page.getByRole('dialog', { name: 'Ask or search' });
  for (const [typed, name] of [
    ...names.map((own) => [own, own] as const),
    ['Make the cluster large', 'Make the picture large'] as const,
  ]) {
    await search.getByRole('combobox').fill(typed);
    await expect(search.getByRole('option').first()).toContainText(name);
  }
});

for (const way of ['Escape', 'its button'])
  test(`what covers the cluster closes with ${way}, and keeps what was typed`, async ({ playground, page }) => {
    await playground.open(ELECTED.link);
    const step = await playground.step();
    const dialog = page.getByRole('dialog');
    const covers = [
      ['Measure this', page.getByRole('combobox', { name: /^Vary/ }), 'servers'],
      ['Draw logs', page.getByLabel('Last term'), '7'],
      ['Set up the cluster', dialog.getByRole('textbox').first(), '7'],
      ['Breakpoints', dialog.getByRole('textbox'), 'n2.term > 4'],
      ['Change a rule in JavaScript', dialog.locator('.cm-content'), 'return false;'],
    ] as const;
    for (const [command, field, value] of covers) {
      const isCode = command.includes('JavaScript');
      await playground.command(command);
      if (isCode) for (const key of ['ControlOrMeta+a', 'Delete']) await field.press(key);
      await (command === 'Measure this' ? field.selectOption(value) : field.fill(value));
      if (isCode) await dialog.getByRole('combobox').focus(); // the editor takes the first Escape
      if (way === 'Escape') await page.keyboard.press('Escape');
      else await page.getByRole('button', { name: 'Close', exact: true }).click();
      await expect(field).toBeHidden();
      await expect(playground.inRole('leader')).toBeVisible();
      expect(await playground.step()).toBe(step);
      await playground.command(command);
      if (isCode) await expect(field).toHaveText(value);
      else await expect(field).toHaveValue(value);
      await page.getByRole('button', { name: 'Close', exact: true }).click();
    }
  });

test('links to the lab tests open within Build, whose tabs work by keyboard', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  await page.goto('./?area=test');
  await expect(page.locator('.area')).toHaveCount(4);
  await expect(page.locator('.area[aria-current]')).toHaveText('Build');
  await page.getByRole('tab', { name: 'MIT’s lab tests', selected: true }).press('ArrowLeft');
  await expect(page.getByRole('tab', { name: 'Exercises', selected: true })).toBeFocused();
});

test('Debug leads to the lab tests, and a search for the run’s command leads back to the run', async ({
  playground,
  page,
}) => {
  await playground.open(ELECTED.link);
  await playground.area('Debug my Raft');
  await page.getByRole('button', { name: 'Run MIT’s lab tests' }).click();
  await page.getByRole('button', { name: 'Run InitialElection' }).click();
  await expect(page.locator('.lab-suite', { hasText: 'Raft 2A' })).toContainText('1 of 3 tests run');
  await playground.command('One step forward');
  await expect(page.locator('.area[aria-current]')).toHaveText('Play');
  await playground.atStep(ELECTED.step + 1);
});
