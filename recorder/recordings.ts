// Regenerates the traces that the importer's tests read: `node scripts/run.mjs recorder/recordings.ts [NAME]`, with Go 1.22 or newer.
// The seeds are chosen to trigger each bug. The Go test passes with the first two bugs, and fails with the third.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Bug, type Edition, makeLab } from './lab.ts';

interface Recording {
  readonly name: string;
  readonly edition: Edition;
  readonly bug?: Bug;
  readonly test: string;
  readonly seed: number;
}

const RECORDINGS: readonly Recording[] = [
  { name: 'ok-agreement', edition: 2021, test: 'TestAgreementB', seed: 1 },
  { name: 'ok-restart', edition: 2021, test: 'TestRestartC', seed: 1 },
  { name: 'ok-unreliable', edition: 2021, test: 'TestUnreliableC', seed: 1 },
  { name: 'ok-snapshot', edition: 2025, test: 'TestSnapshotD', seed: 1 },
  { name: 'bug-vote-not-saved', edition: 2021, bug: 'vote-not-saved', test: 'TestRestartC', seed: 3 },
  { name: 'bug-old-term-committed', edition: 2021, bug: 'old-term-committed', test: 'TestUnreliableC', seed: 1 },
  { name: 'bug-append-cuts-log', edition: 2021, bug: 'append-cuts-log', test: 'TestUnreliableC', seed: 24 },
];

const root = join(import.meta.dirname, '..');
const recorder = join(root, 'recorder', 'raft-trace.go');

function record({ name, edition, bug, test, seed }: Recording): void {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-recording-'));
  const lab = makeLab(join(folder.path, 'lab'), edition, bug);
  const out = join(folder.path, 'traces');
  const options = ['-fast', '1', '-seed', `${seed}`, `-run=${test}`, '-o', out];
  try {
    execFileSync('go', ['run', recorder, ...options], { cwd: lab, stdio: 'inherit' });
  } catch (error) {
    if (!bug) throw error; // A run with a bug may fail.
  }
  const trace = readFileSync(join(out, `${test}.ndjson`));
  writeFileSync(
    join(root, 'src', 'debug', 'importers', 'testdata', `${name}.ndjson.gz`),
    gzipSync(trace, { level: 9 }),
  );
}

const names = process.argv.slice(2);
for (const recording of RECORDINGS) if (names.length === 0 || names.includes(recording.name)) record(recording);
