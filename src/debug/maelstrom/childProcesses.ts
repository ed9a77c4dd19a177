// Tracks child processes in a table that all threads share, so that every child is killed on exit.
import { spawnSync } from 'node:child_process';
import { convertProcessSignalToExitCode } from 'node:util';

/** Holds process ids from index `FIRST_PID` on. 0 marks a free slot. */
export type ChildProcessTable = Int32Array;

/** Indexes in the table: a flag that is 1 during exit, the number of children being started, the first pid. */
const [EXITING, STARTING, FIRST_PID] = [0, 1, 2];
/** The longest wait for the pid of a child that is being started. */
const START_TIMEOUT_MS = 5000;

/** Enough slots to run the largest cluster on every core of a large machine. */
const SLOT_COUNT = 16_384;

/** The signals that end the program. Windows lacks SIGQUIT, and never calls its listener. */
const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const;

/** Creates the table, and kills all children on exit or Ctrl+C. Must be called in the main thread. */
export function watchChildren(): ChildProcessTable {
  const children = new Int32Array(new SharedArrayBuffer(4 * SLOT_COUNT));
  process.on('exit', () => killChildren(children));
  for (const signal of SIGNALS) process.on(signal, () => process.exit(convertProcessSignalToExitCode(signal)));
  return children;
}

/** Kills all children and blocks new ones. Call this before ending the threads, which may be starting a child. */
export function killChildren(children: ChildProcessTable): void {
  Atomics.store(children, EXITING, 1);
  for (let starting = Atomics.load(children, STARTING); starting > 0; starting = Atomics.load(children, STARTING))
    if (Atomics.wait(children, STARTING, starting, START_TIMEOUT_MS) === 'timed-out') break;
  for (let slot = FIRST_PID; slot < SLOT_COUNT; slot++) {
    const pid = Atomics.exchange(children, slot, 0);
    if (pid !== 0) signalProcessGroup(pid, 'SIGKILL');
  }
}

/** Spawns and registers a child. Returns the child and a function that kills it, or null during exit. */
export function startChild<Child extends { readonly pid?: number | undefined }>(
  children: ChildProcessTable,
  spawn: () => Child,
): { readonly child: Child; readonly end: () => void } | null {
  Atomics.add(children, STARTING, 1);
  try {
    if (Atomics.load(children, EXITING) === 1) return null;
    const child = spawn();
    return { child, end: child.pid === undefined ? () => {} : register(children, child.pid) };
  } finally {
    Atomics.sub(children, STARTING, 1);
    Atomics.notify(children, STARTING);
  }
}

function register(children: ChildProcessTable, pid: number): () => void {
  let slot = FIRST_PID;
  while (slot < SLOT_COUNT && Atomics.compareExchange(children, slot, 0, pid) !== 0) slot++;
  let isEnded = false;
  return () => {
    // Kill only once: the system may later give the pid to another process.
    if (isEnded) return;
    isEnded = true;
    signalProcessGroup(pid, 'SIGKILL');
    if (slot < SLOT_COUNT) Atomics.store(children, slot, 0);
  };
}

/** Sends a signal to a child and its descendants. Windows supports only SIGKILL. */
export function signalProcessGroup(pid: number, name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
  try {
    if (process.platform !== 'win32') process.kill(-pid, name);
    else if (name === 'SIGKILL') spawnSync('taskkill', ['/pid', `${pid}`, '/t', '/f']);
  } catch {
    // The process has already exited.
  }
}
