// The language of the shell commands that have more than one: `trace`, `record` and `run`.
import { LANGUAGES, type Language, languageFor } from '../translations/languages.ts';
import { loadAll } from '../translations/loadAll.ts';
import { setTranslation, t } from '../translations/translate.ts';
import { eitherOf } from '../wording/richText.ts';
import { ownWords, runProgram, UsageError } from './program.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** The first of POSIX's variables that is set decides. Windows has none of them, but `Intl` knows its language. */
export function localeLanguage({ LC_ALL, LC_MESSAGES, LANG }: Variables): Language {
  return languageFor([LC_ALL || LC_MESSAGES || LANG || Intl.DateTimeFormat().resolvedOptions().locale]) ?? 'en';
}

/** With one dash too, as `record` takes its options. */
const OPTION = /^--?lang(?:=(.*))?$/s;

/** The language to speak, and the words without `--lang`. JSON is for programs, and always English. Throws a UsageError. */
export function readLanguage(
  words: readonly string[],
  locale: Language,
): { readonly language: Language; readonly rest: readonly string[] } {
  const at = ownWords(words).findIndex((word) => OPTION.test(word));
  if (at < 0)
    return { language: ownWords(words).some((word) => /^--?json(=true)?$/.test(word)) ? 'en' : locale, rest: words };
  const attached = OPTION.exec(words[at] ?? '')?.[1];
  const named = languageFor([attached ?? words[at + 1]]);
  if (named === null) throw new UsageError(t`--lang needs ${eitherOf(LANGUAGES)}.`);
  return readLanguage(words.toSpliced(at, attached === undefined ? 2 : 1), named);
}

/** `runProgram` in the user's language. */
export function runTranslated(
  usage: () => string,
  main: (words: readonly string[]) => number | Promise<number>,
): Promise<void> {
  return runProgram(usage, main, async (words) => {
    const { language, rest } = readLanguage(words, localeLanguage(process.env));
    setTranslation(await loadAll(language));
    return rest;
  });
}
