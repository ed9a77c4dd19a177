// Chooses the columns of Play's logs, so that each index has a place in a fixed width. The shape comes first. Then the entries
// that differ and the newest entries get their commands, the ones before them their own columns, and the oldest stay folded.
//
// While a log grows, nothing that has shrunk or been folded opens again. That follows from two rules, and needs no memory:
// whether an entry has its command depends only on the room that the newer ones leave, and the columns before the first command
// are laid out in a room of their own, without regard to what follows them.
import type { LogIndex } from '../../../../model/base/ids.ts';
import { type Column, totalWidth } from './columns.ts';
import { type Axis, type AxisRoom, createAxis, kindOf } from './createAxis.ts';
import type { LogShape } from './logShape.ts';

export interface ColumnRequest extends AxisRoom {
  /** The most room for the entries without commands, unless the shape needs more. */
  readonly olderRoom: number;
  /** Only the newest entry gets its command. */
  readonly isNewestOnly?: boolean;
  /** The entries whose commands matter more than the shape, most important first. */
  readonly required?: readonly LogIndex[];
  /** These entries get their own columns, and their commands if the shape leaves room. */
  readonly wanted?: readonly LogIndex[];
  /** The entry with the keyboard focus keeps its own column. */
  readonly focused?: LogIndex | undefined;
  /** The width that a snapshot at the start would like, and a larger one for when every entry has its command. */
  readonly snapshotWidths?: readonly [usual: number, roomy: number];
  /** If set, all entries that differ get their commands first, and leave only this width to a snapshot at the start. */
  readonly snapshotBesideConflicts?: number | undefined;
  /** The columns up to the one under the pointer. They stay in place, unless that would hide some of the shape. */
  readonly held?: readonly Column[];
}

/** A fold ends at a multiple of this, so that most new entries leave the older columns in place. */
const FOLD_STEP = 5;

export function chooseColumns(shape: LogShape, request: ColumnRequest): readonly Column[] {
  const { held = [], room } = request;
  const free = addDetails(shape, request, []);
  const isTrue = (column: Column): boolean =>
    column.last <= shape.newest && kindOf(shape, column) === (column.kind === 'full' ? 'small' : column.kind);
  if (held.length === 0 || !held.every(isTrue)) return free;
  const kept = addDetails(shape, request, held);
  const hidden = (columns: readonly Column[]): number =>
    columns.reduce((sum, { kind, first, last }) => sum + (kind === 'mixed' ? last - first : 0), 0);
  return totalWidth(kept) <= room && hidden(kept) <= hidden(free) ? kept : free;
}

function addDetails(shape: LogShape, request: ColumnRequest, held: readonly Column[]): readonly Column[] {
  const { required = [], wanted = [], isNewestOnly } = request;
  const { newest, firstConflict, hasPolling } = shape;
  const axis = createAxis(shape, request, held);
  const { columns, cut, unfold, show, widenSnapshot } = axis;
  const named = firstConflict === undefined ? wanted : [...wanted, firstConflict];

  for (const index of required.slice(0, 1)) if (!show(index)) unfold(index);
  required.every(show);
  for (const index of [request.focused ?? 0, ...named]) unfold(index);
  // Between polling, the few other entries are all that matters.
  if (hasPolling) wanted.every(show);
  for (const end of shape.ends) cut(end);
  let end = newest;
  while (end > 0 && cut(end)) end = shape.stretchStart(end) - 1;
  for (const index of named) if (!isNewestOnly || wanted.includes(index)) show(index);

  const isCrowded = !hasPolling && !showConflicts(shape, request, axis);
  const snapshotWidths = (!isCrowded && request.snapshotWidths) || ([0, 0] as const);
  if (hasPolling) showChanges(shape, axis);
  else if (columns().every(({ kind }) => kind !== 'mixed'))
    showNewest(shape, { ...request, snapshotWidths }, axis, held);
  widenSnapshot(snapshotWidths[0]);
  if (!hasPolling) show(newest);
  if (columns().every(({ kind }) => kind === 'full' || kind === 'snapshot')) widenSnapshot(snapshotWidths[1]);
  return columns();
}

/** Gives the entries that differ their commands, from the newest on. Returns false if the room runs out. */
function showConflicts(shape: LogShape, { snapshotBesideConflicts }: ColumnRequest, axis: Axis): boolean {
  if (snapshotBesideConflicts === undefined || shape.firstConflict === undefined) return true;
  axis.widenSnapshot(snapshotBesideConflicts);
  for (let index = shape.newest; index >= Math.max(shape.firstConflict, axis.heldEnd); index--) {
    if (!shape.hasConflict({ first: index, last: index })) index = shape.stretchStart(index);
    else if (!axis.show(index)) return false;
  }
  return true;
}

/** Gives all but the polling its commands, from the newest on. */
function showChanges(shape: LogShape, { show }: Axis): void {
  for (let index = shape.newest; shape.hasEntry(index); index--) {
    if (shape.isPolling(index)) index = shape.stretchStart(index);
    else if (!show(index)) return;
  }
}

function showNewest(shape: LogShape, request: ColumnRequest, axis: Axis, held: readonly Column[]): void {
  const { room, widthOf, snapshotWidths: [snapshotWidth] = [0], isNewestOnly } = request;
  const outline = axis.columns();
  const [start] = outline;
  const forSnapshot = start?.kind === 'snapshot' ? Math.max(0, snapshotWidth - start.width) : 0;
  const olderRoom = Math.min(request.olderRoom, room - forSnapshot);

  let first = shape.newest + 1;
  let commands = 0;
  while (!isNewestOnly && shape.hasEntry(first - 1)) {
    const index = first - 1;
    const width = widthOf('full', { first: index, last: index });
    const { folded, unfolded } = widthsBefore(index, outline, request);
    if (commands + width + forSnapshot + Math.max(folded, Math.min(unfolded, olderRoom)) > room) break;
    if (!axis.show(index)) break;
    [first, commands] = [index, commands + width];
  }

  for (;;) {
    const fold = axis.columns().findLast((column) => column.kind === 'fold' && !held.includes(column));
    const from = fold ? Math.max(fold.first, fold.last - ((fold.last - 1) % FOLD_STEP)) : 0;
    if (!fold || !axis.unfold(from, fold.last, commands + olderRoom)) return;
  }
}

/** Returns the width of the columns before an index: as they are, and with every fold opened. */
function widthsBefore(
  index: LogIndex,
  columns: readonly Column[],
  { widthOf }: AxisRoom,
): { readonly folded: number; readonly unfolded: number } {
  let [folded, unfolded] = [0, 0];
  for (const column of columns.filter(({ first }) => first < index)) {
    const { kind, first } = column;
    const last = Math.min(column.last, index - 1);
    const singles = kind === 'fold' ? (last - first + 1) * widthOf('small', { first: last, last }) : column.width;
    folded += last === column.last ? column.width : Math.min(singles, widthOf('fold', { first, last }));
    unfolded += singles;
  }
  return { folded, unfolded };
}
