// Draws the marks of events on the timeline's track, and the other branches.
import { memo } from 'react';
import { termColor } from '../../theme/termColor.ts';
import type { BranchLine } from './branches.ts';
import type { TrackMark } from './marks.ts';
import { TRACK_ROWS } from './trackLayout.ts';

const TOP = TRACK_ROWS.track;
const BOTTOM = TRACK_ROWS.track + TRACK_ROWS.trackHeight;
const SIGNS = TRACK_ROWS.signs;

/** Draws the marks of events and branches. They don't move while the run plays. */
export const TrackMarks = memo(function TrackMarks(props: {
  readonly marks: readonly TrackMark[];
  readonly branches: readonly BranchLine[];
}) {
  const { marks, branches } = props;
  return (
    <>
      {branches.map(({ branch, x, end }) => (
        <g key={branch.id} className="track-branch">
          <path
            d={
              x < 0
                ? `M0 ${end.y}H${end.x}`
                : `M${x} ${BOTTOM}Q${x} ${end.y} ${Math.min(x + 12, end.x)} ${end.y}H${end.x}`
            }
          />
          <circle cx={end.x} cy={end.y} r={3} />
        </g>
      ))}
      {marks.map((mark) => (
        <MarkSymbol key={`${mark.sign}-${mark.step}`} mark={mark} />
      ))}
    </>
  );
});

function MarkSymbol({ mark }: { readonly mark: TrackMark }) {
  const { sign, term, count } = mark;
  const x = mark.x + mark.shift;
  switch (sign) {
    case 'write':
      return <circle className="track-write" cx={x} cy={TRACK_ROWS.writes} r={count > 1 ? 2.8 : 2.3} />;
    case 'call':
      return <circle className="track-call" cx={x} cy={TRACK_ROWS.calls} r={1.6} />;
    case 'candidate':
      return <path d={`M${x} ${TOP - 7}l3.5 5.5h-7z`} style={{ fill: termColor(term) }} />;
    case 'crash':
      return <path className="track-stroke" d={`M${x - 3} ${SIGNS - 3}l6 6m0 -6l-6 6`} />;
    case 'restart':
      return <path className="track-stroke" d={`M${x} ${SIGNS + 3.5}v-7m-3 3l3 -3l3 3`} />;
    case 'fault':
      return <line className="track-stroke" x1={x} x2={x} y1={SIGNS - 4} y2={SIGNS + 4} />;
    case 'snapshot':
      return <rect className="track-snapshot" x={x - 2.5} y={TRACK_ROWS.writes - 2.5} width={5} height={5} />;
    case 'note':
      return <circle className="track-note" cx={x} cy={BOTTOM} r={3} />;
    case 'end':
    case 'failure':
      return <path className="track-stroke" d={`M${x} ${TOP - 3}v${TRACK_ROWS.trackHeight + 6}`} />;
    case 'wrong':
      return <path className="track-wrong" d={`M${x} ${TOP - 4.5}l4.5 4.5l-4.5 4.5l-4.5 -4.5z`} />;
    case 'violation':
      return (
        <g className="track-violation">
          <line x1={x} x2={x} y1={TOP - 4} y2={TRACK_ROWS.calls + 3} />
          <path d={`M${x} ${TOP - 5}l5 5l-5 5l-5 -5z`} />
        </g>
      );
  }
}
