// A dialog that sets up a new MapReduce job and starts it as a scenario.
import { FileUp } from 'lucide-react';
import { type DragEvent, useId, useState } from 'react';
import { JOB_LIMITS, JOB_NAMES, type JobName } from '../../../model/jobs/mapreduce.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { JOB_TITLES } from '../../../wording/jobs/jobTitle.ts';
import { exactSizeText, roundedSizeText } from '../../../wording/text/amounts.ts';
import { useFilePicker } from '../../browser/useFilePicker.ts';
import { addJobInputText } from '../../session/jobData.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { SeedButton } from '../../widgets/SeedButton.tsx';
import { pastedText, readInputFiles } from './inputFiles.ts';
import {
  DEFAULT_BOOK,
  DEFAULT_JOB_DRAFT,
  EXAMPLE_JOB_CODE,
  fitsIntoScenario,
  indexDocuments,
  type JobDraft,
  type JobFormErrors,
  parseJobDraft,
  reducesOf,
} from './jobDraft.ts';
import { useJobStart } from './useJobStart.ts';
import './jobForm.css';

/** The last values entered. The form opens with these values again. */
let lastDraft: JobDraft = DEFAULT_JOB_DRAFT;

export default function JobForm() {
  const [draft, setDraft] = useState(lastDraft);
  const [tried, setTried] = useState(false);
  const read = parseJobDraft(draft);
  const errors = read.ok || !tried ? {} : read.errors;
  const job = useJobStart();
  const set = (change: Partial<JobDraft>) => {
    job.cancel(); // the job that is loading wouldn't be the one in the form
    setDraft((old) => {
      lastDraft = { ...old, ...change };
      return lastDraft;
    });
  };
  const close = () => openDialog(null);
  const start = async () => {
    setTried(true);
    if (!read.ok || job.status === 'loading') return;
    if (draft.source === 'own' && draft.own) addJobInputText(draft.own.name, draft.own.text);
    await job.start(read.scenario);
  };
  function message(): string {
    if (!read.ok && tried) return t`Fix the errors above first.`;
    if (job.status === 'loading') return t`Loading the job…`;
    if (job.status === 'failed')
      return t`The book couldn’t be downloaded. Try again. Some browsers need a reload, which empties this form.`;
    const isTooLargeForLink = draft.source === 'own' && draft.own !== null && !fitsIntoScenario(draft.own);
    return isTooLargeForLink
      ? t`Links to this run don’t include your text. People who open one need the same file.`
      : '';
  }
  return (
    <Dialog
      title={t`Start a MapReduce job`}
      className="job-form"
      onClose={close}
      foot={
        <>
          <p className="job-form-message" role="status">
            {message()}
          </p>
          <Button onClick={close}>{t`Cancel`}</Button>
          <Button
            className="solid"
            aria-disabled={(!read.ok && tried) || job.status === 'loading'}
            onClick={() => void start()}
          >{t`Start job`}</Button>
        </>
      }
    >
      <JobFields draft={draft} errors={errors} set={set} />
      <InputFields draft={draft} errors={errors} set={set} />
      <ClusterFields draft={draft} errors={errors} set={set} />
    </Dialog>
  );
}

type NumberField = 'splits' | 'reduces' | 'workers' | 'taskTimeout' | 'seed';

const NUMBER_FIELDS: readonly {
  readonly field: NumberField;
  readonly label: Untranslated;
  readonly about: Untranslated;
  readonly unit?: string;
}[] = [
  { field: 'splits', label: later`Splits [as their number]`, about: later`One map task for each.` },
  { field: 'reduces', label: later`Reduce tasks [as their number]`, about: later`Each handles a part of the keys.` },
  { field: 'workers', label: later`Workers [as their number]`, about: later`Each does one task at a time.` },
  { field: 'taskTimeout', label: later`Task timeout`, about: later`Then another worker gets the task.`, unit: 'ms' },
  { field: 'seed', label: later`Seed`, about: later`The same seed gives the same run.` },
];

const MODES = [
  { value: 'pull', label: later`Workers ask for tasks` },
  { value: 'push', label: later`The coordinator sends tasks` },
  { value: 'replicated', label: later`Workers ask a coordinator replicated by Raft` },
] as const;

