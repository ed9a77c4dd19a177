// Other ways to ask each question. They aren't beside the questions, so that a link to one doesn't wait for them.
import type { Language } from '../translations/languages.ts';
import { currentLanguage } from '../translations/translate.ts';
import type { Entry } from './entry.ts';
import en from './questionWordings/en.json' with { type: 'json' };

/**
 * The wordings of each question's id, separated by ` | `. Each language lists its own, so they aren't translations.
 * The fixed words of an error message stand in “quotes”, which makes the search sure of a pasted line that has them.
 */
type Wordings = Readonly<Record<string, string>>;

type WordingsByLanguage = Readonly<Partial<Record<Language, Wordings>>>;

const LOADERS: Readonly<Record<Language, () => Promise<Wordings>>> = {
  en: async () => en,
  'zh-Hans': async () => (await import('./questionWordings/zh-Hans.json')).default,
};

/** Loads the wordings of a language, and the English ones. */
export const loadQuestionWordings = async (language: Language): Promise<WordingsByLanguage> => ({
  en,
  [language]: await LOADERS[language](),
});

/** Gives each question its wordings in the current language. */
export function withQuestionWordings(entries: readonly Entry[], wordings: WordingsByLanguage): Entry[] {
  const byId = wordings[currentLanguage()];
  return entries.map((entry) => (entry.kind === 'question' ? { ...entry, wordings: byId?.[entry.id] ?? '' } : entry));
}
