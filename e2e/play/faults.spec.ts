// What can be done to the cluster: each fault by mouse and by keyboard, each a line below `by hand`, each taken back.
import type { Locator } from '@playwright/test';
import { momentAfter, momentUntil } from '../support/engine.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

/** n1 leads; n2 is a follower. */
const ELECTED = momentAfter('raft 1\nseed 7\nclerks 1\ntimeout n1\n', 'leader');

interface Fault {
  /** The lines that it leaves below `by hand`. */
  readonly lines: readonly string[];
  /** How n2 is called afterwards; absent: the fault is none of n2's. */
  readonly n2?: RegExp;
  readonly does: (playground: Playground) => Promise<void>;
}

/** Does each fault at the same moment, sees its lines and its effect, and takes it back until nothing is left of it. */
async function doAndUndo(
  playground: Playground,
  faults: Readonly<Record<string, Fault>>,
  isByLetters = false,
): Promise<void> {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  const before = await playground.drawn();
  for (const [name, { lines, n2, does }] of Object.entries(faults)) {
    await test.step(name, async () => {
      // Letters aren't shortcuts beside the script.
      if (isByLetters) await page.getByRole('tab', { name: 'Story' }).dispatchEvent('click');
      await does(playground);
      if (isByLetters) await page.getByRole('tab', { name: 'Script' }).dispatchEvent('click');
      await playground.hasByHand(...lines);
      if (n2) await expect(playground.node('n2')).toHaveAccessibleName(n2);
      for (let left = lines.length - 1; left >= 0; left--) {
        await page.keyboard.press('ControlOrMeta+z');
        await playground.hasByHand(...lines.slice(0, left));
      }
      await playground.atStep(ELECTED.step);
      await expect.poll(playground.drawn).toEqual(before);
    });
  }
}

/** A line of the context menu of n2. */
const ofN2 =
  (item: string | RegExp): Fault['does'] =>
  (playground) =>
    playground.choose(playground.node('n2'), item);

/** Drags the pointer through places, pressed. */
async function drag({ page }: Playground, ...places: readonly { readonly x: number; readonly y: number }[]) {
  const [start, ...rest] = places;
  if (!start) return;
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
  await page.mouse.up();
}

async function middle(target: Locator) {
  const box = await target.boundingBox();
  if (!box) throw new Error('not on the stage');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

const dragLink =
  (times: number): Fault['does'] =>
  async (playground) => {
    const [from, to] = [await middle(playground.node('n2')), await middle(playground.node('n3'))];
    for (let i = 0; i < times; i++) {
      await drag(playground, from, to);
      await playground.hasByHand(...['cut n2 > n3', 'cut n3 > n2', 'mend n2 <> n3'].slice(0, i + 1));
    }
  };

async function lasso(playground: Playground) {
  const { x, y } = await middle(playground.node('n2'));
  const far = 55;
  const corners = [
    [-far, -far],
    [far, -far],
    [far, far],
    [-far, far],
    [-far, -far + 9],
  ] as const;
  await drag(playground, ...corners.map(([dx, dy]) => ({ x: x + dx, y: y + dy })));
  // The clients are on no side, so the question doesn't name them.
  await expect(playground.page.locator('.question > span')).toHaveText(/^Partition n2 \|( n\d)+\??$/);
  await playground.page.getByRole('button', { name: /^Split the network/ }).click();
}

/** Picks the link between n2 and n3 by a click on its line, and its slider by a click at a share of its width. */
const slide =
  (name: string, share: number): Fault['does'] =>
  async (playground) => {
    const { page } = playground;
    const [a, b] = [await middle(playground.node('n2')), await middle(playground.node('n3'))];
    await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2);
    await expect(page.getByRole('heading', { name: 'n2 – n3' })).toBeVisible();
    const box = await page.getByRole('slider', { name }).boundingBox();
    if (!box) throw new Error(`no slider "${name}"`);
    await page.mouse.click(box.x + box.width * share, box.y + box.height / 2);
  };

