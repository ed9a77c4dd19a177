// Play's table of a job: a row for each map task, a column for each reduce task, and one key followed from input to output.
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, type RefObject, useState } from 'react';
import { intermediateFileName, outputFileName } from '../../../model/jobs/jobFiles.ts';
import type { KeyRecords } from '../../../model/jobs/keyTrail.ts';
import type { JobName, JobSetup } from '../../../model/jobs/mapreduce.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { timesText } from '../../../wording/jobs/timesText.ts';
import { count } from '../../../wording/text/richText.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { taskLabel } from '../../figures/names.ts';
import { CODE_LETTER_EM } from '../../theme/textWidth.ts';
import { Attempts, FileBox, FirstRecords, FollowButton, Marks, Progress, Quote, Records } from './DataCells.tsx';
import { DetailsRow, type Opened, type RowFiles } from './DetailsRow.tsx';
import type { FollowedKey, ShownState } from './followedKey.ts';
import type { TaskSummary } from './tasks.ts';
import {
  emittedCount,
  emittedText,
  fileText,
  isOutputWrong,
  isPartWrong,
  isShuffleWrong,
  needsExplaining,
  otherTasks,
  totalInInput,
  trailText,
} from './trailText.ts';
import { type TaskRange, useTasksInSight } from './useTasksInSight.ts';
import './dataTable.css';

interface TableProps {
  readonly job: JobSetup;
  readonly followed: FollowedKey;
  readonly maps: readonly TaskSummary[];
  readonly reduces: readonly TaskSummary[];
  readonly onFollow: (key: string) => void;
}

/** Some reduce tasks. Only a column of marks has more than one. */
interface Column extends TaskRange {
  readonly kind: 'followed' | 'other' | 'marks';
}

interface RowProps extends TableProps {
  readonly columns: readonly Column[];
}

/** The columns for task, worker and input. */
const LEADING_COLUMNS = 3;
/** The width that these and the followed column need, and that of each other column, at the default font size. */
const [BASE_WIDTH_PX, COLUMN_WIDTH_PX] = [632, 128];
/** The table's font size, and what an input's cell needs besides its quote: the count and the gaps. */
const [FONT_PX, BESIDE_QUOTE_PX] = [13, 90];

function columnsOf(reduces: number, followed: number, width: number): Column[] {
  const single = (from: number): Column => ({ kind: from === followed ? 'followed' : 'other', from, to: from + 1 });
  const marks = (from: number, to: number): Column[] => (from < to ? [{ kind: 'marks', from, to }] : []);
  return BASE_WIDTH_PX + (reduces - 1) * COLUMN_WIDTH_PX <= width
    ? Array.from({ length: reduces }, (_, reduce) => single(reduce))
    : [...marks(0, followed), single(followed), ...marks(followed + 1, reduces)];
}

