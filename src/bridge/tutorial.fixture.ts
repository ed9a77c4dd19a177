// The Raft that docs/write-a-raft.md leads to, with bugs on request, as a file or as a program inside the test.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFAULT_SETUP } from '../model/setup.ts';
import { DEFAULT_FAULTS, type Plan, type RandomRun, randomPlan } from './plan.ts';
import type { Launch } from './program.ts';
import type { Failure } from './shrink.ts';
import { runTrial } from './trial.ts';

/** What each bug replaces, and the finding that names it. */
export const BUGS = {
  'votes-twice': ['&& isFree &&', '&&', 'voted-twice'],
  'no-log-check': [' && isUpToDate;', ';', 'vote-for-older-log'],
  'longest-log': ['&& isUpToDate;', '&& index >= log.length;', 'vote-for-older-log'],
  'no-prev-term': ['termAt(prev) === prevTerm', 'prev <= log.length', 'taken-despite-conflict'],
  'obeys-old-leader': ['isCurrent = term === currentTerm', 'isCurrent = true', 'taken-from-old-leader'],
  'always-cuts': ['    const fresh = ', '    log = log.slice(0, prev);\n    const fresh = ', 'confirmed-entry-cut'],
  'commits-old-term': ['termAt(index) === currentTerm && isMajority', 'isMajority', 'old-term-committed'],
  'commits-at-once': ['&& isMajority(copies)', '', 'committed-without-majority'],
  'reads-locally': [
    '  const entry = { term',
    "  if (request.body.type === 'read') return reply(request, apply(request.body));\n  const entry = { term",
    'answers-contradict',
  ],
} as const satisfies Record<string, readonly [old: string, faulty: string, finding: string]>;

export type Edit = readonly [old: string, changed: string, ...unknown[]];

export const REPORTS_STATE: Edit = [
  '  const wake = onTime();\n',
  `  const wake = onTime();
  outbox.push({ src: me, dest: 'c0', body: { type: 'state', role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex } });\n`,
];

/** `root`: the repository's. */
export function tutorialRaft(root: string, ...edits: readonly Edit[]): string {
  const read = (path: string) => readFileSync(join(root, path), 'utf8');
  const steps = [...read('docs/write-a-raft.md').matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code);
  const whole = read('starters/raft.mjs').replace(/(?<=\/\/ ---- Your Raft\n).*?(?=\/\/ ---- )/s, () =>
    steps.join('\n'),
  );
  return edits.reduce((text, [old, changed]) => {
    if (text.split(old).length !== 2) throw new Error(`The tutorial's Raft doesn't have exactly one ${old}`);
    return text.replace(old, () => changed);
  }, whole);
}

/** Runs such a text without processes, on virtual time only. That is several times faster. */
export function inProcess(source: string): Launch {
  const program = new Function('process', 'createInterface', source.replace(/^import .*$/m, ''));
  return (_node, _isVirtual, listener) => {
    let take = (_line: string) => {};
    const input = {
      on(event: string, handler: typeof take) {
        if (event === 'line') take = handler;
        return input;
      },
    };
    const write = (text: string) => text.split('\n').forEach(listener.line);
    program({ env: { RAFT_CLOCK: 'virtual' }, stdout: { write } }, () => input);
    function hand(line: string): void {
      try {
        take(line);
      } catch {
        listener.failed({ code: 'ended', status: 1, signal: null, error: null });
      }
    }
    return { write: (line) => queueMicrotask(() => hand(line)), freeze() {}, kill() {}, stderr: () => [] };
  };
}

/** As `run` makes it without options. */
export function usualPlan(seed: number, changes: Partial<RandomRun> & { servers?: number } = {}): Plan {
  const { servers = 3 } = changes;
  const setup = { ...DEFAULT_SETUP, seed, servers, clerks: 2 * servers, latency: [1, 10] as const };
  const usual = {
    isVirtual: true,
    isExponential: false,
    faults: DEFAULT_FAULTS,
    rate: 10,
    limit: null,
    interval: null,
  };
  return randomPlan({ setup, ...usual, ...changes });
}

/** The first of 20 seeds that doesn't pass. */
export async function firstFailure(launch: Launch, planFor: (seed: number) => Plan = usualPlan): Promise<Failure> {
  for (let seed = 1; seed <= 20; seed++) {
    const plan = planFor(seed);
    const trial = await runTrial(launch, plan);
    if (trial.info.outcome !== 'ok') return { plan, trial };
  }
  throw new Error('20 seeds pass');
}
