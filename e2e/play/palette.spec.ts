// The palette: what Enter does is what stands in the field, however fast it came there; and what it says to a slip.
import { expect, type Playground, test } from '../support/fixtures.ts';

const HASTY = '#v=1&p=first-election&at=60.452&tab=scenario';

/** Takes back all commands, so that the run is as the link has it. */
async function undo(playground: Playground, commands: number): Promise<void> {
  for (let i = 0; i < commands; i++) await playground.page.keyboard.press('ControlOrMeta+z');
  await playground.hasByHand();
  await playground.atStep(60);
}

test('Enter runs the line that is marked, and a slip is named', async ({ playground, page }) => {
  await playground.open(HASTY);
  const palette = page.getByRole('dialog', { name: 'Ask or search' });

  await test.step('Enter right after a paste does what was pasted', async () => {
    const lines = ['timeout n3', 'crash n1', 'pause n4', 'restart n1', 'crash n2', 'resume n4'];
    for (const line of lines) {
      await page.keyboard.press('ControlOrMeta+k');
      await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
      await Promise.all([page.keyboard.insertText(line), page.keyboard.press('Enter')]);
      await expect(palette).toBeHidden();
    }
    await playground.hasByHand(...lines);
    await undo(playground, lines.length);
  });

  await test.step('an arrow picks another line than the first', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
    await page.keyboard.type('crash the leader');
    const second = palette.getByRole('option').nth(1);
    await expect(second).toContainText('Crash the leader and restart it');
    await expect(palette.getByRole('option').first()).toHaveAttribute('data-active-item');
    await page.keyboard.press('ArrowDown');
    await expect(second).toHaveAttribute('data-active-item');
    await page.keyboard.press('Enter');
    await playground.hasByHand('restart leader');
    await undo(playground, 1);
  });

  await test.step('one line is marked, wherever the mouse rests, and Enter runs it', async () => {
    await page.mouse.move(640, 360);
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
    await page.keyboard.type('time out');
    const options = palette.getByRole('option');
    const marked = () =>
      options.evaluateAll((all) =>
        all.flatMap((one, i) => (getComputedStyle(one).backgroundColor === 'rgba(0, 0, 0, 0)' ? [] : [i])),
      );
    // The answers come after the actions, and the list then selects its first line anew.
    await expect(options.filter({ hasText: 'Why are election timeouts random?' })).toBeVisible();
    await expect(options.first()).toHaveAttribute('data-active-item');
    await expect.poll(marked).toEqual([0]);
    await page.keyboard.press('ArrowDown');
    await expect.poll(marked).toEqual([1]);
    const pointed = options.filter({ hasText: 'Time out one follower' });
    await pointed.hover();
    await expect(pointed).toHaveAttribute('data-active-item');
    expect(await marked()).toHaveLength(1);
    await page.keyboard.press('Enter');
    await playground.hasByHand(/ timeout n\d$/);
    await expect(palette).toBeHidden();
  });

  await test.step('a slip in a command is named', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    const input = page.getByRole('combobox', { name: 'Ask about Raft' });
    const says = {
      'crahs n1': 'Did you mean "crash"?',
      'crash n99': 'at most 25',
      'until leder': 'Did you mean "leader"?',
      'put x': 'Example: put color red',
      'xyzzy please': 'There is no answer to this here.',
    };
    for (const [typed, said] of Object.entries(says)) {
      await input.fill(typed);
      await expect(palette).toContainText(said);
    }
  });
});

test('a server is added to the running cluster', async ({ playground }) => {
  await playground.open('#v=1&t=raft+1%0Atimeout+n1&tab=scenario');
  await playground.command('until now >= 110'); // a new leader can change the members once it has committed an entry
  await playground.pastTick(110);
  const tick = await playground.standsStill();
  await playground.command('Add a server');
  await playground.hasByHand('add n6');
  await expect(playground.node('n6')).toBeVisible();
  expect(await playground.tick()).toBe(tick);
});
