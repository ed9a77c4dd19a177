// The lesson editor's toolbar: adds a stop, question or goal, and opens, saves or resets the text.
import { Download, FilePlus2, FolderOpen, Plus } from 'lucide-react';
import { type ReactNode, type RefObject, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { lessonSnippets, lessonTemplate } from '../../../content/lessons/template.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { later, t } from '../../../translations/translate.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { readScenarioFile } from '../../app/files/scenarioFile.ts';
import { useFilePicker } from '../../browser/useFilePicker.ts';
import { lessonOfNotes } from '../../lessons/lessonOfRun.ts';
import { flattenPlayedRun, type OwnRun, runBeforeEditor } from '../../lessons/ownRun.ts';
import { replaceLessonDraft, saveLessonDraft } from '../../store/saved/lessonDraft.ts';
import { Button } from '../../widgets/Button.tsx';
import type { CodeEditorHandle } from '../../widgets/editor/CodeEditor.tsx';
import { appendLessonPart } from './lessonText.ts';

const KEPT = later`Your earlier text is in the menu, under “Save or load your work”.`;

/** The buttons that add a part to the lesson. `word` is the part's keyword. */
const PART_BUTTONS = [
  { word: 'stop', label: later`stop [as part of a lesson]`, name: later`Add a stop` },
  { word: 'question', label: later`question [as part of a lesson]`, name: later`Add a question` },
  { word: 'goal', label: later`goal [as part of a lesson]`, name: later`Add a goal` },
] as const;

export function LessonToolbar({
  text,
  field,
  onAdded,
}: {
  readonly text: string;
  readonly field: RefObject<CodeEditorHandle | null>;
  /** Gets the line of a new part. */
  readonly onAdded: (line: number) => void;
}) {
  /** A status message, shown until the lesson's text changes. */
  const [note, setNote] = useState<{ readonly of: string; readonly says: string } | null>(null);
  const replaceDraft = (other: string) => setNote(replaceLessonDraft(other) ? { of: other, says: t(KEPT) } : null);
  const [fileField, chooseFile] = useFilePicker(async (chosen) => {
    const read = await readScenarioFile(chosen);
    if ('text' in read) replaceDraft(read.text);
    else setNote({ of: text, says: read.refusal });
  });
  const run = useStore(runBeforeEditor);
  async function startFrom(own: OwnRun): Promise<void> {
    const flat = await flattenPlayedRun(own);
    if (typeof flat === 'string') return setNote({ of: text, says: flat });
    runBeforeEditor.setState(null, true);
    replaceDraft(lessonOfNotes(flat, scenarioText(own.scenario.title)));
    field.current?.select({ line: 1, column: 1, length: 0 });
  }
  /** Adds a part and selects its sentence, so that typing replaces the sentence. */
  const add = (word: string, part: string) => {
    const added = appendLessonPart(text, part);
    flushSync(() => saveLessonDraft(added.text));
    const lines = part.split('\n');
    const offset = lines.findIndex((line) => line.startsWith(word));
    const length = (lines[offset] ?? '').replace(/ \{$/, '').length - word.length - 1;
    field.current?.select({ line: added.line + offset, column: word.length + 2, length });
    onAdded(added.line + offset);
  };
  return (
    <div className="write-tools">
      {PART_BUTTONS.map(({ word, label, name }) => (
        <Button key={word} className="small" aria-label={t(name)} onClick={() => add(word, lessonSnippets()[word])}>
          <Plus aria-hidden /> {t(label)}
        </Button>
      ))}
      {fileField}
      <Tool label={t`Start again from the template`} onClick={() => replaceDraft(lessonTemplate())}>
        <FilePlus2 aria-hidden />
      </Tool>
      <Tool label={t`Open a file`} onClick={chooseFile}>
        <FolderOpen aria-hidden />
      </Tool>
      <Tool label={t`Save as a file`} onClick={() => downloadFile('lesson.raft', text)}>
        <Download aria-hidden />
      </Tool>
      {run && (
        <p className="write-offer">
          <Button className="small" onClick={() => void startFrom(run)}>{t`Start from your run`}</Button>
          {t`It repeats what you did in Play, and your notes become stops.`}
        </p>
      )}
      <p role="status">{note?.of === text && note.says}</p>
    </div>
  );
}

function Tool(props: { readonly label: string; readonly onClick: () => void; readonly children: ReactNode }) {
  const { label, ...rest } = props;
  return <button type="button" className="button bare small icon" aria-label={label} title={label} {...rest} />;
}
