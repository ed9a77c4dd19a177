// The tabs that the run has on this screen, and the one that is open.
import { selectContinuedFrom, selectHasImpliedLogs, selectMissing, selectScenario, selectTab } from './selectors.ts';
import { usePage } from './store.ts';
import { type Tab, type TabId, tabsOn } from './tabs.ts';

type OfferedTab = Tab & { readonly id: TabId };

/** If the tab that was asked for has nothing to show, the first one is open. */
export function useTabs(phone: boolean): {
  readonly tabs: readonly OfferedTab[];
  readonly open: OfferedTab | undefined;
} {
  const { setup } = usePage(selectScenario);
  const isContinued = usePage(selectContinuedFrom) !== null;
  const untold = usePage(selectMissing);
  const hasImpliedLogs = usePage(selectHasImpliedLogs);
  const wanted = usePage(selectTab);
  const tabs = tabsOn(phone, { ...setup, isContinued, untold, hasImpliedLogs });
  return { tabs, open: tabs.find(({ id }) => id === wanted) ?? tabs[0] };
}
