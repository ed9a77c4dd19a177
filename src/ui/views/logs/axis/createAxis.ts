// The columns of a table while they are chosen. They begin as one column for everything, and gain details as long as they fit.
import type { LogIndex } from '../../../../model/base/ids.ts';
import { type Column, type ColumnKind, type ColumnRange, columnAt, indexesIn, totalWidth } from './columns.ts';
import type { LogShape } from './logShape.ts';

export interface AxisRoom {
  readonly room: number;
  readonly widthOf: (kind: ColumnKind, range: ColumnRange) => number;
}

/** A range of up to this many indexes can be narrower unfolded than under its heading. */
const MAX_SHORT_RANGE = 3;

export function kindOf(shape: LogShape, { first, last }: ColumnRange): ColumnKind {
  if (first < last && shape.stretchStart(last) > first) return 'mixed';
  if (!shape.hasEntry(last)) return 'snapshot';
  return first === last ? 'small' : 'fold';
}

/** Each change is made only if the columns still fit, and returns whether they do. */
export interface Axis {
  readonly columns: () => readonly Column[];
  /** The last index of the held columns, or 0. */
  readonly heldEnd: LogIndex;
  /** Ends a column at this index. */
  readonly cut: (end: LogIndex) => boolean;
  /** Gives each of these indexes its own column. `limit` is a width to stay within, if it's less than the room. */
  readonly unfold: (first: LogIndex, last?: LogIndex, limit?: number) => boolean;
  /** Gives this index a full column. */
  readonly show: (index: LogIndex) => boolean;
  readonly widenSnapshot: (width: number) => void;
}

/** The `held` columns are the first ones, and stay in place. */
export function createAxis(shape: LogShape, { room, widthOf }: AxisRoom, held: readonly Column[] = []): Axis {
  function columnOf(first: LogIndex, last: LogIndex, kind = kindOf(shape, { first, last })): Column {
    return { kind, first, last, width: widthOf(kind, { first, last }) };
  }
  function narrowest(first: LogIndex, last: LogIndex): readonly Column[] {
    if (first > last) return [];
    const whole = columnOf(first, last);
    if (first === last || last - first >= MAX_SHORT_RANGE || whole.kind === 'snapshot' || shape.isPolling(last))
      return [whole];
    const singles = indexesIn(whole).map((index) => columnOf(index, index));
    return totalWidth(singles) <= whole.width ? singles : [whole];
  }
  const heldEnd = held.at(-1)?.last ?? 0;
  let columns: readonly Column[] = [...held, ...narrowest(heldEnd + 1, shape.newest)];

  function withCut(all: readonly Column[], end: LogIndex): readonly Column[] {
    const old = columnAt(all, end);
    if (!old || old.last === end || end < heldEnd) return all;
    return all.toSpliced(all.indexOf(old), 1, ...narrowest(old.first, end), ...narrowest(end + 1, old.last));
  }
  const withSingles = (first: LogIndex, last: LogIndex): readonly Column[] =>
    indexesIn({ first: first - 1, last }).reduce(withCut, columns);
  function accept(next: readonly Column[], limit = room): boolean {
    if (totalWidth(next) > Math.min(room, limit)) return false;
    columns = next;
    return true;
  }
  function show(index: LogIndex): boolean {
    // The column under the pointer may grow, because its left edge stays.
    if (!shape.hasEntry(index) || index < heldEnd) return true;
    const inFull = (one: Column): Column =>
      one.first === index && one.kind === 'small' ? columnOf(index, index, 'full') : one;
    return accept(withSingles(index, index).map(inFull));
  }
  return {
    columns: () => columns,
    heldEnd,
    cut: (end) => accept(withCut(columns, end)),
    unfold: (first, last = first, limit = room) => !shape.hasEntry(last) || accept(withSingles(first, last), limit),
    show,
    widenSnapshot(width): void {
      const [first] = columns;
      if (heldEnd === 0 && first?.kind === 'snapshot' && first.width < width)
        accept(columns.with(0, { ...first, width }));
    },
  };
}
