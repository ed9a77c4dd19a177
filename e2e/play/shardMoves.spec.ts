// Shards that change hands under load: they are seen to fly and to arrive, are dragged, stay where a dead group has them.
import type { Locator } from '@playwright/test';
import { momentAfter } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

/** Group 100 and 101 own everything, two clerks are at work, and 102 waits outside. */
const UNDER_LOAD = momentAfter(
  `raft 1
shards 10  groups 3  nodes 3  clerks 3  seed 3
await leader
call c3 join 100, 101
await answered
await settled
workload c1, c2 keys 10
wait 400
note Two groups are at work.
`,
  'note',
);

/** The group's name on the stage, which says in words what its panel shows. */
const land = ({ page }: Playground, gid: number) => page.locator(`.stage [data-group="${gid}"]`);
const boxes = ({ page }: Playground, gid: number, phase: string): Locator =>
  page.locator(`[data-group="${gid}"] ~ .shard-box.${phase}`);

async function choose(playground: Playground, gid: number, name: string): Promise<void> {
  await land(playground, gid).click();
  await playground.page.getByRole('menuitem', { name }).click();
}

/** Goes on from where the run stands still, step by step, until something is there. */
async function stepTo(playground: Playground, something: Locator): Promise<void> {
  for (let step = await playground.step(); (await something.count()) === 0;) {
    await playground.transport('One step forward').click();
    await playground.atStep(++step);
  }
}

