// What lies beneath the servers: the sides of a partition, the lines between servers, the clerks' open requests.

import { memo, useMemo } from 'react';
import type { NodeId, Term } from '../../../model/ids.ts';
import { linkRule } from '../../../model/world.ts';
import {
  along,
  cubicPath,
  degrees,
  direction,
  moved,
  onCubic,
  openPath,
  type Point,
  round,
} from '../../figures/geometry.ts';
import { CUT_AT } from '../../figures/motion.ts';
import { termColor } from '../../theme/termColor.ts';
import type { jobWires } from './layoutJob.ts';
import type { ServerPlace, StageLayout } from './layoutStage.ts';
import { areaReach, isApart, type Side, sideShape, type Wiring } from './sides.ts';
import { waysOf } from './ways.ts';
import './wires.css';

interface SideAreaProps {
  readonly layout: StageLayout;
  readonly side: Side;
  /** null: neutral. */
  readonly term: Term | null;
}

/** One side of a partition: a soft shape around its servers. */
export const SideArea = memo(function SideArea({ layout, side, term }: SideAreaProps) {
  const { areas, bridges } = useMemo(() => sideShape(layout, side), [layout, side]);
  return (
    <g className="side" style={{ color: term === null ? 'var(--text)' : termColor(term) }}>
      <path className="area" d={areas} strokeWidth={round(2 * areaReach(layout.radius))} />
      {bridges && <path className="bridge" d={bridges} strokeWidth={round(layout.radius * 0.5)} />}
    </g>
  );
});

interface LinksProps {
  readonly wiring: Wiring;
  readonly layout: StageLayout;
  readonly sides: readonly Side[];
  /** The lines between the processes of a job; undefined: there is none. */
  readonly wires: typeof jobWires | undefined;
  /** The pair that the reader has picked, as `n1>n2`. */
  readonly selected: string | null;
}

/** The lines between the servers, and between the processes of a job. */
export const Links = memo(function Links({ wiring, layout, sides, wires, selected }: LinksProps) {
  const shapes = useMemo(
    () => [...linkShapes(wiring, layout, sides), ...(wires?.(wiring, layout) ?? [])],
    [wiring, layout, sides, wires],
  );
  return (
    <g className="links">
      {shapes.map((shape) => (
        <LinkLine key={`${shape.a}>${shape.b}`} shape={shape} selected={isPair(selected, shape)} />
      ))}
    </g>
  );
});

function isPair(selected: string | null, { a, b }: LinkShape): boolean {
  return selected === `${a}>${b}` || selected === `${b}>${a}`;
}

function LinkLine({ shape, selected }: { shape: LinkShape; selected: boolean }) {
  const { kind, path, cutPath, mark, arrow, a, b } = shape;
  const [from, to] = shape.cutFrom === b ? [b, a] : [a, b];
  return (
    <g className={`link ${kind}${selected ? ' selected' : ''}`} data-link={`${from}>${to}`}>
      <path className="link-hit" d={path} />
      <path className="line" d={path} />
      {cutPath && <path className="line broken" d={cutPath} />}
      {arrow && (
        <path
          className="arrow"
          d="M-5-3.5L0 0L-5 3.5"
          transform={`translate(${round(arrow.at.x)} ${round(arrow.at.y)}) rotate(${round(degrees(arrow.towards))})`}
        />
      )}
      {mark && (
        <g className="cut-mark" transform={`translate(${round(mark.x)} ${round(mark.y)})`}>
          <circle r={8} />
          <path d="M-3.6-3.6L3.6 3.6M3.6-3.6L-3.6 3.6" />
        </g>
      )}
    </g>
  );
}

interface RequestLineProps {
  readonly layout: StageLayout;
  readonly clerk: string;
  readonly server: string;
  readonly cut: boolean;
}

/** The curve from a clerk to the server that it waits for. */
export const RequestLine = memo(function RequestLine({ layout, clerk, server, cut }: RequestLineProps) {
  const way = waysOf(layout)({ from: clerk, to: server })?.curve;
  if (!way) return null;
  const mark = onCubic(way, CUT_AT);
  return (
    <g>
      <path className={`request-line${cut ? ' cut' : ''}`} d={cubicPath(way)} />
      {cut && (
        <g className="cut-mark" transform={`translate(${round(mark.x)} ${round(mark.y)})`}>
          <circle r={8} />
          <path d="M-3.6-3.6L3.6 3.6M3.6-3.6L-3.6 3.6" />
        </g>
      )}
    </g>
  );
});

// The lines between servers: open, broken, broken one way, or across a partition.

/** The line of one pair of servers. */
export interface LinkShape {
  readonly a: NodeId;
  readonly b: NodeId;
  /** apart: it crosses a partition. one-way: only `open` still works. lossy: open, but some messages are lost. */
  readonly kind: 'open' | 'lossy' | 'apart' | 'cut' | 'one-way';
  readonly path: string;
  /** one-way: the way of the cut direction, beside `path`. */
  readonly cutPath: string | null;
  /** Where the × stands; null: none is drawn. */
  readonly mark: Point | null;
  /** one-way: where the arrow head of the direction that works stands, and which way it points. */
  readonly arrow: { readonly at: Point; readonly towards: Point } | null;
  /** one-way: the direction that is cut. */
  readonly cutFrom: NodeId | null;
}

/** The lines to be drawn. On a dense stage only those that are not as they should be. */
export function linkShapes(wiring: Wiring, layout: StageLayout, sides: readonly Side[]): readonly LinkShape[] {
  const { servers } = layout;
  const sideOf = new Map(sides.flatMap((side, i) => side.map((id) => [id, i] as const)));
  return servers.flatMap((a, i) =>
    servers.slice(i + 1).flatMap((b) => {
      const across = sideOf.get(a.id) !== sideOf.get(b.id);
      const shape = linkShape(wiring, layout, a, b, across);
      return layout.dense && (shape.kind === 'open' || shape.kind === 'apart') ? [] : [shape];
    }),
  );
}

function linkShape(wiring: Wiring, layout: StageLayout, a: ServerPlace, b: ServerPlace, across: boolean): LinkShape {
  const [out, back] = [linkRule(wiring, a.id, b.id), linkRule(wiring, b.id, a.id)];
  const straight = { a: a.id, b: b.id, path: line(a, b, 0), cutPath: null, mark: null, arrow: null, cutFrom: null };
  if (isApart(wiring, a.id, b.id)) {
    return across ? { ...straight, kind: 'apart' } : { ...straight, kind: 'cut', mark: along(a.centre, b.centre, 0.5) };
  }
  if (!out.cut && !back.cut) return { ...straight, kind: out.loss > 0 || back.loss > 0 ? 'lossy' : 'open' };
  const [from, to] = out.cut ? [a, b] : [b, a];
  const apart = layout.radius * 0.17;
  const towards = direction(to.centre, from.centre);
  return {
    ...straight,
    kind: 'one-way',
    path: line(to, from, apart),
    cutPath: line(from, to, apart),
    mark: moved(along(from.centre, to.centre, 0.5), direction(from.centre, to.centre), 0, apart),
    arrow: { at: moved(from.centre, towards, -from.radius - 16, apart), towards },
    cutFrom: from.id,
  };
}

/** From edge to edge, `aside` to the right of the direct line. */
function line(from: ServerPlace, to: ServerPlace, aside: number): string {
  const towards = direction(from.centre, to.centre);
  return openPath([
    moved(from.centre, towards, from.radius + 6, aside),
    moved(to.centre, towards, -to.radius - 6, aside),
  ]);
}
