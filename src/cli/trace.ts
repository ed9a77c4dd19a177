// `npm run -s trace`: says what is wrong in a recording of somebody's Raft.

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { printable, printableJson } from '../files/printable.ts';
import type { RecordingInfo } from '../model/recording.ts';
import { UnreadableFile } from '../recordings/import/importer.ts';
import { open } from '../recordings/import/open.ts';
import { examineEach } from '../recordings/replay/examine.ts';
import { internalErrorText, problemText } from '../wording/recordingFile.ts';
import { runProgram, UsageError } from './program.ts';
import { createFolderReport, recordingsIn } from './traceFolder.ts';
import { runJson } from './traceJson.ts';
import { EXIT_STATUS, runLines } from './traceReport.ts';

const USAGE = `npm run -s trace -- FILE|FOLDER... [--json]

FILE    a recording: a trace of the recorder (docs/trace.md), a state trace of etcd's Raft, the page that the labs' tester
        writes when a test fails, or RAFT-VIZ events. It may be compressed with gzip, and may have several runs.
FOLDER  all recordings in it (*.ndjson, *.jsonl, also with .gz). Each problem is told once, and a summary counts them.
--json  print one line of JSON per run

Exit status: 0 if nothing is wrong, 1 if a rule of Raft was broken or the test failed, 2 if a file can't be read or is incomplete,
or if no rule could be checked.`;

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

function readRuns(path: string): RecordingInfo[] {
  const opening = open(basename(path));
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
    throw new UsageError(`${path}: there is no such file, or it can’t be read.`);
  }
  throw new UsageError(`${path} is neither a file nor a folder.`);
}

/** Prints what is found in a file, and returns its exit status; null: it can't be read. */
function check(path: string, json: boolean, linesOf = runLines): number | null {
  try {
    const runs = readRuns(path);
    const lines = runs.flatMap((info) =>
      json
        ? printableJson({ file: path, ok: info.outcome === 'ok', ...runJson(info) })
        : linesOf(path, info, runs.length).map(printable),
    );
    process.stdout.write(`${lines.join('\n')}\n`);
    // A broken rule counts, even if another run of the file can't be checked.
    const statuses = runs.map(({ outcome }) => EXIT_STATUS[outcome]);
    return statuses.includes(1) ? 1 : Math.max(...statuses);
  } catch (error) {
    process.stderr.write(`${printable(errorText(path, error))}\n`);
    return null;
  }
}

function checkFolder(folder: string, json: boolean): number {
  const paths = recordingsIn(folder);
  if (paths.length === 0) {
    process.stderr.write(`${printable(folder)} has no recordings: no file in it ends in .ndjson or .jsonl.\n`);
    return 2;
  }
  const { linesOf, summary } = createFolderReport();
  const statuses = paths.map((path) => check(path, json, linesOf));
  const unreadable = statuses.filter((status) => status === null).length;
  if (!json && paths.length > 1) process.stdout.write(`${summary(unreadable).map(printable).join('\n')}\n`);
  return statuses.reduce<number>((worst, status) => Math.max(worst, status ?? 2), 0);
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

function errorText(path: string, error: unknown): string {
  if (error instanceof UnreadableFile) return problemText(basename(path), error.problem);
  return error instanceof UsageError ? error.message : internalErrorText(path, String(error));
}

function main(words: readonly string[]): number {
  const { files, json } = readWords(words);
  return Math.max(...files.map((path) => (isFolder(path) ? checkFolder(path, json) : (check(path, json) ?? 2))));
}

function readWords(words: readonly string[]): { readonly files: readonly string[]; readonly json: boolean } {
  try {
    const { values, positionals } = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: { json: { type: 'boolean', default: false } },
    });
    if (positionals.length > 0) return { files: positionals, json: values.json };
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\n\n${USAGE}`);
  }
  throw new UsageError(`Which recording do you want to check?\n\n${USAGE}`);
}

await runProgram(USAGE, main);
