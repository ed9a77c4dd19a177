import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { buildQuiz } from '../../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../../content/lessons/quizParts.ts';
import { replayToStop } from '../../engine/trials/replayToStop.ts';
import { reportTrial } from '../../engine/trials/trial.ts';
import { COMMENTED_TEXT, LESSON, LESSON_TEXT } from '../../homework/homework.fixture.ts';
import { findRightChoice, type LessonEngine, markAnswer, solutionMoves } from '../../homework/marks.ts';
import { decodeLink, encodeLink, textOfLink } from '../../links/link.ts';
import { migrateLesson } from '../../links/migration.ts';
import { lessonRevision, studentLink, textRevision } from '../../links/studentLink.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import { lessonTexts } from '../announcer/lessonTexts.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { saveAttempt } from '../store/saved/attempts.ts';
import { readLessonProgress } from '../store/saved/progress.ts';
import { STORAGE_KEYS, writeStorage } from '../store/saved/storage.ts';
import { importAttempts } from '../store/saved/workFile.ts';
import { showArea } from '../store/view.ts';
import { selectCountedTryNote, selectFirstAnswerVerdict, selectIsAnswerRight } from './countedTry.ts';
import { attemptAt, isHomework, questionResults, watchFirstTries } from './firstTries.ts';
import { selectIsSourceHidden } from './hiddenSource.ts';
import { selectHasGivenUpGoal } from './lessonHelp.ts';
import { storedQuiz } from './storedQuiz.ts';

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

const eventually = (check: () => void): Promise<void> => vi.waitFor(check, { interval: 5, timeout: 20_000 });

/** The first answer has an animation, whose last millisecond is the goal's first. */
const ANIMATED_TEXT = LESSON_TEXT.replace('reveal', 'wait 100\nreveal');

/** A new page with the same browser storage, as after a reload. */
async function page(text: string, stop: number, isPreview = false, grader = engine) {
  const { session, state } = testSession();
  showArea('learn', session.store);
  watchFirstTries(session.store, grader);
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
  expect([state().lessonHelp.choice, tries()]).toEqual([
    1,
    [{ stop: 2, choice: 2, right: 1, moves: [], engine: ENGINE_VERSION }],
  ]);
  expect(questionResults(state()).map(({ isRight }) => isRight)).toEqual([false, false]);
});

it('counts a question as skipped once its answer was shown', async () => {
  await (await page(LESSON_TEXT, 2)).session.jump(['answer'], true);
  const { help, tries } = await page(LESSON_TEXT, 2);
  help(0);
  expect(tries()).toEqual([{ stop: 2, moves: null, right: 1, engine: ENGINE_VERSION }]);
});

it('keeps the moves that reach a goal', async () => {
  const { session, tries } = await page(LESSON_TEXT, 3);
  await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n3' }] });
  expect(tries()).toEqual([
    { stop: 3, moves: [expect.stringMatching(/^@\d+\.\d+ crash n3$/)], engine: ENGINE_VERSION },
  ]);
});

