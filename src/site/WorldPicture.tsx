// Draws a world as a static SVG. A row shows a server with its log, a group with its shards, or a process of a job.

import type { ReactNode } from 'react';
import type { World } from '../model/world.ts';
import { t } from '../translations/translate.ts';
import { pictureSource } from '../ui/figures/pictureSource.ts';
import { describePicture } from '../ui/frame/describePicture.ts';
import { Paragraphs } from '../ui/frame/PictureText.tsx';
import { createPageStore } from '../ui/store/store.ts';
import { pictureNotes } from './pictureNotes.ts';
import { type PictureCell, type PictureRow, pictureTableOf } from './table.ts';

/** The picture's dimensions. With four cells, it's about as wide as a phone. */
const ROW_HEIGHT_PX = 48;
const HEADER_HEIGHT_PX = 22;
const CELLS_LEFT_PX = 140;
const CELLS_WIDTH_PX = 264;
/** The picture's largest scale on a wide screen. */
const MAX_ZOOM = 1.25;

export function WorldPicture({ world, label }: { readonly world: World; readonly label: string }): ReactNode {
  const { rows, headings, columns } = pictureTableOf(world);
  const pitch = CELLS_WIDTH_PX / columns;
  const [top, width] = [headings.length > 0 ? HEADER_HEIGHT_PX : 0, CELLS_LEFT_PX + CELLS_WIDTH_PX];
  const hasOpen = rows.some(({ cells }) => cells.some(({ isOpen }) => isOpen));
  return (
    <>
      <svg
        viewBox={`0 0 ${width} ${top + rows.length * ROW_HEIGHT_PX}`}
        style={{ maxWidth: width * MAX_ZOOM }}
        role="img"
        aria-label={label}
      >
        {headings.map((heading, i) => (
          <text key={heading} className="muted" x={CELLS_LEFT_PX + (i + 0.5) * pitch} y={HEADER_HEIGHT_PX / 2}>
            {heading}
          </text>
        ))}
        {rows.map((row, i) => (
          <g key={row.id} transform={`translate(0 ${top + (i + 0.5) * ROW_HEIGHT_PX})`}>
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
            ? t`Dashed outline: not committed, as far as that server knows.`
            : t`Dashed outline: the group doesn’t serve the shard.`}
        </p>
      )}
      {pictureNotes(world).map(({ text, code }) => (
        <p key={text} className="note">
          {text} <code>{code}</code>
        </p>
      ))}
      <details className="note">
        <summary>{t`The picture in words`}</summary>
        <Paragraphs texts={describe(world)} />
      </details>
    </>
  );
}

function describe(world: World): readonly string[] {
  const shown = world.setup.job || world.setup.shards > 0 ? 'servers' : 'logs';
  const state = { ...createPageStore().getState(), shownAt: world.now };
  return describePicture(pictureSource(state, world, { shown, hides: ['timers', 'messages', 'clients'], named: [] }));
}

/** Draws a row's icon and labels. A leader is a square, as in the playground. */
function Head({ row: { id, look, color, lines, remark } }: { readonly row: PictureRow }): ReactNode {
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
      <text className="line muted" x={CELLS_LEFT_PX}>
        {remark}
      </text>
    </>
  );
}

function Box({ cell, pitch }: { readonly cell: PictureCell; readonly pitch: number }): ReactNode {
  const { column, color, fill, above, text, isOpen } = cell;
  const middle = CELLS_LEFT_PX + (column + 0.5) * pitch;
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
