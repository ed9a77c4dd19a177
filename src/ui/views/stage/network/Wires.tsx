// The layers behind the servers: outlines around sets of servers, links, and the clerks' open requests.
import { memo, useMemo } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { isCutBothWays } from '../../../../model/network/sides.ts';
import { linkRule } from '../../../../model/world.ts';
import {
  angleInDegrees,
  cubicDirection,
  cubicPath,
  openPath,
  type Point,
  pointOnCubic,
  round,
} from '../../../figures/geometry.ts';
import type { jobLinkShapes } from '../job/jobCurves.ts';
import { curveBetweenServers, LANE_OFFSET_RATIO } from '../layout/curves.ts';
import { MANY_SERVERS } from '../layout/layoutStage.ts';
import type { LinkShape, PartitionSide, ServerPlace, StageLayout } from '../layout/layoutTypes.ts';
import { routesOf } from '../layout/routes.ts';
import type { JointLabel } from './jointLabels.ts';
import { type NetworkState, sideOutline } from './sides.ts';
import './wires.css';

interface SideAreaProps {
  readonly layout: StageLayout;
  readonly side: PartitionSide;
  /** apart: a partition side without its own column. first and second: two styles for sets that overlap. */
  readonly look: 'apart' | 'first' | 'second';
}

/** Draws an outline around a set of servers. */
export const SideArea = memo(function SideArea({ layout, side, look }: SideAreaProps) {
  const { areas, bridges } = useMemo(() => sideOutline(layout, side), [layout, side]);
  return (
    <g className={`side ${look}`}>
      <path className="area" d={areas} />
      {bridges && <path className="bridge" d={bridges} strokeWidth={round(layout.radius * 0.5)} />}
    </g>
  );
});

export function SideLabel({ text, size, box, look }: JointLabel) {
  return (
    <g className={`side side-label ${look}`}>
      <rect {...box} rx={box.height / 2} />
      <text x={round(box.x + box.width / 2)} y={round(box.y + box.height / 2)} fontSize={size}>
        {text}
      </text>
    </g>
  );
}

interface LinksProps {
  readonly wiring: NetworkState;
  readonly layout: StageLayout;
  readonly sides: readonly PartitionSide[];
  /** Computes the links of a MapReduce job. Undefined if the run has no job. */
  readonly wires: typeof jobLinkShapes | undefined;
  /** The link that the user selected, as `n1>n2`. */
  readonly selected: string;
  /** The links that a lesson highlights, as `n1>n2 n1>n3`. */
  readonly pointed: string;
}

/** The lines between the servers, and between the processes of a job. */
export const LinkLines = memo(function LinkLines({ wiring, layout, sides, wires, selected, pointed }: LinksProps) {
  const shapes = useMemo(
    () => [...linkShapes(wiring, layout, sides), ...(wires?.(wiring, layout) ?? [])],
    [wiring, layout, sides, wires],
  );
  return (
    <g className={layout.servers.length > MANY_SERVERS ? 'links many' : 'links'}>
      {shapes.map((shape) => (
        <LinkLine
          key={`${shape.a}>${shape.b}`}
          shape={shape}
          selected={isPair(selected, shape)}
          pointed={isPair(pointed, shape)}
        />
      ))}
    </g>
  );
});

function isPair(selected: string, { a, b }: LinkShape): boolean {
  return selected.split(' ').some((pair) => pair === `${a}>${b}` || pair === `${b}>${a}`);
}

function LinkLine({ shape, selected, pointed }: { shape: LinkShape; selected: boolean; pointed: boolean }) {
  const { kind, path, cutPath, mark, arrow, a, b } = shape;
  const [from, to] = shape.cutFrom === b ? [b, a] : [a, b];
  return (
    <g className={`link ${kind}${selected ? ' selected' : ''}`} data-link={`${from}>${to}`}>
      {pointed && <path className="pointer" d={path} />}
      <path className="link-hit" d={path} />
      <path className="line" d={path} />
      {cutPath && <path className="line broken" d={cutPath} />}
      {arrow && <Arrowhead {...arrow} />}
      {mark && <CutMark at={mark} />}
    </g>
  );
}

interface RequestLineProps {
  readonly layout: StageLayout;
  readonly clerk: string;
  readonly server: string;
  readonly cut: boolean;
}

