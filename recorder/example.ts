// Regenerates the page's example, a recording with its paths and its source: `node scripts/run.mjs recorder/example.ts`. It needs Go.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { makeLab } from './lab.ts';

const root = join(import.meta.dirname, '..');
const example = join(root, 'recorder', 'testdata', 'example');
using scratch = mkdtempDisposableSync(join(tmpdir(), 'raft-example-'));
const lab = makeLab(scratch.path, 2021, 'append-cuts-log');
const record = ['scripts/run.mjs', 'src/debug/cli/record.ts', lab, '--run', 'TestUnreliableC', '--json', '--no-open'];
const { stdout, stderr } = spawnSync(process.execPath, record, { cwd: root, encoding: 'utf8' });
const failed = stdout.split('\n').find((line) => line.includes('"outcome":"fail"'));
if (!failed) throw new Error(`The bug didn't show:\n${stderr}`);
const trace = readFileSync(resolve(root, JSON.parse(failed).file));
mkdirSync(example, { recursive: true });
writeFileSync(join(example, 'trace.ndjson.gz'), gzipSync(trace, { level: 9 }));
cpSync(join(lab, 'raft.go'), join(example, 'raft.go'));
