// The space-time diagram: a line for each process and an arrow for each message. Time runs to the right, or down on a phone.
// Events after the time shown are dimmed.

import { ChevronsLeftRight, Crosshair, Minus, Plus } from 'lucide-react';
import {
  type KeyboardEvent as ReactKeyboardEvent,
  type MouseEvent as ReactMouseEvent,
  type RefObject,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../translations/translate.ts';
import { explainEvent } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { useMedia } from '../../browser/useMedia.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { Ruler } from '../../figures/Ruler.tsx';
import { rulerMarks, type TimeWindow, timeScale } from '../../figures/timeWindow.ts';
import { selectScenario, selectScenarioNumber } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { useAnimatedRef } from '../../store/useAnimatedRef.ts';
import { setSelection } from '../../store/view.ts';
import { upToWidth } from '../../theme/sizes.ts';
import { Button, ButtonGroup } from '../../widgets/Button.tsx';
import { usePanZoom } from '../../widgets/usePanZoom.ts';
import { DiagramCanvas } from './DiagramCanvas.tsx';
import { diagramSize, initialSpanMs } from './diagramSize.ts';
import { lanePosition, layoutDiagram } from './layout.ts';
import { type EventMark, flagLabels } from './marks.ts';
import {
  adjacentItem,
  type DiagramItem,
  diagramItemAt,
  diagramItems,
  findInDiagram,
  isSameItem,
  itemSelection,
  itemStartStep,
} from './pick.ts';
import { diagramSummary, itemText, thinnedText } from './texts.ts';
import { useDiagramHistory } from './useDiagramHistory.ts';
import { useDiagramWindow } from './useDiagramWindow.ts';
import './spacetime.css';

export default function Spacetime() {
  const [box, size] = useSize<HTMLDivElement>();
  const scenarioNumber = usePage(selectScenarioNumber);
  return (
    <section ref={box} className="spacetime" aria-label={t`Space-time`}>
      {size.width > 0 && size.height > 0 ? (
        <DiagramView key={scenarioNumber} width={size.width} height={size.height} />
      ) : null}
    </section>
  );
}

function DiagramView({ width, height }: { readonly width: number; readonly height: number }) {
  const unit = rootFontScale();
  const isVertical = useMedia(upToWidth('onePanel'));
  const scenario = useThrottled('tab', selectScenario);
  const whole = diagramSize({ width, height }, 1, isVertical, unit);
  const { window, ...controls } = useDiagramWindow(() => {
    const { step, shownAt: tick, scenario: newest } = pageStore.getState();
    return initialSpanMs(newest.setup, whole.length / unit, { step, tick });
  });
  const traffic = useDiagramHistory(window);
  const frame = diagramSize({ width, height }, traffic?.lanes.length ?? 1, isVertical, unit);
  const { length, spacing, breadth } = frame;
  const diagram = useMemo(
    () => traffic && layoutDiagram(traffic, { window, length, spacing }),
    [traffic, window, length, spacing],
  );
  const [pointed, setPointed] = useState<DiagramItem | null>(null);
  const [focused, setFocused] = useState<DiagramItem | null>(null);
  const [shown, setShown] = useState(scenario);
  if (shown !== scenario) {
    // A new run clears the hovered and focused items, because it may reuse their message ids.
    setShown(scenario);
    setPointed(null);
    setFocused(null);
  }
  const surface = useRef<HTMLDivElement>(null);
  usePanZoom(surface, {
    window,
    length,
    isVertical: isVertical,
    dragPans: true,
    zoom: controls.zoom,
    pan: controls.pan,
  });
  const middle = (window.from + window.to) / 2;

  const itemUnder = ({ clientX, clientY, currentTarget }: ReactMouseEvent) => {
    const { left, top } = currentTarget.getBoundingClientRect();
    const [x, y] = [clientX - left, clientY - top];
    return diagram && (isVertical ? diagramItemAt(diagram, y, x) : diagramItemAt(diagram, x, y));
  };

  const onPointerMove = (pointer: ReactMouseEvent) => {
    const item = pointer.buttons === 0 ? itemUnder(pointer) : null;
    setPointed((now) => keepIfSame(now, item));
  };

  const onClick = (click: ReactMouseEvent) => {
    const item = itemUnder(click);
    setFocused(item);
    if (item) void goTo(item);
    else setSelection(null);
  };

  const onKeyDown = (press: ReactKeyboardEvent) => {
    if (press.ctrlKey || press.metaKey || press.altKey) return;
    const span = window.to - window.from;
    const [on, back] = isVertical ? ['ArrowDown', 'ArrowUp'] : ['ArrowRight', 'ArrowLeft'];
    const [next, previous] = isVertical ? ['ArrowRight', 'ArrowLeft'] : ['ArrowDown', 'ArrowUp'];
    if (press.key === on) controls.pan(span / 10);
    else if (press.key === back) controls.pan(-span / 10);
    else if (press.key === '+' || press.key === '=') controls.zoom(middle, 1 / 1.5);
    else if (press.key === '-') controls.zoom(middle, 1.5);
    else if (press.key === '0') controls.showAll();
    else if (press.key === next || press.key === previous) {
      const item =
        diagram && adjacentItem(diagramItems(diagram), focused, pageStore.getState().step, press.key === next);
      if (item) setFocused(item);
    } else if (press.key === 'Enter' && focused) void goTo(focused);
    else return;
    press.preventDefault();
    press.stopPropagation();
  };

  const highlighted = diagram && (findInDiagram(diagram, pointed) ?? findInDiagram(diagram, focused));
  const thinned = diagram && thinnedText(diagram);
  return (
    <>
      <div className={isVertical ? 'spacetime-body vertical' : 'spacetime-body more-below'}>
        <ol className="spacetime-names" aria-hidden="true">
          {(traffic?.lanes ?? []).map((id, lane) => (
            <li
              key={id}
              style={isVertical ? { left: lanePosition(lane, spacing) } : { top: lanePosition(lane, spacing) }}
            >
              {id}
            </li>
          ))}
        </ol>
        <div className="spacetime-ruler">
          <Ruler marks={rulerMarks(window, length, 90 * unit)} />
        </div>
        <div
          ref={surface}
          className="spacetime-surface"
          role="application"
          aria-label={t`Messages and events. Use the arrow keys to move in time and between events, Enter to go there, plus and minus to zoom.`}
          aria-describedby="spacetime-summary"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it is moved and walked by keys
          tabIndex={0}
          style={isVertical ? { height: length, width: breadth } : { width: length, height: breadth }}
          onKeyDown={onKeyDown}
          onClick={onClick}
          onPointerMove={onPointerMove}
          onPointerLeave={() => setPointed(null)}
        >
          {diagram ? (
            <DiagramCanvas diagram={diagram} pointed={highlighted} isVertical={isVertical} {...frame} />
          ) : null}
          <FutureOverlay window={window} length={length} isVertical={isVertical} />
        </div>
        {isVertical || !diagram ? null : <Flags marks={diagram.marks} length={length} />}
      </div>
      <Buttons zoom={(factor) => controls.zoom(middle, factor)} showAll={controls.showAll} showNow={controls.showNow} />
      {isVertical && highlighted ? (
        <p className="spacetime-foot" aria-hidden="true">
          {itemText(highlighted)}
        </p>
      ) : thinned ? (
        <p className="spacetime-foot">{thinned}</p>
      ) : null}
      {highlighted && !isVertical ? <Tip item={highlighted} surface={surface} /> : null}
      <p id="spacetime-summary" className="unseen">
        {diagram && traffic ? diagramSummary(diagram, traffic.lanes.length, window) : ''}
      </p>
      <p className="unseen" aria-live="polite">
        {focused ? itemText(focused) : ''}
      </p>
    </>
  );
}

/** Seeks to the step at which an item begins, and selects the item. */
async function goTo(item: DiagramItem): Promise<void> {
  const selection = itemSelection(item);
  if (selection.kind === 'event') return explainEvent(selection.ref);
  await session.seek({ step: itemStartStep(item) });
  setSelection(selection);
}

/** Keeps the old object if the item is the same, so that a pointer move within one item renders nothing. */
function keepIfSame(now: DiagramItem | null, next: DiagramItem | null): DiagramItem | null {
  return now && next && isSameItem(now, next) ? now : next;
}

interface ButtonsProps {
  readonly zoom: (factor: number) => void;
  readonly showAll: () => void;
  readonly showNow: () => void;
}

/** Zoom buttons, for users without a mouse wheel. */
function Buttons({ zoom, showAll, showNow }: ButtonsProps) {
  const tools = [
    { label: t`Zoom in`, key: '+', Icon: Plus, run: () => zoom(1 / 2) },
    { label: t`Zoom out`, key: '−', Icon: Minus, run: () => zoom(2) },
    { label: t`Show the whole run`, key: '0', Icon: ChevronsLeftRight, run: showAll },
    { label: t`Show the current moment`, key: null, Icon: Crosshair, run: showNow },
  ];
  return (
    <ButtonGroup className="spacetime-buttons" label={t`Space-time`}>
      {tools.map(({ label, key, Icon, run }) => (
        <Button
          key={label}
          className="bare small icon"
          aria-label={label}
          title={key === null ? label : t`${label} (${key})`}
          onClick={run}
        >
          <Icon aria-hidden />
        </Button>
      ))}
    </ButtonGroup>
  );
}

/** The labels below the lanes, for events that concern all processes: commands and broken invariants. */
function Flags({ marks, length }: { readonly marks: readonly EventMark[]; readonly length: number }) {
  return (
    <div className="spacetime-flags" aria-hidden="true">
      {flagLabels(marks, length, rootFontScale()).map(({ u, text, sign, key }) => (
        <span key={key} className={sign} style={{ left: u }}>
          {text}
        </span>
      ))}
    </div>
  );
}

interface TipProps {
  readonly item: DiagramItem;
  readonly surface: RefObject<HTMLElement | null>;
}

/** The tooltip of the hovered item. It is above the item, or below if there is no space above. */
function Tip({ item, surface }: TipProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const tip = ref.current;
    const box = surface.current?.getBoundingClientRect();
    if (!tip || !box) return;
    const { u: x, v: y } = middleOf(item);
    const left = box.left + x - tip.offsetWidth / 2;
    const above = box.top + y - tip.offsetHeight - 14;
    tip.style.left = `${Math.max(4, Math.min(left, innerWidth - tip.offsetWidth - 4))}px`;
    tip.style.top = `${above >= 4 ? above : box.top + y + 14}px`;
  });
  return createPortal(
    <p ref={ref} className="tooltip spacetime-tip" aria-hidden="true">
      {itemText(item)}
    </p>,
    document.body,
  );
}

