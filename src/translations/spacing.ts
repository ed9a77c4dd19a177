// Where spaces belong and sentences end. That depends on the characters, so it also works for texts that mix languages.

/** Scripts that have no spaces between words. */
const UNSPACED = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u;
/** Full-width punctuation, which has its space built in. */
const WIDE_MARK = /[\u3000-\u303f\uff00-\uff65]/;
const LATIN = /[A-Za-z0-9]/;

/**
 * What belongs between two texts, in the place of `gap`. Chinese has a space beside Latin words and digits, and nowhere else
 * (github.com/sparanoid/chinese-copywriting-guidelines).
 */
export function gapBetween(before: string, gap: string, after: string): string {
  const [left, right] = [before.slice(-1), after.slice(0, 1)];
  if (left === '' || right === '') return gap;
  if (WIDE_MARK.test(left + right) || (UNSPACED.test(left) && UNSPACED.test(right))) return gap.replaceAll(' ', '');
  const needsSpace = UNSPACED.test(left + right) && LATIN.test(left + right);
  return needsSpace && !gap.includes(' ') ? ` ${gap}` : gap;
}

/** A template's piece: spaces and markup (`**`, `<link>`), its words, and spaces and markup again. */
const EDGES = /^((?: |\*\*|<\/?\w+>)*)(.*?)((?: |\*\*|<\/?\w+>)*)$/s;

/** A template's pieces with the right spaces around these values. A translator can't know whether a value is `n1` or a Chinese noun. */
export function spacedAround(words: readonly string[], values: readonly string[]): string[] {
  return words.map((piece, i) => {
    const [before = '', after = ''] = [values[i - 1], values[i]];
    const [, head = '', core = '', tail = ''] = EDGES.exec(piece) ?? [];
    if (core === '') return gapBetween(before, head, after);
    return gapBetween(before, head, core) + core + gapBetween(core, tail, after);
  });
}

/** After the marks and spaces that end a sentence. `Intl.Segmenter` finds no end before a small letter, as in "… wins. n1 …". */
const SENTENCE_END = /(?<=[.!?]\s+)(?=\S)|(?<=[\u3002\uff01\uff1f][”’\uff09]*)(?=[^\s”’\uff09])/;

/** The sentences of a text, each with the space after it. */
export const sentencesOf = (text: string): readonly string[] => text.split(SENTENCE_END);
