import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { QUIZ_CHAPTERS, quizId } from '../../content/lessons/lessons.ts';
import { buildQuiz } from '../../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../../content/lessons/quizParts.ts';
import { lessonRevision } from '../../links/studentLink.ts';
import { countStops, lessonTasks } from '../../model/scenario/director.ts';
import { withLectureMark } from '../../scenario/forStudents.ts';
import { session } from '../app/pageSession.ts';
import { read } from '../session/page.fixture.ts';
import { readAttempts, saveAttempt } from '../store/saved/attempts.ts';
import { saveLessonProgress } from '../store/saved/progress.ts';
import { pageStore } from '../store/store.ts';
import { watchFirstTries } from './firstTries.ts';
import { lessonState } from './lesson.ts';
import { lessonAttemptOf } from './lessonAttempt.ts';
import { answerQuestion, goBack, goForward, showLessonStop } from './lessonControl.ts';
import { openLesson, openQuiz, resumeLesson, retakeQuiz, tryQuizAgain } from './openLesson.ts';
import { watchPresentedQuiz } from './presentedQuiz.ts';
import { finishedQuiz } from './storedQuiz.ts';

vi.mock('../app/pageSession.ts', async () => {
  const { testSession } = await import('../session/page.fixture.ts');
  const { pageStore: store } = await import('../store/store.ts');
  return { session: testSession({ store }).session, mayAutoplay: () => false };
});

const stored = new Map<string, string>();
const getItem = (key: string) => stored.get(key) ?? null;
vi.stubGlobal('localStorage', { getItem, setItem: (key: string, text: string) => stored.set(key, text) });
vi.stubGlobal('matchMedia', () => ({ matches: false }));
vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});
watchFirstTries(pageStore, { replayToStop: vi.fn(), trial: async () => 'No worker.' });
watchPresentedQuiz();

/** The open test would record its tries again if only the storage were emptied. */
async function reset() {
  await session.load(read('raft 1\n'));
  stored.clear();
}

beforeEach(reset);
afterEach(() => pageStore.setState({ screen: { kind: 'lesson' } }));

/** Seeds of new attempts are below this. */
const SEED = 2_000_000;

/** Stores an attempt with answers to the questions from `from` to `to`, as release 1.2.8 did. */
function store(chapter: string, seed: number, from: number, to: number, edition = QUIZ_EDITIONS.at(-1)) {
  const scenario = read(buildQuiz(chapter, seed, edition).text);
  const tasks = lessonTasks(scenario.script).slice(from - 1, to);
  const tries = tasks.map(({ stop }) => ({ stop, choice: 1, right: 1, moves: [] }));
  saveAttempt({ revision: lessonRevision(scenario), id: `quiz-${chapter}`, seed, tries });
  return scenario;
}

function shown() {
  const { scenario, world } = pageStore.getState();
  const { isOver, stop } = lessonState(world!, countStops(scenario.script));
  const { seed } = scenario.setup;
  return [seed < SEED ? 'new' : seed, (isOver && lessonAttemptOf(scenario.script).ending) || stop?.number];
}

const present = () => pageStore.setState({ screen: { kind: 'presentation', of: { kind: 'lesson' } } });

const QUIZZES = QUIZ_CHAPTERS.flatMap((chapter) =>
  QUIZ_EDITIONS.map((edition) => [chapter.id, edition, chapter] as const),
);
for (const [cases, suite] of bySuite(QUIZZES, ([id]) => id === 'logs'))
  it.each(cases)('the finished test %s of edition %i opens at its score', suite, async (id, edition, chapter) => {
    const scenario = store(id, SEED, 1, Infinity, edition);
    const before = readAttempts();
    await openLesson(quizId(chapter));
    expect([shown(), pageStore.getState().notices, readAttempts()]).toEqual([[SEED, 'score'], [], before]);
    expect(pageStore.getState().scenario.source).toBe(scenario.source);
    expect(lessonTasks(scenario.script)[0]).toMatchObject({ stop: 1, kind: 'question' });
  });

it('the latest own attempt opens, whatever was answered on links before or after it', async () => {
  const link = fc.record({ from: fc.integer({ min: 2, max: 3 }), more: fc.nat(1) });
  const links = fc.array(link, { maxLength: 2 });
  const own = fc.array(fc.tuple(fc.integer({ min: 1, max: 3 }), links), { minLength: 1, maxLength: 3 });
  const property = fc.property(own, async (attempts) => {
    await reset();
    attempts.forEach(([answered, later], i) => {
      store('logs', SEED + i, 1, answered);
      for (const { from, more } of later) store('logs', SEED + 10 + i, from, from + more);
    });
    await openLesson('quiz-logs');
    const [answered] = attempts.at(-1)!;
    expect(shown()).toEqual([SEED + attempts.length - 1, answered === 3 ? 'score' : answered + 1]);
  });
  await fc.assert(property, { numRuns: 15 });
});

