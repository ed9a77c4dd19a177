// The answers fit a phone, a laptop and a projector. ANSWERS=ID,ID chooses rows, ANSWERS_LANG=zh the language, and
// ANSWER_SHOTS=FOLDER saves a picture of each stop.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import type { Question } from '../../src/content/questions/question.ts';
import { QUESTIONS } from '../../src/content/questions/questions.ts';
import { t } from '../../src/translations/translate.ts';
import { hasLogs, hasServers, sceneOfParts } from '../../src/ui/lessons/sceneSpec.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';
import { expectCleanLayout } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const { ANSWERS, ANSWERS_LANG = 'en', ANSWER_SHOTS } = process.env;
const ROWS = QUESTIONS.filter(({ id }) => ANSWERS?.split(',').includes(id) ?? true);
const ROWS_PER_TEST = 40;
const SIZES = ['phone', 'laptop', 'projector'] as const;
type Size = (typeof SIZES)[number];

/** Returns the selectors that match nothing, or something that the screen or a scrolling box cuts off. */
function offScreen(page: Page, selectors: readonly string[]): Promise<string[]> {
  return page.evaluate((all) => {
    const isSeen = (element: Element): boolean => {
      const { left, top, right, bottom, width } = element.getBoundingClientRect();
      const room = (element.closest('.lesson, .stage, .board') ?? document.body).getBoundingClientRect();
      const margins = [left - room.left, top - room.top, room.right - right, room.bottom - bottom];
      return width > 0 && Math.min(...margins, innerWidth - right, innerHeight - bottom) > -1;
    };
    return all.filter((selector) => {
      const found = [...document.querySelectorAll(selector)];
      return found.length === 0 || !found.every(isSeen);
    });
  }, selectors);
}

/** Opens an answer once, and takes it to each of the sizes. */
async function checkRow(playground: Playground, question: Question, sizes: readonly Size[]): Promise<void> {
  const { page } = playground;
  const { id, clip, chart } = question;
  await page.evaluate((hash) => location.assign(hash), `#v=1&q=${id}`);
  const loaded = `[data-question="${id}"] ${clip ? '.answer-picture' : '.answer-text'}`;
  await page.waitForFunction((selector) => document.querySelector(selector) !== null, loaded);
  if (chart)
    await page.locator(ANSWER_SHOTS ? '.chart[data-status=done]' : 'tbody tr:last-child .median button').waitFor();

  async function check(stop: number, parts: readonly string[]): Promise<void> {
    // The size that the window has comes first, which saves one resize.
    const isCurrent = (size: Size) => Number(SCREENS[size].width === page.viewportSize()?.width);
    for (const size of sizes.toSorted((a, b) => isCurrent(b) - isCurrent(a))) {
      if (!isCurrent(size)) {
        await page.setViewportSize(SCREENS[size]);
        await playground.frames(2);
      }
      await checkAt(size, stop, parts);
    }
  }
  async function checkAt(size: Size, stop: number, parts: readonly string[]): Promise<void> {
    const missing = () => offScreen(page, ['main h2', '.answer-text', ...parts]);
    await expect
      .configure({ soft: true })
      .poll(missing, {
        message: `${id}, stop ${stop}, ${size}`,
        intervals: [20],
        ...(ANSWER_SHOTS && { timeout: 2000 }),
      })
      .toEqual([]);
    await expectCleanLayout(page, `${id} ${stop}`);
    if (!ANSWER_SHOTS) return;
    await playground.frames(3);
    await page.screenshot({ path: `${ANSWER_SHOTS}/${id}-${stop}-${size}.png` });
  }
  if (!clip) return check(1, chart ? ['.chart-figure table'] : []);
  // With reduced motion, an answer opens at its last stop.
  for (const [i, { line, show }] of [...clip.stops.entries()].reverse()) {
    const scene = sceneOfParts(show, []);
    const named = t(line).match(/\b[nscw]\d+\b/g) ?? [];
    await check(i + 1, [
      `.answer-line[data-stop="${i + 1}"] p`,
      '.lesson-buttons :is(button, input)',
      ...(hasServers(scene) ? ['.ring'] : []),
      ...(hasLogs(scene) ? ['.board-server'] : []),
      ...(scene.figures ? ['.run-figures > svg'] : []),
      ...('bug' in clip.run ? ['.answer-bug'] : []),
      ...named.map((node) => `[data-node="${node}"]`),
    ]);
    if (i > 0) await page.keyboard.press('ArrowLeft');
  }
}

/**
 * Every answer is checked on the phone, which has the least room, and every answer with a picture on the laptop too. Otherwise, the
 * laptop and the projector each get a quarter of the answers. The sample takes only every fifth answer beyond the phone.
 */
function sizesOf(question: Question): readonly Size[] {
  if (ANSWERS || ANSWER_SHOTS) return SIZES;
  const index = QUESTIONS.indexOf(question);
  if (index % byBreadth({ sample: 5, full: 1 }) !== 0) return ['phone'];
  const turn = index % 4;
  if (question.clip || question.chart) return turn === 0 ? SIZES : ['phone', 'laptop'];
  return turn < 2 ? ['phone'] : ['phone', turn === 2 ? 'laptop' : 'projector'];
}

for (let first = 0; first < ROWS.length; first += ROWS_PER_TEST) {
  test(`the answers from row ${first + 1} on fit their screens`, async ({ playground }) => {
    await playground.open(`#v=1&p=terms&lang=${ANSWERS_LANG}`);
    for (const row of ROWS.slice(first, first + ROWS_PER_TEST)) await checkRow(playground, row, sizesOf(row));
  });
}