function middleOf(item: DiagramItem): { readonly u: number; readonly v: number } {
  if (item.kind === 'mark') return { u: item.mark.u, v: item.mark.v ?? 0 };
  const { u1, v1, u2, v2 } = item.arrow;
  return { u: (u1 + u2) / 2, v: Math.min(v1, v2) + Math.abs(v1 - v2) / 4 };
}

interface FutureOverlayProps {
  readonly window: TimeWindow;
  readonly length: number;
  readonly isVertical: boolean;
}

const selectIsLast = ({ step, headStep }: PageState) => step >= headStep;

/** Draws a line at the time shown and dims everything after it. `useAnimatedRef` moves it without a React render. */
function FutureOverlay({ window, length, isVertical }: FutureOverlayProps) {
  const isLast = usePage(selectIsLast);
  const scale = timeScale(window, length);
  const ref = useAnimatedRef<HTMLDivElement>((overlay, shownAt) => {
    const u = scale(shownAt);
    overlay.hidden = u > length;
    overlay.classList.toggle('behind', u < 0);
    // At the last step no events follow, so the overlay is transparent and labels stay readable.
    overlay.classList.toggle('clear', isLast);
    overlay.style[isVertical ? 'top' : 'left'] = `${Math.max(0, u)}px`;
    overlay.style[isVertical ? 'left' : 'top'] = '0';
  });
  return <div ref={ref} className="spacetime-future" aria-hidden="true" />;
}
