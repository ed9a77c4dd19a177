// Reads a table as CSV, and changes some of its cells. The other cells, separators, quotes and line ends stay.
import { withLineFeeds } from './lineFeeds.ts';

export interface CellChange {
  readonly row: number;
  readonly column: number;
  /** Without quotes and line breaks. */
  readonly text: string;
}

export interface CsvDocument {
  /** The cells, without their quotes and surrounding spaces. */
  readonly rows: readonly (readonly string[])[];
  readonly withChanges: (changes: readonly CellChange[]) => string;
}

/** Returns each row's cells as they are written, and its line end. Returns null if a quote isn't closed. */
function splitRows(text: string, separator: string): { cells: string[]; end: string }[] | null {
  const cell = new RegExp(`( *"[^"]*(?:""[^"]*)*" *|(?! *")[^${separator}\r\n]*)(${separator}|\r\n?|\n|$)`, 'y');
  const rows: { cells: string[]; end: string }[] = [];
  for (let cells: string[] = []; ;) {
    const [, written, end = ''] = cell.exec(text) ?? [];
    if (written === undefined) return null;
    cells.push(written);
    if (end === separator) continue;
    rows.push({ cells, end });
    if (end === '') return rows;
    cells = [];
  }
}

const unquoted = (cell: string): string =>
  withLineFeeds(cell)
    .trim()
    .replace(/^"(.*)"$/s, '$1')
    .replaceAll('""', '"')
    .trim();

/** Returns null if the text isn't CSV with this separator. It may begin with a byte order mark. */
export function readCsv(whole: string, separator: ',' | ';' | '\t'): CsvDocument | null {
  const byteOrderMark = whole.startsWith('\uFEFF') ? '\uFEFF' : '';
  const rows = splitRows(whole.slice(byteOrderMark.length), separator);
  if (!rows) return null;
  return {
    rows: rows.map(({ cells }) => cells.map(unquoted)),
    withChanges(changes) {
      const changed = rows.map(({ cells }) => [...cells]);
      for (const { row, column, text } of changes) {
        const cells = changed[row] ?? [];
        cells[column] = text.includes(separator) || cells[column]?.startsWith('"') ? `"${text}"` : text;
      }
      return byteOrderMark + rows.map(({ end }, i) => `${changed[i]?.join(separator)}${end}`).join('');
    },
  };
}
