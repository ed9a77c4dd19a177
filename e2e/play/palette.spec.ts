// The palette: what Enter does is what stands in the field, however fast it came there; and what it says to a slip.
import { expect, test } from '../support/fixtures.ts';

const HASTY = '#v=1&p=first-election&at=60.452&tab=scenario';

test('Enter right after a paste does what was pasted', async ({ playground }) => {
  const { page } = playground;
  await playground.open(HASTY);
  const palette = page.getByRole('dialog', { name: 'Ask or search' });
  const lines = ['timeout n3', 'crash n1', 'pause n4', 'restart n1', 'crash n2', 'resume n4'];
  for (const line of lines) {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
    await Promise.all([page.keyboard.insertText(line), page.keyboard.press('Enter')]);
    await expect(palette).toBeHidden();
  }
  await playground.hasByHand(...lines);
});

test('an arrow picks another line than the first', async ({ playground }) => {
  const { page } = playground;
  await playground.open(HASTY);
  await page.keyboard.press('ControlOrMeta+k');
  const palette = page.getByRole('dialog', { name: 'Ask or search' });
  await expect(page.getByRole('combobox', { name: 'Ask about Raft' })).toBeFocused();
  await page.keyboard.type('crash the leader');
  const second = palette.getByRole('option').nth(1);
  await expect(second).toContainText('Crash the leader and restart it');
  await expect(palette.getByRole('option').first()).toHaveAttribute('data-active-item');
  await page.keyboard.press('ArrowDown');
  await expect(second).toHaveAttribute('data-active-item');
  await page.keyboard.press('Enter');
  await playground.hasByHand('restart leader');
});

test('one line is marked, wherever the mouse rests, and Enter runs it', async ({ playground }) => {
  const { page } = playground;
  await playground.open(HASTY);
  await page.mouse.move(640, 360);
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('time out');
  const options = page.getByRole('dialog', { name: 'Ask or search' }).getByRole('option');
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
});

test('a slip in a command is named', async ({ playground }) => {
  const { page } = playground;
  await playground.open(HASTY);
  await page.keyboard.press('ControlOrMeta+k');
  const palette = page.getByRole('dialog', { name: 'Ask or search' });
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
