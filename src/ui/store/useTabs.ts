// The tabs that the run has on this screen, and the one that is open.
import { selectHasProblem, selectProblem } from './problem.ts';
import {
  selectContinuedFrom,
  selectHasImpliedLogs,
  selectMissingData,
  selectScenario,
  selectTab,
} from './selectors.ts';
import { usePage } from './store.ts';
import { availableTabs, type TabId, tabForNewRun, type ViewTab } from './tabs.ts';

type OfferedTab = ViewTab & { readonly id: TabId };

/** Falls back to the run's default tab if the requested tab has no content for this run. */
export function useTabs(phone: boolean): {
  readonly tabs: readonly OfferedTab[];
  readonly open: OfferedTab | undefined;
} {
  const { setup } = usePage(selectScenario);
  const isContinued = usePage(selectContinuedFrom) !== null;
  const untold = usePage(selectMissingData);
  const hasImpliedLogs = usePage(selectHasImpliedLogs);
  const wanted = usePage(selectTab);
  const problem = usePage(selectProblem);
  const hasProblem = usePage(selectHasProblem);
  const run = { ...setup, isContinued, untold, hasImpliedLogs };
  const find = (tabs: readonly OfferedTab[], id: TabId) => tabs.find((one) => one.id === id);
  if (!hasProblem) {
    const tabs = availableTabs(phone, run);
    return { tabs, open: find(tabs, wanted) ?? find(tabs, tabForNewRun('logs', run)) ?? tabs[0] };
  }
  // The findings have a panel of their own, which takes the place of the events.
  const tabs = availableTabs(true, run).filter(({ id }) => id !== 'findings' && (phone || id !== 'inspector'));
  const best = (problem?.index ?? null) === null ? find(tabs, 'history') : find(tabs, 'logs');
  return { tabs, open: find(tabs, wanted) ?? best ?? find(tabs, 'spacetime') };
}
