// Stepping through a run: the panel of a step, and the address bar.
import { bugScenario } from '../../src/content/bugs/bugScripts.ts';
import { axeViolations } from '../support/axe.ts';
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
  const votedFor = panel.locator('.step-change', { hasText: 'votedFor' });
  for (let step = 1; step <= 5; step++) await playground.transport('One step forward').click();
  await expect(panel.getByRole('heading', { name: 'Step 5' })).toBeVisible();
  await playground.transport('One step back').click();
  await expect(panel.getByRole('heading', { name: 'Step 4' })).toBeVisible();
  await expect(votedFor).toContainText(/was n1→ is now nobody/);
  await expect(panel).toContainText('n2 restarts without its vote.');
  await expect(panel).toContainText('Not followed: Before you answer');
  await panel.getByRole('button', { name: 'Breakpoint: n2.votedFor changes' }).click();
  await panel.getByRole('button', { name: 'Breakpoints', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('checkbox')).toHaveCount(1);
  await page.getByRole('dialog').getByRole('button', { name: 'Previous breakpoint' }).click();
  await expect(votedFor).toContainText(/was nobody→ is now n1/);
  if (isMobile) return;
  await expect(playground.view('Logs')).toBeVisible();
  await panel.getByRole('button', { name: 'Hide this step' }).click();
  await expect(panel).toBeHidden();
});

/** n3 refuses an AppendEntries in step 145. */
const figure8 = (step: number, rest = '') => `#v=1&e=9&p=figure-8&at=${step}.660${rest}`;

test('links open the step, Figure 2, the overview and a selection', async ({ playground, page }) => {
  const card = page.getByRole('region', { name: 'This step' });
  const inspector = page.getByRole('region', { name: 'Inspector' });
  const script = playground.view('Script');
  for (const [fields, ...shown] of [
    ['tab=figure2', playground.view('Figure 2').getByRole('heading', { name: 'Leaders' }), playground.story],
    ['tab=step&open=details', card, playground.view('Logs'), playground.story],
    ['tab=overview', playground.view('Overview').getByText('seed', { exact: true }), playground.story],
    ['tab=step&open=script', card, script],
    ['tab=spacetime&open=step,script', card, script, playground.view('Space-time')],
    ['tab=story&sel=n3', inspector],
    ['tab=step&open=script&sel=n3', inspector, script],
  ] as const) {
    await playground.open(figure8(145, `&${fields}`));
    for (const part of [...shown, card, inspector, script, playground.story])
      await expect(part, fields).toBeVisible({ visible: shown.includes(part) });
  }
});

test('a step leads to its messages and its rule', { tag: '@phone' }, async ({ playground, page, isMobile }) => {
  const card = page.getByRole('region', { name: 'This step' });
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await playground.open(figure8(145, '&tab=step'));
  await expect(card.getByRole('term')).toHaveText(['got', 'changed', 'sent', 'rule']);
  await expect(card).toContainText('AppendEntries from n1 term 4 prevLogIndex 2 prevLogTerm 2');
  await card.getByRole('button', { name: 'AppendEntriesReply' }).click();
  await expect(inspector).toContainText('conflictIndex');

  // The reply stays selected until it arrives.
  await playground.transport('One step forward').click();
  await playground.atStep(146);
  await expect(inspector).toBeVisible();
  for (const step of [147, 148, 149]) {
    await playground.transport('One step forward').click();
    await playground.atStep(step);
  }
  await expect(card.locator('[data-row=got]')).toContainText('AppendEntriesReply from n3 term 4 success false');
  await expect(card.locator('[data-row=changed]')).toContainText(/nextIndex\[n3\] was 3→ is now 2/);
  await expect(card.locator('[data-row=sent]')).toContainText('AppendEntries to n3 term 4 prevLogIndex 1');

  // This step deletes an entry and then appends two, so two lines of Figure 2 apply.
  await playground.open('#v=1&e=9&p=figure-8&at=222.1030&tab=step');
  await expect(card.locator('[data-row=rule]')).toContainText('delete it and everything after it');
  await card.getByRole('button', { name: 'rule', exact: true }).click();
  await expect(playground.view('Figure 2').locator('[aria-current]')).toContainText(
    'delete it and everything after it',
  );
  await expect(card).toBeVisible({ visible: !isMobile });
  await expect(page.locator('.caption .story')).toHaveCount(isMobile ? 1 : 0);
  await playground.show('Story');
  await expect(page.locator('.caption .story')).toHaveCount(0);
});

