// Recognises the sheet that a lecturer has exported: Canvas's gradebook (lib/gradebook_exporter.rb), or Moodle's grading
// worksheet (mod/assign/gradingtable.php).

import { type CsvDocument, readCsv } from '../files/csvDocument.ts';
import { decodeText, encodingOf } from '../files/decodeText.ts';
import { t } from '../translations/translate.ts';
import type { Platform } from './classFiles.ts';

export const MAX_SHEET_BYTES = 5_000_000;

export interface GradeSheetColumn {
  readonly index: number;
  readonly title: string;
  /** The points for a perfect answer, as the sheet writes them. Empty if it doesn't say. */
  readonly maximum: string;
}

export interface GradeSheetStudent {
  readonly row: number;
  readonly id: string;
  /** Empty if the sheet has no names. */
  readonly name: string;
  /** Moodle doesn't import a locked row's grade. `unknown`: the sheet says it in a word that we don't know. */
  readonly lock?: 'locked' | 'unknown' | undefined;
}

export interface GradeSheet {
  readonly platform: Platform;
  readonly csv: CsvDocument;
  /** The columns that could take the grades. There are none if the assignment has a scale instead of points. */
  readonly columns: readonly GradeSheetColumn[];
  readonly students: readonly GradeSheetStudent[];
  /** The columns that could name a student's group. */
  readonly groupColumns: readonly number[];
}

/** Reads `2`, `2.50`, `2,50` and `1,000.00`, also in full-width characters. Returns NaN for anything else. */
export function pointsIn(cell: string): number {
  const digits = cell
    .replace(/[\uff0c-\uff19]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[.,\s](?=\d{3}[.,])/, '')
    .replace(',', '.');
  return /^\d+(\.\d+)?$/.test(digits) ? Number(digits) : Number.NaN;
}

/** Returns a message if the file is neither platform's sheet, or is in a code page. */
export function readGradeSheet(bytes: Uint8Array): GradeSheet | string {
  if (bytes.length > MAX_SHEET_BYTES) return notASheetText();
  const decoded = decodeText(bytes);
  if (!decoded.ok && decoded.fault === 'zero-bytes')
    return t`This file can’t be read as text, so it isn’t a CSV export. Export the sheet again as CSV, or save it as “CSV UTF-8”.`;
  if (!decoded.ok)
    return t`Line ${decoded.line} of the sheet isn’t UTF-8, so it can’t be read. Use the export as you downloaded it, or else save the sheet as “CSV UTF-8”.`;
  // The copy keeps the byte order mark and the line ends, which `decodeText` drops.
  const text = new TextDecoder(encodingOf(bytes), { ignoreBOM: true }).decode(bytes);
  for (const separator of [',', ';', '\t'] as const) {
    const csv = readCsv(text, separator);
    const sheet = csv && (canvasSheet(csv) ?? moodleSheet(csv));
    if (sheet && sheet.students.length > 0) return sheet;
  }
  return notASheetText();
}

export const notASheetText = (): string =>
  t`This isn’t Canvas’s gradebook or Moodle’s grading worksheet, or it has no students or no column for grades. Export it again as CSV.`;

export const scaleText = (): string =>
  t`This assignment is graded on a scale, so points can’t be entered. Set its grade type to “Point” in Moodle, and download the worksheet again.`;

/** Returns why scores can't be scaled to a column's maximum, or null. */
export const maximumProblem = ({ title, maximum }: GradeSheetColumn): string | null =>
  maximum !== '' && Number.isNaN(pointsIn(maximum))
    ? t`The maximum of the column “${title}” is “${maximum}”, which can’t be read. Write it as a plain number, such as 10.`
    : null;

/** Under “Grade can be changed”, in the lecturer's language. The last words are 否 and 是. */
const NO = ['no', 'non', 'não', 'nein', 'nee', 'nej', 'nie', 'нет', 'いいえ', '\u5426'];
const YES = ['yes', 'oui', 'sim', 'sí', 'sì', 'ja', 'tak', 'да', 'はい', '\u662f'];

function readLock(cells: readonly string[]): GradeSheetStudent['lock'] {
  const words = cells.filter(Boolean).map((cell) => cell.toLowerCase());
  if (words.some((word) => NO.includes(word))) return 'locked';
  return words.length === 0 || words.some((word) => YES.includes(word)) ? undefined : 'unknown';
}

const indexOf = (cells: readonly string[], title: RegExp): number => cells.findIndex((cell) => title.test(cell));

