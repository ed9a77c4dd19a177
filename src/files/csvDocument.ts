// Reads a table as CSV, and changes some of its cells. All other bytes stay as they are, whatever the encoding.
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { decodeLeniently, decodeText, encodingOf } from './decodeText.ts';

export interface CellChange {
  readonly row: number;
  readonly column: number;
  /** Only ASCII, without quotes and line breaks. */
  readonly text: string;
}

export interface CsvDocument {
  /** The cells, without their quotes and surrounding spaces. In a code page, each byte beyond ASCII is U+FFFD. */
  readonly rows: readonly (readonly string[])[];
  readonly withChanges: (changes: readonly CellChange[]) => Uint8Array<ArrayBuffer>;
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
  cell
    .trim()
    .replace(/^"(.*)"$/s, '$1')
    .replaceAll('""', '"')
    .trim();

/** Returns null if the file isn't CSV with this separator. */
export function readCsv(bytes: Uint8Array, separator: ',' | ';' | '\t'): CsvDocument | null {
  const encoding = encodingOf(bytes);
  // Some bytes of a code page would pass for other letters in UTF-8, so all become one that never does.
  const isCodePage = getBOMEncoding(bytes) === null && !decodeText(bytes).ok;
  const rows = splitRows(
    decodeLeniently(isCodePage ? bytes.map((byte) => (byte < 0x80 ? byte : 0xff)) : bytes),
    separator,
  );
  // The same rows are split again with one character for each byte, or for each two of UTF-16. That can be undone exactly.
  const shifts = encoding === 'utf-16le' ? [0, 8] : encoding === 'utf-16be' ? [8, 0] : [0];
  let units = '';
  for (let at = 0; at < bytes.length; at += shifts.length)
    units += String.fromCharCode(shifts.reduce((unit, shift, i) => unit | ((bytes[at + i] ?? 0) << shift), 0));
  const [byteOrderMark = ''] = /^(?:\uFEFF|\xEF\xBB\xBF)/.exec(units) ?? [];
  const written = splitRows(units.slice(byteOrderMark.length), separator);
  if (!rows || written?.length !== rows.length) return null;
  return {
    rows: rows.map(({ cells }) => cells.map(unquoted)),
    withChanges(changes) {
      const changed = written.map(({ cells }) => [...cells]);
      for (const { row, column, text } of changes) {
        const cells = changed[row] ?? [];
        cells[column] = text.includes(separator) || cells[column]?.startsWith('"') ? `"${text}"` : text;
      }
      const all = byteOrderMark + written.map(({ end }, i) => `${changed[i]?.join(separator)}${end}`).join('');
      const width = shifts.length;
      return new Uint8Array(all.length * width).map(
        (_, i) => all.charCodeAt(Math.floor(i / width)) >> (shifts[i % width] ?? 0),
      );
    },
  };
}
