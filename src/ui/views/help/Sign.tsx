// One sign of the picture language, drawn by itself, with the figures of the stage and the logs.
import type { CSSProperties, ReactNode } from 'react';
import type { Term } from '../../../model/ids.ts';
import type { Message } from '../../../model/world.ts';
import { EntrySample } from '../../figures/EntryFigure.tsx';
import { MessageFigure, messageStyle } from '../../figures/MessageFigure.tsx';
import { messageLook } from '../../figures/messageLook.ts';
import { Body, VoteBead } from '../../figures/ServerFigure.tsx';
import { termColor, termInk, termSoft } from '../../theme/termColor.ts';
import { MESSAGES, type Sign as SignData } from './legend.ts';
import './sign.css';

/** The drawing alone, 40 by 28; the meaning stands beside it in words. */
export function Sign({ sign }: { readonly sign: SignData }) {
  if (sign.kind === 'entry' && sign.state !== 'compacted') {
    return (
      <span className="sign" style={colours(1)} aria-hidden="true">
        <EntrySample look={sign.state} term={1} />
      </span>
    );
  }
  return (
    <svg className="sign" viewBox="-20 -14 40 28" aria-hidden="true">
      {drawing(sign)}
    </svg>
  );
}

function colours(term: Term): CSSProperties {
  return { '--c': termColor(term), '--soft': termSoft(term), '--ink': termInk(term) } as CSSProperties;
}

function drawing(sign: SignData): ReactNode {
  switch (sign.kind) {
    case 'terms':
      return [1, 2, 3].map((term) => (
        <g key={term} style={colours(term)} transform={`translate(${(term - 2) * 13} 0)`}>
          <circle className="term-disc" r="5.5" />
          <text>{term}</text>
        </g>
      ));
    case 'server':
      return (
        <g style={colours(sign.term)}>
          <Server shape={sign.shape} term={sign.term} part={sign.part ?? 'voter'} />
        </g>
      );
    case 'messages':
      return <Messages messages={MESSAGES[sign.of]} />;
    case 'cut':
      return <path className="cut-line" d="M-18 0h11M7 0h11M-3.5-3.5l7 7m0-7l-7 7" />;
    case 'entry':
      return (
        <>
          <rect className="hatched" x="-17" y="-8" width="34" height="16" rx="4" />
          <path className="hatches" d="M-15 6l12-12M-9 7l14-14M-2 7l14-14M5 7l10-10M12 7l4-4" />
        </>
      );
    case 'belief':
      return (
        <g style={colours(1)}>
          <rect className="entry-outline" x="-13" y="-11" width="26" height="14" rx="4" />
          {sign.of === 'matchIndex' ? (
            <circle className="mark" cx="13" cy="8" r="3" />
          ) : (
            <path className="mark" d="M0 5l4.5 6h-9z" />
          )}
        </g>
      );
    case 'tasks':
      return <Tasks />;
    case 'attempt':
      return <Attempt outcome={sign.outcome} />;
    case 'alarm':
      return <circle className="alarm" r="9" />;
  }
}

/** Half the width of a server here, and how much it is made smaller: lines of the stage's width would be too thick. */
const [RADIUS, SERVER_SCALE] = [16, 0.7];

function Server({ shape, term, part = 'voter' }: Omit<Extract<SignData, { kind: 'server' }>, 'kind'>) {
  const isStale = shape === 'stale';
  const isWaiting = shape === 'follower' || shape === 'candidate';
  return (
    <g className={`server ${isStale ? 'leader stale' : shape} is-${part}`} transform={`scale(${SERVER_SCALE})`}>
      {isWaiting && <circle className="timer-track" r={RADIUS} />}
      {shape === 'follower' && part !== 'none' && (
        <circle className="timer-arc" r={RADIUS} pathLength="1" strokeDasharray="0.62 1" transform="rotate(-90)" />
      )}
      <Body shape={isStale ? 'leader' : shape} radius={RADIUS} part={part} />
      {shape !== 'crashed' && <text className="term">{term}</text>}
      {shape === 'candidate' &&
        VOTES.map(([vote, x, y]) => (
          <g key={x} transform={`translate(${x} ${y})`}>
            <VoteBead vote={vote} radius={3.2} />
          </g>
        ))}
    </g>
  );
}

/** What a candidate has from four servers, and where that stands. */
const VOTES = [
  [true, 0, -16],
  [true, 15, -5],
  [undefined, -15, -5],
  [false, 11, 12],
] as const;

/** Beside one another, a little smaller than on the stage. */
function Messages({ messages }: { readonly messages: readonly Message[] }) {
  const looks = messages.map(messageLook);
  return looks.map((look, i) => (
    <g key={`${look.task} ${look.verdict}`} transform={`translate(${(i - (looks.length - 1) / 2) * 20} 0) scale(0.85)`}>
      <g {...messageStyle(look)}>
        <MessageFigure look={look} />
      </g>
    </g>
  ));
}

/** The columns of the stage, one for each task. */
function Tasks() {
  return (
    <g className="map">
      {['free', 'running', 'lost', 'filled'].map((state, i) => (
        <rect key={state} className={`column ${state}`} x={-18 + i * 9.5} y="-5" width="7" height="10" />
      ))}
    </g>
  );
}

function Attempt({ outcome }: { readonly outcome: Extract<SignData, { kind: 'attempt' }>['outcome'] }) {
  return (
    <g className="map">
      <rect className={`attempt ${outcome}`} x="-18" y="-7" width="36" height="14" rx="3.5" />
      {outcome === 'won' && <rect className="attempt-work" x="-12" y="-7" width="22" height="14" />}
      {outcome === 'died' && <path className="attempt-cross" d="M9-3l6 6m0-6l-6 6" />}
      {outcome === 'ignored' && <path className="hatches" d="M-14 7l14-14M-6 7l14-14M2 7l14-14" />}
    </g>
  );
}
