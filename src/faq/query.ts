// Reads what a user has typed: corrects typos, completes the last word, and looks up each term.
import type { EntryIndex, IndexedEntry, Spellings } from './entryIndex.ts';
import {
  definedTerms,
  hasChinese,
  isFiller,
  isOtherSubject,
  RAFT_NAME_TERMS,
  termsOf,
  termsOfWords,
  wordsOf,
} from './terms.ts';

export interface QueryTerm {
  /** The term, or the terms that an unfinished word can become. */
  readonly forms: readonly string[];
  /** The entries that have it, each with its score. */
  readonly scores: ReadonlyMap<IndexedEntry, number>;
  /** How much it says about the question. */
  readonly weight: number;
}

export interface Query {
  /** As they were typed. */
  readonly words: readonly string[];
  readonly terms: readonly QueryTerm[];
  /** What it asks to have defined, as `definedTerms` writes it. Bare key words ask for that too. */
  readonly defined: string;
  /** It asks how Raft behaves, and not how to do something. */
  readonly wantsExplanation: boolean;
}

const EXPLANATION =
  /\b(why|should|what (happens|if|is)|(how|when) (does|is|are)|can (an?|the)|(summar\w+|overview)( of)? raft|raft (summary|overview))\b|为什么|为何|会怎|怎么办|是什么|什么是/i;

/** Longer input is cut, so that a pasted page doesn't take long. */
const MAX_QUERY_CHARS = 400;

/** A shorter word is one typo away from too many others. */
const MIN_TYPO_LETTERS = 5;

/** From this length on, a word may have two typos. */
const MIN_TWO_TYPOS_LETTERS = 10;

const MAX_COMPLETIONS = 30;

export const totalWeight = (terms: readonly QueryTerm[]): number => terms.reduce((sum, { weight }) => sum + weight, 0);

/**
 * Returns the terms for words that none of our texts has. Numbers and Raft's names don't count. Neither does a lone Chinese
 * character, or a pair that overlaps a known term, since it spans two words.
 */
export function unknownTerms({ terms }: Query): QueryTerm[] {
  const known = terms.flatMap(({ forms, scores }) => (scores.size > 0 ? forms : [])).join('');
  const isWord = (form: string): boolean =>
    hasChinese(form)
      ? form.length > 1 && ![...form].some((one) => known.includes(one))
      : /\D/.test(form) && !RAFT_NAME_TERMS.has(form);
  return terms.filter(({ forms, scores }) => scores.size === 0 && forms.some(isWord));
}

const isKnown = (index: EntryIndex, word: string): boolean =>
  hasChinese(word) || isOtherSubject(word) || termsOf(word).every(index.has);

const swaps = (word: string): string[] =>
  Array.from(word.slice(1), (letter, i) => `${word.slice(0, i)}${letter}${word[i]}${word.slice(i + 2)}`);

/** Returns our spelling of a word with a typo, such as two swapped letters. The first letter is rarely wrong. */
function corrected(word: string, spellings: Spellings): string | undefined {
  if (word.length < MIN_TYPO_LETTERS) return undefined;
  const distances = word.length < MIN_TWO_TYPOS_LETTERS ? [1] : [1, 2];
  const near = [...swaps(word), ...distances.flatMap((distance) => [...spellings.fuzzyGet(word, distance).keys()])];
  return spellings.get(near.find((one) => one[0] === word[0] && spellings.has(one)) ?? '');
}

/** Returns a word as our texts write it. "Re" is dropped from a word such as "reapply", if only the rest is known. */
function spelled(index: EntryIndex, word: string): string {
  const lower = word.toLowerCase();
  const ours = index.spellings.get(lower);
  if (ours !== undefined || isKnown(index, word)) return ours ?? word;
  return corrected(lower, index.spellings) ?? index.spellings.get(lower.replace(/^re(?=.{4})/, '')) ?? word;
}

/** Returns the words that begin like this one, shortest first, without filler. */
function completions(start: string, spellings: Spellings): string[] {
  const words = [...spellings.atPrefix(start.toLowerCase()).values()].filter((word) => !isFiller(word));
  return words.sort((a, b) => a.length - b.length).slice(0, MAX_COMPLETIONS);
}

/** Returns the forms of each term. Readings differ only at their end, where the shortest decides how many terms there are. */
function formsOf(readings: readonly (readonly string[])[]): string[][] {
  const length = Math.min(...readings.map((terms) => terms.length));
  const forms = Array.from({ length }, (_, i) => [...new Set(readings.map((terms) => terms[i] as string))]);
  return [...new Map(forms.map((one) => [one.join(' '), one])).values()];
}

function lookUp(index: EntryIndex, forms: readonly string[]): QueryTerm {
  const scores = new Map<IndexedEntry, number>();
  for (const [entry, score] of forms.flatMap((form) => [...index.find(form)]))
    scores.set(entry, Math.max(score, scores.get(entry) ?? 0));
  return { forms, scores, weight: Math.min(...forms.map(index.weightOf)) };
}

/** A last word that is unknown may be unfinished. In a list (`isList`), any last word may be. */
export function readQuery(index: EntryIndex, typed: string, isList = false): Query {
  const text = typed.slice(0, MAX_QUERY_CHARS).normalize('NFKC');
  const words = wordsOf(text);
  const ours = words.map((word) => spelled(index, word));
  const last = words.at(-1) ?? '';
  const isWhole = isKnown(index, last);
  const endings = /[a-z\d]$/i.test(text) && (isList || !isWhole) ? completions(last, index.spellings) : [];
  const readings = endings.map((word) => termsOfWords([...ours.slice(0, -1), word]));
  if (isWhole || readings.length === 0) readings.push(termsOfWords(ours));
  const terms = formsOf(readings).map((forms) => lookUp(index, forms));
  return {
    words,
    terms,
    defined: definedTerms(text) ?? termsOfWords(ours).join(' '),
    wantsExplanation: EXPLANATION.test(text),
  };
}
