// Keeps a copy of localStorage in IndexedDB, for a single file that a server serves. That file has its host's origin,
// and Moodle clears the origin's localStorage at every login. docs/reference/formats.md describes the copy.
import { createStore, update } from 'idb-keyval';
import { mergeStored, type StoredTexts } from './mergeStored.ts';
import { isPlainObject } from './savedFormat.ts';
import { isOwnLocalKey, type TextStorage, wrapLocalStorage } from './storage.ts';

/** The page starts after this time, even if IndexedDB hasn't answered. A later answer is still used. */
const MAX_WAIT_MS = 2000;

/**
 * While localStorage has both of these keys, it has all of the copy that the user hasn't deleted. One is written before
 * the restored values and one after them, because another tab's clearing can come in between.
 */
const RESTORE_BEGUN = 'raft-playground-copy.begun';
const RESTORE_ENDED = 'raft-playground-copy.ended';

/** Reads the copy and replaces it, in one transaction. If `change` throws, the copy stays as it is. */
export type UpdateCopy = (change: (copy: unknown) => StoredTexts) => Promise<void>;

export interface CopiedStorage extends TextStorage {
  /** Updates the copy, and restores localStorage if it was cleared. It resolves even if that fails. */
  synchronize(): Promise<void>;
}

/** A key's text before and after this tab's writes. Null means that it has none. */
interface Change {
  readonly before: string | null;
  readonly after: string | null;
}

const isRestored = (storage: Storage): boolean =>
  storage.getItem(RESTORE_BEGUN) !== null && storage.getItem(RESTORE_ENDED) !== null;

const isStoredTexts = (value: unknown): value is StoredTexts =>
  isPlainObject(value) && Object.values(value).every((text) => typeof text === 'string');

function readOwnTexts(storage: Storage): StoredTexts {
  const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
  return Object.fromEntries(keys.filter(isOwnLocalKey).map((key) => [key, storage.getItem(key) ?? '']));
}

function withText(texts: StoredTexts, key: string, text: string | null): StoredTexts {
  const { [key]: _, ...others } = texts;
  return text === null ? others : { ...others, [key]: text };
}

const differingKeys = (a: StoredTexts, b: StoredTexts): string[] =>
  Object.keys({ ...a, ...b }).filter((key) => a[key] !== b[key]);

/** Returns what localStorage and the copy should both have. `changes` are the writes that the copy doesn't have yet. */
function reconcile(
  copy: StoredTexts,
  local: StoredTexts,
  changes: ReadonlyMap<string, Change>,
  wasCleared: boolean,
): StoredTexts {
  let older = copy;
  let newer = local;
  for (const [key, { before, after }] of changes) {
    // A clearing has removed the write, or another tab has restored the text from before it.
    const text = local[key] ?? null;
    if (text === before || (wasCleared && text === null)) newer = withText(newer, key, after);
    // The write was made in view of the copy's text, so what it leaves out was deleted on purpose.
    if (copy[key] === before) older = withText(older, key, null);
  }
  return wasCleared ? mergeStored(older, newer) : newer;
}

/** Makes localStorage equal to `texts`, and marks it as restored. Throws if it's full, and then leaves no mark. */
function restore(storage: Storage, texts: StoredTexts): void {
  const keys = differingKeys(readOwnTexts(storage), texts);
  if (keys.length === 0 && isRestored(storage)) return;
  storage.removeItem(RESTORE_ENDED);
  storage.setItem(RESTORE_BEGUN, '1');
  for (const key of keys) {
    const text = texts[key];
    if (text === undefined) storage.removeItem(key);
    else storage.setItem(key, text);
  }
  storage.setItem(RESTORE_ENDED, '1');
}

/** Returns a stand-in for localStorage that copies every write. `onChange` gets the keys that a restore has changed. */
export function createCopiedStorage(
  storage: Storage,
  updateCopy: UpdateCopy,
  onChange: (key: string) => void,
): CopiedStorage {
  /** The texts that this tab has last seen, which stand in after a clearing. Null until the copy has been read. */
  let known: StoredTexts | null = null;
  const changes = new Map<string, Change>();
  /** Whether a transaction is waiting for its turn. It will also take the writes until then. */
  let isWaiting = false;
  /** The copy as the last transaction found it, and whether that transaction then failed to replace it. */
  let lastRead: StoredTexts = {};
  let isOutdated = false;

  const getItem = (key: string): string | null =>
    storage.getItem(key) ?? (isRestored(storage) ? null : (known?.[key] ?? null));

  function write(key: string, text: string | null): void {
    const { before } = changes.get(key) ?? { before: getItem(key) };
    if (text === null) storage.removeItem(key);
    else storage.setItem(key, text);
    if (known) {
      known = withText(known, key, text);
      changes.set(key, { before, after: text });
    }
    void synchronize();
  }

  function nextCopy(copy: unknown = {}): StoredTexts {
    isWaiting = false;
    if (!isStoredTexts(copy)) throw new Error('The copy of the stored work is in an unknown format.');
    const local = readOwnTexts(storage);
    const wasCleared = !isRestored(storage);
    const knowsMore = isOutdated && differingKeys(copy, lastRead).length === 0;
    const texts = reconcile((knowsMore && known) || copy, local, changes, wasCleared);
    lastRead = copy;
    const shown = wasCleared ? { ...known, ...local } : local;
    changes.clear();
    known = texts;
    try {
      restore(storage, texts);
    } catch {
      // localStorage is full. The page reads the rest from `known`, and the next write tries again.
    }
    for (const key of differingKeys(shown, texts)) if (getItem(key) !== (shown[key] ?? null)) onChange(key);
    return texts;
  }

  async function synchronize(): Promise<void> {
    if (isWaiting) return;
    isWaiting = true;
    try {
      await updateCopy(nextCopy);
      isOutdated = false;
    } catch {
      // IndexedDB is refused or full. localStorage works without it.
      isWaiting = false;
      isOutdated = true;
    }
  }

  return { getItem, setItem: write, removeItem: (key) => write(key, null), synchronize };
}

/** Starts to keep the copy. Resolves when the stored work can be read, or when IndexedDB has failed or takes too long. */
export async function keepStorageCopy(): Promise<void> {
  const store = createStore('raft-playground', 'copies');
  const updateCopy: UpdateCopy = (change) => update('localStorage', change, store);
  const copied = wrapLocalStorage((storage, onChange) => createCopiedStorage(storage, updateCopy, onChange));
  if (copied === null) return;
  // A null key means that the storage was cleared. A page in the back/forward cache misses these events.
  addEventListener('storage', ({ key }) => (key === null || isOwnLocalKey(key)) && void copied.synchronize());
  addEventListener('pageshow', ({ persisted }) => persisted && void copied.synchronize());
  await Promise.race([copied.synchronize(), new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))]);
}
