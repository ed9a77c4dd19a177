// How long somebody waits for a large recording to be read and judged, and how much memory it takes then.

import { type JudgedRecording, judgeRecordingFile } from '../src/debug/findings/judgeRecordingFile.ts';
import { runGeneratorToEnd } from '../src/debug/importers/importer.ts';
import { openRecordingFile } from '../src/debug/importers/openRecording.ts';
import { toNdjson } from '../src/debug/importers/traceSteps.fixture.ts';
import { heapMegabytes } from './heap.ts';
import { type Benchmark, timed } from './row.ts';
import { trace } from './sampleTrace.ts';

/** This number of entries makes a file of 100 MB. */
const ENTRIES = 120_000;
const CHUNK_BYTES = 1 << 20;

const largeFile = (): Uint8Array => new TextEncoder().encode(toNdjson(trace(ENTRIES).lines));

function openFile(bytes: Uint8Array): JudgedRecording {
  if (bytes.length < 100e6 || bytes.length > 105e6) throw new Error(`the file has ${bytes.length} bytes`);
  const opening = openRecordingFile('a file');
  for (let from = 0; from < bytes.length; from += CHUNK_BYTES) opening.push(bytes.subarray(from, from + CHUNK_BYTES));
  return runGeneratorToEnd(judgeRecordingFile(opening));
}

export const time: Benchmark = {
  name: 'opening a recording of 100 MB',
  budget: 40.6,
  aim: 27,
  unit: 's',
  isAlone: true,
  run: () => {
    const bytes = largeFile();
    return timed(() => openFile(bytes)) / 1000;
  },
};

export const memory: Benchmark = {
  name: 'memory of an open recording of 100 MB',
  budget: 520,
  unit: 'MB',
  isAlone: true,
  run: () => {
    const bytes = largeFile();
    const before = heapMegabytes();
    const opened = openFile(bytes);
    const grown = heapMegabytes() - before;
    // Using `opened` here also keeps it from being garbage collected before the measurement.
    if (opened.info.firstWrong) throw new Error('the recording breaks a rule');
    return grown;
  },
};
