// Play's table as a value: its columns, and each server's row. The logs' shape gets its room first. Lengths are in page units.
import type { GroupStores } from '../../../../model/kv/stores.ts';
import { actingLeaders } from '../../../../model/raft/group.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import type { ReplacedEntries } from '../../../store/replacedEntries.ts';
import type { SkippedEntries } from '../../../store/skippedEntries.ts';
import { type ColumnRequest, chooseColumns } from '../axis/chooseColumns.ts';
import { ineffectiveEntries } from '../axis/ineffective.ts';
import { type AxisColumn, columnWidths, placeColumns } from '../axis/logAxis.ts';
import { type LogShape, logShape } from '../axis/logShape.ts';
import { drawnIndexes, type RowCell, rowCells } from '../axis/rowCells.ts';
import { commandText } from '../cells.ts';
import { type ServerRow, serverRow } from '../serverRow.ts';
import { layoutStore, type StoreColumns } from '../stores/storeColumns.ts';
import { awaitsHeartbeat } from '../stores/storeLag.ts';
import { keysByImportance } from '../stores/storeTexts.ts';

export interface TableContent extends Pick<ColumnRequest, 'required' | 'wanted' | 'focused' | 'held'> {
  readonly world: World;
  /** Any servers of one group. */
  readonly servers: readonly ServerNode[];
  readonly stores: GroupStores | null;
  readonly markedKey: string | null;
  readonly keepsSessions?: boolean;
  readonly replaced?: ReplacedEntries;
  readonly skipped?: SkippedEntries;
  /** The table is a phone's thin rows, which draw no store, but have the same commands as Details. */
  readonly isThin?: boolean;
}

export interface TableLayout {
  readonly isNarrow: boolean;
  /** The widths of a row's three parts: the server's name, its log, and its gauge and store. */
  readonly names: number;
  readonly axis: number;
  readonly tail: number;
  readonly shape: LogShape;
  readonly columns: readonly AxisColumn[];
  readonly storeColumns: StoreColumns | null;
  readonly maxLetters: number;
  readonly leader: ServerNode | undefined;
}

export interface TableCell extends RowCell<AxisColumn> {
  /** Empty, unless the column is in full. */
  readonly command: string;
}

export interface TableRow extends Omit<ServerRow, 'entries'> {
  readonly cells: readonly TableCell[];
  /** The width of the columns that the snapshot has replaced. */
  readonly snapshotWidth: number;
}

/** `spare` stays free behind the longest log, for nextIndex and the arrow of an AppendEntries. */
const WIDE = { names: 72, gauge: 54, spare: 22, maxLetters: 24 };
const NARROW = { names: 54, gauge: 12, spare: 12, maxLetters: 12 };
const NARROW_BELOW = 560;
/** The free space at the end of a row (store.css). */
const TAIL_MARGIN = 8;
const SNAPSHOT_WIDTHS = { name: 72, contents: 184, severalKeys: 300 };
/** A smaller axis has no room for a snapshot's contents. */
const MIN_ROOM_FOR_CONTENTS = 480;
/** The share of a wide axis for the entries without commands. On a narrow one, they come before all commands. */
const OLDER_SHARE = 0.3;

export function layoutTable(content: TableContent, width: number): TableLayout {
  const { world, servers, stores, markedKey, isThin } = content;
  const { setup } = world;
  const isNarrow = width < NARROW_BELOW;
  const look = isNarrow ? NARROW : WIDE;
  const { maxLetters } = look;
  const gauge = setup.snapshot > 0 ? look.gauge : 0;
  const shape = logShape(servers, ineffectiveEntries(servers, world.ghost, content.replaced), world);
  const widthOf = columnWidths(servers, shape, setup, maxLetters);
  const leader = servers[0] && actingLeaders(world, servers[0].group)[0];
  const snapshotKeys = isNarrow || setup.isRecorded ? 0 : (stores?.keys.length ?? 0);

  /** `isTight`: the store has given up room for the shape, which older entries mustn't take. */
  function layoutWith(storeColumns: StoreColumns | null, isTight = false): TableLayout {
    const tail = (storeColumns?.width ?? 0) + gauge + TAIL_MARGIN;
    const axis = width - look.names - tail;
    const room = axis - look.spare;
    const hasContents = snapshotKeys > 0 && room >= MIN_ROOM_FOR_CONTENTS && !isTight;
    const chosen = chooseColumns(shape, {
      ...content,
      room,
      widthOf,
      olderRoom: isNarrow ? room : isTight ? 0 : OLDER_SHARE * room,
      isNewestOnly: isTight,
      snapshotBesideConflicts: isNarrow || isTight ? undefined : SNAPSHOT_WIDTHS.name,
      snapshotWidths: [
        hasContents ? SNAPSHOT_WIDTHS.contents : SNAPSHOT_WIDTHS.name,
        hasContents && snapshotKeys > 1 ? SNAPSHOT_WIDTHS.severalKeys : 0,
      ],
    });
    const columns = placeColumns(chosen, shape, isThin ? 0 : room);
    return { isNarrow, names: look.names, axis, tail, shape, columns, storeColumns, maxLetters, leader };
  }

  // A run that is only about Raft keeps the whole width for its logs.
  if (!stores || (stores.keys.length === 0 && (gauge === 0 || setup.clerks === 0))) return layoutWith(null);
  const marked = stores.keys.filter((key) => key === markedKey);
  const ranked = keysByImportance(world, servers, stores, marked);
  const roomy = layoutWith(layoutStore(stores, ranked, width, isNarrow));
  // Further keys give way to the shape. On a phone the whole store gives way to any fold.
  const dropsStore = isNarrow && marked.length === 0;
  if (!roomy.columns.some(({ kind }) => kind === 'mixed' || (dropsStore && kind === 'fold'))) return roomy;
  return layoutWith(dropsStore ? null : layoutStore(stores, ranked, 0, isNarrow), true);
}

export function tableRow(server: ServerNode, content: TableContent, layout: TableLayout): TableRow {
  const { world, stores, keepsSessions = true, replaced, skipped } = content;
  const { columns, maxLetters, leader } = layout;
  const indexes = drawnIndexes(server, columns);
  const { entries, store, ...row } = serverRow(server, { world, stores, indexes, keepsSessions, replaced, skipped });
  const cells = rowCells(server, columns, entries).map((cell) => ({
    ...cell,
    command: cell.column.kind === 'full' ? commandText(server, cell.entry, world.setup, maxLetters) : '',
  }));
  const lastCovered = columns.findLast(({ first }) => first <= server.raft.log.base);
  const isOnTime = store?.status === 'behind' && awaitsHeartbeat(world, server, leader);
  return {
    ...row,
    cells,
    snapshotWidth: cells[0]?.column.left ?? (lastCovered ? lastCovered.left + lastCovered.width : 0),
    store: isOnTime ? { ...store, status: 'current', differing: [] } : store,
  };
}
