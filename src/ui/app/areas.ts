// Changes between the areas of the page. Each area keeps its run, so that a reader who comes back finds it as it was.
import { countStops } from '../../model/director.ts';
import { session } from '../session/pageSession.ts';
import { type AreaId, hasRun } from '../store/areas.ts';
import { keepHome, SLOTS } from '../store/storage.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { openHome } from './openPage.ts';
import { leaveRecording, returnToRecording } from './openRecording.ts';

/** The area that the current run belongs to. The tests have no run of their own. */
export const areaOfRun = ({ scenario, recording, isPreview }: PageState): AreaId =>
  recording ? 'debug' : isPreview || countStops(scenario.script) > 0 ? 'learn' : 'play';

export async function openArea(area: AreaId): Promise<void> {
  const state = pageStore.getState();
  if (state.area === area && state.fault === null) return;
  session.pause();
  keepHome(area);
  pageStore.setState({ area, selection: null, notices: [], fault: null });
  const current = areaOfRun(state);
  if ((area === current && state.world !== null) || !hasRun(area)) return;
  const { showKept } = await import('./visits.ts');
  await leaveRun(state);
  if (area === 'debug') return returnToRecording();
  if (!(await showKept(SLOTS.left(area)))) await openHome(area);
}

/** Keeps a run for its area, because another one is about to take its place. */
export async function leaveRun(state: PageState): Promise<void> {
  const { keepVisit } = await import('./visits.ts');
  const area = areaOfRun(state);
  if (area === 'debug') leaveRecording(state);
  else if (state.world !== null) keepVisit(SLOTS.left(area), { ...state, area, fault: null });
}
