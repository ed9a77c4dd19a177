// Decides how much of each server's row a lesson's table shows. The entries come first, and stores get the room that is left.

import type { GroupId, LogIndex } from '../../../../model/base/ids.ts';
import type { EventOf } from '../../../../model/event.ts';
import { groupStores } from '../../../../model/kv/stores.ts';
import type { ShownColumn } from '../../../../model/scenario/shownPart.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { truncate } from '../../../../wording/text/op.ts';
import type { ReplacedEntry } from '../../../figures/EntryFigure.tsx';
import { fittingPairs, lettersOf, PAIR_GAP } from '../../../figures/valueTexts.ts';
import { isPlainPicture } from '../../../lessons/plainPicture.ts';
import type { LessonSceneSpec } from '../../../lessons/sceneSpec.ts';
import type { ReplacedEntries } from '../../../store/replacedEntries.ts';
import type { SkippedEntries } from '../../../store/skippedEntries.ts';
import type { Size } from '../../../theme/sizes.ts';
import { ineffectiveEntries } from '../axis/ineffective.ts';
import { logShape } from '../axis/logShape.ts';
import { drawnIndexes, type RowCell, rowCells } from '../axis/rowCells.ts';
import type { LogCell } from '../cells.ts';
import { type RowSnapshot, serverRow } from '../serverRow.ts';
import { FEW_ENTRIES } from './boardColumns.ts';
import { cellText, denseText, firstConflict, indexesByImportance, lessonKeys, storeText } from './boardFacts.ts';
import { type BoardContent, type BoardLayout, layoutBoard, NARROW_BELOW } from './layoutBoard.ts';
import { lastRequestsText, withRequestNumber } from './requestTexts.ts';
import { variableTexts } from './variableTexts.ts';

export interface BoardCell extends LogCell {
  readonly text: string;
  readonly replaces?: ReplacedEntry | undefined;
}

export interface BoardRow {
  readonly server: ServerNode;
  readonly snapshot: RowSnapshot | null;
  /** The entries whose commands could be shown. */
  readonly entries: readonly BoardCell[];
  readonly cells: readonly RowCell[];
  /** A text for each of the scene's columns, or else the text of the store. */
  readonly data: readonly string[];
  readonly isBehind: boolean;
}

export interface BoardTable {
  readonly rows: readonly BoardRow[];
  readonly layout: BoardLayout;
}

interface BoardSource {
  readonly world: World;
  readonly scene: LessonSceneSpec;
  readonly group: GroupId;
  readonly servers: readonly ServerNode[];
  readonly splits: number;
  readonly pointed: LogIndex | null;
  readonly selected?: LogIndex | null;
  readonly keepsSessions: boolean;
  readonly replaced?: ReplacedEntries | undefined;
  readonly skipped?: SkippedEntries | undefined;
  /** What the servers have deleted on the way to this stop, oldest first. */
  readonly deletions?: readonly EventOf<'EntriesTruncated'>[];
  /** A question is open, or comes next. A snapshot's contents, further keys and "behind" could give away its answer. */
  readonly isAsking: boolean;
  /** The question asks what will be applied, so the table has no ticks and no stores. */
  readonly hidesApplied?: boolean;
  /** The reader has asked for the folded entries. */
  readonly isUnfolded?: boolean;
  /** The window is so small that the table scrolls, rather than lose what a lesson needs. */
  readonly isCramped?: boolean;
}

/** Whether the table prints terms. In a plain picture, only the ring does, and an entry has just its term's colour. */
export const hasTermsInLogs = ({ hides }: LessonSceneSpec, world: World): boolean =>
  !hides.includes('terms') && !isPlainPicture(world);

const MAX_SNAPSHOT_LETTERS = 32;
/** Of each log. The table draws all its cells, also those that are scrolled out of sight. */
const MAX_UNFOLDED_ENTRIES = 200;
/** Lessons are written so that a table of this width shows what they name. */
const PHONE_WIDTH = 390;

function allowedOverflow({ isUnfolded, isCramped, isAsking, scene }: BoardSource, { width }: Size): number {
  if (isUnfolded || (isCramped && isAsking)) return Infinity;
  return isCramped && scene.shown === 'logs' ? Math.max(0, PHONE_WIDTH - width) : 0;
}

