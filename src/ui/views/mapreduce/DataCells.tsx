// What the cells of a job's table hold.
import { Check, Clock } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import type { StoredFile } from '../../../model/jobs/jobFiles.ts';
import type { KeyRecords } from '../../../model/jobs/keyTrail.ts';
import { t } from '../../../translations/translate.ts';
import { truncate } from '../../../wording/text/op.ts';
import { joinWithSemicolons } from '../../../wording/text/richText.ts';
import { attemptText } from './attemptBars.ts';
import { type AttemptMark, markAttempts } from './attemptMarks.ts';
import { listRecords } from './fileRecords.ts';
import { fitQuote } from './fitQuote.ts';
import type { ShownState } from './followedKey.ts';
import type { TaskSummary } from './tasks.ts';

/** CSS strikes out an ignored attempt. */
const SIGNS: Readonly<Record<AttemptMark, ReactNode>> = {
  counts: <Check />,
  failed: '\u00a0×',
  overdue: <Clock />,
  ignored: null,
  none: null,
};

/** The workers of a task's latest attempts, with what became of each. */
export function Attempts({ task }: { readonly task: TaskSummary }): ReactNode {
  const shown = markAttempts(task);
  if (shown.length === 0) return null;
  const text = joinWithSemicolons(shown.map(({ record }) => attemptText(record)));
  return (
    <span className="data-attempts" role="img" aria-label={text} title={text} translate="no">
      {task.attempts.length > shown.length && '… '}
      {[...shown.entries()].map(([i, { record, mark }]) => (
        <Fragment key={i}>
          {i > 0 && ', '}
          <span data-mark={mark}>
            {record.worker}
            {SIGNS[mark]}
          </span>
        </Fragment>
      ))}
    </span>
  );
}

/** A piece of a task's input, with `name` highlighted. `room` is in letters. */
export function Quote(props: {
  readonly name: string;
  readonly excerpt: readonly string[];
  readonly room: number;
}): ReactNode {
  const { name, excerpt, room } = props;
  return (
    <code className="data-text" translate="no">
      {[...fitQuote(excerpt, name, room).entries()].map(([i, text]) => (
        <Fragment key={i}>
          {i > 0 && <mark>{shortened(name)}</mark>}
          {text}
        </Fragment>
      ))}
    </code>
  );
}

/** A key or a value may be a line of any length, and CSS shows only its beginning. */
const MAX_SHOWN_CHARS = 200;
const shortened = (text: string): string => truncate(text.slice(0, 2 * MAX_SHOWN_CHARS + 1), MAX_SHOWN_CHARS);

export function Progress({ task: { title, share } }: { readonly task: TaskSummary }): ReactNode {
  return (
    <div
      className="job-bar"
      role="progressbar"
      aria-label={title}
      aria-valuenow={Math.round(100 * share)}
      title={title}
    >
      <span style={{ transform: `scaleX(${share})` }} />
    </div>
  );
}

interface FileBoxProps {
  readonly state: ShownState;
  /** The tooltip, which screen readers read too. */
  readonly about?: string;
  readonly isFollowed?: boolean;
  readonly isWrong?: boolean;
  readonly isOpen?: boolean;
  /** Makes the box a button. */
  readonly onClick?: (() => void) | undefined;
  readonly children?: ReactNode;
}

export function FileBox({ state, about, isFollowed, isWrong, isOpen, onClick, children }: FileBoxProps): ReactNode {
  const Box = onClick ? 'button' : 'div';
  return (
    <Box
      className="data-line data-file"
      data-state={state}
      data-followed={isFollowed}
      data-wrong={isWrong}
      title={about}
      {...(onClick && { type: 'button', 'aria-expanded': isOpen, onClick })}
    >
      {children} {about && <span className="unseen">{about}</span>}
    </Box>
  );
}

/** A key and its value. They share the room, so a long key doesn't hide its value. */
function Pair({ name, value }: { readonly name: string; readonly value: string }): ReactNode {
  return (
    <code className="data-pair" translate="no">
      <span>{shortened(name)}</span> {value !== '' && <b>{shortened(value)}</b>}
    </code>
  );
}

interface RecordsProps {
  readonly name: string;
  readonly records: KeyRecords;
  readonly amount: string;
  /** Equal values are repeated, as the reduce function gets them. */
  readonly listsValues?: boolean;
}

export function Records({ name, records: { count, values, isUniform }, amount, listsValues }: RecordsProps): ReactNode {
  const isOne = isUniform && (!listsValues || values[0] === '');
  const shown = isOne ? values[0] : [...values, ...(count > values.length ? ['…'] : [])].join(', ');
  return (
    <>
      {count > 0 && <Pair name={name} value={shown ?? ''} />} <span className="data-amount">{amount}</span>
    </>
  );
}

/** More records don't fit into a file's box. */
const RECORDS_IN_BOX = 5;

/** The beginning of a file. */
export function FirstRecords({ file }: { readonly file: StoredFile }): ReactNode {
  const { records, others } = listRecords(file, RECORDS_IN_BOX);
  if (records.length === 0) return t`empty [as file]`;
  return (
    <code className="data-text" translate="no">
      {[...records.entries()].map(([i, { key, value }]) => (
        <Fragment key={i}>
          {i > 0 && ' · '}
          {`${key}${value}`.trim() === '' ? t`blank line` : shortened(key)}
          {value !== '' && <b> {shortened(value)}</b>}
        </Fragment>
      ))}
      {others > 0 && ' …'}
    </code>
  );
}

/** Tells the key " 3" from "3". */
const withVisibleEnds = (key: string): string => key.replace(/^ +| +$/g, (spaces) => '␣'.repeat(spaces.length));

interface FollowButtonProps {
  readonly name: string;
  readonly value: string;
  readonly onFollow: (key: string) => void;
}

/** A record whose key a click follows. The empty key can't be followed, because it stands for a frequent one. */
export function FollowButton({ name, value, onFollow }: FollowButtonProps): ReactNode {
  const key = shortened(name);
  const record = `${name}${value}`.trim() === '' ? t`blank line` : <Pair name={withVisibleEnds(key)} value={value} />;
  return name === '' ? (
    <span className="data-record">{record}</span>
  ) : (
    <button type="button" className="data-record" title={t`Follow “${key}”`} onClick={() => onFollow(name)}>
      {record}
    </button>
  );
}

const STATES: readonly ShownState[] = ['missing', 'omitted', 'temporary', 'there'];

interface MarksProps {
  readonly states: readonly ShownState[];
  readonly label: string;
  readonly onClick?: () => void;
}

/** A small mark for each file. There is one path for each state, because a job can have 20,000 files. */
export function Marks({ states, label, onClick }: MarksProps): ReactNode {
  const pathOf = (wanted: ShownState): string =>
    states.map((state, i) => (state === wanted ? `M${i}.15 0h.7v1h-.7Z` : '')).join('');
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: marks can be too small for a button, and the row's name lists these files too
    <svg
      className={onClick ? 'data-marks clickable' : 'data-marks'}
      onClick={onClick}
      viewBox={`0 0 ${states.length} 1`}
      preserveAspectRatio="none"
      role="img"
    >
      <title>{label}</title>
      {STATES.map((state) => (
        <path key={state} data-state={state} d={pathOf(state)} />
      ))}
    </svg>
  );
}
