// The dialog in which a lecturer chooses the homework files of a class, and gets their table.
import { Download, FolderOpen } from 'lucide-react';
import { type FormEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { assignmentTitle } from '../../../homework/assignment.ts';
import type { HandInFile } from '../../../homework/classFiles.ts';
import { gradesCsv } from '../../../homework/gradeTable.ts';
import { t } from '../../../translations/translate.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import {
  clearGrading,
  closeGrading,
  gradeAgainst,
  gradeDroppedFiles,
  gradeOnly,
  gradingStore,
  hasGradingWork,
  removeGradedFile,
} from '../../app/files/grading.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { GradesView } from './GradesView.tsx';
import { SheetRefusal } from './PlatformSheet.tsx';
import './homework.css';

export default function Grade() {
  const grading = useStore(gradingStore);
  const { files, chosen, sheet, lateDrop, status } = grading;
  const grades = status.kind === 'graded' ? status.grades : null;
  const hasStudents = grades !== null && grades.students.length > 0;
  const hasIds = grades?.students.some(({ submitter }) => submitter);
  const saveCsv = () => grades && downloadFile('grades.csv', new Blob([gradesCsv(grades)], { type: 'text/csv' }));
  const summary = useRef<HTMLDivElement>(null);
  const remove = (file: HandInFile) => {
    if (grades) removeGradedFile(grades, file);
    // The button that had the focus is gone.
    summary.current?.focus({ preventScroll: true });
  };
  const buttons = (
    <>
      {hasGradingWork(grading) && (
        <Button className="bare grade-clear" onClick={clearGrading}>{t`Clear [as the table of grades]`}</Button>
      )}
      <FilePicker isFolder label={t`Choose a folder…`} />
      <FilePicker isMain={!hasStudents} label={t`Choose files…`} />
      {hasStudents && (
        <button type="button" className={`button ${hasIds ? '' : 'solid'}`} onClick={saveCsv}>
          <Download aria-hidden /> {t`Save as CSV`}
        </button>
      )}
    </>
  );
  return (
    <Dialog title={t`Grade homework`} className="grade" onClose={closeGrading} foot={buttons}>
      {lateDrop && (
        <div className="homework-note grade-late">
          <p>{t`The new files were added to your earlier grading.`}</p>
          <Button onClick={() => gradeOnly(lateDrop)}>{t`Grade only the new files`}</Button>
        </div>
      )}
      <div ref={summary} role="status" tabIndex={-1}>
        {status.kind === 'waiting' && (
          <div className="grade-drop">
            <FolderOpen aria-hidden />
            <h3>{t`Choose your students’ files, or drop them here`}</h3>
            <p>{t`Students save a file with “Hand in” at the end of a lesson. Each file is replayed here, and nothing is uploaded.`}</p>
            <p>{t`The zip archive from Canvas or Moodle works as it is.`}</p>
            {sheet && <p>{t`Sheet: ${sheet.name}`}</p>}
            {chosen && <p>{t`Lesson: ${assignmentTitle(chosen)}`}</p>}
          </div>
        )}
        {status.kind === 'running' && (
          <div className="grade-drop">
            <progress value={status.done} max={files.length} aria-label={t`Graded files`} />
            <p>{t`Replaying the files…`}</p>
          </div>
        )}
        {status.kind === 'failed' && <p className="homework-note problem">{status.message}</p>}
        {grades && (
          <h3 className="grade-title">
            {grades.title} <small>{t`${grades.students.length} of ${files.length} files graded`}</small>
          </h3>
        )}
      </div>
      {grades ? <GradesView grades={grades} onRemove={remove} /> : <SheetRefusal />}
      <OtherLesson isOpen={status.kind === 'failed' || (grades !== null && !hasStudents)} />
    </Dialog>
  );
}

function FilePicker(props: { readonly label: string; readonly isFolder?: boolean; readonly isMain?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        {...(props.isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          const files = [...(target.files ?? [])].map((file) => ({ file, path: file.webkitRelativePath || file.name }));
          target.value = ''; // so that the same files can be chosen again
          if (files.length > 0) void gradeDroppedFiles(files);
        }}
      />
      <button
        type="button"
        className={`button ${props.isMain ? 'solid' : ''} ${props.isFolder ? 'grade-folder' : ''}`}
        onClick={() => input.current?.click()}
      >
        {props.label}
      </button>
    </>
  );
}

function OtherLesson({ isOpen }: { readonly isOpen: boolean }) {
  const text = useStore(gradingStore, ({ typedLesson }) => typedLesson);
  const [problem, setProblem] = useState<string | null>(null);
  const use = (submit: FormEvent) => {
    submit.preventDefault();
    void gradeAgainst(text.trim()).then(setProblem);
  };
  return (
    <details className="grade-other" open={isOpen}>
      <summary>{t`Grade against another lesson`}</summary>
      <form onSubmit={use}>
        <label className="homework-field">
          {t`Its link for students, or an id such as quiz-elections`}
          <input
            className="field"
            spellCheck={false}
            value={text}
            onChange={({ target }) => gradingStore.setState({ typedLesson: target.value })}
          />
        </label>
        <button type="submit" className="button">{t`Use this lesson`}</button>
      </form>
      <div role="alert">{problem && <p className="homework-note problem">{problem}</p>}</div>
    </details>
  );
}