/** A row with more cells than the header has a separator in a cell, so its columns can't be trusted. */
function studentsBelow(
  { rows }: CsvDocument,
  header: number,
  column: number,
  idCell: RegExp,
  nameColumns: readonly number[],
): GradeSheetStudent[] {
  return rows.flatMap((cells, row) => {
    const id = idCell.exec(cells[column] ?? '')?.[1];
    const name = nameColumns.flatMap((i) => cells[i] ?? []).join(' ');
    return row > header && id && cells.length <= (rows[header]?.length ?? 0) ? [{ row, id, name }] : [];
  });
}

function canvasSheet(csv: CsvDocument): GradeSheet | null {
  const header = csv.rows.findIndex((cells) =>
    [/^(Student|LastName)$/i, /^ID$/i].every((one) => indexOf(cells, one) >= 0),
  );
  const titles = csv.rows[header];
  if (!titles) return null;
  const maxima = csv.rows.find((cells) => indexOf(cells, /^Points\sPossible$/i) >= 0) ?? [];
  // Totals have “(read only)” for a maximum. One with a digit, such as 5E+01, is a number that can't be read.
  const open = titles
    .map((title, index) => ({ index, title, maximum: maxima[index] ?? '' }))
    .filter(
      ({ title, maximum }) =>
        !/^(Student|(Last|First)Name|(SIS \w+ |Integration )?ID|Root Account|Section|)$/i.test(title) &&
        (!/\p{L}/u.test(maximum) || /\p{N}/u.test(maximum)),
    );
  if (open.length === 0) return null;
  const names = [/^(Student|LastName)$/i, /^FirstName$/i].map((title) => indexOf(titles, title));
  const assignments = open.filter(({ title }) => /\(\d+\)$/.test(title));
  const students = studentsBelow(csv, header, indexOf(titles, /^ID$/i), /^(\d+)(\.0+)?$/, names);
  return { platform: 'Canvas', csv, columns: assignments.length > 0 ? assignments : open, students, groupColumns: [] };
}

/** The titles are in the lecturer's language. In any language, the id comes first, and the maximum follows the grade. */
function moodleSheet(csv: CsvDocument): GradeSheet | null {
  const idCell = /^\D+(\d+)$/;
  const isEnglish = (cells: readonly string[]) => indexOf(cells, /^Identifier$/i) >= 0;
  const header = csv.rows.findIndex(csv.rows.some(isEnglish) ? isEnglish : (cells) => cells.filter(Boolean).length > 2);
  const titles = csv.rows[header] ?? [];
  const idColumn = Math.max(0, indexOf(titles, /^Identifier$/i));
  const columnOf = (title: RegExp, otherwise: number) => (isEnglish(titles) ? indexOf(titles, title) : otherwise);
  const listed = studentsBelow(csv, header, idColumn, idCell, [columnOf(/^Full\sname$/i, 1)]);
  const [first = [], ...others] = listed.map(({ row }) => csv.rows[row] ?? []);
  const isSameForAll = (i: number) => others.every((cells) => cells[i] === first[i]);
  const maximum = columnOf(
    /^Maximum\sgrade$/i,
    first.findLastIndex((cell, i) => pointsIn(cell) > 0 && isSameForAll(i)),
  );
  // A scale takes the maximum's place, with one item in each line.
  const scale = columnOf(
    /^Scale$/i,
    first.findIndex((cell, i) => /[\r\n]/.test(cell) && isSameForAll(i) && (maximum < 0 || i <= maximum + 1)),
  );
  if (scale >= 0) return { platform: 'Moodle', csv, columns: [], students: listed, groupColumns: [] };
  const index = columnOf(/^Grade$/i, maximum - 1);
  if (index < 0 || index === idColumn) return null;
  const maxima = [first, ...others].flatMap((cells) => cells[maximum] || []);
  const points = maxima.find((cell) => pointsIn(cell) >= 0);
  const columns = [{ index, title: titles[index] ?? '', maximum: points ?? maxima[0] ?? '' }];
  // The state of a marking workflow can come between the maximum and the lock.
  const locks = [1, 2].map((offset) => columnOf(/^Grade\scan\sbe\schanged$/i, maximum + offset));
  const students = listed.map((one) => ({
    ...one,
    lock: readLock(locks.map((i) => csv.rows[one.row]?.[i] ?? '')),
  }));
  // The group follows the status. That follows the id, and the name and e-mail address if the sheet has them.
  const afterStatus = [...titles.keys()].slice(Math.max(0, indexOf(first.slice(0, index), /@.+\./)) + 2, index);
  const groupColumns = isEnglish(titles) ? [indexOf(titles, /^Group$/i)].filter((i) => i >= 0) : afterStatus;
  return { platform: 'Moodle', csv, columns, students, groupColumns };
}
