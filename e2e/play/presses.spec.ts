// One press is one action: for Undo, and in a double click.
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test('a press is one action, and another scenario starts afresh', async ({ playground, page }) => {
  await playground.open(ELECTED.link);

  await test.step('a double click drops one message', async () => {
    await playground.show('Messages');
    const rows = playground.view('Messages').getByRole('listitem');
    await expect(rows).toHaveCount(await playground.messages().count());
    const count = await rows.count();
    await rows.first().getByRole('button', { name: 'Drop' }).click();
    await expect(rows).toHaveCount(count - 1);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await playground.frames(10);
    expect.soft(await rows.count()).toBe(count - 1);
  });

  await test.step('every quick click on a control that stays counts', async () => {
    const step = await playground.step();
    await playground.transport('One step forward').click({ clickCount: 3 });
    await playground.atStep(step + 3);
  });

  await test.step('Undo takes back all that Heal did', async () => {
    for (const tool of ['Split', 'Crash']) await playground.tool(tool).click();
    await expect(playground.inRole('crashed')).toHaveCount(1);
    await playground.tool('Heal').click();
    await expect(playground.inRole('crashed')).toHaveCount(0);
    await page.keyboard.press('ControlOrMeta+z');
    await expect(playground.inRole('crashed')).toHaveCount(1);
    await playground.show('Script');
    await expect
      .soft(playground.view('Script').locator('.cm-line').filter({ hasText: '@' }).last())
      .toContainText('crash', { timeout: 5000 });
  });

  await test.step('another scenario has its whole timeline', async () => {
    const showAll = page.getByRole('button', { name: 'whole run', exact: true });
    await page.locator('.track').hover();
    await page.mouse.wheel(0, -800);
    await expect(showAll).toBeVisible();
    await playground.open('#v=1&p=leader-crash');
    await expect(playground.scenarioButton).toContainText('The leader crashes');
    await expect(showAll).toBeHidden({ timeout: 5000 });
  });
});
