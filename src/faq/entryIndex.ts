// The index of the search: which entries have a term, and which words exist.
import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import { type Entry, entryKey } from './entry.ts';
import { asksWhy, definedTerms, hasChinese, isCamelCase, RAFT_NAME_TERMS, termsOfWords, wordsOf } from './terms.ts';
import { SYNONYMS } from './vocabulary.ts';

/** An entry with the terms of all its languages. */
export interface IndexedEntry {
  readonly entry: Entry;
  /** Its titles, as `plainText` writes them. */
  readonly titles: readonly string[];
  /** The terms of each title and wording. */
  readonly names: readonly (readonly string[])[];
  /** Those of `names` that ask why. */
  readonly whyNames: readonly (readonly string[])[];
  /** What its titles and wordings ask to have defined, as `definedTerms` writes it. */
  readonly defines: readonly string[];
  /** The error messages that its titles and wordings have in “quotes”, as `plainText` writes them. */
  readonly messages: readonly string[];
  readonly answer: readonly string[];
  readonly details: readonly string[];
}

/** The spelling of each word in our texts, by its lower case: `commitindex` gives `commitIndex`. */
export type Spellings = SearchableMap<string>;

export interface EntryIndex {
  readonly spellings: Spellings;
  readonly all: () => IndexedEntry[];
  readonly has: (term: string) => boolean;
  /** How much a term says about a question. */
  readonly weightOf: (term: string) => number;
  /** Returns the entries that have a term, each with its BM25 score. */
  readonly find: (term: string) => ReadonlyMap<IndexedEntry, number>;
  /** Returns the entries that have this title, apart from case and punctuation, or exactly this id, such as `vote-twice`. */
  readonly withTitle: (typed: string) => IndexedEntry[];
  /** Replaces the entries that the caller has added. `versionsOf` returns an entry in each language. */
  readonly setExtra: (entries: readonly Entry[], versionsOf?: (entry: Entry) => Entry[]) => void;
}

const FIELD_BOOSTS = { names: 2, answer: 1, details: 0.5 } as const;

export const plainText = (text: string): string => wordsOf(text).join('').toLowerCase();

/** `versions` is one entry in each language. `words` collects the words of its texts. */
function indexedEntry(versions: readonly Entry[], words: Set<string>): IndexedEntry {
  const termsOf = (text = ''): string[] => {
    const found = wordsOf(text);
    for (const word of found) words.add(word);
    return termsOfWords(found);
  };
  const entry = versions[0] as Entry;
  // The title of a stop or caption is that of its scenario, which is an entry itself.
  const named = entry.kind === 'stop' || entry.kind === 'caption' ? [] : versions;
  const names = named.flatMap(({ title, wordings }) => [title, ...(wordings?.split('|') ?? [])]);
  const nameTerms = names.map((name) => termsOf(name));
  return {
    entry,
    titles: named.map(({ title }) => plainText(title)),
    names: nameTerms,
    whyNames: nameTerms.filter((_, i) => asksWhy(names[i] as string)),
    defines: names.flatMap((name) => definedTerms(name) || []),
    messages: (names.join('|').match(/“[ -~]+”/g) ?? []).map(plainText),
    answer: versions.flatMap(({ answer }) => termsOf(answer)),
    details: versions.flatMap(({ details }) => termsOf(details)),
  };
}

/**
 * Rare terms say most. But "in Raft" and "make" fit every question, and a lone Chinese character is mostly grammar. A pair that we don't
 * know mostly spans two words, and such a number is a line, a version or an id.
 */
function importance(term: string, count: number): number {
  if (RAFT_NAME_TERMS.has(term) || term === 'make') return 0.3;
  if (count === 0 && /^\d+$/.test(term)) return 0.1;
  return hasChinese(term) && (term.length === 1 || count === 0) ? 0.3 : 1;
}

/** `languages` has the same entries in the same order, once for each language. */
export function createIndex(languages: readonly (readonly Entry[])[]): EntryIndex {
  const search = new MiniSearch<IndexedEntry>({
    fields: Object.keys(FIELD_BOOSTS),
    extractField: (one, field) =>
      field === 'id' ? entryKey(one.entry) : one[field as keyof typeof FIELD_BOOSTS].flat().join(' '),
    tokenize: (terms) => terms.split(' '),
    processTerm: (term) => term,
    searchOptions: { boost: FIELD_BOOSTS },
  });
  const byKey = new Map<string, IndexedEntry>();
  const spellings: Spellings = new SearchableMap();
  /** How many entries have each term. */
  const counts = new Map<string, number>();

  function count({ names, answer, details }: IndexedEntry, change: number): void {
    for (const term of new Set([...names.flat(), ...answer, ...details]))
      counts.set(term, (counts.get(term) ?? 0) + change);
  }

  function add(entries: readonly (readonly Entry[])[], words = new Set<string>()): void {
    for (const one of entries.map((versions) => indexedEntry(versions, words))) {
      byKey.set(entryKey(one.entry), one);
      search.add(one);
      count(one, 1);
    }
    for (const word of words) {
      const key = word.toLowerCase();
      if (!hasChinese(word) && (!spellings.has(key) || isCamelCase(word))) spellings.set(key, word);
    }
  }

  add(
    (languages[0] ?? []).map((_, i) => languages.map((entries) => entries[i] as Entry)),
    new Set(wordsOf(SYNONYMS)),
  );
  let extra: readonly Entry[] = [];
  return {
    spellings,
    all: () => [...byKey.values()],
    has: (term) => Boolean(counts.get(term)),
    weightOf(term) {
      const entries = counts.get(term) ?? 0;
      // The root flattens the inverse document frequency: in our texts, everyday words are rare, and Raft's are common.
      return importance(term, entries) * Math.sqrt(Math.log(1 + byKey.size / (entries + 4)));
    },
    find: (term) =>
      new Map(search.search(term).map(({ id, score }) => [byKey.get(id) as IndexedEntry, score * importance(term, 1)])),
    withTitle(typed) {
      const title = plainText(typed);
      const id = /[-/A-Z]/.test(typed) ? typed.trim() : null; // a plain word isn't meant as an id
      return [...byKey.values()].filter(({ titles, entry }) => titles.includes(title) || entry.id === id);
    },
    setExtra(entries, versionsOf = (entry) => [entry]) {
      if (entries === extra) return;
      for (const key of extra.map(entryKey)) {
        const old = byKey.get(key) as IndexedEntry;
        search.remove(old);
        count(old, -1);
        byKey.delete(key);
      }
      extra = entries;
      add(entries.map(versionsOf));
    },
  };
}
