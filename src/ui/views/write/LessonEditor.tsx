// The lesson editor: the text, and a preview of the step at the cursor as students will see it.

import { ListChecks, X } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { lessonTemplate } from '../../../content/lessons/template.ts';
import { later, t } from '../../../translations/translate.ts';
import { Learn } from '../../lazy/LazyScreens.tsx';
import { ViewSlot } from '../../lazy/LazyViews.tsx';
import { resumeLesson } from '../../lessons/openLesson.ts';
import { draftVerdict } from '../../store/draftVerdict.ts';
import { readLessonDraft, saveLessonDraft } from '../../store/saved/lessonDraft.ts';
import { STORAGE_KEYS, watchStorageKey } from '../../store/saved/storage.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import type { CodeEditorHandle } from '../../widgets/editor/CodeEditor.tsx';
import { ScriptEditor } from '../../widgets/editor/ScriptEditor.tsx';
import { KeepSolution } from './KeepSolution.tsx';
import { LessonLink } from './LessonLink.tsx';
import { LessonToolbar } from './LessonToolbar.tsx';
import { useGoalWarnings, useLessonCheck, useLessonPreview } from './preview.ts';
import { judgeDraft, reviewLesson, withLinkRefused } from './problems.ts';
import './write.css';

const watchDraft = (listener: () => void) => watchStorageKey(STORAGE_KEYS.lessonDraft, listener);
const selectStopLine = ({ world }: PageState) => world?.director.stop?.line ?? null;
const selectHasScript = ({ scenario }: PageState) => scenario.script.length > 0;

/** A narrow screen shows only one of these two sides at a time. */
const SIDES = [
  { id: 'text', label: later`Text` },
  { id: 'preview', label: later`Preview` },
] as const;

export default function LessonEditor() {
  const text = useSyncExternalStore(watchDraft, readLessonDraft) ?? lessonTemplate();
  const [line, setLine] = useState(1);
  const [side, setSide] = useState<(typeof SIDES)[number]['id']>('text');
  const [latest, runNow] = useLessonCheck(text);
  const check = useMemo(() => (latest?.text === text ? withLinkRefused(latest) : null), [latest, text]);
  const goalWarnings = useGoalWarnings(check);
  const review = useMemo(
    () => (check?.kind === 'ran' ? reviewLesson(check, goalWarnings) : null),
    [check, goalWarnings],
  );
  useLessonPreview(check, line);
  const field = useRef<CodeEditorHandle>(null);
  const stopLine = usePage(selectStopLine);
  const hasScript = usePage(selectHasScript);
  const isStale = latest !== null && latest.kind !== 'ran';
  const verdict = useMemo(() => judgeDraft(check, review), [check, review]);
  useEffect(() => draftVerdict.setState(verdict, true), [verdict]);
  const isReady = verdict.kind === 'accepted';
  return (
    <div className="write" data-side={side}>
      <section className="write-head" aria-label={t`Lesson editor`}>
        <Button
          className="bare icon"
          aria-label={t`Close the editor`}
          title={t`Close the editor. Your draft stays.`}
          onClick={() => void resumeLesson()}
        >
          <X aria-hidden />
        </Button>
        <h2>{t`Write a lesson`}</h2>
        <div className="write-sides">
          {SIDES.map(({ id, label }) => (
            <button key={id} type="button" aria-pressed={id === side} onClick={() => setSide(id)}>
              {t(label)}
            </button>
          ))}
        </div>
        <p className="write-seen">
          {isStale && hasScript ? t`The last version that ran` : t`What students see at your cursor. Try it.`}
        </p>
        <div className="write-students">
          <Button className="bare" onClick={() => openDialog('grade')}>
            <ListChecks aria-hidden /> {t`Grade homework`}
          </Button>
          <LessonLink kind="lecture" text={text} isReady={isReady} />
          <LessonLink kind="students" text={text} isReady={isReady} />
        </div>
      </section>
      <section className="write-text" aria-label={t`Text of the lesson`} data-editor>
        <ScriptEditor
          field={field}
          label={t`Lesson text`}
          text={text}
          check={check}
          review={review}
          activeLine={review && stopLine}
          onChange={(edited, cursorLine) => {
            saveLessonDraft(edited);
            setLine(cursorLine);
          }}
          onCursor={setLine}
          onRun={runNow}
          tools={<LessonToolbar text={text} field={field} onAdded={setLine} />}
        />
      </section>
      <div className="write-preview">
        {hasScript ? (
          <ViewSlot name={t`The preview`} view={Learn} />
        ) : (
          <main className="write-empty">{latest && t`Your lesson appears here as soon as it runs.`}</main>
        )}
        {review && <KeepSolution text={text} />}
      </div>
    </div>
  );
}
