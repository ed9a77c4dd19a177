// What the user does comes first: nothing starts by itself afterwards, and a key does not press what was clicked before.
import { ELECTED } from '../support/engine.ts';
import { delayRequest, expect, test } from '../support/fixtures.ts';

test('a clicked button does not keep the keys of time', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.node('n3').click();
  const crash = page.getByRole('region', { name: 'Inspector' }).getByRole('button', { name: 'Crash', exact: true });
  await crash.click();
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
  const step = await playground.step();
  for (const key of ['ArrowRight', 'Enter', 'ArrowRight']) await page.keyboard.press(key);
  await playground.atStep(step + 2);
  await page.keyboard.press('Space');
  await expect(playground.transport('Pause')).toBeVisible();
  await page.keyboard.press('Space');
  await playground.standsStill();
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
});

test('a button that the keyboard has reached is pressed by Space, and by Enter', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.node('n3').click();
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await page.keyboard.press('Tab');
  await inspector.getByRole('button', { name: 'Crash', exact: true }).focus();
  await page.keyboard.press('Space');
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
  await inspector.getByRole('button', { name: 'Restart', exact: true }).focus();
  await page.keyboard.press('Enter');
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'follower');
});

test('what is pressed before the first picture keeps the run from starting by itself', async ({ playground }) => {
  const { page } = playground;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const bring = await delayRequest(page, '**/thread-*.js');
  await page.goto('./', { waitUntil: 'commit' });
  await expect(playground.root.getByRole('button', { name: 'Share this moment' })).toBeVisible();
  await page.keyboard.press('Home');
  bring();
  await playground.atStep(0);
  expect(await playground.standsStill()).toBe(0);
});

test('a newcomer’s run can be held from its first picture on', async ({ playground }) => {
  const { page } = playground;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // The key comes in the same task as the first picture.
  await page.addInitScript(() => {
    const press = () => {
      if (document.getElementById('root')?.dataset.step === undefined) return;
      watch.disconnect();
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Home', code: 'Home', bubbles: true }));
    };
    const watch = new MutationObserver(press);
    watch.observe(document, { subtree: true, attributes: true, childList: true });
  });
  await playground.open('');
  expect(await playground.standsStill()).toBe(0);
});

test('a scenario from the menu starts by itself, but not for users who want no motion', async ({ playground }) => {
  const { page } = playground;
  const choose = async () => {
    await playground.scenarioButton.click();
    await page.getByRole('menuitemradio', { name: /^The leader crashes/ }).click();
  };
  await playground.open('#v=1&p=first-election');
  await choose();
  await playground.atStep(0);
  await expect(playground.transport('Play')).toBeVisible();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await choose();
  await expect(playground.transport('Pause')).toBeVisible();
});

test('on a phone the button that leads to a broken guarantee is whole', { tag: '@phone-only' }, async ({
  playground,
}) => {
  await playground.open('#v=1&p=figure-8-broken&at=254.1210');
  const alarm = playground.page.getByRole('alert').filter({ hasText: 'Broken:' });
  await expect(alarm.getByRole('button', { name: 'Show' })).toBeInViewport({ ratio: 1 });
});

test('on a phone a tap on a server shows what it knows, and there is a way back', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await playground.show('Clients');
  await playground.node('n2').tap();
  await expect(playground.view('Inspector')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'n2', exact: true })).toBeInViewport();
  await page.getByRole('button', { name: 'Clear the selection' }).tap();
  await expect(playground.view('Clients')).toBeVisible();
  await expect(playground.node('n2')).toHaveAttribute('aria-pressed', 'false');
});

test('a dialog that was closed by Escape does not open again by Space', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await expect(page.getByRole('dialog', { name: 'Share this moment' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press('Space');
  await expect(playground.transport('Pause')).toBeVisible();
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('the reason why an action isn’t available goes when it’s no longer true', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nnodes 3\n');
  await playground.node('n3').click();
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await inspector.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
  await inspector.getByRole('button', { name: 'Time out' }).click({ force: true });
  await expect(inspector.getByText('Not available: n3 is down.')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'follower');
  await expect(inspector.getByText('Not available')).toHaveCount(0);
});
