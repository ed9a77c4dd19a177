// Says where the two tables of logs have their entries, for the layer that draws decisions. Lengths are in page units.
import type { LogIndex } from '../../../model/base/ids.ts';
import type { ServerNode } from '../../../model/world.ts';
import type { LogGrid, Span } from '../../figures/shapes.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { lastIndexOf } from './axis/columns.ts';
import { type AxisColumn, spanOf } from './axis/logAxis.ts';
import {
  type BoardLayout,
  CELL_PADDING_EM,
  laneMargins,
  PACKED_MARGIN,
  PARTITION_GAP,
  smallFontSize,
  tableWidth,
} from './board/layoutBoard.ts';

interface BoardSurroundings {
  readonly width: number;
  readonly hasTerms: boolean;
  /** The stage is hidden, so the table has a line below its rows. */
  readonly isAlone: boolean;
  /** The texts below the last server's name. */
  readonly lastMarks: readonly string[];
}

/** The least height of the line below the rows, and where the icons of a row's marks begin at the latest (board.css). */
const FOOTER_HEIGHT = 20;
const MARKS_LEFT = { narrow: -8, wide: 54 };

/** The origin is the top left corner of the table's body. `splits` are the rows below a partition. */
export function boardGrid(
  layout: BoardLayout,
  servers: readonly ServerNode[],
  splits: readonly ServerNode[],
  { width, hasTerms, isAlone, lastMarks }: BoardSurroundings,
): LogGrid {
  const { head, columns, pitch, lane, font, isNarrow } = layout;
  // The paddings of a cell (board.css).
  const [padX, padY] = [CELL_PADDING_EM * font, Math.max(2, pitch * 0.1)];
  const margins = laneMargins(isNarrow);
  const top = lane > 0 ? margins.top : 0;
  let bottom = top - lane;
  const rows = servers.map((server) => {
    bottom += lane + pitch + (lane === 0 && splits.includes(server) ? PARTITION_GAP : 0);
    return [server.id, { from: bottom - pitch + padY, to: bottom - padY, lastIndex: lastIndexOf(server) }] as const;
  });
  const widthOf = (some: typeof columns) => some.reduce((sum, one) => sum + one.width, head);
  const column = (index: LogIndex): Span => {
    const left = widthOf(columns.filter(({ last }) => last < index));
    // An index after the longest log gets a narrow column.
    const own = columns.find(({ last }) => last >= index)?.width ?? 2 * font;
    return { from: left + padX, to: left + own - padX };
  };
  const margin = layout.isPacked ? PACKED_MARGIN : (width - tableWidth(layout)) / 2;
  const hasFooter = isAlone && lane === 0;
  const small = smallFontSize(isNarrow);
  // Two em are for the icon and the gaps.
  const markEnds = lastMarks.map(
    (mark) => MARKS_LEFT[isNarrow ? 'narrow' : 'wide'] + textWidth(mark, small) + 2 * small,
  );
  return {
    x: { from: 1 - margin, to: width - margin - 1 },
    y:
      lane > 0
        ? { from: 0, to: bottom + margins.bottom }
        : { from: -4, to: bottom + 4 + (hasFooter ? FOOTER_HEIGHT : 0) },
    rows: Object.fromEntries(rows),
    column,
    rowEnd: layout.data > 0 ? tableWidth(layout) - layout.data : width - margin - 1,
    lane: lane > 0 ? lane + 2 * padY : 0,
    font: isNarrow || lane === 0 ? 12 : 15,
    hasTerms,
    footer: hasFooter ? bottom + 2 + FOOTER_HEIGHT / 2 : undefined,
    marksEnd: lane > 0 && markEnds.length > 0 ? Math.max(...markEnds) : undefined,
  };
}

/** The gap between two rows, which shrinks before a row gets lower than its minimum (logs.css). */
const ROW_GAP = 3;
const MIN_ROW_HEIGHT = 16;

/** The origin is the top left corner of the first row's first column. */
export function tableGrid(
  servers: readonly ServerNode[],
  height: number,
  columns: readonly AxisColumn[],
  width: number,
): LogGrid {
  const pitch = height / servers.length;
  const rowHeight = Math.max(MIN_ROW_HEIGHT, pitch - ROW_GAP);
  const rows = servers.map(
    (server, i) => [server.id, { from: i * pitch, to: i * pitch + rowHeight, lastIndex: lastIndexOf(server) }] as const,
  );
  return {
    x: { from: 0, to: width },
    rowEnd: width,
    y: { from: -ROW_GAP, to: height },
    rows: Object.fromEntries(rows),
    column: (index) => spanOf(columns, index),
    lane: 0,
    font: 12,
    hasTerms: true,
  };
}