/** Two lines of a label fit in a row of this height. */
const MIN_HEIGHT_FOR_TWO_LINES = 60;

const unfolded = ({ layout }: BoardTable): number => layout.columns.filter(({ kind }) => kind === 'full').length;

/** `size` is in page units. Replaced entries are drawn only if no command has to give way. */
export function boardTable(source: BoardSource, size: Size): BoardTable {
  const plain = tableWithPointed({ ...source, deletions: [] }, size);
  if (!source.deletions?.length) return plain;
  const whole = fittedTable(source, size);
  return unfolded(whole) === unfolded(plain) && whole.layout.isDense === plain.layout.isDense ? whole : plain;
}

/** The lengths to which the command of the pointed entry may be cut. */
const POINTED_LETTERS = [12, 8];

/** The entry that a stop is about keeps at least the start of its command, even if the others then lose theirs. */
function tableWithPointed(source: BoardSource, size: Size): BoardTable {
  const hidesPointed = ({ layout }: BoardTable): boolean =>
    layout.columns.some(({ kind, first }) => first === source.pointed && kind === 'small');
  const whole = fittedTable(source, size);
  if (!hidesPointed(whole)) return whole;
  return (
    POINTED_LETTERS.map((letters) => fittedTable(source, size, letters)).find((one) => !hidesPointed(one)) ?? whole
  );
}

/** Returns the entry that a server has deleted for the one in this cell. A bug can delete an entry and get it back. */
function replacedBy(
  cell: LogCell,
  server: ServerNode,
  { deletions = [], world }: BoardSource,
): ReplacedEntry | undefined {
  const entry = deletions
    .flatMap(({ node, deleted = [] }) => (node === server.id ? deleted : []))
    .findLast(({ index, term }) => index === cell.index && term !== cell.entry.term);
  const text = entry && cellText(server, { entry }, world.setup);
  return entry && text ? { text, term: entry.term } : undefined;
}

/** A struck-out entry's frame and its gap are as wide as two letters. */
const lettersOfReplaced = ({ replaces }: BoardCell): number => (replaces ? lettersOf(replaces.text) + 2 : 0);

/** A heading's letters are narrower than a value's. Only two columns have to save that room. */
const PAIRED_HEADING_SCALE = 0.75;

/** The width, in letters, of each column beside the logs. Stores without a text get no column. */
function dataLettersOf(rows: readonly Pick<BoardRow, 'data'>[], columns: readonly ShownColumn[]): readonly number[] {
  const longest = (i: number): number =>
    Math.max(0, ...rows.flatMap(({ data }) => (data[i] ? [...data[i].split('\n'), 'x = 1'] : [])).map(lettersOf));
  if (columns.length === 0) return [longest(0)].filter((letters) => letters > 0);
  const scale = columns.length > 1 ? PAIRED_HEADING_SCALE : 1;
  // What is on disk has a frame.
  return columns.map((column, i) =>
    column === 'disk'
      ? longest(i) + 2
      : Math.max(column === 'requests' ? 'x = 1'.length : column.length * scale, longest(i)),
  );
}