test('the step, a server, Story and Script share the column by fixed rules', async ({ playground, page }) => {
  const card = page.getByRole('region', { name: 'This step' });
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await page.setViewportSize({ width: 1366, height: 640 });
  await playground.open(figure8(144, '&sel=n3'));
  await playground.transport('One step forward').click();
  await playground.atStep(145);
  await inspector.getByRole('button', { name: 'Breakpoint: n3.log changes' }).click();
  await expect(inspector.getByRole('button', { pressed: true })).toHaveCount(1);
  await expect(page.locator('.caption .story')).toBeVisible();
  await expect(playground.story).toBeHidden();
  await expect(card).toBeHidden();

  await playground.show('Story');
  await expect(inspector).toBeHidden();
  await card.getByRole('button', { name: 'Next step of n3' }).click();
  await expect(card).toContainText('log added entry 2');
  await expect(card.getByRole('button', { name: 'Next step of n3' })).toBeFocused();

  await playground.show('Script');
  await expect(card).toBeHidden();
  await playground.transport('One step forward').click();
  await expect(card.getByRole('term')).toHaveText(['line 46']);
  const rows = (scroller: Element) => scroller.clientHeight / Number.parseFloat(getComputedStyle(scroller).lineHeight);
  await expect.poll(() => page.locator('.cm-scroller').evaluate(rows)).toBeGreaterThanOrEqual(8);
  await page.getByRole('button', { name: /^Next line/ }).click();
  await expect(card.getByRole('heading')).not.toHaveText('Step 151');
  await expect(card).toBeVisible();
});

test('each of several messages opens by keyboard, and Esc returns to it', async ({ playground, page }) => {
  const card = page.getByRole('region', { name: 'This step' });
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nnodes 11\ntimeout n1')}&at=1.0&tab=step`);
  await card.getByRole('button', { name: '7 more' }).click();
  expect(await axeViolations(playground, '.step-panel')).toEqual([]);
  await card.getByRole('button', { name: 'n10', exact: true }).focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('n1 to n11');
  await page.keyboard.press('Escape');
  await expect(card.getByRole('button', { name: 'n11', exact: true })).toBeFocused();
});

const SPLIT = `raft 1
nodes 5  clerks 2  seed 1001
timeout n1
by hand
@200 partition n1, n2 | n3, n4, n5
@300 call c1 put x 1
@600 heal
`;

for (const [name, link] of [
  ['a scenario', figure8(144, '&tab=step')],
  ['free play', `#v=1&t=${encodeURIComponent(SPLIT)}&at=60.1&tab=step`],
])
  test(`over 100 steps of ${name}, the tabs don’t move and no line stands twice`, async ({ playground, page }) => {
    await page.setViewportSize({ width: 1366, height: 640 });
    await playground.open(link);
    const first = await playground.step();
    const tabs = page.getByRole('tablist', { name: 'The side column' });
    const place = await tabs.boundingBox();
    for (let step = first + 1; step <= first + 100; step++) {
      await page.keyboard.press('ArrowRight');
      await page.waitForFunction(
        (title) => document.querySelector('.step-head h2')?.textContent === title,
        `Step ${step}`,
      );
      expect(await tabs.boundingBox()).toEqual(place);
      const parts = await page.locator('.caption, .step-event, [data-side-view]').allInnerTexts();
      const caption = await page.locator('.caption-text.authored > :is(h2, .reason, .lead)').allInnerTexts();
      const lines = parts
        .flatMap((text) => [...new Set(text.split(/\s*(?:\n|Why\?)\s*/))])
        .filter((line) => line !== '' && !caption.join(' ').includes(line));
      expect(parts).toHaveLength(3);
      expect(lines, `step ${step}`).toEqual([...new Set(lines)]);
    }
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
      await expect(panel.getByRole('definition').last()).toBeInViewport({ ratio: 0.99 });
    }
  });
}

test('the menu of a message sets a breakpoint on its kind', async ({ playground }) => {
  await playground.open(`#v=1&t=${encodeURIComponent(FORGETS)}&at=1.5`);
  await playground.choose(playground.messages().first(), 'Stop when any RequestVote arrives');
  await playground.page.keyboard.press('F8');
  await expect(playground.page.getByRole('region', { name: 'Notices' })).toContainText('Breakpoint: RequestVote');
});
