// The words of a search. Chinese has no spaces between them.

/** Without what a search ignores: case, the form of an apostrophe, and the full-width letters of an input method. */
export const searchable = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll('’', "'");

/** Whether it's written without spaces, so that a word can begin anywhere in it. */
export const isUnspaced = (phrase: string): boolean => /\p{Script=Han}/u.test(phrase);

/** What was typed, cut at spaces, and where Chinese meets other characters. */
export const phrasesOf = (typed: string): string[] =>
  searchable(typed).match(/\p{Script=Han}+|[^\s\p{Script=Han}\u3001\u3002]+/gu) ?? [];

/** The same, with each Chinese phrase cut into its words. */
export function wordsOf(typed: string): string[] {
  return phrasesOf(typed).flatMap((phrase) => {
    if (!isUnspaced(phrase)) return [phrase];
    if (typeof Intl.Segmenter === 'undefined') return [...phrase]; // Firefox before 125
    return [...new Intl.Segmenter('zh', { granularity: 'word' }).segment(phrase)].map(({ segment }) => segment);
  });
}
