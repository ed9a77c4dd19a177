// Time: play, pause, speed, steps, scrubbing, jumps, and other futures. By mouse and by keyboard.

import { momentAfter } from '../support/engine.ts';
import { EVENTFUL, expect, test } from '../support/fixtures.ts';

const ELECTION = 'raft 1\nseed 7\ntimeout n1\n';
const ELECTED = momentAfter(ELECTION, 'leader');

test('the buttons step on and back exactly, jump, play and set the speed', { tag: '@phone-only' }, async ({
  playground,
}) => {
  const { page } = playground;
  const press = (name: string) => playground.transport(name).click();
  await playground.open(ELECTED.link);
  const before = await playground.drawn();
  await playground.showDetails();
  await press('One step forward');
  await playground.atStep(ELECTED.step + 1);
  const after = await playground.drawn();
  expect(after).not.toEqual(before);
  await press('One step back');
  await playground.atStep(ELECTED.step);
  expect(await playground.drawn()).toEqual(before);
  await press('One step forward');
  await playground.atStep(ELECTED.step + 1);
  expect(await playground.drawn()).toEqual(after);
  await playground.jump('Jump to the start');
  await playground.atStep(0);
  await playground.jump('Jump to the next key event');
  await expect.poll(playground.step).toBeGreaterThan(0);

  await test.step('time runs, stands still, and runs as fast as it is told', async () => {
    const from = await playground.tick();
    await playground.play();
    await playground.pastTick(from + 5);
    await playground.pause();
    const paused = await playground.standsStill();

    const speed = page.getByRole('button', { name: /^Speed/ });
    for (let i = 0; i < 9; i++) await page.keyboard.press('+');
    await expect(speed).toHaveText('Speed and jumps 1×');
    await playground.play();
    await playground.pastTick(paused + 400);
    await playground.pause();
    const slow = await playground.standsStill();

    await speed.click();
    await page.getByRole('slider', { name: /^One real second is/ }).press('Home');
    await page.keyboard.press('Escape');
    await expect(speed).toHaveText('Speed and jumps 1/1000×');
    await playground.play();
    // A frame counts as 50 ms at most, and a long wait passes up to 10 times faster: 2.5 virtual ms, also on a busy machine.
    await playground.frames(5);
    await playground.pause();
    expect((await playground.tick()) - slow).toBeLessThanOrEqual(3);
  });
});

test('the keyboard alone does all of it', async ({ playground }) => {
  const { page } = playground;
  const { keyboard } = page;
  await playground.open(ELECTED.link);
  const before = await playground.drawn();
  await keyboard.press('ArrowRight');
  await playground.atStep(ELECTED.step + 1);
  await keyboard.press('ArrowLeft');
  await playground.atStep(ELECTED.step);
  expect(await playground.drawn()).toEqual(before);
  for (let times = 0; times < 5; times++) await keyboard.press('ArrowRight');
  await playground.atStep(ELECTED.step + 5);
  for (let times = 0; times < 4; times++) await keyboard.press('ArrowLeft');
  await playground.atStep(ELECTED.step + 1);
  await keyboard.press('Home');
  await playground.atStep(0);
  await keyboard.press('End');
  await playground.atStep(ELECTED.step + 5);
  await keyboard.press('Shift+ArrowLeft');
  await playground.atStep(ELECTED.step);
  await keyboard.press('Space');
  await playground.pastTick(ELECTED.tick + 5);
  await keyboard.press('Space');
  await expect(playground.transport('Play')).toBeVisible();

  await playground.node('n2').focus();
  await keyboard.press('Space');
  await expect(playground.node('n2')).toHaveAttribute('aria-pressed', 'true');
  await keyboard.press('Space'); // what is picked leaves it to time
  await expect(playground.transport('Pause')).toBeVisible();
  await keyboard.press('Space');

  const scrubber = page.getByRole('slider', { name: /^Time in the run/ });
  await scrubber.focus();
  const from = await playground.tick();
  await keyboard.press('PageDown');
  await expect.poll(playground.tick).toBeLessThan(from);
  await expect(scrubber).toHaveAttribute('aria-valuetext', /^0\.0\d\d seconds, after /);
});

test('presses add up, however long the answers take, and in the order in which they came', async ({ playground }) => {
  const { page } = playground;
  await playground.answersLate(250);
  const press = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await playground.open(ELECTED.link);
  await press('ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'ArrowRight');
  await playground.atStep(ELECTED.step + 3);
  await press('ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft');
  await playground.atStep(ELECTED.step - 1);

  await press('Home', 'ArrowRight'); // at the beginning there is no way back: the press waits for its turn
  await playground.atStep(1);
  await press('Home', 'ArrowLeft', 'ArrowRight', 'ArrowRight', 'ArrowLeft');
  await playground.atStep(1);

  await playground.node('n3').click();
  await press('ArrowRight', 'x', 'ArrowRight', 'u', 'ArrowRight'); // undo is possible only when the crash has been answered
  await playground.atStep(3);
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'follower');
});

