// Parts of regular expressions that look for words of any language.

/** Matches these words as they are. */
export const literal = (words: string): string => words.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

const SPACED_LETTER = '[\\p{Script=Latin}\\p{Script=Cyrillic}\\p{Script=Greek}\\d_]';

/** In the place of `\b`, with the flag `u`. Chinese has no spaces, so a word can begin and end beside each of its characters. */
export const WORD_EDGE = `(?!(?<=${SPACED_LETTER})${SPACED_LETTER})`;
