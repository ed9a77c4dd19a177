// The engine's thread dies, falls silent or dies for good: the run is replayed to where it stood, by itself, or said to be over.
import { ELECTED } from '../support/engine.ts';
import { expect, type Playground, playgroundOn, prepareRoutes, test } from '../support/fixtures.ts';

/** The engine's thread is the page's first. The search starts a second one for the picture of an answer. */
function threadOf({ page }: Playground) {
  const [thread] = page.workers();
  if (!thread) throw new Error('the page has no thread');
  return thread;
}

/** The thread ends as it would for want of memory: by an error that nothing catches. */
async function kill(playground: Playground) {
  const thread = threadOf(playground);
  const closed = thread.waitForEvent('close');
  await thread.evaluate(() => {
    setTimeout(() => {
      throw new Error('out of memory');
    });
  });
  await closed;
}

const notices = ({ page }: Playground) => page.getByRole('region', { name: 'Notices' });

test('a thread that dies is replaced, and nothing is lost', async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${ELECTED.link}&tab=scenario`);
  await playground.command('crash n3');
  await playground.command('cut n1 > n2');
  await page.keyboard.press('ArrowRight');
  await playground.atStep(ELECTED.step + 3);
  const before = { drawn: await playground.drawn(), tick: await playground.tick() };
  const { fingerprint } = await playground.shared();

  await kill(playground);
  await expect(notices(playground)).toContainText('The engine was restarted');
  await expect(notices(playground)).toContainText('out of memory');
  await playground.atStep(ELECTED.step + 3);
  expect({ drawn: await playground.drawn(), tick: await playground.tick() }).toEqual(before);
  await playground.hasByHand('crash n3', 'cut n1 > n2');
  expect((await playground.shared()).fingerprint).toBe(fingerprint);

  await playground.node('n1').focus();
  await page.keyboard.press('ControlOrMeta+z');
  await playground.hasByHand('crash n3');
  await page.keyboard.press('ArrowRight');
  await expect.poll(playground.step).toBeGreaterThan(ELECTED.step + 1);
});

test('what is pressed while the run is taken up again is done to all of it', async ({ playground }) => {
  const { page } = playground;
  await playground.answersLate(250);
  await playground.open(`${ELECTED.link}&tab=scenario`);
  await playground.command('crash n3');
  await playground.hasByHand('crash n3');
  await page.keyboard.press('Home');
  await playground.atStep(0);
  await playground.command('timeout n2');
  await playground.hasByHand('timeout n2');
  await playground.command('crash n5');
  await playground.hasByHand('timeout n2', 'crash n5');

  await playground.node('n1').focus();
  await kill(playground);
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ArrowRight');
  await expect(notices(playground)).toContainText('The engine was restarted');
  await playground.hasByHand('timeout n2');
  await playground.atStep(2);
  await expect(page.getByRole('button', { name: /^Switch to branch: Crash n3/, includeHidden: true })).toBeAttached();
});

test('a thread that falls silent is replaced, and what was pressed meanwhile is not done twice', async ({
  playground,
}) => {
  const { page } = playground;
  await page.clock.install();
  await playground.open(ELECTED.link);
  // It is silent from the next request on.
  await threadOf(playground).evaluate(() => {
    globalThis.onmessage = () => {
      // oxlint-disable-next-line no-console -- A worker that hangs has no other way to tell the test.
      console.info('stuck');
      for (;;);
    };
  });
  const stuck = page.waitForEvent('console', (message) => message.text() === 'stuck');
  await page.keyboard.press('ArrowRight');
  await stuck;
  await page.clock.fastForward(10_000);
  await expect(notices(playground)).toContainText('it hasn’t answered for 10 seconds');
  await playground.atStep(ELECTED.step);
  await page.keyboard.press('ArrowRight');
  await playground.atStep(ELECTED.step + 1);
});

test('a part of the page that is gone, after an update, is missed in words', async ({ page }) => {
  const playground = playgroundOn(page);
  await prepareRoutes(page);
  await playground.open(ELECTED.link);
  await page.route('**/assets/*enu*.js', (route) => route.abort());
  await playground.node('n1').click({ button: 'right' });
  await expect(notices(playground)).toContainText('This part of the page can’t be loaded');
  await expect(notices(playground).getByRole('button', { name: 'Reload' })).toBeVisible();
});

test('a dialog that fails says so in sight, and leaves the keyboard to the page', async ({ page }) => {
  const playground = playgroundOn(page);
  await prepareRoutes(page);
  await playground.open(ELECTED.link);
  const notice = (title: string) => notices(playground).getByText(title);

  await test.step('it throws an error', async () => {
    await page.evaluate(() => {
      HTMLDialogElement.prototype.showModal = () => {
        throw new Error('broken');
      };
    });
    await page.getByRole('button', { name: 'Share this moment' }).click();
    await expect(notice('The dialog "share" couldn’t be shown')).toBeInViewport();
  });

  await test.step('its files are gone', async () => {
    await page.route('**/assets/Palette*', (route) => route.fulfill({ status: 404 }));
    await page.keyboard.press('ControlOrMeta+k');
    await expect(notice('This part of the page can’t be loaded')).toBeInViewport();
  });

  await page.keyboard.press('ArrowRight');
  await playground.atStep(ELECTED.step + 1);
});

test('a thread that always dies is given up, with the ways on', async ({ playground }) => {
  const { page } = playground;
  await prepareRoutes(page);
  await playground.open(ELECTED.link);
  // From now on no thread comes up: the file that it is made of is not there.
  await page.route('**/thread*.js', (route) => route.abort());
  await kill(playground);
  const explanation = page.getByRole('alert');
  await expect(explanation.getByRole('heading')).toHaveText('The engine can’t continue this run');
  await page.unroute('**/thread*.js');
  await explanation.getByRole('button', { name: 'Restart this scenario' }).click();
  await expect(playground.node('n1')).toBeVisible();
  await playground.atStep(0);
  await page.keyboard.press('ArrowRight');
  await playground.atStep(1);
});
