// Learn: the first visit, the first three lessons by keyboard, by finger and in a small frame, and what is kept of them.
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { LESSONS } from '../../src/content/lessons/lessons.ts';
import { stopsOf } from '../../src/model/scenario/director.ts';
import { expectStop, FIRST_STOPS, firstLessonAt, goalWith } from '../support/firstLesson.ts';
import { expect, test } from '../support/fixtures.ts';

/** The page, or a frame that shows it. */
type View = Page | FrameLocator;

/** Without the meanings of its terms, which are only shown when asked for. */
const inWords = { useInnerText: true };

const textOf = (view: View) => view.locator('.lesson-text');
const forwardOf = (view: View) => view.locator('.lesson-forward');

const labelOf = async (button: Locator) => (await button.innerText()).trim();

/** How a reader does things. */
interface Hand {
  readonly forward: () => Promise<void>;
  /** Presses a button or a server. */
  readonly press: (target: Locator) => Promise<void>;
  /** Chooses an item of the menu that is open. */
  readonly choose: (item: Locator) => Promise<void>;
}

/** What to do for the goals of the first three lessons: to which server, and the name of the menu item if it takes one. */
const DEEDS: readonly (readonly [said: RegExp, role: string, item?: string])[] = [
  [/the (leader|server) to crash it/, 'leader'],
  [/a follower to crash it/, 'follower'],
  [/to restart it|Bring the server back/, 'crashed'],
  [/let a follower’s time run out/, 'follower', 'Time out'],
];

/** The texts that a plain stop follows. */
const LEADS_ON = new Set(
  LESSONS.slice(0, 3)
    .map(({ text }) => stopsOf(builtInScenario(text).script))
    .flatMap((stops) => stops.filter((_, i) => stops[i + 1]?.do === 'stop').map(({ text }) => text)),
);

const FIRST_LESSONS = ['Raft in ten minutes', 'One server isn’t enough', 'How a leader is elected'];

/** Reads the first three lessons, answers all questions and reaches all goals. */
async function finishLessons(view: View, { forward, press, choose }: Hand): Promise<void> {
  const text = textOf(view);
  const button = forwardOf(view);
  for (const title of FIRST_LESSONS) {
    await expect(view.locator('.lesson-title')).toHaveText(title);
    for (;;) {
      await expect(text).toBeInViewport({ ratio: 0.99 });
      await expect(button).toBeInViewport({ ratio: 0.99 });
      const said = await text.innerText();
      const label = await labelOf(button);
      if (label === 'Next') break;
      if (label === 'Show the answer') {
        await press(view.getByRole('list', { name: 'Answers' }).getByRole('button').first());
        await expect(view.getByLabel('Right', { exact: true })).toHaveCount(1);
      } else if (label === 'Show me' || label === 'Hint') {
        const [, role, deed] = DEEDS.find(([words]) => words.test(said)) ?? [];
        await press(view.locator(role ? `[data-node][data-role="${role}"]` : '.lesson-action').first());
        if (deed) await choose(view.getByRole('menuitem', { name: deed, exact: true }));
        if (LEADS_ON.has(said.replace(/\s/g, ' ').replace(/\bTap\b/, 'Click'))) {
          await expect(text).not.toHaveText(said, inWords);
          await expect(view.locator('.lesson-kind')).toBeEmpty();
          continue;
        }
        await expect(view.getByText('Done!', { exact: true })).toBeInViewport();
      }
      if ((await labelOf(button)) === 'Next') break;
      await forward();
      await expect(text).not.toHaveText(said, inWords);
    }
    await forward();
    if (title === FIRST_LESSONS[0]) await press(view.getByRole('button', { name: 'Take the course' }));
  }
  await press(view.locator('.lesson-list'));
  await expect(view.getByRole('menu', { name: 'Lessons' }).getByLabel('Finished')).toHaveCount(FIRST_LESSONS.length);
}

