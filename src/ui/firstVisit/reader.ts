// What both the script in the HTML and the page have to know about the reader.
import { languageInUrl } from '../../links/linkLanguage.ts';
import { languageOfStaticPage } from '../../links/staticPages.ts';
import { tryParseJson } from '../../model/base/tryParseJson.ts';
import { type Language, pickLanguage } from '../../translations/languages.ts';
import { placeInHistory, readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';
import { isSingleFile, savedLink } from '../store/singleFile.ts';

/** The language that the page at this path opens in. */
export function readerLanguage(path: string = location.pathname): Language {
  const saved = tryParseJson(readStorage(STORAGE_KEYS.preferences) ?? '') as { language?: unknown } | null | undefined;
  const pageLanguage = isSingleFile ? languageInUrl(savedLink ?? '') : languageOfStaticPage(path);
  const wishes = [languageInUrl(location.href), saved?.language, pageLanguage, ...navigator.languages];
  return pickLanguage(wishes) ?? 'en';
}

let navigation: NavigationTimingType | undefined;

/**
 * Returns how the page was loaded. Going to the address that the tab already has, as with Enter in the address bar, counts as a
 * reload. The first answer is kept, because the page changes its address later.
 */
export function navigationType(): NavigationTimingType | undefined {
  if (navigation) return navigation;
  const type = (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[])[0]?.type;
  const isSamePlace = type === 'navigate' && readStorage(STORAGE_KEYS.unloadedPlace) === placeInHistory();
  navigation = isSamePlace ? 'reload' : type;
  return navigation;
}

/** Whether the page was reloaded or restored. It then shows the saved run, not the URL's run. */
export function isReload(): boolean {
  const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded === true;
  return wasDiscarded || navigationType() === 'reload' || navigationType() === 'back_forward';
}
