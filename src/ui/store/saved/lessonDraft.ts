// Stores the lesson that the user is writing. All browser tabs share this draft.
import { replaceWithBackup } from './saved.ts';
import { readStorage, STORAGE_KEYS } from './storage.ts';

/** The `of` value of a lesson draft's backup. */
export const LESSON_DRAFT_KEY = 'lesson-draft';

/** The `of` value of a question whose link was copied. Its text is the whole lesson. */
export const QUESTION_KEY = 'question';

/** Returns null if the user has never written a lesson. */
export const readLessonDraft = (): string | null => readStorage(STORAGE_KEYS.lessonDraft);

export const saveLessonDraft = (text: string): void => replaceWithBackup(STORAGE_KEYS.lessonDraft, text, null);

/** Replaces the lesson draft. Returns true if the old draft was backed up. */
export function replaceLessonDraft(text: string): boolean {
  const old = readLessonDraft() ?? '';
  const isKept = old.trim() !== '' && old !== text;
  replaceWithBackup(STORAGE_KEYS.lessonDraft, text, isKept ? { of: LESSON_DRAFT_KEY, text: old } : null);
  return isKept;
}