/** The form's section for the numbers of tasks and workers, and for how tasks are assigned. */
function ClusterFields({ draft, errors, set }: FieldsProps) {
  const id = useId();
  return (
    <section className="job-form-part">
      <h3 className="heading">{t`Workers`}</h3>
      <div className="job-figures">
        {NUMBER_FIELDS.map(({ field, label, about, unit }) => (
          <div key={field} className="job-figure">
            <label htmlFor={`${id}-${field}`}>{t(label)}</label>
            <span className="job-figure-field">
              <input
                id={`${id}-${field}`}
                className="field number"
                inputMode="numeric"
                autoComplete="off"
                value={field === 'reduces' ? reducesOf(draft) : draft[field]}
                aria-invalid={errors[field] !== undefined}
                aria-describedby={`${id}-${field}-message`}
                onChange={(change) => set({ [field]: change.target.value })}
              />
              {unit && <span className="muted">{unit}</span>}
              {field === 'seed' && <SeedButton draw={(seed) => set({ seed })} />}
            </span>
            <span id={`${id}-${field}-message`} className="job-message">
              {errors[field] ?? t(about)}
            </span>
          </div>
        ))}
      </div>
      <div className="job-modes">
        <select
          className="field"
          aria-label={t`How tasks are assigned`}
          value={draft.coordinator}
          onChange={(change) => set({ coordinator: change.target.value as typeof draft.coordinator })}
        >
          {MODES.map(({ value, label }) => (
            <option key={value} value={value}>
              {t(label)}
            </option>
          ))}
        </select>
        <label className="job-check">
          <input
            type="checkbox"
            checked={draft.backups}
            onChange={(change) => set({ backups: change.target.checked })}
          />
          {t`Backups: also give the last running tasks to a second worker`}
        </label>
      </div>
    </section>
  );
}

/** The form's section for the input: a book, the user's text, or numbers. Also accepts dropped files. */
function InputFields({ draft, errors, set }: FieldsProps) {
  const id = useId();
  const [isOver, setOver] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const take = async (files: readonly File[]) => {
    const read = await readInputFiles(files);
    if (typeof read === 'string') setRefusal(read);
    else {
      setRefusal(null);
      set({ source: 'own', own: read });
    }
  };
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    void take([...event.dataTransfer.files]);
  };
  const source = (value: typeof draft.source, label: string, about: string) => (
    <label className="job-choice">
      <input
        type="radio"
        name={`${id}-source`}
        checked={draft.source === value}
        onChange={() => set({ source: value })}
      />
      <b>{label}</b>
      <span>{about}</span>
    </label>
  );
  return (
    <section
      className={`job-form-part${isOver ? ' over' : ''}`}
      aria-label={t`Input`}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
      <h3 className="heading">{t`Input`}</h3>
      <div className="job-choices" role="radiogroup" aria-label={t`Input`}>
        {source('book', t`Moby-Dick`, t`By Herman Melville, ${roundedSizeText(DEFAULT_BOOK.bytes)}.`)}
        {source(
          'own',
          t`Your own text`,
          t`UTF-8, at most ${roundedSizeText(JOB_LIMITS.handed)}. Nothing is uploaded, but a link includes a short text.`,
        )}
        {source('numbers', t`Numbers`, t`The whole numbers from 0, one per line.`)}
      </div>
      {draft.source === 'numbers' && (
        <label className="job-field">
          <span>{t`How many`}</span>
          <input
            className="field number"
            inputMode="numeric"
            value={draft.numbers}
            aria-invalid={errors.numbers !== undefined}
            onChange={(change) => set({ numbers: change.target.value })}
          />
          <span className="job-message">{errors.numbers ?? ''}</span>
        </label>
      )}
      {draft.source === 'own' && (
        <OwnFields draft={draft} errors={errors} set={set} refusal={refusal} onFiles={(files) => void take(files)} />
      )}
    </section>
  );
}

interface OwnProps extends FieldsProps {
  readonly refusal: string | null;
  readonly onFiles: (files: readonly File[]) => void;
}

/** A longer text isn't shown, because a text area with a whole book is slow. */
const MAX_EDITABLE_CHARS = JOB_LIMITS.text;

const DOCUMENT_HINTS = {
  file: later`Each file is one document. Open several files to compare them.`,
  paragraph: later`Each paragraph of this text is one document.`,
  line: later`Each line of this text is one document.`,
} as const;