test('a group joins under load by mouse: shards fly to it and arrive; the join is undone', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${UNDER_LOAD.link}&tab=shards`);
  await expect(land(playground, 102)).toHaveAccessibleName(/^group 102, .*0 shards$/);
  await page.getByRole('button', { name: 'Join (group 102)' }).click();

  // Stopped at the very steps: at any speed that a test has patience for, all could be over between two looks.
  await playground.command('until leader of 102.config = 2');
  await expect(land(playground, 102)).toHaveAccessibleName(/waits for \d, \d, \d$/);
  await expect(boxes(playground, 102, 'arriving')).toHaveCount(3);
  await stepTo(playground, page.locator('[data-message][aria-label*="(configuration 2)"]'));
  await expect(page.locator('.stage .flight-way').first()).toBeAttached();

  await playground.command('until settled');
  await expect(land(playground, 102)).toHaveAccessibleName(/3 shards, serves \d, \d, \d$/);
  await expect(boxes(playground, 102, 'serving')).toHaveCount(3);

  await playground.show('Script');
  await playground.hasByHand('call c3 join 102');
  await page.keyboard.press('ControlOrMeta+z');
  await playground.hasByHand();
  await expect(land(playground, 102)).toHaveAccessibleName(/^group 102, .*0 shards$/);
});

const STUCK = momentAfter(
  `raft 1
nodes 3  shards 4  groups 2  clerks 2
await leader; call c2 join 100, 101; call c1 put pet cat; await answered
crash group 101; call c2 move 0 to 101; await leader of 100.config = 2
call c1 get pet; wait 100
note The move is stuck.
`,
  'note',
);

test('a stuck move says where the data is and why, and its steps lead to their moments', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open(STUCK.link);
  await expect(playground.node('c1')).toHaveAccessibleName(/get pet, waits for shard 0/);
  const frozen = page.getByRole('button', { name: 'Shard 0, group 100, frozen, pet = cat' });
  await (isMobile ? frozen.tap() : frozen.click());
  await expect(page.locator('.move-steps [data-state=waiting]')).toHaveText(
    /Group 101 installs it.*has no running server/,
  );
  await expect(page).toHaveURL(/sel=shard0/);
  await expect(playground.node('c1')).toContainText('waits');
  if (isMobile) {
    await expect(page.locator('.move-steps [data-state=waiting]')).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('button', { name: 'Move to group 100' })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.shard-copy code', { hasText: 'cat' })).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'All steps' }).tap();
  } else await expect(page.locator('.log-head .step-number')).toHaveText(['1', '2']);
  await page.getByRole('button', { name: /The controller assigns it/ }).click();
  await expect(frozen).toHaveCount(0);
  await page.getByRole('button', { name: /Group 100 freezes it/ }).click();
  await expect(frozen).toBeVisible();
});

test('the menu of a group lets it join, crash and restart', async ({ playground, page }) => {
  await playground.open(`${UNDER_LOAD.link}&tab=scenario`);
  const before = await playground.drawn();

  await test.step('a group joins by keyboard, from the menu under its name', async () => {
    await land(playground, 102).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menu', { name: /group 102/i })).toBeVisible();
    await page.keyboard.type('j');
    await page.keyboard.press('Enter');
    await playground.hasByHand('call c3 join 102');
    await page.keyboard.press('ControlOrMeta+z');
    await playground.hasByHand();
    await playground.atStep(UNDER_LOAD.step);
  });

  await test.step('a group that is killed keeps what its logs hold, and comes back with it', async () => {
    await choose(playground, 101, 'Crash group 101');
    for (const id of ['n4', 'n5', 'n6']) await expect(playground.node(id)).toHaveAccessibleName(/crashed/);
    await expect(land(playground, 101)).toHaveAccessibleName(/^group 101, down, .*serves \d(, \d){4}$/);
    await choose(playground, 101, 'Restart group 101');
    await expect(playground.node('n4')).toHaveAccessibleName(/follower/);
    await playground.show('Script');
    await playground.hasByHand('crash group 101', 'restart down of 101');
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('ControlOrMeta+z');
    await playground.hasByHand();
    await expect.poll(playground.drawn).toEqual(before);
  });
});

test('a shard is dragged onto a group, or moved by the button in its details', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${UNDER_LOAD.link}&tab=shards`);
  const shard = page.getByRole('button', { name: /^Shard 0,/ });
  await shard.hover();
  await page.mouse.down();
  await land(playground, 102).hover();
  await expect(page.getByText('group 102 hasn’t joined')).toBeVisible();
  await land(playground, 101).hover();
  await expect(page.getByText('move to group 101')).toBeVisible();
  await page.mouse.up();
  // A shard that is dropped on its own group stays.
  await boxes(playground, 100, 'serving').nth(2).hover();
  await page.mouse.down();
  await land(playground, 101).hover();
  await expect(page.getByText('Shard 2: move to group 101')).toBeVisible();
  await land(playground, 100).hover();
  await page.mouse.up();

  const other = page.getByRole('button', { name: /^Shard 1,/ });
  await page.keyboard.press('Tab'); // from here on it's the keyboard's turn
  await other.focus();
  await page.keyboard.press('Enter');
  await expect(other).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('combobox', { name: 'The client that sends the request' }).selectOption('c2');
  await page.getByRole('button', { name: 'Move to group 101' }).press('Enter');
  await playground.show('Script');
  await playground.hasByHand('call c3 move 0 to 101', 'call c2 move 1 to 101');
});

test('a tap on the stage presses nothing that appears under the finger', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open(STUCK.link);
  await page.evaluate(() =>
    window.addEventListener(
      'pointerup',
      () => {
        const cover = Object.assign(document.createElement('input'), { type: 'checkbox', id: 'cover' });
        cover.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; z-index: 999';
        document.body.append(cover);
      },
      { once: true },
    ),
  );
  await boxes(playground, 100, 'leaving').tap();
  await expect(page).toHaveURL(/sel=shard0/);
  await expect(page.locator('#cover')).not.toBeChecked();
  await page.locator('#cover').tap();
  await expect(page.locator('#cover')).toBeChecked();
});

test('a shard stays selected through a group’s menu and an Escape that closes a menu', async ({ playground }) => {
  const { page } = playground;
  await playground.open(STUCK.link);
  await boxes(playground, 100, 'leaving').click();
  await choose(playground, 100, 'Crash group 100');
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.speed-menu')).toBeHidden();
  await expect(page.locator('.move-steps')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.move-steps')).toBeHidden();
});

test('a lesson’s logs keep the group’s name apart from the first index', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  await page.setViewportSize({ width: 390, height: 664 });
  await playground.open('#v=1&p=moving-a-shard&stop=2');
  const name = page.getByRole('columnheader', { name: 'group 100' });
  await expect.poll(() => name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});
