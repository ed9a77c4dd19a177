// Connects the history of texts to a session. Each action that changes the run's text adds a version, and Undo and Redo give a
// version back to the run. This works whether or not the editor is open.
import { isEqual } from '../../model/base/isEqual.ts';
import { withLinesByHand, withoutLinesByHand } from '../../model/scenario/byHand.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { userRulesIn } from '../../model/scenario/walkScript.ts';
import { parse } from '../../scenario/parse.ts';
import { print } from '../../scenario/print.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { selectIsSourceHidden } from '../lessons/hiddenSource.ts';
import { notify } from '../session/notices.ts';
import { isCodeAllowed } from '../session/ownCode.ts';
import type { Session } from '../session/session.ts';
import { addBackups, deleteBackup } from '../store/saved/saved.ts';
import { selectAnnotations, selectArea, selectUserCommands, withUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { currentVersion, type RunPlace, type TextEdit, type TextHistory } from '../store/texts.ts';
import { droppedLinesNotice, undoneLinesNotice } from './droppedLines.ts';
import { selectRunText, selectScriptText } from './scriptText.ts';
import { keepsAllLines, withChangesByHand } from './textChanges.ts';
import { movedBy, respelled, type Typing, withEarlierVersion, withTyped, withVersion } from './textHistory.ts';

export interface ScriptHistory {
  /** Adds a text from the editor, and makes it the draft. The caller runs it. Without `typing`, a button has written it. */
  type(text: string, typing?: Typing): void;
  /** Says whether the editor is in sight. While it isn't, Undo names the lines that it removes. */
  setShown(isShown: boolean): void;
  /** Goes to the previous or next version at once, and resolves when the run has followed. Null if there is none. */
  move(by: -1 | 1): Promise<void> | null;
  /** The last move, while the run is still following it. */
  moving(): Promise<void> | null;
}

export function createScriptHistory(session: Session): ScriptHistory {
  const { getState, setState, subscribe } = session.store;
  let moving: Promise<void> | null = null;
  let isShown = false;
  const redo = (): void => void session.redo();

  /** If the draft was the text shown, it stays so. */
  function setHistory(texts: TextHistory, shownBefore: string): void {
    const text = currentVersion(texts)?.text ?? shownBefore;
    setState(({ draft }) => ({ texts, draft: draft === shownBefore ? text : draft }));
  }

  function recordAction(state: PageState, before: PageState): void {
    const [from, to] = [placeOf(before), placeOf(state)];
    if (from.text === to.text) return;
    const { texts } = state;
    const shown = currentVersion(texts)?.text ?? from.text;
    // Before the first version, the engine undoes the commands that the scenario came with.
    if (texts.index === 0 && shown === from.text && state.undone.length > before.undone.length)
      return setHistory(withEarlierVersion(texts, to, from), shown);
    const isMerged = shown !== from.text && state.scenario.script === before.scenario.script;
    const text = isMerged ? withChangesByHand(shown, from.text, to.text) : to.text;
    // Share writes its note key by key.
    const isWritingNote =
      state.dialog === 'share' && selectAnnotations(state).length >= selectAnnotations(before).length;
    const press = session.shownPress();
    const group = press ? `press:${press}` : isWritingNote ? 'note' : null;
    const next = withVersion(texts, { text, reached: to }, from, group);
    // Only somebody who has typed in the text will miss its lines.
    if (state.draft === shown && hasOtherCommands(state, before))
      notify(
        session.store,
        droppedLinesNotice(shown, text, () => void session.undo()),
      );
    const typed = typedIn(state, shown);
    setHistory({ ...next, typed: typed !== null && keepsAllLines(typed, text) ? typed : null }, shown);
    backUpIfLost(typed, text);
  }

  subscribe((state, before) => {
    const { texts, lastEdit, notices } = state;
    // The notice's Redo would now bring back something else.
    if (texts.index !== before.texts.index && notices.some(({ action }) => action?.run === redo))
      setState((now) => ({ notices: now.notices.filter(({ action }) => action?.run !== redo) }));
    if (texts.id !== before.texts.id || before.world === null || !selectHasHistory(state)) return;
    if (lastEdit && lastEdit !== before.lastEdit) {
      if (lastEdit.text === selectScriptText(state)) setHistory(respelled(texts, selectRunText(state)), lastEdit.text);
    } else if (mayHaveOtherText(state, before)) recordAction(state, before);
    else if (state.dialog !== before.dialog && texts.group !== null) setState({ texts: { ...texts, group: null } });
  });

  function type(text: string, typing?: Typing): void {
    const state = getState();
    const [typed, here] = [typedIn(state, selectScriptText(state)), placeOf(state)];
    const texts = typing
      ? withTyped(state.texts, text, here, typing)
      : { ...withVersion(state.texts, { text }, here), typed };
    setState({ texts, draft: text });
    if (typing?.overwrites ?? true) backUpIfLost(typed, text);
  }

  function move(by: -1 | 1): Promise<void> | null {
    const state = getState();
    const texts = movedBy(state.texts, by, placeOf(state));
    const version = texts && currentVersion(texts);
    if (!texts || !version) return null;
    const mine: Promise<void> = run(version.text, by < 0 ? version.left : version.reached, by < 0).finally(() => {
      if (moving === mine) moving = null;
    });
    moving = mine;
    const [shown, { typed }] = [selectScriptText(state), texts];
    setHistory(texts, shown);
    backUpIfLost(typed, version.text);
    if (state.draft !== shown) return mine;
    // The draft has the typed lines again, so their backup would only clutter the list.
    if (typed !== null && !keepsAllLines(typed, shown) && keepsAllLines(typed, version.text))
      deleteBackup({ of: 'draft', text: typed });
    if (by < 0 && !isShown) notify(session.store, undoneLinesNotice(shown, version.text, redo));
    return mine;
  }

  /** A text that can't run gets the run that it was shown with. */
  async function run(text: string, place: RunPlace | undefined, isUndo: boolean): Promise<void> {
    const state = getState();
    const read = parse(text);
    if (!read.ok || !mayRun(read.scenario, state))
      return place && place.text !== text ? run(place.text, place, isUndo) : undefined;
    const edit: TextEdit = { text, isUndo };
    const cursor = { step: place?.step ?? 0 };
    const { preset = null, shared = null, shownAt = 0 } = place?.text === text ? place : {};
    const same = session.isLoading() ? null : asSameRun(state.scenario, read.scenario, text);
    if (same) await session.setLinesByHand(same, read.scenario, { edit, cursor, shownAt });
    else await session.load(read.scenario, { edit, cursor: place ? cursor : 'opening', preset });
    const now = getState();
    if (now.lastEdit !== edit) return;
    const isThere = now.step === cursor.step && shownAt > now.shownAt && shownAt < now.nextAt;
    setState({ preset, shared, ...(isThere && { shownAt }) });
  }

  function setShown(shown: boolean): void {
    isShown = shown;
  }

  session.connectHistory(move);
  return { type, setShown, move, moving: () => moving };
}

/** A draft that was opened without its history, as from a link, counts as typed. */
const typedIn = ({ texts, draft }: PageState, shown: string): string | null =>
  texts.versions.length === 0 && draft === shown ? shown : texts.typed;

/**
 * The history has limits, and ends with the browser tab. Call this after the draft has changed, because saving a draft deletes the
 * backup that another tab has made of the previous one.
 */
function backUpIfLost(typed: string | null, text: string): void {
  if (typed !== null && !keepsAllLines(typed, text)) addBackups([{ of: 'draft', text: typed }]);
}

const hasOtherCommands = (state: PageState, before: PageState): boolean =>
  state.scenario.script === before.scenario.script && !isEqual(selectUserCommands(state), selectUserCommands(before));

export const mayHaveOtherText = (state: PageState, before: PageState): boolean =>
  state.scenario !== before.scenario || state.branches !== before.branches || state.branch !== before.branch;

/** A history begins in Play. It would show a hidden text, so that gets none. */
export const selectHasHistory = (state: PageState): boolean =>
  state.recording === null &&
  (state.texts.versions.length > 0 || (selectArea(state) === 'play' && !selectIsSourceHidden(state)));

function placeOf(state: PageState): RunPlace {
  const { step, shownAt, preset, shared } = state;
  return { text: selectRunText(state), step, shownAt, preset, shared };
}

/** Returns the running scenario, spelled as `text`, if `wanted` differs from it only below `by hand`. Otherwise null. */
function asSameRun(running: Scenario, wanted: Scenario, text: string): Scenario | null {
  if (scenarioSourceText(withLinesByHand(running, wanted)) === text) return running;
  const isSame = isEqual(running.script, wanted.script) && print(running) === print(withoutLinesByHand(wanted));
  return isSame ? { ...running, source: text } : null;
}

/** Code that is running already needs no further consent. */
export function mayRun(scenario: Scenario, state: PageState): boolean {
  const running = userRulesIn(withUserCommands(state)).map(({ code }) => code);
  return isCodeAllowed(scenario) || userRulesIn(scenario).every(({ code }) => running.includes(code));
}