function OwnFields({ draft: { name, own }, errors, set, refusal, onFiles }: OwnProps) {
  const accept = 'text/*,.txt,.md,.csv,.log,.json';
  const [fileField, chooseFile] = useFilePicker((...files) => onFiles(files), { accept, multiple: true });
  const messageId = useId();
  const isLong = own !== null && own.text.length > MAX_EDITABLE_CHARS;
  const hint = name === 'index' ? t(DOCUMENT_HINTS[indexDocuments({ name, own })?.unit ?? 'file']) : '';
  return (
    <div className="job-own">
      <div className="job-own-bar">
        {fileField}
        <Button className="small" onClick={chooseFile}>
          <FileUp aria-hidden="true" /> {t`Open files…`}
        </Button>
        <p className="muted">
          {own === null ? t`Or drop files here, or paste text below.` : t`${own.name}, ${exactSizeText(own.bytes)}`}
        </p>
        {own !== null && (
          <Button className="small bare" onClick={() => set({ own: null })}>{t`Remove [as a chosen file]`}</Button>
        )}
      </div>
      {isLong ? null : (
        <textarea
          className="field"
          rows={4}
          aria-label={t`Your text`}
          aria-describedby={messageId}
          aria-invalid={errors.own !== undefined}
          placeholder={t`Paste text here.`}
          value={own?.text ?? ''}
          spellCheck={false}
          onChange={(change) => set({ own: change.target.value === '' ? null : pastedText(change.target.value) })}
        />
      )}
      <p id={messageId} className="job-message" role="status">
        {refusal ?? errors.own ?? (isLong ? t`Starts with: ${own.text.slice(0, 120).trim()}…` : hint)}
      </p>
    </div>
  );
}

/** The props of each section of the form. */
interface FieldsProps {
  readonly draft: JobDraft;
  readonly errors: JobFormErrors;
  readonly set: (change: Partial<JobDraft>) => void;
}

const ABOUT: Readonly<Record<JobName, Untranslated>> = {
  wordcount: later`Counts how often each word occurs.`,
  index: later`Lists the documents that contain each word.`,
  grep: later`Finds the lines that contain a text.`,
  sort: later`Sorts the lines.`,
  urls: later`Counts how often each web address occurs.`,
  custom: later`Runs functions that you write in JavaScript.`,
};

/** The form's section for the kind of job, with the pattern for grep or the code of a custom job. */
function JobFields({ draft, errors, set }: FieldsProps) {
  const id = useId();
  return (
    <section className="job-form-part">
      <h3 className="heading">{t`Job`}</h3>
      <div className="job-choices" role="radiogroup" aria-label={t`Job`}>
        {JOB_NAMES.map((name) => (
          <label key={name} className="job-choice">
            <input type="radio" name={`${id}-job`} checked={draft.name === name} onChange={() => set({ name })} />
            <b>{t(JOB_TITLES[name])}</b>
            <span>{t(ABOUT[name])}</span>
          </label>
        ))}
      </div>
      {draft.name === 'grep' && (
        <label className="job-field">
          <span>{t`Lines that contain`}</span>
          <input
            className="field code"
            value={draft.pattern}
            aria-invalid={errors.pattern !== undefined}
            aria-describedby={`${id}-pattern`}
            spellCheck={false}
            autoCapitalize="off"
            onChange={(change) => set({ pattern: change.target.value })}
          />
          <span id={`${id}-pattern`} className="job-message">
            {errors.pattern ?? t`Upper and lower case matter.`}
          </span>
        </label>
      )}
      {draft.name === 'custom' && (
        <>
          <label className="job-code">
            <span className="unseen">{t`JavaScript with functions map and reduce`}</span>
            <textarea
              className="field"
              rows={11}
              value={draft.code}
              aria-invalid={errors.code !== undefined}
              aria-describedby={`${id}-code`}
              spellCheck={false}
              autoCapitalize="off"
              autoCorrect="off"
              onChange={(change) => set({ code: change.target.value })}
            />
          </label>
          <p id={`${id}-code`} className="job-message">
            {errors.code ??
              t`Write map(document, text, emit) and reduce(key, values) in JavaScript. They run in a sandbox with a time limit and no access to the page, the network or storage.`}{' '}
            {draft.code === EXAMPLE_JOB_CODE ? null : (
              <Button
                className="small bare"
                onClick={() => set({ code: EXAMPLE_JOB_CODE })}
              >{t`Reset to the example`}</Button>
            )}
          </p>
        </>
      )}
    </section>
  );
}
