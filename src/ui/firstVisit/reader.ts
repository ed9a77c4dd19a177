// What both the script in the HTML and the page have to know about the reader.
import { languageInUrl } from '../../links/linkLanguage.ts';
import { languageOfStaticPage } from '../../links/staticPages.ts';
import { tryParseJson } from '../../model/base/tryParseJson.ts';
import { type Language, pickLanguage } from '../../translations/languages.ts';
import { readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';

/** The language that the page at this path opens in. */
export function readerLanguage(path: string = location.pathname): Language {
  const saved = tryParseJson(readStorage(STORAGE_KEYS.preferences) ?? '') as { language?: unknown } | null | undefined;
  const wishes = [languageInUrl(location.href), saved?.language, languageOfStaticPage(path), ...navigator.languages];
  return pickLanguage(wishes) ?? 'en';
}

export const navigationType = (): NavigationTimingType | undefined =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[])[0]?.type;

/** Whether the page was reloaded or restored. It then shows the saved run, not the URL's run. */
export function isReload(): boolean {
  const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded === true;
  return wasDiscarded || navigationType() === 'reload' || navigationType() === 'back_forward';
}
