// An upright phone shows only the cluster, until the user asks for details: the open view, and the buttons that step.
import { selectIsStepMarked, selectIsStepOpen } from './selectors.ts';
import { type PageState, pageStore } from './store.ts';
import type { TabId } from './tabs.ts';

/** These tabs are open unasked. So is a job's, but it has the job's result, and says why a job can't start. */
const FOLDED_TABS: readonly TabId[] = ['logs'];

export const selectHasDetails = ({ tab, wantsDetails, large }: PageState): boolean =>
  wantsDetails || large === 'view' || !FOLDED_TABS.includes(tab);

export function unfold(): void {
  pageStore.setState({ wantsDetails: true, large: null });
}

/** Opens the card of the step that the user or a link's sender has gone to, or else the logs. */
export function showDetails(): void {
  const state = pageStore.getState();
  const isAtSharedStep = state.isStepOpen && state.step === state.shared?.step;
  if (selectIsStepMarked(state) || isAtSharedStep) pageStore.setState({ tab: 'step' });
  unfold();
}

export function hideDetails(): void {
  pageStore.setState((state) => ({
    wantsDetails: false,
    large: null,
    selection: null,
    isStepOpen: selectIsStepOpen(state),
    tab: FOLDED_TABS.includes(state.tab) ? state.tab : 'logs',
  }));
}
