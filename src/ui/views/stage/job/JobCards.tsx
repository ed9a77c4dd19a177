// The cards of a MapReduce job's processes: the coordinator, the workers and the file store.

import { memo, type ReactNode } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { countJobFiles, type JobFileCounts } from '../../../../model/jobs/jobFileCounts.ts';
import type { CoordinatorNode, StoreNode, WorkerNode } from '../../../../model/jobs/jobNodes.ts';
import { type TaskState, taskState } from '../../../../model/jobs/jobTable.ts';
import type { Task, TaskKind } from '../../../../model/jobs/mapreduce.ts';
import type { Timer } from '../../../../model/nodeBase.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import {
  coordinatorAriaLabel,
  coordinatorStatusText,
  storeAriaLabel,
  storeStatusText,
  type WorkerCardData,
  workerAriaLabel,
  workerCardData,
  workerPhaseLabel,
} from '../../../../wording/jobs/jobCards.ts';
import { shortTaskLabel } from '../../../../wording/jobs/taskLabel.ts';
import { count as counted } from '../../../../wording/text/richText.ts';
import { round } from '../../../figures/geometry.ts';
import { flightProgress } from '../../../figures/motion.ts';
import { taskKindName, taskLabel } from '../../../figures/names.ts';
import { setAttributeIfChanged, useAnimatedRef } from '../../../store/useAnimatedRef.ts';
import { textWidth, truncateToWidth } from '../../../theme/textWidth.ts';
import { joinToFit } from '../layout/joinToFit.ts';
import { cardPlace } from '../layout/layoutStage.ts';
import type { CardPlace, StageLayout } from '../layout/layoutTypes.ts';
import { showsProgress } from './layoutJob.ts';
import './job.css';

interface Props {
  readonly world: World;
  readonly layout: StageLayout;
  readonly alarmed: ReadonlySet<NodeId>;
  readonly picked: NodeId | null;
  readonly marked: readonly NodeId[];
  /** The process that the Tab key focuses. */
  readonly focused: NodeId | undefined;
}

export function JobCards({ world, layout, alarmed, picked, marked, focused }: Props) {
  const hasProgress = showsProgress(layout.size);
  const states = (tasks: readonly Task[]) =>
    hasProgress ? encodeTaskStates(tasks.flatMap((task) => barsOf(task, taskState(world, task)))) : null;
  return world.nodes.map((node) => {
    const place = cardPlace(layout, node.id);
    if (!place) return null;
    const { id } = node;
    const card = {
      place,
      alarmed: alarmed.has(id),
      selected: picked === id,
      marked: marked.includes(id),
      tabIndex: focused === id ? 0 : -1,
    } as const;
    switch (node.kind) {
      case 'worker':
        return <WorkerCard key={id} {...card} worker={node} hasProgress={hasProgress} />;
      case 'coordinator': {
        const { maps, reduces } = node.job;
        return (
          <CoordinatorCard
            key={id}
            {...card}
            node={node}
            tally={world.tally}
            maps={states(maps)}
            reduces={states(reduces)}
          />
        );
      }
      case 'store':
        return <StoreCard key={id} {...card} store={node} files={countJobFiles(world)} />;
      default:
        return null;
    }
  });
}

/** The props that all job cards share. */
interface CardProps {
  readonly place: CardPlace;
  readonly selected: boolean;
  /** The card is an end of the current drag, or is inside the lasso. */
  readonly marked: boolean;
  /** The process was involved in a broken invariant. */
  readonly alarmed: boolean;
  readonly tabIndex: 0 | -1;
}

