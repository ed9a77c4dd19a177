// Merges two states of localStorage, of which the newer was written without knowledge of the older.
import { mergeAttempts } from './attempts.ts';
import { isSameBackup, readSaved } from './saved.ts';
import { arrayOrEmpty, objectOrEmpty, type SavedFields } from './savedFormat.ts';
import { type ReadStorage, STORAGE_KEYS, type StorageKey } from './storage.ts';
import { readSavedWork, workToImport } from './workFile.ts';

/** The texts in localStorage, by key. */
export type StoredTexts = Readonly<Record<string, string>>;

const readerOf =
  (texts: StoredTexts): ReadStorage =>
  ({ key }) =>
    texts[key] ?? null;

/**
 * The older work is added as a loaded file's is, so its differing code and drafts become backups. Of two tries at one
 * task, the older counts.
 */
export function mergeStored(older: StoredTexts, newer: StoredTexts): StoredTexts {
  const merged = { ...older, ...newer };
  const hasConflict = (key: string): boolean => key in older && older[key] !== merged[key];
  if (!Object.keys(newer).some(hasConflict)) return merged;
  const added = workToImport(readSavedWork(readerOf(older)), readSavedWork(readerOf(merged)));

  function mergeFields(slot: StorageKey, change: (fields: SavedFields, old: SavedFields) => SavedFields): void {
    const old = readSaved(slot, readerOf(older));
    const fields = readSaved(slot, readerOf(merged));
    merged[slot.key] = JSON.stringify({ ...old, ...fields, ...change(fields, old) });
  }

  const { preferences, lessons, attempts, exercises, questions, copies, lessonDraft, draft } = STORAGE_KEYS;
  if (hasConflict(preferences.key)) mergeFields(preferences, () => ({}));
  if (hasConflict(lessons.key))
    mergeFields(lessons, ({ finished }) => ({
      ...added.progress,
      finished: [...added.progress.finished, ...arrayOrEmpty(finished)],
    }));
  if (hasConflict(attempts.key))
    mergeFields(attempts, ({ items }, old) => ({ items: mergeAttempts(arrayOrEmpty(old.items), arrayOrEmpty(items)) }));
  if (hasConflict(exercises.key))
    mergeFields(exercises, ({ code, passed }) => ({
      code: { ...objectOrEmpty(code), ...added.code },
      passed: { ...objectOrEmpty(passed), ...added.passed },
    }));
  if (hasConflict(questions.key))
    mergeFields(questions, ({ items }) => ({ items: [...added.questions, ...arrayOrEmpty(items)] }));
  const backups = added.copies.filter((copy, i, all) => all.findIndex((other) => isSameBackup(other, copy)) === i);
  if (backups.length > 0) mergeFields(copies, ({ items }) => ({ items: [...backups, ...arrayOrEmpty(items)] }));
  if (added.draft !== null) merged[draft.key] = added.draft;
  if (added.lessonDraft !== null) merged[lessonDraft.key] = added.lessonDraft;
  return merged;
}
