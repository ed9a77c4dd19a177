// Opens a lesson or quiz: by id, the next in order, or where the reader stopped last time.

import { builtInScenario } from '../../content/builtInScenario.ts';
import { chapterOfQuiz, LESSONS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { textRevision } from '../../links/studentLink.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { isForLecture, isForStudents, withLectureMark } from '../../scenario/forStudents.ts';
import { parse } from '../../scenario/parse.ts';
import { FIRST_LESSON } from '../app/firstScenario.ts';
import { session } from '../app/pageSession.ts';
import { isEmbedded } from '../store/embedded.ts';
import { readLessonProgress } from '../store/saved/progress.ts';
import { STORAGE_KEYS, writeStorage } from '../store/saved/storage.ts';
import { selectArea, selectIsPresenting } from '../store/selectors.ts';
import { NO_LESSON_HELP, pageStore } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { migrateLessonBookmark } from './bookmark.ts';
import { attemptAt, countDone } from './firstTries.ts';
import { lessonAttemptOf, showLessonEnding } from './lessonAttempt.ts';
import { selectIsLecture } from './lessonHelp.ts';
import { currentLessonId, nextLessonId, previousLessonId } from './route.ts';
import { isOwnAttempt, type StoredQuiz, storedQuiz, untriedTasks } from './storedQuiz.ts';

/** Returns the scenario text of a lesson. A lecture goes on until a quiz is chosen. */
function textOf(id: string): string | undefined {
  const text = LESSONS.find((one) => one.id === id)?.text;
  const { preset, scenario } = pageStore.getState();
  return text && preset !== null && isForLecture(scenario) ? withLectureMark(text) : text;
}

/**
 * Opens a lesson at a 1-based stop (0 is the beginning), or a quiz. A quiz that is under way goes on, and a finished one
 * shows its score, except in a presentation. Returns false if the id is unknown.
 */
export function openLesson(id: string, stop = 0): Promise<boolean> {
  if (!chapterOfQuiz(id)) return loadLesson(id, textOf(id), stop);
  const quiz = selectIsPresenting(pageStore.getState()) ? null : storedQuiz(id);
  return quiz ? openQuiz(id, quiz) : retakeQuiz(id);
}

export const openQuiz = (id: string, { text, stop }: StoredQuiz): Promise<boolean> =>
  stop === null ? openScore(id, text) : loadLesson(id, text, stop);

/** Handles Try again at a score. If a later attempt is under way, that goes on. */
export function tryQuizAgain(id: string): Promise<boolean> {
  const state = pageStore.getState();
  const quiz = selectIsPresenting(state) ? null : storedQuiz(id);
  const isUnderWay = quiz !== null && quiz.stop !== null && textRevision(quiz.text) !== attemptAt(state).revision;
  return isUnderWay ? openQuiz(id, quiz) : retakeQuiz(id);
}

/** Begins a new attempt at a quiz, with a random seed. */
export async function retakeQuiz(id: string): Promise<boolean> {
  const chapter = chapterOfQuiz(id);
  if (!chapter) return false;
  const text = chapterQuiz(chapter.id, Math.floor(Math.random() * 1_000_000));
  writeStorage(STORAGE_KEYS.begunQuiz(textRevision(text)), '1');
  return loadLesson(id, text, 1);
}

async function loadLesson(id: string, text: string | undefined, stop: number): Promise<boolean> {
  const parsed = parse(text ?? '');
  if (parsed.ok) await showLesson(id, parsed.scenario, stop);
  return parsed.ok;
}

function showLesson(id: string, scenario: Scenario, stop: number): Promise<void> {
  // The first lesson, the quizzes and the puzzles open at their first stop. The steps before it only prepare the cluster.
  const hasPuzzle = scenario.script.some(({ action }) => action.do === 'goal' && action.puzzle);
  const first = id === FIRST_LESSON.id || chapterOfQuiz(id) || hasPuzzle ? Math.max(1, stop) : stop;
  showArea('learn');
  pageStore.setState({ lessonHelp: NO_LESSON_HELP });
  return session.load(scenario, { preset: id, cursor: { stop: first }, autoplay: first === 0 });
}

const isShown = ({ script }: Scenario): boolean =>
  pageStore.getState().scenario.script === script && !session.isLoading();

/** Opens a finished quiz at its score. Back leads from there to the answer to its last question. */
async function openScore(id: string, text: string): Promise<boolean> {
  const scenario = builtInScenario(text);
  showLessonEnding(scenario.script, 'score');
  await showLesson(id, scenario, Infinity);
  if (isShown(scenario)) await session.jump(['answer'], true);
  return true;
}

/**
 * Gives a presented quiz a new attempt if it shows its score, or if the reader's own attempt is under way. Going through
 * the questions with a class would give those up.
 */
export async function retakePresentedQuiz(): Promise<void> {
  const state = pageStore.getState();
  const { scenario } = state;
  const id = currentLessonId(state);
  if (id === null || !selectIsPresenting(state) || isForStudents(scenario) || session.isLoading()) return;
  const attempt = attemptAt(state);
  const isUnderWay = isOwnAttempt(attempt) && untriedTasks(scenario, attempt).length > 0;
  if (isUnderWay || lessonAttemptOf(scenario.script).ending !== null) await retakeQuiz(id);
}

/** Continues after the last stop: shows the quiz score, opens the next lesson, or shows the end screen. */
export async function openNextLesson(): Promise<void> {
  const state = pageStore.getState();
  const { script } = state.scenario;
  if (isForStudents(state.scenario)) return showLessonEnding(script, 'end');
  const id = currentLessonId(state);
  const hasScore = chapterOfQuiz(id) && (!selectIsLecture(state) || countDone(state, 'question').done > 0);
  if (hasScore && lessonAttemptOf(script).ending === null) return showLessonEnding(script, 'score');
  const offersPlay = id === FIRST_LESSON.id && !isEmbedded && !selectIsLecture(state);
  if (offersPlay && lessonAttemptOf(script).ending === null) return showLessonEnding(script, 'end');
  let next = nextLessonId(id);
  // A test counts one reader's answers, so a lecture leaves it out.
  if (next && chapterOfQuiz(next) && selectIsLecture(state)) next = nextLessonId(next);
  if (next === undefined) showLessonEnding(script, 'end');
  else await openLesson(next);
}

/** Undoes a press too many in a lecture: opens the last stop of the lesson before, or else the start of this one. */
export async function openPreviousLesson(): Promise<void> {
  const state = pageStore.getState();
  const id = isForStudents(state.scenario) ? undefined : previousLessonId(currentLessonId(state));
  const parsed = id === undefined ? null : parse(textOf(id) ?? '');
  if (!id || !parsed?.ok) return session.seek({ step: 0 });
  await session.load(parsed.scenario, { preset: id, cursor: { stop: Infinity } });
}

/** Opens the lesson where the reader stopped last time, or else the first lesson. */
export async function resumeLesson(): Promise<void> {
  const { lesson, stop } = await migrateLessonBookmark(readLessonProgress());
  if (selectArea(pageStore.getState()) !== 'learn') return; // the reader has left during the download
  if (lesson === null || !(await openLesson(lesson, stop))) await openLesson(FIRST_LESSON.id);
}
