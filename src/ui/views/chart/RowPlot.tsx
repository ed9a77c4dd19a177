// Draws the dots of one row, with its median and its 95 % mark.
import { type MouseEvent, memo, useMemo, useState } from 'react';
import type { Dot } from '../../../model/measure/measurement.ts';
import type { RowStatistics } from '../../../model/measure/statistics.ts';
import { t } from '../../../translations/translate.ts';
import { useSize } from '../../browser/useSize.ts';
import { axisMarks, axisScale, type ChartAxis, dotNear, type PlacedDot, placeDots, valueText } from './chartLayout.ts';

interface Props {
  readonly dots: readonly Dot[];
  readonly measure: string;
  readonly axis: ChartAxis;
  readonly statistics: RowStatistics | null;
  /** The published value to mark. */
  readonly published: number | undefined;
  /** The seed of the picked dot, if it's in this row. */
  readonly picked: number | null;
  readonly onPick: (seed: number) => void;
}

export function RowPlot({ dots, measure, axis, statistics, published, picked, onPick }: Props) {
  const [room, size] = useSize<HTMLDivElement>();
  const { width, height } = size;
  const placed = useMemo(() => placeDots(dots, measure, axis, size), [dots, measure, axis, size]);
  const [hovered, setHovered] = useState<number | null>(null);
  const scale = axisScale(axis, width);
  const seedUnder = ({ currentTarget, clientX, clientY }: MouseEvent) => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return dotNear(placed, clientX - left, clientY - top)?.dot.seed ?? null;
  };
  const upright = (value: number | null | undefined, inset: number) =>
    value === null || value === undefined ? '' : `M${scale(value)} ${inset}V${height - inset - 4}`;
  const marks = { median: upright(statistics?.median.value, 8), p95: upright(statistics?.p95.value, 14) };
  return (
    <div className="chart-plot" ref={room}>
      {width > 0 && (
        <svg
          width={width}
          height={height}
          aria-hidden="true"
          data-hovering={hovered !== null}
          onPointerMove={(move) => setHovered(move.pointerType === 'mouse' ? seedUnder(move) : null)}
          onPointerLeave={() => setHovered(null)}
          onClick={(click) => {
            const seed = seedUnder(click);
            if (seed !== null) onPick(seed);
          }}
        >
          <path
            className="chart-grid"
            d={axisMarks(axis, width).reduce((d, { x }) => `${d}M${x} 0V${height}`, `M0 ${height - 0.5}H${width}`)}
          />
          <Dots placed={placed} />
          <path className="chart-halo" d={marks.median + marks.p95} />
          <path className="chart-p95" d={marks.p95} />
          <path className="chart-median" d={marks.median} />
          {published !== undefined && (
            <path className="chart-published" d={`M${scale(published)} ${height - 10}l5 8h-10z`} />
          )}
          {statistics?.withoutValue === dots.length && (
            <text className="chart-remark" x={width - 42} y={height / 2} dy="0.35em" textAnchor="end">
              {dots.every(({ unfinished }) => unfinished) ? t`No run finished` : t`No run has a value`}
            </text>
          )}
          {placed
            .filter(({ dot }) => dot.seed === picked || dot.seed === hovered)
            .map((one) => (
              <Highlight key={one.dot.seed} {...one} isTime={axis.isTime} isLeft={one.x > width - 110} />
            ))}
        </svg>
      )}
    </div>
  );
}

/** One path holds thousands of dots cheaply. Its dots don't darken each other, but those of several paths do. */
const LAYERS = [0, 1, 2, 3, 4, 5];

const points = (dots: readonly PlacedDot[]): string =>
  dots.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`).join('');

const Dots = memo(function Dots({ placed }: { readonly placed: readonly PlacedDot[] }) {
  const plain = placed.filter(({ value, dot }) => value !== null && dot.broken === null);
  const rings = placed.filter(({ value }) => value === null);
  return (
    <>
      {LAYERS.map((layer) => (
        <path
          key={layer}
          className="chart-dots"
          d={points(plain.filter(({ dot }) => dot.seed % LAYERS.length === layer))}
        />
      ))}
      <path className="chart-rings" d={points(rings)} />
      <path className="chart-holes" d={points(rings)} />
      <path
        className="chart-broken"
        d={placed
          .filter(({ dot }) => dot.broken !== null)
          .map(({ x, y }) => `M${(x - 2.5).toFixed(1)} ${(y - 2.5).toFixed(1)}l5 5m0-5l-5 5`)
          .join('')}
      />
    </>
  );
});

function Highlight(props: PlacedDot & { readonly isTime: boolean; readonly isLeft: boolean }) {
  const { x, y, value, isTime, isLeft } = props;
  return (
    <g className="chart-highlight" transform={`translate(${x} ${y})`}>
      <circle className="outer" r={8} />
      <circle className="inner" r={3} />
      {value !== null && (
        <text x={isLeft ? -13 : 13} dy="0.35em" textAnchor={isLeft ? 'end' : 'start'}>
          {valueText(value, isTime)}
        </text>
      )}
    </g>
  );
}
