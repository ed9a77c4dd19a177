// Reads a recording's file, and judges its runs.
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { RecordingInfo } from '../model/recording.ts';
import type { LogFile } from '../recordings/clusterLogs/logFile.ts';
import { open } from '../recordings/import/open.ts';
import { examineEach } from '../recordings/replay/examine.ts';
import { t } from '../translations/translate.ts';
import { UsageError } from './program.ts';

/** Bytes read at once. */
const PIECE = 1 << 20;
/** Large files take a while. */
const LARGE = 20 * PIECE;

/** Says on the terminal how far it is, if somebody is watching. */
function createProgress(size: number): (share: number) => void {
  if (size < LARGE || !process.stderr.isTTY) return () => {};
  let last = '';
  return (share) => {
    const text = share >= 1 ? '' : `${Math.floor(share * 100)} %`;
    if (text !== last) process.stderr.write(`\r${text.padEnd(5)}${share >= 1 ? '\r' : ''}`);
    last = text;
  };
}

/** Throws a UsageError or an UnreadableFile. The log of a cluster has no runs, and is handed to `onLog`. */
export function readRuns(path: string, onLog?: (log: LogFile) => void): RecordingInfo[] {
  const opening = open(basename(path), path);
  const file = openFile(path);
  try {
    const size = statSync(path).size;
    const progress = createProgress(size);
    const buffer = new Uint8Array(PIECE);
    let done = 0;
    for (let count = readSync(file, buffer); count > 0; count = readSync(file, buffer)) {
      // A copy, because the buffer is used again.
      opening.push(buffer.slice(0, count));
      done += count;
      progress((done / size) * 0.5);
    }
    const log = onLog && opening.clusterLog();
    if (log) {
      progress(1);
      onLog(log);
      return [];
    }
    const runs: RecordingInfo[] = [];
    const work = examineEach(opening, {}, ({ info }) => runs.push(info));
    let next = work.next();
    for (; !next.done; next = work.next()) progress(0.5 + next.value * 0.5);
    progress(1);
    return runs;
  } finally {
    closeSync(file);
  }
}

function openFile(path: string): number {
  try {
    if (statSync(path).isFile()) return openSync(path, 'r');
  } catch {
    throw new UsageError(t`${path}: there is no such file, or it can’t be read.`);
  }
  throw new UsageError(t`${path} is neither a file nor a folder.`);
}
