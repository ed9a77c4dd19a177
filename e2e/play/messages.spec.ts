// One chosen message: dropped, duplicated, delayed, delivered now; by mouse and by keyboard, each a line, each taken back.
import { ELECTED } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

/** n1 has just become leader and sends its first entry to everybody. */
const MESSAGE = `n1>n4@${ELECTED.tick}`;

interface Deed {
  readonly byMouse: string;
  readonly byKeyboard: (playground: Playground) => Promise<void>;
  readonly line: string;
  /** What is to be seen of the message just afterwards. `arrives`: in seconds. */
  readonly seen: (playground: Playground, arrives: number) => Promise<void>;
}

const key = (name: string) => async (playground: Playground) => {
  const { page } = playground;
  const message = playground.messages(MESSAGE);
  await page.keyboard.press('Escape');
  await playground.messages().first().focus();
  for (let i = 0; i < 10 && !(await message.evaluate((mark) => mark === document.activeElement)); i++) {
    await page.keyboard.press('ArrowDown');
  }
  await page.keyboard.press('Enter');
  await expect(message).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press(name);
};

const isGone = (playground: Playground) => expect(playground.messages(MESSAGE)).toHaveCount(0);

const DEEDS: Readonly<Record<string, Deed>> = {
  drop: { byMouse: 'Drop', byKeyboard: key('Delete'), line: `drop ${MESSAGE}`, seen: isGone },
  duplicate: {
    byMouse: 'Duplicate',
    async byKeyboard(playground) {
      // Letters aren't shortcuts beside the script.
      await playground.page.getByRole('tab', { name: 'Story' }).dispatchEvent('click');
      await key('d')(playground);
      await playground.page.getByRole('tab', { name: 'Script' }).dispatchEvent('click');
    },
    line: `duplicate ${MESSAGE}`,
    seen: (playground) => expect(playground.messages(`${MESSAGE}*1`)).toHaveCount(1),
  },
  delay: {
    byMouse: 'Delay 50 ms',
    byKeyboard: ({ command }) => command(`delay ${MESSAGE} 50`),
    line: `delay ${MESSAGE} 50`,
    seen: (playground, arrives) =>
      expect(playground.messages(MESSAGE)).toHaveAccessibleName(
        new RegExp(`arrives at ${(arrives + 0.05).toFixed(3)} s`),
      ),
  },
  deliver: {
    byMouse: 'Deliver now',
    byKeyboard: key('Enter'),
    line: `deliver ${MESSAGE}`,
    seen: async (playground) => {
      await isGone(playground);
      await expect(playground.node('n4')).toHaveAccessibleName(/log to index 1/);
      expect(await playground.tick()).toBe(ELECTED.tick);
    },
  },
};

test('drops, duplicates, delays and delivers one message, by keyboard and by mouse', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  const before = await playground.drawn();
  const arrives = Number(/arrives at ([\d.]+) s/.exec(before.find((line) => line.startsWith(MESSAGE)) ?? '')?.[1]);
  // The keyboard comes first, because after a click the arrow keys move through time.
  for (const way of ['keyboard', 'mouse'] as const) {
    for (const [name, { byMouse, byKeyboard, line, seen }] of Object.entries(DEEDS)) {
      await test.step(`${name} by ${way}`, async () => {
        if (way === 'mouse') await playground.choose(playground.messages(MESSAGE), byMouse);
        else await byKeyboard(playground);
        await playground.hasByHand(line);
        await seen(playground, arrives);
        await page.keyboard.press('ControlOrMeta+z');
        await playground.hasByHand();
        await expect.poll(playground.drawn).toEqual(before);
      });
    }
  }
});

test('time stands still over the menu of a message', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&speed=0.001`);
  await playground.play();
  await playground.messages(MESSAGE).click({ button: 'right', force: true });
  await expect(page.getByRole('menu', { name: /^Message n1 → n/ })).toBeVisible();
  await expect(playground.transport('Play')).toBeVisible();
  await playground.standsStill();
  await page.keyboard.press('Escape');
  await expect(playground.transport('Pause')).toBeVisible();
  await playground.pause();
});

test('the list has the messages of the ring, delivers and drops them, and keeps the focus', async ({
  playground,
  page,
}) => {
  await playground.open(ELECTED.link);
  await playground.show('Messages');
  const rows = playground.view('Messages').getByRole('listitem');
  await expect(rows).toHaveCount(await playground.messages().count());
  await page.locator(`[data-listed="${MESSAGE}"]`).getByRole('button', { name: 'Deliver' }).press('Tab');
  await page.keyboard.press('Enter');
  await isGone(playground);
  await expect(rows.locator(':focus')).toHaveText('Drop');
  await expect(page.locator('.announcer')).toContainText(/n4.*Next.message,.from/s);
  await expect(playground.node('n4')).toHaveAccessibleName(/log to index 0/);
  await page.locator(`[data-listed="n1>n2@${ELECTED.tick}"]`).getByRole('button', { name: 'Deliver' }).click();
  await expect(playground.node('n2')).toHaveAccessibleName(/log to index 1/);
});

test('heartbeats and timers move to the canvas while Play runs, and are back when it pauses', async ({
  playground,
  page,
}) => {
  await playground.open(`${ELECTED.link}&speed=0.001`);
  await expect(page.locator('.ring .timer-arc')).toHaveCount(4);
  await playground.transport('Play').click();
  await expect(page.locator('.message-canvas')).toBeVisible();
  await expect(page.locator('.ring .timer-arc')).toHaveCount(0);
  await expect(playground.messages(MESSAGE)).toBeAttached();
  await playground.transport('Pause').click();
  await expect(page.locator('.message-canvas')).toHaveCount(0);
  await expect(page.locator('.ring .timer-arc')).toHaveCount(4);
});

test.describe('on an upright tablet', () => {
  test.use({ viewport: { width: 820, height: 1100 }, hasTouch: true, isMobile: true });

  test('the list’s buttons and sentences fit the side column', async ({ playground }) => {
    await playground.open('#v=1&p=figure-8&at=191.890&tab=messages');
    const row = playground.page.locator('[data-listed]').first();
    for (const part of [row.getByRole('button', { name: 'Details' }), row.getByText(/^A vote request/)])
      await expect(part).toBeInViewport({ ratio: 1 });
  });
});
