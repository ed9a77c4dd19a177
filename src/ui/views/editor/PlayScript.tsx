// The script of the run in Play: the editor, with stepping by line and breakpoints.

import { keymap } from '@codemirror/view';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../translations/translate.ts';
import type { LineVisit } from '../../../wire/lines.ts';
import { runAction } from '../../actions/action.ts';
import { NEXT_BREAKPOINT_ACTION, PREVIOUS_BREAKPOINT_ACTION } from '../../actions/breakpointActions.ts';
import { lineBreakpoint, lineOfBreakpoint, toggleBreakpoint } from '../../actions/breakpoints.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { announce } from '../../announcer/announce.ts';
import { offerReplacedDraft } from '../../app/work/replacedDraft.ts';
import { NO_CONTROL } from '../../browser/keepFocus.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import type { ScriptCheck } from '../../script/checker.ts';
import type { ScriptTarget } from '../../script/liveScript.ts';
import { scriptHistory } from '../../script/pageHistory.ts';
import { liveScript } from '../../script/pageScript.ts';
import { selectIsTextAhead, selectOtherDraft, selectRunText, selectScriptText } from '../../script/scriptText.ts';
import { lastScriptLine, movedLine } from '../../script/textChanges.ts';
import { cursorAfterMove, type Typing } from '../../script/textHistory.ts';
import { neighbourVisit, visitAt, visitsToShow } from '../../script/visits.ts';
import { lineWaitedAt, selectCurrentScriptLine } from '../../store/currentLine.ts';
import { discardScenarioDraft, replaceScenarioDraft } from '../../store/saved/draft.ts';
import { selectAnnotations, selectBreakpoints, selectIsStepOpen, selectSoughtInScript } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { editDraft } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { ExpectButton } from '../../widgets/ExpectButton.tsx';
import type { CodeEditorHandle, HistoryText } from '../../widgets/editor/CodeEditor.tsx';
import { breakpointGutter, setBreakpoints, unspokenResults } from '../../widgets/editor/lineResults.ts';
import { ScriptEditor } from '../../widgets/editor/ScriptEditor.tsx';
import { ScriptMenu } from './ScriptMenu.tsx';
import { SeedResults, useSeedTrials } from './SeedResults.tsx';
import './editor.css';

const selectHasDetailsAbove = (state: PageState): boolean => state.selection !== null || selectIsStepOpen(state);
/** The text gets the cursor also before its menu opens, so that the cursor comes back from there. */
const selectWantsFocus = (state: PageState): boolean => selectSoughtInScript(state) !== null;

const selectAddedChecks = (state: PageState): number =>
  selectAnnotations(state).filter(({ line, action }) => line === 0 && action.do === 'expect').length;

export default function PlayScript(): ReactNode {
  const field = useRef<CodeEditorHandle>(null);
  const nextButton = useRef<HTMLButtonElement>(null);
  const text = usePage(selectScriptText);
  const check = useStore(liveScript.checks, (latest) => (latest?.text === text ? latest : null));
  const { line, visit } = useShownLine(check);
  const isVisitChosen = useStore(liveScript.chosen, (chosen) => chosen === visit);
  const waitingLine = usePage((state) => (visit || selectIsTextAhead(state) ? null : lineWaitedAt(state)));
  const seeds = useSeedTrials(check);
  useEffect(() => liveScript.watch(), []);

  const runText = usePage(selectRunText);
  const breakpoints = usePage(selectBreakpoints);
  useEffect(
    () => field.current?.apply(setBreakpoints.of(dottedLines(breakpoints, runText, text))),
    [breakpoints, runText, text],
  );

  /** After a step, the cursor follows the picture, until the user moves it or types. */
  const cursorFollows = useRef(false);
  useEffect(() => {
    if (cursorFollows.current && line > 0) field.current?.moveCursor(line);
  }, [line]);
  const step = (forward: boolean): void => {
    cursorFollows.current = true;
    void liveScript.stepLine(forward).then((reached) => reached && announceBreakpoint(reached.line));
  };
  const runToBreakpoint = (forward: boolean): void => {
    cursorFollows.current = true;
    const unavailable = runAction(forward ? NEXT_BREAKPOINT_ACTION : PREVIOUS_BREAKPOINT_ACTION);
    if (unavailable) announce(t`Not available: ${unavailable}`);
  };

  const wantsFocus = usePage(selectWantsFocus);
  useEffect(() => {
    if (!wantsFocus) return;
    cursorFollows.current = false;
    field.current?.select({ line: lastScriptLine(text), column: Infinity, length: 0 });
    pageStore.setState({ sought: null });
  }, [wantsFocus, text]);

  // "Expect this" closes the panel that had the focus.
  const addedChecks = usePage(selectAddedChecks);
  useEffect(() => {
    if (addedChecks > 0 && document.activeElement?.matches(NO_CONTROL)) moveFocus(nextButton.current);
  }, [addedChecks]);

  // The page's own shortcuts don't reach into a text field.
  const [extension] = useState(() => {
    const keys: Record<string, (cursorLine: number) => unknown> = {
      F10: () => step(true),
      'Shift-F10': () => step(false),
      F9: toggleLineBreakpoint,
      F8: () => runToBreakpoint(true),
      'Shift-F8': () => runToBreakpoint(false),
    };
    return [
      breakpointGutter(toggleLineBreakpoint),
      unspokenResults,
      keymap.of(
        Object.entries(keys).map(([key, act]) => ({
          key,
          run({ state }) {
            act(state.doc.lineAt(state.selection.main.head).number);
            return true;
          },
        })),
      ),
    ];
  });

  const isPhone = useMedia(ONE_PANEL_QUERY);
  const hasDetailsAbove = usePage(selectHasDetailsAbove);
  const cannotStep = check !== null && check.kind !== 'ran';
  return (
    <div className={isPhone || hasDetailsAbove ? 'play-script compact' : 'play-script'} data-editor>
      <OtherDraft />
      <ScriptEditor
        field={field}
        label={t`Scenario text`}
        text={text}
        check={check}
        activeLine={line || null}
        visit={visit}
        isVisitChosen={isVisitChosen}
        extension={extension}
        onChange={(edited, cursorLine, typing) => {
          cursorFollows.current = false;
          edit(edited, cursorLine, typing);
        }}
        onCursor={(to) => {
          cursorFollows.current = false;
          announceBreakpoint(to);
          if (to !== visit?.line) liveScript.show(to);
        }}
        onRun={() => void liveScript.runNow()}
        onHistory={moveInHistory}
        onShowFault={() => liveScript.show('fault')}
        waitingLine={waitingLine}
        strip={<SeedResults trials={seeds} onOpen={openAt} />}
        tools={
          <>
            <Button
              className="small icon"
              aria-label={t`Previous line`}
              title={`${t`Previous line`} (${shortcutText('Shift+F10')})`}
              aria-disabled={cannotStep}
              onClick={() => step(false)}
            >
              <ArrowUp aria-hidden />
            </Button>
            <Button
              ref={nextButton}
              className="small script-next"
              title={t`Next line`}
              aria-keyshortcuts="F10"
              data-focus-home
              aria-disabled={cannotStep}
              onClick={() => step(true)}
            >
              <ArrowDown aria-hidden />
              <span>{t`Next line`}</span>
              <kbd aria-hidden>{shortcutText('F10')}</kbd>
            </Button>
            <ExpectButton label={t`Add a check`} />
            <ScriptMenu text={text} onEdit={(edited) => edit(edited, null)} onTrySeeds={seeds.start} />
          </>
        }
      >
        {seeds.start && <Button className="small script-try" onClick={seeds.start}>{t`Try 100 seeds`}</Button>}
      </ScriptEditor>
    </div>
  );
}

