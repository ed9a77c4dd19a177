// Measures text, for drawings that place their own labels. It works in the page and in workers.
import { binarySearch } from '../../model/base/binarySearch.ts';

const CHINESE = '"PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", "Source Han Sans SC"';
const TYPEFACE = '"Inter Variable"';

/** The families of `--font-text` and `--font-code` (theme/tokens.css) in every language, for canvases. A worker can't read CSS. */
export const FONTS = {
  text: `${TYPEFACE}, system-ui, "Segoe UI", "Noto Sans", ${CHINESE}, sans-serif`,
  code: `"JetBrains Mono Variable", ui-monospace, "Cascadia Mono", Menlo, "Noto Sans Mono", ${CHINESE}, monospace`,
} as const;

export interface FontOptions {
  readonly font?: keyof typeof FONTS;
  readonly weight?: number;
}

export const CODE_LETTER_EM = 0.6;
/** The average width of a letter in the text font. */
const TEXT_LETTER_EM = 0.5;

/** Chinese, Japanese and Korean characters are 1 em wide. */
const CJK_CHARACTERS = /[\u2e80-\u{10ffff}]/gu;

export const hasCjkCharacters = (text: string): boolean => text.search(CJK_CHARACTERS) >= 0;

/** Returns the width of a text in Latin letters. A Chinese character counts as about two letters. */
export function widthInLetters(text: string, font: keyof typeof FONTS = 'text'): number {
  const narrow = text.replace(CJK_CHARACTERS, '').length;
  return narrow + ([...text].length - narrow) / (font === 'code' ? CODE_LETTER_EM : TEXT_LETTER_EM);
}

/** Approximate letter widths of the text font, in em. Other letters have `DEFAULT_WIDTH_EM`. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[\u2e80-\u{10ffff}]/u, 1],
  [/[mwMW…→]/, 0.87],
  [/[ijlI\s.,:;·’'!|]/, 0.27],
  [/[frt1/()]/, 0.37],
  [/[\dA-Z]/, 0.64],
];
const DEFAULT_WIDTH_EM = 0.58;

/** Estimates a text's width in em. Bold letters are a little wider. */
function estimated(text: string, weight: number): number {
  const widthOf = (letter: string) => WIDTHS.find(([letters]) => letters.test(letter))?.[1] ?? DEFAULT_WIDTH_EM;
  return [...text].reduce((sum, letter) => sum + widthOf(letter), 0) * (1 + (weight - 400) / 8000);
}

/** Texts are measured at this font size and scaled, so that one measurement serves every zoom level. */
const MEASURED_SIZE_PX = 12;
/** The cache needs a limit, because labels with numbers keep changing. */
const MAX_CACHED_WIDTHS = 5000;

const typefaces: FontFaceSet | undefined = globalThis.document?.fonts;
const cache = new Map<string, number>();
let context: OffscreenCanvasRenderingContext2D | null = null;

typefaces?.addEventListener('loadingdone', () => cache.clear());

/** Measures a text's width in em. Returns null if there's no canvas (as in Node) or the font hasn't loaded yet. */
function measured(text: string, weight: number): number | null {
  if (typeof OffscreenCanvas === 'undefined' || typefaces?.check(`${MEASURED_SIZE_PX}px ${TYPEFACE}`) === false)
    return null;
  context ??= new OffscreenCanvas(1, 1).getContext('2d');
  if (context === null) return null;
  context.font = `${weight} ${MEASURED_SIZE_PX}px ${FONTS.text}`;
  return context.measureText(text).width / MEASURED_SIZE_PX;
}

/** Returns the width of one line of text, in the unit of the font size `size`. The default weight is the CSS `--weight`. */
export function textWidth(text: string, size: number, { font = 'text', weight = 420 }: FontOptions = {}): number {
  if (font === 'code') return widthInLetters(text, font) * CODE_LETTER_EM * size;
  const key = `${weight}${text}`;
  let width = cache.get(key);
  if (width === undefined) {
    width = measured(text, weight) ?? estimated(text, weight);
    if (cache.size >= MAX_CACHED_WIDTHS) cache.clear();
    cache.set(key, width);
  }
  return width * size;
}

/** Shortens a text with an ellipsis until it fits in `maxWidth`. Keeps at least one letter. */
export function truncateToWidth(text: string, maxWidth: number, size: number, face: FontOptions = {}): string {
  if (textWidth(text, size, face) <= maxWidth) return text;
  const letters = [...text];
  const cutAt = (end: number) => `${letters.slice(0, end).join('').trimEnd()}…`;
  const tooLong = binarySearch(letters.length, (end) => textWidth(cutAt(end), size, face) > maxWidth);
  return cutAt(Math.max(1, tooLong - 1));
}
