// The index axis of Play's logs: how wide each kind of column is, and where the columns stand. Lengths are in page units.
import type { LogIndex } from '../../../../model/base/ids.ts';
import type { Setup } from '../../../../model/scenario/setup.ts';
import type { ServerNode } from '../../../../model/world.ts';
import type { Span } from '../../../figures/shapes.ts';
import { lettersOf } from '../../../figures/valueTexts.ts';
import { CODE_LETTER_EM } from '../../../theme/textWidth.ts';
import { commandText, entryAt } from '../cells.ts';
import type { ColumnRequest } from './chooseColumns.ts';
import { type Column, type ColumnRange, columnAt, LETTER_WIDTH, lastIndexOf, rangeText } from './columns.ts';
import type { LogShape } from './logShape.ts';

export interface AxisColumn extends Column {
  readonly left: number;
  /** Two logs have different entries in this column. */
  readonly hasConflict: boolean;
}

/** The least size of a target for the pointer (WCAG 2.5.8). */
const SMALL_WIDTH = 24;
/** The place of the index after the newest. */
const NEXT_WIDTH = 18;
/** The width of a digit in a heading or a small cell. */
const DIGIT_WIDTH = 12 * CODE_LETTER_EM;
/** The width of a cell's gaps, borders and check mark (logs.css). */
const BESIDE = { small: 14, full: 45, heading: 5, stack: 6 };
/** The room for the word in a fold of queries. */
const POLLING_WIDTH = 46;
/** A full column for an entry that has no command to show. */
const BARE_WIDTH = 44;

export const rem = (units: number): string => `${units / 16}rem`;

/** Each run of columns with a conflict has one ≠, in its first heading. A mixed fold may hide the start of another run. */
export const beginsConflict = (shape: LogShape, range: ColumnRange, kind: Column['kind']): boolean =>
  shape.hasConflict(range) &&
  (kind === 'mixed' || !shape.hasConflict({ first: range.first - 1, last: range.first - 1 }));

/** Commands are shortened to `maxLetters`. */
export function columnWidths(
  servers: readonly ServerNode[],
  shape: LogShape,
  setup: Setup,
  maxLetters: number,
): ColumnRequest['widthOf'] {
  return (kind, range) => {
    const letters = rangeText(range).length + (beginsConflict(shape, range, kind) ? 1 : 0);
    const heading = letters * DIGIT_WIDTH + BESIDE.heading;
    const entries = servers.map((server) => entryAt(server, Math.min(range.last, lastIndexOf(server))));
    const digits = `${Math.max(...entries.map((entry) => entry?.term ?? 0))}`.length;
    const text = kind === 'fold' && shape.isPolling(range.last) ? POLLING_WIDTH : digits * DIGIT_WIDTH + BESIDE.small;
    const terms = text + (kind === 'fold' ? BESIDE.stack : 0);
    const least = Math.ceil(Math.max(SMALL_WIDTH, heading + (kind === 'mixed' ? DIGIT_WIDTH : 0), terms));
    if (kind !== 'full') return least;
    const command = Math.max(
      ...servers.map((server, row) => {
        const entry = entries[row];
        return entry?.index === range.last ? lettersOf(commandText(server, entry, setup, maxLetters)) : 0;
      }),
    );
    return Math.max(least, command > 0 ? Math.ceil((command + digits) * LETTER_WIDTH + BESIDE.full) : 0);
  };
}

/** Gives columns their places. If no entry has a command, as in the paper's figures, all columns share the spare room. */
export function placeColumns(columns: readonly Column[], shape: LogShape, bareRoom = 0): readonly AxisColumn[] {
  const even = Math.min(BARE_WIDTH, Math.floor(bareRoom / columns.length));
  const least = columns.every(({ kind, width }) => kind === 'full' && width <= even) ? even : 0;
  let right = 0;
  return columns.map((column) => {
    const width = Math.max(least, column.width);
    right += width;
    return { ...column, width, left: right - width, hasConflict: shape.hasConflict(column) };
  });
}

/** Returns where an index is. A fold's indexes share its width, and those after the newest share a narrow place. */
export function spanOf(columns: readonly AxisColumn[], index: LogIndex): Span {
  const column = columnAt(columns, index);
  if (!column) {
    const last = columns.at(-1);
    const end = last && index > 0 ? last.left + last.width : 0;
    return { from: end, to: index > 0 ? end + NEXT_WIDTH : 0 };
  }
  const share = column.width / (column.last - column.first + 1);
  const from = column.left + (index - column.first) * share;
  return { from, to: from + share };
}
