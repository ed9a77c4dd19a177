// What the page does when the user steps, or a run stops at a breakpoint.
import { messageId } from '../../model/network/message.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import { selectArea } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';

/**
 * Marks the step and opens its card, as a debugger does when it stops. A selected message gives way to the card once
 * it's no longer on its way. A phone has room for only one view, so there the card replaces nothing but an empty
 * inspector.
 */
export function revealStep(): void {
  const state = pageStore.getState();
  const { selection, world, tab } = state;
  if (selectArea(state) === 'learn') return;
  const isOver = selection?.kind === 'message' && !world?.bus.some((envelope) => messageId(envelope) === selection.id);
  if (isOver) pageStore.setState({ selection: null });
  pageStore.setState({ isStepOpen: true });
  if (matchesMedia(ONE_PANEL_QUERY) && tab === 'inspector' && (isOver || !selection))
    pageStore.setState({ tab: 'step' });
}
