// Keeps the script's text, its check and the run together. An edit is checked, and then becomes the run. A command by hand changes
// the run, and so its text, which is checked again.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunMoment } from '../../model/measure/measurement.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { countText } from '../../translations/formats.ts';
import { t } from '../../translations/translate.ts';
import { type LineVisit, MAX_VISITS } from '../../wire/lines.ts';
import { withMovedLines } from '../actions/breakpoints.ts';
import { notify } from '../session/notices.ts';
import { allowCodeOf } from '../session/ownCode.ts';
import type { Session } from '../session/session.ts';
import type { PageState } from '../store/store.ts';
import { createChecker, type FinishedCheck, type RunLines, type ScriptCheck, TYPING_PAUSE_MS } from './checker.ts';
import { mayHaveOtherText, mayRun, type ScriptHistory } from './scriptHistory.ts';
import { selectIsTextAhead, selectRunText, selectScriptText } from './scriptText.ts';
import { movedLine } from './textChanges.ts';
import type { Typing } from './textHistory.ts';
import { hasFailed, neighbourVisit, START, unsolvedGoal, visitAt, visitOfLine, visitsToShow } from './visits.ts';

/** What the picture should show: the moment after a line, where the run fails, or a given moment. */
export type ScriptTarget = number | 'fault' | RunMoment;

export interface LiveScript {
  readonly checks: StoreApi<ScriptCheck | null>;
  /** The visit that the user went to last. Several visits can share a moment, so the moment alone doesn't tell. */
  readonly chosen: StoreApi<LineVisit | null>;
  /** Keeps the check current, until the returned function is called. */
  watch(): () => void;
  /** Takes a changed text, which runs after a pause. */
  edit(text: string, target: ScriptTarget | null, typing?: Typing): void;
  /** Runs the text without the pause. This allows the JavaScript that the editor has asked about. */
  runNow(): Promise<void>;
  /** Shows the target as soon as the text has run. */
  show(target: ScriptTarget): void;
  /** Goes to the next or previous visit of a line, and returns it. */
  stepLine(forward: boolean): Promise<LineVisit | undefined>;
}

/** The time shown must be before the next step, which is often due just when a `wait` ends. In ms. */
const JUST_BEFORE = 0.001;

