// What a newcomer wants to do with the key/value store, using only what is in sight on a small laptop or a phone.
import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';

const form = (page: Page) => page.getByRole('form', { name: 'Send a request' });
const field = (page: Page) => form(page).getByRole('textbox');
const button = (page: Page, name: string) => form(page).getByRole('button', { name, exact: true });

async function press(control: Locator) {
  await expect(control).toBeInViewport();
  await (test.info().project.use.hasTouch ? control.tap() : control.click());
}

async function send(page: Page, request: string) {
  await press(field(page));
  await field(page).fill(request);
  await press(button(page, 'Send'));
  await expect(field(page)).toHaveValue('');
}

test.beforeEach(async ({ playground, isMobile }) => {
  const { page } = playground;
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 640 });
  await page.emulateMedia({ reducedMotion: 'no-preference' }); // so that the run plays by itself
  await playground.open('');
  await playground.area('Play');
  const toggle = page.getByRole('button', { name: 'Type a request' });
  await expect(isMobile ? toggle : field(page)).toBeVisible();
  for (let faster = 0; faster < 3; faster++) await page.keyboard.press('+');
  if (isMobile) {
    await press(toggle);
    await field(page).blur();
  }
  await expect(playground.inRole('leader')).toHaveCount(1);
});

test('writes a key of their own after a mistake, and reads it by suggestions', { tag: '@phone' }, async ({
  playground,
}) => {
  const { page } = playground;
  await field(page).fill('put pet');
  await press(button(page, 'Send'));
  await expect(field(page)).toHaveAccessibleDescription(/Example: put color red/);
  await expect(field(page)).toHaveValue('put pet');
  await send(page, 'put pet cat');
  await expect(playground.node('c1')).toHaveAccessibleName(/put pet cat, ok/);
  await press(field(page));
  for (const word of ['get', 'pet', 'to n3', 'Send']) await press(button(page, word));
  await expect(playground.node('c1')).toContainText(/(got|→) cat/);

  await test.step('a cas on a missing key is offered none', async () => {
    await send(page, 'cas lock nil me');
    await press(button(page, 'cas lock none me'));
    await expect(field(page)).toHaveValue('cas lock none me');
  });
});

test('stores a value as it was typed, and deletes it', async ({ playground }) => {
  const { page } = playground;
  await send(page, '__proto__=C#*');
  await send(page, 'get __proto__');
  await expect(playground.node('c1')).toHaveAccessibleName(/get __proto__.*C#\*/);
  await send(page, 'del __proto__');
  await send(page, 'get __proto__');
  await expect(playground.node('c1')).toHaveAccessibleName(/get __proto__.*(none|no such key)/);
  await send(page, 'delete lock');
  await expect(playground.node('c1')).toHaveAccessibleName(/delete lock, no such key/);
  await expect(playground.node('c1').locator('.tick')).toHaveCount(0);
});

test('makes a retry, and learns why it ran once', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await press(field(page));
  await press(form(page).getByText('Lose the answer'));
  await expect(form(page).getByRole('checkbox')).toBeChecked();
  await send(page, 'append pet cat');
  await expect(page.getByText(/Request 1 of c1 runs only once.*skip entry 3/)).toBeInViewport({ ratio: 0.9 });
  await send(page, 'get pet');
  await expect(playground.node('c1')).toHaveAccessibleName(/got cat,/);
});

test('sends during a pause, follows the request, and gives it up', async ({ playground }) => {
  const { page } = playground;
  await playground.pause();
  const request = `put pet cat via ${await playground.inRole('follower').first().getAttribute('data-node')}`;
  await send(page, request);
  await expect(field(page)).toHaveAccessibleDescription('Sent. The run is paused.');
  await form(page).getByRole('combobox').selectOption('c2');
  await expect(button(page, 'Send')).toBeVisible();
  await press(playground.node('c1'));
  await page.getByRole('button', { name: 'Show its last request' }).click();
  await expect(playground.messages().filter({ has: page.locator('.pointer') })).toHaveAttribute('data-message', /^c1>/);
  await expect(page.locator('body')).not.toBeFocused();
  await press(button(page, 'Continue'));
  await expect(playground.transport('Pause')).toBeVisible();
  await press(field(page));
  await press(button(page, 'Give up'));
  await expect(playground.node('c1')).toContainText('given up');
  await page.keyboard.press('ArrowUp');
  await expect(field(page)).toHaveValue(request);
});

test('sees which servers lack a key during a partition', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await press(playground.tool('Split'));
  await form(page).getByRole('combobox').selectOption('c2');
  await send(page, 'put pet cat');
  await expect(playground.node('c2')).toHaveAccessibleName(/put pet cat, ok/);
  await playground.showDetails();
  const lacking = playground.view('Logs').getByRole('gridcell', { name: /^no pet, behind/ });
  await expect(lacking).toHaveCount(2);
  await expect(lacking.first()).toBeInViewport();
});

test('makes a follower need a snapshot, and sees what is in it', async ({ playground }) => {
  const { page } = playground;
  const away = String(await playground.inRole('leader').getAttribute('data-node'));
  await press(playground.tool('Crash'));
  await send(page, 'put pet cat');
  for (let writes = 0; writes < 14; writes++) await press(playground.tool('Write'));
  await playground.showDetails();
  const logs = playground.view('Logs');
  await expect(logs.getByLabel(/^snapshot through/)).toHaveCount(4);
  await press(playground.tool('Heal'));
  await press(
    logs
      .getByRole('row')
      .filter({ hasText: away })
      .getByLabel(/^snapshot through/),
  );
  await expect(page.locator('.inspector')).toContainText(new RegExp(`Snapshot of ${away}.*pet.*cat`));
});
