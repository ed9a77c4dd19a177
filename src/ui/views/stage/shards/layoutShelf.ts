// Places a group's shards in its panel, and fits their keys. Shards that get no box become numbered squares.
import type { GroupId, ShardId } from '../../../../model/base/ids.ts';
import { NO_OWNER } from '../../../../model/kv/shard.ts';
import type { StoreData } from '../../../../model/kv/stores.ts';
import { t } from '../../../../translations/translate.ts';
import { formatRanges } from '../../../../wording/shards/shardCopies.ts';
import { shardsOwnedBy } from '../../../../wording/shards/shardSummary.ts';
import { keyOrValueText } from '../../../../wording/text/op.ts';
import type { Box, Point } from '../../../figures/geometry.ts';
import { pairText } from '../../../figures/valueTexts.ts';
import type { Size } from '../../../theme/sizes.ts';
import { CODE_LETTER_EM, textWidth, truncateToWidth } from '../../../theme/textWidth.ts';
import { type GroupPanelContent, NAME_SIZE, type ShardBoxContent } from './groupPanelContent.ts';

export const LINE_HEIGHT = 15;
const BOX_GAP = 3;
/** A box has at least one line. Only one with many keys has more than two. */
const BOX = { minWidth: 110, minHeight: 24, usualHeight: 42 };
const SQUARE_SIDE = 24;
/** Squares shrink to this size before the last box gives way. */
const MIN_SQUARE_SIDE = 8;
const MIN_WIDTH_FOR_BOXES = 56;

export interface PlacedShard extends Box {
  readonly content: ShardBoxContent;
  readonly isSquare: boolean;
}

/** The selected shard gets a box first, then those that are moving, then those written last. The order stays that of the numbers. */
export function layoutShelf(
  shelf: Box,
  { shards, written }: Pick<GroupPanelContent, 'shards' | 'written'>,
  selected: ShardId | null,
): readonly PlacedShard[] {
  const rank = ({ shard, phase, data }: ShardBoxContent): number => {
    if (shard === selected) return -2;
    if (phase !== 'serving') return -1;
    const age = written.findIndex((key) => Object.hasOwn(data, key));
    return age >= 0 ? age : written.length + Number(Object.keys(data).length === 0);
  };
  const { count, columns, height } = chooseGrid(shelf, shards.length, selected !== null);
  const chosen = shards.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
  const boxes = shards.filter((one) => chosen.includes(one));
  const others = shards.filter((one) => !chosen.includes(one));
  const mostKeys = Math.max(1, ...boxes.map(({ data }) => Object.keys(data).length));
  const pitch = {
    x: (shelf.width + BOX_GAP) / columns,
    y: Math.min(height, BOX.usualHeight + (mostKeys - 1) * LINE_HEIGHT) + BOX_GAP,
  };
  const taken = Math.ceil(count / columns) * pitch.y;
  const rest = {
    ...shelf,
    y: shelf.y + taken,
    height: Math.min(shelf.height - taken, squaresHeight(shelf, others.length)),
  };
  const { side, at } = layoutShardSquares(rest, others.length);
  return shards.map((content) => {
    const i = boxes.indexOf(content);
    if (i < 0) return { content, isSquare: true, ...(at[others.indexOf(content)] ?? shelf), width: side, height: side };
    const [x, y] = [shelf.x + (i % columns) * pitch.x, shelf.y + Math.floor(i / columns) * pitch.y];
    return { content, isSquare: false, x, y, width: pitch.x - BOX_GAP, height: pitch.y - BOX_GAP };
  });
}

function squaresHeight({ width }: Size, count: number, side = SQUARE_SIDE): number {
  return Math.ceil(count / Math.max(1, Math.floor((width + MAX_GAP) / (side + MAX_GAP)))) * (side + MAX_GAP);
}

/**
 * Returns how many shards get a box, in how many columns, and the height that each box can have. While a shard is selected, its
 * details show the keys, so no box takes the room of the other shards' numbers.
 */
function chooseGrid(
  shelf: Box,
  total: number,
  isSelecting: boolean,
): { count: number; columns: number; height: number } {
  const maxColumns = Math.max(1, Math.floor(shelf.width / BOX.minWidth));
  for (let count = shelf.width < MIN_WIDTH_FOR_BOXES ? 0 : total; count > 0; count--) {
    const room = shelf.height + BOX_GAP - squaresHeight(shelf, total - count);
    const columns = Math.min(maxColumns, Math.ceil(count / Math.max(1, Math.floor(room / BOX.usualHeight))));
    const height = room / Math.ceil(count / columns) - BOX_GAP;
    if (height >= BOX.minHeight) return { count, columns, height };
    const isNumbered = (squares: number, taken: number): boolean =>
      fitsShardNumber(layoutShardSquares({ ...shelf, height: shelf.height - taken }, squares).side);
    if (count === 1 && isSelecting && isNumbered(total, 0) && !isNumbered(total - 1, BOX.minHeight + BOX_GAP)) break;
    if (count === 1 && squaresHeight(shelf, total - 1, MIN_SQUARE_SIDE) + BOX.minHeight <= shelf.height)
      return { count, columns, height: BOX.minHeight };
  }
  return { count: 0, columns: 1, height: 0 };
}

