// A server's animated parts: its election timer, lease and disk write. They follow the time shown without a React render.
import type { DiskWrite } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { clamp, round } from '../../../figures/geometry.ts';
import { isHiddenByTest } from '../../../figures/hiddenVerdicts.ts';
import { diskWriteProgress, timerFractionLeft } from '../../../figures/motion.ts';
import { leaseArcPath, timerArcPath } from '../../../figures/serverShape.ts';
import { usePage } from '../../../store/store.ts';
import { setAttributeIfChanged, useAnimatedRef } from '../../../store/useAnimatedRef.ts';
import { useCanvasShare } from '../messages/canvasShare.ts';
import type { TimerArcData } from './timers.ts';

/** Arcs move in steps of half a degree, which is about a third of a pixel. */
const STEPS_PER_CIRCLE = 720;

function showFraction(circle: SVGElement, share: number): void {
  setAttributeIfChanged(circle, 'stroke-dasharray', `${Math.round(share * STEPS_PER_CIRCLE) / STEPS_PER_CIRCLE} 1`);
}

function useFractionLeft({ timer, longest }: TimerArcData) {
  return useAnimatedRef<SVGPathElement>((path, shownAt) => {
    const share = timerFractionLeft(timer, shownAt, longest);
    showFraction(path, share);
    setAttributeIfChanged(path, 'opacity', share === 0 ? '0' : '1');
  });
}

/** Shows the time left of an election timer. `isPainted`: the message canvas paints this arc when it is in use. */
export function TimerArc({ arc, isPainted }: { readonly arc: TimerArcData; readonly isPainted: boolean }) {
  const isOnCanvas = useCanvasShare() !== 'nothing' && isPainted;
  const ref = useFractionLeft(arc);
  return isOnCanvas ? null : <path ref={ref} className="timer-arc" d={timerArcPath(arc.radius)} pathLength={1} />;
}

/** The smallest radius of a leader that has space for the word "lease", and for the time too. */
const [MIN_RADIUS_FOR_WORD, MIN_RADIUS_FOR_TIME] = [27, 50];

/** Shows the time left of a leader's lease, as a thick band around the leader and as a text inside it. */
export function LeaseArc({ arc }: { readonly arc: TimerArcData }) {
  const { radius, timer } = arc;
  const band = useFractionLeft(arc);
  const hidesTime = usePage(({ world, events }) => world !== null && isHiddenByTest('lease time', world, events));
  const label = useAnimatedRef<SVGTextElement>((text, shownAt) => {
    const left = Math.ceil(timer.firesAt - shownAt);
    const words = left <= 0 ? t`no lease` : hidesTime || radius < MIN_RADIUS_FOR_TIME ? t`lease` : t`lease ${left} ms`;
    if (text.textContent !== words) text.textContent = words;
  });
  const width = round(clamp(radius * 0.2, 3, 8));
  const path = leaseArcPath(radius);
  return (
    <g className="lease" strokeWidth={width}>
      <path className="lease-track" d={path} />
      <path ref={band} className="lease-arc" d={path} pathLength={1} />
      {radius >= MIN_RADIUS_FOR_WORD && <text ref={label} y={round(-radius * 0.5)} />}
    </g>
  );
}

/** A disk icon with a ring that closes when the write is durable. `isOutside` moves the icon clear of a candidate's votes. */
export function DiskWriteRing({ write, radius, isOutside }: { write: DiskWrite; radius: number; isOutside: boolean }) {
  const ref = useAnimatedRef<SVGCircleElement>((circle, shownAt) =>
    showFraction(circle, diskWriteProgress(write, shownAt)),
  );
  const at = isOutside ? `${round(radius + 8)} 0` : `${round(radius * 0.8 + 2)} ${round(-radius * 0.8)}`;
  return (
    <g className="write" transform={`translate(${at})`}>
      <circle className="write-background" r={10} />
      <circle className="write-track" r={8} />
      <circle ref={ref} className="write-ring" r={8} pathLength={1} transform="rotate(-90)" />
      <path className="write-disk" d="M-3.5-2.2v4.4c0 2 7 2 7 0v-4.4m-7 0c0 2 7 2 7 0s-7-2-7 0" />
    </g>
  );
}
