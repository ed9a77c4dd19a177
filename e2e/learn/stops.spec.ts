// Every stop of every lesson: the picture shows each server, client, entry, value and snapshot that the sentence names, all
// choices are in sight, and the layout is clean. A projector shows every server, entry and word of a decision that a phone shows.
// At 16:9, each question also gets its longest wrong answer.
// LESSONS=ID,ID chooses lessons (`test` for the chapters' tests), and E2E_PICTURES=FOLDER saves a picture of each stop.

import { byBreadth } from '../../scripts/suites.ts';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { CHAPTERS } from '../../src/content/lessons/lessons.ts';
import { chapterQuiz } from '../../src/content/lessons/quiz.ts';
import { lessonPausesOf } from '../../src/engine/tests/lessonPauses.fixture.ts';
import { snapshotEnd } from '../../src/model/raft/raft.ts';
import { serversOf, type World } from '../../src/model/world.ts';
import { lessonScenes } from '../../src/ui/lessons/scene.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { lookAtStop, partsInSight, type Wanted } from '../support/inSight.ts';
import { expectCleanLayout } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const { E2E_PICTURES: PICTURES, LESSONS } = process.env;
const isChosen = ({ id }: { id: string }) => LESSONS?.split(',').includes(id) ?? true;

/** How many lessons of each chapter the laptop and the projectors get. The phone gets all, because it has the least room. */
const LESSONS_ON_LARGE_SCREENS = LESSONS || PICTURES ? Infinity : byBreadth({ sample: 1, full: Infinity });

