// The processes that this program has started, in a table that all its threads share, so that none is left behind.
import { spawnSync } from 'node:child_process';

/** Process ids from the place `FIRST` on; 0 is a free place. */
export type Children = Int32Array;

/** The places before the ids: 1 once the program is ending, and how many processes are being started. */
const [ENDING, STARTING, FIRST] = [0, 1, 2];
/** In ms, the longest wait for the id of a process that is being started. */
const START_TIME = 5000;

/** Enough for the largest cluster on every core of a large machine. */
const PLACES = 16_384;

/** Call it in the main thread. From now on, all children end with the program, also at Ctrl+C. */
export function watchChildren(): Children {
  const children = new Int32Array(new SharedArrayBuffer(4 * PLACES));
  process.on('exit', () => endChildren(children));
  for (const [name, number] of Object.entries({ SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGTERM: 15 }))
    process.on(name, () => process.exit(128 + number));
  return children;
}

/** Ends all children. None is started afterwards. Call it before the threads are ended, which may be starting one. */
export function endChildren(children: Children): void {
  Atomics.store(children, ENDING, 1);
  for (let starting = Atomics.load(children, STARTING); starting > 0; starting = Atomics.load(children, STARTING))
    if (Atomics.wait(children, STARTING, starting, START_TIME) === 'timed-out') break;
  for (let place = FIRST; place < PLACES; place++) {
    const pid = Atomics.exchange(children, place, 0);
    if (pid !== 0) signal(pid, 'SIGKILL');
  }
}

/** Starts a child by `spawn`, and notes it. Returns it with the function that ends it; null: the program is ending. */
export function startChild<Child extends { readonly pid?: number | undefined }>(
  children: Children,
  spawn: () => Child,
): { readonly child: Child; readonly end: () => void } | null {
  Atomics.add(children, STARTING, 1);
  try {
    if (Atomics.load(children, ENDING) === 1) return null;
    const child = spawn();
    return { child, end: child.pid === undefined ? () => {} : adopt(children, child.pid) };
  } finally {
    Atomics.sub(children, STARTING, 1);
    Atomics.notify(children, STARTING);
  }
}

function adopt(children: Children, pid: number): () => void {
  let place = FIRST;
  while (place < PLACES && Atomics.compareExchange(children, place, 0, pid) !== 0) place++;
  let isEnded = false;
  return () => {
    // Later, the id may be another process's.
    if (isEnded) return;
    isEnded = true;
    signal(pid, 'SIGKILL');
    if (place < PLACES) Atomics.store(children, place, 0);
  };
}

/** Sends a signal to a child and to all that it has started. Windows can only end them. */
export function signal(pid: number, name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
  try {
    if (process.platform !== 'win32') process.kill(-pid, name);
    else if (name === 'SIGKILL') spawnSync('taskkill', ['/pid', `${pid}`, '/t', '/f']);
  } catch {
    // It has ended already.
  }
}
