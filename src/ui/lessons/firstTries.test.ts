import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { buildQuiz } from '../../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../../content/lessons/quizParts.ts';
import { replayToStop } from '../../engine/trials/replayToStop.ts';
import { reportTrial } from '../../engine/trials/trial.ts';
import { LESSON, LESSON_TEXT } from '../../homework/homework.fixture.ts';
import { type LessonEngine, markAnswer, solutionMoves } from '../../homework/marks.ts';
import { decodeLink, encodeLink, textOfLink } from '../../links/link.ts';
import { lessonRevision, studentLink } from '../../links/studentLink.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { selectCountedTryNote, selectFirstAnswerVerdict, selectIsAnswerRight } from './countedTry.ts';
import { attemptAt, isHomework, questionResults, watchFirstTries } from './firstTries.ts';
import { selectIsSourceHidden } from './hiddenSource.ts';
import { selectHasGivenUpGoal } from './lessonHelp.ts';
import { quizUnderWay } from './quizUnderWay.ts';

let stored: Map<string, string>;

beforeEach(() => {
  stored = new Map();
  const getItem = (key: string) => stored.get(key) ?? null;
  vi.stubGlobal('localStorage', { getItem, setItem: (key: string, text: string) => stored.set(key, text) });
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

const engine: LessonEngine = {
  replayToStop: async (scenario, stop) => replayToStop(scenario, stop, undefined, () => true),
  trial: async (scenario) => reportTrial(scenario, undefined, () => true),
};

/** A new page with the same browser storage, as after a reload. */
async function page(text: string, stop: number, isPreview = false) {
  const { session, state } = testSession();
  watchFirstTries(session.store, engine);
  await session.load(read(text), { isPreview });
  await session.seekStop(stop);
  const help = (choice: number | null, hints = 0) =>
    session.store.setState({ lessonHelp: { stop: state().world?.director.stop?.number ?? 0, choice, hints } });
  return { session, state, help, tries: () => attemptAt(state()).tries };
}

it('keeps the first choice from the click on, also across a reload', async () => {
  (await page(LESSON_TEXT, 2)).help(1);
  const { session, state, help, tries } = await page(LESSON_TEXT, 2);
  expect(state().lessonHelp.choice).toBe(1);
  help(0);
  await session.jump(['answer'], true);
  expect([state().lessonHelp.choice, tries()]).toEqual([1, [{ stop: 2, choice: 2, right: 1, moves: [] }]]);
  expect(questionResults(state()).map(({ isRight }) => isRight)).toEqual([false, false]);
});

it('counts a question as skipped once its answer was shown', async () => {
  await (await page(LESSON_TEXT, 2)).session.jump(['answer'], true);
  const { help, tries } = await page(LESSON_TEXT, 2);
  help(0);
  expect(tries()).toEqual([{ stop: 2, moves: null, right: 1 }]);
});

it('keeps the moves that reach a goal', async () => {
  const { session, tries } = await page(LESSON_TEXT, 3);
  await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n3' }] });
  expect(tries()).toEqual([{ stop: 3, moves: [expect.stringMatching(/^@\d+\.\d+ crash n3$/)] }]);
});

it('gives no credit for a solution that the page has played', async () => {
  const jumped = await page(LESSON_TEXT, 4);
  await jumped.session.jump(['reached'], false);
  expect([jumped.state().world?.director.stop, jumped.tries()]).toMatchObject([{ number: 3, isReached: true }, []]);
  const { session, help, tries } = await page(LESSON_TEXT, 3);
  help(null, 1);
  await session.solve();
  await session.jump(['reached'], true);
  expect(tries()).toEqual([{ stop: 3, moves: null }]);
});

it('tells a try that was made from one that was given up, also after a reload', async () => {
  const question = await page(LESSON_TEXT, 2);
  const goal = await page(LESSON_TEXT, 3);
  expect([question.state().firstTry, goal.state().firstTry]).toEqual([null, null]);
  question.help(1);
  goal.help(null, 1);
  expect([question, goal].map(({ state }) => state().firstTry?.isGivenUp)).toEqual([false, true]);
  const reloaded = [await page(LESSON_TEXT, 2), await page(LESSON_TEXT, 3)];
  expect(reloaded.map(({ state }) => selectCountedTryNote(state()))).toEqual([
    'You answered “Two”. Your first answer counts.',
    'You gave this up, so you get no point for it.',
  ]);
});

it('judges the first answer, and says so after another', async () => {
  (await page(LESSON_TEXT, 2)).help(1);
  const { session, state, help } = await page(LESSON_TEXT, 2);
  help(0);
  await session.jump(['answer'], true);
  expect(selectFirstAnswerVerdict(state())).toBe('Your first answer was wrong.');
});

it('never calls a reached goal given up', async () => {
  await (await page(LESSON_TEXT, 3)).session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n3' }] });
  const { session, state, help } = await page(LESSON_TEXT, 3);
  expect(selectCountedTryNote(state())).toContain('already reached');
  help(null, 1);
  await session.solve();
  await session.jump(['reached'], true);
  expect(selectHasGivenUpGoal(state())).toBe(false);
});

it('says nothing of earlier tries in the editor’s preview', async () => {
  const { state, help } = await page(LESSON_TEXT, 2, true);
  help(0);
  expect(selectCountedTryNote(state())).toBe('');
});

it('gives the grader’s verdict on a question that depends on a goal, wherever the tab is closed', async () => {
  const solution = await solutionMoves(engine, LESSON);
  const visit = fc.record({
    victim: fc.constantFrom('n2', 'n3'),
    choice: fc.constantFrom(0, 1),
    closesAfter: fc.constantFrom('the goal', 'the choice', 'the answer'),
  });
  const property = fc.asyncProperty(fc.array(visit, { minLength: 2, maxLength: 3 }), async (visits) => {
    stored.clear();
    for (const [i, { victim, choice, closesAfter }] of visits.entries()) {
      const end = i === visits.length - 1 ? 'the answer' : closesAfter;
      const { session, state, help, tries } = await page(LESSON_TEXT, 3);
      await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: victim }] });
      if (end === 'the goal') continue;
      await session.jump(['question'], true);
      help(choice);
      if (end === 'the choice') continue;
      await session.jump(['answer'], true);
      const first = tries().find(({ stop }) => stop === 4)!;
      const { result } = await markAnswer(engine, LESSON, solution, 'question', { ...first, moves: first.moves! });
      await vi.waitFor(() => expect(selectIsAnswerRight(state())).not.toBeNull(), { interval: 5, timeout: 60_000 });
      const shown = [selectIsAnswerRight(state()), questionResults(state())[1]?.isRight];
      expect(shown).toEqual([result === 'right', result === 'right']);
      expect(selectCountedTryNote(state()).includes('In this run')).toBe(!first.moves![0]!.endsWith(victim));
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

it('doesn’t carry a choice into another lesson, and stores nothing of a preview', async () => {
  const { session, help, tries } = await page(LESSON_TEXT, 2, true);
  help(0);
  expect([tries().length, stored.size]).toEqual([1, 0]);
  await session.load(read(LESSON_TEXT));
  await session.seekStop(2);
  expect(tries()).toEqual([]);
});

it('leaves a stored attempt that it can’t read as it is', async () => {
  stored.set('raft-playground.attempts', '{"version":1,"items":[{"revision":7},null]}');
  (await page(LESSON_TEXT, 2)).help(0);
  expect(JSON.parse(stored.get('raft-playground.attempts') ?? '').items).toMatchObject([
    { revision: 7 },
    null,
    { id: null },
  ]);
});

it.each(QUIZ_EDITIONS)('a test of edition %i is under way from its first answer to its last', async (edition) => {
  const { text } = buildQuiz('logs', 7, edition);
  const { session, state, help } = await page(text, 1);
  const stops = [quizUnderWay('quiz-logs')];
  for (let question = 1; question <= 3; question++) {
    help(0);
    await session.jump(['answer'], true);
    stops.push(quizUnderWay('quiz-logs'));
    if (question < 3) await session.jump(['question'], true);
  }
  expect(stops).toEqual([null, { text, stop: 2 }, { text, stop: 3 }, null]);
  expect(selectIsSourceHidden(state())).toBe(true);
});

it.each([
  [null, LESSON],
  ['after-a-crash', read(LESSONS.find(({ id }) => id === 'after-a-crash')?.text ?? '')],
])(
  'a link for students to %s hides the text, also after moves and in the links made from it',
  async (preset, lesson) => {
    const first = testSession();
    await openLink(first.session, encodeLink(studentLink(lesson, preset)));
    await first.session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] });
    const { session, state } = testSession();
    await openLink(session, encodeLink(currentLink(first.state())));
    expect([selectIsSourceHidden(state()), isHomework(state()), state().preset]).toEqual([true, true, preset]);
    expect(attemptAt(state()).revision).toBe(lessonRevision(lesson));
    const again = decodeLink(encodeLink(studentLink(state().scenario, preset)));
    expect(again.ok && textOfLink(again.link).match(/for students/g)).toHaveLength(1);
  },
);

it('a link for students hides the text while its code isn’t allowed to run', async () => {
  const { session, state } = testSession();
  const lesson = read(LESSON_TEXT.replace('timeout n1', 'rule electionQuorum {\n  return 2;\n}\ntimeout n1'));
  await openLink(session, encodeLink(studentLink(lesson)));
  expect([state().dialog, selectIsSourceHidden(state())]).toEqual(['code', true]);
});
