// The paper's Figure 4, live: each server stands in its role, and the arrow that was taken last is emphasised.
import { type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { StepIndex } from '../../../model/base/ids.ts';
import { memberKindsOf } from '../../../model/raft/group.ts';
import type { MemberKind } from '../../../model/raft/members.ts';
import type { ServerNode } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { matchesMedia } from '../../browser/useMedia.ts';
import { type Box, distance, openPath, type Point, round } from '../../figures/geometry.ts';
import { PauseBars, ServerBody, ServerOutline, serverShapeOf } from '../../figures/ServerFigure.tsx';
import type { Size } from '../../theme/sizes.ts';
import { termColors } from '../../theme/termColor.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { type FigureSource, serversShown } from './figureSource.ts';
import { CAUSE_TEXTS, follows, PLACE_NAMES, roleArrows, rolesOf } from './roleArrows.ts';
import { latestMoves, type Place, placeOf, type RoleMove } from './roleMoves.ts';
import { isShelf, LINE_HEIGHT, layoutRoles, type PlacedArrow, spotsIn, TITLE_HEIGHT } from './rolesLayout.ts';

export function RolesFigure({ source, size }: { readonly source: FigureSource; readonly size: Size }): ReactNode {
  const { world, events, group, servers, marked, hasTerms, isAsking } = source;
  const moves = useMemo(() => latestMoves(serversShown(world, group), events), [world, group, events]);
  const last = isAsking ? null : (moves.at(-1) ?? null);
  const roles = rolesOf(world.setup);
  const isAlone = (server: ServerNode) => servers.every((one) => one === server || placeOf(one) !== placeOf(server));
  const layout = layoutRoles({ roles, arrows: roleArrows(world.setup, last), servers: servers.length, hasTerms }, size);
  const kinds = memberKindsOf(world, servers[0]?.group ?? 0);
  const isWanted = ({ id }: ServerNode): number => Number(id === last?.node || marked.includes(id));
  const places = [...roles, 'down' as const].map((place) => {
    const box = layout.boxes[place] as Box;
    const all = servers.filter((server) => placeOf(server) === place);
    const spots = spotsIn(box, all.length, layout);
    // The last spot of a full place counts those that are left out.
    const kept = all.toSorted((a, b) => isWanted(b) - isWanted(a)).slice(0, Math.max(0, spots.length - 1));
    const shown = spots.length < all.length ? all.filter((server) => kept.includes(server)) : all;
    return { place, box, spots, shown, more: all.length - shown.length };
  });
  const isTaken = (arrow: PlacedArrow): boolean => follows(last, arrow);
  const arrows = layout.arrows.toSorted((a, b) => Number(isTaken(a)) - Number(isTaken(b)));
  // Arrows that join have one label.
  const labelled = arrows.filter(
    (arrow, i) => arrows.findLastIndex(({ labelAt }) => distance(labelAt, arrow.labelAt) === 0) === i,
  );
  return (
    <g className="roles-figure" fontSize={layout.fontSize}>
      {places.map(({ place, box, spots, shown, more }) => (
        <g key={place}>
          {(place !== 'down' || spots.length > 0) && <PlaceBox place={place} box={box} />}
          {more > 0 && <text className="muted" {...spots[shown.length]}>{`+${more}`}</text>}
        </g>
      ))}
      {arrows.map((arrow) => (
        <Arrow
          key={`${arrow.from} ${arrow.to}`}
          arrow={arrow}
          isTaken={isTaken(arrow)}
          lineHeight={!isAsking && labelled.includes(arrow) ? layout.fontSize * LINE_HEIGHT : null}
        />
      ))}
      {layout.caption && last?.from && (
        <text className="strong" {...layout.caption}>{t`${last.node}: ${t(CAUSE_TEXTS[last.cause])}`}</text>
      )}
      {places
        .flatMap(({ box, spots, shown }) => shown.map((server, i) => ({ server, box, at: spots[i] as Point })))
        // React would restart the motion of an element that changes its order.
        .sort((a, b) => servers.indexOf(a.server) - servers.indexOf(b.server))
        .map(({ server, box, at }) => {
          const move = moves.find(({ node }) => node === server.id) ?? null;
          return (
            <Server
              key={server.id}
              {...{ server, at, move }}
              step={world.step}
              way={layout.arrows.find((arrow) => follows(move, arrow))?.points ?? null}
              radius={isShelf(box) ? 16 : layout.cell.width * 0.48}
              kind={kinds.get(server.id) ?? 'voter'}
              termRoom={hasTerms && !isShelf(box) ? (isAlone(server) ? box.width : layout.cell.width) : null}
              isMarked={marked.includes(server.id)}
            />
          );
        })}
    </g>
  );
}

function PlaceBox({ place, box }: { readonly place: Place; readonly box: Box }): ReactNode {
  const name = t(PLACE_NAMES[place]);
  if (isShelf(box))
    return (
      <text className="muted start" x={box.x} y={box.y + box.height / 2}>
        {name}
      </text>
    );
  return (
    <>
      <rect className={`role-box ${place}`} {...box} rx={12} />
      <text
        className={place === 'down' ? 'muted' : 'strong'}
        x={box.x + box.width / 2}
        y={box.y + TITLE_HEIGHT / 2 + 2}
      >
        {name}
      </text>
    </>
  );
}

interface ArrowProps {
  readonly arrow: PlacedArrow;
  readonly isTaken: boolean;
  /** Null leaves the label out. */
  readonly lineHeight: number | null;
}

function Arrow({ arrow: { from, to, points, lines, labelAt }, isTaken, lineHeight }: ArrowProps): ReactNode {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const base = tip.y + 7 * Math.sign(before.y - tip.y);
  return (
    <g className={isTaken ? 'role-arrow taken' : 'role-arrow'} data-arrow={`${from} ${to}`}>
      <path className="shaft" d={openPath([...points.slice(0, -1), { x: tip.x, y: base }])} />
      <path className="head" d={openPath([{ x: tip.x - 4, y: base }, tip, { x: tip.x + 4, y: base }])} />
      {lineHeight !== null &&
        [...lines.entries()].map(([i, line]) => (
          <text key={i} className={isTaken ? 'strong' : 'muted'} x={labelAt.x} y={labelAt.y + i * lineHeight}>
            {line}
          </text>
        ))}
    </g>
  );
}

interface ServerProps {
  readonly server: ServerNode;
  readonly at: Point;
  readonly step: StepIndex;
  /** Its latest move, and the points of that arrow. */
  readonly move: RoleMove | null;
  readonly way: readonly Point[] | null;
  readonly radius: number;
  readonly kind: MemberKind;
  /** The width that its term may take. Null if the term isn't drawn. */
  readonly termRoom: number | null;
  readonly isMarked: boolean;
}

function Server({ server, at, step, move, way, radius, kind, termRoom, isMarked }: ServerProps): ReactNode {
  const element = useRef<SVGGElement>(null);
  const drawn = useRef({ step, at });
  useLayoutEffect(() => {
    const before = drawn.current;
    drawn.current = { step, at };
    const isMoving = step > before.step && move !== null && move.step > before.step;
    if (isMoving || step < before.step) for (const motion of element.current?.getAnimations() ?? []) motion.cancel();
    if (isMoving && way && element.current) travel(element.current, [before.at, ...way, at]);
  });
  const shape = serverShapeOf(server);
  const isPaused = server.health === 'paused';
  return (
    <g
      ref={element}
      className={`server ${shape}${isPaused ? ' paused' : ''}`}
      data-node={server.id}
      data-place={placeOf(server)}
      transform={`translate(${round(at.x)} ${round(at.y)})`}
      style={termColors(server.raft.currentTerm)}
    >
      {isMarked && <ServerOutline className="marked" shape={shape} reach={radius + 1.5} />}
      <ServerBody shape={shape} radius={radius} part={kind} />
      <text className="data">{server.id}</text>
      {isPaused && <PauseBars radius={radius} />}
      {termRoom !== null && (
        <text className="term" y={radius + (isMarked ? 11 : 9)} fontSize={12}>
          {termText(server, termRoom)}
        </text>
      )}
    </g>
  );
}

function termText({ raft: { currentTerm: term } }: ServerNode, room: number): string {
  const spelled = t`term ${term}`;
  return textWidth(spelled, 12) + 4 <= room ? spelled : `t${term}`;
}

const TRAVEL_MS = 700;

/**
 * A change of role takes no virtual time, and lessons stop right at it, so the server travels in real time. The frames of a video
 * must depend on virtual time alone.
 */
function travel(element: SVGGElement, points: readonly Point[]): void {
  if (matchesMedia('(prefers-reduced-motion: reduce)') || element.closest('.slide')) return;
  let length = 0;
  const distances = points.map((point, i) => (length += distance(points[i - 1] ?? point, point)));
  const frames = points.map(({ x, y }, i) => ({
    transform: `translate(${x}px, ${y}px)`,
    offset: (distances[i] ?? 0) / length,
  }));
  element.animate(frames, { duration: TRAVEL_MS, easing: 'ease-in-out' });
}