it('each chapter’s test opens at its own attempt, whichever was answered last', async () => {
  const other = QUIZ_CHAPTERS.find(({ id }) => id !== 'logs')!;
  store('logs', SEED, 1, 3);
  store(other.id, SEED + 1, 1, 1);
  await openLesson('quiz-logs');
  expect(shown()).toEqual([SEED, 'score']);
  await openLesson(quizId(other));
  expect(shown()[0]).toBe(SEED + 1);
});

it('without an own attempt, one that skips the first question goes on where it was left', async () => {
  store('logs', SEED, 2, 2);
  await openLesson('quiz-logs');
  expect(shown()).toEqual([SEED, 3]);
});

it('a retry that skips the first question goes on where it was left, and the finished attempt stays', async () => {
  const finished = { text: store('logs', SEED, 1, 3).source, stop: null };
  await retakeQuiz('quiz-logs');
  const { seed } = pageStore.getState().scenario.setup;
  for (const [answered, next] of [
    [2, 3],
    [3, 1],
  ] as const) {
    await showLessonStop(answered);
    await answerQuestion(0);
    await session.jump(['answer'], true);
    await openLesson('quiz-logs');
    expect([pageStore.getState().scenario.setup.seed, shown()[1], finishedQuiz('quiz-logs')]).toEqual([
      seed,
      next,
      finished,
    ]);
  }
  await answerQuestion(0);
  expect(finishedQuiz('quiz-logs')?.text).toContain(`seed ${seed} `);
});

it('giving up the first question of a classmate’s test leaves the own score', async () => {
  store('logs', SEED, 1, 3);
  const revision = lessonRevision(read(buildQuiz('logs', SEED + 1).text));
  saveAttempt({ revision, id: 'quiz-logs', seed: SEED + 1, tries: [{ stop: 1, moves: null, right: 1 }] });
  await openLesson('quiz-logs');
  expect(shown()).toEqual([SEED, 'score']);
});

it('a student who comes from a link for the lecture gets their score', async () => {
  store('logs', SEED, 1, 3);
  await session.load(read(withLectureMark('raft 1\nstop One\n')), { preset: 'terms' });
  await openLesson('quiz-logs');
  expect(shown()).toEqual([SEED, 'score']);
});

it('a visit resumes at the score, from which Back, Next and Try again lead where they did', async () => {
  store('logs', SEED, 1, 3);
  saveLessonProgress({ finished: [], lesson: 'quiz-logs', stop: 3, revision: '' });
  await resumeLesson();
  expect(shown()).toEqual([SEED, 'score']);
  await goBack();
  expect(shown()).toEqual([SEED, 3]);
  await goForward();
  expect(shown()).toEqual([SEED, 'score']);
  await goForward();
  expect(pageStore.getState().preset).not.toBe('quiz-logs');
  await retakeQuiz('quiz-logs');
  expect(shown()).toEqual(['new', 1]);
  // The new attempt has no answer yet.
  await openLesson('quiz-logs');
  expect(shown()).toEqual([SEED, 'score']);
});

it('a presentation gets a new attempt, whether it begins before or after the test is opened', async () => {
  store('logs', SEED, 1, 3);
  await openLesson('quiz-logs');
  present();
  await vi.waitFor(() => expect(shown()).toEqual(['new', 1]));
  await openLesson('quiz-logs');
  expect(shown()).toEqual(['new', 1]);
});

it('a lecturer who has gone back from the score presents that attempt', async () => {
  store('logs', SEED, 1, 3);
  await openLesson('quiz-logs');
  await goBack();
  present();
  expect([session.isLoading(), shown()]).toEqual([false, [SEED, 3]]);
});

it('a presentation that begins while the score is still opening gets a new attempt too', async () => {
  store('logs', SEED, 1, 3);
  const opening = openLesson('quiz-logs');
  present();
  await opening;
  await vi.waitFor(() => expect(shown()).toEqual(['new', 1]));
});

it('goes on with a retry that is under way when Try again is chosen at the last score', async () => {
  store('elections', SEED, 1, 99);
  store('elections', SEED + 1, 1, 2);
  const seed = () => pageStore.getState().scenario.setup.seed;
  await openQuiz('quiz-elections', finishedQuiz('quiz-elections')!);
  expect(seed()).toBe(SEED);
  await tryQuizAgain('quiz-elections');
  expect(seed()).toBe(SEED + 1);
  await tryQuizAgain('quiz-elections');
  expect(seed()).toBeLessThan(SEED);
});
