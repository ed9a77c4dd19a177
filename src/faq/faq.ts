// The one search of the page and the shell: loads what it needs, and returns results in the reader's language.
import { ENGLISH } from '../translations/catalogue.ts';
import type { Language } from '../translations/languages.ts';
import { loadQuestionTexts, loadTranslation } from '../translations/load.ts';
import { t, withTranslation } from '../translations/translate.ts';
import { ACTION_WORDINGS } from './actionWordings.ts';
import { allEntries } from './entries.ts';
import { type Entry, entryKey } from './entry.ts';
import { createIndex, type EntryIndex } from './entryIndex.ts';
import { loadQuestionWordings, withQuestionWordings } from './questionWordings.ts';
import { type Answers, bestAnswers } from './ranking.ts';
import { SETTING_WORDINGS } from './settingWordings.ts';
import { hasChinese } from './terms.ts';

export interface Faq {
  /** `extra` are the page's settings and actions. They're indexed again whenever it's another array. */
  readonly ask: (typed: string, extra?: readonly Entry[]) => Answers;
}

const NO_ENTRIES: readonly Entry[] = [];

/** The language whose texts are searched. It depends on the question, and not on the reader's language. */
export const languageOfQuestion = (typed: string): Language => (hasChinese(typed) ? 'zh-Hans' : 'en');

const indexes = new Map<Language, EntryIndex>();

function withWordings(entry: Entry): Entry {
  const wordings = ACTION_WORDINGS[entry.id] ?? SETTING_WORDINGS[entry.id];
  return wordings ? { ...entry, wordings: `${entry.wordings ?? ''} | ${t(wordings)}` } : entry;
}

/** Loads the search for questions in a language. Only the first call for each language takes time. */
export async function loadFaq(language: Language): Promise<Faq> {
  const [wordings] = await Promise.all([loadQuestionWordings(language), loadQuestionTexts()]);
  // Every index has the English texts too, because askers mix in words such as `leader`.
  const translations = [...new Set([ENGLISH, await loadTranslation(language)])];
  const inEachLanguage = <T>(make: () => T): T[] => translations.map((one) => withTranslation(one, make));
  const index =
    indexes.get(language) ?? createIndex(inEachLanguage(() => withQuestionWordings(allEntries(), wordings)));
  indexes.set(language, index);
  return {
    ask(typed, extra = NO_ENTRIES) {
      index.setExtra(extra, (entry) => inEachLanguage(() => withWordings(entry)));
      const shown = new Map([...allEntries(), ...extra].map((entry) => [entryKey(entry), entry]));
      const answers = bestAnswers(index, typed);
      return { ...answers, entries: answers.entries.flatMap((entry) => shown.get(entryKey(entry)) ?? []) };
    },
  };
}
