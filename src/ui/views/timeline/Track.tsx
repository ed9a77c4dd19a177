// The timeline's track. The user drags to scrub, turns the wheel or pinches to zoom, and clicks a mark or branch to jump to it.

import { type PointerEvent as ReactPointerEvent, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { hasMovedSideways, mayScrollPage } from '../../browser/guest.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import type { Point } from '../../figures/geometry.ts';
import { rulerMarks, timeScale } from '../../figures/timeWindow.ts';
import { outlineStore } from '../../store/outline.ts';
import {
  selectBranch,
  selectBranches,
  selectHeadTick,
  selectMilestones,
  selectScenario,
  selectUserCommands,
} from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button } from '../../widgets/Button.tsx';
import { usePanZoom } from '../../widgets/usePanZoom.ts';
import { branchNear, branchText, layoutBranches, type OtherBranch, otherBranches } from './branches.ts';
import {
  layoutTrackMarks,
  markNear,
  pendingCaptionMilestones,
  pendingCommandMilestones,
  type TrackMark,
  verticalLinePositions,
} from './marks.ts';
import { Playhead, Scrubber } from './Playhead.tsx';
import { TrackMarks } from './TrackMarks.tsx';
import { TrackTerms } from './TrackTerms.tsx';
import { groupLanesOf, laneHoverText, milestonesInLanes, TRACK_ROWS } from './trackLayout.ts';
import { useTimeWindow } from './useTimeWindow.ts';

/**
 * An invisible rectangle extends this far beyond both sides of the SVG. It keeps the painted area constant, so Chromium needn't
 * rebuild its compositing layers.
 */
const BOUNDS_PADDING = 100;

/** What the pointer is over. */
interface HoverInfo {
  readonly x: number;
  readonly tick: number;
  readonly mark: TrackMark | null;
  readonly branch: OtherBranch | null;
  /** The leader of the hovered group's lane, as text. Null if there is only one group or no lane is hovered. */
  readonly lane: string | null;
}

const selectPickedNode = ({ selection }: PageState) => (selection?.kind === 'node' ? selection.id : null);

