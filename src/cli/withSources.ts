// Lets the page show the lines of code that a recording's findings point to.
import type { RecordingInfo } from '../model/recording.ts';
import { sourceNear, sourcesOfFindings } from './labSource.ts';
import type { ShownRecording } from './pageServer.ts';
import { readRuns } from './readRuns.ts';

/** What is wrong with a recording, the page says. */
function runsOf(recording: string): RecordingInfo[] {
  try {
    return readRuns(recording);
  } catch {
    return [];
  }
}

/** The recording is judged only if the page asks for the files, and they are read as they are then. */
export function withSources(recording: string, find = sourceNear(recording)): ShownRecording {
  let runs: RecordingInfo[] | undefined;
  return {
    recording,
    sources() {
      runs ??= runsOf(recording);
      return sourcesOfFindings(runs, find);
    },
  };
}
