// An opened row of a job's table: the attempts of its tasks, and its files with their first records.

import { Fragment, type ReactNode } from 'react';
import type { StoredFile } from '../../../model/jobs/jobFiles.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { attemptText } from './attemptBars.ts';
import { FollowButton } from './DataCells.tsx';
import { listRecords } from './fileRecords.ts';
import type { ShownFile } from './followedKey.ts';
import type { TaskSummary } from './tasks.ts';
import { fileText } from './trailText.ts';
import type { TaskRange } from './useTasksInSight.ts';

/** A row's files, by reduce task. */
export interface RowFiles {
  readonly files: readonly ShownFile[];
  readonly nameOf: (reduce: number) => string;
}

/** A click on a row's name opens `all`: its tasks and files. A click on files opens those of some reduce tasks. */
export type Opened = 'all' | TaskRange;

interface Props extends RowFiles {
  readonly opened: Opened;
  readonly tasks: readonly TaskSummary[];
  readonly span: number;
  readonly onFollow: (key: string) => void;
  /** Goes above the files. */
  readonly children?: ReactNode;
}

const [RECORDS_OF_ONE_FILE, RECORDS_OF_EACH_FILE] = [30, 8];

const bringIntoSight = (row: HTMLElement | null): void => scrollIntoSight(row);

export function DetailsRow({ opened, tasks, files, nameOf, span, onFollow, children }: Props): ReactNode {
  const listed = [...files.entries()].filter(([n]) => opened === 'all' || (n >= opened.from && n < opened.to));
  const limit = listed.length === 1 ? RECORDS_OF_ONE_FILE : RECORDS_OF_EACH_FILE;
  return (
    <tr className="data-details" ref={bringIntoSight}>
      <td colSpan={span}>
        {opened === 'all' &&
          tasks.map(({ number, title, attempts }) => (
            <Fragment key={number}>
              <p className="data-title">{title}</p>
              {attempts.map((record) => (
                <p key={`${record.givenStep} ${record.attempt}`}>{attemptText(record)}</p>
              ))}
            </Fragment>
          ))}
        {children}
        <ul>
          {listed.map(([reduce, status]) => (
            <li key={reduce} className="data-list">
              <span>{fileText(nameOf(reduce), status)}</span>{' '}
              {status.file && <RecordList file={status.file} limit={limit} onFollow={onFollow} />}
            </li>
          ))}
        </ul>
      </td>
    </tr>
  );
}

function RecordList(props: Pick<Props, 'onFollow'> & { readonly file: StoredFile; readonly limit: number }): ReactNode {
  const { records, others } = listRecords(props.file, props.limit);
  if (records.length === 0) return <i>{t`empty [as file]`}</i>;
  return (
    <>
      {[...records.entries()].map(([i, { key, value }]) => (
        <FollowButton key={i} name={key} value={value} onFollow={props.onFollow} />
      ))}
      {others > 0 && <span>{t`and ${countText(others)} more [as records]`}</span>}
    </>
  );
}
