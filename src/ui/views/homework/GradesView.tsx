// Shows the grades of a class: the files that weren't graded, the table, and the tasks that most students got wrong.
import { Check, Minus, Trash2, X } from 'lucide-react';
import type { HandInFile } from '../../../homework/classFiles.ts';
import type { Grades } from '../../../homework/grade.ts';
import { flaggedRows, hardestTasks } from '../../../homework/gradeTable.ts';
import { later, t } from '../../../translations/translate.ts';
import { PlatformSheet } from './PlatformSheet.tsx';

const RESULTS = {
  right: { Icon: Check, label: later`Right [as correct]` },
  wrong: { Icon: X, label: later`Not right` },
  skipped: { Icon: Minus, label: later`Skipped [as a task]` },
} as const;

type OnRemove = (file: HandInFile) => void;

interface Props {
  readonly grades: Grades;
  readonly onRemove: OnRemove;
}

export function GradesView({ grades, onRemove }: Props) {
  const { students, notGraded } = grades;
  const hardest = hardestTasks(grades);
  const remarks = students.flatMap(({ name, remarks: own }) =>
    own.length > 0 ? [{ about: name, text: own.join(' ') }] : [],
  );
  return (
    <>
      {students.length > 0 && <Table grades={grades} onRemove={onRemove} />}
      <Notes
        title={t`Not graded`}
        notes={notGraded.map(({ source, message }) => ({
          about: source.file,
          text: message,
          onRemove: () => onRemove(source),
        }))}
      />
      <PlatformSheet grades={grades} />
      <Notes title={t`Remarks`} notes={remarks} />
      {hardest.length > 0 && (
        <section aria-label={t`Most often wrong or skipped`}>
          <h4>{t`Most often wrong or skipped`}</h4>
          <ol className="grade-hardest">
            {hardest.map(({ label, text, wrong, asked }) => (
              <li key={label}>
                <p>
                  <b>{label}</b> {text}
                </p>
                <span className="grade-bar" aria-hidden>
                  <span style={{ width: `${(100 * wrong) / asked}%` }} />
                </span>
                <span className="grade-share">{t`${wrong} of ${asked} [as students]`}</span>
              </li>
            ))}
          </ol>
        </section>
      )}
    </>
  );
}

function Table({ grades, onRemove }: Props) {
  const { tasks } = grades;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section className="grade-table" aria-label={t`Grades`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t`Name [as of a student]`}</th>
            <th scope="col">{t`Score`}</th>
            {tasks.map(({ label, text }) => (
              <th key={label} scope="col" title={text}>
                {label}
              </th>
            ))}
            <th scope="col">
              <span className="unseen">{t`Remove`}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {flaggedRows(grades).map(({ name, source, submitter, score, outOf, results, flags }, row) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two files can have one name
            <tr key={row}>
              <th scope="row" title={source.file}>
                <bdi>{name}</bdi>
                {submitter && <small>{t`ID ${submitter.id}`}</small>}
                {flags.map(({ label, remark }) => (
                  <mark key={label} title={remark}>
                    {label}
                  </mark>
                ))}
                {flags.length > 0 && (
                  <small className="grade-file">{submitter ? source.file.split('/').at(-1) : source.file}</small>
                )}
              </th>
              <td className="grade-score">
                <b>{score}</b>/{outOf}
              </td>
              {results.map((result, i) => {
                if (result === null) return <td key={tasks[i]?.label} aria-label={t`Not asked`} />;
                const { Icon, label } = RESULTS[result];
                return (
                  <td key={tasks[i]?.label} title={t(label)}>
                    <Icon role="img" className={result} aria-label={t(label)} />
                  </td>
                );
              })}
              <td className="grade-remove">
                <RemoveButton about={name} onClick={() => onRemove(source)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function RemoveButton({ about: name, onClick }: { readonly about: string; readonly onClick: () => void }) {
  const label = t`Remove ${name}`;
  return (
    <button
      type="button"
      className="button bare small icon"
      aria-label={label}
      title={label}
      data-once
      onClick={onClick}
    >
      <Trash2 aria-hidden />
    </button>
  );
}

interface NotesProps {
  readonly title: string;
  /** A file that wasn't graded can be removed. */
  readonly notes: readonly { readonly about: string; readonly text: string; readonly onRemove?: () => void }[];
}

function Notes({ title, notes }: NotesProps) {
  if (notes.length === 0) return null;
  return (
    <section aria-label={title}>
      <h4>{title}</h4>
      <ul className={`homework-note ${notes[0]?.onRemove ? 'problem' : ''}`}>
        {notes.map(({ about, text, onRemove }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two files can have one name
          <li key={i}>
            <span>
              <bdi>{about}</bdi> {text}
            </span>
            {onRemove && <RemoveButton about={about} onClick={onRemove} />}
          </li>
        ))}
      </ul>
    </section>
  );
}
