// A Gantt chart of a MapReduce job: one lane for each worker, with its task attempts over virtual time.

import { Gauge, Pause, Play, Power, RotateCw } from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import type { AttemptRecord } from '../../../model/jobs/jobEvent.ts';
import type { WorkerNode } from '../../../model/jobs/jobNodes.ts';
import { type World, workersOf } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { workerCardData, workerPhaseLabel } from '../../../wording/jobs/jobCards.ts';
import { shortTaskLabel } from '../../../wording/jobs/taskLabel.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import { contextMenuFor, findAction } from '../../actions/targets.ts';
import { session } from '../../app/pageSession.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { barAfterKeyPress } from '../../figures/laneKeys.ts';
import { Ruler } from '../../figures/Ruler.tsx';
import { rulerMarks, type TimeWindow, timeScale, wholeRunWindow } from '../../figures/timeWindow.ts';
import { selectHeadTick, selectMilestones, selectSelection, selectStep } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { useAnimatedRef } from '../../store/useAnimatedRef.ts';
import { setSelection } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import {
  type AttemptBar,
  attemptBars,
  attemptSeekStep,
  attemptText,
  wastedAttemptsText,
  workerDowntimes,
} from './attemptBars.ts';

interface Props {
  readonly world: World;
  readonly attempts: readonly AttemptRecord[];
  readonly at: number;
}

/** The width of a lane's header, with and without the worker's status, at the default font size. */
const [HEADER_PX, SHORT_HEADER_PX] = [212, 172];

/** A ruler label closer than this to the right edge would be cut off. */
const RULER_LABEL_PX = 28;

export function WorkerLanes({ world, attempts, at }: Props) {
  const [container, size] = useSize<HTMLDivElement>();
  const headTick = useThrottled('tab', selectHeadTick);
  const milestones = useThrottled('tab', selectMilestones);
  const step = useThrottled('tab', selectStep);
  const unit = rootFontScale();
  const isShort = size.width / unit < 520;
  const head = (isShort ? SHORT_HEADER_PX : HEADER_PX) * unit;
  const width = Math.max(40, size.width - head - 10 * unit);
  const { doneAt } = world.tally;
  const window = doneAt === null ? wholeRunWindow(Math.max(headTick, at)) : { from: 0, to: doneAt * 1.06 };
  const workers = workersOf(world);
  const ids = workers.map(({ id }) => id);
  const bars = attemptBars(attempts, ids, window, width, at, unit);
  const waste = wastedAttemptsText(attempts);
  const downs = workerDowntimes(milestones, ids, window, width, step, at);
  return (
    <section className="job-part job-lanes" aria-label={t`Workers and their attempts`}>
      <div className="job-lanes-scroll" ref={container}>
        {size.width > 0 && (
          <div
            className="job-chart"
            style={{
              '--head': `${head}px`,
              '--width': `${width}px`,
              '--lanes': workers.length,
              '--room': `${size.height}px`,
            }}
          >
            <div className="job-ruler">
              <p>{waste}</p>
              <Ruler
                marks={rulerMarks(window, width, 80 * unit).filter(({ x }) => x < width - RULER_LABEL_PX * unit)}
              />
            </div>
            {workers.map((worker) => (
              <LaneHead key={worker.id} worker={worker} world={world} isShort={isShort} />
            ))}
            <div className="job-lane-area">
              {downs.map(({ lane, x, end }) => (
                <div
                  key={`${lane}@${x}`}
                  className="job-down"
                  style={{ '--lane': lane, '--x': `${x}px`, '--end': `${end}px` }}
                />
              ))}
              <Bars bars={bars} />
              <Playhead window={window} width={width} />
            </div>
          </div>
        )}
      </div>
    </section>
  );
}

interface LaneHeadProps {
  readonly worker: WorkerNode;
  readonly world: World;
  readonly isShort: boolean;
}

function LaneHead({ worker, world, isShort }: LaneHeadProps) {
  const { id, health } = worker;
  const { look, task, word, remark } = workerCardData(worker);
  const selection = useThrottled('tab', selectSelection);
  return (
    <div className={`job-lane-head ${look}`}>
      <button
        type="button"
        className="job-worker line-button"
        aria-pressed={selection?.kind === 'node' && selection.id === id}
        title={joinWithCommas(word, remark)}
        onClick={() => setSelection({ kind: 'node', id })}
      >
        <b>{id}</b>
        {task ? <span className={`job-tile ${task.kind}`}>{shortTaskLabel(task)}</span> : null}
        {isShort ? null : <span className="job-word">{workerPhaseLabel(worker)}</span>}
      </button>
      <span className="job-buttons">
        <WorkerButton world={world} id={id} does={health === 'down' ? 'restart' : 'crash'} />
        <WorkerButton world={world} id={id} does={health === 'paused' ? 'resume' : 'pause'} />
        <WorkerButton world={world} id={id} does={worker.rate === 500 ? 'clock-true' : 'clock-slow'} />
      </span>
    </div>
  );
}

