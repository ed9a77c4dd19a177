// A user's run survives every way of leaving it. `JOURNEY_SEEDS=1..40 npx playwright test journeys` tries more ways.

import { byBreadth } from '../../scripts/suites.ts';
import { rand } from '../../src/engine/base/rand.ts';
import { expectStop, FIRST_STOPS, firstLessonAt } from '../support/firstLesson.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

const SEEDS = process.env.JOURNEY_SEEDS ?? byBreadth({ sample: '1', full: '1..4' });
const [FIRST = 1, LAST = FIRST] = SEEDS.split('..').map(Number);

const MOVES = 40;

/** What the user remembers of a run: its title, and the words that they wrote to the store. */
interface Run {
  readonly title: string;
  readonly words: readonly string[];
}

const NEW_CLUSTER: Run = { title: 'Your cluster', words: [] };

/** A user who keeps their own list of the browser's history, and checks the page against it. */
async function newUser(playground: Playground) {
  const { page } = playground;
  let entries: (Run | 'Learn' | 'Build' | 'Debug my Raft')[] = ['Learn'];
  let index = 0;
  let lastInPlay = NEW_CLUSTER;
  let names = 0;
  const isInPlay = () => typeof entries[index] === 'object';

  function push(entry: (typeof entries)[number]) {
    entries = [...entries.slice(0, ++index), entry];
  }

  async function paste(link: string, entry: (typeof entries)[number]) {
    await page.evaluate((hash) => location.assign(hash), link);
    push(entry);
  }

  async function check() {
    const entry = entries[index] ?? 'Learn';
    const area = page.getByRole('navigation', { name: 'Areas' }).locator('[aria-current=page]');
    await expect(area).toHaveText(typeof entry === 'string' ? entry : 'Play');
    if (entry === 'Learn') await expect(page).toHaveURL(/p=(crash-the-leader|choose-a-leader)/);
    if (typeof entry === 'string') return;
    lastInPlay = entry;
    await expect(playground.scenarioButton).toContainText(entry.title);
    await expect(async () => {
      await page.getByRole('tab', { name: 'Script' }).click();
      const script = playground.view('Script');
      // The editor draws only the lines near those in sight.
      await script
        .locator('.cm-scroller')
        .evaluate((box) => box.scrollTo(0, box.scrollHeight), null, { timeout: 2000 });
      expect((await script.locator('.cm-content').innerText()).match(/word\d+/g) ?? []).toEqual(entry.words);
    }).toPass({ timeout: 20_000 });
  }

  async function go(by: number) {
    if (entries[index + by] === undefined) return;
    index += by;
    await page.evaluate(async (count) => {
      // Each press follows before the page has opened the entry of the last one.
      for (let left = Math.abs(count); left > 0; left--) {
        history.go(Math.sign(count));
        await new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
      }
    }, by);
  }

  async function area(name: 'Learn' | 'Build' | 'Debug my Raft') {
    await playground.area(name);
    if (entries[index] !== name) push(name);
  }

  async function play() {
    await playground.area('Play');
    if (!isInPlay()) push(lastInPlay);
    await check();
  }

  async function choose(item: string, run: Run) {
    await play();
    const before = await page.evaluate(() => history.state.entry);
    await playground.scenarioButton.click();
    await page.getByRole('menu').getByText(item, { exact: true }).click();
    await expect.poll(() => page.evaluate(() => history.state.entry)).not.toBe(before);
    push(run);
  }

  const moves = {
    play,
    async write() {
      await play();
      const word = `word${++names}`;
      await playground.command(`call c1 put x ${word}`);
      entries[index] = { ...lastInPlay, words: [...lastInPlay.words, word] };
    },
    back: () => go(-1),
    forward: () => go(1),
    async backTwice() {
      // Play may or may not show a run that is only passed.
      if (typeof entries[index - 1] === 'string' || typeof entries[index - 2] === 'object') await go(-2);
    },
    async reload() {
      await page.reload();
      await expect(page.locator('#poster')).toHaveCount(0);
    },
    learn: () => area('Learn'),
    build: () => area('Build'),
    debug: () => area('Debug my Raft'),
    newCluster: () => choose('New cluster', NEW_CLUSTER),
    preset: () => choose('The leader in the minority', { title: 'The leader in the minority', words: [] }),
    pasteLesson: () => paste(`#v=1&p=choose-a-leader&stop=2&n=${++names}`, 'Learn'),
    pasteRun() {
      const title = `Run ${++names}`;
      return paste(`#v=1&t=${encodeURIComponent(`raft 1\ntitle ${title}\nclerks 2`)}`, { title, words: [] });
    },
    async backWhilePresenting() {
      if (!isInPlay()) return;
      await playground.presentInWindow();
      await expect(page.locator('html[data-presenting]')).toBeAttached();
      await go(-1);
      await playground.standsStill();
      await page.keyboard.press('Escape');
    },
  };

  await playground.open('');
  await page.waitForFunction(() => history.state !== null);
  await page.keyboard.press('Shift');
  return {
    moves: Object.keys(moves) as (keyof typeof moves)[],
    async make(...list: (keyof typeof moves)[]) {
      for (const name of list) await test.step(name, () => moves[name]().then(check));
    },
  };
}