test.describe('the first three lessons', () => {
  test.beforeEach(async ({ page }) => {
    test.slow(); // 40 stops
    await page.addInitScript(() => {
      localStorage.setItem('raft-playground.preferences', '{"speed":1}');
    });
  });

  test('by keyboard alone', async ({ playground }) => {
    const { page } = playground;
    await playground.open('');
    await finishLessons(page, {
      forward: () => page.keyboard.press('Space'),
      press: async (target) => {
        /** The key that leads from the focus towards the target; null: it has the focus. */
        const nextKey = () =>
          target.evaluate((element) => {
            const { activeElement: here } = document;
            if (here === element) return null;
            return here && here.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING
              ? 'Shift+Tab'
              : 'Tab';
          });
        let key = await nextKey();
        for (let tabs = 0; key !== null; tabs++) {
          if (tabs > 60) throw new Error(`The Tab key doesn’t lead to ${target}`);
          await page.keyboard.press(key);
          key = await nextKey();
        }
        await page.keyboard.press('Enter');
      },
      choose: async (item) => {
        const menu = page.getByRole('menu');
        const id = String(await item.getAttribute('id'));
        while ((await menu.getAttribute('aria-activedescendant')) !== id) await page.keyboard.press('ArrowDown');
        await page.keyboard.press('Enter');
      },
    });
  });

  test('by finger', { tag: '@phone-only' }, async ({ playground }) => {
    const { page } = playground;
    await playground.open('');
    await expect(textOf(page)).toContainText('Tap the leader to crash it.', inWords);
    const press = (target: Locator) => target.tap();
    await finishLessons(page, { forward: () => forwardOf(page).tap(), press, choose: press });
  });

  test('in a frame of 640x360', async ({ playground }) => {
    const { page } = playground;
    const body = '<!doctype html><iframe src="./" width="640" height="360"></iframe>';
    await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto('./course.html');
    const frame = page.frameLocator('iframe');
    await expect(frame.locator('#root [data-node]').first()).toBeVisible();
    await expect(frame.locator('#poster')).toHaveCount(0);
    const press = (target: Locator) => target.click();
    await finishLessons(frame, { forward: () => forwardOf(frame).click(), press, choose: press });
  });
});

test('at the first visit time runs and one click crashes the leader; Play is a click away, and the next visit goes there', {
  tag: '@quick',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await expect(textOf(page)).toContainText('Click the leader to crash it.', inWords);
  const start = await playground.tick();
  await playground.frames(20);
  expect(await playground.tick(), 'for readers who want no motion').toBe(start);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('about:blank');
  await playground.open('');
  await playground.pastTick(start + 20);
  await playground.node('n3').click({ force: true });
  await expect(page.locator('.lesson-hints')).toContainText('The leader is the square one', inWords);
  await playground.node('n1').click({ force: true });
  await expect(textOf(page)).toHaveText(String(FIRST_STOPS[1]?.text), inWords);
  await expect(playground.inRole('leader'), 'the sentence comes with the motion, not after it').toHaveCount(0);
  await page.getByRole('button', { name: 'Skip' }).click();
  await expect(playground.inRole('crashed')).toHaveCount(1);
  await expect(playground.inRole('leader')).toHaveCount(1);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
  await page.goto('about:blank');
  await playground.open('');
  await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
  await expect(textOf(page)).toHaveCount(0);
});

test('the first lesson has one row of dots, and ends with the reader’s own cluster in Play', {
  tag: '@phone-first',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(firstLessonAt(goalWith('crash any follower')));
  await expect(textOf(page)).toContainText('a follower to crash it', inWords);
  const rows = (dots: Element[]) => new Set(dots.map((dot) => dot.getBoundingClientRect().top)).size;
  expect(await page.locator('.lesson-dots li').evaluateAll(rows)).toBe(1);
  await playground.inRole('follower').last().click();
  await expectStop(page, goalWith('crash any follower') + 1);
  await page.locator('.lesson-dots button').last().click();
  await expect(textOf(page)).toContainText('consensus', inWords);
  const [tick, leader] = [await playground.tick(), await playground.inRole('leader').getAttribute('data-node')];
  await forwardOf(page).click();
  await page.getByRole('button', { name: 'Go on in Play' }).click();
  await expect(textOf(page)).toHaveCount(0);
  await expect.poll(playground.tick).toBe(tick);
  await expect(playground.inRole('leader')).toHaveAttribute('data-node', String(leader));
  await expect(playground.inRole('follower')).toHaveCount(4);
  expect((await playground.shared()).text).toMatch(/put x 7.*\nby hand\n.*crash.*partition.*heal.*restart/s);
});

test('a link names a lesson and a stop, each stop is spoken, and the next visit begins there', async ({
  playground,
}) => {
  const { page } = playground;
  const at = (number: number) =>
    expect(page.locator('[aria-current=step]')).toHaveAccessibleName(`Step ${number} of 10`);
  await playground.open('#v=1&p=choose-a-leader&stop=3');
  await at(3);
  const spoken = page.locator('.announcer > :last-child');
  await expect(spoken).toContainText('it starts an election', inWords);
  await page.keyboard.press('PageDown');
  await at(4);
  await expect(spoken).toContainText('votes from a majority', inWords);
  await page.keyboard.press('PageUp');
  await at(3);
  await expect(spoken).toContainText('it starts an election', inWords);
  const { link } = await playground.shared();
  expect(link).toMatch(/&p=choose-a-leader&stop=3\b/);
  await page.goto('about:blank');
  await playground.open('');
  await at(3);
});

