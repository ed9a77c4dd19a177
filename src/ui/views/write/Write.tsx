// The lesson editor: the text, and beside it the stop at the cursor as students will see it.
import { X } from 'lucide-react';
import { useRef, useState, useSyncExternalStore } from 'react';
import { LESSON_TEMPLATE } from '../../../content/lessons/template.ts';
import { Learn } from '../../LazyScreens.tsx';
import { Slot } from '../../LazyViews.tsx';
import { resumeLesson } from '../../lessons/openLesson.ts';
import { readLessonDraft, saveLessonDraft } from '../../store/lessonDraft.ts';
import { SLOTS, watchSlot } from '../../store/storage.ts';
import { type PageState, usePage } from '../../store/store.ts';
import CodeEditor, { type CodeField } from '../../widgets/editor/CodeEditor.tsx';
import { usePreview, useTried } from './preview.ts';
import { StudentLink } from './StudentLink.tsx';
import { Tools } from './Tools.tsx';
import { Verdict } from './Verdict.tsx';
import './write.css';

const watchDraft = (listener: () => void) => watchSlot(SLOTS.lessonDraft, listener);
const selectStopLine = ({ world }: PageState) => world?.director.stop?.line ?? null;
const selectHasScript = ({ scenario }: PageState) => scenario.script.length > 0;
const NO_PROBLEMS = [] as const;

/** A narrow screen has room for one of them. */
const SIDES = ['Text', 'Preview'] as const;

export default function Write() {
  const text = useSyncExternalStore(watchDraft, readLessonDraft) ?? LESSON_TEMPLATE;
  const [line, setLine] = useState(1);
  const [side, setSide] = useState<(typeof SIDES)[number]>('Text');
  const [tried, tryAgain] = useTried(text);
  usePreview(tried, text, line);
  const field = useRef<CodeField>(null);
  const stopLine = usePage(selectStopLine);
  const hasScript = usePage(selectHasScript);
  const isStale = tried !== null && tried.run === null;
  const isReady = tried?.run && tried.problems.length === 0;
  return (
    <div className="write" data-side={side}>
      <section className="write-head" aria-label="Lesson editor">
        <button
          type="button"
          className="button bare icon"
          aria-label="Close the editor"
          title="Close the editor. Your draft stays."
          onClick={() => void resumeLesson()}
        >
          <X aria-hidden />
        </button>
        <h2>Write a lesson</h2>
        <div className="write-sides">
          {SIDES.map((one) => (
            <button key={one} type="button" aria-pressed={one === side} onClick={() => setSide(one)}>
              {one}
            </button>
          ))}
        </div>
        <p className="write-seen">
          {isStale && hasScript ? 'The last version that ran' : 'What students see at your cursor. Try it.'}
        </p>
        <StudentLink text={text} isReady={Boolean(isReady)} />
      </section>
      <section className="write-text" aria-label="Text of the lesson">
        <Tools text={text} field={field} />
        <CodeEditor
          ref={field}
          language="scenario"
          label="Lesson text"
          value={text}
          onChange={saveLessonDraft}
          onCursor={setLine}
          problems={tried?.text === text ? tried.problems : NO_PROBLEMS}
          activeLine={isStale ? null : stopLine}
        />
        <Verdict tried={tried} onAllowed={tryAgain} onSelect={(place) => field.current?.select(place)} />
      </section>
      <div className="write-preview">
        {hasScript ? (
          <Slot name="The preview" view={Learn} />
        ) : (
          <main className="write-empty">{tried && 'Your lesson appears here as soon as it runs.'}</main>
        )}
      </div>
    </div>
  );
}
