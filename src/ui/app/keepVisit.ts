// Keeps what is shown in the tab's storage.
import { encodeLink } from '../../links/link.ts';
import type { Slot } from '../store/storage.ts';
import type { PageState } from '../store/store.ts';
import { recordedStep } from './openRecording.ts';
import { linkOf } from './permalink.ts';
import { type Visit, writeVisit } from './savedVisit.ts';

/** What is shown, so that the tab can keep it under a key; null: nothing. */
function visitOf(state: PageState): Visit | null {
  if (state.world === null || state.fault !== null) return null;
  const { area, testTab, recording, branches, branch, headStep, headTick, undone } = state;
  return {
    area,
    testTab,
    isPreview: state.isPreview && area === 'learn',
    link: recording ? null : encodeLink(linkOf(state)),
    recordedStep: recording && recordedStep(state),
    futures: branches.length > 1 && !recording ? { branches, branch, headStep, headTick, undone } : null,
  };
}

export const keepVisit = (slot: Slot, state: PageState): void => writeVisit(slot, visitOf(state));
