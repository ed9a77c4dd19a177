// What stands for a server's role: its shape, the bars of a pause, the votes of a candidate.
import type { Part } from '../../model/members.ts';
import type { ServerNode } from '../../model/world.ts';
import { round } from './geometry.ts';
import './server.css';

/** How a server is drawn: its role, or that it does not run. */
export type Shape = 'follower' | 'candidate' | 'leader' | 'crashed';

/** The shape of a server. A paused one keeps its role's. */
export function shapeOf(server: ServerNode): Shape {
  return server.health === 'down' ? 'crashed' : server.raft.role.kind;
}

/** Square leads, diamond stands for election, circle follows, a dashed one has crashed. A witness has eight corners, a learner is small. */
export function Body({ shape, radius, part = 'voter' }: { shape: Shape; radius: number; part?: Part }) {
  const r = radius * 0.8;
  if (shape === 'leader') {
    const half = radius * 0.97;
    return (
      <>
        <rect className="frame" x={-half} y={-half} width={2 * half} height={2 * half} rx={half * 0.42} />
        <rect className="body" x={-r * 0.97} y={-r * 0.97} width={r * 1.94} height={r * 1.94} rx={r * 0.34} />
      </>
    );
  }
  if (shape === 'candidate') {
    const half = radius * 0.63;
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
        <circle className="body" r={part === 'learner' ? r * 0.72 : r} />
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

/** Two bars below the term. */
export function PauseBars({ radius }: { radius: number }) {
  const [width, height] = [round(radius * 0.1), round(radius * 0.27)];
  return (
    <g className="bars" transform={`translate(0 ${round(radius * 0.26)})`}>
      <rect x={-width * 1.7} width={width} height={height} rx={1} />
      <rect x={width * 0.7} width={width} height={height} rx={1} />
    </g>
  );
}

/** What a candidate has from a server: a vote, a refusal, or nothing yet (undefined). */
export function VoteBead({ vote, radius: r }: { vote: boolean | undefined; radius: number }) {
  const arm = r * 0.5;
  return (
    <g className={`bead ${vote === undefined ? 'pending' : vote ? 'granted' : 'refused'}`}>
      <circle r={r} />
      {vote === false && <path d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />}
    </g>
  );
}