export function DataTable(props: TableProps): ReactNode {
  const { job, followed, maps, reduces, onFollow } = props;
  const [container, size] = useSize<HTMLDivElement>();
  const [inputHead, inputSize] = useSize<HTMLTableCellElement>();
  const width = size.width / rootFontScale();
  const room = (inputSize.width / rootFontScale() - BESIDE_QUOTE_PX) / FONT_PX / CODE_LETTER_EM;
  const inSight = useTasksInSight(container, maps.length);
  const columns = columnsOf(reduces.length, followed.trail.reduce, width);
  // The marks take at most a sixth of the width.
  const markRem = Math.min(1, width / 16 / 6 / reduces.length);
  const { nearest } = followed.trail;
  return (
    <div className="job-part job-data">
      <div className="job-data-rows" ref={container}>
        <table aria-label={t`The data, from input to output`}>
          <thead>
            <tr>
              <th scope="col" className="task-column">{t`task`}</th>
              <th scope="col" className="worker-column">{t`worker [as column]`}</th>
              <th scope="col" ref={inputHead}>{t`input`}</th>
              {columns.map(({ kind, from, to }) =>
                kind === 'marks' ? (
                  <th key={from} scope="col" style={{ width: `${0.25 + (to - from) * markRem}rem` }}>
                    <span className="unseen">{t`other reduce tasks`}</span>
                  </th>
                ) : (
                  <th key={from} scope="col" className={`${kind}-column reduce`}>
                    <div className="data-line">
                      <span className="data-task">{taskLabel({ kind: 'reduce', number: from })}</span>
                      {reduces[from] && <Attempts task={reduces[from]} />}
                    </div>
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody className="map">
            {maps.map((task) => (
              <MapRow key={task.number} {...props} columns={columns} task={task} room={room} />
            ))}
          </tbody>
          <ReduceRows {...props} columns={columns}>
            <MoreTasks {...props} inSight={inSight} scroller={container} />
          </ReduceRows>
        </table>
      </div>
      <p
        className={needsExplaining(job.name, followed) ? 'job-trail data-list' : 'unseen'}
        data-absent={totalInInput(followed.trail) === 0}
      >
        <span>{trailText(job, followed, maps)}</span> {nearest.length > 0 && <span>{t`Similar keys:`}</span>}
        {nearest.map((key) => (
          <FollowButton key={key} name={key} value="" onFollow={onFollow} />
        ))}
      </p>
    </div>
  );
}

/** Sums up the map tasks that are scrolled away. A click shows the next ones, and at the end the first ones again. */
function MoreTasks(
  props: TableProps & { readonly inSight: TaskRange; readonly scroller: RefObject<HTMLElement | null> },
): ReactNode {
  const { job, followed, maps, inSight, scroller } = props;
  const { tasks, records, isWrong } = otherTasks(followed, inSight);
  if (tasks === 0) return null;
  const isAtEnd = inSight.to >= maps.length;
  const showNext = (): void => {
    const box = scroller.current;
    const rows = box?.querySelectorAll<HTMLElement>('tbody th') ?? [];
    box?.scrollTo({ top: isAtEnd ? 0 : (rows[inSight.to]?.offsetTop ?? 0) - (rows[0]?.offsetTop ?? 0) });
  };
  const [more, amount] = [count(tasks, 'more task'), emittedText(job.name, records)];
  return (
    <button type="button" className="data-more" data-wrong={isWrong} onClick={showNext}>
      {isAtEnd ? <ChevronUp aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
      {t`${more}: ${amount}`}
    </button>
  );
}

interface Opening {
  readonly opened: Opened | null;
  /** Opens this, or closes it if it's open. */
  readonly toggle: (what: Opened) => void;
}

const idOf = (what: Opened | null): string | null =>
  what === null || what === 'all' ? what : `${what.from} ${what.to}`;

function useOpening(): Opening {
  const [opened, setOpened] = useState<Opened | null>(null);
  return { opened, toggle: (what) => setOpened(idOf(what) === idOf(opened) ? null : what) };
}

/** `room` is the width for the quote, in letters. */
function MapRow(props: RowProps & { readonly task: TaskSummary; readonly room: number }): ReactNode {
  const { job, task, followed, columns, room, onFollow } = props;
  const { opened, toggle } = useOpening();
  const { trail } = followed;
  const map = task.number;
  const marked = job.name === 'grep' ? job.pattern : trail.key;
  const [files = [], input, records = null] = [followed.files.parts[map], trail.inputs[map], trail.parts[map]];
  const row = { files, opened, toggle, nameOf: (reduce: number): string => intermediateFileName(map, reduce) };
  return (
    <>
      <tr>
        <th scope="row">
          <button type="button" className="data-task" aria-expanded={opened === 'all'} onClick={() => toggle('all')}>
            {taskLabel(task)}
          </button>
        </th>
        <td>
          <Attempts task={task} />
        </td>
        <td>
          {input && (
            <div className="data-line data-input">
              <Quote name={marked} excerpt={input.excerpt} room={room} />{' '}
              {marked !== '' && <span className="data-amount">{emittedText(job.name, emittedCount(input))}</span>}
            </div>
          )}
        </td>
        {task.state === 'running' && files.every(({ file }) => file === null) ? (
          <td colSpan={columns.length}>
            <Progress task={task} />
          </td>
        ) : (
          columns.map((column) => (
            <td key={column.from}>
              <Files
                {...row}
                column={column}
                name={trail.key}
                records={records}
                amountText={timesText}
                isWrong={isPartWrong(followed, map)}
              />
            </td>
          ))
        )}
      </tr>
      {opened && (
        <DetailsRow
          key={idOf(opened)}
          {...row}
          opened={opened}
          tasks={[task]}
          span={LEADING_COLUMNS + columns.length}
          onFollow={onFollow}
        >
          {input && (
            <p className="data-narrow-input">
              <Quote name={marked} excerpt={input.excerpt} room={Number.POSITIVE_INFINITY} />
            </p>
          )}
        </DetailsRow>
      )}
    </>
  );
}

const OUTPUT_TEXTS: Readonly<Record<JobName, Untranslated>> = {
  wordcount: later`the sum for each word`,
  index: later`the number and names of each word’s documents`,
  grep: later`the matching lines, each with its document’s name`,
  sort: later`the lines in order`,
  urls: later`the sum for each URL`,
  custom: later`the result for each key`,
};

const hasRead = (task: TaskSummary | undefined): boolean =>
  task?.attempts.some(({ startedAt }) => startedAt !== null) ?? false;

const linesText = (lines: number): string => (lines === 1 ? '' : count(lines, 'line'));

/** `children` go below the inputs' counts. */
function ReduceRows(props: RowProps & { readonly children: ReactNode }): ReactNode {
  const { job, followed, reduces, columns, onFollow, children } = props;
  const { opened, toggle } = useOpening();
  const { trail, files } = followed;
  const { key, shuffled, output } = trail;
  const row = { files: files.outputs, opened, toggle, nameOf: outputFileName };
  // A task that is done without having read its files has given up.
  const readState = (task: TaskSummary | undefined): ShownState =>
    hasRead(task) ? 'there' : task && files.outputs[task.number]?.state === 'omitted' ? 'omitted' : 'missing';
  const shuffleCell = ({ kind, from, to }: Column): ReactNode => {
    if (kind === 'marks') {
      const tasks = reduces.slice(from, to);
      const [done, total] = [tasks.filter(hasRead).length, tasks.length];
      const label = t`${done} of ${total} have read their files`;
      return <Marks states={tasks.map(readState)} label={label} />;
    }
    if (kind === 'followed' && shuffled && (shuffled.count > 0 || isShuffleWrong(trail)))
      return (
        <FileBox state="there" isFollowed isWrong={isShuffleWrong(trail)}>
          <Records name={key} records={shuffled} amount={count(shuffled.count, 'value')} listsValues />
        </FileBox>
      );
    const state = readState(reduces[from]);
    if (state === 'missing') return <FileBox state={state} about={t`not read yet`} />;
    return <FileBox state={state}>{state === 'there' ? t`files read` : t`gave up`}</FileBox>;
  };
  const outputCell = (column: Column): ReactNode => {
    const task = reduces[column.from];
    if (column.kind !== 'marks' && task?.state === 'running' && !files.outputs[column.from]?.file)
      return <Progress task={task} />;
    const isWrong = isOutputWrong(job.name, followed);
    return <Files {...row} column={column} name={key} records={output} amountText={linesText} isWrong={isWrong} />;
  };
  return (
    <tfoot className={opened ? 'reduce' : 'reduce pinned'}>
      <tr>
        <th scope="row">{t`shuffle`}</th>
        <td colSpan={LEADING_COLUMNS - 1}>
          <div className="data-line">
            <span className="data-about">{t`equal keys come together`}</span> {children}
          </div>
        </td>
        {columns.map((column) => (
          <td key={column.from}>{shuffleCell(column)}</td>
        ))}
      </tr>
      <tr>
        <th scope="row">
          <button type="button" aria-expanded={opened === 'all'} onClick={() => toggle('all')}>{t`output`}</button>
        </th>
        <td colSpan={LEADING_COLUMNS - 1} className="data-about">
          {t(OUTPUT_TEXTS[job.name])}
        </td>
        {columns.map((column) => (
          <td key={column.from}>{outputCell(column)}</td>
        ))}
      </tr>
      {opened && (
        <DetailsRow
          key={idOf(opened)}
          {...row}
          opened={opened}
          tasks={reduces}
          span={LEADING_COLUMNS + columns.length}
          onFollow={onFollow}
        />
      )}
    </tfoot>
  );
}

interface FilesProps extends RowFiles, Opening {
  readonly column: Column;
  /** These four are about the followed key in its file. */
  readonly name: string;
  readonly records: KeyRecords | null;
  readonly amountText: (records: number) => string;
  readonly isWrong: boolean;
}

/** A row's files in one column. A click lists their records. */
function Files({ column, files, nameOf, opened, toggle, name, records, amountText, isWrong }: FilesProps): ReactNode {
  const { kind, from, to } = column;
  const status = files[from];
  if (kind === 'marks' || !status) {
    const states = files.slice(from, to).map(({ state }) => state);
    const written = states.filter((state) => state === 'there').length;
    const label = t`${written} of ${count(states.length, 'file')} written`;
    return <Marks states={states} label={label} onClick={() => toggle(column)} />;
  }
  const isFollowed = kind === 'followed' && records !== null && (records.count > 0 || isWrong);
  return (
    <FileBox
      state={status.state}
      about={fileText(nameOf(from), status)}
      isFollowed={isFollowed}
      isWrong={isFollowed && isWrong}
      isOpen={idOf(opened) === idOf(column)}
      onClick={status.file ? () => toggle(column) : undefined}
    >
      {isFollowed ? (
        <Records name={name} records={records} amount={amountText(records.count)} />
      ) : status.file ? (
        <FirstRecords file={status.file} />
      ) : (
        status.state === 'omitted' && t`no file`
      )}
    </FileBox>
  );
}
