// A student with two browsers takes a test and a homework in random ways. A model notes each first try, and after every
// move the page must agree with it, and with the grader.
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { replayToStop } from '../../engine/trials/replayToStop.ts';
import { reportTrial } from '../../engine/trials/trial.ts';
import { builtInAssignment, ownAssignment } from '../../homework/assignment.ts';
import { gradeFiles } from '../../homework/grade.ts';
import { handInText, readHandIn } from '../../homework/handIn.ts';
import { COMMENTED_TEXT } from '../../homework/homework.fixture.ts';
import type { GradingEngine, LessonEngine } from '../../homework/marks.ts';
import { encodeLink } from '../../links/link.ts';
import { studentLink } from '../../links/studentLink.ts';
import { FOR_STUDENTS_LINE } from '../../scenario/forStudents.ts';
import { session } from '../app/pageSession.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { loadWorkFile } from '../app/work/savedWork.ts';
import { attemptAt, isHomework, questionResults, watchFirstTries } from '../lessons/firstTries.ts';
import { lessonAttemptOf } from '../lessons/lessonAttempt.ts';
import { answerQuestion, goOnOrGiveUp, showLessonStop } from '../lessons/lessonControl.ts';
import { updateHelp } from '../lessons/lessonHelp.ts';
import { openLesson, openQuiz, retakeQuiz } from '../lessons/openLesson.ts';
import { watchPresentedQuiz } from '../lessons/presentedQuiz.ts';
import { finishedQuiz } from '../lessons/storedQuiz.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { wrapLocalStorage } from '../store/saved/storage.ts';
import { createCopiedStorage } from '../store/saved/storageCopy.ts';
import { workFileText } from '../store/saved/workFile.ts';
import { selectIsPresenting } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { setPresenting, showArea } from '../store/view.ts';
import { lessonWork } from '../views/homework/HandIn.tsx';

vi.mock('../app/pageSession.ts', async () => {
  const fixture = await import('../session/page.fixture.ts');
  const { pageStore: store } = await import('../store/store.ts');
  return { session: fixture.testSession({ store }).session, mayAutoplay: () => false };
});
vi.mock('../browser/useMedia.ts', async (original) => ({ ...(await original()), prefersReducedMotion: () => true }));
vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});

const engine: LessonEngine = {
  replayToStop: async (scenario, stop) => replayToStop(scenario, stop, undefined, () => true),
  trial: async (scenario) => reportTrial(scenario, undefined, () => true),
};
watchFirstTries(pageStore, engine);
watchPresentedQuiz();

const QUIZ = 'quiz-logs';
const QUIZ_STOPS = [1, 2, 3];
/** The seeds of the student's tests are above those of the classmates, and the homework's is 1. */
const CLASSMATES = [2, 3];
const HOMEWORK = COMMENTED_TEXT.replace(/goal .*?}/s, '');

function fakeStorage() {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (index: number) => [...items.keys()][index] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
    removeItem: (key: string) => void items.delete(key),
    clear: () => items.clear(),
  };
}

/** `tries` maps a stop to its choice, or to null if it was given up. `turn` is that of the last try. */
interface ModelAttempt {
  tries: Map<number, number | null>;
  isOwn: boolean;
  turn: number;
}

const newBrowser = () => ({ local: fakeStorage(), copy: {} as unknown, attempts: new Map<number, ModelAttempt>() });

let browsers = [newBrowser(), newBrowser()] as const;
let turn = 0;
let draws = 0;
/** The seeds that this tab has drawn. */
const drawn = new Set<number>();

vi.spyOn(Date, 'now').mockImplementation(() => 1000 * turn);

const state = pageStore.getState;
const shownSeed = () => state().scenario.setup.seed;
const isFinished = ([, { tries }]: [number, ModelAttempt]) => tries.size === QUIZ_STOPS.length;
const quizAttempts = () =>
  [...browsers[0].attempts].filter(([seed]) => seed !== 1).sort(([, a], [, b]) => a.turn - b.turn);

function expectedFinished() {
  const finished = quizAttempts().filter(isFinished);
  const hasAnswer = ([, { tries }]: [number, ModelAttempt]) => [...tries.values()].some((choice) => choice !== null);
  return finished.findLast(([, { isOwn }]) => isOwn) ?? finished.findLast(hasAnswer);
}

