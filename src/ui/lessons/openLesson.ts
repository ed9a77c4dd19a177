// Opens lessons and the questions at the end of a chapter: by id, the next one, or where the reader stopped last time.
import { CHAPTERS, LESSONS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { parse } from '../../language/parse.ts';
import { goToStop } from '../app/permalink.ts';
import { session } from '../session/pageSession.ts';
import { readProgress } from '../store/progress.ts';
import { NO_HELP, pageStore } from '../store/store.ts';

/** The id of the questions at the end of a chapter. */
export const quizId = (chapter: string) => `quiz-${chapter}`;

/** The whole path: after the lessons of each chapter its questions. */
const PATH: readonly string[] = CHAPTERS.flatMap(({ id, lessons }) => [...lessons.map((one) => one.id), quizId(id)]);

/** Questions are about another run each time. */
function textOf(id: string): string | undefined {
  const chapter = CHAPTERS.find((one) => quizId(one.id) === id);
  if (chapter) return chapterQuiz(chapter.id, Math.floor(Math.random() * 1_000_000));
  return LESSONS.find((one) => one.id === id)?.text;
}

/** Opens a lesson at a stop (from 1; 0: its beginning), or a chapter's questions. False: there's no such lesson. */
export async function openLesson(id: string, stop = 0): Promise<boolean> {
  const parsed = parse(textOf(id) ?? '');
  if (!parsed.ok) return false;
  pageStore.setState({ area: 'learn', lessonHelp: NO_HELP });
  await session.load(parsed.scenario, { preset: id, autoplay: stop === 0 });
  await goToStop(session, stop);
  return true;
}

/** After the last one, the first one begins again. */
export async function openNextLesson(): Promise<void> {
  const { preset } = pageStore.getState();
  const next = PATH[PATH.indexOf(preset ?? '') + 1] ?? PATH[0];
  if (next !== undefined) await openLesson(next);
}

/** Where the reader stopped last time, or the first lesson. */
export async function resumeLesson(): Promise<void> {
  const { lesson, stop } = readProgress();
  const isQuiz = lesson?.startsWith(quizId(''));
  if (lesson === null || !(await openLesson(lesson, isQuiz ? 0 : stop))) await openNextLesson();
}
