// Chooses the font size and the columns of a lesson's log table. Lengths are in page units.
import type { LogIndex } from '../../../../model/base/ids.ts';
import { clamp } from '../../../figures/geometry.ts';
import type { Size } from '../../../theme/sizes.ts';
import { CODE_LETTER_EM } from '../../../theme/textWidth.ts';
import { type Column, isSingle, rangeText, totalWidth } from '../axis/columns.ts';
import type { AxisRoom } from '../axis/createAxis.ts';
import type { LogShape } from '../axis/logShape.ts';
import { boardColumns, FEW_ENTRIES } from './boardColumns.ts';

interface BoardIndex {
  readonly index: LogIndex;
  /** The length of its longest operation text. */
  readonly letters: number;
  /** The same in a dense table. */
  readonly denseLetters?: number;
  /** It only asks the controller for news, so it stays folded in a long log. */
  readonly isPoll?: boolean;
}

/** The content that a lesson's log table must fit. */
export interface BoardContent {
  readonly rows: number;
  /** The number of gaps between rows that show a network partition. */
  readonly splits: number;
  /** The indexes that could be shown, most important first. */
  readonly indexes: readonly BoardIndex[];
  /** The commands of this many of `indexes` matter more than where terms and states change. By default, all do. */
  readonly required?: number | undefined;
  readonly shape: LogShape;
  /** The last index that each server has dropped for its snapshot. */
  readonly snapshotEnds: readonly LogIndex[];
  /** The last index of each snapshot, which the log may still have. */
  readonly coveredEnds?: readonly LogIndex[];
  /** The length of the longest text of a snapshot's contents. It gets only room that is left over. */
  readonly snapshotLetters?: number;
  readonly hasTerms: boolean;
  /** The length of the longest text in each column beside the logs. */
  readonly dataLetters: readonly number[];
  /** The stage is hidden, so each row shows its server's role. */
  readonly isAlone: boolean;
  /** How much wider than its room the table may get before columns are folded. It then scrolls sideways. */
  readonly overflow?: number;
}

export interface BoardLayout {
  readonly font: number;
  /** The height of a row. */
  readonly pitch: number;
  /** The gap between two rows, in which a card rests; 0 if there is no room for it. */
  readonly lane: number;
  /** An entry is tall enough for a second line with its term. */
  readonly isTall: boolean;
  readonly isNarrow: boolean;
  /** The table is narrower than on a phone, as below a projector's text. It starts at the left, and wastes no room. */
  readonly isPacked: boolean;
  /** Entries have the least padding, `t2` for `term 2`, and `x=1` for `x = 1`, so that more commands fit. */
  readonly isDense: boolean;
  /** A fold of this width says how many entries it has. */
  readonly wordyFold: number;
  readonly head: number;
  readonly columns: readonly Column[];
  /** The width of the empty space for future entries. */
  readonly spare: number;
  /** The width of each column beside the logs, and of all of them. */
  readonly dataWidths: readonly number[];
  readonly data: number;
}

export const NARROW_BELOW = 560;
const PITCH = { min: 20, tall: 52, max: 96 };
/**
 * With lanes, a row's header and check marks may reach into the lanes, so its entries need less room. The
 * minimums let five rows have lanes on a 16:9 projector, which is 360 units high.
 */
const WITH_LANES = { minPitch: 26, maxPitch: 84, minLane: 28, maxLane: 104, lanePerPitch: 1.25, column: 112 };
/** With lanes, a row of this height has room for an entry of two lines. */
const TALL_WITH_LANES = { narrow: 42, wide: 46 };
/** The room above the first row and below the last one, for marks and the count of copies. */
export const laneMargins = (isNarrow: boolean) => (isNarrow ? { top: 22, bottom: 46 } : { top: 26, bottom: 66 });
/** The size of labels (`--small` in board.css), and the least size of an entry's text. */
export const smallFontSize = (isNarrow: boolean): number => (isNarrow ? 12 : 14);
const MAX_FONT_SIZE = 32;
/** The font size of the data column relative to that of an entry (board.css). */
const DATA_FONT_SCALE = 0.8;
/** The gap between two rows at a network partition (board.css). */
export const PARTITION_GAP = 20;
/** If space allows, a column is at least `width` em wide, and space is reserved for `columns` columns. */
const PREFERRED = { width: 4.4, columns: 3 };
/** The free space on each side of an entry or a snapshot (board.css). */
export const CELL_PADDING_EM = 0.27;
const PADDING_EM = { tall: 1.6, low: 2.9 };
/** The width of a column whose entries show only their terms. */
const BARE_WIDTH_EM = 2.3;
const TERM_WIDTH = { tall: 62, narrow: 50, low: 22 };
/** The share of the unused width that a snapshot may take to show its contents. */
const SNAPSHOT_SHARE = 0.6;
const FOLD_WIDTH = { entries: 44, snapshot: 78 };
/**
 * With these widths, the 306 units below a projector's text hold the lessons' columns that a phone's 390 hold.
 */
