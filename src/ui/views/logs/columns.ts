// The columns of the log table: their number, their width, and which of them are visible.
import type { LogIndex, Term } from '../../../model/base/ids.ts';
import { slice } from '../../../model/base/list.ts';
import type { ServerNode } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { opCellText } from '../../../wording/text/op.ts';
import { clamp } from '../../figures/geometry.ts';
import { textWidth, widthInLetters } from '../../figures/textWidth.ts';

/** The columns from one log index to another, both included. */
export interface ColumnRange {
  readonly first: LogIndex;
  readonly last: LogIndex;
}

export const indexesIn = ({ first, last }: ColumnRange): LogIndex[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** The free space on each side of an entry (logs.css). */
export const CELL_PADDING = 3;
/** The number of empty columns after the newest entry. They take at most a quarter of the view. */
const SPARE_COLUMNS = 2;
/** The number of columns rendered beyond each edge of the view, so that fast scrolling shows no gap. */
const OVERSCAN_COLUMNS = 3;

export function lastIndexOf({ raft }: Pick<ServerNode, 'raft'>): LogIndex {
  return raft.log.base + raft.log.entries.size;
}

/** The widths of the log table's parts, in page units. */
export interface TableMetrics {
  /** The minimum width of the column with the servers' names. */
  readonly header: number;
  /** The minimum width of an entry column. Null: `minColumnWidth` computes it from the entries. */
  readonly column: number | null;
  /** The width of everything in a cell except the operation and the term: borders, gaps and the check mark. */
  readonly beside: number;
  /** A column grows for operations of up to this many letters. `color=green` has 11. */
  readonly maxLetters: number;
  /** The part of a snapshot that stays in view while the entries scroll. */
  readonly snapshot: number;
  readonly gauge: number;
}

const WIDE: TableMetrics = { header: 72, column: 124, beside: 52, maxLetters: 11, snapshot: 156, gauge: 58 };
/** A narrow table has small gaps (logs.css), and its columns are only as wide as their operations need. */
const NARROW: TableMetrics = { header: 54, column: null, beside: 37, maxLetters: 8, snapshot: 46, gauge: 12 };
/** A table narrower than this has narrow columns. */
const NARROW_BELOW = 560;

/** `width` is the table's width in page units. */
export function tableMetricsFor(width: number): TableMetrics {
  return width < NARROW_BELOW ? NARROW : WIDE;
}

const MIN_LETTERS = 2;
const RECENT_ENTRIES = 16;

/** Returns the minimum column width in page units. On a phone it depends on the texts of the newest entries. */
export function minColumnWidth({ column, beside, maxLetters }: TableMetrics, servers: readonly ServerNode[]): number {
  if (column !== null) return column;
  const recent = servers.flatMap(({ raft: { log } }) =>
    slice(log.entries, log.entries.size - RECENT_ENTRIES, log.entries.size),
  );
  const digits = Math.max(1, ...recent.map(({ term }) => `${term}`.length));
  // With empty logs, the column is sized for the first no-op entry.
  const ops = recent.length === 0 ? [t`no-op`] : recent.map(({ op }) => opCellText(op).replace(/ (\+?=) /, '$1'));
  const letters = Math.ceil(Math.max(...ops.map((op) => widthInLetters(op, 'code'))));
  return Math.ceil(beside + (digits + clamp(letters, MIN_LETTERS, maxLetters)) * LETTER_WIDTH);
}

/** Returns `minWidth` or a little more, so that a whole number of columns fills the view. */
export function columnWidthOf(viewWidth: number, minWidth: number): number {
  return Math.floor(viewWidth / Math.max(1, Math.floor(viewWidth / minWidth)));
}

/** Counts all entries plus some spare columns, and at least fills the view. `min`: the spare columns needed to show nextIndex. */
export function columnCount(lastIndex: LogIndex, viewWidth: number, columnWidth: number, min = 0): number {
  const inView = Math.floor(viewWidth / columnWidth);
  const ahead = Math.max(Math.min(min, inView - 1), Math.min(SPARE_COLUMNS, Math.floor((inView - 1) / 4)));
  return Math.max(lastIndex + ahead, inView);
}

/** The width of one letter in a cell (entry.css). */
export const LETTER_WIDTH = 7.8;
const CHANGE_SIZE = 12;

/** Returns how many letters of an operation fit in a cell. `width` is in page units. */
export function maxLettersInCell(width: number, term: Term, { beside }: TableMetrics = WIDE): number {
  return Math.max(3, Math.floor((width - beside) / LETTER_WIDTH) - `${term}`.length);
}

/** Returns the first of the texts that fits in a cell, or the last text if none fits. */
export function fitMembersChangeText(
  texts: readonly string[],
  width: number,
  term: Term,
  metrics: TableMetrics = WIDE,
): string {
  const room = width - metrics.beside - `${term}`.length * LETTER_WIDTH;
  return texts.find((text) => textWidth(text, CHANGE_SIZE, { weight: 550 }) <= room) ?? texts.at(-1) ?? '';
}

/** Returns the columns to render when the table is scrolled by `scrolled` px. */
export function visibleColumns(scrolled: number, viewWidth: number, columnWidth: number, count: number): ColumnRange {
  const first = Math.floor(Math.max(0, scrolled) / columnWidth) + 1 - OVERSCAN_COLUMNS;
  const last = Math.ceil((Math.max(0, scrolled) + viewWidth) / columnWidth) + OVERSCAN_COLUMNS;
  return { first: Math.max(1, Math.min(first, count)), last: Math.min(count, last) };
}

/** Returns the distance of a column's left edge from that of the first column. */
export function columnLeft(index: LogIndex, columnWidth: number): number {
  return (index - 1) * columnWidth;
}

/** Whether the newest columns are in view. If so, the view scrolls along when the logs grow. */
export function isScrolledToEnd(
  scrolled: number,
  viewWidth: number,
  contentWidth: number,
  columnWidth: number,
): boolean {
  return scrolled + viewWidth >= contentWidth - columnWidth / 2;
}

/** Returns the highest index of a sorted list that is at most `limit`, or 0. */
export function lastUpTo(sorted: readonly LogIndex[], limit: LogIndex): LogIndex {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? 0) <= limit) low = middle + 1;
    else high = middle;
  }
  return sorted[low - 1] ?? 0;
}

/**
 * full: one index, with its command. small: one index, with only its term. fold: several indexes within which no row
 * changes. snapshot: indexes that only snapshots have. mixed: the last resort, a fold within which rows do change.
 */
export type ColumnKind = 'full' | 'small' | 'fold' | 'snapshot' | 'mixed';

export interface Column extends ColumnRange {
  readonly kind: ColumnKind;
  readonly width: number;
}

export const totalWidth = (columns: readonly Column[]): number => columns.reduce((sum, { width }) => sum + width, 0);

export const isSingle = ({ kind }: Column): boolean => kind === 'full' || kind === 'small';

export const rangeText = ({ first, last }: ColumnRange): string => (first === last ? `${first}` : `${first}–${last}`);

export const columnAt = <C extends Column>(columns: readonly C[], index: LogIndex): C | undefined =>
  columns.find(({ first, last }) => first <= index && index <= last);
