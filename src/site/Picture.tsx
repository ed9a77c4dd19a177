// A world as a still picture, without scripts. It has a row for each server with its log, or for each group with its shards, or for
// each process of a job.
import type { ReactNode } from 'react';
import type { World } from '../model/world.ts';
import { t } from '../translations/translate.ts';
import { type Cell, type Row, tableOf } from './table.ts';

/** In px. With four cells, the picture is about as wide as a phone. */
const ROW = 48;
const HEAD = 22;
const CELLS_LEFT = 140;
const CELLS_WIDTH = 264;
/** How much larger it may become on a wide screen. */
const MOST_ZOOM = 1.25;

export function Picture({ world, label }: { readonly world: World; readonly label: string }): ReactNode {
  const { rows, headings, columns } = tableOf(world);
  const pitch = CELLS_WIDTH / columns;
  const [top, width] = [headings.length > 0 ? HEAD : 0, CELLS_LEFT + CELLS_WIDTH];
  const hasOpen = rows.some(({ cells }) => cells.some(({ isOpen }) => isOpen));
  return (
    <>
      <svg
        viewBox={`0 0 ${width} ${top + rows.length * ROW}`}
        style={{ maxWidth: width * MOST_ZOOM }}
        role="img"
        aria-label={label}
      >
        {headings.map((heading, i) => (
          <text key={heading} className="muted" x={CELLS_LEFT + (i + 0.5) * pitch} y={HEAD / 2}>
            {heading}
          </text>
        ))}
        {rows.map((row, i) => (
          <g key={row.id} transform={`translate(0 ${top + (i + 0.5) * ROW})`}>
            <Head row={row} />
            {row.cells.map((cell) => (
              <Box key={cell.column} cell={cell} pitch={pitch} />
            ))}
          </g>
        ))}
      </svg>
      {hasOpen && (
        <p className="legend">
          {headings.length > 0
            ? t`A broken line: not committed, as far as that server knows.`
            : t`A broken line: the group doesn’t serve the shard.`}
        </p>
      )}
    </>
  );
}

/** As on the stage, a leader is a square. */
function Head({ row: { id, look, color, lines, remark } }: { readonly row: Row }): ReactNode {
  return (
    <>
      <g className={`sign ${look}`} style={{ color }}>
        <rect x={2} y={-18} width={36} height={36} rx={look === 'leader' ? 8 : 18} />
        <text x={20}>{id}</text>
      </g>
      <text className="line" x={46} y={lines[1] === '' ? 0 : -9}>
        {lines[0]}
      </text>
      <text className="line muted" x={46} y={9}>
        {lines[1]}
      </text>
      <text className="line muted" x={CELLS_LEFT}>
        {remark}
      </text>
    </>
  );
}

function Box({ cell, pitch }: { readonly cell: Cell; readonly pitch: number }): ReactNode {
  const { column, color, fill, above, text, isOpen } = cell;
  const middle = CELLS_LEFT + (column + 0.5) * pitch;
  return (
    <g className={isOpen ? 'cell open' : 'cell'} style={{ color }}>
      <rect x={middle - pitch / 2 + 2} y={-20} width={pitch - 4} height={40} rx={6} style={{ fill }} />
      <text className="above" x={middle} y={-10}>
        {above}
      </text>
      <text x={middle} y={above === '' ? 0 : 8}>
        {text}
      </text>
    </g>
  );
}
