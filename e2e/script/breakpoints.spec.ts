// Breakpoints: the run goes forwards or backwards to one, and stops exactly where the engine in Node stops.
import { momentUntil } from '../support/engine.ts';
import { expect, offeredLink, type Playground, test } from '../support/fixtures.ts';

const BUSY = 'raft 1\nseed 5\nworkload\nawait leader\nwait 500\ncrash leader\n';
const ELECTED = momentUntil(BUSY, 'leader');

/** The dialog, opened by its button. */
async function open({ page, jump }: Playground) {
  await jump('Breakpoints…');
  const dialog = page.getByRole('dialog', { name: 'Breakpoints' });
  await expect(dialog.getByRole('textbox', { name: 'Condition' })).toBeFocused();
  return dialog;
}

const notices = ({ page }: Playground) => page.getByRole('region', { name: 'Notices' });

test('an example is run with one click, and once more from the notice', async ({ playground }) => {
  const text = 'raft 1\nseed 5\nawait leader\ncrash leader\nawait leader\ncrash leader\n';
  await playground.open(text);
  await (await open(playground)).getByRole('button', { name: /no leader/ }).click();
  await playground.atStep(momentUntil(text, 'no leader').step);
  await expect(notices(playground)).toContainText('Breakpoint: no leader');
  await notices(playground).getByRole('button', { name: 'Next breakpoint' }).click();
  await playground.atStep(momentUntil(text, 'no leader', 2).step);
});

test('by keyboard alone, and the same again', async ({ playground }) => {
  const { page } = playground;
  const { keyboard } = page;
  const calls = 'any follower.role = candidate';
  await playground.open(BUSY);
  await keyboard.press('n');
  await expect(page.getByRole('dialog').getByRole('textbox', { name: 'Condition' })).toBeFocused();
  await keyboard.type(calls);
  await keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await playground.atStep(momentUntil(BUSY, calls).step);
  await keyboard.press('F8');
  await playground.atStep(momentUntil(BUSY, calls, 2).step);
  await keyboard.press('Shift+F8');
  await playground.atStep(momentUntil(BUSY, calls).step);
  await keyboard.press('n');
  await expect(page.getByRole('dialog').getByRole('checkbox', { name: calls })).toBeChecked();
  await keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('by the palette, with or without the word', async ({ playground }) => {
  await playground.open(BUSY);
  await playground.command('answers >= 3');
  await playground.atStep(momentUntil(BUSY, 'answers >= 3').step);
  await playground.page.keyboard.press('Home');
  await playground.atStep(0);
  await playground.command('until n5.commitIndex >= 5');
  await playground.atStep(momentUntil(BUSY, 'n5.commitIndex >= 5').step);
});

test('a click on a line sets one, and playing stops there', async ({ playground }) => {
  const { page, transport } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario&speed=1`);
  await playground.atStep(ELECTED.step);
  await page.locator('.cm-lineNumbers').getByText('6', { exact: true }).click();
  await transport('Play').click();
  await expect(notices(playground)).toContainText('Breakpoint: line 6');
  await playground.atStep(momentUntil(BUSY, 'line 6').step);
});

test('the list is switched off and shortened, and a link keeps it', async ({ playground }) => {
  const { page } = playground;
  await playground.open(BUSY);
  const dialog = await open(playground);
  for (const text of ['RequestVote', 'term changes', 'n2.term == 1 && n2 commits']) {
    await dialog.getByRole('textbox').fill(text);
    await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  }
  await dialog.getByRole('checkbox', { name: 'RequestVote' }).uncheck();
  await dialog.getByRole('button', { name: 'Remove the breakpoint term changes' }).click();
  await page.keyboard.press('Escape');
  await playground.command('Share this moment');
  const link = await offeredLink(page);
  await page.goto('about:blank');
  await playground.open(new URL(link).hash);
  await expect((await open(playground)).getByRole('checkbox')).toHaveCount(2);
  await dialog.getByRole('button', { name: 'Next breakpoint' }).click();
  await playground.atStep(momentUntil(BUSY, 'n2 commits').step);
});

test('the selected server is stepped alone', async ({ playground }) => {
  const { keyboard } = playground.page;
  const stepOfN2 = (times: number) => momentUntil(BUSY, 'n2 steps', times);
  await playground.open(`${stepOfN2(3).link}&sel=n2`);
  await playground.atStep(stepOfN2(3).step);
  await keyboard.press(']');
  await playground.atStep(stepOfN2(4).step);
  await keyboard.press('[');
  await playground.atStep(stepOfN2(3).step);
});

for (const [platform, modifiers] of [
  ['Linux x86_64', { modifierAltGraph: true }],
  ['Win32', { modifierAltGraph: true }],
  ['Win32', { ctrlKey: true, altKey: true }],
] as const)
  test(`brackets step with ${Object.keys(modifiers).join(' and ')} on ${platform}`, async ({ playground, page }) => {
    await page.addInitScript((value) => Object.defineProperty(navigator, 'platform', { value }), platform);
    const stepOfN2 = (times: number) => momentUntil(BUSY, 'n2 steps', times);
    /** Playwright has only the US layout. Returns whether the page has taken the key. */
    const press = (init: { key: string; code: string; ctrlKey?: boolean }) =>
      page.evaluate(
        (key) =>
          !document.body.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })),
        init,
      );
    await playground.open(`${stepOfN2(3).link}&sel=n2`);
    await press({ key: ']', code: 'Digit9', ...modifiers });
    await playground.atStep(stepOfN2(4).step);
    await press({ key: '[', code: 'Digit8', ...modifiers });
    await playground.atStep(stepOfN2(3).step);
    // Firefox goes back with this one.
    expect(await press({ key: '[', code: 'BracketLeft', ctrlKey: true })).toBe(false);
  });

test('a bad condition is refused with its column, and a good one runs by the button', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  const dialog = await open(playground);
  const field = dialog.getByRole('textbox', { name: 'Condition' });
  await field.fill('n9.commitIndex >= 5');
  await field.press('Enter');
  await expect(dialog).toContainText(/Column 1: There is no server n9/);
  await expect(field).toHaveAttribute('aria-invalid', 'true');
  await field.fill('n3.commitIndex >> 5');
  await field.press('Enter');
  await expect(dialog).toContainText(/Column 16: /);
  await field.fill('n3.colour == 5');
  await field.press('Enter');
  await expect(dialog).toContainText(/You can write: role, currentTerm/);
  await field.fill('n3.commitIndex >= 5');
  await expect(field).toHaveAttribute('aria-invalid', 'false');
  await page.keyboard.press('Escape');
  await playground.atStep(ELECTED.step);

  await open(playground);
  await field.fill('n3.commitIndex >= 5');
  await dialog.getByRole('button', { name: 'Run', exact: true }).click();
  await playground.atStep(momentUntil(BUSY, 'n3.commitIndex >= 5').step);
});

test('a search is given up by Space, where it is', async ({ playground }) => {
  const { page, transport } = playground;
  await playground.answersLate(250); // so that the search is under way for as long as the test needs
  await playground.open(ELECTED.link);
  await playground.command('until violation');
  await expect(page.getByText('searching for violation…')).toBeVisible();
  await expect(transport('Stop')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(transport('Play')).toBeVisible();
  await expect(page.getByText('searching for violation…')).toHaveCount(0);
  await expect.poll(playground.step).toBeGreaterThan(ELECTED.step);
  await expect(notices(playground)).toHaveText('');
});
