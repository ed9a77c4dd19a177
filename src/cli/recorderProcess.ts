// Runs raft-trace.go for `record`. recorder/command/judged.go is the other side.
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { t } from '../translations/translate.ts';
import { packageFile } from './packageFile.ts';
import { UsageError } from './program.ts';

/** One test with one seed. In real time, `seed` counts the rounds. */
export interface RecordedRun {
  readonly test: string;
  readonly seed: number;
  readonly verdict: 'pass' | 'fail' | 'skip';
  readonly message: string;
  readonly said: readonly string[];
  /** The path of its trace, unless the test has used no network. */
  readonly trace?: string;
}

export interface RecorderOptions {
  readonly lab: string;
  /** A folder for everything that the recorder writes. */
  readonly scratch: string;
  readonly options: readonly string[];
  /** Ctrl+C. A test that runs in real time is still handed over then. */
  readonly interrupted: AbortSignal;
  /** How many runs may wait for `take` at once. */
  readonly window: number;
  /** How long to go on once the tests are compiled, in ms. */
  readonly budget: number | null;
  /** The tests are compiled. */
  readonly started: () => void;
  /** Gets the runs in order, and answers whether to go on. */
  readonly take: (run: RecordedRun) => Promise<boolean>;
}

/** In ms. Node would fire a longer one at once. */
const LONGEST_TIMER = 2 ** 31 - 1;

const HAS_GROUPS = process.platform !== 'win32';

/** Each program gets a process group, so that a signal reaches whatever it has started. Resolves to whether it succeeded. */
function start(words: readonly [string, ...string[]], options: SpawnOptions, interrupted: AbortSignal) {
  const child: ChildProcess = spawn(words[0], words.slice(1), { ...options, detached: HAS_GROUPS });
  const interrupt = () => {
    try {
      if (HAS_GROUPS && child.pid) process.kill(-child.pid, 'SIGINT');
      else child.stdin?.end();
    } catch {
      // It has just ended.
    }
  };
  interrupted.addEventListener('abort', interrupt);
  const succeeded = new Promise<boolean>((resolve, reject) => {
    child.on('close', (status) => resolve(status === 0));
    child.on('error', ({ code }: NodeJS.ErrnoException) => {
      const noGo = t`Recording needs Go, and there is no command “go”. Install it from https://go.dev/dl, and open a new terminal.`;
      reject(
        new UsageError(
          words[0] === 'go' && code === 'ENOENT' ? noGo : t`${words[0]} can’t be started (${String(code)}).`,
        ),
      );
    });
  }).finally(() => interrupted.removeEventListener('abort', interrupt));
  return { child, succeeded };
}

/** Resolves when no process is left and all runs are taken. False: the recorder has failed, and has said why. */
export async function runRecorder(how: RecorderOptions): Promise<boolean> {
  const { lab, scratch, options, interrupted, window, budget, started, take } = how;
  const program = join(scratch, HAS_GROUPS ? 'raft-trace' : 'raft-trace.exe');
  // What a program leaves in its temporary folder at Ctrl+C goes with ours.
  const env = { ...process.env, TMPDIR: scratch, TMP: scratch };
  const build = ['go', 'build', '-ldflags=-w', '-o', program, packageFile('recorder/raft-trace.go')] as const;
  const builder = start(build, { cwd: scratch, env: { ...env, GOFLAGS: '' }, stdio: ['ignore', 2, 2] }, interrupted);
  if (!(await builder.succeeded) || interrupted.aborted) return false;
  const words = [program, '-judged', '-o', scratch, ...options] as const;
  const { child, succeeded } = start(words, { cwd: lab, env, stdio: ['pipe', 'pipe', 2] }, interrupted);
  const { stdin, stdout } = child;
  if (!stdin || !stdout) return succeeded;
  // The recorder ends without reading all that it's allowed.
  stdin.on('error', () => {});
  stdin.write('\n'.repeat(window));
  let timer: NodeJS.Timeout | undefined;
  const failures: unknown[] = [];
  const taking = new Set<Promise<unknown>>();
  const answer = (goesOn: boolean) => (goesOn && stdin.writable ? stdin.write('\n') : stdin.end());
  createInterface({ input: stdout }).on('line', (line) => {
    const said = JSON.parse(line) as RecordedRun | { readonly tests: readonly string[] };
    if ('tests' in said) {
      if (budget !== null) timer = setTimeout(() => stdin.end(), Math.min(budget, LONGEST_TIMER));
      return started();
    }
    // A test that we have stopped ourselves hasn't failed.
    if (stdin.writableEnded && !interrupted.aborted) return;
    const taken: Promise<unknown> = take(said)
      .catch((error: unknown) => {
        failures.push(error);
        return false;
      })
      .then(answer)
      .finally(() => taking.delete(taken));
    taking.add(taken);
  });
  const result = await succeeded.finally(() => clearTimeout(timer));
  await Promise.all(taking);
  if (failures.length > 0) throw failures[0];
  return result;
}
