// A sharded store by hand: groups join by the form, are killed from the palette, and it is all taken back.
import { axeViolations } from '../support/axe.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

const STORE = 'raft 1\nnodes 3  shards 6  groups 2  clerks 2\n';
const ELECTED = momentUntil(STORE, 'leader');
const JOINED = `${STORE}await leader\ncall c2 join 100, 101\n`;
const SETTLED = momentUntil(JOINED, 'shard 5 at 101');
/** Group 100 has given half of its shards away, and 101 waits for them. */
const MOVING = momentUntil(
  `${STORE}await leader\ncall c2 join 100\nawait answered\nawait settled\ncall c2 join 101\n`,
  'leader of 101.config = 2',
);

const nameOf = ({ page }: Playground, group: number) => page.locator(`g[data-group="${group}"]`);
const caption = ({ page }: Playground) => page.locator('.caption');

test('groups join by the request line, and their names and the caption follow', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=clients`);
  await expect(caption(playground)).toContainText('No group owns a shard yet.');
  await expect(nameOf(playground, 100)).not.toHaveAccessibleName(/serves/);

  const form = page.getByRole('form', { name: 'Send a request' });
  const send = async (request: string) => {
    // A phone has room either for the request line or for a view.
    const details = page.locator('.details-toggle[aria-expanded=true]');
    if (await details.isVisible()) await details.click();
    await form.getByRole('combobox', { name: 'Client' }).selectOption('c2');
    await form.getByRole('textbox').fill(request);
    await form.getByRole('button', { name: 'Send' }).click();
  };
  await send('join 100, 101');
  await playground.show('Clients');
  const history = page.getByRole('table').filter({ hasText: 'Answer' });
  await expect(history).toContainText('join 100, 101');

  await playground.command('until shard 5 at 101');
  await expect(nameOf(playground, 100)).toHaveAccessibleName(/^group 100, .*serves 0, 1, 2$/);
  await expect(nameOf(playground, 101)).toHaveAccessibleName(/^group 101, .*serves 3, 4, 5$/);
  await expect(caption(playground)).toContainText('Configuration 1');

  await send('query');
  await playground.show('Clients');
  await expect(history).toContainText('query');
  await playground.command('until answered c2');
  await expect(history).toContainText('config 1: 100 has 3 shards, 101 has 3 shards');

  await test.step('a call that cannot be made says why', async () => {
    await send('move 6 to 100');
    await expect(form.locator('.request-mistake')).toContainText('from 0 to 5');
  });
});

test('a group is killed from the palette, and that is taken back', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${SETTLED.link}&tab=scenario`);
  const before = await playground.drawn();
  await playground.command('crash group 101');
  await playground.hasByHand('crash group 101');
  await expect(caption(playground)).toContainText('Group 101 has no majority: none of the 3 servers is running.');
  for (const id of ['n4', 'n5', 'n6']) await expect(playground.node(id)).toHaveAccessibleName(/crashed/);
  await expect(playground.node('n1')).not.toHaveAccessibleName(/crashed/);

  await page.keyboard.press('ControlOrMeta+z');
  await playground.hasByHand();
  await playground.atStep(SETTLED.step);
  await expect.poll(playground.drawn).toEqual(before);
});

test('a preset of a sharded store opens with its shards in sight', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=group-dies');
  await expect(page.locator('[data-owners]').first()).toBeInViewport();
  await expect(page.getByRole('button', { name: /^Scenarios A group crashes/ })).toBeVisible();
});

test('three groups, a shard that is picked and what is in it are in sight together on a laptop', async ({
  playground,
}) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1366, height: 640 });
  await playground.open('#v=1&p=join-and-leave');
  await playground.command('until shard 3 at 102');
  await page.getByRole('button', { name: /^Shard 3, group 102, drink = / }).click();
  await expect(page.getByText('Group 102 installs it.')).toBeInViewport({ ratio: 1 });
  for (const row of [0, 1, 2, 3]) await expect(page.locator('.log-row').nth(row)).toBeInViewport({ ratio: 1 });
});

test('a shard that got lost is named where the shards are', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=deleted-on-send');
  await playground.command('until violation');
  await page.getByRole('button', { name: /^Shard 0, .*a guarantee is broken$/ }).click();
  await expect(page.locator('.shard-alarm')).toContainText('Group 101 was waiting for shard 0 (configuration 2)');
});

test('everybody can use what a sharded store shows', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${MOVING.link}&sel=n1`);
  for (const name of ['Logs', 'Clients']) {
    await test.step(name, async () => {
      await playground.show(name);
      await expect(playground.view(name)).not.toBeEmpty();
      // The rest of the page is the same for both views.
      expect(await axeViolations(playground, name === 'Logs' ? 'html' : '[data-view]')).toEqual([]);
    });
  }
  await test.step('the menu of a group', async () => {
    // After a click Enter is the page's; after Tab it belongs to what has the focus.
    await page.keyboard.press('Tab');
    await nameOf(playground, 100).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menu', { name: 'group 100' })).toBeVisible();
    expect(await axeViolations(playground, '[role=menu]')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(nameOf(playground, 100)).toBeFocused();
  });
  await test.step('the details of a shard, and of the controller', async () => {
    await page.getByRole('button', { name: /^Shard 5, group 101/ }).press('Enter');
    await expect(page.getByText('Group 101 installs it.')).toBeVisible();
    expect(await axeViolations(playground)).toEqual([]);
    await playground.command('Show Shards');
    await expect(page.locator('.config-history')).toContainText('Configuration 2: group 101 joined');
    expect(await axeViolations(playground)).toEqual([]);
  });
});