async function settle() {
  await vi.dynamicImportSettled();
  await vi.waitUntil(() => !session.isLoading() && !session.settled() && state().triesStatus === 'read', {
    interval: 1,
    timeout: 20_000,
  });
}

async function closePage() {
  setPresenting(false);
  await session.load(read('raft 1\n'));
}

/** Starts the page as a served single file does. */
async function startPage(isNewTab: boolean) {
  const [browser] = browsers;
  vi.stubGlobal('localStorage', browser.local);
  if (isNewTab) {
    vi.stubGlobal('sessionStorage', fakeStorage());
    drawn.clear();
  }
  const updateCopy = async (change: (copy: unknown) => unknown) => {
    browser.copy = change(browser.copy);
  };
  await wrapLocalStorage((storage, onChange) => createCopiedStorage(storage, updateCopy, onChange))?.synchronize();
}

/** Notes what the student does at the question shown, unless it has had its try. */
function noteTry(choice: number | null) {
  const { attempts } = browsers[0];
  const isOwn = drawn.has(shownSeed()) && !selectIsPresenting(state());
  const attempt = attempts.get(shownSeed()) ?? { tries: new Map(), isOwn, turn };
  const { number } = state().world!.director.stop!;
  if (!attempt.tries.has(number))
    attempts.set(shownSeed(), { ...attempt, tries: attempt.tries.set(number, choice), turn });
}

function isAsked() {
  const stop = state().world?.director.stop;
  // A presentation may have gone on to the next lesson.
  return isHomework(state()) && stop?.action.do === 'question' && stop.right === null;
}

/** Answers the question shown, or gives it up, and goes on to the next. */
async function tryQuestion(choice: number | null) {
  if (isAsked()) {
    noteTry(choice);
    await (choice === null ? goOnOrGiveUp() : answerQuestion(choice));
    await settle();
  }
  if (lessonAttemptOf(state().scenario.script).ending === null) await goOnOrGiveUp();
  await settle();
}

async function openTest() {
  const own = quizAttempts().findLast(([, { isOwn }]) => isOwn);
  const expected = selectIsPresenting(state()) ? undefined : (own ?? expectedFinished());
  const before = draws;
  await openLesson(QUIZ);
  if (!expected) return expect(draws).toBe(before + 1);
  expect(shownSeed()).toBe(expected[0]);
  expect(lessonAttemptOf(state().scenario.script).ending).toBe(isFinished(expected) ? 'score' : null);
  // An answer whose reveal wasn't seen may be shown again.
  const shown = attemptAt(state()).tries.find(({ stop }) => stop === state().world?.director.stop?.number);
  if (!isFinished(expected)) expect(shown?.right).toBeUndefined();
}

async function classmatesLink(seed: number, stop: number, isRevealed: boolean) {
  const sender = testSession();
  showArea('learn', sender.session.store);
  await sender.session.load(read(chapterQuiz('logs', seed)), { cursor: { stop } });
  if (isRevealed) await sender.session.jump(['answer'], true);
  return encodeLink(currentLink(sender.state()));
}

