// Settings saved in this browser: theme, speed, shortcuts, panel sizes. They're never part of a link or a run.

import * as v from 'valibot';
import { tryParseJson } from '../../../model/base/tryParseJson.ts';
import { isEmbedded } from '../embedded.ts';
import { pageStore, type Theme } from '../store.ts';
import { readSaved, updateSaved } from './saved.ts';
import { readStorage, STORAGE_KEYS, writeStorage } from './storage.ts';

const Speed = v.pipe(v.number(), v.minValue(1 / 1000), v.maxValue(1));

const Layout = v.record(v.string(), v.pipe(v.number(), v.minValue(0), v.maxValue(100)));

/** Restores the preferences and saves all changes. Also sets [data-theme] on <html>. */
export function watchPreferences(): void {
  const kept = readSaved(STORAGE_KEYS.preferences);
  if ('theme' in kept) pageStore.setState({ theme: readTheme(kept.theme) });
  if (v.is(Speed, kept.speed)) pageStore.setState({ speed: kept.speed });
  if (kept.hasCharacterKeys === false) pageStore.setState({ hasCharacterKeys: false });
  // In an iframe, the parent page chooses the theme (public/early.js).
  if (isEmbedded) pageStore.setState({ theme: readTheme(document.documentElement.dataset.theme) });
  pageStore.subscribe(
    ({ theme }) => theme,
    (theme) => {
      if (theme === 'system') delete document.documentElement.dataset.theme;
      else document.documentElement.dataset.theme = theme;
    },
    { fireImmediately: true },
  );
  if (isEmbedded) return;
  // Save each preference separately, so that a change doesn't overwrite another tab's other preferences.
  pageStore.subscribe(
    ({ theme }) => theme,
    (theme) => updateSaved(STORAGE_KEYS.preferences, () => ({ theme })),
  );
  pageStore.subscribe(
    ({ hasCharacterKeys }) => hasCharacterKeys,
    (hasCharacterKeys) => updateSaved(STORAGE_KEYS.preferences, () => ({ hasCharacterKeys })),
  );
  let usual = pageStore.getState().speed;
  pageStore.subscribe(
    ({ speed, scenario }) => {
      if (scenario.setup.job === null) usual = speed; // don't save a MapReduce job's speed, because the next visit starts with a Raft cluster
      return usual;
    },
    (speed) => updateSaved(STORAGE_KEYS.preferences, () => ({ speed })),
  );
}

const readTheme = (word: unknown): Theme => (word === 'light' || word === 'dark' ? word : 'system');

/** Storage for react-resizable-panels. Ignores sizes that make no sense. */
export const panelLayoutStorage = {
  getItem(key: string): string | null {
    const text = readStorage(STORAGE_KEYS.layout(key));
    return text !== null && v.is(Layout, tryParseJson(text)) ? text : null;
  },
  setItem: (key: string, text: string): void => writeStorage(STORAGE_KEYS.layout(key), text),
};
