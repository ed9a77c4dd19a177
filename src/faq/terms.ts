// Turns a text into the terms that the search compares: stems of English words, and pairs of Chinese characters.
import { stemmer } from 'stemmer';
import { FILLER, OTHER_SUBJECTS, RAFT_NAMES, SYNONYMS } from './vocabulary.ts';

export const hasChinese = (text: string): boolean => /\p{Script=Han}/u.test(text);

/** Splits a text into runs of Chinese, and words of other letters and digits. Full-width letters become plain ones. */
export const wordsOf = (text: string): string[] =>
  text.normalize('NFKC').match(/\p{Script=Han}+|[\p{Script=Latin}\d]+|[^\P{L}\p{Script=Han}\p{Script=Latin}]+/gu) ?? [];

export const wordSet = (text: string): ReadonlySet<string> => new Set(wordsOf(text));

export const isCamelCase = (word: string): boolean => /[a-z][A-Z][a-z]/.test(word);

/** Splits `TestFigure8Unreliable3C` into Test, Figure, 8, Unreliable and 3C. `RPCs` stays whole. */
const partsOfName = (word: string): string[] =>
  word.match(/\d[A-Da-d](?![a-z])|2[Pp][Cc]|\d+|[A-Z]{2,}s?(?![a-z])|[A-Z]?[^A-Z\d]+|[A-Z]/g) ?? [];

const FILLER_WORDS = wordSet(FILLER);

export const isFiller = (word: string): boolean => FILLER_WORDS.has(word.toLowerCase());

/** A word's stem, or a piece of Chinese. Filler is kept at first, because it can be a part of a synonym: "no op". */
interface Token {
  readonly stem: string;
  readonly isFiller: boolean;
}

/** A part of a name is never filler, so that `votedFor` isn't just any vote. */
const englishTokens = (word: string): Token[] =>
  partsOfName(word).map((part) => ({ stem: stemmer(part), isFiller: isFiller(word) }));

const stemsOf = (phrase: string): string[] =>
  hasChinese(phrase) ? [phrase.trim()] : wordsOf(phrase).flatMap((word) => englishTokens(word).map(({ stem }) => stem));

/** Our terms for each synonym, by its stems with spaces between them. */
const OUR_TERMS: ReadonlyMap<string, readonly string[]> = new Map(
  SYNONYMS.trim()
    .split('\n')
    .flatMap((line) => {
      const [ours = '', others = ''] = line.split(':');
      return others.split(',').map((other) => [stemsOf(other).join(' '), stemsOf(ours)] as const);
    }),
);

const LONGEST_SYNONYM_WORDS = 3;

/** Matches the longest Chinese synonym or filler. The group makes `split` keep it. */
const KNOWN_CHINESE = new RegExp(
  `(${[...OUR_TERMS.keys(), ...FILLER_WORDS]
    .filter(hasChinese)
    .sort((a, b) => b.length - a.length)
    .join('|')})`,
);

/** Pairs work as well as `Intl.Segmenter`, which splits terms such as 多数派, and they're the same in every browser. */
function characterPairs(text: string): string[] {
  const characters = [...text];
  return characters.length === 1 ? characters : characters.slice(1).map((second, i) => `${characters[i]}${second}`);
}

const chineseTokens = (run: string): Token[] =>
  run
    .split(KNOWN_CHINESE)
    .flatMap((piece, i) => (i % 2 === 1 ? [piece] : characterPairs(piece)))
    .map((stem) => ({ stem, isFiller: isFiller(stem) }));

/** Most words repeat, and stemming them is the larger part of indexing. */
const knownTokens = new Map<string, readonly Token[]>();

function tokensOf(word: string): readonly Token[] {
  const known = knownTokens.get(word);
  if (known) return known;
  const tokens = hasChinese(word) ? chineseTokens(word) : englishTokens(word);
  knownTokens.set(word, tokens);
  return tokens;
}

const PHRASE_STARTS = new Set([...OUR_TERMS.keys()].filter((key) => key.includes(' ')).map((key) => key.split(' ')[0]));

/** Returns the terms for the longest synonym that starts at a token, or else for that token, and how many tokens they replace. */
function termsAt(tokens: readonly Token[], at: number): { terms: readonly string[]; length: number } {
  const { stem, isFiller } = tokens[at] as Token;
  for (let length = PHRASE_STARTS.has(stem) ? LONGEST_SYNONYM_WORDS : 1; length > 1; length--) {
    const phrase = tokens.slice(at, at + length).map((token) => token.stem);
    const terms = OUR_TERMS.get(phrase.join(' '));
    if (terms) return { terms, length };
  }
  return { terms: isFiller ? [] : (OUR_TERMS.get(stem) ?? [stem]), length: 1 };
}

/** Returns the terms of some words in their order, without filler, and with our words for synonyms. */
export function termsOfWords(words: readonly string[]): string[] {
  const tokens = words.flatMap(tokensOf);
  const found: string[] = [];
  for (let at = 0; at < tokens.length;) {
    const { terms, length } = termsAt(tokens, at);
    found.push(...terms);
    at += length;
  }
  return found;
}

export const termsOf = (text: string): string[] => termsOfWords(wordsOf(text));

export const RAFT_NAME_TERMS: ReadonlySet<string> = new Set(termsOf(RAFT_NAMES));

const DEFINITION =
  /^(?:in raft,? )?(?:what(?:['’]?s| is| are)|what does(?=.* mean)|define) (.+?)(?:[,?]| in | and |$)|什么是([^，,？?]+)|^(.+?)是什么/i;

/** Returns the terms of X in "What is X?", with spaces between them, or undefined for another kind of question. */
export function definedTerms(text: string): string | undefined {
  const subject = DEFINITION.exec(text.trim())?.slice(1).join('');
  if (subject === undefined) return undefined;
  const terms = termsOf(subject);
  return terms.filter((term) => terms.length === 1 || !RAFT_NAME_TERMS.has(term)).join(' ');
}

/** "Why" is filler, so "Why do we need a leader?" has the same terms as "What is a leader?". This tells them apart. */
export const asksWhy = (text: string): boolean => /\bwhy\b|为什么|为何|为啥/i.test(text);

const OTHER_SUBJECT_NAMES = wordSet(OTHER_SUBJECTS);

export const isOtherSubject = (word: string): boolean => OTHER_SUBJECT_NAMES.has(word.toLowerCase());