/** The sentences of a lesson's stops. */
const sentencesOf = (lesson: string) =>
  [...lesson.matchAll(/^(?:stop|question|goal) (.*?)(?: \{)?$/gm)].map(([, sentence = '']) => sentence);

/** What a sentence names. This doesn't use the page's own search for names, so that it notices what that one misses. */
function namedIn(sentence: string, lesson: string, world: World | undefined): Wanted[] {
  const all = (pattern: RegExp, text = sentence) => [...text.matchAll(pattern)];
  const made = (pattern: RegExp) => [...new Set(all(pattern, lesson).map(([, word]) => word))].join('|') || '(?!)';
  const keys = made(/\bcall \w+ (?:put|append|get|cas) (\w+)/g);
  const values = `\\d+|(?:${made(/\bcall \w+ (?:put|append) \w+ (\w+)/g)})+`;
  const entries = made(/^start \S+ (\w+)/gm);
  const hasSnapshot = world && serversOf(world).some(({ raft }) => snapshotEnd(raft) > 0);
  return [
    // "A client" can be any client, but "the client" is one of this run.
    ...all(/\bthe client\b/gi).map(([name]) => ({ name, pattern: '^c\\d+' })),
    ...(hasSnapshot ? all(/\bsnapshot\b/gi) : []).map(([name]) => ({
      name,
      pattern: 'snapshot',
      within: '.learn-logs',
    })),
    ...all(/\b[nscw]\d+\b/g).map(([name]) => ({ name, pattern: `(?<![a-z])${name}(?!\\d)` })),
    ...all(/\b(?:entry|entries|index) (\d+)(?: and (\d+))?(?: of (n\d+))?/gi).flatMap(([name, first, second, of]) =>
      [first, second ?? first].map((index) => ({
        name,
        pattern: '^(?!term |t\\d+$).+',
        within: `[data-entry$="${of ?? ''}@${index}"]`,
      })),
    ),
    ...all(new RegExp(`(?<![\\w’])(?!a (?!and|or|is|was))(${entries})\\b`, 'g')).map(([name]) => ({
      name: `entry ${name}`,
      pattern: `^${name}$`,
      within: '[data-entry]',
    })),
    // As data or as an entry, or on a client's card as a request or an answer.
    ...all(new RegExp(`\\b(${keys}) (?:=|is|is still|is now|was|to|from \\w+ to) (${values})\\b`, 'g')).map(
      ([name, key, value]) => ({ name, pattern: `(?<![a-z])(${key} ?= ?|put ${key} |got )${value}(?!\\w)` }),
    ),
    ...all(new RegExp(`\\b(?:add|append)(?:s|ed)? (${values})(?: to (${keys})\\b|[,.])`, 'g')).map(
      ([name, value, key = '\\w+']) => ({ name, pattern: `(${key} ?\\+= ?|append ${key} )${value}(?!\\w)` }),
    ),
  ];
}

/** Checks a stop of the open lesson on the screen of that name. */
type StopCheck = (stop: number, screen: string) => Promise<void>;

/** Takes the open lesson to a phone's size and to both projectors. It stays presented, at 16:9. */
async function lookAtProjectors(playground: Playground, id: string, text: string, check: StopCheck): Promise<void> {
  const { page } = playground;
  const scenes = lessonScenes(builtInScenario(text).script);
  const goTo = async (stop: number) => {
    await lookAtStop(page, stop, [], 0);
    await playground.frames(3);
  };
  const onPhone = new Map<number, string[]>();
  await page.setViewportSize(SCREENS.phone);
  for (const [i, { shown }] of scenes.entries()) {
    if (shown === 'servers') continue;
    await goTo(i + 1);
    onPhone.set(i + 1, await partsInSight(page));
  }
  await page.setViewportSize(SCREENS.projector);
  await playground.presentInWindow();
  await expect(page.locator('.lesson-list span')).toHaveCSS('font-size', '0px'); // the presentation's styles are loaded
  for (let stop = 1; stop <= scenes.length; stop++) await check(stop, 'projector');
  await page.setViewportSize(SCREENS.wideProjector);
  for (let stop = 1; stop <= scenes.length; stop++) {
    await check(stop, 'wide-projector');
    await expect.soft(page.locator('.lesson-forward'), `${id} ${stop}`).toBeInViewport({ ratio: 0.99, timeout: 5000 });
    const expected = onPhone.get(stop);
    if (!expected) continue;
    expect(expected).not.toEqual([]);
    const missing = async () => {
      const shown = await partsInSight(page);
      return expected.filter((one) => !shown.includes(one));
    };
    await expect.configure({ soft: true, timeout: 5000 }).poll(missing, `missing at ${id} ${stop}`).toEqual([]);
  }
}

/** Returns each question's stop, and its wrong choice that needs the most room. The longest of all comes last. */
function longestWrongAnswers(worlds: readonly World[]) {
  const answers = worlds.flatMap(({ director: { stop } }) => {
    if (stop?.action.do !== 'question' || stop.right === null) return [];
    const { text, choices } = stop.action;
    const lengthOf = (i: number) => `${choices[i]?.text}${choices[i]?.because}`.length;
    const [{ number }, shared] = [stop, text.length + lengthOf(stop.right)];
    return choices.flatMap((_, choice) =>
      choice === stop.right ? [] : { number, choice, length: shared + lengthOf(choice) },
    );
  });
  return answers
    .toSorted((a, b) => a.length - b.length)
    .filter((one, _, all) => one === all.findLast(({ number }) => number === one.number));
}

for (const chapter of CHAPTERS) {
  if (![...chapter.lessons, { id: 'test' }].some(isChosen)) continue;
  const tag = chapter.id === 'bugs' ? '@quick-phone' : '@phone';
  test(`the picture shows what each sentence names: ${chapter.id}`, { tag }, async ({ playground, isMobile }) => {
    const { page } = playground;
    // Each size gets another run of the chapter's test.
    const quizzes = chapter.hasNoQuiz ? [] : [chapterQuiz(chapter.id, isMobile ? 1 : 2)];
    const lessons = [
      ...chapter.lessons.map(({ id, text }) => ({ id, text, link: `p=${id}` })),
      ...quizzes.map((text) => ({ id: 'test', text, link: `t=${encodeURIComponent(text)}` })),
    ];
    if (PICTURES) await page.emulateMedia({ colorScheme: process.env.E2E_DARK ? 'dark' : 'light' });
    const faults: string[] = [];
    const device = isMobile ? 'phone' : 'laptop';
    for (const [place, { id, text, link }] of lessons.entries()) {
      if (!isChosen({ id }) || (!isMobile && place >= LESSONS_ON_LARGE_SCREENS)) continue;
      const sentences = sentencesOf(text).map((one) => (isMobile ? one.replace('Click', 'Tap') : one));
      const worlds = lessonPausesOf(builtInScenario(text)).map(({ world }) => world);
      const check = async (stop: number, screen: string, isAnswered = false): Promise<void> => {
        const sentence = sentences[stop - 1] ?? '';
        const world = worlds.find(({ director }) => director.stop?.number === stop);
        const wanted = isAnswered ? [] : namedIn(sentence, text, world);
        const { said, wrong } = await lookAtStop(page, stop, wanted, isMobile ? 12 : 14);
        expect(said.replace(/\s/g, ' ')).toBe(sentence);
        const name = `${id} ${`${stop}`.padStart(2, '0')}${isAnswered ? ' answered' : ''}`;
        faults.push(...new Set(wrong.map((fault) => `${name}, ${screen}, ${fault}`)));
        await expectCleanLayout(page, name);
        const file = `${screen}-${chapter.id}-${place}-${name.replaceAll(' ', '-')}.jpg`;
        if (PICTURES) await page.screenshot({ path: `${PICTURES}/${file}`, scale: 'css', quality: 85 });
      };
      await page.goto(`./#v=1&${link}&stop=1`);
      await expect(page.locator('[aria-current=step]')).toHaveAccessibleName(`Step 1 of ${sentences.length}`);
      await expect(page.locator('.lesson-text')).toHaveText(sentences[0] ?? '', { useInnerText: true });
      for (let stop = 1; stop <= sentences.length; stop++) await check(stop, device);
      if (id === 'test') continue;
      if (!isMobile) await lookAtProjectors(playground, id, text, check);
      const answers = longestWrongAnswers(worlds);
      for (const { number, choice } of isMobile ? answers.slice(-1) : answers) {
        await lookAtStop(page, number, [], 0);
        await page.locator('.lesson-choice').nth(choice).press('Enter');
        await expect(page.locator('.lesson-choice.wrong')).toBeVisible();
        await check(number, isMobile ? device : 'wide-projector', true);
      }
      if (isMobile) continue;
      await page.keyboard.press('Shift+F');
      await expect(page.locator('html')).not.toHaveAttribute('data-presenting');
      await page.setViewportSize(SCREENS.laptop);
      for (const { number } of answers.slice(-1)) await check(number, device, true);
    }
    expect(faults).toEqual([]);
  });
}

test('a name and its thing light up together, by mouse and finger @phone', async ({ playground, isMobile }) => {
  const { page } = playground;
  const lesson = `raft 1
nodes 3  noop off
timeout n1
await leader n1
cut n1 <> n3
start n1 b
await committed b on 2
about log of n1, n2
stop Entry b hasn’t reached n3.
about n3, c1
stop Look at n3, and its log.
`;
  await playground.open(`#v=1&t=${encodeURIComponent(lesson)}&stop=1`);
  const name = (text: string) => page.locator('.lesson-text').getByText(text, { exact: true });
  const lit = (where: string) => page.locator(`${where} [data-lit]`);
  const colourOf = (selector: string) => page.locator(selector).evaluate((it) => getComputedStyle(it).borderTopColor);
  await expect(name('b')).toHaveCSS('color', await colourOf('[data-entry="n1@1"] .entry-box'));
  await (isMobile ? name('b').tap() : name('b').hover());
  await expect(lit('.learn-logs')).toHaveText(['b', 'b']);
  await (isMobile ? page.touchscreen.tap(4, 60) : page.mouse.move(0, 0));
  await expect(lit('.learn')).toHaveCount(0);
  if (isMobile) return;
  await name('n3').hover();
  await expect(lit('.learn-logs')).toHaveText([/^n3/]);
  await page.locator('[data-entry="n2@1"]').hover();
  await expect(lit('.lesson-text')).toHaveText(['b']);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.stage')).toBeVisible();
  await playground.node('n3').hover();
  await expect(lit('.lesson-text')).toHaveText(['n3']);
});

test('a stop that is chosen while a link is on its way to another is the one that stays', async ({
  playground,
  page,
}) => {
  await playground.answersLate(200);
  await page.goto('./#v=1&p=log-and-commit&stop=11');
  const dot = page.getByRole('button', { name: /^Step 2 of/ });
  await dot.dispatchEvent('click');
  await page.waitForFunction(() => history.state !== null);
  await expect(dot).toHaveAttribute('aria-current', 'step');
});

test('logs that appear just before the window reports its new size fit that size', async ({ playground, page }) => {
  await page.addInitScript(() =>
    addEventListener('resize', (event) => 'isLate' in window && event.isTrusted && event.stopImmediatePropagation()),
  );
  await page.setViewportSize(SCREENS.projector);
  await playground.open('#v=1&p=lose-a-change&stop=5');
  await playground.presentInWindow();
  await expect(page.locator('.lesson-list span')).toHaveCSS('font-size', '0px');
  await expectCleanLayout(page, 'before');
  await expect(page.locator('.learn-logs')).toHaveCount(0);
  await page.evaluate(() => Object.assign(window, { isLate: true }));
  await page.setViewportSize(SCREENS.wideProjector);
  await lookAtStop(page, 1, [], 0);
  await expect(page.locator('.learn-logs table')).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event('resize')));
  await expectCleanLayout(page, 'after');
});
