// Changes between the areas of the page. Each area keeps its run, so that a reader who comes back finds it as it was.
import { session } from '../session/pageSession.ts';
import { type AreaId, hasRun } from '../store/areas.ts';
import { keepHome, SLOTS } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { areaOfRun, leaveRun } from './leaveRun.ts';
import { openHome } from './openHome.ts';
import { returnToRecording } from './openRecording.ts';

export async function openArea(area: AreaId): Promise<void> {
  const state = pageStore.getState();
  if (state.area === area && state.fault === null) return;
  session.pause();
  keepHome(area);
  pageStore.setState({ area, selection: null, notices: [], fault: null });
  const current = areaOfRun(state);
  if ((area === current && state.world !== null) || !hasRun(area)) return;
  const { showKept } = await import('./showKept.ts');
  await leaveRun(state);
  if (area === 'debug') return returnToRecording();
  if (!(await showKept(SLOTS.left(area)))) await openHome(area);
}