test('each fault by mouse', async ({ playground }) => {
  await doAndUndo(playground, {
    'kill and restart': {
      does: async (on) => {
        await ofN2(/^Crash$/)(on);
        await ofN2('Restart')(on);
      },
      lines: ['crash n2', 'restart n2'],
      n2: /^n2, follower/,
    },
    'restart at once': { does: ofN2('Crash and restart'), lines: ['restart n2'], n2: /^n2, follower/ },
    wipe: {
      does: async (on) => {
        await ofN2(/^Crash$/)(on);
        await ofN2('Wipe disk')(on);
      },
      lines: ['crash n2', 'wipe n2'],
      n2: /^n2, crashed, term 0/,
    },
    'pause and resume': {
      does: async (on) => {
        await ofN2('Pause')(on);
        await expect(on.node('n2')).toHaveAccessibleName(/paused/);
        await ofN2('Resume')(on);
      },
      lines: ['pause n2', 'resume n2'],
    },
    'time out': { does: ofN2('Time out'), lines: ['timeout n2'], n2: /^n2, candidate of term 2/ },
    'cut off': { does: ofN2('Disconnect'), lines: ['disconnect n2'] },
    'slow disk': { does: ofN2('Slow down disk'), lines: ['disk n2 40..80'] },
    'slow applying': { does: ofN2('Slow down applying'), lines: ['apply n2 200'] },
    'failing disk': { does: ofN2('Let next write fail'), lines: ['disk n2 failing'] },
    'lying disk': { does: ofN2('Let disk lie'), lines: ['disk n2 lying'] },
    'older disk': {
      does: async (on) => {
        await ofN2('Back up disk')(on);
        await ofN2(/^Crash$/)(on);
        await ofN2('Restore backup')(on);
      },
      lines: ['backup n2', 'crash n2', 'restore n2'],
      n2: /^n2, crashed/,
    },
    'slow clock': { does: ofN2('Halve clock speed'), lines: ['clock n2 50%'], n2: /clock 0.5×/ },
    mend: { does: dragLink(3), lines: ['cut n2 > n3', 'cut n3 > n2', 'mend n2 <> n3'] },
    'partition by a line': {
      does: async (on) => {
        const [top, bottom] = [await middle(on.node('n1')), await middle(on.node('n3'))];
        await drag(on, { x: top.x + 60, y: top.y - 20 }, { x: top.x + 35, y: bottom.y + 10 });
      },
      lines: ['partition n2, n3 | rest'],
    },
    heal: {
      does: async (on) => {
        await lasso(on);
        await on.tool('Heal').click();
      },
      lines: ['partition n2 | rest', 'heal'],
    },
    loss: { does: slide('Lose', 0.5), lines: ['link n2 <> n3 loss 50%'] },
    duplication: { does: slide('Duplicate', 0.5), lines: ['link n2 <> n3 duplicate 50%'] },
    delay: { does: slide('Slow down by', 0.5), lines: ['link n2 <> n3 latency 160..180'] },
  });
});

