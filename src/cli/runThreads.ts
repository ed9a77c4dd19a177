// The threads that run and judge somebody's program for `run`, one run each at a time.
import { workerData } from 'node:worker_threads';
import type { Children } from '../bridge/children.ts';
import type { Plan } from '../bridge/plan.ts';
import { launcher, type ProgramCommand } from '../bridge/program.ts';
import { type Progress, runTrial, type Trial } from '../bridge/trial.ts';
import { printable } from '../files/printable.ts';
import { createPool, type Pool, tell, work } from './threads.ts';

export interface RunSettings {
  readonly command: ProgramCommand;
  readonly children: Children;
  readonly logsStderr: boolean;
}

export const createRunners = (
  count: number,
  settings: RunSettings,
  onProgress: (now: Progress) => void,
): Pool<Plan, Trial> => createPool(count, settings, onProgress);

/** What such a thread does. */
export function workAsRunner(): void {
  const { command, children, logsStderr } = workerData as RunSettings;
  const unfinished = new Map<string, string>();
  const launch = launcher(command, children, (node, text) => {
    if (!logsStderr) return;
    const lines = ((unfinished.get(node) ?? '') + text).split(/\r?\n/);
    unfinished.set(node, lines.pop()?.slice(-1000) ?? '');
    process.stderr.write(lines.map((line) => `${node}: ${printable(line)}\n`).join(''));
  });
  work((plan: Plan) => runTrial(launch, plan, tell));
}