it('gives no credit for a solution that the page has played', async () => {
  const jumped = await page(LESSON_TEXT, 4);
  await jumped.session.jump(['reached'], false);
  expect([jumped.state().world?.director.stop, jumped.tries()]).toMatchObject([{ number: 3, isReached: true }, []]);
  const { session, help, tries } = await page(LESSON_TEXT, 3);
  help(null, 1);
  await session.solve();
  await session.jump(['reached'], true);
  expect(tries()).toEqual([{ stop: 3, moves: null, engine: ENGINE_VERSION }]);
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

it('gives the grader’s verdicts and score, however an answer is left and wherever the tab is closed', async () => {
  const lesson = read(ANIMATED_TEXT);
  const solution = await solutionMoves(engine, lesson);
  const visit = fc.record({
    earlyChoice: fc.constantFrom(0, 1),
    leavesBy: fc.constantFrom('the answer', 'a dot', 'Back', 'a reload', 'another lesson'),
    victim: fc.constantFrom('n2', 'n3'),
    choice: fc.constantFrom(0, 1),
    closesAfter: fc.constantFrom('the goal', 'the choice', 'the answer'),
  });
  const property = fc.property(fc.array(visit, { minLength: 2, maxLength: 3 }), async (visits) => {
    stored.clear();
    for (const [i, { earlyChoice, leavesBy, victim, choice, closesAfter }] of visits.entries()) {
      const end = i === visits.length - 1 ? 'the answer' : closesAfter;
      const opened = await page(ANIMATED_TEXT, 2);
      opened.help(earlyChoice);
      const { session, state, help, tries } = leavesBy === 'a reload' ? await page(ANIMATED_TEXT, 1) : opened;
      const scores: (boolean | null)[][] = [];
      const notes: string[] = [];
      if (leavesBy === 'the answer') await session.jump(['answer'], true);
      if (leavesBy === 'Back') await session.seekStop(1);
      if (leavesBy === 'another lesson') await session.load(LESSON).then(() => session.load(read(ANIMATED_TEXT)));
      await session.seekStop(3);
      await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: victim }] });
      if (end === 'the goal') continue;
      await session.jump(['question'], true);
      help(choice);
      if (end === 'the choice') continue;
      session.store.subscribe(() => {
        scores.push(questionResults(state()).map(({ isRight }) => isRight));
        notes.push(selectCountedTryNote(state()));
      });
      await session.jump(['answer'], true);
      const answers = [2, 4].map((number) => tries().find(({ stop }) => stop === number)!);
      const marks = await Promise.all(
        answers.map((first) => markAnswer(engine, lesson, solution, 'question', { ...first, moves: first.moves! })),
      );
      const graded = marks.map(({ result }) => result === 'right');
      await eventually(() => expect([...scores.at(-1)!, selectIsAnswerRight(state())]).not.toContain(null));
      expect([scores.at(-1), selectIsAnswerRight(state())]).toEqual([graded, graded[1]]);
      // On the way, a verdict may be missing, but it's never another one.
      for (const score of scores) expect(score.map((isRight, task) => isRight ?? graded[task])).toEqual(graded);
      const isOtherRun = !answers[1]!.moves![0]!.endsWith(victim);
      for (const said of [notes.join(), notes.at(-1)!]) expect(said.includes('In this run')).toBe(isOtherRun);
    }
  });
  await fc.assert(property, { numRuns: 25 });
});

it('repeats an answer only when the reader comes back to its question', async () => {
  const { session, state, help } = await page(ANIMATED_TEXT, 2);
  const { step, now } = state().world!;
  help(0);
  expect(selectCountedTryNote(state())).toBe('');
  await session.seek({ tick: now + 90 });
  expect(selectCountedTryNote(state())).toBe('');
  await session.seek({ step });
  expect(selectCountedTryNote(state())).toContain('You answered “One”.');
});

it('says why a second pick during the animation is refused', async () => {
  const { state, help } = await page(ANIMATED_TEXT, 2);
  help(0);
  help(1);
  expect(selectCountedTryNote(state())).toBe('You answered “One”. Your first answer counts.');
});

it('needs no grader for an answer whose branch has the moves of a later goal', async () => {
  const { session, state, help } = await page(ANIMATED_TEXT, 4, false, { ...engine, trial: async () => 'No worker.' });
  await session.seekStop(2);
  help(0);
  await session.jump(['answer'], true);
  expect([selectIsAnswerRight(state()), selectCountedTryNote(state())]).toEqual([true, '']);
});

it('announces no answer until the stored tries have been read', async () => {
  (await page(LESSON_TEXT, 2)).help(0);
  const { session, state } = testSession();
  await session.load(LESSON, { cursor: { stop: 2 } });
  await session.jump(['answer'], true);
  const said = (): string => lessonTexts(state(), state().world!).join('');
  expect(said()).toBe('');
  watchFirstTries(session.store, engine);
  expect(said()).toMatch(/^Right!/);
});

it('gives no verdict while the grader is slow or has failed, and asks again later', async () => {
  const earlier = await page(LESSON_TEXT, 3);
  await earlier.session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n3' }] });
  await earlier.session.jump(['question'], true);
  earlier.help(0);
  let fail = (_message: string): void => {};
  const reply = new Promise<string>((resolve) => {
    fail = resolve;
  });
  const trial = vi.fn(engine.trial).mockReturnValueOnce(reply);
  const { session, state } = await page(LESSON_TEXT, 4, false, { ...engine, trial });
  const shown = () => [
    selectIsAnswerRight(state()),
    questionResults(state())[1]?.isRight,
    selectCountedTryNote(state()),
  ];
  await session.jump(['answer'], true);
  expect(shown()).toEqual([null, null, '']);
  fail('No worker.');
  await eventually(() => expect(shown()).toEqual([null, null, expect.stringContaining('couldn’t be checked')]));
  await session.seekStop(4);
  await session.jump(['answer'], true);
  await eventually(() => expect(shown()).toEqual([true, true, expect.stringContaining('In this run')]));
});

it('scores an answer that was left in the editor’s preview', async () => {
  const { session, state, help } = await page(ANIMATED_TEXT, 2, true);
  help(0);
  await session.seekStop(3);
  await eventually(() => expect(questionResults(state())[0]?.isRight).not.toBeNull());
  expect([questionResults(state())[0]?.isRight, stored.size]).toEqual([true, 0]);
});

