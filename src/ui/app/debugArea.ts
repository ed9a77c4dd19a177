// Enters the Debug area.
import type { StepIndex } from '../../model/base/ids.ts';
import { screenOfArea } from '../store/screen.ts';
import { selectLogsReport } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { session } from './pageSession.ts';

/** Shows the Debug area's start screen for opening files (true), or the open recording (false). */
export function showDebugStart(isStart: boolean): void {
  const lastDebugScreen = { kind: isStart ? 'debugStart' : 'recording' } as const;
  pageStore.setState((state) => ({ lastDebugScreen, screen: screenOfArea({ ...state, lastDebugScreen }, 'debug') }));
}

/** Shows the open logs, or the last opened recording at `step`, or else where the user left it. */
export async function returnToRecording(step: StepIndex | null = null): Promise<void> {
  showArea('debug');
  if (!selectLogsReport(pageStore.getState())) return session.recordings()?.reopen(step);
  session.pause();
  pageStore.setState({ selection: null, notices: [] });
}
