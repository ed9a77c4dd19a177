// No picture or printed page of a lesson gives an answer away.
import { expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { countStops, lessonTasks } from '../../model/scenario/director.ts';
import { serversOf } from '../../model/world.ts';
import { FOR_STUDENTS_LINE } from '../../scenario/forStudents.ts';
import { print } from '../../scenario/print.ts';
import { decisionAt } from '../figures/decision.ts';
import { decisionLines, plain } from '../figures/decisionTexts.ts';
import { LECTURE } from '../lessons/lecture.fixture.ts';
import { printedStops } from '../lessons/printedStops.ts';
import { lessonSceneAt, lessonScenes } from '../lessons/scene.ts';
import { read, testSession } from '../session/page.fixture.ts';
import type { PageState } from '../store/store.ts';
import { visiblePart } from '../views/logs/visiblePart.ts';
import { ringVerdicts } from '../views/stage/verdicts/ringVerdicts.ts';

vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('cancelAnimationFrame', () => {});

async function statesOf(text: string): Promise<readonly PageState[]> {
  const { session, state } = testSession();
  return (await printedStops({ ...state(), scenario: read(text) }, session)) ?? [];
}

const stopOf = (state?: PageState) => state?.world?.director.stop;

/** The words on the cards of a stop's picture. */
function cardsAt(state?: PageState): readonly string[] {
  if (!state?.world) throw new Error('The lesson has no such stop');
  const { world, events } = state;
  const { shown, named, hides } = lessonSceneAt(lessonScenes(world.script), world, false);
  const nodes = named.flatMap((one) => (one.kind === 'node' ? [one.id] : []));
  const about = stopOf(state)?.about;
  const index = about?.kind === 'entry' ? about.index : null;
  const decision = decisionAt(world, events, { servers: serversOf(world), nodes, message: null, isRecording: false });
  const onLogs = decisionLines(visiblePart(decision, world, events, hides.includes('messages') ? index : undefined));
  const onRing = ringVerdicts(world, events, false).map(({ node, answer }) => `${node}: ${plain([answer])}`);
  return [...(shown === 'servers' ? [] : onLogs), ...(shown === 'logs' ? [] : onRing)];
}

const cardsAtStop = async (text: string, number: number): Promise<string> =>
  cardsAt((await statesOf(text)).find((state) => stopOf(state)?.number === number)).join();

it('hides the verdict before a question about a commit, or with `hide verdicts`', async () => {
  const plainQuestion = LECTURE.replace('if n1.commitIndex >= 2', '').replace('if n1.commitIndex < 2', 'correct');
  const hiding = print(read(plainQuestion.replace('now? {', 'now? {\nhide verdicts')));
  expect(await cardsAtStop(plainQuestion, 8)).toContain('Can’t commit');
  expect(await cardsAtStop(hiding, 8)).toBe('');
  expect(await cardsAtStop(LECTURE, 8)).toBe('');
});

it('shows the request for a vote to a server that can answer', async () => {
  expect(await cardsAtStop(LECTURE, 6)).toMatch(/n[34]/);
});

it.each(LESSONS)(
  '$id prints every stop and answer, but for students only up to the first task',
  LONG,
  async ({ text }) => {
    const { script } = read(text);
    const tasks = lessonTasks(script);
    expect(await statesOf(text)).toHaveLength(
      countStops(script) + tasks.filter(({ kind }) => kind === 'question').length,
    );
    const homework = await statesOf(`${text}\n${FOR_STUDENTS_LINE}`);
    expect(homework.map((state) => stopOf(state)?.right)).toEqual(
      Array(tasks[0]?.stop ?? countStops(script)).fill(null),
    );
  },
);

/** The cards that come again in an answer, but don't give it away. */
const REPEATED_CARDS: Readonly<Record<string, RegExp>> = {
  'split-votes': /No vote for/, // the answer shows another election
  'two-sides': /^n1: Can’t commit/, // the question is about the other leader
  'read-index': /^n1: Confirmed as leader/, // of an earlier read, while the question is about the log's length
  'log-repair': /^(AppendEntries from|nextIndex goes back)/, // what the leader did, while the questions are about the follower
};

it.each(LESSONS)('$id shows no verdict of an answer at the stop before its question', LONG, async ({ id, text }) => {
  const states = await statesOf(text);
  for (const [i, answer] of states.entries()) {
    const before = states[i - 2];
    if (!before || stopOf(answer)?.right === null) continue;
    const early = cardsAt(before).filter((card) => cardsAt(answer).includes(card) && !REPEATED_CARDS[id]?.test(card));
    expect(early, stopOf(answer)?.action.text).toEqual([]);
  }
});
