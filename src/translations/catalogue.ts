// The files that translators edit, and the tables that are made of them for looking things up.
import type { Language } from './languages.ts';

/** A translation whose form depends on the number in the placeholder `by`. The forms are the categories of `Intl.PluralRules`. */
export type Plural = { readonly by: string; readonly other: string } & Partial<Record<Intl.LDMLPluralRule, string>>;

/** One file. Under the name of each source, it has that source's English texts with their translations. */
export type Catalogue = Readonly<Record<string, Readonly<Record<string, string | Plural>>>>;

/** `names`: what the catalogue calls the placeholders, in their English order. */
export interface Entry {
  readonly names: readonly string[];
  readonly text: string | Plural;
}

/** All that is said in a language, by `keyOf` the English. It's plain data, so it can be sent to a worker. */
export interface Translation {
  readonly language: Language;
  readonly texts: ReadonlyMap<string, Entry>;
  /** The titles, captions and questions of our own scenarios. They're apart, so that a user's title isn't taken for a button's name. */
  readonly scenarios: ReadonlyMap<string, Entry>;
}

export const ENGLISH: Translation = { language: 'en', texts: new Map(), scenarios: new Map() };

/** Stands for a placeholder in a key, because a template doesn't know the names of its values. */
export const GAP = '\0';

export const keyOf = (words: readonly string[]): string => words.join(GAP);

/** `{node} votes for {other}` as its three pieces of words and its two names. */
export function cutAtPlaceholders(text: string): { words: string[]; names: string[] } {
  const pieces = text.split(/\{(\w+)\}/);
  return { words: pieces.filter((_, i) => i % 2 === 0), names: pieces.filter((_, i) => i % 2 === 1) };
}

/** What hasn't been translated yet is left out, and so stays English. */
export function entriesOf(catalogues: readonly Catalogue[]): Map<string, Entry> {
  const entries = new Map<string, Entry>();
  for (const texts of catalogues.flatMap((catalogue) => Object.values(catalogue))) {
    for (const [english, text] of Object.entries(texts)) {
      const { words, names } = cutAtPlaceholders(english);
      if (text !== '') entries.set(keyOf(words), { names, text });
    }
  }
  return entries;
}