export function Track() {
  const [box, size] = useSize<HTMLDivElement>();
  const container = useRef<HTMLDivElement>(null);
  // The track is drawn in page units, so that it grows with the page on a large screen.
  const unit = rootFontScale();
  const width = (size?.width ?? 0) / unit;
  const milestones = useThrottled('timeline', selectMilestones);
  const branches = useThrottled('timeline', selectBranches);
  const branch = useThrottled('timeline', selectBranch);
  const { setup } = useThrottled('timeline', selectScenario);
  const picked = usePage(selectPickedNode);
  const { window, zoom, pan, showAll, isWhole } = useTimeWindow();
  const [place, setPlace] = useState<Point | null>(null);
  const [dragged, setDragged] = useState<number | null>(null);

  const others = useMemo(() => otherBranches(branches, branch), [branches, branch]);
  const branchLines = useMemo(() => layoutBranches(others, timeScale(window, width), width), [others, window, width]);
  const lanes = useMemo(() => groupLanesOf(milestones, setup, picked), [milestones, setup, picked]);
  const userCommands = useThrottled('timeline', selectUserCommands);
  const headTick = useThrottled('timeline', selectHeadTick);
  const coming = useThrottled('timeline', selectPendingCommandCount);
  const captions = useStore(outlineStore)?.captions;
  const marks = useMemo(
    () =>
      layoutTrackMarks(
        [
          ...milestonesInLanes(lanes, milestones, setup),
          ...pendingCommandMilestones(userCommands, coming),
          ...pendingCaptionMilestones(captions ?? [], milestones),
        ],
        window,
        width,
        headTick,
      ),
    [lanes, milestones, setup, userCommands, coming, captions, window, width, headTick],
  );
  const lines = useMemo(() => verticalLinePositions(marks), [marks]);
  const ruler = useMemo(() => rulerMarks(window, width), [window, width]);

  const whatIsAt = ({ x, y }: Point): HoverInfo => {
    const tick = timeScale(window, width).invert(x);
    const branch = branchNear(branchLines, { x, y });
    return {
      x,
      tick: branch?.to ?? tick,
      branch,
      mark: branch ? null : markNear(marks, x),
      lane: laneHoverText(lanes, setup, y, tick),
    };
  };
  /** Returns the pointer's position in page units. */
  const placeOf = (pointer: ReactPointerEvent<HTMLElement>): Point => {
    const frame = pointer.currentTarget.getBoundingClientRect();
    const x = Math.max(0, Math.min(width, (pointer.clientX - frame.left) / unit));
    return { x, y: (pointer.clientY - frame.top) / unit };
  };
  // Computed on every render, because the time axis can change under a pointer that doesn't move.
  const pointed = place && whatIsAt(place);

  /** A finger's press in a frame. It seeks only once it's a tap or a sideways drag, because it may be a swipe. */
  const undecided = useRef<{ readonly press: PointerEvent; readonly point: HoverInfo } | null>(null);

  const goTo = ({ branch, mark, tick }: HoverInfo): void => {
    if (branch) return void session.switchBranch(branch.id, { tick: branch.to });
    void session.seek(mark && mark.step >= 0 ? { step: mark.step } : { tick: Math.round(mark?.at ?? tick) });
  };

  const begin = (pointer: ReactPointerEvent<HTMLElement>) => {
    if (pointer.button !== 0 || width === 0) return;
    // A second finger starts a pinch, which ends the drag.
    if (!pointer.isPrimary) return endDrag();
    pointer.currentTarget.setPointerCapture(pointer.pointerId);
    const at = placeOf(pointer);
    const point = whatIsAt(at);
    setPlace(at);
    undecided.current = mayScrollPage(pointer) ? { press: pointer.nativeEvent, point } : null;
    if (undecided.current) return;
    if (!point.branch) setDragged(point.tick);
    goTo(point);
  };

  const move = (pointer: ReactPointerEvent<HTMLElement>) => {
    const at = placeOf(pointer);
    const point = whatIsAt(at);
    setPlace(at);
    const beginsDrag = undecided.current !== null && hasMovedSideways(undecided.current.press, pointer);
    if (!pointer.currentTarget.hasPointerCapture(pointer.pointerId) || (dragged === null && !beginsDrag)) return;
    undecided.current = null;
    setDragged(point.tick);
    void session.seek({ tick: Math.round(point.tick) });
  };

  function endDrag(): void {
    undecided.current = null;
    setDragged(null);
  }

  const release = (): void => {
    if (undecided.current) goTo(undecided.current.point);
    endDrag();
  };

  usePanZoom(container, { window, length: width * unit, isVertical: false, dragPans: false, zoom, pan });

  return (
    <div ref={box} className="track-frame">
      <Scrubber />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the slider above is its keyboard */}
      <div
        ref={container}
        className="track"
        data-dragging={dragged !== null}
        style={{ height: `${TRACK_ROWS.height / 16}rem` }}
        onPointerDown={begin}
        onPointerMove={move}
        onPointerUp={release}
        onPointerCancel={endDrag}
        onPointerLeave={() => setPlace(null)}
        onDoubleClick={showAll}
      >
        {width > 0 ? (
          <svg className="track-picture" viewBox={`0 0 ${width} ${TRACK_ROWS.height}`} aria-hidden>
            <rect x={-BOUNDS_PADDING} width={width + 2 * BOUNDS_PADDING} height={TRACK_ROWS.height} fill="none" />
            <TrackTerms
              width={width}
              window={window}
              ruler={ruler}
              lanes={lanes}
              lines={lines}
              hasComing={coming > 0}
            />
            <TrackMarks marks={marks} branches={branchLines} />
          </svg>
        ) : null}
        {width > 0 ? (
          <Playhead window={window} width={width} unit={unit} dragged={dragged} bottom={TRACK_ROWS.calls + 3} />
        ) : null}
        {pointed && dragged === null ? <HoverLabel pointed={pointed} width={width} unit={unit} /> : null}
      </div>
      {isWhole ? null : (
        <Button
          className="small track-whole"
          onClick={showAll}
          title={t`Show the whole run (double-click)`}
        >{t`whole run`}</Button>
      )}
    </div>
  );
}

/** Shows the time and the event under the pointer. */
function HoverLabel(props: { readonly pointed: HoverInfo; readonly width: number; readonly unit: number }) {
  const { pointed, width, unit } = props;
  const { x, tick, mark, lane, branch } = pointed;
  const seconds = ((mark?.at ?? tick) / 1000).toFixed(3);
  const place = branch ? t`Switch to the branch “${branchText(branch)}”` : lane;
  const text = !mark ? place : mark.count > 1 ? t`${mark.text} (and ${mark.count - 1} more)` : mark.text;
  return (
    <div
      className="track-pointer"
      style={{ insetInlineStart: x * unit }}
      data-side={x > width / 2 ? 'left' : 'right'}
      aria-hidden
    >
      <span>
        <span className="number">{seconds}</span>
        {text ? ` · ${text}` : null}
      </span>
    </div>
  );
}

/** Counts the user's commands that are later than the end of what has been run. */
const selectPendingCommandCount = (state: PageState): number => {
  const userCommands = selectUserCommands(state);
  return userCommands.length - userCommands.findLastIndex(({ tick }) => tick <= selectHeadTick(state)) - 1;
};
