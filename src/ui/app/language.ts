// Chooses the page's language: from the URL, else from the user's saved choice, else from the browser.

import { languageInUrl, urlWithLanguage } from '../../links/linkLanguage.ts';
import type { Translation } from '../../translations/catalogue.ts';
import { type Language, pickLanguage } from '../../translations/languages.ts';
import { loadTranslation } from '../../translations/load.ts';
import { setTranslation } from '../../translations/translate.ts';
import { readerLanguage } from '../firstVisit/reader.ts';
import { notifyLoadFailure } from '../session/loadFailure.ts';
import { isEmbedded } from '../store/embedded.ts';
import { updateSaved } from '../store/saved/saved.ts';
import { STORAGE_KEYS } from '../store/saved/storage.ts';
import { hostQuery } from '../store/singleFile.ts';
import { pageStore } from '../store/store.ts';

export function initialLanguage(): Language {
  takeLanguageFromUrl();
  const language = readerLanguage();
  // The address will leave a static page's folder, and a reload must keep that folder's language.
  if (language !== readerLanguage('/')) setLanguageInUrl(language);
  return language;
}

/** Switches to the language in the URL. Called after the user has edited the URL of the open page. */
export async function applyLanguageFromUrl(): Promise<void> {
  const language = pickLanguage([takeLanguageFromUrl()]);
  if (language !== null) await switchTo(language);
}

/** Returns the URL's language and moves it to the query string, because the next run clears the fragment. */
function takeLanguageFromUrl(): string | null {
  const named = languageInUrl(location.href);
  if (named !== null) setLanguageInUrl(named);
  return named;
}

function setLanguageInUrl(tag: string): void {
  if (hostQuery() !== '') return; // With another query, the host may refuse a reload.
  try {
    history.replaceState(history.state, '', urlWithLanguage(location.href, tag));
  } catch {
    // A sandboxed iframe may not change its URL. Its fragment then stays too, so the language isn't lost.
  }
}

/** The language requested last. An earlier request may finish later, and must be ignored. */
let wanted: Language = 'en';

/** Switches the page's language and keeps the run. Returns false if the translation can't be fetched. */
export async function applyLanguage(
  language: Language,
  load: (language: Language) => Promise<Translation> = loadTranslation,
): Promise<boolean> {
  wanted = language;
  const translation = await load(language).catch(() => null);
  if (translation !== null && language === wanted && language !== pageStore.getState().language) {
    setTranslation(translation);
    pageStore.setState({ language, notices: [] }); // existing notices are in the old language
  }
  document.documentElement.lang = pageStore.getState().language;
  return translation !== null;
}

async function switchTo(language: Language): Promise<void> {
  if (!(await applyLanguage(language))) notifyLoadFailure();
}

/** Applies and saves the user's choice of language. Updates the URL too, so that a reload keeps the choice. */
export function chooseLanguage(language: Language): Promise<void> {
  if (!isEmbedded) updateSaved(STORAGE_KEYS.preferences, () => ({ language }));
  if (languageInUrl(location.href) !== null) setLanguageInUrl(language);
  return switchTo(language);
}
