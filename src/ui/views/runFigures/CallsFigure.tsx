// Play's bars of requests, fitted into a lesson's picture. A line shows which write had ended before a stale read began.
import { type ReactNode, useMemo } from 'react';
import type { Operation } from '../../../model/kv/operation.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { layoutHistory } from '../../figures/callLayout.ts';
import type { Box } from '../../figures/geometry.ts';
import type { FigureSource } from './figureSource.ts';
import { fitCalls, laneCount, recentCalls, staleReads, writeBefore } from './recentCalls.ts';

const LANE_HEIGHT = 30;
const NOTE_HEIGHT = 20;
const NAMES_WIDTH = 26;

/** It has room for two clients from the start, so that the picture seldom changes its layout. */
export const callsHeight = (world: World): number =>
  2 * NOTE_HEIGHT + Math.max(2, laneCount(recentCalls(world))) * LANE_HEIGHT;

/** The width in which no request is left out or squeezed. */
export const callsWidth = (world: World): number => NAMES_WIDTH + layoutHistory(recentCalls(world)).width;

export function CallsFigure({ source, box }: { readonly source: FigureSource; readonly box: Box }): ReactNode {
  const { operations } = source.world;
  const { x, y, width, height } = box;
  const room = width - NAMES_WIDTH;
  const { calls, layout } = useMemo(() => fitCalls(recentCalls({ operations }), room), [operations, room]);
  const xOf = (along: number): number => NAMES_WIDTH + along * Math.min(2.5, room / layout.width);
  const pitch = (height - 2 * NOTE_HEIGHT) / Math.max(2, layout.lanes.length);
  const middleOf = (lane: number): number => NOTE_HEIGHT + (lane + 0.5) * pitch;
  const half = Math.min(15, pitch / 2 - 3);
  const stale = staleReads(calls, source);
  const marked = source.marked.map((id) => calls.findLastIndex(({ clerk }) => clerk === id));
  const lastStale = stale.at(-1);
  const missed = lastStale && layout.bars[calls.indexOf(writeBefore(lastStale, calls) as Operation)];
  return (
    <g className="calls-figure" transform={`translate(${x} ${y})`} fontSize={12}>
      <text className="muted start" y={9}>
        {calls.length < operations.size ? t`… the latest requests` : t`from request to answer`}
      </text>
      <text className="muted end" x={width} y={9}>{t`time, not to scale →`}</text>
      {calls.length === 0 && <text className="muted" x={width / 2} y={height / 2}>{t`No requests yet.`}</text>}
      {layout.lanes.map((clerk, lane) => (
        <g key={clerk}>
          <path className="lane" d={`M${NAMES_WIDTH} ${middleOf(lane)}H${width}`} />
          <text className="strong start" y={middleOf(lane)} data-node={clerk}>
            {clerk}
          </text>
        </g>
      ))}
      {missed && <path className="missed" d={`M${xOf(missed.end)} ${NOTE_HEIGHT}V${height - NOTE_HEIGHT}`} />}
      {layout.bars.map(({ offset, lane, isOpen, text, ...bar }) => {
        const [left, right, middle] = [xOf(bar.x), xOf(bar.end), middleOf(lane)];
        return (
          <g
            key={offset}
            className={marked.includes(offset) ? 'call marked' : 'call'}
            data-open={isOpen}
            data-stale={stale.includes(calls[offset] as Operation)}
          >
            <rect x={left} y={middle - half} width={right - left} height={2 * half} rx={5} />
            <text className="start" x={left + 9} y={middle}>
              {text.op + text.answer + (isOpen ? ' …' : '')}
            </text>
          </g>
        );
      })}
      {lastStale && (
        <text className="strong alarm" x={width / 2} y={height - NOTE_HEIGHT / 2}>
          {missed ? t`stale: it began after the write had ended` : t`a stale read`}
        </text>
      )}
    </g>
  );
}