/** A card's frame, with its focus, selection and alarm rings. `look` is a CSS class, and `name` is the screen reader text. */
function JobCard(props: CardProps & { readonly look: string; readonly name: string; readonly children: ReactNode }) {
  const { place, selected, marked, alarmed, tabIndex, look, name, children } = props;
  const { id, kind, x, y, width, height } = place;
  const corner = Math.min(9, height / 4);
  const ring = (by: number) => ({
    x: -by,
    y: -by,
    width: width + 2 * by,
    height: height + 2 * by,
    rx: corner + by * 0.8,
  });
  return (
    // biome-ignore lint/a11y/useSemanticElements: a shape in a picture cannot be a <button>
    <g
      className={`job-card ${kind} ${look}${marked ? ' marked' : ''}`}
      transform={`translate(${x} ${y})`}
      role="button"
      tabIndex={tabIndex}
      aria-label={name}
      aria-pressed={selected}
      data-node={id}
    >
      <rect className="focus-ring" {...ring(5)} />
      {alarmed && <rect className="alarm-ring" {...ring(3)} />}
      <rect className="card" {...ring(0)} />
      {selected && <rect className="selected-ring" {...ring(2.5)} />}
      {children}
    </g>
  );
}

/** The font size of a card's texts (job.css). */
const FONT_SIZE = 12;

/** `extra` is a further attempt at the task that follows it. */
type BarState = TaskState | 'extra';

const TASK_STATES: readonly BarState[] = ['idle', 'running', 'lost', 'done', 'extra'];

/** A task that was given out more than once has a bar for each attempt. */
export const barsOf = ({ attempts }: Pick<Task, 'attempts'>, state: TaskState): readonly BarState[] => [
  ...attempts.slice(1).map(() => 'extra' as const),
  state,
];

/** Encodes task states as one digit each. Strings compare by value, so `memo` can skip an unchanged card. */
export function encodeTaskStates(states: readonly BarState[]): string {
  return states.map((state) => TASK_STATES.indexOf(state)).join('');
}

/** The coordinator's card, with a bar for each task. `maps` and `reduces` come from `encodeTaskStates`; null hides the bars. */
const CoordinatorCard = memo(function CoordinatorCard(
  props: CardProps & {
    readonly node: CoordinatorNode;
    readonly tally: World['tally'];
    readonly maps: string | null;
    readonly reduces: string | null;
  },
) {
  const { node, tally, place, maps, reduces } = props;
  const { health, ended } = node;
  const look = health === 'down' ? (ended ? 'over' : 'gone') : health === 'paused' ? 'paused' : '';
  return (
    <JobCard {...props} look={look} name={coordinatorAriaLabel(node, tally)}>
      <Title place={place} status={coordinatorStatusText(node, tally)} />
      {maps === null || reduces === null || look === 'gone' ? null : (
        <>
          <TaskRow kind="map" states={maps} y={26} width={place.width} />
          <TaskRow kind="reduce" states={reduces} y={41} width={place.width} />
        </>
      )}
    </JobCard>
  );
});

interface TaskRowProps {
  readonly kind: TaskKind;
  readonly states: string;
  readonly y: number;
  readonly width: number;
}

/** Words may narrow the bars only as far as they can still be counted. */
const MIN_STEP_BESIDE_WORDS = 8;

function TaskRow({ kind, states, y, width }: TaskRowProps) {
  const stateOf = (i: number) => TASK_STATES[Number(states[i])] ?? 'idle';
  const total = (state: BarState): number => [...states].filter((_, i) => stateOf(i) === state).length;
  const extras = total('extra');
  const share = `${total('done')}/${states.length - extras}`;
  const barsBefore = (text: string): Columns => layoutTaskBars(states.length, 58, width - 20 - 6.2 * text.length, 9);
  const whole = `+${counted(extras, 'attempt')} · ${share}`;
  const count = extras > 0 && barsBefore(whole).step >= MIN_STEP_BESIDE_WORDS ? whole : share;
  const columns = barsBefore(count);
  return (
    <g className={kind}>
      <text className="row-name" x={12} y={y + 8.5}>
        {taskKindName(kind)}
      </text>
      {TASK_STATES.map((state) => (
        <path key={state} className={`column ${state}`} d={taskBarsPath(columns, y, 9, (i) => stateOf(i) === state)} />
      ))}
      <text className="row-count" x={width - 12} y={y + 8.5}>
        {count}
      </text>
    </g>
  );
}

