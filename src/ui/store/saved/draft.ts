// Saves the script that the user has edited last in this browser, until they discard it.

import { pageStore } from '../store.ts';
import { currentVersion } from '../texts.ts';
import { addBackups, deleteBackup, replaceWithBackup } from './saved.ts';
import { readStorage, STORAGE_KEYS } from './storage.ts';

/** The draft as this browser tab last read or saved it; null if there is no edited draft. */
let own: string | null = null;

/** Saves the draft. All browser tabs share one storage key, so another tab's draft is backed up first. */
function save(draft: string | null): void {
  const saved = readStorage(STORAGE_KEYS.draft);
  const isOthers = saved !== null && saved !== own && saved !== draft;
  if (draft !== null) replaceWithBackup(STORAGE_KEYS.draft, draft, isOthers ? { of: 'draft', text: saved } : null);
  else if (!isOthers) replaceWithBackup(STORAGE_KEYS.draft, null, null);
  // Another tab has backed up this tab's old draft. Delete that outdated backup.
  if (own !== null && own !== saved) deleteBackup({ of: 'draft', text: own });
  own = draft;
}

/** Replaces the scenario draft, and backs up the saved draft. */
export function replaceScenarioDraft(draft: string): void {
  own = null;
  save(draft);
  pageStore.setState({ draft });
}

/** Moves the scenario draft to the backups. */
export function discardScenarioDraft(): void {
  const { draft } = pageStore.getState();
  if (draft === null) return;
  const copy = { of: 'draft', text: draft };
  if (readStorage(STORAGE_KEYS.draft) === draft) replaceWithBackup(STORAGE_KEYS.draft, null, copy);
  else addBackups([copy]);
  own = null;
  pageStore.setState({ draft: null });
}

/** Restores the saved draft and saves every change. */
export function watchDraft(): void {
  own = readStorage(STORAGE_KEYS.draft) || null;
  if (own !== null) pageStore.setState({ draft: own });
  let isChanged = false;
  pageStore.subscribe(
    ({ draft }) => draft,
    (draft) => {
      isChanged = true;
      save(draft);
    },
  );
  // Save again on leaving, because another browser tab may have overwritten this tab's draft.
  addEventListener('pagehide', () => {
    if (own !== null && (isChanged || own === currentVersion(pageStore.getState().texts)?.text)) save(own);
  });
}
