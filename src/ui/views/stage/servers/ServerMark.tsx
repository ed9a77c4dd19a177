// Draws one server: its data inside, its role as the shape, and its term as colour and badge. ServerNames.tsx draws the name.
import { Hourglass } from 'lucide-react';
import { memo, type ReactElement } from 'react';
import { allVoters, type MemberKind } from '../../../../model/raft/members.ts';
import type { MissingData } from '../../../../model/recordedRun.ts';
import type { Setup } from '../../../../model/scenario/setup.ts';
import type { ServerNode } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { joinWithCommas } from '../../../../wording/text/richText.ts';
import { clamp, round } from '../../../figures/geometry.ts';
import {
  LEARNER_SCALE,
  PauseBars,
  ServerBody,
  ServerOutline,
  serverShapeOf,
  TermBadge,
  VoteDot,
} from '../../../figures/ServerFigure.tsx';
import { timerArcPath, voteDotPosition } from '../../../figures/serverShape.ts';
import { termColors } from '../../../theme/termColor.ts';
import { CODE_LETTER_EM, textWidth } from '../../../theme/textWidth.ts';
import { badgeHeight, badgePosition, outlineRadius } from '../layout/footprint.ts';
import type { ServerPlace } from '../layout/layoutTypes.ts';
import { fitServerData, fitValue, looksLikeTerm, type ServerData, serverDataOf } from './serverData.ts';
import { serverAriaLabel, slowText } from './serverTexts.ts';
import { DiskWriteRing, LeaseArc, TimerArc } from './TimerArc.tsx';
import { isArcPaintedOnCanvas, timerArcOf } from './timers.ts';
import './server.css';

interface Props {
  readonly server: ServerNode;
  readonly place: ServerPlace;
  /** The setup's longest election timeout is a full timer arc. */
  readonly setup: Setup;
  /** The key whose value all servers of the group show. */
  readonly dataKey: string | null;
  /** The last write to that key was an append. */
  readonly isAppended: boolean;
  /** False if a note names the key for all servers. */
  readonly namesKey: boolean;
  /** In a sharded store, the shards have the data, and a server has its name inside. */
  readonly hasNameInside: boolean;
  /** The text of the term badge, or null for no badge. */
  readonly badge: string | null;
  /** The server is the leader of an old term. */
  readonly stale: boolean;
  /** The kinds of data that the recording lacks. */
  readonly missing: readonly MissingData[];
  /** The server was involved in a broken invariant. */
  readonly alarmed: boolean;
  readonly selected: boolean;
  /** The server is an end of the current drag, or is inside the lasso. */
  readonly marked: boolean;
  readonly part: MemberKind;
  /** A follower without data shows its vote. */
  readonly showsVote: boolean;
  /** The name has the log's end and commitIndex. In a lesson, these could answer a question. */
  readonly namesIndexes: boolean;
  /** Whether its accessible name has its data. */
  readonly namesData: boolean;
  readonly hasTerm: boolean;
  /** The time of a lesson's stop that shows timers. At other moments, the name would change in every frame. */
  readonly timerAt: number | null;
  readonly tabIndex: 0 | -1;
}

/** A server renders again only when its state, position or highlights change. */
export const ServerMark = memo(function ServerMark(props: Props) {
  const { server, place, setup, dataKey, badge, stale, missing, alarmed, selected, marked, part, tabIndex } = props;
  const isStateless = missing.includes('state');
  const { radius, centre, fontSize } = place;
  const shape = serverShapeOf(server);
  const term = server.raft.currentTerm;
  const arc = timerArcOf(server, setup, radius);
  const data = isStateless || missing.includes('applied') ? null : serverDataOf(server, dataKey);
  // A small server without a name label shows no data.
  const isBare = place.label === 'none' && radius < 20;
  const slow = slowText(server, setup);
  const { hasTerm, timerAt, namesIndexes: hasCommitIndex } = props;
  const hasLogEnd = hasCommitIndex && !missing.includes('logs');
  const label = serverAriaLabel(server, {
    isOldLeader: stale,
    part,
    hasTerm,
    hasLogEnd,
    hasCommitIndex,
    timerAt,
    data: props.namesData ? data : null,
  });
  const badgePlace = badgePosition(place);
  return (
    <g
      className={`server ${shape}${server.health === 'paused' ? ' paused' : ''}${stale ? ' stale' : ''}${marked ? ' marked' : ''}${props.hasNameInside ? ' named' : ''} is-${part}`}
      style={termColors(term)}
      transform={`translate(${round(centre.x)} ${round(centre.y)})`}
    >
      {/* biome-ignore lint/a11y/useSemanticElements: a shape in a picture cannot be a <button> */}
      <g
        role="button"
        tabIndex={tabIndex}
        aria-label={isStateless ? server.id : joinWithCommas(label, slow)}
        aria-pressed={selected}
        data-node={server.id}
        data-role={shape}
      >
        <circle className="hit" r={radius + 8} />
        {alarmed && <ServerOutline className="alarm-ring" shape={shape} reach={outlineRadius(radius)} />}
        <ServerOutline className="focus-ring" shape={shape} reach={outlineRadius(radius) + (alarmed ? 7 : 4)} />
        {selected && (
          <ServerOutline className="selected-ring" shape={shape} reach={outlineRadius(radius) + (alarmed ? 3.5 : 0)} />
        )}
        {shape !== 'crashed' && shape !== 'leader' && <path className="timer-track" d={timerArcPath(radius)} />}
        {arc && !arc.isLease && <TimerArc arc={arc} isPainted={isArcPaintedOnCanvas(server)} />}
        <ServerBody shape={shape} radius={radius} part={part} />
        {arc?.isLease && <LeaseArc arc={arc} />}
        {props.hasNameInside && <InnerName id={server.id} radius={radius} />}
        {data && !isBare && !props.hasNameInside && (
          <Data
            data={data}
            isAppended={props.isAppended}
            namesKey={props.namesKey}
            radius={radius * (part === 'learner' ? LEARNER_SCALE : 1)}
            min={fontSize}
          />
        )}
        {props.showsVote && !data && shape === 'follower' && <OwnVote server={server} place={place} />}
        {server.health === 'paused' && <PauseBars radius={radius} />}
        {slow && <SlowMark text={slow} radius={radius} />}
        <Votes server={server} place={place} />
        {server.disk.writing && shape !== 'crashed' && (
          <DiskWriteRing write={server.disk.writing} radius={radius} isOutside={shape === 'candidate'} />
        )}
        {badge !== null && !isStateless && (
          <g className="term-badge" transform={`translate(${round(badgePlace.x)} ${round(badgePlace.y)})`}>
            <TermBadge text={badge} fontSize={fontSize} height={badgeHeight(fontSize) - (place.dense ? 3 : 0)} />
          </g>
        )}
      </g>
    </g>
  );
});