test('the timeline is scrubbed, zoomed and panned by mouse', async ({ playground, page }) => {
  const end = momentAfter(EVENTFUL, 'crash');
  await playground.open(end.link);

  await test.step('the run is shown while it is scrubbed through', async () => {
    const track = page.getByRole('region', { name: 'Timeline' }).locator('.track');
    const box = await track.boundingBox();
    if (!box) throw new Error('no track');
    const y = box.y + box.height / 3;
    await page.mouse.move(box.x + box.width * 0.4, y);
    await page.mouse.down();
    await expect.poll(playground.tick).not.toBe(end.tick);
    let last = await playground.tick();
    for (const share of [0.3, 0.2, 0.1]) {
      await page.mouse.move(box.x + box.width * share, y);
      // The button is still down.
      await expect.poll(playground.tick).toBeLessThan(last);
      last = await playground.tick();
    }
    await page.mouse.up();
    expect(await playground.tick()).toBe(last);
  });

  await test.step('the wheel zooms and pans the timeline, and a double click shows the whole run', async () => {
    const showAll = page.getByRole('button', { name: 'whole run', exact: true });
    const firstLabel = async () => Number.parseFloat(String(await page.locator('.track-ruler').first().textContent()));
    await page.locator('.track').hover();
    await page.mouse.wheel(0, -800);
    await expect(showAll).toBeVisible();
    const before = await firstLabel();
    await page.mouse.wheel(400, 0);
    await expect.poll(firstLabel).toBeGreaterThan(before);
    await page.locator('.track').dblclick();
    await expect(showAll).toBeHidden();
  });
});

const JUMPS = [
  { to: 'election', kind: 'candidate', label: 'Jump to the next election' },
  { to: 'commit', kind: 'commit', label: 'Jump to the next commit' },
  { to: 'crash', kind: 'crash', label: 'Jump to the next crash or fault' },
  { to: 'violation', kind: 'violation', label: 'Jump to the next broken guarantee' },
] as const;

test('jumps to the next election, commit, crash and violation', async ({ playground }) => {
  const { page } = playground;
  await playground.open(EVENTFUL);
  for (const { to, kind, label } of JUMPS) {
    await test.step(to, async () => {
      await playground.command(label);
      await playground.atStep(momentAfter(EVENTFUL, ...(kind === 'crash' ? (['commit', kind] as const) : [kind])).step);
    });
  }
  const violation = await playground.step();
  await page.keyboard.press('Shift+ArrowLeft');
  await expect.poll(playground.step).toBeLessThan(violation);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await playground.atStep(violation + 2);
  await page.getByRole('alert').getByRole('button', { name: 'Show' }).click();
  await playground.atStep(violation);
  // The answer is in sight without scrolling.
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why.getByRole('heading', { name: /^Why is the guarantee .* broken\?$/ })).toBeInViewport();
  await expect(why.locator('.asked .why-broken')).toContainText('Broken guarantee');
  await expect(why.locator('.asked .why-broken')).toBeInViewport({ ratio: 0.9 });
});

test('a command in the past begins another future, and the old one stays', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(playground.step).toBeGreaterThan(ELECTED.step);
  const old = { step: await playground.step(), drawn: await playground.drawn() };
  await page.keyboard.press('Shift+ArrowLeft');
  await playground.atStep(ELECTED.step);
  await playground.command('crash n1');
  await playground.atStep(ELECTED.step + 1);
  await expect(playground.node('n1')).toHaveAttribute('data-role', 'crashed');
  await expect(page.getByRole('region', { name: 'Notices' })).toContainText('New branch started');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Notices' }), 'it goes when the user acts').toHaveText('');

  await test.step('by keyboard', async () => {
    await page.getByRole('button', { name: '1 other branch' }).focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name: /^Switch to branch: original run/ })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(playground.node('n1')).toHaveAttribute('data-role', 'leader');
    await expect(page.getByRole('button', { name: '1 other branch' })).toBeFocused();
    await page.keyboard.press('End');
    await playground.atStep(old.step);
    expect(await playground.drawn()).toEqual(old.drawn);
  });

  await test.step('by mouse', async () => {
    await page.getByRole('button', { name: '1 other branch' }).click();
    await page.getByRole('button', { name: /^Switch to branch: Crash n1/ }).click();
    await expect(playground.node('n1')).toHaveAttribute('data-role', 'crashed');
  });
});

test('other branches take no room from the stage, and their names can be read to the end', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&t=raft+1%0Aseed+7&at=40.313');
  const stage = page.getByRole('region', { name: 'The cluster' });
  await expect(stage).toBeVisible();
  const before = await stage.boundingBox();
  const long = 'partition n1, n2 | n3, n4, n5';
  for (const [i, line] of [long, 'crash n3', 'crash n4', 'crash n5'].entries()) {
    await playground.command(line);
    await playground.atStep(41 - i);
    for (let back = 1; back <= 2; back++) {
      await page.keyboard.press('ArrowLeft');
      await playground.atStep(41 - i - back);
    }
  }
  expect(await stage.boundingBox()).toEqual(before);
  await page.getByRole('button', { name: '3 other branches' }).click();
  const name = page.getByRole('button', { name: 'Switch to branch: Split n1 and n2 from n3, n4 and n5' });
  await expect(name).toBeInViewport({ ratio: 1 });
  expect(await name.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});

test('after a view has been opened by mouse, the arrows are for time', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=60.452');
  await playground.show('Clients');
  await page.keyboard.press('ArrowRight');
  await playground.atStep(61);
  await page.keyboard.press('Space');
  await expect(playground.transport('Pause')).toBeVisible();
});
