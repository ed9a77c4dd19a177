// Decides how much of the text before a key is quoted, so that the key stays in sight.
import { widthInLetters } from '../../theme/textWidth.ts';

/** If the key's line doesn't fit, at most this many characters stay before the key. */
const SHORT_LEAD_CHARS = 12;
/** dataTable.css narrows the spaces of a quote. */
const SPACE_LETTERS = 2 / 3;

function widthOf(text: string): number {
  const words = text.trim().split(/\s+/);
  return widthInLetters(words.join(''), 'code') + (words.length - 1) * SPACE_LETTERS;
}

/** Returns the excerpt without what must go at its beginning. CSS cuts the end. `room` is in letters of the code font. */
export function fitQuote(excerpt: readonly string[], key: string, room: number): readonly string[] {
  const [lead = '', ...rest] = excerpt;
  if (rest.length === 0) return excerpt;
  const [restOfLine] = ['', ...rest].join(key).split('\n');
  const lineStart = lead.lastIndexOf('\n') + 1;
  const inLine = lineStart > 0 ? `…${lead.slice(lineStart).trimStart()}` : lead;
  const letters = [...lead];
  const short = `…${letters
    .slice(-SHORT_LEAD_CHARS)
    .join('')
    .replace(/^\S*\s+/, '')}`;
  const fitting = [lead, inLine].find((text) => widthOf(text + restOfLine) <= room);
  return [fitting ?? (letters.length > SHORT_LEAD_CHARS ? short : lead), ...rest];
}
