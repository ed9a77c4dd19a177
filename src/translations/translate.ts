// Says things in the reader's language. The English stays where it's used, and is the key to its translation (docs/translations.md).
import { cutAtPlaceholders, ENGLISH, type Entry, keyOf, type Translation } from './catalogue.ts';
import type { Language } from './languages.ts';
import { spacedAround } from './spacing.ts';

/** One for the whole thread. No world depends on it, because worlds have codes and values, and the English of their scenario. */
let current: Translation = ENGLISH;

export const currentTranslation = (): Translation => current;

export const currentLanguage = (): Language => current.language;

export function setTranslation(translation: Translation): void {
  current = translation;
}

/** Words something in another language than the reader's. `say` must not be async. */
export function withTranslation<T>(translation: Translation, say: () => T): T {
  const before = current;
  current = translation;
  try {
    return say();
  } finally {
    current = before;
  }
}

/** For what programs read, such as JSON and transcripts. */
export const inEnglish = <T>(say: () => T): T => withTranslation(ENGLISH, say);

/** Computes something once for each language: a formatter, a regular expression, an empty cache for texts. */
export function perLanguage<T>(make: (language: Language) => T): () => T {
  const made = new WeakMap<Translation, T>();
  return () => {
    if (!made.has(current)) made.set(current, make(current.language));
    return made.get(current) as T;
  };
}

/** Pieces of words, and the values that stand between them. */
export interface Template<Value> {
  readonly words: readonly string[];
  readonly values: readonly Value[];
}

const pluralRules = perLanguage((language) => new Intl.PluralRules(language));

/** An entry's translation, with the values of the English in their new order. `textOf` says how a value will read. */
export function applyEntry<Value>(
  { names, text }: Entry,
  english: readonly Value[],
  textOf: (value: Value) => string,
): Template<Value> {
  const named = (name: string) => english[names.indexOf(name)] as Value;
  const numberIn = (name: string) => Number(textOf(named(name)).replace(/\D/g, ''));
  const form = typeof text === 'string' ? text : (text[pluralRules().select(numberIn(text.by))] ?? text.other);
  const translated = cutAtPlaceholders(form);
  const values = translated.names.map(named);
  return { words: spacedAround(translated.words, values.map(textOf)), values };
}

/** Tells texts apart that are the same in English only: `Play [as area]`. It's never shown. */
const SENSE = / \[as [^\]]+\]$/;

/** A template in the reader's language, or in English if it has no translation. For tags that make more than a string. */
export function translate<Value>(
  words: readonly string[],
  values: readonly Value[],
  textOf: (value: Value) => string,
): Template<Value> {
  const entry = current.language === 'en' ? undefined : current.texts.get(keyOf(words));
  if (entry) return applyEntry(entry, values, textOf);
  const last = words.at(-1) ?? '';
  return { words: last.endsWith(']') ? [...words.slice(0, -1), last.replace(SENSE, '')] : words, values };
}

export function filled({ words, values }: Template<string | number>): string {
  return values.reduce<string>((text, value, i) => `${text}${value}${words[i + 1]}`, words[0] ?? '');
}

declare const untranslated: unique symbol;

/** An English text that waits for `t`. It's a string, but its type hides that, so that nobody can show it as it is. */
export interface Untranslated {
  readonly [untranslated]: true;
}

/** Marks a text in a table, which is made before the language is known: later`Crash`. */
export const later = (words: TemplateStringsArray): Untranslated => words[0] as unknown as Untranslated;

/** A text in the reader's language: t`${id} is already down`, or `t(label)` for one that was marked with `later`. */
export function t(text: Untranslated): string;
export function t(words: TemplateStringsArray, ...values: readonly (string | number)[]): string;
export function t(text: Untranslated | TemplateStringsArray, ...values: readonly (string | number)[]): string {
  return filled(translate(Array.isArray(text) ? text : [String(text)], values, String));
}

/** Marks words that stay as they are in every language: lines of a scenario, code, messages of the labs' tests. */
export const verbatim = (words: TemplateStringsArray, ...values: readonly (string | number)[]): string =>
  filled({ words, values });
