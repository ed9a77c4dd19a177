// Selects an item and shows its details. On a phone this opens the inspector tab, and deselecting returns to the previous tab.
import type { EventRef } from '../../model/base/ids.ts';
import type { Cursor } from '../../model/scenario/scenario.ts';
import { t } from '../../translations/translate.ts';
import type { WhySubject } from '../../wire/why.ts';
import { session } from '../app/pageSession.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import { notify } from '../session/notices.ts';
import { currentCursor } from '../session/requests.ts';
import { areaOfScreen } from '../store/screen.ts';
import { selectArea } from '../store/selectors.ts';
import { type Fold, pageStore, type Selection } from '../store/store.ts';
import type { TabId } from '../store/tabs.ts';
import { enlargePanel, openTab, setSelection } from '../store/view.ts';

/** The tab that was open before the selection. It can be the inspector tab itself. */
let previousTab: TabId = 'logs';
/** Where the user was before asking "Why?". `script` identifies the run. Null if a link opened the picture. */
let beforeWhy: { readonly cursor: Cursor; readonly selection: Selection | null; readonly script: unknown } | null =
  null;

/** Selects an item and shows it in the inspector. Null clears the selection. */
export function inspectSelection(selection: Selection | null): void {
  const { screen, tab, selection: last } = pageStore.getState();
  if (selection?.kind === 'event') return explainEvent(selection.ref);
  setSelection(selection);
  if (!matchesMedia(ONE_PANEL_QUERY) || areaOfScreen(screen) === 'learn') return; // a lesson has its own inspector
  if (pageStore.getState().large === 'stage') return; // the user has maximized the stage
  if (selection) {
    if (last === null || tab !== 'inspector') previousTab = tab;
    openTab('inspector');
  } else if (last && tab === 'inspector') openTab(previousTab);
}

/** Lists a fold's entries in the inspector, which enlarged logs would cover. */
export function inspectFold(fold: Fold): void {
  if (pageStore.getState().large === 'view' && !matchesMedia(ONE_PANEL_QUERY)) enlargePanel(null);
  inspectSelection({ kind: 'fold', ...fold });
}

/** Shows the picture of an event's causes, and moves the run to that event. Closing the picture returns to the current moment. */
export function explainEvent(ref: EventRef): void {
  session.pause();
  const state = pageStore.getState();
  const { selection } = state;
  if (selection?.kind !== 'event')
    beforeWhy = { cursor: currentCursor(state), selection, script: state.scenario.script };
  setSelection({ kind: 'event', ref });
  // A lesson has no timeline, and would take the move for the reader's.
  if (selectArea(state) !== 'learn') void session.seek({ step: ref.step });
}

/** Shows why a server leads, or has an entry or a value. */
export async function explainSubject(subject: WhySubject): Promise<void> {
  session.pause();
  const ref = await session.origin(subject);
  if (ref) return explainEvent(ref);
  const detail = t`It happened too long ago, or the run has no event for it.`;
  notify(pageStore, { tone: 'info', title: t`No event explains this`, detail, action: null });
}

/** Closes the picture of causes, and returns to the moment and selection from which it was opened. */
export function closeWhy(): void {
  const back = beforeWhy?.script === pageStore.getState().scenario.script ? beforeWhy : null;
  leaveWhy();
  if (!back) return;
  setSelection(back.selection);
  void session.seek(back.cursor);
}

/** Closes the picture of causes, and stays at the moment shown. */
export function leaveWhy(): void {
  beforeWhy = null;
  setSelection(null);
}
