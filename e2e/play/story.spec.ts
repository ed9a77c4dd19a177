// The story tells the whole run, and leads to each of its moments.
import type { Locator } from '@playwright/test';
import { axeViolations } from '../support/axe.ts';
import { ELECTED, momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';
import { expectCleanLayout } from '../support/looks.ts';

const HEALED = momentUntil(
  `raft 1
nodes 5  clerks 2  seed 7
timeout n1
await leader n1
partition n1, n2, c1 | rest
call c1 put seat alice
+20 timeout n3
await leader n3
call c2 put seat bob
await committed seat=bob on 3
heal
`,
  'value seat=alice on servers',
);

const DELETION = /^n1 and n2 deleted the uncommitted entr.*, because n\d had a different entry \d/;
const WHOLE = { ratio: 0.99 };

const scrollOf = (list: Locator): Promise<number> => list.evaluate(({ scrollTop }) => scrollTop);

test('Write, Split, Write, Write and Heal are all in sight on a laptop', async ({ playground, page }) => {
  const { story } = playground;
  await playground.open('');
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.command('until now >= 600');
  await playground.pastTick(600);
  for (const tool of ['Write', 'Split', 'Write', 'Write', 'Heal']) {
    await playground.tool(tool).click();
    const settled = (await playground.tick()) + 1000;
    await playground.command(`until now >= ${settled}`);
    await playground.pastTick(settled);
  }
  // The breakpoints have opened the step's panel. The list has followed its end while it shrank.
  await expect(story.getByRole('listitem').last()).toBeInViewport();
  await page
    .locator('.side-step')
    .getByRole('button', { name: /^(Close|Hide)/ })
    .click();
  const actions = story.locator('.story-action').filter({ hasText: /^(c\d sent|You)/ });
  await expect(actions).toHaveText([/^c1 sent/, /^You cut/, /^c\d sent/, /^c\d sent/, /^You repaired/]);
  await expect(story).toContainText(/deleted the uncommitted entr.*, because n\d/);
  for (const row of [...(await actions.all()), page.locator('.story-current')]) await expect(row).toBeInViewport(WHOLE);
  await expect(page.locator('.caption .story')).toHaveCount(0);
  await expectCleanLayout(page, 'the story');
});

test('a click on a line moves no row, and offers its causes and the way back', async ({ playground, page }) => {
  const { story } = playground;
  const deletion = story.getByRole('button', { name: DELETION });
  const back = page.getByRole('button', { name: /^Back to/ });
  const rows = () => story.locator('p, li').evaluateAll((all) => all.map((one) => `${one.getBoundingClientRect().y}`));
  await playground.answersLate(50);
  await playground.open(`${HEALED.link}&speed=0.001`);
  await playground.play();
  await playground.pastTick((await playground.tick()) + 1);
  const before = await rows();
  await deletion.click();
  await expect.poll(() => playground.step()).toBeLessThan(HEALED.step);
  await playground.standsStill();
  expect(await rows()).toEqual(before);
  await expect(deletion).toHaveAttribute('aria-current', 'true');
  await expect(back).toBeInViewport(WHOLE);
  expect(await axeViolations(playground)).toEqual([]);
  await expectCleanLayout(page, 'a visited line');

  await test.step('Why? opens the causes, and the way back plays on', async () => {
    await story.getByRole('button', { name: 'Why?' }).click();
    await expect(page.getByRole('heading', { name: /^Why .* delete/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await back.click();
    await expect.poll(() => playground.step()).toBeGreaterThanOrEqual(HEALED.step);
    await expect(playground.transport('Pause')).toBeVisible();
    await expect(page.locator('body')).not.toBeFocused();
  });
});

test('Replay plays the current action again', async ({ playground, page }) => {
  await playground.open(HEALED.link);
  const deletion = playground.story.getByRole('button', { name: DELETION });
  await expect(deletion).toBeVisible();
  await page.getByRole('button', { name: 'Replay' }).click();
  await expect(deletion).toHaveCount(0);
  await expect(playground.transport('Pause')).toBeVisible();
  await expect(deletion).toBeVisible();
});

test('the story follows its end, unless the reader has scrolled away', async ({ playground, page }) => {
  const { story } = playground;
  const outages = '+300 crash n3\n+300 restart n3\n'.repeat(10);
  await playground.open(momentUntil(`raft 1\ntimeout n1\n${outages}`, 'now >= 6400').link);
  const [current, onStage] = [page.locator('.story-current'), page.locator('.caption .story')];
  await playground.command('crash n4');
  await expect(current).toContainText('You crashed n4.');
  await expect(current).toBeInViewport(WHOLE);
  await expect(onStage).toHaveCount(0);

  await story.hover();
  await page.mouse.wheel(0, -5000);
  await expect.poll(() => scrollOf(story)).toBe(0);
  await playground.command('pause n5');
  await expect(current).toContainText('You paused n5.');
  await expect(onStage).toHaveCount(0);
  expect(await scrollOf(story)).toBe(0);

  await page.mouse.wheel(0, 5000);
  await expect(current).toBeInViewport(WHOLE);
  await playground.tool('Heal').click();
  await expect(current).toContainText('You restarted n4.');
  await expect(current).toBeInViewport(WHOLE);
});

test('the stage tells the action whenever Story isn’t shown', async ({ playground, page }) => {
  await playground.open(HEALED.link);
  const caption = page.locator('.caption');
  const deletion = caption.getByRole('button', { name: DELETION });
  await expect(playground.story.getByRole('button', { name: DELETION })).toBeInViewport(WHOLE);
  await expect(deletion).toHaveCount(0);

  await test.step('behind Script', async () => {
    await playground.show('Script');
    await expect(caption.getByText('The scenario repaired the network.')).toBeInViewport(WHOLE);
    await expect(caption.getByRole('listitem').last()).toBeInViewport(WHOLE);
    await expectCleanLayout(page, 'the story on the stage');
    await deletion.click();
    await expect(caption.getByRole('button', { name: 'Why?' })).toBeVisible();
    await expectCleanLayout(page, 'a visit on the stage');
    await caption.getByRole('button', { name: /^Back to/ }).click();
    await playground.atStep(HEALED.step);
    await playground.show('Story');
    await expect(deletion).toHaveCount(0);
  });

  await test.step('on a large stage', async () => {
    await page.getByRole('button', { name: 'Make the picture large' }).click();
    await expect(deletion).toBeInViewport(WHOLE);
    await page.keyboard.press('Escape');
    await expect(deletion).toHaveCount(0);
  });

  await test.step('below the inspector, where even one line leaves no room for the buttons', async () => {
    await playground.node('n1').click();
    await expect(deletion).toBeInViewport(WHOLE);
    await playground.command('pause n5');
    await expect(caption).toContainText('You paused n5.');
    await expect(caption.getByRole('button', { name: 'Replay' })).toBeVisible();
  });
});

test('a phone shows the newest step of a write, and all at a tap', { tag: '@phone-only' }, async ({
  playground,
  page,
}) => {
  const { story } = playground;
  await playground.open(`${ELECTED.link}&speed=0.005`);
  const caption = page.locator('.caption');
  await playground.tool('Write').click();
  await playground.transport('Play').click();
  await expect(page.locator('.request-label').first()).toBeVisible();
  await playground.transport('Pause').click();
  await expect(caption.getByRole('heading')).toHaveText('n1 leads term 1.');
  await expect(caption.getByRole('listitem')).toHaveCount(0);
  await caption.getByRole('button', { name: /^“put x 1”, step \d of 5: (Reach|Copy)/ }).tap();
  await expect(story.getByText(/^n1 won term 1/)).toBeInViewport(WHOLE);
  await expect(story.getByText(/c1 sent “put x 1”/)).toBeInViewport(WHOLE);
  await expect(story.locator('.story-step')).toHaveCount(5);
  await expect(story.getByRole('listitem').last()).toBeInViewport(WHOLE);
  expect(await axeViolations(playground)).toEqual([]);

  await story.getByText(/^n1 won term 1/).tap();
  await expect(story).toBeHidden();
  await expect(caption.getByRole('button', { name: /^Back to/ })).toBeInViewport(WHOLE);
  await expectCleanLayout(page, 'a visit on a phone');
});

test('no button lies on the side column’s tabs', async ({ playground, page }) => {
  await playground.open(`${HEALED.link}&tab=events`);
  const last = page.getByRole('tab', { name: 'Script' });
  const isFree = (tab: Element): boolean => {
    const { right, y, height } = tab.getBoundingClientRect();
    return tab.contains(document.elementFromPoint(right - 5, y + height / 2));
  };
  await expect(page.getByRole('button', { name: 'Filter events' })).toBeVisible();
  for (const width of [1366, 1310, 1280, 1121, 1024]) {
    await page.setViewportSize({ width, height: 720 });
    await playground.frames(5);
    expect(await last.evaluate(isFree), `${width} px`).toBe(true);
  }
});
