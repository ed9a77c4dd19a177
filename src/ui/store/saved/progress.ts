// Which lessons the reader has finished, and where the last visit ended.
import { readSaved, updateSaved } from './saved.ts';
import { arrayOrEmpty, type SavedFields, stringItems } from './savedFormat.ts';
import { STORAGE_KEYS } from './storage.ts';

export interface LessonBookmark {
  /** The lesson that was open last. */
  readonly lesson: string | null;
  /** The 1-based number of the lesson stop; 0 is the lesson's beginning. */
  readonly stop: number;
  /** Identifies the version of the lesson's text. Null if an old release saved the position. */
  readonly revision: string | null;
}

export interface LessonProgress extends LessonBookmark {
  /** The ids of finished lessons and passed quizzes. */
  readonly finished: readonly string[];
}

export function parseLessonProgress({ finished, lesson, stop, revision }: SavedFields): LessonProgress {
  return {
    finished: stringItems(finished),
    lesson: typeof lesson === 'string' ? lesson : null,
    stop: typeof stop === 'number' && Number.isInteger(stop) && stop > 0 ? stop : 0,
    revision: typeof revision === 'string' ? revision : null,
  };
}

export const readLessonProgress = (): LessonProgress => parseLessonProgress(readSaved(STORAGE_KEYS.lessons));

/** Saves the reader's position, and adds to the finished lessons. A finished lesson stays finished. */
export function saveLessonProgress({ finished, lesson, stop, revision }: LessonProgress): void {
  updateSaved(STORAGE_KEYS.lessons, (saved) => ({
    finished: [...new Set([...arrayOrEmpty(saved.finished), ...finished])],
    lesson,
    stop,
    revision,
  }));
}