test('between two stops, the text says what is so there, not what was said before', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=safe-reads&stop=1');
  await expect(textOf(page)).toContainText('Next, n1 is cut off', inWords);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.keyboard.press('ArrowRight');
  await playground.pastTick((await playground.tick()) + 20);
  await page.keyboard.press('.');
  await playground.standsStill();
  await expect(textOf(page)).toHaveText(/^(?!n1 leads, and has x = 1).*\bn\d\b.*\.$/, inWords);
  await page.keyboard.press('PageUp');
  await expect(textOf(page)).toContainText('Next, n1 is cut off', inWords);
});

test('a stop can be dragged back and forth, and keeps its text and answer', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  await playground.open('#v=1&p=one-server&stop=4');
  await page.getByRole('button', { name: 'It gets no answer' }).click();
  await expect(page.locator('.lesson-kind')).toHaveText('Right!');
  const [end, step] = [await playground.tick(), await playground.step()];
  const saved = () => page.evaluate(() => localStorage.getItem('raft-playground.lessons'));
  await expect.poll(saved).toContain('"stop":4');
  const slider = page.getByRole('slider', { name: 'Drag to see it again' });
  await (isMobile ? slider.tap() : slider.click());
  await expect.poll(playground.tick).toBeLessThan(end - 30);
  await slider.press('Home');
  await expect.poll(playground.tick).toBe(end - 100);
  await slider.press('ArrowRight');
  await expect.poll(playground.tick).toBe(end - 99);
  await expect(page.locator('.lesson-kind')).toHaveText('Right!');
  expect(await saved()).toContain('"stop":4');
  await slider.press('End');
  await playground.atStep(step);
  await slider.press('Home');
  await forwardOf(page).click();
  await expect(page.locator('[aria-current=step]')).toHaveAccessibleName(/^Step 5 /);
  // A click for the goal counts, wherever the picture is.
  await slider.press('Home');
  await expect.poll(playground.tick).toBe(end - 100);
  await playground.node('n1').click();
  await expectStop(page, 6);
});

test('a click for a goal counts while the picture still plays to it', async ({ playground }) => {
  const { page } = playground;
  const goal = goalWith('crash any follower');
  await playground.open(`${firstLessonAt(goal - 1)}&speed=0.001`);
  await expectStop(page, goal - 1);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await forwardOf(page).click();
  await expect(textOf(page)).toContainText('a follower to crash it', inWords);
  await expect(forwardOf(page)).toHaveText('Skip');
  await playground.inRole('follower').first().click({ force: true });
  await expect(playground.inRole('crashed')).toHaveCount(1);
  await expect(textOf(page)).toHaveText(String(FIRST_STOPS[goal]?.text), inWords);
});

test('the first Tab leads to the lesson’s action', async ({ playground }) => {
  const { page } = playground;
  for (const [link, action] of [
    ['', playground.inRole('leader')],
    ['#v=1&p=one-server&stop=2', forwardOf(page)],
    ['#v=1&p=one-server&stop=4', page.getByRole('button', { name: 'It gets 1' })],
  ] as const) {
    await page.goto('about:blank');
    await playground.open(link);
    await expect(action).toBeVisible();
    await playground.standsStill();
    await page.keyboard.press('Tab');
    await expect(action).toBeFocused();
  }
});

test('the menu shows all lessons at once', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.open('');
  await page.locator('.lesson-list').click();
  const menu = page.getByRole('menu', { name: 'Lessons' });
  await expect(menu).toBeInViewport({ ratio: 1 });
  expect(await menu.evaluate((it) => [it.scrollHeight - it.clientHeight, it.scrollWidth - it.clientWidth])).toEqual([
    0, 0,
  ]);
});

test('each area keeps its run', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=choose-a-leader&stop=3');
  await expect(textOf(page)).toContainText('it starts an election', inWords);
  const said = String(await textOf(page).textContent());
  await playground.area('Play');
  await expect(playground.node('n5')).toBeVisible();
  await playground.command('crash n4');
  await expect(playground.node('n4')).toHaveAttribute('data-role', 'crashed');
  const drawn = await playground.drawn();
  await playground.area('Learn');
  await expect(textOf(page)).toHaveText(said);
  await playground.openLabTests();
  await playground.area('Play');
  await expect(playground.node('n4')).toHaveAttribute('data-role', 'crashed');
  expect(await playground.drawn()).toEqual(drawn);
});

