// `npm run -s trace`: says what is wrong in a recording of somebody's Raft.

import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { printable, printableJson } from '../files/printable.ts';
import type { LogFile } from '../recordings/clusterLogs/logFile.ts';
import { UnreadableFile } from '../recordings/import/importer.ts';
import { t } from '../translations/translate.ts';
import { internalErrorText, problemText } from '../wording/recordingFile.ts';
import { runTranslated } from './language.ts';
import { UsageError } from './program.ts';
import { readRuns } from './readRuns.ts';
import { reportClusters } from './traceClusters.ts';
import { createFolderReport, recordingsIn } from './traceFolder.ts';
import { runJson } from './traceJson.ts';
import { EXIT_STATUS, runLines } from './traceReport.ts';

const usage = (): string => t`npm run -s trace -- FILE|FOLDER... [--json] [--lang LANGUAGE]

FILE    a recording: a trace of the recorder (docs/trace.md), a state trace of etcd's Raft, the page that the labs' tester
        writes when a test fails, or RAFT-VIZ events. It may be compressed with gzip, and may have several runs.
        Or the ordinary logs of etcd, Consul, Vault, Nomad or rqlite, which are read together (docs/cluster-logs.md).
FOLDER  all recordings in it (*.ndjson, *.jsonl, also with .gz). Each problem is told once, and a summary counts them.
--json  print one line of JSON per run
--lang  en or zh (default: the locale's)

Exit status: 0 if nothing is wrong, 1 if a rule of Raft was broken or the test failed, 2 if a file can't be read or is incomplete,
or if no rule could be checked.`;

/** The logs of clusters among the files, by their paths. They are read together, after all recordings. */
const logs = new Map<string, LogFile>();

/** Prints what is found in a file, and returns its exit status; null: it can't be read. */
function check(path: string, json: boolean, linesOf = runLines): number | null {
  try {
    const runs = readRuns(path, (log) => logs.set(path, log));
    if (runs.length === 0) return 0;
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
    process.stderr.write(`${t`${printable(folder)} has no recordings: no file in it ends in .ndjson or .jsonl.`}\n`);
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
  const statuses = files.map((path) => (isFolder(path) ? checkFolder(path, json) : (check(path, json) ?? 2)));
  return Math.max(...statuses, logs.size > 0 ? reportClusters([...logs.values()], json) : 0);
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
    throw new UsageError(`${(error as Error).message}\n\n${usage()}`);
  }
  throw new UsageError(`${t`Which recording do you want to check?`}\n\n${usage()}`);
}

await runTranslated(usage, main);
