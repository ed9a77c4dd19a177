// Play as a newcomer meets it: tools that are always there, and one thing at a time in the side column.
import { findPresetOrLesson } from '../../src/content/presets/presets.ts';
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

test('starts calm, says its sentence once, and marks indexes on request', async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.command('until now >= 3000');
  await playground.pastTick(3000);
  await expect(playground.inRole('leader')).toHaveAccessibleName(/term 1, .*index 1,/); // nothing has happened by itself

  await playground.open(`#v=1&p=leader-in-minority&at=119.511`);
  // Only the story's current heading repeats the caption.
  const caption = await page.locator('.caption h2').innerText();
  await expect(page.locator('.story-current .story-caption')).toContainText(caption);
  await expect(page.getByText(caption)).toHaveCount(2);
  const marks = playground.view('Logs').getByTitle(/matchIndex/);
  await expect(marks).toHaveCount(0);
  await playground.node('n1').click();
  await expect(marks).toHaveCount(4);
});

test('one press of a tool splits, writes, crashes or heals, and the tools stay as they are', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario&speed=0.001`);
  const press = (name: string) => (isMobile ? playground.tool(name).tap() : playground.tool(name).click());
  const tools = page.getByRole('group', { name: 'Tools' }).getByRole('button');
  const looks = () =>
    tools.evaluateAll((all) => all.map((one) => [one.outerHTML, one.getBoundingClientRect().toJSON()]));
  await expect(tools).toHaveCount(5);
  const before = await looks();

  await press('Heal');
  const notice = page.getByRole('region', { name: 'Notices' });
  await expect(notice).toContainText('No link is cut, and nothing has crashed or is paused.');
  expect(await looks()).toEqual(before);
  await press('Split');
  await playground.hasByHand('partition n1, n2 | n3, n4, n5');
  await expect(playground.transport('Play'), 'the pause goes on').toBeVisible();
  await press('Write');
  await page.keyboard.press('Tab');
  await expect(playground.tool('Crash')).toBeFocused();
  await page.keyboard.press('Enter');
  // Heal repairs the faults that the picture shows.
  await expect(playground.node('n1')).toHaveAttribute('data-role', 'crashed');
  await press('Heal');
  await playground.hasByHand('partition n1, n2 | n3, n4, n5', 'call c1 put x 1', 'crash n1', 'heal', 'restart down');
  expect(await looks()).toEqual(before);
});

test('Space plays at once after entering Play, by mouse and by keyboard', async ({ playground }) => {
  const { page } = playground;
  await playground.answersLate(100);
  await playground.open('');
  const play = page.getByRole('navigation', { name: 'Areas' }).getByRole('button', { name: 'Play' });
  for (const enter of [() => play.click(), () => play.press('Enter')]) {
    await enter();
    await page.keyboard.press('Space');
    await expect(playground.scenarioButton).toContainText('Your cluster');
    await playground.pause();
    await playground.area('Learn');
    await expect(page.locator('.lesson-title')).toHaveText('Raft in ten minutes');
    await page.keyboard.press('Tab');
  }
});

test('lost messages are one row of the events, which unfolds', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\ntimeout n1\ndisconnect n1\n');
  await playground.command('until now >= 50');
  await playground.show('Events');
  const rows = page.getByRole('listbox', { name: /^Events/ }).getByRole('option');
  const lost = rows.filter({ hasText: 'lost' });
  await expect(lost).toHaveText([/4 messages are lost/]);
  await lost.click();
  await expect(lost).toHaveCount(5);
});

test('help names the gestures', { tag: '@phone-only' }, async ({ playground }) => {
  await playground.open();
  await playground.menu(/^Show help/);
  await expect(playground.page.getByText('Draw a line through the cluster')).toBeVisible();
});

test('a bug is found by a word, added and removed', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  await playground.tool('Add a bug').click();
  const search = page.getByRole('searchbox', { name: 'Search bugs' });
  await search.fill('xyzzy');
  await expect(page.getByRole('dialog')).toContainText('No bug for this kind of run matches your search.');
  await search.fill('twice vote');
  await search.press('Enter');
  await page.getByRole('button', { name: 'Add this bug' }).click();
  await playground.hasByHand('bug on vote-twice');
  await playground.tool('Add a bug').click();
  await page.getByRole('button', { name: 'Remove: Votes twice in a term' }).click();
  await playground.hasByHand('bug on vote-twice', 'bug off vote-twice');
});

test('the menu has ten scenarios, and the search finds the others', async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await playground.scenarioButton.click();
  await expect(page.getByRole('menuitemradio')).toHaveCount(10);
  await page.getByRole('menuitem', { name: /^Search all/ }).click();
  await expect(page.getByRole('searchbox', { name: 'Search scenarios' })).toBeFocused();
  await page.keyboard.type('joint');
  await page.keyboard.press('Enter');
  await expect(playground.scenarioButton).toContainText(findPresetOrLesson('joint-consensus')!.title);
});

test('“why?” covers the panels, each panel can be large, and the keyboard finds its way back', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.show('Events');
  const events = page.getByRole('listbox', { name: /^Events/ });
  await page.keyboard.press('Tab');
  await events.focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('heading', { name: 'Why did n1 become the leader of term 1?' })).toBeVisible();
  await expect(events).toBeHidden();
  await expect(page.locator('.why-sentence').nth(2)).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(events.getByRole('option').nth(1)).toBeFocused();

  const panels = {
    'the picture': page.getByRole('region', { name: 'The cluster' }),
    'the view': playground.view(),
    'the side column': events,
  };
  for (const [name, panel] of Object.entries(panels)) {
    await page.getByRole('button', { name: `Make ${name} large` }).click();
    await expect
      .poll(async () => (await panel.boundingBox())?.width)
      .toBeGreaterThan(name === 'the side column' ? 800 : 1270);
    for (const other of Object.values(panels)) await expect(other).toBeVisible({ visible: other === panel });
    await expect(playground.tool('Split')).toBeVisible();
    await page.keyboard.press('Escape');
  }
});
