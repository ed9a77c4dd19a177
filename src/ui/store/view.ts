// Changes what the user sees, without asking the engine: the selection, the open tab and dialog, the draft.
import { keepPresentedArea } from './storage.ts';
import { type DialogId, type Hover, type PanelId, pageStore, type Selection, type WantedSetting } from './store.ts';
import type { TabId } from './tabs.ts';

export function select(selection: Selection | null): void {
  pageStore.setState({ selection });
}

/** Marks what the pointer is over, in every view at once. */
export function hover(what: Hover | null): void {
  pageStore.setState({ hover: what });
}

/** Null closes it. */
export function openDialog(dialog: DialogId | null): void {
  pageStore.setState({ dialog, wantedSetting: null });
}

/** Opens the settings at an option that somebody needs. */
export function openSettingsAt(wantedSetting: WantedSetting): void {
  pageStore.setState({ dialog: 'settings', wantedSetting });
}

/** Shows picture, logs and one sentence, large enough for the last row; or ends that. It outlasts a reload. */
export function present(isOn: boolean): void {
  const { area, presenting } = pageStore.getState();
  if (isOn === (presenting !== null)) return;
  pageStore.setState(
    isOn ? { presenting: area, area: 'learn', selection: null } : { presenting: null, area: presenting ?? area },
  );
  keepPresentedArea(isOn ? area : null);
  document.documentElement.toggleAttribute('data-presenting', isOn);
  dispatchEvent(new Event('resize')); // the stage measures the size of letters anew
  // A browser may refuse the full screen, for example in a frame or after a reload. The page fills its window anyway.
  const mayAsk = navigator.userActivation?.isActive ?? true;
  if (isOn && mayAsk) document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement) void document.exitFullscreen();
}

/** Tabs are in the Play area, and also in Debug. A lesson can have the logs or Figure 2 beside it. */
export function openTab(tab: TabId): void {
  const isInLessons = tab === 'logs' || tab === 'figure2';
  pageStore.setState(({ area, large }) => ({
    tab,
    large: large === 'view' ? large : null,
    area: area === 'debug' || (area === 'learn' && isInLessons) ? area : 'play',
  }));
}

/** Gives one panel the room of all. Null: each has its own again. */
export function enlarge(panel: PanelId | null): void {
  pageStore.setState({ large: panel });
}

/** Opens a text in the editor. Null: the draft has been run or discarded. */
export function write(draft: string | null): void {
  pageStore.setState(draft === null ? { draft, isWriting: false } : { draft, isWriting: true, tab: 'scenario' });
}
