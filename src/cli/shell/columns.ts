// Measures, cuts and wraps lines for a terminal.
import stringWidth from 'string-width';

export const columnsOf = (text: string): number => stringWidth(text);

export function cutTo(text: string, width: number): string {
  if (columnsOf(text) <= width) return text;
  const characters = [...text].slice(0, width);
  while (columnsOf(characters.join('')) >= width) characters.pop();
  return `${characters.join('')}…`;
}

/** A line may end after a word or a Chinese character, but not before punctuation. A very long word has several pieces. */
const PIECE = /\s*(?:\p{Script=Han}|[^\s\p{Script=Han}]{1,50})[，。、：；？！）”]{0,2}/gu;

/** All rows have the indent of the line. */
export function wrapTo(line: string, width: number): string[] {
  const indent = ' '.repeat(Math.max(0, line.search(/\S/)));
  const rows = [''];
  for (const piece of line.match(PIECE) ?? []) {
    if (columnsOf(rows.at(-1) + piece) <= width) rows[rows.length - 1] += piece;
    else rows.push(indent + piece.trimStart());
  }
  return rows;
}
