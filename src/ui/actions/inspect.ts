// Picking something in order to read about it. Where one panel is seen at a time (on a phone), that opens the inspector, and
// picking nothing leads back to where one came from.
import { pageStore, type Selection } from '../store/store.ts';
import type { TabId } from '../store/tabs.ts';
import { openTab, select } from '../store/view.ts';
import { holds, ONE_PANEL } from '../widgets/useMedia.ts';

/** The tab that was open before, which may be the inspector itself, without a selection. */
let cameFrom: TabId = 'logs';

/** Selects something, or nothing, and shows what is known of it. */
export function inspect(selection: Selection | null): void {
  const { area, tab, selection: last } = pageStore.getState();
  select(selection);
  if (!holds(ONE_PANEL) || area === 'learn') return; // a lesson shows what is selected itself
  if (pageStore.getState().large === 'stage') return; // the user wants to see nothing else
  if (selection) {
    if (last === null || tab !== 'inspector') cameFrom = tab;
    openTab('inspector');
  } else if (last && tab === 'inspector') openTab(cameFrom);
}
