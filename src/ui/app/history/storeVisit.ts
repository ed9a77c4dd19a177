// Saves the current run and view in the browser tab's sessionStorage.

import { encodeLink } from '../../../links/link.ts';
import { encodeSheetLink } from '../../../links/sheetLink.ts';
import { isReload } from '../../firstVisit/reader.ts';
import { OPENING_FAILURE } from '../../session/loadFailure.ts';
import type { StorageKey } from '../../store/saved/storage.ts';
import {
  selectAnsweredQuestion,
  selectArea,
  selectLogsReport,
  selectOpenSheet,
  selectRecordingStep,
} from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';
import { currentLink } from '../permalink.ts';
import { keptLogs } from './keptLogs.ts';
import { packTexts } from './savedTexts.ts';
import { type Visit, writeVisit } from './savedVisit.ts';

/** Returns the part of the page state to save, or null if nothing is shown. */
function visitOf(state: PageState): Visit | null {
  if (state.fault !== null) return null;
  const area = selectArea(state);
  const { testTab, recording, branches, branch, headStep, headTick, undone } = state;
  const sheet = selectOpenSheet(state);
  if (sheet)
    return { area, testTab, isPreview: false, link: encodeSheetLink(sheet), recordedStep: null, futures: null };
  const report = selectLogsReport(state);
  if (area === 'debug' && report)
    return {
      area,
      testTab,
      isPreview: false,
      link: null,
      logs: keptLogs(report),
      recordedStep: null,
      futures: null,
    };
  if (state.world === null) return null;
  const hasMoreThanLink = branches.length > 1 || headStep > state.step;
  return {
    area,
    testTab,
    isPreview: state.isPreview && area === 'learn',
    link: recording ? null : encodeLink(currentLink(state)),
    shared: state.shared ?? undefined,
    texts: packTexts(state),
    question: selectAnsweredQuestion(state),
    recordedStep: recording && selectRecordingStep(state),
    futures: hasMoreThanLink && !recording ? { branches, branch, headStep, headTick, undone } : null,
  };
}

export function storeVisit(slot: StorageKey, state: PageState): void {
  // A visit that a failed download has kept from opening stays for the next reload.
  if (state.fault !== OPENING_FAILURE || !isReload()) writeVisit(slot, visitOf(state));
}
