// For tests: runs Go and the recorder. A test is skipped as soon as it needs a tool that isn't installed. So tests prepare
// their labs with `once`, and not in `beforeAll`. That way, a suite also builds only the labs that its own tests use.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, TestRunner } from 'vitest';
import { addCodePaths, type FailingRun } from '../src/debug/cli/record/probedRun.ts';
import { examineFile } from '../src/debug/importers/examine.fixture.ts';
import type { FindingOrClue, RecordingInfo } from '../src/debug/recording/recording.ts';
import type { SourceLocation } from '../src/debug/recording/sourceLocation.ts';
import { loadTestProgram, type WasmTestProgram } from '../src/debug/wasm/program.ts';
import { RECORDER, TEST_FOLDER } from './globalSetup.ts';

/** Ends the running test as skipped. `npm test` prints the reason, so the reason should say what to install. */
function skip(reason: string): never {
  const test = TestRunner.getCurrentTest();
  if (!test) throw new Error(`Only a test can be skipped. ${reason}`);
  return test.context.skip(reason);
}

export function needsVirtualTime(): void {
  if (process.platform === 'win32') skip('Go has no virtual time on Windows. Run the tests in WSL.');
}

function needsRaceDetector(): void {
  if (process.platform !== 'darwin' && run('go', ['env', 'CGO_ENABLED']).stdout.trim() !== '1')
    skip("Go's race detector needs a C compiler. Install gcc.");
}

/** Returns a function that computes a value at its first successful call, and then caches the value. */
export function once<T>(compute: () => T): () => T {
  let kept: { readonly value: T } | undefined;
  return () => {
    kept ??= { value: compute() };
    return kept.value;
  };
}

/** Makes a folder for one lab. Test files run at the same time, so each name must be unique. */
export function emptyFolder(name: string): string {
  const folder = join(TEST_FOLDER, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return folder;
}

interface Result {
  readonly status: number | null;
  readonly stdout: string;
  /** Standard output, and then standard error. */
  readonly output: string;
}

/** Runs one of Go's tools or the recorder, without a network. */
export function run(
  program: string,
  args: readonly string[],
  cwd = import.meta.dirname,
  variables: NodeJS.ProcessEnv = {},
): Result {
  const env = { ...process.env, GOPROXY: 'off', GOTOOLCHAIN: 'local', ...variables };
  const { error, status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: 'utf8' });
  if (error) throw error;
  return { status, stdout, output: stdout + stderr };
}

/** Runs the recorder in a lab, and checks that it leaves no temporary file. `bug` becomes the variable LAB_BUG. */
export function record(lab: string, options: readonly string[], bug = ''): Result {
  if (options.some((option) => option.startsWith('-fast'))) needsVirtualTime();
  if (options.includes('-race')) needsRaceDetector();
  const temporary = mkdtempSync(join(tmpdir(), 'raft recorder-'));
  try {
    const result = run(RECORDER, options, lab, { LAB_BUG: bug, TMPDIR: temporary, TMP: temporary });
    expect(readdirSync(temporary)).toEqual([]);
    return result;
  } finally {
    rmSync(temporary, { recursive: true });
  }
}

/** Like `record`, and checks that the recorder exits with status 0. */
export function recordPassing(lab: string, options: readonly string[]): void {
  const { status, output } = record(lab, options);
  expect(status, output).toBe(0);
}

export function wasmPath(lab: string): string {
  return join(lab, 'raft-traces', 'raft.wasm');
}

/** Compiles a lab's tests for the page. */
export function compileToWasm(lab: string, options: readonly string[] = []): WasmTestProgram {
  recordPassing(lab, ['-wasm', ...options]);
  return loadTestProgram(new Uint8Array(readFileSync(wasmPath(lab))));
}

export function tracePath(lab: string, test: string): string {
  return join(lab, 'raft-traces', `${test}.ndjson`);
}

/** Reads the most recent trace of a Go test. */
export function readTrace(lab: string, test: string): Buffer {
  return readFileSync(tracePath(lab, test));
}

/** Repeats a run of a trace with probes, and returns the analysis of the trace with its paths. */
export async function analyzeWithPaths(
  lab: string,
  run: FailingRun,
  { options = [], bug = '' }: { options?: readonly string[]; bug?: string } = {},
): Promise<RecordingInfo> {
  const repeat = async (more: readonly string[]) =>
    record(lab, [...options, ...more], bug).status === 0 ? 'done' : 'failed';
  expect(await addCodePaths(run, {}, join(lab, 'raft-traces'), repeat)).toBeNull();
  return analyzeTrace(readFileSync(run.trace));
}

/** Returns the source text of the lines in a path. */
export function pathTexts(lab: string, reason: FindingOrClue | undefined): string[] {
  const textAt = ({ file, line }: SourceLocation) =>
    readFileSync(join(lab, '..', file), 'utf8').split('\n')[line - 1] ?? '';
  return reason?.path?.lines.map(({ location }) => textAt(location)) ?? [];
}

/** Imports and checks a trace with one run, as the page does. */
export function analyzeTrace(trace: Uint8Array | null | undefined): RecordingInfo {
  const [info] = trace ? examineFile(trace) : [];
  if (!info) throw new Error('The test has left no trace.');
  return info;
}
