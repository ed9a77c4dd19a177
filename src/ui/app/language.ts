// The language of the page: the one that the address names, or else the reader's choice, or else the browser's.
import { ENGLISH } from '../../translations/catalogue.ts';
import { type Language, languageFor } from '../../translations/languages.ts';
import { setTranslation } from '../../translations/translate.ts';
import { notify, PART_MISSING } from '../session/notices.ts';
import { isEmbedded } from '../store/embedded.ts';
import { changeSaved, readSaved } from '../store/saved.ts';
import { SLOTS } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';

/** `?lang=zh`, or `&lang=zh` at the end of a link, where people add it. */
const NAMED = /([?#&]lang=)([\w-]*)/;

export function firstLanguage(): Language {
  const named = [location.search, location.hash].map((part) => NAMED.exec(part)?.[2]);
  return languageFor([...named, readSaved(SLOTS.preferences).language, ...navigator.languages]) ?? 'en';
}

/** The language that was asked for last. An earlier one may take longer to arrive. */
let wanted: Language = 'en';

/** Shows the page in a language. Its run stays as it is. If the catalogues can't be fetched, a notice says so. */
export async function speak(language: Language): Promise<void> {
  wanted = language;
  try {
    const translation =
      language === 'en' ? ENGLISH : await (await import('../../translations/load.ts')).loadTranslation(language);
    if (language !== wanted || language === pageStore.getState().language) return;
    setTranslation(translation);
  } catch {
    return notify(pageStore, PART_MISSING);
  }
  document.documentElement.lang = language;
  pageStore.setState({ language });
}

/** The reader's own choice. It lasts, also over a reload of an address that named another language. */
export function chooseLanguage(language: Language): Promise<void> {
  if (!isEmbedded) changeSaved(SLOTS.preferences, () => ({ language }));
  if (NAMED.test(location.href)) history.replaceState(history.state, '', location.href.replace(NAMED, `$1${language}`));
  return speak(language);
}