it('ticks a test whose verdicts come after the reader has opened another lesson', async () => {
  const { text } = buildQuiz('logs', 7, QUIZ_EDITIONS[0]!);
  let release = (): void => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  const trial: LessonEngine['trial'] = (...request) => held.then(() => engine.trial(...request));
  const { session, help } = await page(text, 1, false, { ...engine, trial });
  for (const stop of [1, 2, 3]) {
    await session.seekStop(stop);
    help((await findRightChoice(engine, read(text), [], { stop, moves: [] }))! - 1);
  }
  await session.jump(['answer'], true);
  await session.load(LESSON);
  expect(readLessonProgress().finished).toEqual([]);
  release();
  await eventually(() => expect(readLessonProgress().finished).toEqual(['quiz-logs']));
});

it('doesn’t carry a choice into another lesson, and stores nothing of a preview', async () => {
  const { session, help, tries } = await page(LESSON_TEXT, 2, true);
  help(0);
  expect([tries().length, stored.size]).toEqual([1, 0]);
  await session.load(read(LESSON_TEXT));
  await session.seekStop(2);
  expect(tries()).toEqual([]);
});

it('counts an earlier release’s tries in the link without comments, and no loaded file replaces a try', async () => {
  const answer = (stop: number, choice: number) => ({ stop, choice, right: 1, moves: [] });
  const old = { revision: textRevision(COMMENTED_TEXT), id: null, seed: 1 };
  const today = { ...old, revision: lessonRevision(LESSON) };
  const { tries } = await page(studentLink(read(COMMENTED_TEXT)).text, 1);
  for (const [here, loaded] of [
    [old, today],
    [today, old],
  ] as const) {
    stored.clear();
    saveAttempt({ ...here, tries: [answer(2, 2)] });
    expect(tries()).toMatchObject([answer(2, 2)]);
    importAttempts([{ ...loaded, tries: [answer(2, 1), answer(4, 1)] }]);
    expect(tries()).toMatchObject([answer(2, 2), answer(4, 1)]);
  }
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
  writeStorage(STORAGE_KEYS.begunQuiz(lessonRevision(read(text))), '1');
  const { session, state, help } = await page(text, 1);
  const stops = [storedQuiz('quiz-logs')];
  for (let question = 1; question <= 3; question++) {
    help(0);
    await session.jump(['answer'], true);
    stops.push(storedQuiz('quiz-logs'));
    if (question < 3) await session.jump(['question'], true);
  }
  expect(stops).toEqual([null, { text, stop: 2 }, { text, stop: 3 }, { text, stop: null }]);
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

it('counts a try only in the run that it was made in, although both have one revision', async () => {
  const text = `raft 1
timeout n1
await leader n1
partition n1, n2
question Is there a new leader? {
  choice Yes
    if leader != n1
    because Three servers are a majority.
  choice No
    if leader n1
    because Nobody reaches a majority.
}
wait 2000
reveal
`;
  const choices = async (lesson: string) => (await page(lesson, 1)).tries().map(({ choice }) => choice);
  saveAttempt({
    revision: textRevision(text),
    id: null,
    seed: 1,
    tries: [{ stop: 1, choice: 2, right: 2, moves: [] }],
  });
  expect([await choices(text), await choices(migrateLesson(text))]).toEqual([[], [2]]);
  (await page(text, 1)).help(0);
  expect([await choices(text), await choices(migrateLesson(text))]).toEqual([[1], [2]]);

  // Release 2.0.0 stored a time, but no engine.
  saveAttempt({ revision: textRevision(text), id: null, seed: 1, time: 1, tries: [{ stop: 1, choice: 1, moves: [] }] });
  expect([await choices(text), await choices(migrateLesson(text))]).toEqual([[1], []]);

  importAttempts([{ revision: textRevision(text), id: null, seed: 1, tries: [{ stop: 1, choice: 2, moves: [] }] }]);
  expect([await choices(text), await choices(migrateLesson(text))]).toEqual([[1], [2]]);
});

it.each([
  [9, ENGINE_VERSION],
  [ENGINE_VERSION, 9],
])('in a lesson with one run, a try of engine %i here counts, and not a file’s of engine %i', async (here, loaded) => {
  const { state, tries } = await page(LESSON_TEXT, 2);
  const record = (engine: number, choice: number) => ({
    ...attemptAt(state()),
    tries: [{ stop: 2, choice, moves: [], engine }],
  });
  saveAttempt(record(here, 1));
  importAttempts([record(loaded, 2)]);
  expect(tries()).toMatchObject([{ choice: 1 }]);
});
