// A dialog that saves the user's work to a file, loads such a file, and lists other saved versions.

import { Download, Upload } from 'lucide-react';
import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { USER_RULE_IDS } from '../../../model/raft/userRule.ts';
import { later, t } from '../../../translations/translate.ts';
import { OWN_RULE_TITLES } from '../../../wording/rules/ruleTitles.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { linkToPlayRun } from '../../app/history/playRun.ts';
import { goToOwnRun } from '../../app/permalink.ts';
import {
  loadWorkFile,
  restoreBackup,
  ruleOfBackup,
  saveWorkToFile,
  workImportStore,
} from '../../app/work/savedWork.ts';
import { storageFailedText } from '../../app/work/unsavedWork.ts';
import { useFilePicker } from '../../browser/useFilePicker.ts';
import { LESSON_DRAFT_KEY, QUESTION_KEY } from '../../store/saved/lessonDraft.ts';
import {
  deleteQuestion,
  QUESTION_DRAFT_KEY,
  type QuestionDraft,
  questionText,
  unfinishedQuestions,
} from '../../store/saved/questionDrafts.ts';
import { type Backup, makeRoom, REPLACED_RUN_KEY, RUN_KEY } from '../../store/saved/saved.ts';
import { isUnsaved, STORAGE_KEYS, TYPED_WORK_KEYS, watchStorageKey } from '../../store/saved/storage.ts';
import { readSavedWork } from '../../store/saved/workFile.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { describeRun } from './describeRun.ts';
import { draftTitle } from './draftTitle.ts';
import './work.css';

const WORK_SLOTS = [STORAGE_KEYS.lessons, STORAGE_KEYS.attempts, ...TYPED_WORK_KEYS];

const DRAFTS = new Map([
  ['draft', later`A draft of a scenario`],
  [LESSON_DRAFT_KEY, later`A draft of a lesson`],
  [QUESTION_KEY, later`A question whose link you copied`],
]);

function useSavedWork() {
  const [work, setWork] = useState(readSavedWork);
  useEffect(() => {
    const stops = WORK_SLOTS.map((slot) => watchStorageKey(slot, () => setWork(readSavedWork())));
    setWork(readSavedWork()); // A dropped file may have been loaded since the first render.
    return () => stops.forEach((stop) => void stop());
  }, []);
  return work;
}

function close(): void {
  workImportStore.setState(null);
  openDialog(null);
}

/** The question stays in the list, so that files for its link can still be graded after an edit. */
async function openQuestion({ text }: Backup): Promise<void> {
  const { openLessonEditor } = await import('../../app/openLessonEditor.ts');
  close();
  await openLessonEditor(text);
}

/** Opens a run as a pasted link does: Back returns to the run shown, and the page asks before it runs any code. */
function openRun(link: string): void {
  close();
  goToOwnRun(link);
}

export default function SavedWork() {
  const { progress, attempts, exercises, draft, lessonDraft, questions, copies } = useSavedWork();
  const [hasRun] = useState(() => linkToPlayRun(pageStore.getState()) !== null);
  const unfinished = unfinishedQuestions(questions);
  const loaded = useStore(workImportStore);
  const unsaved = storageFailedText();
  const written = USER_RULE_IDS.filter((rule) => exercises.code[rule]?.trim()).length;
  return (
    <Dialog title={t`Save or load your work`} className="saved-work" onClose={close} foot={<Buttons />}>
      <p>{t`Your work is kept only in this browser. To go on in another one, save it to a file and load the file there. Loading adds to your work, and replaces nothing.`}</p>
      <ul className="saved-work-parts" aria-label={t`Your work`}>
        <li>{count(progress.finished.length, 'finished lesson')}</li>
        {attempts.length > 0 && <li>{t`Your answers in tests and homework`}</li>}
        <li>{t`Code for ${count(written, 'exercise')}`}</li>
        {draft !== null && <li>{t`A draft of a scenario`}</li>}
        {lessonDraft !== null && <li>{t`A draft of a lesson`}</li>}
        {hasRun && <li>{t`Your run in Play, which is kept only until you close this tab`}</li>}
        {unfinished.length > 0 && <li>{count(unfinished.length, 'unfinished question')}</li>}
      </ul>
      {WORK_SLOTS.some(isUnsaved) && (
        <p className="saved-work-note" data-problem>
          {sentences(t`${unsaved.title}.`, unsaved.detail)}
        </p>
      )}
      <div role="status">
        {loaded && (
          <p className="saved-work-note" data-problem={loaded.isRefused || undefined}>
            {loaded.text}
          </p>
        )}
      </div>
      {unfinished.length > 0 && (
        <section aria-label={t`Unfinished questions`}>
          <h3 className="heading">{t`Unfinished questions`}</h3>
          {unfinished.toReversed().map((question) => (
            <UnfinishedQuestion key={questionText(question)} draft={question} />
          ))}
        </section>
      )}
      {copies.length > 0 && (
        <section aria-label={t`Other versions`}>
          <h3 className="heading">{t`Other versions`}</h3>
          {copies.length > 1 && <EmptyList copies={copies} />}
          {copies.toReversed().map((copy) => (
            <OtherVersion key={`${copy.of}\n${copy.text}`} copy={copy} />
          ))}
        </section>
      )}
    </Dialog>
  );
}

