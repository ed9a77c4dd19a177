// One server on the ring: its term as number and colour, its role as shape, its votes. Its name stands above all that flies (Names.tsx).

import { type CSSProperties, memo } from 'react';
import { everyVoter, type Part } from '../../../model/members.ts';
import type { Missing } from '../../../model/recording.ts';
import type { Setup } from '../../../model/setup.ts';
import type { ServerNode } from '../../../model/world.ts';
import { direction, moved, type Point, round } from '../../figures/geometry.ts';
import { Body, PauseBars, type Shape, shapeOf, VoteBead } from '../../figures/ServerFigure.tsx';
import { termColor, termHue, termInk, termSoft } from '../../theme/termColor.ts';
import { outline } from './layoutRing.ts';
import { type ServerPlace, type StageLayout, serverPlace } from './layoutStage.ts';
import { serverName } from './serverFacts.ts';
import { TimerArc, WriteRing } from './TimerArc.tsx';
import { arcOf, hasPaintedArc } from './timers.ts';
import './server.css';

/** Where servers are small their terms fill them. */
const SMALL = 1.25;

interface Props {
  readonly server: ServerNode;
  readonly place: ServerPlace;
  readonly layout: StageLayout;
  /** Its longest election timeout is a full circle. */
  readonly setup: Setup;
  /** It leads a term that others have left behind. */
  readonly stale: boolean;
  /** The run is a recording that doesn't tell terms and roles. */
  readonly untold: readonly Missing[];
  /** It had a part in a broken invariant. */
  readonly alarmed: boolean;
  readonly selected: boolean;
  /** It is a drop target, or inside the lasso. */
  readonly marked: boolean;
  readonly part: Part;
  readonly tabIndex: 0 | -1;
}

/** A server. Painted anew only when the server itself, its place or its marks have changed. */
export const ServerMark = memo(function ServerMark(props: Props) {
  const { server, place, layout, setup, stale, untold, alarmed, selected, marked, part, tabIndex } = props;
  const isStateless = untold.includes('state');
  const { radius, centre } = place;
  const shape = shapeOf(server);
  const term = server.raft.currentTerm;
  const colours = { '--c': termColor(term), '--soft': termSoft(term), '--ink': termInk(term) } as CSSProperties;
  const arc = arcOf(server, setup, radius);
  return (
    <g
      className={`server ${shape}${server.health === 'paused' ? ' paused' : ''}${stale ? ' stale' : ''}${marked ? ' marked' : ''} is-${part}`}
      style={colours}
      transform={`translate(${round(centre.x)} ${round(centre.y)})`}
    >
      {shape === 'leader' && !stale && (
        <circle className="halo" r={round(radius * 2.3)} fill={`url(#halo-${termHue(term)})`} />
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: a shape in a picture cannot be a <button> */}
      <g
        role="button"
        tabIndex={tabIndex}
        aria-label={isStateless ? server.id : serverName(server, stale, part, !untold.includes('logs'))}
        aria-pressed={selected}
        data-node={server.id}
        data-role={shape}
      >
        <circle className="hit" r={radius + 8} />
        {alarmed && <circle className="alarm-ring" r={outline(radius)} />}
        <circle className="focus-ring" r={outline(radius) + 4} />
        {selected && <circle className="selected-ring" r={outline(radius)} />}
        {shape !== 'crashed' && shape !== 'leader' && <circle className="timer-track" r={radius} />}
        {arc && <TimerArc arc={arc} isPainted={hasPaintedArc(server)} />}
        <Body shape={shape} radius={radius} part={part} />
        {shape !== 'crashed' && !isStateless && (
          <text
            className="term"
            y={server.health === 'paused' ? round(radius * -0.16) : 0}
            fontSize={termSize(radius, shape, layout.dense)}
          >
            {term}
          </text>
        )}
        {server.health === 'paused' && <PauseBars radius={radius} />}
        {shape === 'candidate' && <Votes server={server} place={place} layout={layout} />}
        {server.disk.writing && shape !== 'crashed' && (
          <WriteRing write={server.disk.writing} radius={radius} isOutside={shape === 'candidate'} />
        )}
      </g>
    </g>
  );
});

/** Can be read on a small stage, too. */
function termSize(radius: number, shape: Shape, isDense: boolean): number {
  const size = radius * (shape === 'candidate' ? 0.58 : 0.64);
  return round(isDense ? size * SMALL : Math.max(12, size));
}

const O: Point = { x: 0, y: 0 };

/**
 * A bead towards every voter: filled for a vote, crossed for a refusal, hollow while the answer is out. Of many voters, their number.
 * On a small land, there's no room for either.
 */
export function Votes({ server, place, layout }: { server: ServerNode; place: ServerPlace; layout: StageLayout }) {
  const { role, members } = server.raft;
  if (role.kind !== 'candidate') return null;
  const voters = everyVoter(members);
  const granted = voters.filter((id) => role.votes[id]).length;
  const land = layout.rings[place.ring]?.land;
  if (land?.bare) return null;
  if (layout.dense && !land) {
    const at = moved(O, direction(place.centre, middleOf(layout, place)), place.radius + 12);
    return (
      <text className="tally" x={round(at.x)} y={round(at.y)}>
        {granted}/{voters.length}
      </text>
    );
  }
  const bead = Math.max(Math.min(3.4, place.radius * 0.22), place.radius * 0.125);
  return voters.map((id) => {
    const voter = serverPlace(layout, id);
    const at = voter && beadAt(place, id === server.id ? null : voter.centre, middleOf(layout, place));
    if (!at) return null;
    return (
      <g key={id} transform={`translate(${round(at.x)} ${round(at.y)})`}>
        <VoteBead vote={role.votes[id]} radius={bead} />
      </g>
    );
  });
}

/** The middle of the ring that a server stands on. */
function middleOf({ rings }: StageLayout, { ring, centre }: ServerPlace): Point {
  return rings[ring]?.centre ?? centre;
}

/** On the timer's circle in the voter's direction; the own vote on the far side from the ring's middle. */
function beadAt(place: ServerPlace, voter: Point | null, middle: Point): Point {
  const towards = voter ? direction(place.centre, voter) : direction(middle, place.centre);
  return { x: towards.x * place.radius, y: towards.y * place.radius };
}