/** Each move gets a number from 0 to 5, for its details. */
const MOVES: Record<string, (n: number) => Promise<unknown>> = {
  open: openTest,
  retry: () => retakeQuiz(QUIZ),
  answer: (n) => tryQuestion(n % 2),
  giveUp: () => tryQuestion(null),
  async answerAll(n) {
    for (const stop of QUIZ_STOPS) await tryQuestion((n >> (stop - 1)) % 2);
  },
  async answerAndLeave(n) {
    if (!isAsked()) return;
    noteTry(n % 2);
    updateHelp({ choice: n % 2 });
    await closePage();
    await startPage(true);
    await openTest();
  },
  dot: (n) => showLessonStop(1 + (n % 3)),
  async lastScore() {
    const finished = finishedQuiz(QUIZ);
    if (finished) await openQuiz(QUIZ, finished);
  },
  async present(n) {
    const before = quizAttempts()
      .filter(([, { isOwn }]) => isOwn)
      .map(([, { tries }]) => tries.size);
    setPresenting(true);
    await settle();
    for (let press = 0; press <= n % 3; press++) await tryQuestion(n < 3 ? null : 0);
    setPresenting(false);
    expect(
      quizAttempts()
        .filter(([, { isOwn }]) => isOwn)
        .map(([, { tries }]) => tries.size),
    ).toEqual(before);
  },
  classmate: async (n) => openLink(session, await classmatesLink(CLASSMATES[n % 2]!, 1 + (n % 3), false)),
  async classmatesAnswer(n) {
    await openLink(session, await classmatesLink(CLASSMATES[n % 2]!, 1 + (n % 3), true));
    const offer = state().notices.find(({ action }) => action);
    if (!offer) return;
    noteTry(null);
    offer.action?.run();
    await vi.waitUntil(() => !isAsked() && state().outsideMoves === 0, { interval: 1, timeout: 20_000 });
  },
  homework(n) {
    const link = studentLink(read(HOMEWORK));
    const oldLink = { ...link, engine: 9, text: `${HOMEWORK}${FOR_STUDENTS_LINE}\n` };
    return openLink(session, encodeLink(n % 2 ? link : oldLink));
  },
  async reload() {
    const link = encodeLink(currentLink(state()));
    await closePage();
    await startPage(false);
    await openLink(session, link, { futures: null });
  },
  async login(n) {
    // The login is in another tab, or in this one.
    if (n % 2) return browsers[0].local.clear();
    await closePage();
    browsers[0].local.clear();
    await startPage(true);
    await openTest();
  },
  async otherBrowser(n) {
    const file = new File([workFileText()], 'work.json');
    await closePage();
    browsers = [browsers[1], browsers[0]];
    await startPage(true);
    await openTest();
    if (n < 2) return;
    const [{ attempts }, other] = browsers;
    for (const [seed, loaded] of other.attempts) {
      const here = attempts.get(seed);
      const tries = new Map([...loaded.tries, ...(here?.tries ?? [])]);
      const last = here?.tries.size === tries.size ? here.turn : Math.max(loaded.turn, here?.turn ?? 0);
      attempts.set(seed, { tries, isOwn: loaded.isOwn || Boolean(here?.isOwn), turn: last });
    }
    await loadWorkFile(file);
  },
};

async function expectAgreement() {
  for (const [seed, { tries }] of browsers[0].attempts) {
    const scenario = read(seed === 1 ? HOMEWORK : chapterQuiz('logs', seed));
    const stored = attemptAt({ scenario, preset: null, isPreview: false }).tries;
    expect(new Map(stored.map(({ stop, choice }) => [stop, choice ? choice - 1 : null]))).toEqual(tries);
  }
  const [finished] = expectedFinished() ?? [];
  expect(finishedQuiz(QUIZ)?.text).toBe(finished && chapterQuiz('logs', finished));
  if (lessonAttemptOf(state().scenario.script).ending === null) return;
  const file = readHandIn(Buffer.from(handInText({ ...lessonWork(state()), name: 'A' })));
  const assignment = shownSeed() === 1 ? ownAssignment(HOMEWORK) : builtInAssignment(QUIZ);
  const { students } = await gradeFiles(assignment!, [{ file: 'a.json', read: file }], engine as GradingEngine);
  expect(questionResults(state()).map(({ isRight }) => isRight)).toEqual(
    students[0]?.results.map((result) => result === 'right'),
  );
}

vi.spyOn(Math, 'random').mockImplementation(() => {
  drawn.add(100 + ++draws);
  return (100.5 + draws) / 1_000_000;
});

/** Single moves, and some series that chance would rarely put together. A move's number after `:` is fixed. */
const SERIES = [
  ...Object.keys(MOVES),
  'answer',
  'open',
  'retry answerAll',
  'retry answer present open',
  'retry answerAll otherBrowser:2',
  'classmate answer:0 otherBrowser:0 classmate answer:1 otherBrowser:2',
  'homework answer answer:0 otherBrowser:0 homework answer answer:1 otherBrowser:2',
];

const walks = fc.noBias(fc.array(fc.tuple(fc.constantFrom(...SERIES), fc.nat(5)), { minLength: 18, maxLength: 18 }));

for (const [part, suite] of propertySuites({ seed: 1, numRuns: 30 }))
  it('no first try changes, no finished attempt is lost, and the page’s score is the grader’s', suite, async () => {
    const property = fc.property(walks, async (walk) => {
      await closePage();
      browsers = [newBrowser(), newBrowser()];
      draws = 0;
      await startPage(true);
      await openTest();
      for (const [series, n] of walk)
        for (const [name, fixed = n] of series.split(' ').map((move) => move.split(':'))) {
          turn++;
          await MOVES[name!]!(Number(fixed));
          await settle();
          await expectAgreement();
        }
    });
    await fc.assert(property, { ...part, endOnFailure: true });
  });
