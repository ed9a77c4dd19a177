// Lets the lecturer choose the sheet from Canvas or Moodle, and save it with the grades.

import { Download } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { columnNamed, filledSheetName, fillSheet, obviousColumn } from '../../../homework/fillSheet.ts';
import { type Grades, hasFlaggedScore } from '../../../homework/grade.ts';
import { scaleText } from '../../../homework/gradeSheet.ts';
import { later, t } from '../../../translations/translate.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { chooseSheet, gradingStore } from '../../app/files/grading.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { Button } from '../../widgets/Button.tsx';

const HOW_TO_EXPORT = {
  Canvas: later`Export the gradebook in Canvas, and choose that file. You get it back with the grades, ready to import.`,
  Moodle: later`Download the grading worksheet in Moodle, and choose that file. You get it back with the grades, ready to upload.`,
} as const;

export function PlatformSheet({ grades }: { readonly grades: Grades }) {
  const { sheet, column: chosenTitle, replaced, checked } = useStore(gradingStore);
  const input = useRef<HTMLInputElement>(null);
  const platform = sheet?.platform ?? grades.students.find(({ submitter }) => submitter)?.submitter?.platform;
  if (!platform || grades.students.length === 0) return <SheetRefusal />;
  const column = sheet && ((chosenTitle && columnNamed(sheet, chosenTitle)) || obviousColumn(sheet, grades.title));
  const mayReplace = replaced?.column === column && replaced.grades === grades;
  const entersFlagged = checked === grades;
  const filled = sheet && column && fillSheet(sheet, column, grades, { mayReplace, entersFlagged });
  const question = sheet?.columns.length === 0 ? scaleText() : t`Which column of the sheet is for this homework?`;
  const heading = t`Grades for ${platform}`;
  return (
    <section aria-label={heading}>
      <h4>{heading}</h4>
      <div className="homework-note grade-sheet">
        <p role="status">{filled ? filled.summary : sheet ? question : t(HOW_TO_EXPORT[platform])}</p>
        {filled?.notes.map(({ file, message }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: one file can have several notes
          <p key={i}>
            <bdi>{file}</bdi> {message}
          </p>
        ))}
        {filled && filled.differing > 0 && (
          <div>
            <Button onClick={() => gradingStore.setState({ replaced: mayReplace ? null : { column, grades } })}>
              {mayReplace ? t`Keep the sheet’s grades` : t`Replace the grades that differ`}
            </Button>
          </div>
        )}
        {filled && hasFlaggedScore(grades) && (
          <div>
            <Button onClick={() => gradingStore.setState({ checked: entersFlagged ? null : grades })}>
              {entersFlagged ? t`Leave out the flagged scores` : t`Enter the flagged scores`}
            </Button>
          </div>
        )}
        <SheetRefusal />
        <div>
          {sheet?.platform === 'Canvas' && (
            <select
              className="field"
              aria-label={t`Column for the grades`}
              value={column?.title ?? ''}
              onChange={({ target }) => gradingStore.setState({ column: target.value })}
            >
              <option value="" disabled>{t`Column for the grades`}</option>
              {sheet.columns.map(({ index, title }) => (
                <option key={index} value={title}>
                  {title}
                </option>
              ))}
            </select>
          )}
          {filled && (
            <button
              type="button"
              className="button solid"
              onClick={() => downloadFile(filledSheetName(sheet.name), new Blob([filled.text], { type: 'text/csv' }))}
            >
              <Download aria-hidden /> {t`Save the filled sheet`}
            </button>
          )}
          <input
            ref={input}
            type="file"
            hidden
            onChange={({ target }) => {
              const [file] = target.files ?? [];
              target.value = ''; // so that the same file can be chosen again
              if (file) void chooseSheet(file);
            }}
          />
          <button type="button" className={`button ${sheet ? '' : 'solid'}`} onClick={() => input.current?.click()}>
            {sheet ? t`Choose another sheet…` : t`Choose the sheet…`}
          </button>
        </div>
      </div>
    </section>
  );
}

/** Says why the latest sheet can't be used, until there is one that can. */
export function SheetRefusal(): ReactNode {
  const refusal = useStore(gradingStore, ({ sheetRefusal }) => sheetRefusal);
  const alert = useRef<HTMLParagraphElement>(null);
  // A sheet can be dropped while the end of a long table is out of sight.
  useEffect(() => void (refusal && scrollIntoSight(alert.current)), [refusal]);
  if (!refusal) return null;
  return (
    <p ref={alert} role="alert" className="homework-note problem">
      <bdi>{refusal.name}</bdi> {refusal.message}
    </p>
  );
}
