// The editor of scenarios and lessons: the text with each line's result, the verdict, and a reference of the language.
import type { Extension } from '@codemirror/state';
import { BookOpen } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useMemo, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import type { LineVisit } from '../../../wire/lines.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import type { ScriptCheck } from '../../script/checker.ts';
import { lineMarks, lineNotes, type Review, TONE_SIGNS, verdictOf } from '../../script/marks.ts';
import type { Typing } from '../../script/textHistory.ts';
import { Button } from '../Button.tsx';
import CodeEditor, { type CodeEditorHandle, type HistoryText } from './CodeEditor.tsx';
import { lineResults, setMarks, setNotes } from './lineResults.ts';
import { useScriptAnnouncements } from './useScriptAnnouncements.ts';
import './scriptEditor.css';

interface Props {
  readonly field: RefObject<CodeEditorHandle | null>;
  readonly label: string;
  readonly text: string;
  /** Null until this very text has a check. */
  readonly check: ScriptCheck | null;
  /** Replaces what the editor would say about the check. A lesson has more to get right than a scenario. */
  readonly review?: Review | null;
  /** The line that the picture shows, and its visit if the line has just finished. */
  readonly activeLine: number | null;
  readonly visit?: LineVisit | undefined;
  /** The user went to this very line, and not just to its moment. */
  readonly isVisitChosen?: boolean;
  readonly waitingLine?: number | null;
  readonly onChange: (text: string, line: number, typing: Typing) => void;
  readonly onCursor: (line: number) => void;
  /** The user wants the text to run now, with its JavaScript. */
  readonly onRun: () => void;
  /** Shows a failure that belongs to no line. */
  readonly onShowFault?: () => void;
  /** See `CodeEditor`. */
  readonly onHistory?: (by: -1 | 1) => HistoryText | null;
  readonly extension?: Extension;
  /** The buttons above the text. */
  readonly tools: ReactNode;
  /** What stands between the text and the verdict. */
  readonly strip?: ReactNode;
  /** What stands beside the verdict. */
  readonly children?: ReactNode;
}

const Reference = lazyView(() => import('./QuickReference.tsx'));

const NO_ERRORS: readonly never[] = [];

export function ScriptEditor(props: Props): ReactNode {
  const { field, text, check, review, visit, isVisitChosen = false, waitingLine, onRun } = props;
  const [hasReference, setHasReference] = useState(false);
  const marks = useMemo(
    () => review?.marks ?? (check?.kind === 'ran' ? lineMarks(check, visit, waitingLine) : null),
    [check, review, visit, waitingLine],
  );
  const notes = useMemo(() => review?.notes ?? (check && lineNotes(check)), [check, review]);
  const errors = useMemo(
    () =>
      check?.kind === 'errors'
        ? check.errors.map((error, i) => ({ ...error, message: notes?.[i]?.text ?? '' }))
        : NO_ERRORS,
    [check, notes],
  );
  useEffect(() => void (marks && field.current?.apply(setMarks.of(marks))), [field, marks]);
  useEffect(() => void (notes && field.current?.apply(setNotes.of(notes))), [field, notes]);

  const verdict = review?.verdict ?? verdictOf(check);
  const { line, tone } = verdict;
  const showProblem = (): void => {
    if (line === undefined) return props.onShowFault?.();
    if (errors[0]) field.current?.select(errors[0]);
    else field.current?.moveCursor(line);
    props.onCursor(line);
  };
  const words = `${TONE_SIGNS[tone]} ${verdict.text}`.trim();
  const [returns, setReturns] = useState(0);
  const root = useScriptAnnouncements({ check, verdict, visit, isVisitChosen, returns, notes: notes ?? [] });
  return (
    <div
      className="script-editor"
      ref={root}
      data-at-line={visit?.line || undefined}
      data-chosen={isVisitChosen || undefined}
    >
      <div className="script-tools">
        {props.tools}
        <Button
          className="bare small icon script-help"
          aria-label={t`What you can write`}
          title={t`What you can write`}
          aria-expanded={hasReference}
          onClick={() => setHasReference(!hasReference)}
        >
          <BookOpen aria-hidden />
        </Button>
      </div>
      <CodeEditor
        ref={field}
        language="scenario"
        label={props.label}
        value={text}
        problems={errors}
        activeLine={props.activeLine}
        extension={[lineResults, props.extension ?? []]}
        onChange={props.onChange}
        onCursor={(to) => {
          if (to === visit?.line) setReturns(returns + 1);
          props.onCursor(to);
        }}
        onHistory={props.onHistory}
        onRun={onRun}
      />
      {hasReference && <Reference />}
      {props.strip}
      <div className="script-foot">
        <div className="script-verdict" data-tone={tone} aria-busy={!check || check.kind === 'running'}>
          {line !== undefined || tone === 'failed' ? (
            <button type="button" onClick={showProblem}>
              {words}
            </button>
          ) : (
            <span>{words}</span>
          )}
        </div>
        {check?.kind === 'code' && <Button className="small" onClick={onRun}>{t`Run this code`}</Button>}
        {props.children}
      </div>
    </div>
  );
}
