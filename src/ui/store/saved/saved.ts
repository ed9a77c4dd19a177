// Reads and updates values in browser storage without losing data. Text that would be overwritten is backed up.
import { tryParseJson } from '../../../model/base/tryParseJson.ts';
import {
  arrayOrEmpty,
  migrateSaved,
  objectOrEmpty,
  overwritesUnknownData,
  SAVED_VERSION,
  type SavedFields,
} from './savedFormat.ts';
import {
  isUnsaved,
  type ReadStorage,
  readStorage,
  STORAGE_KEYS,
  type StorageKey,
  TYPED_WORK_KEYS,
  writeMemoryOnly,
  writeStorage,
} from './storage.ts';

/** A saved text that was replaced by another text. */
export interface Backup {
  /**
   * What the text was: `draft`, `lesson-draft`, `question`, `question-draft`, `run`, `replaced-run`,
   * `code.<rule id>`, or the storage key of an unreadable value.
   */
  readonly of: string;
  readonly text: string;
}

/** The `of` value of a backup whose text is the link to a run. */
export const RUN_KEY = 'run';

/** The same for a run of Play that another area has replaced. */
export const REPLACED_RUN_KEY = 'replaced-run';

const EMPTY: SavedFields = { version: SAVED_VERSION };

/** Parses and migrates a stored text. Returns null if the whole value is unreadable. */
const fieldsOf = (text: string | null, slot: StorageKey) =>
  text === null ? EMPTY : migrateSaved(tryParseJson(text), slot);

/** Returns a stored value's fields in the current format. Any field may be missing or have a wrong type. */
export const readSaved = (slot: StorageKey, read: ReadStorage = readStorage): SavedFields =>
  fieldsOf(read(slot), slot) ?? EMPTY;

/** Saves the fields that `change` returns. It receives freshly read fields, so other tabs' changes are kept. */
export function updateSaved(slot: StorageKey, change: (saved: SavedFields) => SavedFields): void {
  const text = readStorage(slot);
  const old = fieldsOf(text, slot);
  const next = { ...(old ?? EMPTY), ...change(old ?? EMPTY) };
  if (text === null || (old !== null && !overwritesUnknownData(old, next)))
    return replaceWithBackup(slot, JSON.stringify(next), null);
  const copy = { of: slot.key, text };
  if (slot.key !== STORAGE_KEYS.copies.key) return replaceWithBackup(slot, JSON.stringify(next), copy);
  writeStorage(slot, JSON.stringify({ ...next, items: [...arrayOrEmpty(next.items), copy] }));
}

/** The storage keys whose old text hasn't been backed up yet. */
const awaitingBackup = new Set<string>();

/** Replaces a stored text. If `copy` is given, the old text stays in storage until the backup has been written. */
export function replaceWithBackup(slot: StorageKey, text: string | null, copy: Backup | null): void {
  if (copy) awaitingBackup.add(slot.key);
  if (awaitingBackup.has(slot.key)) {
    addBackups(copy ? [copy] : []);
    if (isUnsaved(STORAGE_KEYS.copies)) return writeMemoryOnly(slot, text);
    awaitingBackup.delete(slot.key);
  }
  writeStorage(slot, text);
}

function isBackup(item: unknown): item is Backup {
  const { of, text } = objectOrEmpty(item);
  return typeof of === 'string' && typeof text === 'string';
}

export const parseBackups = ({ items }: SavedFields): readonly Backup[] => arrayOrEmpty(items).filter(isBackup);

export const readBackups = (): readonly Backup[] => parseBackups(readSaved(STORAGE_KEYS.copies));

export const isSameBackup = (item: unknown, { of, text }: Backup): boolean =>
  isBackup(item) && item.of === of && item.text === text;

/** The list is oldest first. A text that is in it already moves to its end. */
export function addBackups(copies: readonly Backup[]): void {
  updateSaved(STORAGE_KEYS.copies, ({ items }) => {
    let all = arrayOrEmpty(items);
    for (const copy of copies) all = [...all.filter((item) => !isSameBackup(item, copy)), copy];
    return { items: all };
  });
}

export function deleteBackup(...copies: readonly Backup[]): void {
  const isDeleted = (item: unknown): boolean => copies.some((copy) => isSameBackup(item, copy));
  if (!readBackups().some(isDeleted)) return;
  updateSaved(STORAGE_KEYS.copies, ({ items }) => ({ items: arrayOrEmpty(items).filter((item) => !isDeleted(item)) }));
}

/** Deletes backups at the user's word, and stores the work for which there was no room. */
export function makeRoom(copies: readonly Backup[]): void {
  deleteBackup(...copies);
  for (const slot of [...TYPED_WORK_KEYS, STORAGE_KEYS.lessons, STORAGE_KEYS.attempts])
    if (isUnsaved(slot)) replaceWithBackup(slot, readStorage(slot), null);
}