const StoreCard = memo(function StoreCard(
  props: CardProps & { readonly store: StoreNode; readonly files: JobFileCounts },
) {
  const { store, files, place } = props;
  const { health } = store;
  const look = health === 'down' ? 'gone' : health === 'paused' ? 'paused' : '';
  const written = files.partsThere + files.outputsThere;
  const contents = written === 0 ? [] : [t`${counted(written, 'file')} written`];
  const status = joinToFit([t`file store`, ...contents], place.width - 44, FONT_SIZE) || t`file store`;
  return (
    <JobCard {...props} look={look} name={storeAriaLabel(store, files)}>
      <Title place={place} status={health === 'up' ? status : storeStatusText(store)} />
    </JobCard>
  );
});

/** The name and status of the coordinator or the store. */
function Title({ place: { id, width }, status }: { readonly place: CardPlace; readonly status: string }): ReactNode {
  return (
    <text x={width / 2} y={19} textAnchor="middle">
      <tspan className="name">{id}</tspan>
      <tspan className="word" dx={6}>
        {truncateToWidth(status, width - 44, FONT_SIZE)}
      </tspan>
    </text>
  );
}

/** A lower worker card has only one line. */
const MIN_TWO_LINE_HEIGHT = 40;
/** A card at least this wide shows a task's full name. */
const MIN_FULL_LABEL_WIDTH = 110;

/** Whether a card is so low that its two lines and the progress bar must be close together. */
function isTight({ height }: CardPlace): boolean {
  return height <= 50;
}

/** A worker's card, with its task, status and progress. */
const WorkerCard = memo(function WorkerCard(
  props: CardProps & { readonly worker: WorkerNode; readonly hasProgress: boolean },
) {
  const { worker, place, hasProgress } = props;
  const facts = workerCardData(worker);
  const { look, task } = facts;
  return (
    <JobCard {...props} look={`${look} ${task?.kind ?? ''}`} name={workerAriaLabel(worker, facts)}>
      {place.height < MIN_TWO_LINE_HEIGHT ? (
        <OneLine id={worker.id} facts={facts} place={place} />
      ) : (
        <TwoLines id={worker.id} facts={facts} brief={workerPhaseLabel(worker)} place={place} />
      )}
      {hasProgress && <ProgressBar facts={facts} place={place} />}
    </JobCard>
  );
});

interface LinesProps {
  readonly id: string;
  readonly facts: WorkerCardData;
  readonly place: CardPlace;
}

/** Returns the status below a worker's name. Falls back to `brief` if the status doesn't fit in the width `room`. */
export function workerStatusText(
  { word, remark }: Pick<WorkerCardData, 'word' | 'remark'>,
  brief: string,
  room: number,
): string {
  return joinToFit(remark === null ? [word] : [remark, word], room, FONT_SIZE) || brief;
}

function TwoLines({ id, facts, brief, place }: LinesProps & { readonly brief: string }) {
  const { task, word, remark } = facts;
  const { width } = place;
  const isBeside = remark !== null && width > 140;
  const [first, second] = isTight(place) ? [18, 33] : [20, 37];
  return (
    <>
      <text className="name" x={11} y={first}>
        {id}
      </text>
      {isBeside && (
        <text className="remark" x={36} y={first}>
          {truncateToWidth(remark, width - 80, FONT_SIZE)}
        </text>
      )}
      {task && (
        <Tile
          label={isBeside || width < MIN_FULL_LABEL_WIDTH ? shortTaskLabel(task) : taskLabel(task)}
          x={width - 9}
          y={first - 5}
        />
      )}
      <text className="word" x={11} y={second}>
        {workerStatusText({ word, remark: isBeside ? null : remark }, brief, width - 16)}
      </text>
    </>
  );
}

