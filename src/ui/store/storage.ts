// The only place that touches what this browser keeps for the page: its storage and the entries of its history.
// docs/saved-work.md lists what is kept. A key that has been released never changes.
import { AREAS, type AreaId } from './areas.ts';

/** A place for one text. `sessionStorage` is for this tab alone. */
export interface Slot {
  readonly key: string;
  readonly where: 'localStorage' | 'sessionStorage';
}

const lasting = (name: string): Slot => ({ key: `raft-playground.${name}`, where: 'localStorage' });
const ofTab = (name: string): Slot => ({ key: `raft-playground.${name}`, where: 'sessionStorage' });

export const SLOTS = {
  /** public/early.js reads the theme from it before the page is drawn. */
  preferences: lasting('preferences'),
  lessons: lasting('lessons'),
  exercises: lasting('exercises'),
  draft: lasting('draft'),
  lessonDraft: lasting('lesson-draft'),
  copies: lasting('copies'),
  home: lasting('home'),
  /** react-resizable-panels chooses the key and the format. */
  layout: (key: string): Slot => ({ key, where: 'localStorage' }),
  presented: ofTab('presented'),
  allowedCode: ofTab('allowed-code'),
  visit: (entry: number): Slot => ofTab(`visit.${entry}`),
  /** The run of an area that the reader has left. */
  left: (area: AreaId): Slot => ofTab(`left.${area}`),
  /** Only the first release wrote it. */
  firstRun: ofTab('run'),
} as const;

/** By key, what the browser has refused to keep. It lasts until the page is closed, so it can still be saved to a file. */
const unsaved = new Map<string, string | null>();

const watchers = new Set<(key: string) => void>();

export const isUnsaved = ({ key }: Slot): boolean => unsaved.has(key);

/** Null if nothing is saved, or the browser doesn't allow it (a private window, a sandboxed frame). */
export function recall({ key, where }: Slot): string | null {
  if (unsaved.has(key)) return unsaved.get(key) ?? null;
  try {
    return globalThis[where].getItem(key);
  } catch {
    return null;
  }
}

/** Saves a text in this browser, or deletes it (null). */
export function keep(slot: Slot, text: string | null): void {
  const { key, where } = slot;
  try {
    if (text === null) globalThis[where].removeItem(key);
    else globalThis[where].setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text); // The storage is forbidden, or full.
  }
  for (const watcher of watchers) watcher(key);
}

/** Like `keep`, but what the browser has stays as it is. */
export function keepUnsaved({ key }: Slot, text: string | null): void {
  unsaved.set(key, text);
  for (const watcher of watchers) watcher(key);
}

/** Calls `listener` whenever this tab or another one may have changed the text. Returns how to stop that. */
export function watchSlot({ key }: Slot, listener: () => void): () => void {
  const watcher = (changed: string) => changed === key && listener();
  const inOtherTab = (event: StorageEvent) => watcher(event.key ?? key); // Null: all is cleared.
  // A page that comes back from the browser's cache has missed the events.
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

/** The number in the state of an entry of the browser's history; null: it has none. */
export function entryNumber(state: unknown = history.state): number | null {
  return typeof state === 'object' && state !== null && 'entry' in state && typeof state.entry === 'number'
    ? state.entry
    : null;
}

/** Marks the current entry with its number, or begins one that the address doesn't describe. */
export function markEntry(entry: number, how: 'replaceState' | 'pushState'): void {
  try {
    history[how]({ entry }, '', how === 'pushState' ? location.pathname + location.search : undefined);
  } catch {
    // A sandboxed frame may not.
  }
}

/** The area that a visit without a link begins in: the one that the reader chose last. */
export const readHome = (): 'learn' | 'play' => (recall(SLOTS.home) === 'play' ? 'play' : 'learn');

export function keepHome(area: AreaId): void {
  if (area === 'learn' || area === 'play') keep(SLOTS.home, area);
}

/** The area that a presentation in this tab of the browser began in; null: there's none. */
export const presentedArea = (): AreaId | null => AREAS.find(({ id }) => id === recall(SLOTS.presented))?.id ?? null;

export const keepPresentedArea = (area: AreaId | null): void => keep(SLOTS.presented, area);
