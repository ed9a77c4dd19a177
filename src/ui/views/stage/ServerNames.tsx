// The names of the servers, above everything that flies: a message may pass behind a name, never over it.
import { memo, useMemo } from 'react';
import type { NodeId } from '../../../model/ids.ts';
import { slice } from '../../../model/list.ts';
import type { Part } from '../../../model/members.ts';
import type { RaftState } from '../../../model/raft.ts';
import type { ServerNode } from '../../../model/world.ts';
import { round } from '../../figures/geometry.ts';
import { selectIsStateless } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { termColor } from '../../theme/termColor.ts';
import { type Free, labelRoom, labelWords } from './labelRoom.ts';
import { besideStart, labelLines } from './layoutRing.ts';
import { type ServerPlace, type StageLayout, serverPlace } from './layoutStage.ts';
import { remark, roleWord } from './serverFacts.ts';

interface Props {
  readonly parts: ReadonlyMap<NodeId, Part>;
  readonly servers: readonly ServerNode[];
  /** Those that lead a term which others have left behind. */
  readonly stale: ReadonlySet<NodeId>;
  readonly isFaded: (id: NodeId) => boolean;
  readonly layout: StageLayout;
  /** The stage in CSS px. */
  readonly width: number;
  readonly height: number;
}

/** The names. The servers themselves say theirs to a screen reader. */
export function Names({ parts, servers, stale, isFaded, layout, width, height }: Props) {
  const { size, dense } = layout;
  const isStateless = usePage(selectIsStateless);
  const rooms = useMemo(() => new Map(layout.servers.map((place) => [place, labelRoom(layout, place)])), [layout]);
  return (
    <svg
      className={`names${dense ? ' dense' : ''}`}
      width={width}
      height={height}
      viewBox={`0 0 ${size.width} ${size.height}`}
      aria-hidden="true"
    >
      {servers.map((server) => {
        const place = serverPlace(layout, server.id);
        return (
          place && (
            <g key={server.id} className={isFaded(server.id) ? 'faded' : undefined}>
              <Name
                server={server}
                place={place}
                free={rooms.get(place) ?? NO_ROOM}
                stale={stale.has(server.id)}
                isStateless={isStateless}
                part={parts.get(server.id) ?? 'voter'}
                dense={dense}
              />
            </g>
          )
        );
      })}
    </svg>
  );
}

const NO_ROOM: Free = { left: 0, right: 0 };

interface NameProps {
  readonly server: ServerNode;
  readonly place: ServerPlace;
  readonly free: Free;
  readonly stale: boolean;
  /** The run is a recording that doesn't tell terms and roles. */
  readonly isStateless: boolean;
  readonly part: Part;
  readonly dense: boolean;
}

const Name = memo(function Name(props: NameProps) {
  const { x, y } = props.place.centre;
  return (
    <g transform={`translate(${round(x)} ${round(y)})`}>
      <ServerLabel {...props} />
    </g>
  );
});

// A server's name, its role in words and the end of its log, on the outer side of the ring.

/** The label. Nothing in it can be clicked: the shape is the target. */
function ServerLabel({ server, place, free, stale, isStateless, part, dense }: NameProps) {
  const { radius, label } = place;
  const word = isStateless ? '' : roleWord(server, stale, part);
  const more = remark(server);
  if (label === 'none') return null;
  const beside = label === 'left' || label === 'right';
  const x = beside ? (dense ? radius + 12 : besideStart(radius)) * (label === 'left' ? -1 : 1) : 0;
  const anchor = beside ? (label === 'left' ? 'end' : 'start') : 'middle';
  if (dense) {
    const y = beside ? 4 : label === 'above' ? -(radius + 6) : radius + 14;
    return (
      <text className="label" x={x} y={y} textAnchor={anchor}>
        <tspan className="name">{server.id}</tspan>
      </text>
    );
  }
  if (beside) {
    return (
      <>
        <text className="label" y={-3} textAnchor={anchor}>
          <tspan className="name" x={x}>
            {server.id}
          </tspan>
          <tspan className="role" x={x} dy={16}>
            {word}
          </tspan>
          {more && (
            <tspan className="remark" x={x} dy={14}>
              {more}
            </tspan>
          )}
        </text>
        <LogStrip raft={server.raft} x={x} y={more ? 35 : 21} anchor={anchor} />
      </>
    );
  }
  const lines = labelLines(radius, label);
  const remarks = place.isBrief ? [] : [word, ...(more ? [more] : [])];
  const { words, middle } = labelWords(free, server.id, remarks);
  return (
    <>
      <text className="label" x={round(middle)} y={lines.words} textAnchor="middle">
        <tspan className="name">{server.id}</tspan>
        {words && (
          <tspan className="role" dx={6}>
            {words}
          </tspan>
        )}
      </text>
      <LogStrip raft={server.raft} x={0} y={lines.strip} anchor="middle" />
    </>
  );
}

// The end of a server's log in miniature: a square per entry in its term's colour, filled once it is committed here.

const MOST = 7;
const [SIDE, STEP] = [5, 7];

interface LogStripProps {
  readonly raft: Pick<RaftState, 'log' | 'commitIndex'>;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

/** The last few entries, the newest on the right. Three dots stand for earlier ones. */
const LogStrip = memo(function LogStrip({ raft, x, y, anchor }: LogStripProps) {
  const { base, entries } = raft.log;
  const dots = base > 0 || entries.size > MOST ? 1 : 0;
  const tail = slice(entries, Math.max(0, entries.size - MOST + dots), entries.size);
  const width = (dots + tail.length) * STEP - (STEP - SIDE);
  const left = anchor === 'middle' ? x - width / 2 : anchor === 'end' ? x - width : x;
  return (
    <g className="strip">
      {dots > 0 && <path d={`M${left} ${y + SIDE / 2}h${SIDE}`} />}
      {tail.map((entry, i) => (
        <rect
          key={entry.index}
          className={entry.index <= raft.commitIndex ? 'committed' : 'uncommitted'}
          style={{ color: termColor(entry.term) }}
          x={left + (dots + i) * STEP + 0.5}
          y={y + 0.5}
          width={SIDE - 1}
          height={SIDE - 1}
          rx={1}
        />
      ))}
    </g>
  );
});