function fittedTable(source: BoardSource, size: Size, pointedLetters: number = Infinity): BoardTable {
  const { world, scene, servers, keepsSessions, replaced, skipped, isAsking, hidesApplied } = source;
  const { setup } = world;
  const { columns = [], showsRequests } = scene;
  const isAlone = scene.shown === 'logs';
  const named = isAlone || scene.named.length > 0 ? scene.named : firstConflict(servers);
  const indexes = indexesByImportance(
    servers,
    source.selected ? [{ kind: 'index', index: source.selected, of: null }, ...named] : named,
    source.pointed,
    source.isUnfolded ? MAX_UNFOLDED_ENTRIES : undefined,
  );
  const stores = groupStores(world, source.group);
  const asShown = (cell: LogCell): LogCell =>
    hidesApplied && cell.state !== 'stored' ? { ...cell, state: 'committed' } : cell;
  const textOf = (server: ServerNode, cell: LogCell): string => {
    const text = truncate(cellText(server, cell, setup), cell.index === source.pointed ? pointedLetters : Infinity);
    return showsRequests ? withRequestNumber(text, cell.entry, size.width >= (isAlone ? NARROW_BELOW : 0)) : text;
  };
  const whole = servers.map((server) => {
    const { snapshot, entries, store } = serverRow(server, {
      world,
      stores,
      indexes,
      keepsSessions,
      replaced,
      skipped,
    });
    return {
      server,
      store,
      snapshot: snapshot && isAsking ? { ...snapshot, data: null } : snapshot,
      entries: entries.map((cell) => ({
        ...asShown(cell),
        text: textOf(server, cell),
        replaces: replacedBy(cell, server, source),
      })),
    };
  });
  const cells = whole.flatMap(({ entries }) => entries);
  const contents = whole.map(({ snapshot }) =>
    fittingPairs(snapshot?.data ?? {}, MAX_SNAPSHOT_LETTERS, snapshot?.appended),
  );
  const isNamed = (index: LogIndex): boolean =>
    index === source.pointed ||
    index === source.selected ||
    named.some((one) => one.kind === 'index' && one.index === index);
  const content: Omit<BoardContent, 'dataLetters'> = {
    rows: servers.length,
    splits: source.splits,
    indexes: indexes.map((index) => {
      const here = cells.filter((cell) => cell.index === index);
      return {
        index,
        letters: Math.max(0, ...here.map((cell) => lettersOf(cell.text) + lettersOfReplaced(cell))),
        denseLetters: Math.max(0, ...here.map((cell) => lettersOf(denseText(cell.text)) + lettersOfReplaced(cell))),
        isPoll: !source.isUnfolded && !isNamed(index) && here.every(({ entry }) => entry.op.type === 'query'),
      };
    }),
    // A lesson's text or question may depend on any command. In other runs, the logs' shape comes first.
    required:
      world.director.stop || scene.named.length > 0 || source.isUnfolded || indexes.length <= FEW_ENTRIES
        ? undefined
        : 2,
    shape: logShape(servers, hidesApplied ? [] : ineffectiveEntries(servers, world.ghost, replaced)),
    snapshotEnds: servers.map(({ raft }) => raft.log.base).filter((base) => base > 0),
    coveredEnds: whole.flatMap(({ snapshot }) => snapshot?.index ?? []),
    snapshotLetters: Math.max(...contents.map((pairs) => lettersOf(pairs.join(' '.repeat(PAIR_GAP))))),
    hasTerms: hasTermsInLogs(scene, world),
    isAlone,
    overflow: allowedOverflow(source, size),
  };
  const isStacked = isAlone && size.height / servers.length >= MIN_HEIGHT_FOR_TWO_LINES;
  const columnTexts = columns.map((column) =>
    column === 'requests' ? servers.map(lastRequestsText) : variableTexts(servers, column, isStacked),
  );
  const tableWith = (shown: readonly string[]): BoardTable => {
    const rows = whole.map(({ store, ...row }, i) => ({
      ...row,
      data: columns.length > 0 ? columnTexts.map((texts) => texts[i] ?? '') : [storeText(row.server, store, shown)],
      isBehind: !isAsking && store?.status === 'behind' && shown.some((key) => store.differing.includes(key)),
    }));
    const layout = layoutBoard(size, { ...content, dataLetters: dataLettersOf(rows, columns) });
    const cellsOf = (server: ServerNode): readonly RowCell[] => {
      const drawn = serverRow(server, { ...source, stores, indexes: drawnIndexes(server, layout.columns) });
      return rowCells(server, layout.columns, drawn.entries.map(asShown));
    };
    return { rows: rows.map((row) => ({ ...row, cells: cellsOf(row.server) })), layout };
  };
  const keys = stores && columns.length === 0 && !hidesApplied ? lessonKeys(world, servers, stores, scene.named) : [];
  // The ring shows one key. Beside it, a store is only worth its room if it has more.
  const plain = tableWith(keys.slice(0, isAlone ? 1 : 0));
  if (isAsking || plain.layout.isNarrow) return plain;
  for (let count = keys.length; count > 1; count--) {
    const table = tableWith(keys.slice(0, count));
    const { font, isDense } = table.layout;
    if (font === plain.layout.font && isDense === plain.layout.isDense && unfolded(table) === unfolded(plain))
      return table;
  }
  return plain;
}
