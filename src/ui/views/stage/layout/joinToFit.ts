// Joins as many texts as fit in a line. A text that doesn't fit is left out, so that no text on the stage is cut off.
import { type FontOptions, textWidth } from '../../../theme/textWidth.ts';

/** `texts` are in order of importance, and `size` is the font size. Returns '' if even the first text doesn't fit. */
export function joinToFit(texts: readonly string[], maxWidth: number, size: number, face: FontOptions = {}): string {
  const fits = (text: string) => textWidth(text, size, face) <= maxWidth;
  const [first = '', ...others] = texts;
  if (!fits(first)) return '';
  return others.reduce((line, text) => {
    const longer = `${line} · ${text}`;
    return fits(longer) ? longer : line;
  }, first);
}
