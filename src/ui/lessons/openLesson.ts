// Opens lessons and tests: by id, the next one, or where the reader stopped last time.
import { LESSONS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { parse } from '../../language/parse.ts';
import { FIRST } from '../app/firstScenario.ts';
import { goToStop } from '../app/permalink.ts';
import { session } from '../session/pageSession.ts';
import { readProgress } from '../store/progress.ts';
import { NO_HELP, pageStore } from '../store/store.ts';
import { placeToday } from './place.ts';
import { readingOf, showEnding } from './reading.ts';
import { chapterOfQuiz, idAfter, openId } from './route.ts';

/** A test is about another run each time. */
function textOf(id: string): string | undefined {
  const chapter = chapterOfQuiz(id);
  if (chapter) return chapterQuiz(chapter.id, Math.floor(Math.random() * 1_000_000));
  return LESSONS.find((one) => one.id === id)?.text;
}

/** Opens a lesson or test at a stop (from 1; 0: its beginning). False: there's no such lesson. */
export async function openLesson(id: string, stop = 0): Promise<boolean> {
  const parsed = parse(textOf(id) ?? '');
  if (!parsed.ok) return false;
  // What comes before their first stop only sets the scene.
  const first = id === FIRST.id || chapterOfQuiz(id) ? Math.max(1, stop) : stop;
  pageStore.setState({ area: 'learn', lessonHelp: NO_HELP });
  await session.load(parsed.scenario, { preset: id, autoplay: first === 0 });
  await goToStop(session, first);
  return true;
}

/** What comes after the last stop: the score of a test, then the next lesson, or else the ending. */
export async function openNext(): Promise<void> {
  const state = pageStore.getState();
  const { script } = state.scenario;
  const id = openId(state);
  if (chapterOfQuiz(id) && readingOf(script).ending === null) return showEnding(script, 'score');
  const next = idAfter(id);
  if (next === undefined) showEnding(script, 'end');
  else await openLesson(next);
}

/** Where the reader stopped last time, or the first lesson. */
export async function resumeLesson(): Promise<void> {
  const { lesson, stop } = await placeToday(readProgress());
  if (lesson === null || !(await openLesson(lesson, stop))) await openLesson(FIRST.id);
}