const PACKED = { below: 340, head: 42, paddingEm: 1.5, fold: 26 };
/** The room beside a command and for `t2` in a dense table (board.css), and the width of an entry without its command. */
const DENSE = { paddingEm: 1, term: 17, least: 22 };
/** The width of `12 entries` with its padding, in em of a label. A tall fold has two lines. */
const WORDY_FOLD_EM = { tall: 4.4, low: 5.8 };
/** The room on the left of a packed table, for the marks of its rows (board.css). */
export const PACKED_MARGIN = 13;

/** Finds the largest font at which all columns fit. At the smallest font, the least important columns are folded. */
export function layoutBoard({ width, height }: Size, content: BoardContent): BoardLayout {
  const { rows, indexes, isAlone, hasTerms, dataLetters, overflow = 0 } = content;
  const isNarrow = width < NARROW_BELOW;
  // The height needed outside the rows, for the indexes, the legend and the replica count.
  const rest = (isNarrow ? 40 : 60) + (isAlone ? (isNarrow ? 36 : 72) + content.splits * PARTITION_GAP : 0);
  const { top, bottom } = laneMargins(isNarrow);
  const lanes = isAlone ? rowsWithLanes(height - (isNarrow ? 44 : 64) - top - bottom, rows) : null;
  const lane = lanes?.lane ?? 0;
  const pitch = lanes?.pitch ?? Math.max(PITCH.min, Math.min(PITCH.max, Math.floor((height - rest) / rows)));
  const isTall = pitch >= (lanes ? TALL_WITH_LANES[isNarrow ? 'narrow' : 'wide'] : PITCH.tall);
  const isPacked = !isAlone && !isTall && width < PACKED.below;
  const head = isAlone ? (isNarrow ? 96 : 184) : isPacked ? PACKED.head : isNarrow ? 48 : 64;
  const room = width - (isPacked ? PACKED_MARGIN : isNarrow ? (lanes ? 40 : 24) : 48) - head;
  const lowPaddingEm = isPacked ? PACKED.paddingEm : PADDING_EM[lanes ? 'tall' : 'low'];
  const minFont = smallFontSize(isNarrow);

  const isShort = indexes.length <= FEW_ENTRIES;
  const shown = indexes.filter(({ isPoll }) => isShort || !isPoll).map(({ index }) => index);
  const wordyFold = Math.ceil(WORDY_FOLD_EM[isTall ? 'tall' : 'low'] * minFont);
  const tallTerm = hasTerms ? TERM_WIDTH[isNarrow ? 'narrow' : 'tall'] : 0;
  const hasCommands = indexes.some(({ letters }) => letters > 0);
  const smallWidth = (font: number, isDense: boolean): number => {
    if (isDense) return DENSE.least;
    return Math.max(BARE_WIDTH_EM * font, isTall && hasCommands ? tallTerm : 0);
  };
  const fullWidth = ({ letters, denseLetters = letters }: BoardIndex, font: number, isDense: boolean): number => {
    if (letters === 0) return smallWidth(font, isDense);
    if (isDense) {
      const term = hasTerms && !isTall ? DENSE.term : 0;
      return Math.max(DENSE.least, (denseLetters * CODE_LETTER_EM + DENSE.paddingEm) * font + term);
    }
    if (!isTall) return (Math.max(2, letters) * CODE_LETTER_EM + lowPaddingEm) * font + (hasTerms ? TERM_WIDTH.low : 0);
    return Math.max((Math.max(3, letters) * CODE_LETTER_EM + PADDING_EM.tall) * font, tallTerm);
  };
  const layout = (font: number, beyond: number, isDense = false): BoardLayout => {
    const widths = new Map(indexes.map((one) => [one.index, Math.ceil(fullWidth(one, font, isDense))]));
    const leastFold = isPacked || isDense ? PACKED.fold : isNarrow ? FOLD_WIDTH.entries : wordyFold;
    const widthOf: AxisRoom['widthOf'] = (kind, range) => {
      // Only `indexes` have texts.
      if (kind === 'full') return widths.get(range.first) ?? Infinity;
      if (range.first === 1 && content.snapshotEnds.length > 0) return FOLD_WIDTH.snapshot;
      const least = kind === 'small' ? smallWidth(font, isDense) : leastFold;
      return Math.ceil(Math.max(least, rangeText(range).length * CODE_LETTER_EM * minFont + 4));
    };
    const dataWidths = dataLetters.map((letters) =>
      Math.ceil((letters * CODE_LETTER_EM + 1.5) * Math.max(minFont, DATA_FONT_SCALE * font)),
    );
    const data = dataWidths.reduce((sum, one) => sum + one, 0);
    // However much the table may overflow, it needs no more than this.
    const ample = [...widths.values()].reduce((sum, one) => sum + one, 2 * rows * FOLD_WIDTH.snapshot);
    const columns = boardColumns(content.shape, {
      room: room - data + Math.min(beyond, ample),
      widthOf,
      wanted: shown,
      required: content.required ?? shown.length,
      isShort,
      // A class sees the same entries on its phones as on the projector.
      hasPlainFolds: isNarrow && content.required === undefined,
      snapshotEnds: [...content.snapshotEnds, ...(content.coveredEnds ?? [])],
    });
    return {
      font,
      pitch,
      lane,
      isTall,
      isNarrow,
      isPacked,
      isDense,
      wordyFold,
      head,
      dataWidths,
      data,
      spare: 0,
      columns,
    };
  };
  const leftOver = ({ columns, data }: BoardLayout): number => room - data - totalWidth(columns);
  const commands = ({ columns }: BoardLayout): number =>
    columns.filter(({ kind, first }) => kind === 'full' && shown.includes(first)).length;
  const hasAll = (one: BoardLayout): boolean => leftOver(one) >= 0 && commands(one) === shown.length;
  const withWordyFolds = (one: BoardLayout): BoardLayout => {
    const widened = (column: Column): Column =>
      isSingle(column) || column.kind === 'snapshot' ? column : { ...column, width: Math.max(column.width, wordyFold) };
    const wordy = { ...one, columns: one.columns.map(widened) };
    return leftOver(wordy) >= 0 ? wordy : one;
  };

  let font = Math.max(minFont, Math.min(MAX_FONT_SIZE, Math.round(pitch * (isTall ? 0.36 : 0.48))));
  while (font > minFont && !hasAll(layout(font, 0))) font--;

  const regular = layout(font, font > minFont ? 0 : overflow);
  const dense = (isShort || isPacked) && commands(regular) < shown.length ? layout(font, overflow, true) : regular;
  const fitted = withWordyFolds(commands(dense) > commands(regular) ? dense : regular);
  const contents = ((content.snapshotLetters ?? 0) * CODE_LETTER_EM + 1.5) * minFont + font;
  const wanted = content.snapshotLetters && !isPacked ? contents - (isTall ? FOLD_WIDTH.snapshot : 0) : 0;
  const extra = Math.max(0, Math.floor(Math.min(wanted, leftOver(fitted) * SNAPSHOT_SHARE)));
  // The first column that is folded into a snapshot grows.
  const grown = fitted.columns.find((one) => !isSingle(one) && content.snapshotEnds.includes(one.last));
  const tight = {
    ...fitted,
    columns: fitted.columns.map((one) => (one === grown ? { ...one, width: one.width + extra } : one)),
  };
  // A check mark on the corner gets room beside the command. The rest is kept for the words of a decision.
  if (isPacked) {
    const forTick = clamp(Math.floor(leftOver(tight) / tight.columns.length), 0, font);
    const columns = tight.columns.map((one) => (one.kind === 'full' ? { ...one, width: one.width + forTick } : one));
    return { ...tight, columns, spare: Math.max(0, leftOver({ ...tight, columns })) };
  }
  const hasSnapshots = content.snapshotEnds.length > 0;
  const roomy = Math.max(lanes ? WITH_LANES.column : 0, Math.floor(PREFERRED.width * font));
  const more = Math.max(0, Math.floor(leftOver(tight) / Math.max(PREFERRED.columns, tight.columns.length)));
  const columns = tight.columns.map((one) =>
    one.kind !== 'full' && !hasSnapshots
      ? one
      : { ...one, width: Math.max(one.width, Math.min(roomy, one.width + more)) },
  );
  // A narrow table keeps the room of two columns, which a verdict's card needs.
  const toCome = isAlone ? ((isNarrow ? 2 : PREFERRED.columns) - columns.length) * roomy : 0;
  // A small font gets low rows.
  const lower = Math.min(pitch, Math.max(PITCH.tall + 6, Math.round(font * 3.6)));
  return { ...tight, pitch: lower, columns, spare: Math.max(0, Math.min(toCome, leftOver({ ...tight, columns }))) };
}

export const tableWidth = ({ head, columns, spare, data }: BoardLayout): number =>
  columns.reduce((sum, { width }) => sum + width, head + spare + data);

/** Divides a height among the rows and the lanes between them. Returns null if it is too low. */
function rowsWithLanes(room: number, rows: number): { readonly pitch: number; readonly lane: number } | null {
  const { minPitch, maxPitch, minLane, maxLane, lanePerPitch } = WITH_LANES;
  const pitch = clamp(Math.floor(room / (rows + (rows - 1) * lanePerPitch)), minPitch, maxPitch);
  const lane = Math.min(maxLane, Math.floor((room - rows * pitch) / (rows - 1)));
  return rows > 1 && lane >= minLane ? { pitch, lane } : null;
}