const ICONS = {
  crash: Power,
  restart: RotateCw,
  pause: Pause,
  resume: Play,
  'clock-slow': Gauge,
  'clock-true': Gauge,
} as const;

function WorkerButton({
  world,
  id,
  does,
}: {
  readonly world: World;
  readonly id: string;
  readonly does: keyof typeof ICONS;
}) {
  const action = findAction(contextMenuFor(world, { kind: 'node', id }), does);
  const Icon = ICONS[does];
  if (!action) return null;
  const { fullLabel: label, about, unavailable, command } = action;
  return (
    <Button
      className="bare icon small"
      aria-label={label}
      aria-disabled={unavailable !== null}
      aria-pressed={does === 'clock-true' || undefined}
      title={unavailable === null ? t`${label}. ${about}` : t`Not available: ${unavailable}.`}
      onClick={() => unavailable === null && void session.perform(command)}
    >
      <Icon aria-hidden="true" />
    </Button>
  );
}

/** The attempts' bars are a single tab stop. The arrow keys move the focus between them. */
function Bars({ bars }: { readonly bars: readonly AttemptBar[] }) {
  const [active, setActive] = useState<number | null>(null);
  const tabbed = bars.some(({ offset }) => offset === active) ? active : (bars.at(-1)?.offset ?? null);
  const onKeyDown = (press: KeyboardEvent<HTMLElement>) => {
    if (press.shiftKey || press.ctrlKey || press.metaKey || press.altKey) return;
    const here = bars.findIndex(({ offset }) => offset === tabbed);
    const next = barAfterKeyPress(bars, here, press.key);
    if (!next) return;
    press.preventDefault();
    press.stopPropagation();
    setActive(next.offset);
    press.currentTarget.querySelector<HTMLElement>(`[data-offset="${next.offset}"]`)?.focus();
  };
  return (
    <div role="toolbar" aria-label={t`Attempts`} onKeyDown={onKeyDown}>
      {bars.map((bar) => (
        <Bar key={bar.offset} bar={bar} isTabbed={bar.offset === tabbed} onFocus={() => setActive(bar.offset)} />
      ))}
    </div>
  );
}

function Bar({
  bar,
  isTabbed,
  onFocus,
}: {
  readonly bar: AttemptBar;
  readonly isTabbed: boolean;
  readonly onFocus: () => void;
}) {
  const { offset, record, lane, x, end, body, label, late } = bar;
  const { outcome, task, why } = record;
  const text = attemptText(record);
  const place = {
    '--lane': lane,
    '--x': `${x}px`,
    '--end': `${end}px`,
    '--body': `${body ? body.x - x : 0}px`,
    '--body-end': `${body ? Math.max(1, body.end - x) : 0}px`,
    '--label': `${(label ?? x) - x}px`,
  };
  return (
    <>
      <button
        type="button"
        className={`job-attempt ${task.kind} ${outcome}${why === 'idle' ? '' : ` ${why}`}${body ? '' : ' unstarted'}`}
        style={place}
        data-offset={offset}
        tabIndex={isTabbed ? 0 : -1}
        aria-label={text}
        title={text}
        onFocus={onFocus}
        onClick={() => {
          setSelection({ kind: 'node', id: record.worker });
          void session.seek({ step: attemptSeekStep(record) });
        }}
      >
        {label === null ? null : <span>{shortTaskLabel(task)}</span>}
      </button>
      {late !== null && <span className="job-late" style={{ '--lane': lane, '--x': `${late}px` }} aria-hidden="true" />}
    </>
  );
}

function Playhead({ window, width }: { readonly window: TimeWindow; readonly width: number }) {
  const scale = timeScale(window, width);
  const ref = useAnimatedRef<HTMLDivElement>((line, shownAt) => {
    // Rounded to half a pixel, because smaller moves aren't visible.
    line.style.transform = `translateX(${Math.round(scale(shownAt) * 2) / 2}px)`;
  });
  return <div ref={ref} className="job-playhead" aria-hidden="true" />;
}