test('a reader who has done more than a task needs, and hasn’t solved it, is told so at once', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('#v=1&p=after-a-crash&stop=1');
  await expect(textOf(page)).toContainText('Crash the leader', inWords);
  for (const id of ['n4', 'n5']) await playground.choose(playground.node(id), /^Crash(?! and)/);
  await expect(page.locator('.lesson-note')).toContainText('The task isn’t done yet', { timeout: 3000 });
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(playground.inRole('crashed')).toHaveCount(0);
});

test('a test that isn’t passed has a score and no tick, and the last one leads to the ending', {
  tag: '@phone',
}, async ({ playground, isMobile }) => {
  const { page } = playground;
  await page.addInitScript(() => {
    localStorage.setItem('raft-playground.preferences', '{"speed":1}');
    localStorage.setItem('raft-playground.lessons', '{"finished":["terms"],"lesson":"quiz-clients","stop":2}');
    addEventListener('click', (click) => Reflect.set(window, 'lastClick', click), true);
  });
  await playground.open('');
  for (const label of ['Continue', 'Continue', 'Continue', 'Next']) {
    await page.getByRole('button', { name: 'Give up and see the answer' }).click();
    const forward = page.getByRole('button', { name: label });
    await (isMobile ? forward.tap() : forward.click());
  }
  await expect(textOf(page)).toHaveText('0 of 4 right');
  // The score's own Next is now under the pointer, and doesn't take the second half of a double click.
  // A real second tap would have to come within 300 ms.
  await page.getByRole('button', { name: 'Next' }).evaluate(
    (next, pointerType) => {
      const { clientX, clientY } = Reflect.get(window, 'lastClick');
      next.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 2, pointerType, clientX, clientY }));
    },
    isMobile ? 'touch' : 'mouse',
  );
  await playground.frames(10);
  await expect(textOf(page)).toHaveText('0 of 4 right', { timeout: 1000 });
  await expect(page.locator('.marks').getByRole('button')).toHaveText([/disk/, /twice/, /latest/, /grow/]);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByText(/You have 1 of \d+ ticks/)).toBeVisible();
  await page.getByRole('button', { name: /^Shards/ }).click();
  await expect(page.locator('.lesson-title')).toHaveText('Sharing the data');
});

test('breaking Raft earns a replay, which a friend can watch and then try', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=two-winners&stop=2&speed=0.2');
  for (const id of ['n2', 'n1']) await playground.choose(playground.node(id), /^Time out/);
  const reward = page.getByRole('region', { name: 'Replay' });
  await expect(reward).toContainText('You broke Raft in 2 moves');
  const link = String(await reward.getByRole('link', { name: 'Watch it' }).getAttribute('href'));
  await page.goto('about:blank');
  await playground.open(new URL(link).hash);
  await expect(page.getByText(/^Somebody got the task “Break Raft: make two leaders/)).toBeVisible();
  await page.getByRole('button', { name: 'Watch the replay' }).click();
  await expect(reward).toContainText('Make n2 time out');
  await expect(playground.inRole('leader')).toHaveCount(2);
  await reward.getByRole('button', { name: 'Try it yourself' }).click();
  await expect(forwardOf(page)).toHaveText('Hint');
  await expect(playground.inRole('leader')).toHaveCount(0);
});

test('a question keeps the word “click” on a touch screen', { tag: '@phone-only' }, async ({ playground, page }) => {
  const lesson = 'raft 1\nquestion Is event = click? {\nchoice Yes\ncorrect\nchoice No\n}\nreveal\nend';
  await playground.open(`#v=1&t=${encodeURIComponent(lesson)}&stop=1`);
  await expect(textOf(page)).toContainText('Is event = click?', inWords);
  await expect(page.locator('.announcer').first()).toContainText('Is event = click?');
});

test('the Lessons menu has a tick that was earned since it was last open', async ({ playground, page }) => {
  await playground.open('#v=1&p=terms');
  const open = () => page.getByRole('button', { name: /^Lessons/ }).click();
  const ticks = page.getByRole('menu', { name: 'Lessons' }).getByLabel('Finished');
  await open();
  await expect(page.getByRole('menu', { name: 'Lessons' })).toBeVisible();
  await expect(ticks).toHaveCount(0);
  await page.keyboard.press('Escape');
  await page.evaluate(() =>
    localStorage.setItem('raft-playground.lessons', '{"finished":["quiz-logs"],"lesson":"terms","stop":1}'),
  );
  await open();
  await expect(ticks).toHaveCount(1);
});