/** The curve from a clerk to the server that it waits for. It ends before the server's label, so an arrowhead points on. */
export const RequestLine = memo(function RequestLine({ layout, clerk, server, cut }: RequestLineProps) {
  const route = routesOf(layout)({ from: clerk, to: server });
  if (!route) return null;
  const { x, y } = route.curve.d;
  const tip = `translate(${x} ${y}) rotate(${angleInDegrees(cubicDirection(route.curve, 1))})`;
  return (
    <g>
      {!cut && <path className="request-line" d="M-6 -4L0 0L-6 4" transform={tip} />}
      <path className={`request-line${cut ? ' cut' : ''}`} d={cubicPath(route.curve)} />
      {cut && <CutMark at={pointOnCubic(route.curve, route.cutAt)} />}
    </g>
  );
});

export function Arrowhead({ at, towards }: { readonly at: Point; readonly towards: Point }) {
  return (
    <path
      className="arrow"
      d="M-10-5.5L1 0L-10 5.5Z"
      transform={`translate(${round(at.x)} ${round(at.y)}) rotate(${round(angleInDegrees(towards))})`}
    />
  );
}

export function CutMark({ at }: { readonly at: Point }) {
  return (
    <g className="cut-mark" transform={`translate(${round(at.x)} ${round(at.y)})`}>
      <circle r={8} />
      <path d="M-3.2-3.2L3.2 3.2M3.2-3.2L-3.2 3.2" />
    </g>
  );
}

/** Returns the links to draw. No link crosses a partition's wall, and a dense stage shows only faulty links. */
export function linkShapes(
  wiring: NetworkState,
  layout: StageLayout,
  sides: readonly PartitionSide[],
): readonly LinkShape[] {
  const { servers, columns, dense } = layout;
  const offsets = (sets: readonly PartitionSide[]) =>
    new Map(sets.flatMap((set, i) => set.map((id) => [id, i] as const)));
  const [sideOf, columnOf] = [offsets(sides), offsets(columns.map(({ ids }) => ids))];
  return servers.flatMap((a, i) =>
    servers.slice(i + 1).flatMap((b) => {
      if (columnOf.get(a.id) !== columnOf.get(b.id)) return [];
      const kind = kindOf(wiring, a.id, b.id);
      const isAcross = sideOf.get(a.id) !== sideOf.get(b.id);
      return dense && (kind === 'open' || isAcross) ? [] : [linkShape(wiring, layout, a, b, kind)];
    }),
  );
}

function kindOf(wiring: NetworkState, a: NodeId, b: NodeId): LinkShape['kind'] {
  const [out, back] = [linkRule(wiring, a, b), linkRule(wiring, b, a)];
  if (out.cut || back.cut) return isCutBothWays(wiring, a, b) ? 'cut' : 'one-way';
  return out.loss > 0 || back.loss > 0 ? 'lossy' : 'open';
}

/** The gap between a server and the end of its link. */
export const LINK_GAP = 5;

function linkShape(
  wiring: NetworkState,
  layout: StageLayout,
  a: ServerPlace,
  b: ServerPlace,
  kind: LinkShape['kind'],
): LinkShape {
  const line = curveBetweenServers(layout, a, b, 0, LINK_GAP);
  const plain = {
    a: a.id,
    b: b.id,
    kind,
    path: cubicPath(line),
    cutPath: null,
    mark: null,
    arrow: null,
    cutFrom: null,
  };
  if (kind !== 'one-way') return kind === 'cut' ? { ...plain, mark: pointOnCubic(line, 0.5) } : plain;
  const [from, to] = linkRule(wiring, a.id, b.id).cut ? [a, b] : [b, a];
  const lane = Math.max(6, layout.radius * LANE_OFFSET_RATIO);
  const [open, cut] = [
    curveBetweenServers(layout, to, from, lane, LINK_GAP),
    curveBetweenServers(layout, from, to, lane, LINK_GAP),
  ];
  return {
    ...plain,
    path: cubicPath(open),
    // The line of the cut direction ends half-way, at the cut.
    cutPath: openPath([0, 0.125, 0.25, 0.375, 0.5].map((share) => pointOnCubic(cut, share))),
    mark: pointOnCubic(cut, 0.5),
    arrow: { at: open.d, towards: cubicDirection(open, 1) },
    cutFrom: from.id,
  };
}
