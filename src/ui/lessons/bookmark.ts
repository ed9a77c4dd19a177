// Saves the reader's position in the lessons. Like a link to a stop, the position survives edits of the lesson.

import { chapterOfQuiz, LESSONS } from '../../content/lessons/lessons.ts';
import { DEFAULT_LINK_VIEW, revisionOf } from '../../links/link.ts';
import { isCurrentLink, upgradeLink } from '../../links/linkTarget.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import { type LessonBookmark, saveLessonProgress } from '../store/saved/progress.ts';
import type { PageState } from '../store/store.ts';
import { isQuizPassed, questionResults } from './firstTries.ts';
import { currentLessonId } from './route.ts';

/** The engine version of the release that saved positions without a text revision. */
const ENGINE_WITHOUT_REVISION = 6;

/**
 * Saves the reader's position. The last stop marks a lesson as finished, and a quiz only if it was passed. A puzzle
 * gets its tick from `tickOwnWins`.
 */
export function saveLessonBookmark(open: Pick<PageState, 'preset' | 'scenario'>, stop: number, isOver: boolean): void {
  const lesson = currentLessonId(open);
  if (lesson === null) return;
  // The open scenario's own text won't do, because it can include the reader's moves, or a mark for students.
  const text = LESSONS.find(({ id }) => id === lesson)?.text ?? '';
  const isPuzzle = open.scenario.script.some(({ action }) => action.do === 'goal' && action.puzzle);
  const isFinished =
    isOver && !isPuzzle && (!chapterOfQuiz(lesson) || isQuizPassed(questionResults({ ...open, isPreview: false })));
  saveLessonProgress({ finished: isFinished ? [lesson] : [], lesson, stop, revision: revisionOf(text) });
}

/** Maps a saved position to the current lesson text. In a text that isn't known, the stop keeps its number. */
export async function migrateLessonBookmark({
  lesson,
  stop,
  revision,
}: LessonBookmark): Promise<Pick<LessonBookmark, 'lesson' | 'stop'>> {
  const beginning = { lesson, stop: 0 };
  if (lesson === null || stop === 0 || chapterOfQuiz(lesson)) return beginning;
  const link = {
    ...(revision === null ? { engine: ENGINE_WITHOUT_REVISION } : { engine: ENGINE_VERSION, revision }),
    preset: lesson,
    stop,
    text: '',
    cursor: null,
    view: DEFAULT_LINK_VIEW,
    fingerprint: null,
  };
  if (isCurrentLink(link)) return { lesson, stop };
  const linked = await import('../../links/linkedTexts.ts').catch(() => null);
  // The reader goes on in the same lesson, even if the stop has moved to another one.
  const own = LESSONS.filter(({ id }) => id === lesson);
  const target = linked && upgradeLink(link, linked.LINKED_TEXTS, own.length > 0 ? own : LESSONS);
  if (!target?.ok) return { lesson, stop };
  if (target.link.preset === null) return beginning;
  return { lesson: target.link.preset, stop: target.link.stop ?? 0 };
}
