// The page's recordings.

import { keepLogs } from '../../ui/app/history/keptLogs.ts';
import { session } from '../../ui/app/pageSession.ts';
import { selectLogsReport } from '../../ui/store/selectors.ts';
import { pageStore } from '../../ui/store/store.ts';
import { createRecordingLoader, type OpenRecordingOptions } from './recordingLoader.ts';

export const recordings = createRecordingLoader(session);

export async function openRecording(file: File, options: OpenRecordingOptions = {}): Promise<void> {
  const before = selectLogsReport(pageStore.getState());
  await recordings.show(file, options);
  const report = selectLogsReport(pageStore.getState());
  if (report && report !== before) await keepLogs(report, [file, ...(options.others ?? [])]);
}