/** Returns the line that has just finished, with its visit. Between two visits, it's the line that waits, or else the last one. */
function useShownLine(check: ScriptCheck | null): { readonly line: number; readonly visit: LineVisit | undefined } {
  const chosen = useStore(liveScript.chosen);
  const visits = useMemo(() => (check?.kind === 'ran' ? visitsToShow(check) : []), [check]);
  const visit = usePage((state) =>
    selectIsTextAhead(state) || state.playing ? undefined : visitAt(visits, state, chosen),
  );
  const hasAllVisits = check?.kind === 'ran' && visits.length > check.run.visitCount;
  const line = usePage((state) => {
    if (selectIsTextAhead(state)) return 0;
    if (!hasAllVisits) return selectCurrentScriptLine(state);
    return lineWaitedAt(state) ?? (visitAt(visits, state, null) ?? neighbourVisit(visits, state, false))?.line ?? 0;
  });
  return { line: visit?.line || line, visit };
}

/** The first edit of another text takes the draft's place. */
function edit(text: string, target: ScriptTarget | null, typing?: Typing): void {
  const other = selectOtherDraft(pageStore.getState());
  if (other !== null && other !== text) {
    replaceScenarioDraft(text);
    offerReplacedDraft(t`This text is your draft now`, other);
  }
  liveScript.edit(text, target, typing);
}

function moveInHistory(by: -1 | 1): HistoryText | null {
  if (scriptHistory.move(by) === null) return null;
  const state = pageStore.getState();
  return { text: selectScriptText(state), cursor: cursorAfterMove(state.texts, by) };
}

function openAt(text: string, target: ScriptTarget): void {
  edit(text, target);
  void liveScript.runNow();
}

/** Returns the lines of the editor's `text` that have a breakpoint's dot. */
function dottedLines(breakpoints: PageState['breakpoints'], runText: string, text: string): number[] {
  const lines = breakpoints.flatMap((one) => (one.isOn && lineOfBreakpoint(one)) || []);
  return lines.flatMap((one) => movedLine(runText, text, one) ?? []);
}

/** CodeMirror hides the gutter, and so the dot, from screen readers. */
function announceBreakpoint(shown: number): void {
  const state = pageStore.getState();
  if (dottedLines(state.breakpoints, selectRunText(state), selectScriptText(state)).includes(shown))
    announce(t`Line ${shown} has a breakpoint.`);
}

/** `shown` is a line of the editor's text. A breakpoint names a line of the run's. */
function toggleLineBreakpoint(shown: number): void {
  const state = pageStore.getState();
  const check = liveScript.checks.getState();
  const line = movedLine(selectScriptText(state), selectRunText(state), shown);
  const isStatement = check?.kind !== 'ran' || check.run.lines.some((result) => result.line === line);
  const isSet = state.breakpoints.some((one) => lineOfBreakpoint(one) === line);
  if (line !== null && (isStatement || isSet)) toggleBreakpoint(lineBreakpoint(line));
  const isOn = line !== null && pageStore.getState().breakpoints.some((one) => lineOfBreakpoint(one) === line);
  announce(isOn ? t`Line ${shown} has a breakpoint.` : t`Line ${shown} has no breakpoint.`);
}

/** Offers the saved draft beside another run. */
function OtherDraft(): ReactNode {
  const draft = usePage(selectOtherDraft);
  if (draft === null) return null;
  return (
    <div className="script-strip">
      <Button className="small" onClick={() => editDraft(draft)}>{t`Continue draft`}</Button>
      <Button className="small bare" onClick={() => discardScenarioDraft()}>{t`Discard draft`}</Button>
    </div>
  );
}
