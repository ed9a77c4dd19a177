// One history of texts behind Ctrl+Z and the Undo button, and what Share says about the text and its notes.
import { axeViolations } from '../support/axe.ts';
import { ELECTED } from '../support/engine.ts';
import { expect, rewrite, test } from '../support/fixtures.ts';

const START = ['raft 1', 'nodes 3', 'await leader'];
const CHECK = '@900 expect value x=2 on n1';

test('typed lines outlast a click, another tab, a setting, another scenario and a reload', async ({
  playground,
  page,
}) => {
  await playground.open(`${ELECTED.link}&tab=scenario`);
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  const lines = text.locator('.cm-line');
  const verdict = page.locator('.script-verdict');
  const undo = page.getByRole('button', { name: 'Undo the last change' });
  const typed = [...START, 'by hand', '@800 crash n2', CHECK];
  await rewrite(text, typed.join('\n'));
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
  await lines.first().click();
  await playground.atStep(0);
  await playground.command('crash n3');
  const clicked = typed.with(4, '@0 crash n3');
  await expect(lines).toHaveText(clicked);
  await expect(verdict).toHaveText('✗ Line 6 fails');
  await text.press('ControlOrMeta+End');
  await page.keyboard.type(' # why');
  await expect(verdict).toHaveText('✗ Line 6 fails');
  await playground.show('Events');
  await playground.openSettings();
  await page.getByRole('button', { name: 'Start new run' }).click();
  await playground.show('Script');
  const restarted = [...START, 'by hand', `${CHECK} # why`];
  await expect(lines).toHaveText(restarted);

  await playground.scenarioButton.click();
  await page.getByRole('menuitemradio', { name: /^The leader crashes/ }).click();
  await expect(text).toContainText('The leader crashes');
  await text.press('ControlOrMeta+z');
  await expect(text).toContainText('The leader crashes');
  await expect(undo).toHaveCount(0);
  await page.goBack();
  await expect(lines).toHaveText(restarted);
  await page.reload();

  await undo.click();
  await text.press('ControlOrMeta+z');
  await expect(lines).toHaveText(clicked);
  await text.press('ControlOrMeta+z');
  await expect(lines).toHaveText(typed);
  await undo.click();
  await expect(playground.node('n5')).toBeVisible();
  await playground.atStep(ELECTED.step);
  await text.press('ControlOrMeta+Shift+Z');
  await expect(lines).toHaveText(typed);
  await expect(verdict).toHaveText('✗ Line 6 fails');
  expect(playground.complaints).toEqual([]);
});

test('Share says that its link lacks a text with an error, and lists the notes in it', async ({ playground, page }) => {
  const ran = [...START, 'by hand', '@400 note The vote was close.', '@900 note Only for me'].join('\n');
  const wrong = ran.replace('await', 'awiat');
  await playground.open(ran);
  await playground.show('Script');
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  await rewrite(text, wrong);
  await page.getByRole('button', { name: /^Share/ }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('alert')).toContainText('The link won’t have the text in your editor.');
  await expect(dialog).not.toContainText('exactly what you see');
  await expect(dialog.getByLabel('To ask about your text')).toHaveValue(wrong);
  expect(await axeViolations(playground, 'dialog')).toEqual([]);
  await dialog.getByRole('button', { name: 'Remove the note “Only for me”' }).click();
  await dialog.getByLabel('What should they notice?').pressSequentially('Why?');
  await expect(dialog.getByLabel('To ask about your text')).toHaveValue(/note Why\?/);
  await expect(dialog.getByRole('listitem')).toHaveText([/0\.400 s.*The vote was close/]);
  await page.keyboard.press('Escape');
  for (const _ of ['the new note', 'the removed note']) await text.press('ControlOrMeta+z');
  await expect(text.locator('.cm-line')).toHaveText(wrong.split('\n'));
});

test('Undo and Redo follow the keys on Windows, and lost lines are saved', async ({ playground, page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'Win32' }));
  const opened = [...START, '', 'by hand', '@400 crash n1'];
  await playground.open(opened.join('\n'));
  await playground.show('Script');
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  const lines = text.locator('.cm-line');

  await test.step('Undo returns the cursor', async () => {
    await lines.nth(2).click();
    await page.keyboard.press('End');
    await page.keyboard.type('\nwait 100');
    await page.keyboard.press('Control+z');
    await page.keyboard.type('\nnote ');
    await expect(lines).toHaveText(opened.toSpliced(3, 0, 'note'));
  });

  await test.step('a composition is one step', async () => {
    const input = await page.context().newCDPSession(page);
    for (const [keys, word] of [
      ['ling dao', '领导'],
      ['beng kui', '崩溃'],
    ] as const) {
      for (const end of [1, 4, keys.length])
        await input.send('Input.imeSetComposition', {
          text: keys.slice(0, end),
          selectionStart: end,
          selectionEnd: end,
        });
      await input.send('Input.insertText', { text: word });
    }
    await expect(lines.nth(3)).toHaveText('note 领导崩溃');
    await page.keyboard.press('Control+z');
    await expect(lines.nth(3)).toHaveText('note 领导');
    await page.keyboard.press('Control+Shift+Z');
    await expect(lines.nth(3)).toHaveText('note 领导崩溃');
  });

  await test.step('warnings leave the cursor in sight', async () => {
    await rewrite(text, [...START, ...Array(9).fill('crash n1'), 'expect leader'].join('\n'));
    await expect(text.locator('.line-note').nth(7)).toBeAttached();
    await expect(lines.last()).toBeInViewport({ ratio: 1 });
  });

  await test.step('the undone text and the overwritten one are saved, newest first', async () => {
    await playground.show('Events');
    await page.getByRole('button', { name: 'Undo the last change' }).click();
    await expect(page.getByText('Redo brings back “crash n1” and the rest.').first()).toBeVisible();
    await playground.menu('Save or load your work');
    await expect(page.getByRole('dialog').locator('summary small')).toHaveText(['13 lines', '7 lines', '7 lines']);
  });
});
