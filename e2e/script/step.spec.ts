// Stepping through a run: the panel of a step, and the address bar.
import { bugScenario } from '../../src/content/bugs/bugScripts.ts';
import { expect, playgroundOn, test } from '../support/fixtures.ts';

const FORGETS = `raft 1
nodes 3  latency 10
bug vote-not-durable on n2
timeout n1
@15 restart n2
timeout n3
`;

const HALF_QUORUM = bugScenario('half-quorum', { title: 'Half of the votes', right: 'A majority.' });

test('one panel follows the steps in both directions, with the logs in view', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open(FORGETS);
  if (isMobile) await playground.show('This step');
  const panel = page.getByRole('region', { name: 'This step' });
  const votedFor = panel.locator('.fact', { hasText: 'votedFor' });
  for (let step = 1; step <= 5; step++) await playground.transport('One step forward').click();
  await expect(panel.getByRole('heading', { name: 'Step 5' })).toBeVisible();
  await playground.transport('One step back').click();
  await expect(panel.getByRole('heading', { name: 'Step 4' })).toBeVisible();
  await expect(votedFor).toContainText(/was n1→ is now nobody/);
  await expect(panel).toContainText('n2 restarts without its vote.');
  await expect(panel).toContainText('Not followed: Before you answer');
  await panel.getByRole('button', { name: 'Breakpoint: n2.votedFor changes' }).click();
  await expect(panel.getByRole('checkbox')).toHaveCount(1);
  await panel.getByRole('button', { name: 'Previous breakpoint' }).click();
  await expect(votedFor).toContainText(/was nobody→ is now n1/);
  if (isMobile) return;
  await expect(playground.view('Logs')).toBeVisible();
  await panel.getByRole('button', { name: 'Hide this step' }).click();
  await expect(panel).toBeHidden();
});

test('links to Figure 2 and the overview open them in the panel', async ({ playground }) => {
  const panel = playground.page.getByRole('region', { name: 'This step' });
  await playground.open('#v=1&p=first-election&at=9.202&tab=figure2');
  await expect(panel.getByRole('heading', { name: 'Leaders' })).toBeVisible();
  await playground.open('#v=1&p=first-election&at=9.202&tab=overview');
  await expect(panel.getByText('seed', { exact: true })).toBeInViewport();
});

test('the address bar is a link to what is shown, and adds nothing to the history', async ({ playground, context }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=9.202');
  const entries = await page.evaluate(() => history.length);
  await playground.transport('One step forward').click();
  await expect(page).toHaveURL(/&at=10\./);
  await playground.command('crash n2');
  await playground.play();
  await expect(page).not.toHaveURL(/#/);
  await playground.pause();
  const tick = await playground.standsStill();
  const step = await playground.step();
  await expect(page).toHaveURL(new RegExp(`&at=${step}\\.${tick}&`));
  expect(await page.evaluate(() => history.length)).toBe(entries);

  const other = playgroundOn(await context.newPage());
  await other.open(new URL(page.url()).hash);
  await expect.poll(() => other.drawn()).toEqual(await playground.drawn());
});

test('the list of events reaches back to the start', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nnodes 3\ntimeout n1\n')}&at=9000.1&tab=events`);
  await expect(page.getByRole('listbox', { name: /^Events/ })).toContainText('leader of term 1');
});

test('the panel doesn’t repeat the picture of “Why?”', async ({ playground }) => {
  await playground.open(`#v=1&t=${encodeURIComponent(HALF_QUORUM)}&at=11.20&sel=why11.7`);
  const why = playground.page.getByRole('region', { name: 'Why?' });
  await expect(why).toContainText('n1 becomes leader of term 1 with only votes from n1 and n2.');
  await expect(why).toContainText('Not followed: With the votes of a majority');
  for (const text of ['With the correct rules', 'Broken guarantee'])
    await expect(why.getByText(text).filter({ visible: true })).toHaveCount(1);
});

for (const [name, text, steps] of [
  ['an election and a commit', 'raft 1\ntimeout n1\nawait leader.commitIndex = 1\nwait 99\n', 20],
  ['a wrong decision', HALF_QUORUM, 11],
] as const) {
  test(`the panel fits a laptop at every step of ${name}`, async ({ playground }) => {
    await playground.page.setViewportSize({ width: 1366, height: 640 });
    await playground.open(text);
    const panel = playground.page.getByRole('region', { name: 'This step' });
    for (let step = 1; step <= steps; step++) {
      await playground.transport('One step forward').click();
      await expect(panel.getByRole('heading', { name: `Step ${step}` })).toBeInViewport();
      await expect(panel.getByText('Breakpoints', { exact: true })).toBeInViewport({ ratio: 0.99 });
    }
  });
}

test('the menu of a message sets a breakpoint on its kind', async ({ playground }) => {
  await playground.open(`#v=1&t=${encodeURIComponent(FORGETS)}&at=1.5`);
  await playground.choose(playground.messages().first(), 'Stop when any RequestVote arrives');
  await playground.page.keyboard.press('F8');
  await expect(playground.page.getByRole('region', { name: 'Notices' })).toContainText('Breakpoint: RequestVote');
});
