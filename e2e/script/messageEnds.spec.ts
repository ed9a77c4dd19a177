// Going from a message's details to the step that sent it, and to the step of its arrival or loss.
import { smallCorrectTrace, toNdjson } from '../../src/debug/importers/traceSteps.fixture.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';

const VOTES = `raft 1
nodes 4  latency 10
timeout n1
crash n3
delay n1>n4@0 100000
`;

async function pick(playground: Playground, id: string): Promise<void> {
  await playground.page.keyboard.press('Tab'); // after a click, Enter would go to the page
  await playground.messages(id).focus();
  await playground.page.keyboard.press('Enter');
}

test('a message leads to both its ends, or says how far it was followed', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  if (!isMobile) await page.setViewportSize(SCREENS.laptop);
  const toSending = page.getByRole('button', { name: 'To sending' });
  const toEnd = page.getByRole('button', { name: 'To arrival or loss' });
  const step = page.getByRole('region', { name: 'This step' });
  await playground.open(VOTES);
  await playground.showDetails();
  await playground.transport('One step forward').click();

  for (const [id, button, number] of [
    ['n1>n2@0', toEnd, 4],
    ['n1>n3@0', toEnd, 5],
    ['n2>n1@10', toSending, 4],
  ] as const) {
    await pick(playground, id);
    await expect(button).toBeInViewport({ ratio: 1 });
    await button.press('Enter');
    await playground.atStep(number);
    await expect(button).toBeHidden();
    await expect(step).toBeFocused();
  }

  await pick(playground, 'n1>n4@0');
  await toEnd.click();
  await expect(page.locator('.notice')).toContainText('ended at 60.010 s, with this message still in flight');
  await playground.atStep(4);
  await toSending.click();
  await playground.atStep(1);
});

test('a message that has arrived still leads to both ends', async ({ playground }) => {
  const { page } = playground;
  for (const [name, tick] of [
    ['To arrival or loss', '10'],
    ['To sending', '0'],
  ] as const) {
    await playground.open(`#v=1&t=${encodeURIComponent(VOTES)}&at=6.20&sel=n1>n2@0`);
    await page.getByRole('button', { name }).click();
    await expect(playground.root).toHaveAttribute('data-tick', tick);
    await expect(page.getByRole('region', { name: 'This step' })).toBeFocused();
    await page.goto('about:blank');
  }
});

test('a lesson doesn’t offer a message’s ends, even in Play', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`#v=1&t=${encodeURIComponent(`${VOTES}@5 stop "Who votes?"`)}&at=3.0&tab=logs&sel=n1>n2@0`);
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('lastLogIndex');
  await expect(page.getByRole('button', { name: /^To (sending|arrival)/ })).toHaveCount(0);
});

test('beside a recording’s findings, a message leads to the step’s view', async ({ playground }) => {
  const { page } = playground;
  const { lines } = smallCorrectTrace().add({ e: 'apply', n: 2, index: 1, command: 'y' });
  await playground.openArea('debug');
  const file = { name: 'run.ndjson', mimeType: 'text/plain', buffer: Buffer.from(toNdjson(lines)) };
  await page.locator('.debug-drop input').setInputFiles(file);
  await expect(page.getByRole('heading', { name: /^This run breaks/ })).toBeVisible();
  for (let step = await playground.step(); (await playground.messages().count()) === 0; step--) {
    await playground.transport('One step back').click();
    await playground.atStep(step - 1);
    await playground.frames(2);
  }
  await pick(playground, (await playground.messages().getAttribute('data-message')) ?? '');
  await page.getByRole('button', { name: 'To arrival or loss' }).click();
  await expect(page.getByRole('region', { name: 'This step' })).toBeFocused();
  await expect(playground.messages()).toHaveCount(0);
});