/** Goes to n2 on the stage, picks it, and presses keys. */
const keysOnN2 =
  (...keys: readonly string[]): Fault['does'] =>
  async ({ page, node }) => {
    await node('n1').focus();
    await page.keyboard.press('ArrowDown');
    await expect(node('n2')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(node('n2')).toHaveAttribute('aria-pressed', 'true');
    for (const key of keys) await page.keyboard.press(key);
  };

/** The same menu as by mouse: opened by its key, its line found by its first letter. */
const menuOfN2 =
  (typed: string): Fault['does'] =>
  async ({ page, node }) => {
    await node('n1').focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menu', { name: 'n2' })).toBeFocused();
    await page.keyboard.type(typed);
    await page.keyboard.press('Enter');
    await expect(node('n2')).toBeFocused();
  };

const press =
  (key: string): Fault['does'] =>
  ({ page }) =>
    page.keyboard.press(key);

/** Types a command as it stands in a scenario. */
const typed = (...lines: readonly string[]): Fault => ({
  does: async ({ command }) => {
    for (const line of lines) await command(line);
  },
  lines,
});

test('each fault by keyboard', async ({ playground }) => {
  const faults: Record<string, Fault> = {
    'kill and restart': {
      does: async (on) => {
        await keysOnN2('x')(on);
        await expect(on.node('n2')).toHaveAccessibleName(/^n2, crashed/);
        await press('Shift+X')(on);
      },
      lines: ['crash n2', 'restart n2'],
      n2: /^n2, follower/,
    },
    'pause and resume': {
      does: async (on) => {
        await keysOnN2('p')(on);
        await expect(on.node('n2')).toHaveAccessibleName(/paused/);
        await press('Shift+P')(on);
      },
      lines: ['pause n2', 'resume n2'],
      n2: /^n2, follower/,
    },
    'time out': { does: keysOnN2('e'), lines: ['timeout n2'], n2: /^n2, candidate/ },
    'cut off': { does: menuOfN2('d'), lines: ['disconnect n2'] },
    'kill the leader': { does: press('Shift+R'), lines: ['crash leader'] },
    'restart the leader': { does: press('r'), lines: ['restart leader'] },
    'cut off and heal': {
      does: async (on) => {
        await press('i')(on);
        await press('h')(on);
      },
      lines: ['partition leader | rest', 'heal'],
    },
    'cut one direction': typed('cut n2 > n3'),
    'partition by lists': typed('partition n1, n2 | n3, n4, n5, c1'),
    duplication: typed('link n2 <> n3 duplicate 12.5%'),
  };
  await doAndUndo(playground, faults, true);
});

test('a server’s inspector and menu follow its state', async ({ playground, page }) => {
  await test.step('Restart takes the place of Crash, with the focus of the keyboard', async () => {
    await playground.open(`${ELECTED.link}&sel=n2`);
    await page.locator('.action-row').getByRole('button', { name: 'Crash', exact: true }).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Restart', exact: true })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(playground.node('n2')).toHaveAttribute('data-role', 'follower');
  });

  await test.step('what cannot be done says why, and does nothing', async () => {
    await playground.open(`${ELECTED.link}&tab=scenario`);
    await playground.node('n1').click({ button: 'right' });
    const timeOut = page.getByRole('menuitem', { name: 'Time out' });
    await expect(timeOut).toHaveAttribute('aria-disabled', 'true');
    await timeOut.hover();
    await expect(page.getByText('Not available: n1 is the leader, so it can’t time out.')).toBeVisible();
    await timeOut.click({ force: true });
    await page.keyboard.press('Escape');
    await playground.hasByHand();
    await playground.atStep(ELECTED.step);
  });

  await test.step('the inspector keeps the entry that is being applied apart from its time', async () => {
    const slow =
      'raft 1\ntimeout n1\nawait applied 1 on 5\nstart n1 a; start n1 b\nawait applied 3 on 5\napply n2 500; start n1 c\n';
    await playground.open(`${momentUntil(slow, 'n2.commitIndex = 4').link}&sel=n2`);
    const gap = await page.locator('.fact dt', { hasText: 'applies entry 4' }).evaluate((label) => {
      const words = new Range();
      words.selectNodeContents(label);
      return (label.nextElementSibling?.getBoundingClientRect().left ?? 0) - words.getBoundingClientRect().right;
    });
    expect(gap).toBeGreaterThan(6);
  });
});

test('by finger: lifting it from a long press picks no line of the menu that has opened below it', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 390, height: 640 }); // so low that the menu reaches the client
  await playground.open(`${ELECTED.link}&tab=scenario`);
  const { x, y } = await middle(playground.node('c1'));
  const finger = await page.context().newCDPSession(page);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  const menu = page.getByRole('menu', { name: 'c1' });
  await expect(menu).toBeVisible();
  const under = await page.evaluate(([x, y]) => document.elementFromPoint(x, y)?.closest('[role=menuitem]') !== null, [
    x,
    y,
  ] as const);
  expect(under).toBe(true);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await playground.frames(12);
  await expect(menu).toBeVisible();
  await playground.hasByHand();
});

test('by finger: a long press opens the menu of a server', { tag: '@phone-only' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  const { x, y } = await middle(playground.node('n2'));
  const finger = await page.context().newCDPSession(page);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  await expect(page.getByRole('menu', { name: 'n2' })).toBeVisible();
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .tap();
  await playground.hasByHand('crash n2');
  await page.getByRole('button', { name: 'Menu' }).tap();
  await page.getByRole('menuitem', { name: /^Undo/ }).tap();
  await playground.hasByHand();
});

test('a drag counts even if the page has had no time to draw it', async ({ playground }) => {
  await playground.open('raft 1\nnodes 3\n');
  await playground.show('Script');
  await playground.page.evaluate(() => {
    for (const [type, id] of [
      ['pointerdown', 'n1'],
      ['pointermove', 'n2'],
      ['pointerup', 'n2'],
    ] as const) {
      const server = document.querySelector(`[data-node="${id}"] .hit`) as Element;
      const { x, y, width, height } = server.getBoundingClientRect();
      const place = { clientX: x + width / 2, clientY: y + height / 2 };
      server.dispatchEvent(new PointerEvent(type, { ...place, bubbles: true, pointerId: 1, pointerType: 'mouse' }));
    }
  });
  await playground.hasByHand(/cut n1.*n2/);
});
