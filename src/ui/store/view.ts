// Changes what the user sees, without asking the engine: the selection, the open tab and dialog, the draft.

import type { Sheet } from '../../model/drawing/sheet.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import type { AreaId } from './areas.ts';
import { selectHasProblem } from './problem.ts';
import { savePresentedArea } from './saved/storage.ts';
import type { Screen } from './screen.ts';
import {
  areaOfScreen,
  replaceScreen,
  screenInArea,
  screenWithoutSheet,
  underlyingArea,
  withoutPresentation,
} from './screen.ts';
import { selectIsPresenting, selectIsSheetOpen } from './selectors.ts';
import {
  type DialogId,
  type HoverTarget,
  type PageState,
  type PageStore,
  type PanelId,
  pageStore,
  type Selection,
} from './store.ts';
import { isSideTab, type TabId } from './tabs.ts';
import { nextHistory } from './texts.ts';

export function setSelection(selection: Selection | null): void {
  pageStore.setState({ selection });
}

export function setFollowedKey(followedKey: string): void {
  pageStore.setState({ followedKey });
}

/** Highlights the item under the pointer in all views. */
export function setHover(what: HoverTarget | null): void {
  pageStore.setState({ hover: what });
}

/** Opens a dialog. Null closes the open dialog. */
export function openDialog(dialog: DialogId | null): void {
  pageStore.setState({ dialog });
}

/** Shows an area with the run that is loaded. `openArea` also brings back the area's own run. */
export function showArea(area: AreaId, store: PageStore = pageStore): void {
  store.setState((state) => ({ screen: screenInArea(state, area) }));
}

/** Turns presentation mode (full screen, large text) on or off. The mode survives a reload. */
export function setPresenting(isOn: boolean): void {
  const { screen } = pageStore.getState();
  if (!isOn) pageStore.setState({ screen: withoutPresentation(screen) });
  else if (screen.kind !== 'presentation')
    pageStore.setState({ screen: { kind: 'presentation', of: screen }, selection: null });
}

/** Makes the browser follow when a presentation begins or ends. */
export function watchPresentation(): void {
  pageStore.subscribe(selectIsPresenting, applyPresentation);
  const markSheet = (isOpen: boolean): void => void document.documentElement.toggleAttribute('data-sheet', isOpen);
  pageStore.subscribe(selectIsSheetOpen, markSheet, { fireImmediately: true });
}

function applyPresentation(isOn: boolean): void {
  savePresentedArea(isOn ? underlyingArea(pageStore.getState().screen) : null);
  document.documentElement.toggleAttribute('data-presenting', isOn);
  dispatchEvent(new Event('resize')); // makes the cluster view measure the font size again
  // A browser may refuse the full screen, for example in a frame or after a reload. The page fills its window anyway.
  const mayAsk = navigator.userActivation?.isActive ?? true;
  if (isOn && mayAsk) document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement) void document.exitFullscreen();
}

/** Returns the changes that bring a tab into sight: in the side column if the page has it there, or else below the cluster. */
export function withTab(state: PageState, tab: TabId): Partial<PageState> {
  const hasColumn = !matchesMedia(ONE_PANEL_QUERY) && !selectHasProblem(state);
  const isAtSide = hasColumn && isSideTab(tab);
  const panel = isAtSide ? 'side' : 'view';
  return {
    // A step that was opened by its tab stays open beside the next view, or at least marked.
    ...(state.tab === 'step' && { isStepOpen: true, tab: 'logs' }),
    ...(!isAtSide && { tab }),
    ...(isSideTab(tab) && { sideTab: tab }),
    // The script needs the height of the column.
    ...(isAtSide && tab === 'scenario' && { isStepOpen: false }),
    // A selection would cover the story.
    ...(isAtSide && tab === 'story' && { selection: null }),
    large: state.large === panel ? panel : null,
  };
}

/** Opens a tab, and switches to the Play area unless the current area can show the tab. */
export function openTab(tab: TabId): void {
  pageStore.setState((state) => ({
    ...withTab(state, tab),
    screen: screenWithTab(state, tab),
  }));
}

/** Opens a tab. A phone then shows it, even if the run began with it. */
export function revealTab(tab: TabId): void {
  pageStore.setState({ wantsDetails: true });
  openTab(tab);
}

function screenWithTab(state: PageState, tab: TabId): Screen {
  const isSheetOpen = selectIsSheetOpen(state);
  if (isSheetOpen && state.world === null) return state.screen;
  const screen = isSheetOpen ? screenWithoutSheet(state) : state.screen;
  const area = areaOfScreen(screen);
  const hasTab = area === 'debug' || (area === 'learn' && (tab === 'logs' || tab === 'figure2'));
  return hasTab ? screen : screenInArea({ ...state, screen }, 'play');
}

/** Opens or closes the panel of the step on a wide page. The view below the cluster stays. */
export function setStepOpen(isStepOpen: boolean): void {
  pageStore.setState(({ tab }) => ({ isStepOpen, tab: tab === 'step' ? 'logs' : tab }));
}

/** Shows a sheet in place of the run, or changes the one that is shown. */
export function setSheet(sheet: Sheet): void {
  const screen = replaceScreen(pageStore.getState().screen, { kind: 'sheet', sheet });
  pageStore.setState({
    screen,
    ...(sheet.kind === 'draw' && { drawing: sheet.drawing }),
    selection: null,
    notices: [],
    fault: null,
  });
}

/** Maximizes one panel. Null restores the normal layout. */
export function enlargePanel(panel: PanelId | null): void {
  pageStore.setState({ large: panel });
}

/** Opens a text in the editor, as another scenario. It runs if it has no errors. */
export function editDraft(draft: string): void {
  pageStore.setState((state) => ({
    draft,
    texts: nextHistory(state.texts, { versions: [{ text: draft }], typed: draft }),
    ...withTab(state, 'scenario'),
  }));
}

/** Opens the Script tab, with the cursor in its text unless a finger has asked for it. */
export function writeScript(): void {
  revealTab('scenario');
  pageStore.setState({ sought: { script: 'text' } });
}

/** Opens the Script tab, and its menu for starting a new script or opening a file. */
export function openScriptMenu(): void {
  revealTab('scenario');
  pageStore.setState({ sought: { script: 'menu' } });
}
