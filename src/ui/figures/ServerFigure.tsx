// The SVG parts of a server: its shape, the pause icon, a candidate's votes and the term badge.

import type { MemberKind } from '../../model/raft/members.ts';
import type { ServerNode } from '../../model/world.ts';
import { textWidth } from '../theme/textWidth.ts';
import { clamp, round } from './geometry.ts';
import { LEADER_CORNER_RATIO } from './serverShape.ts';
import './server.css';

/** A server is drawn by its role, or as crashed. */
export type ServerShape = 'follower' | 'candidate' | 'leader' | 'crashed';

/** A paused server keeps the shape of its role. */
export function serverShapeOf(server: ServerNode): ServerShape {
  return server.health === 'down' ? 'crashed' : server.raft.role.kind;
}

/** The size of a learner relative to a follower. */
export const LEARNER_SCALE = 0.8;

/** A leader is a square, a candidate a diamond, a follower a circle, and a witness an octagon. A learner is smaller. */
export function ServerBody({
  shape,
  radius,
  part = 'voter',
}: {
  shape: ServerShape;
  radius: number;
  part?: MemberKind;
}) {
  const r = radius * 0.84;
  if (shape === 'leader') {
    const half = radius * 0.98;
    return (
      <>
        <rect
          className="frame"
          x={-half}
          y={-half}
          width={2 * half}
          height={2 * half}
          rx={half * LEADER_CORNER_RATIO}
        />
        <rect className="body" x={-r * 0.97} y={-r * 0.97} width={r * 1.94} height={r * 1.94} rx={r * 0.32} />
      </>
    );
  }
  if (shape === 'candidate') {
    const half = radius * 0.68;
    return (
      <rect
        className="body"
        x={-half}
        y={-half}
        width={2 * half}
        height={2 * half}
        rx={half * 0.22}
        transform="rotate(45)"
      />
    );
  }
  const arm = r * 0.28;
  return (
    <>
      {part === 'witness' ? (
        <polygon className="body" points={octagon(r)} />
      ) : (
        <circle className="body" r={part === 'learner' ? r * LEARNER_SCALE : r} />
      )}
      {shape === 'crashed' && (
        <path className="cross" d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />
      )}
    </>
  );
}

function octagon(r: number): string {
  const near = round(r * 0.42);
  const far = round(r);
  const corners = [
    [near, far],
    [far, near],
    [far, -near],
    [near, -far],
    [-near, -far],
    [-far, -near],
    [-far, near],
    [-near, far],
  ];
  return corners.map((corner) => corner.join()).join(' ');
}

/** The pause icon at the upper left of a server. */
export function PauseBars({ radius }: { radius: number }) {
  const at = round(-radius * 0.8);
  return (
    <g className="bars" transform={`translate(${at} ${at}) scale(${round(clamp(radius / 30, 0.6, 1.2))})`}>
      <circle r={9} />
      <path d="M-2.4-4v8M2.4-4v8" />
    </g>
  );
}

/** The badge that shows a server's term, centred on the origin. */
export function TermBadge({ text, fontSize, height }: { text: string; fontSize: number; height: number }) {
  const width = round(textWidth(text, fontSize, { weight: 600 }) + height * 0.6);
  return (
    <>
      <rect className="badge" x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text className="term" fontSize={fontSize}>
        {text}
      </text>
    </>
  );
}

/** An outline around a server's shape, at distance `reach` from its centre. */
export function ServerOutline({ className, shape, reach }: { className: string; shape: ServerShape; reach: number }) {
  const r = round(reach);
  const corner = shape === 'leader' ? round(r * (LEADER_CORNER_RATIO + 0.06)) : r;
  return <rect className={className} x={-r} y={-r} width={2 * r} height={2 * r} rx={corner} />;
}

/** One voter's answer to a candidate: granted, refused, or none yet (undefined). */
export function VoteDot({ vote, radius: r }: { vote: boolean | undefined; radius: number }) {
  const arm = r * 0.5;
  return (
    <g className={`vote-mark ${vote === undefined ? 'pending' : vote ? 'granted' : 'refused'}`}>
      <circle r={r} />
      {vote === false && <path d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />}
    </g>
  );
}