function Buttons() {
  const [fileField, chooseFile] = useFilePicker(loadWorkFile, { accept: '.json,.txt' });
  return (
    <>
      {fileField}
      <Button onClick={chooseFile}>
        <Upload aria-hidden /> {t`Load a file…`}
      </Button>
      <Button className="solid" onClick={saveWorkToFile}>
        <Download aria-hidden /> {t`Save to a file`}
      </Button>
    </>
  );
}

/** Asks first. The button that asks becomes the one that keeps the list, so a double click deletes nothing. */
function EmptyList({ copies }: { readonly copies: readonly Backup[] }): ReactElement {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <div className="saved-work-choice">
      <Button className="small" onClick={() => setIsAsking(!isAsking)}>
        {isAsking ? t`Keep these versions` : t`Empty the list…`}
      </Button>
      {isAsking && (
        <Button className="small" onClick={() => makeRoom(copies)}>{t`Delete all ${copies.length} for good`}</Button>
      )}
    </div>
  );
}

const firstLine = (text: string): string => text.split('\n', 1).join('');

function UnfinishedQuestion({ draft }: { readonly draft: QuestionDraft }): ReactElement {
  const { link } = draft;
  const text = questionText(draft);
  return (
    <Item name={firstLine(text)} text={text} onDelete={() => deleteQuestion(draft)}>
      {link && <Button className="small" onClick={() => openRun(link)}>{t`Open its run`}</Button>}
    </Item>
  );
}

function OtherVersion({ copy }: { readonly copy: Backup }): ReactElement {
  const { of, text } = copy;
  const onDelete = (): void => makeRoom([copy]);
  if (of === QUESTION_DRAFT_KEY)
    return <Item name={firstLine(text)} about={t`A draft of a question`} text={text} onDelete={onDelete} />;
  if (of === RUN_KEY || of === REPLACED_RUN_KEY) {
    const about = of === RUN_KEY ? t`A run from a file` : t`An earlier run of Play`;
    return (
      <Item {...describeRun(text)} about={about} onDelete={onDelete}>
        <Button className="small" onClick={() => openRun(text)}>{t`Open this run`}</Button>
      </Item>
    );
  }
  const rule = ruleOfBackup(copy);
  const title = rule ? OWN_RULE_TITLES[rule] : (DRAFTS.get(of) ?? null);
  const kind = title ? t(title) : t`Something that this page can’t read (${copy.of})`;
  const name = DRAFTS.has(of) ? draftTitle(text) : null;
  const size = count(text.trimEnd().split('\n').length, 'line');
  const details = of === 'draft' ? size : `${kind} · ${size}`;
  return (
    <Item name={name} about={name === null ? kind : details} text={text} onDelete={onDelete}>
      {of === QUESTION_KEY ? (
        <Button className="small" onClick={() => void openQuestion(copy)}>{t`Open as a lesson`}</Button>
      ) : (
        title !== null && (
          <Button className="small" onClick={() => restoreBackup(copy)}>{t`Swap with the one in use`}</Button>
        )
      )}
    </Item>
  );
}

interface ItemProps {
  /** A title in the user's words. Without one, `about` takes its place. */
  readonly name: string | null;
  readonly about?: string;
  readonly text: string;
  readonly onDelete: () => void;
  /** The buttons before Delete. */
  readonly children?: ReactNode;
}

function Item({ name, about, text, onDelete, children }: ItemProps): ReactElement {
  return (
    <details>
      <summary>
        {name === null ? (
          about
        ) : (
          <>
            <bdi>{name}</bdi> <small>{about}</small>
          </>
        )}
      </summary>
      {text !== '' && <pre className="code">{text}</pre>}
      <div className="saved-work-choice">
        {children}
        <Button className="small" onClick={onDelete}>{t`Delete`}</Button>
      </div>
    </details>
  );
}