const CODE = { font: 'code' } as const;
const fits = (text: string, width: number): boolean => textWidth(text, NAME_SIZE, CODE) <= width;

/** Returns a line for each key, or for two short ones. If not all fit, those written last stay, and `(+3)` counts the others. */
export function keyLines(
  data: StoreData,
  written: readonly string[],
  maxLines: number,
  width: number,
  appended: readonly string[] = [],
): readonly string[] {
  const keys = Object.keys(data);
  if (keys.length > maxLines && keys.length <= 2 * maxLines) {
    const pairs = keys.map((key) => `${keyOrValueText(key)}=${keyOrValueText(data[key] ?? '')}`);
    const lines = pairs.flatMap((_, i) => (i % 2 === 0 ? pairs.slice(i, i + 2).join('  ') : []));
    if (lines.every((line) => fits(line, width))) return lines;
  }
  const chosen = [...new Set([...written.filter((key) => Object.hasOwn(data, key)), ...keys])].slice(0, maxLines);
  return keys
    .filter((key) => chosen.includes(key))
    .map((key, i) => {
      const pair = [key, data[key] ?? ''].map((text) => keyOrValueText(text));
      const whole = pair.join(' = ');
      const hidden = i === maxLines - 1 ? keys.length - maxLines : 0;
      const more = hidden === 0 ? '' : fits(`${pair.join('=')} (+${hidden})`, width) ? ` (+${hidden})` : ', …';
      const room = width - textWidth(more, NAME_SIZE, CODE);
      if (fits(whole, room)) return whole + more;
      const text = pairText(data, key, Math.floor(room / (NAME_SIZE * CODE_LETTER_EM)), appended);
      return truncateToWidth(appended.includes(key) ? text : pair.join('='), room, NAME_SIZE, CODE) + more;
    });
}

/** Returns the controller's table: a line for each shard, or else for each group, as far as there is room. */
export function ownerLines(owners: readonly GroupId[], { width, height }: Size): readonly string[] {
  const maxLines = Math.floor(height / LINE_HEIGHT);
  const arrowTo = (owner: GroupId): string => ` → ${owner === NO_OWNER ? '–' : owner}`;
  const byShard = owners.map((owner, shard) => t`shard ${shard}` + arrowTo(owner));
  if (byShard.length <= maxLines && byShard.every((line) => fits(line, width))) return byShard;
  const byGroup = [...new Set(owners)].map((owner) => {
    const room = width - textWidth(arrowTo(owner), NAME_SIZE, CODE);
    return truncateToWidth(formatRanges(shardsOwnedBy(owners, owner)), room, NAME_SIZE, CODE) + arrowTo(owner);
  });
  if (maxLines === 0 || !byGroup.every((line) => fits(line, width))) return [];
  return byGroup.length <= maxLines ? byGroup : [...byGroup.slice(0, maxLines - 1), '…'];
}

/** The side length of the squares, and the upper left corner of each. */
interface Squares {
  readonly side: number;
  readonly at: readonly Point[];
}

/** The largest gap between two squares. */
const MAX_GAP = 2;
const GAP_SHARE = 0.2;
/** A square of at least this size fits a two-digit number. */
const MIN_NUMBERED_SIDE = 11;

/** Fits `count` squares in a box, in the number of rows that makes them largest. */
export function layoutShardSquares(shelf: Box, count: number): Squares {
  let best: Squares = { side: 0, at: [] };
  for (let rows = 1; rows <= Math.max(1, count); rows++) {
    const columns = Math.max(1, Math.ceil(count / rows));
    const side = Math.min(sideFor(shelf.width, columns), sideFor(shelf.height, rows));
    if (side <= best.side + 0.01) continue;
    const pitch = side + gapOf(side);
    const at = Array.from({ length: count }, (_, i) => ({
      x: shelf.x + (i % columns) * pitch,
      y: shelf.y + Math.floor(i / columns) * pitch,
    }));
    best = { side, at };
  }
  return best;
}

/** Returns the side length at which `count` squares and their gaps fill `length`. */
function sideFor(length: number, count: number): number {
  const wide = (length - (count - 1) * MAX_GAP) / count;
  return wide * GAP_SHARE >= MAX_GAP ? wide : length / (count + (count - 1) * GAP_SHARE);
}

function gapOf(side: number): number {
  return Math.min(MAX_GAP, side * GAP_SHARE);
}

export function fitsShardNumber(side: number): boolean {
  return side >= MIN_NUMBERED_SIDE;
}