test('Play has its run after Back, and Back has it after a new cluster', { tag: '@quick' }, async ({ playground }) => {
  await (await newUser(playground)).make('write', 'back', 'play', 'newCluster', 'back');
});

test('Play has its run after a pasted lesson, and after Back in a presentation', async ({ playground }) => {
  await (await newUser(playground)).make('write', 'pasteLesson', 'play', 'backWhilePresenting', 'play');
});

for (let seed = FIRST; seed <= LAST; seed++) {
  test(`Play shows the run that it showed last, after random moves (seed ${seed})`, async ({ playground }) => {
    const user = await newUser(playground);
    const choices = [...user.moves, 'write', 'write', 'back', 'back', 'play'] as const;
    for (let i = 0; i < MOVES; i++) await user.make(choices[rand(seed, 'move', i) % choices.length] ?? 'play');
    await user.make('play');
  });
}

test('a rewound run keeps its later actions, through a reload and another area', async ({ playground, page }) => {
  const text = 'raft 1\nnodes 3\nby hand\n@0 timeout n1\n@200 call c1 put x 1\n@400 crash n3\n@600 restart n3';
  await playground.open(`#v=1&at=150.0&t=${encodeURIComponent(text)}`);
  await playground.story.getByText('put x 1').first().click();
  await expect.poll(() => playground.tick()).toBeLessThan(400);
  await page.reload();
  await expect(playground.story).toContainText('restarted n3');
  await playground.area('Learn');
  await playground.area('Play');
  await expect(playground.story).toContainText('restarted n3');
  await page.keyboard.press('End');
  await playground.atStep(150);
});

test('a run that a lesson replaces is kept, and one that is only left isn’t', async ({ playground, page }) => {
  await playground.open(firstLessonAt(FIRST_STOPS.length));
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.command('call c1 put x early');
  await playground.area('Learn');
  await playground.area('Play');
  await expect(playground.story).toContainText('put x early');
  await playground.command('crash n2');
  await page.goBack();
  await expectStop(page, FIRST_STOPS.length);
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await page.getByRole('button', { name: 'Go on in Play' }).click();
  await expect(page.getByText('Your earlier run is kept')).toBeVisible();
  await playground.menu('Save or load your work');
  const versions = page.getByRole('region', { name: 'Other versions' });
  await versions.getByText('Your cluster', { exact: true }).click();
  await versions.getByRole('button', { name: 'Open this run' }).click();
  await expect(playground.story).toContainText('You crashed n2');
});

test('the next visit opens at the reader’s stop, after a look at Play', async ({ playground, page, context }) => {
  await playground.open('');
  await playground.node('n1').click();
  await expectStop(page, 2);
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await page.goBack();
  await expectStop(page, 2);
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain('"stop":3');
  const next = await context.newPage();
  await next.goto('./');
  await expectStop(next, 3);
  await next.close();
});

const SENDERS_RUN = `raft 1
nodes 3
by hand
@0 timeout n1
@200 crash n3
@300 note Why is n3 down?
`;

/** Replaces Play's run from another area. */
async function watchLabTest(playground: Playground) {
  await playground.openLabTests();
  await playground.page
    .getByRole('button', { name: /^Watch/ })
    .first()
    .click();
  await expect(playground.scenarioButton).toBeVisible();
}

const keptRuns = ({ page }: Playground) =>
  page.evaluate(() => JSON.parse(localStorage.getItem('raft-playground.copies') ?? '{"items":[]}').items.length);

for (const [moment, at] of [
  ['after the actions', '40.300'],
  ['before them', '0.0'],
])
  test(`a received run stays the sender’s until the reader changes it (${moment})`, async ({ playground, page }) => {
    const link = `#v=1&at=${at}&t=${encodeURIComponent(SENDERS_RUN)}`;
    await page.goto(`./${link}`);
    await playground.play();
    await expect(playground.story).toContainText('The sender crashed n3');
    await page.reload();
    await expect(playground.story).toContainText('The sender crashed n3');
    await watchLabTest(playground);
    expect(await keptRuns(playground)).toBe(0);

    await page.evaluate((hash) => location.assign(hash), link);
    // Opening a link closes dialogs. The page marks its history entry when it's done.
    await expect(playground.scenarioButton).toContainText('Untitled');
    await page.waitForFunction(() => history.state !== null);
    await expect(playground.node('n4')).toHaveCount(0);
    await playground.command('pause n2');
    await expect(playground.story).toContainText('You paused');
    await watchLabTest(playground);
    await expect.poll(() => keptRuns(playground)).toBe(1);
  });

test('a link is the sender’s even if an earlier release has kept its run', async ({ playground, page }) => {
  const text = `v=1&at=40.300&t=${encodeURIComponent(SENDERS_RUN)}`;
  const copies = JSON.stringify({ version: 1, items: [{ of: 'replaced-run', text }] });
  await page.addInitScript((value) => localStorage.setItem('raft-playground.copies', value), copies);
  await page.goto(`./#${text}`);
  await expect(playground.story).toContainText('The sender crashed n3');
});

