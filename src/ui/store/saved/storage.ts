// The page's only way to localStorage, sessionStorage and its history entries. docs/reference/formats.md lists the keys.
// A released key never changes.
import { AREA_IDS, type AreaId } from '../areas.ts';
import { hostQuery, savedLink } from '../singleFile.ts';

/** A key in localStorage or sessionStorage. */
export interface StorageKey {
  readonly key: string;
  readonly where: 'localStorage' | 'sessionStorage';
}

export type ReadStorage = (slot: StorageKey) => string | null;

export type TextStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** The playground's address, without query and fragment. The page of a question or lesson names it in `<base>`. */
export const baseUrl = (): string => document.baseURI.replace(/[?#].*$/s, '');

/** The address at which this user opens this copy of the playground, before any `#`. It isn't for other people. */
export const playgroundUrl = (): string => baseUrl() + hostQuery();

/** Tells the lessons of saved HTML files apart. The link's long text is left out, because its checksum remains. */
const savedLesson = savedLink?.replace(/&[st]=[^&]*/, '');

/** Each saved HTML file has its own keys in a tab, so that it never restores the lesson of another or a replaced file. */
const SESSION_PREFIX = savedLink === null ? 'raft-playground.' : `raft-playground.${playgroundUrl()}#${savedLesson}.`;

const localKey = (name: string): StorageKey => ({ key: `raft-playground.${name}`, where: 'localStorage' });
const sessionKey = (name: string): StorageKey => ({ key: SESSION_PREFIX + name, where: 'sessionStorage' });

export const STORAGE_KEYS = {
  /** public/early.js reads the theme from this key before the page is drawn. */
  preferences: localKey('preferences'),
  lessons: localKey('lessons'),
  attempts: localKey('attempts'),
  exercises: localKey('exercises'),
  draft: localKey('draft'),
  lessonDraft: localKey('lesson-draft'),
  questions: localKey('questions'),
  copies: localKey('copies'),
  home: localKey('home'),
  /** react-resizable-panels chooses the key and the format. */
  layout: (key: string): StorageKey => ({ key, where: 'localStorage' }),
  presented: sessionKey('presented'),
  /** Set if this tab has drawn the numbers of the test with this revision. */
  begunQuiz: (revision: string): StorageKey => sessionKey(`begun-quiz.${revision}`),
  allowedCode: sessionKey('allowed-code'),
  /** The number of the history entry that was shown when the page was unloaded. */
  unloadedEntry: sessionKey('unloaded-entry'),
  /** The `placeInHistory` at which the page was unloaded, unless its URL linked to something other than what was shown. */
  unloadedPlace: sessionKey('unloaded-place'),
  /** The number of the last history entry that the page has added in this tab. */
  lastEntry: sessionKey('last-entry'),
  visit: (entry: number): StorageKey => sessionKey(`visit.${entry}`),
  /** The run of an area that the reader has left. */
  left: (area: AreaId): StorageKey => sessionKey(`left.${area}`),
  /** Only the first release wrote this key. */
  firstRun: sessionKey('run'),
} as const;

/** Whether a key in localStorage is the playground's, and not that of another page at this origin. */
export const isOwnLocalKey = (key: string): boolean => /^(react-resizable-panels:)?raft-playground\./.test(key);

/** The keys of what the user has typed. */
export const TYPED_WORK_KEYS: readonly StorageKey[] = [
  STORAGE_KEYS.exercises,
  STORAGE_KEYS.draft,
  STORAGE_KEYS.lessonDraft,
  STORAGE_KEYS.questions,
  STORAGE_KEYS.copies,
];

/** Values that the browser refused to store, by key. They stay in memory, so that the user can still export them. */
const unsaved = new Map<string, string | null>();

const watchers = new Set<(key: string) => void>();

function notifyWatchers(key: string): void {
  for (const watcher of watchers) watcher(key);
}

/** What stands in for localStorage in a single file that a server serves (storageCopy.ts). Null everywhere else. */
let wrapper: TextStorage | null = null;

const storageAt = (where: StorageKey['where']): TextStorage =>
  (where === 'localStorage' && wrapper) || globalThis[where];

/** Sends all later reads and writes of localStorage through a wrapper. Returns it, or null if storage is blocked. */
export function wrapLocalStorage<Wrapper extends TextStorage>(
  wrap: (storage: Storage, onChange: (key: string) => void) => Wrapper,
): Wrapper | null {
  try {
    const wrapped = wrap(localStorage, notifyWatchers);
    wrapper = wrapped;
    return wrapped;
  } catch {
    return null;
  }
}

export const isUnsaved = ({ key }: StorageKey): boolean => unsaved.has(key);

/** Returns null if nothing is saved, or if the browser blocks storage (a private window, a sandboxed iframe). */
export const readStorage = (slot: StorageKey): string | null =>
  isUnsaved(slot) ? (unsaved.get(slot.key) ?? null) : readBrowserStorage(slot);

/** Returns what a reload would find, without the values that are only in memory. */
export function readBrowserStorage({ key, where }: StorageKey): string | null {
  try {
    return storageAt(where).getItem(key);
  } catch {
    return null;
  }
}

/** The keys of the runs that this tab has stored: those of its history entries, oldest first, and then those of left areas. */
export function storedVisitKeys(): StorageKey[] {
  try {
    const keys = Array.from({ length: sessionStorage.length }, (_, index) => sessionStorage.key(index) ?? '');
    const names = keys.filter((key) => key.startsWith(SESSION_PREFIX)).map((key) => key.slice(SESSION_PREFIX.length));
    const entries = names.flatMap((name) => /^visit\.(\d+)$/.exec(name)?.[1] ?? []).map(Number);
    const areas = AREA_IDS.map((id) => STORAGE_KEYS.left(id)).filter(({ key }) => keys.includes(key));
    return [...entries.toSorted((a, b) => a - b).map(STORAGE_KEYS.visit), ...areas];
  } catch {
    return [];
  }
}

/** Saves a text in this browser, or deletes it (null). */
export function writeStorage(slot: StorageKey, text: string | null): void {
  const { key, where } = slot;
  try {
    if (text === null) storageAt(where).removeItem(key);
    else storageAt(where).setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text); // The storage is forbidden, or full.
  }
  notifyWatchers(key);
}

/** Whether the browser lets this tab store anything. Every tab that can has stored the number of its last entry. */
export const canStoreInTab = (): boolean => readBrowserStorage(STORAGE_KEYS.lastEntry) !== null;

/** Like `writeStorage`, but keeps the text only in memory and leaves the browser's storage unchanged. */
export function writeMemoryOnly({ key }: StorageKey, text: string | null): void {
  unsaved.set(key, text);
  notifyWatchers(key);
}

/** Calls `listener` whenever any browser tab may have changed the key's value. Returns an unsubscribe function. */
export function watchStorageKey({ key }: StorageKey, listener: () => void): () => void {
  const watcher = (changed: string) => changed === key && listener();
  const inOtherTab = (event: StorageEvent) => watcher(event.key ?? key); // A null key means that the whole storage was cleared.
  // A page restored from the back/forward cache has missed the storage events.
  const onReturn = (event: PageTransitionEvent) => event.persisted && listener();
  watchers.add(watcher);
  addEventListener('storage', inOtherTab);
  addEventListener('pageshow', onReturn);
  return () => {
    watchers.delete(watcher);
    removeEventListener('storage', inOtherTab);
    removeEventListener('pageshow', onReturn);
  };
}

/** Returns the number stored in a browser history entry's state, or null. */
export function historyEntryNumber(state: unknown = history.state): number | null {
  return typeof state === 'object' && state !== null && 'entry' in state && typeof state.entry === 'number'
    ? state.entry
    : null;
}

/** Names the current URL and the length of the tab's history. A navigation that replaces its own entry changes neither. */
export const placeInHistory = (): string => `${history.length} ${location.href}`;

/** Whether Back stays in this document. */
export const hasEarlierHistoryEntry = (): boolean => Boolean(historyEntryNumber()) && !history.state.isFirst;

/**
 * Call this once, when the page starts. Chromium drops an entry's number if the address changes while a reload is on its way,
 * and loads the address from before. Enter in the address bar drops it too. This puts the number back.
 */
export function repairHistoryEntry(isReload: boolean): void {
  const unloaded = readStorage(STORAGE_KEYS.unloadedEntry);
  if (unloaded === null) return;
  writeStorage(STORAGE_KEYS.unloadedEntry, null);
  if (isReload && historyEntryNumber() === null) markHistoryEntry(Number(unloaded), 'replaceState');
}

const plainUrl = (): string => baseUrl() + location.search;

/** Stores a number in the current history entry, or pushes a new entry without the URL's fragment. */
export function markHistoryEntry(entry: number, how: 'replaceState' | 'pushState', isFirst = false): void {
  try {
    history[how]({ entry, isFirst }, '', how === 'pushState' ? plainUrl() : undefined);
  } catch {
    // A sandboxed iframe may not change the history.
  }
}

/** Changes the URL's fragment, without a new history entry. `fragment` begins with `#`, or is empty. */
export function replaceUrlFragment(fragment: string): void {
  if (location.href === plainUrl() + fragment) return;
  try {
    history.replaceState(history.state, '', plainUrl() + fragment);
  } catch {
    // A sandboxed frame may not change its URL, and nobody sees it.
  }
}

/** The area that a visit without a link begins in: the one that the reader chose last. */
export const readStartArea = (): 'learn' | 'play' => (readStorage(STORAGE_KEYS.home) === 'play' ? 'play' : 'learn');

export function saveStartArea(area: AreaId): void {
  if (area === 'learn' || area === 'play') writeStorage(STORAGE_KEYS.home, area);
}

/** Returns the area in which this browser tab's presentation began, or null if there is no presentation. */
export const readPresentedArea = (): AreaId | null =>
  AREA_IDS.find((id) => id === readStorage(STORAGE_KEYS.presented)) ?? null;

export const savePresentedArea = (area: AreaId | null): void => writeStorage(STORAGE_KEYS.presented, area);