function OneLine({ id, facts: { task }, place: { width, height } }: LinesProps) {
  const size = Math.min(12, Math.max(4, height * 0.5));
  const base = height / 2 + size * 0.36;
  if (!task || width < 16 + textWidth(id + shortTaskLabel(task), size, { font: 'code' })) {
    return (
      <text className="name" style={{ fontSize: size }} x={width / 2} y={base} textAnchor="middle">
        {id}
      </text>
    );
  }
  return (
    <>
      <text className="name" style={{ fontSize: size }} x={8} y={base}>
        {id}
      </text>
      <text className="small-task" style={{ fontSize: size }} x={width - 7} y={base}>
        {shortTaskLabel(task)}
      </text>
    </>
  );
}

/** Draws a task's label as a tile, with its right edge at `x` and its middle at `y`. */
function Tile({ label, x, y }: { readonly label: string; readonly x: number; readonly y: number }) {
  const width = 9 + textWidth(label, FONT_SIZE, { font: 'code' });
  return (
    <g className="tile" transform={`translate(${x - width} ${y - 9})`}>
      <rect width={width} height={18} rx={5} />
      <text x={width / 2} y={9.5}>
        {label}
      </text>
    </g>
  );
}

/** Shows the task's progress, which follows virtual time. */
function ProgressBar({ facts: { run, share, task }, place }: Omit<LinesProps, 'id'>) {
  if (!task) return null;
  const isLow = place.height < MIN_TWO_LINE_HEIGHT;
  const [x, y] = [isLow ? Math.min(5, place.width / 6) : 11, place.height - (isLow ? 3 : isTight(place) ? 5 : 8.5)];
  const room = place.width - 2 * x;
  return (
    <>
      <path className="run-track" d={`M${x} ${y}h${room}`} />
      {run ? (
        <RunLine run={run} x={x} y={y} room={room} />
      ) : (
        share === 1 && <path className="run-line" d={`M${x} ${y}h${room}`} />
      )}
    </>
  );
}

interface RunLineProps {
  readonly run: Timer;
  readonly x: number;
  readonly y: number;
  readonly room: number;
}

function RunLine({ run, x, y, room }: RunLineProps) {
  const ref = useAnimatedRef<SVGPathElement>((path, shownAt) => {
    const done = flightProgress({ sentAt: run.armedAt, deliverAt: run.firesAt }, run.stoppedAt ?? shownAt);
    // Changes the dash length in steps of half a unit, because changing the path would cause a new layout.
    setAttributeIfChanged(path, 'stroke-dasharray', `${Math.round(room * done * 2) / 2} ${2 * room}`);
  });
  return <path ref={ref} className="run-line" d={`M${x} ${y}h${room}`} />;
}

/** A row of bars, one for each task. `x` is the first bar's left edge, and `step` the distance between bars. */
interface Columns {
  readonly count: number;
  readonly x: number;
  readonly step: number;
  readonly width: number;
}

/** Fits `count` bars between `left` and `right`, each at most `widest` wide. */
export function layoutTaskBars(count: number, left: number, right: number, widest: number): Columns {
  const step = count === 0 ? 0 : Math.min(widest + 3, (right - left) / count);
  const gap = step > 8 ? 3 : step > 4 ? 1.5 : step * 0.25;
  return { count, x: left, step, width: Math.max(0.5, step - gap) };
}

/** Returns one SVG path for all bars for which `has` is true. One path is cheap even with hundreds of bars. */
export function taskBarsPath(
  { count, x, step, width }: Columns,
  y: number,
  height: number,
  has: (i: number) => boolean,
) {
  let path = '';
  for (let i = 0; i < count; i++) {
    if (has(i)) path += `M${round(x + i * step)} ${y}h${round(width)}v${height}h${round(-width)}Z`;
  }
  return path;
}
