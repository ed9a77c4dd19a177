// The lesson that the user is writing. It's the same in all tabs, and stays until another text takes its place.
import { replace } from './saved.ts';
import { recall, SLOTS } from './storage.ts';

/** What a copy of it is `of`. */
export const LESSON_DRAFT = 'lesson-draft';

/** Null: the user has never written one. */
export const readLessonDraft = (): string | null => recall(SLOTS.lessonDraft);

export const saveLessonDraft = (text: string): void => replace(SLOTS.lessonDraft, text, null);

/** Makes another text the draft. True: the one before is kept as a copy. */
export function takeLessonDraft(text: string): boolean {
  const old = readLessonDraft() ?? '';
  const isKept = old.trim() !== '' && old !== text;
  replace(SLOTS.lessonDraft, text, isKept ? { of: LESSON_DRAFT, text: old } : null);
  return isKept;
}