const MIN_FONT_SIZE = 12;

function InnerName({ id, radius }: { readonly id: string; readonly radius: number }): ReactElement {
  const fontSize = Math.max(MIN_FONT_SIZE, Math.floor(radius * 0.7));
  const room = round(radius * 1.5);
  const length = textWidth(id, fontSize, { weight: 600 }) > room ? room : undefined;
  return (
    <text className="data inner-name" fontSize={fontSize} textLength={length} lengthAdjust="spacingAndGlyphs">
      {id}
    </text>
  );
}

interface DataProps extends Pick<Props, 'namesKey'> {
  readonly data: ServerData;
  readonly isAppended: boolean;
  readonly radius: number;
  readonly min: number;
}

function Data({ data, isAppended, namesKey, radius, min }: DataProps): ReactElement | null {
  const limits = { height: radius * 1.15, min, max: radius * (data.value === null ? 0.34 : 0.52) };
  const fitted =
    namesKey || looksLikeTerm(data.value)
      ? fitServerData(data, { ...limits, width: radius * 1.6, min: namesKey ? min : MIN_FONT_SIZE }, isAppended)
      : fitValue(data.value, { ...limits, width: radius * 1.7, min: MIN_FONT_SIZE, max: radius * 0.66 }, isAppended);
  if (!fitted) return null;
  const { lines, fontSize, space, length } = fitted;
  return (
    <text
      className={`data${data.value === null ? ' missing' : ''}`}
      fontSize={fontSize}
      textLength={length}
      lengthAdjust="spacingAndGlyphs"
      wordSpacing={round((space - CODE_LETTER_EM) * fontSize)}
      data-key={data.key ?? undefined}
      data-value={data.value ?? undefined}
    >
      {lines.length === 1 ? (
        lines[0]
      ) : (
        <>
          {/* The space between the lines would push this one off centre. */}
          <tspan x={round((space * fontSize) / 2)} y={round(-fontSize * 0.55)}>{`${lines[0]} `}</tspan>
          <tspan x={0} y={round(fontSize * 0.5)}>
            {lines[1]}
          </tspan>
        </>
      )}
    </text>
  );
}

function OwnVote({ server, place: { radius, fontSize } }: Pick<Props, 'server' | 'place'>): ReactElement | null {
  const { votedFor } = server.raft;
  const text = t`voted ${votedFor ?? ''}`;
  if (votedFor === null || textWidth(text, fontSize) > 1.9 * radius) return null;
  return (
    <text className="own-vote" fontSize={fontSize}>
      {text}
    </text>
  );
}

/** An hourglass at the lower right, where neither the votes nor the term's badge are. */
function SlowMark({ text, radius }: { readonly text: string; readonly radius: number }): ReactElement {
  const size = clamp(radius * 0.4, 9, 14);
  return (
    <g className="slow-mark" transform={`translate(${round(radius * 0.95)} ${round(radius * 0.3)})`}>
      <title>{text}</title>
      <circle r={size * 0.75} />
      <Hourglass x={-size / 2} y={-size / 2} size={size} aria-hidden />
    </g>
  );
}

/** With more voters than this, a candidate's votes aren't drawn. */
const MAX_VOTE_DOTS = 9;

/** Draws a dot for each voter on a candidate: filled for a vote, crossed for a refusal, and hollow for no answer yet. */
function Votes({ server, place: { radius, label } }: Pick<Props, 'server' | 'place'>) {
  const { role, members } = server.raft;
  const voters = allVoters(members);
  if (role.kind !== 'candidate' || server.health === 'down' || label === 'none' || voters.length > MAX_VOTE_DOTS)
    return null;
  const dotRadius = Math.max(Math.min(3.4, radius * 0.22), radius * 0.125);
  return voters.map((id, i) => {
    const { x, y } = voteDotPosition(radius, i, voters.length, dotRadius * 2.9);
    return (
      <g key={id} transform={`translate(${x} ${y})`}>
        <VoteDot vote={role.votes[id]} radius={dotRadius} />
      </g>
    );
  });
}
