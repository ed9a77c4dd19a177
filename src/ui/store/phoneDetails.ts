// An upright phone shows only the cluster, until the user asks for details: the open view, and the buttons that step.
import { type PageState, pageStore } from './store.ts';
import type { TabId } from './tabs.ts';

/** These tabs are open unasked. So is a job's, but it has the job's result, and says why a job can't start. */
const FOLDED_TABS: readonly TabId[] = ['logs'];

export const selectHasDetails = ({ tab, wantsDetails, large }: PageState): boolean =>
  wantsDetails || large === 'view' || !FOLDED_TABS.includes(tab);

export function showDetails(): void {
  pageStore.setState({ wantsDetails: true, large: null });
}

export function hideDetails(): void {
  pageStore.setState(({ tab }) => ({
    wantsDetails: false,
    large: null,
    selection: null,
    tab: FOLDED_TABS.includes(tab) ? tab : 'logs',
  }));
}
