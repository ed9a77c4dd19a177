// Adding a server to the cluster and removing one, by keyboard alone and by finger.
import type { Page } from '@playwright/test';
import { momentUntil } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

/** Three members, of which n1 leads, and n4, which isn't one yet. */
const SPARE = `raft 1
nodes 3  spares 1  latency 10  election 50000..60000
timeout n1
await applied 1 on 3
`;

/** Opens the run where the leader is ready to change the members. */
async function openLed(playground: Playground): Promise<void> {
  await playground.open(`${momentUntil(SPARE, 'n1.commitIndex >= 1').link}&speed=1`);
  await expect(playground.inRole('leader')).toHaveCount(1);
}

const item = (page: Page, name: string) => page.getByRole('menuitem', { name });

test('by keyboard alone: a server is added, and another one removed', async ({ playground }) => {
  const { page } = playground;
  await openLed(playground);
  const pick = async (node: string, name: string) => {
    await playground.node(node).focus();
    await page.keyboard.press('Shift+F10');
    const menu = page.getByRole('menu', { name: node });
    await expect(menu).toBeFocused();
    const active = menu.locator('[data-active-item]');
    // A letter goes to the next line that begins with it.
    for (let i = 0; i < 9 && ((await active.count()) === 0 || !(await active.innerText()).startsWith(name)); i++)
      await page.keyboard.press(name.charAt(0).toLowerCase());
    await expect(active).toHaveText(new RegExp(`^${name}`));
    await page.keyboard.press('Enter');
  };
  await pick('n4', 'Add to the cluster');
  await playground.play();
  await playground.pastTick((await playground.tick()) + 100);
  await playground.pause();
  await pick('n2', 'Remove from the cluster');
  await playground.show('Script');
  await playground.hasByHand('add n4', 'remove n2 then stop');
});

test('by finger: a server is added, and another one removed', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await openLed(playground);
  const pick = async (node: string, name: string) => {
    const { x, y, width, height } = (await playground.node(node).boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const finger = await page.context().newCDPSession(page);
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
    await expect(page.getByRole('menu', { name: node })).toBeVisible();
    await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await item(page, name).tap();
  };
  await pick('n4', 'Add to the cluster');
  await playground.play();
  await playground.pastTick((await playground.tick()) + 100);
  await playground.pause();
  await pick('n2', 'Remove from the cluster');
  await playground.show('Script');
  await playground.hasByHand('add n4', 'remove n2 then stop');
});

test('the menu says why the leader would refuse a change now', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nnodes 3  spares 1  latency 10  election 50000..60000\ntimeout n1\nawait leader\nend');
  const add = item(page, 'Add to the cluster');
  const openMenu = async () => {
    await playground.node('n4').focus();
    await page.keyboard.press('Shift+F10');
  };
  await playground.play(); // up to the end of the scenario
  await expect(playground.inRole('leader')).toHaveCount(1);
  await openMenu();
  await expect(add).toHaveAttribute('aria-description', 'n1 must first commit an entry from its own term');
  await expect(add).toHaveAttribute('aria-disabled', 'true');
  await page.keyboard.press('Escape');
  await playground.play();
  await playground.pastTick(100);
  await playground.pause();
  await openMenu();
  await expect(add).toBeEnabled();
});

test('servers are added from the menus, also after several clients have written', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nclerks 3\ntimeout n1\ncall c1 put x 1\ncall c2 put x 2\ncall c3 put x 3\n');
  await playground.command('until now >= 500');
  await playground.pastTick(500);
  await playground.choose(playground.node('n2'), 'Add a server');
  await expect(playground.node('n6')).toBeVisible();
  await playground.command('until now >= 900');
  await playground.pastTick(900);
  await playground.scenarioButton.click();
  await page.getByRole('menuitem', { name: 'Add a server' }).click();
  await expect(playground.node('n7')).toBeVisible();

  await test.step('an earlier split keeps its story and its picture', async () => {
    await playground.command('until now >= 1300');
    await playground.pastTick(1300);
    await playground.tool('Split').click();
    await playground.command('until now >= 2500');
    await playground.pastTick(2500);
    await playground.standsStill();
    const step = await playground.step();
    const drawn = await playground.drawn();
    await playground.command('Add a server to the cluster');
    await expect(playground.node('n8')).toBeVisible();
    await expect(playground.story).toHaveText(/^(?:(?!n8).)*You asked to add n8/s);
    await playground.transport('One step back').click();
    await playground.atStep(step);
    await expect.poll(playground.drawn).toEqual(drawn);
  });
});