test('Back and Forward keep no copy of a run that the next one continues', async ({ playground, page }) => {
  const user = await newUser(playground);
  await user.make('write', 'learn', 'write', 'back', 'back', 'forward', 'forward');
  await playground.menu('Save or load your work');
  await expect(page.getByRole('region', { name: 'Other versions' }).locator('details')).toHaveCount(1);
});

test('going to the address of a playing run keeps the run, but a new tab starts afresh', async ({
  playground,
  page,
  context,
}) => {
  await playground.open('');
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.command('crash n2');
  await playground.play();
  await expect(page).not.toHaveURL(/#/);
  const address = page.url();
  await page.goto(address);
  await expect(playground.story).toContainText('You crashed');
  const next = await context.newPage();
  await next.goto(address);
  await expect(next.getByRole('region', { name: 'The story', exact: true })).toContainText('Each action');
  await expect(next.getByText('You crashed')).toHaveCount(0);
  await next.close();
  await page.goBack();
  await expect(page.locator('.lesson-text')).toBeVisible();
});

/** Makes the tab's history so long that a further entry doesn't change its length. Chromium keeps 50 entries. */
async function fillHistory({ page }: Playground): Promise<void> {
  for (let i = 0; i < 50; i++) await page.goto(`about:blank#${i}`);
}

test('a link that is opened again shows its moment, also when the tab’s history is full', async ({
  playground,
  page,
}) => {
  const link = '#v=1&p=figure-8&at=145.660';
  // The address stays as it is, as for a user who leaves before its next update.
  await page.addInitScript(() => {
    const replace = history.replaceState.bind(history);
    history.replaceState = (state, unused) => replace(state, unused);
  });
  await fillHistory(playground);
  await playground.open(link);
  await page.waitForFunction(() => history.state !== null);
  await playground.showDetails();
  await playground.transport('One step back').click();
  await playground.atStep(144);
  await page.goto('about:blank');
  await playground.open(link);
  await playground.atStep(145);
});

/** Crashes a server in Play, and waits until the address links to that run. */
async function startOwnPausedRun(playground: Playground): Promise<void> {
  await playground.open('');
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('Your cluster');
  await playground.command('crash n2');
  await expect(playground.story).toContainText('You crashed');
  await playground.standsStill();
  await expect(playground.page).toHaveURL(/&[st]=/);
}

test('a paused run stays the user’s own if going to its address loads the page anew', async ({ playground, page }) => {
  await fillHistory(playground);
  await startOwnPausedRun(playground);
  await page.evaluate(() => dispatchEvent(new Event('blur')));
  const [address, step] = [page.url(), await playground.step()];
  // WebKit loads the same URL anew, even with a fragment. With a full history, this detour looks the same to the page.
  const loadAnew = async () => {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(playground.story).toContainText('You crashed');
    await playground.atStep(step);
  };
  // Dropping the timer of `UPDATE_INTERVAL_MS` keeps the page from updating its address, as if the user left at once.
  await page.addInitScript(() => {
    const start = setTimeout;
    Object.assign(window, { setTimeout: (run: () => void, ms: number) => (ms === 400 ? 0 : start(run, ms)) });
  });
  await loadAnew();
  await playground.standsStill();
  await loadAnew();
});

test('going to the address of a paused run leaves it the user’s own', async ({ playground, page }) => {
  await startOwnPausedRun(playground);
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        // The focus leaves for the address bar first.
        dispatchEvent(new Event('blur'));
        addEventListener('popstate', resolve);
        location.replace(location.href);
      }),
  );
  await expect.poll(() => page.evaluate(() => history.state?.entry)).toBe(1);
  await expect(playground.story).toContainText('You crashed');
});

for (const [mistake, link, text] of [
  ['an error', '#v=1&p=figure-9', 'This link can’t be opened'],
  [
    'a question about code',
    `#v=1&t=${encodeURIComponent('raft 1\nrule adoptTerm {\n  return false;\n}')}`,
    'return false',
  ],
] as const)
  test(`the address from before ${mistake} opens again`, async ({ playground, page }) => {
    await playground.open('#v=1&p=figure-8&at=145.660');
    await expect(page).toHaveURL(/&e=/);
    await playground.standsStill();
    await page.evaluate(() => dispatchEvent(new Event('blur')));
    const address = page.url();
    await page.evaluate((hash) => location.assign(hash), link);
    await expect(page.getByText(text).first()).toBeVisible();
    await page.goto(address);
    await expect(page.getByText(text)).toHaveCount(0);
    await playground.atStep(145);
  });

test('an action in place of an undone one of the sender is the reader’s', async ({ playground, page }) => {
  await playground.open(`#v=1&at=40.300&t=${encodeURIComponent(SENDERS_RUN.replace(/@300.*/, ''))}`);
  await expect(playground.story).toContainText('The sender crashed n3');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(playground.story).not.toContainText('The sender crashed n3');
  await playground.command('crash n2');
  await expect(playground.story).toContainText('You crashed n2');
  await expect(playground.story).toContainText('The sender made n1');
});