export function createLiveScript(session: Session, history: ScriptHistory, runLines: RunLines): LiveScript {
  const { store } = session;
  const { getState, setState } = store;
  const checker = createChecker(runLines, (scenario) => mayRun(scenario, getState()));
  const chosen = createStore<LineVisit | null>()(() => null);
  /** Where to go when the check is done. */
  let wanted: ScriptTarget | null = null;
  /** The visit that the engine is on its way to. */
  let approached: LineVisit | null = null;
  /** The edit that the session is loading. */
  let loading: Scenario | null = null;
  /** Resolves when the last edit's moment is shown. */
  let editShown: Promise<void> | null = null;
  let typingPause: ReturnType<typeof setTimeout> | undefined;
  let isTyping = false;

  function checkNow(): Promise<void> {
    clearTimeout(typingPause);
    isTyping = false;
    return checker.check(selectScriptText(getState()));
  }

  function currentCheck(): ScriptCheck | null {
    const check = checker.store.getState();
    return !isTyping && check?.text === selectScriptText(getState()) ? check : null;
  }

  /** Whether a run other than an edit's is loading, such as a link's. A seek to a line would then land in that run. */
  const isOtherRunLoading = (): boolean => session.isLoading() && loading === null;

  /** Lets the run and the picture catch up with the check. A long run can be played before its check is done. */
  function follow(): void {
    const moving = history.moving();
    if (moving) return void moving.then(follow);
    const check = currentCheck();
    if ((check?.kind !== 'ran' && check?.kind !== 'running') || getState().screen.kind !== 'play') return;
    const visit = check.kind === 'ran' && wanted !== null ? visitOfTarget(check, wanted) : null;
    if (visit) wanted = null;
    if (selectIsTextAhead(getState()) && loading !== check.scenario) {
      loading = check.scenario;
      editShown = goTo(visit ?? START, check);
    } else if (visit && !isOtherRunLoading()) void goTo(visit);
  }

  async function goTo(visit: LineVisit, edited?: Pick<FinishedCheck, 'text' | 'scenario'>): Promise<void> {
    const cursor = { step: visit.step };
    approached = visit;
    chosen.setState(visit, true);
    await (edited
      ? session.load(edited.scenario, {
          edit: { text: edited.text, isUndo: false },
          cursor: visit.step > 0 ? cursor : 'opening',
        })
      : session.seek(cursor));
    if (loading === edited?.scenario) loading = null;
    if (chosen.getState() === visit) {
      const { step, shownAt, nextAt, playing } = getState();
      const at = Math.min(visit.at, nextAt - JUST_BEFORE);
      if (step === visit.step && !playing && at > shownAt) setState({ shownAt: at });
    }
    if (approached === visit) approached = null;
  }

  /** Lets the breakpoints follow the run's text. Unless an edit has changed the run, the visits of the old one are void. */
  function onRunChanged(state: PageState, before: PageState): void {
    const [old, text] = [selectRunText(before), selectRunText(state)];
    if (state.scenario.script === before.scenario.script && old === text) return;
    if (state.lastEdit === null || state.lastEdit === before.lastEdit || history.moving()) {
      if (!selectIsTextAhead(state)) wanted = null;
      chosen.setState(null, true);
    }
    if (state.texts.id === before.texts.id)
      setState({ breakpoints: withMovedLines(state.breakpoints, (line) => movedLine(old, text, line)) });
  }

  checker.store.subscribe(follow);
  store.subscribe((state, before) => {
    // The end of a long check must not take the picture away from where the user has gone since.
    const hasMoved = state.playing || (state.step !== before.step && approached === null);
    if (wanted !== null && hasMoved && !selectIsTextAhead(state)) wanted = null;
    // A target belongs to its text, even if that never ran.
    if (state.texts.id !== before.texts.id) wanted = null;
    if (mayHaveOtherText(state, before) && state.screen.kind === 'play' && !state.recording)
      onRunChanged(state, before);
  });

  function watch(): () => void {
    const update = (): void => void (isTyping || checkNow().then(follow));
    const stops = [store.subscribe(selectScriptText, update), store.subscribe(selectIsTextAhead, update)];
    update();
    history.setShown(true);
    return () => {
      history.setShown(false);
      for (const stop of stops) stop();
      if (selectIsTextAhead(getState()) && getState().screen.kind === 'play') return; // the last edit still becomes the run
      clearTimeout(typingPause);
      isTyping = false;
      checker.cancel();
      wanted = null;
    };
  }

  function edit(text: string, target: ScriptTarget | null, typing?: Typing): void {
    checker.cancel();
    if (getState().searching !== null) session.togglePlay(); // stops a long seek
    clearTimeout(typingPause);
    typingPause = setTimeout(checkNow, TYPING_PAUSE_MS);
    isTyping = true;
    history.type(text, typing);
    wanted = target;
  }

  function runNow(): Promise<void> {
    const check = currentCheck();
    if (check?.kind === 'code') allowCodeOf(check.scenario);
    if (check?.kind === 'code' || check?.kind === 'refused') checker.cancel();
    return checkNow();
  }

  async function finishEdit(): Promise<boolean> {
    const { screen, texts } = getState();
    await history.moving();
    if (isTyping || (selectIsTextAhead(getState()) && currentCheck() === null)) await firstResultOfCheck();
    await editShown;
    return !isTyping && getState().screen.kind === screen.kind && getState().texts.id === texts.id;
  }

  /** A long check's first report of progress is enough, because `follow` then loads the run. */
  function firstResultOfCheck(): Promise<void> {
    return new Promise((resolve) => {
      const stop = checker.store.subscribe(done);
      function done(): void {
        stop();
        resolve();
      }
      void checkNow().then(done);
    });
  }

  function show(target: ScriptTarget): void {
    wanted = target;
    follow();
  }

  async function stepLine(forward: boolean): Promise<LineVisit | undefined> {
    const refuse = (detail: string): undefined =>
      void notify(store, {
        tone: 'info',
        title: forward ? t`No next line` : t`No previous line`,
        detail,
        action: null,
      });
    if (currentCheck()?.kind === 'running') return refuse(t`The script is still being checked.`);
    await checkNow();
    const check = currentCheck();
    if (check?.kind !== 'ran') return refuse(t`This text hasn’t run.`);
    const visits = visitsToShow(check);
    const from = approached ?? visitAt(visits, getState(), chosen.getState()) ?? getState();
    const visit = neighbourVisit(visits, from, forward);
    if (visit) await goTo(visit);
    else refuse(forward ? whyNoNextLine(check) : t`No line runs before this moment.`);
    return visit;
  }

  session.connectEditor(finishEdit);
  return { checks: checker.store, chosen, watch, edit, runNow, show, stepLine };
}

function visitOfTarget(check: FinishedCheck, target: ScriptTarget): LineVisit {
  if (typeof target === 'number') return visitOfLine(check, target);
  const { fault } = check.run.trial;
  const visits = visitsToShow(check);
  if (target !== 'fault')
    return target.at >= (unsolvedGoal(check)?.at ?? Infinity) ? (visits.at(-1) ?? START) : { ...START, ...target };
  const failed = visits.find((visit) => hasFailed(visit) && visit.step === fault?.step);
  return failed ?? (unsolvedGoal(check) && visits.at(-1)) ?? { ...START, ...fault };
}

function whyNoNextLine(check: FinishedCheck): string {
  const line = unsolvedGoal(check)?.line;
  if (line !== undefined) return t`The script waits until you reach the goal in line ${line}.`;
  const most = countText(MAX_VISITS);
  return check.run.visitCount > MAX_VISITS
    ? t`Stepping by line covers the first ${most} statements of a run. Use a breakpoint to go further.`
    : t`No line runs after this moment. Click a line to go back to it.`;
}
