// The layer over a table of logs that shows the current decision. Only this layer is drawn again in every frame.
import { useMemo } from 'react';
import type { LogIndex, NodeId } from '../../../model/base/ids.ts';
import { serversOf } from '../../../model/world.ts';
import { useMedia } from '../../browser/useMedia.ts';
import { DecisionFigure } from '../../figures/DecisionFigure.tsx';
import type { Decision } from '../../figures/decision.ts';
import { decisionShapes } from '../../figures/decisionShapes.ts';
import { type LogGrid, lengthOf, type Shape } from '../../figures/shapes.ts';
import { selectIsFreePlay } from '../../store/freePlay.ts';
import { selectProblemNodes } from '../../store/problem.ts';
import {
  selectEvents,
  selectIsRecording,
  selectIsStepMarked,
  selectIsTooFast,
  selectLessonFocus,
  selectSelection,
  selectWorld,
} from '../../store/selectors.ts';
import { selectIsStill } from '../../store/stillPicture.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { partBesideRing, shownDecision } from './visiblePart.ts';
import './decisions.css';

interface Props {
  readonly grid: LogGrid;
  readonly className?: string | undefined;
  /** The servers that a lesson's stop names. */
  readonly named?: readonly NodeId[];
  /** Set if a lesson's stop doesn't speak of messages: the index that it is about, or null. */
  readonly onlyIndex?: LogIndex | null | undefined;
}

/** A recording's problem is on the stage, or an invariant has just been broken. */
const selectShowsProblem = (state: PageState): boolean =>
  Boolean(selectProblemNodes(state)?.length) || state.world?.ghost.violations.at(-1)?.at === Math.floor(state.shownAt);

export default function Decisions(props: Props) {
  return usePage(selectIsTooFast) ? null : <Current {...props} />;
}

function Current({ grid, named, onlyIndex, className }: Props) {
  const world = usePage(selectWorld);
  const events = usePage(selectEvents);
  const about = usePage((state) => (named ? selectLessonFocus(state) : null));
  const selection = usePage(selectSelection);
  const isRecording = usePage(selectIsRecording);
  const hasStory = usePage(selectIsFreePlay) && grid.isBesideRing;
  const isStepMarked = usePage(selectIsStepMarked) && grid.isBesideRing;
  const isPaused = usePage(selectIsStill);
  const isEvidence = usePage(selectShowsProblem);
  const decision = useMemo(() => {
    if (!world) return null;
    const servers = serversOf(world).filter(({ id }) => id in grid.rows);
    const shown = shownDecision(world, events, {
      servers,
      named: named ?? [],
      about,
      selection,
      isRecording,
      hasStory,
      onlyIndex,
      isStepMarked,
    });
    return shown && grid.isBesideRing ? partBesideRing(shown) : shown;
  }, [world, events, selection, isRecording, hasStory, grid, named, about, onlyIndex, isStepMarked]);
  if (!decision) return null;
  const stop = world?.director.stop;
  const spellsCheck = stop?.step === world?.step && /prevLog(Index|Term)/.test(stop?.action.text ?? '');
  return (
    <Moving decision={decision} className={className} grid={{ ...grid, isEvidence, isPaused, named, spellsCheck }} />
  );
}

function Moving({ decision, grid, className }: Props & { readonly decision: Decision }) {
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const isMoving = !isStill && decision.exchange !== null && decision.exchange.endedAt === undefined;
  const shownAt = usePage((state) => (isMoving ? state.shownAt : null));
  const shapes = decisionShapes(decision, grid, shownAt);
  const { exchange, tally } = decision;
  return (
    <div
      className={className}
      data-tally={tally?.index}
      data-card={exchange ? (exchange.hasArrived ? 'landed' : 'moving') : undefined}
    >
      {grid.lane > 0 && <Layer className="behind" grid={grid} shapes={shapes.filter(({ look }) => look === 'beam')} />}
      <Layer className="over" grid={grid} shapes={shapes.filter(({ look }) => look !== 'beam')} />
    </div>
  );
}

function Layer(props: { readonly className: string; readonly grid: LogGrid; readonly shapes: readonly Shape[] }) {
  const { x, y } = props.grid;
  const box = [x.from, y.from, lengthOf(x), lengthOf(y)];
  const [left, top, width, height] = box.map((units) => `${units / 16}rem`);
  return (
    <div className={`log-decisions ${props.className}`} style={{ left, top, width, height }}>
      <svg viewBox={box.join(' ')} aria-hidden="true">
        {/* This keeps the painted area the same while a card moves. Otherwise each frame would rebuild the page's layers. */}
        <rect x={x.from} y={y.from} width="100%" height="100%" fill="transparent" />
        <DecisionFigure shapes={props.shapes} />
      </svg>
    </div>
  );
}
