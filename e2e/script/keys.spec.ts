// Tab, Enter and Escape in the editor, and the debugger's keys outside it.
import type { Locator } from '@playwright/test';
import { expect, type Playground, test } from '../support/fixtures.ts';

const START = 'raft 1\nnodes 3\nawait leader\nwait 200\n';

async function openEditor(playground: Playground): Promise<Locator> {
  await playground.open(`#v=1&t=${encodeURIComponent(START)}&at=0.0`);
  await playground.show('Script');
  const text = playground.page.getByRole('textbox', { name: 'Scenario text' });
  await text.click();
  await playground.page.keyboard.press('ControlOrMeta+End');
  return text;
}

test('the editor has its keys, and the debugger’s keys work outside it', async ({ playground, page }) => {
  const text = await openEditor(playground);

  await test.step('the debugger’s keys work from the request line, without the browser’s menu', async () => {
    const editor = page.locator('.script-editor');
    await text.getByText('await').click();
    await expect(editor).toHaveAttribute('data-at-line', '3');
    const request = page.getByRole('textbox', { name: 'Request' });
    await request.press('F10');
    await expect(editor).toHaveAttribute('data-at-line', '4');
    await request.press('Shift+F10');
    await expect(editor).toHaveAttribute('data-at-line', '3');
    // A real Firefox window sends this event after the key.
    const opensMenu = (): Promise<boolean> =>
      request.evaluate((one) => one.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true })));
    expect(await opensMenu()).toBe(false);
    await request.click();
    expect(await opensMenu()).toBe(true);
  });

  await test.step('Tab completes or indents, Enter keeps a correct line, and Escape leaves', async () => {
    await text.click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('repeat 3 {\n');
    await page.keyboard.press('Tab');
    await page.keyboard.type('cra');
    await page.keyboard.press('Tab');
    await page.keyboard.type(' any followe');
    await expect(page.getByRole('option', { name: 'followers' })).toBeVisible();
    await page.keyboard.type('r\nrest');
    await expect(page.getByRole('option', { name: 'restart' })).toBeVisible();
    await page.keyboard.press('Tab');
    await page.keyboard.type(' down\n}');
    const written = `${START}repeat 3 {\n  crash any follower\n  restart down\n}`.split('\n');
    await expect.poll(() => text.locator('.cm-line').allTextContents()).toEqual(written);

    await expect(text).toHaveAccessibleDescription('Esc leaves the editor');
    await page.keyboard.press('Escape');
    await expect(text).not.toBeFocused();

    await page.getByRole('button', { name: 'What you can write' }).focus();
    await page.keyboard.press('Tab');
    await expect(text).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(text).not.toBeFocused();
    expect(await text.locator('.cm-line').allTextContents()).toEqual(written);
  });

  await test.step('Escape closes suggestions that are shown, and otherwise leaves, also right after typing', async () => {
    await text.click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('\ncra');
    await expect(page.getByRole('option', { name: 'crash' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('option', { name: 'crash' })).toBeHidden();
    await expect(text).toBeFocused();
    await page.keyboard.type(' ');
    await page.keyboard.press('Escape');
    await expect(text).not.toBeFocused();
  });
});

test('a dialog opens without an error while the cursor is at a line wrap', async ({ playground, page }) => {
  const text = `${START}delay next AppendEntries leader > any follower 1s\nwait 2s\n`;
  await playground.open(`#v=1&open=script&t=${encodeURIComponent(text)}`);
  const line = page.locator('.cm-line[data-mark]', { hasText: 'delay' });
  // The second time, the dialog's code is there, so it opens at once.
  for (let i = 0; i < 2; i++) {
    await line.click({ position: { x: ((await line.boundingBox())?.width ?? 0) - 20, y: 8 } });
    await playground.shared();
  }
  expect(playground.complaints).toEqual([]);
});
