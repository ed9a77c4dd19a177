// Benchmarks the `run` command on virtual time, with the Raft from docs/learn/write-a-raft.md.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultTimeLimitMs } from '../src/debug/maelstrom/runPlan.ts';
import { shrinkProgramRun } from '../src/debug/maelstrom/shrink.ts';
import { runProgramTrial } from '../src/debug/maelstrom/trial.ts';
import {
  firstFailure,
  inProcessLauncher,
  TUTORIAL_BUGS,
  tutorialRaftSource,
} from '../src/debug/maelstrom/tutorial.fixture.ts';
import type { Benchmark } from './row.ts';

const ROOT = join(import.meta.dirname, '..');
const SEEDS = 40;

export const virtualTime: Benchmark = {
  name: 'run, the JavaScript Raft on two cores: cluster seconds per second, judged',
  budget: 12.9,
  aim: 30,
  unit: 'times',
  isGain: true,
  run() {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-bench-'));
    writeFileSync(join(folder.path, 'raft.mjs'), tutorialRaftSource(ROOT));
    const options = ['--seeds', `1..${SEEDS}`, '--jobs', '2', '--', process.execPath, 'raft.mjs'];
    const words = [join(ROOT, 'scripts/run.mjs'), 'src/debug/cli/run.ts', ...options];
    // With this variable, every start of Node spends 0.2 s on certificates.
    const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
    const output = execFileSync(process.execPath, words, { cwd: folder.path, env, encoding: 'utf8', stdio: 'pipe' });
    return (SEEDS * defaultTimeLimitMs(true)) / 1000 / Number(/failed, in ([\d.]+) s/.exec(output)?.[1]);
  },
};

export const shrunkRuns: Benchmark = {
  name: 'run, nine bugs: faults and requests after shrinking, median',
  budget: 15,
  unit: 'lines',
  async run() {
    const sizes: number[] = [];
    for (const bug of Object.values(TUTORIAL_BUGS)) {
      const launch = inProcessLauncher(tutorialRaftSource(ROOT, bug));
      const small = await shrinkProgramRun(await firstFailure(launch), {
        run: (plan) => runProgramTrial(launch, plan),
        jobs: 1,
      });
      sizes.push(small?.trial.commands.length ?? Number.POSITIVE_INFINITY);
    }
    return sizes.sort((a, b) => a - b)[sizes.length >> 1] as number;
  },
};
