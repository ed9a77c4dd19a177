// The processes that this program has started, in a table that all its threads share, so that none is left behind.
import { spawnSync } from 'node:child_process';

/** Process ids; 0 is a free place. The first place is 1 once the program is ending. */
export type Children = Int32Array;

/** Enough for the largest cluster on every core of a large machine. */
const PLACES = 16_384;

/** Call it in the main thread. From now on, all children end with the program, also at Ctrl+C. */
export function watchChildren(): Children {
  const children = new Int32Array(new SharedArrayBuffer(4 * PLACES));
  process.on('exit', () => endChildren(children));
  for (const [name, number] of Object.entries({ SIGHUP: 1, SIGINT: 2, SIGTERM: 15 }))
    process.on(name, () => process.exit(128 + number));
  return children;
}

/** Ends all children, and each one that is started later. */
export function endChildren(children: Children): void {
  Atomics.store(children, 0, 1);
  for (let place = 1; place < PLACES; place++) {
    const pid = Atomics.exchange(children, place, 0);
    if (pid !== 0) signal(pid, 'SIGKILL');
  }
}

/** Notes a new child. Returns the function that ends it. */
export function adopt(children: Children, pid: number): () => void {
  let place = 1;
  while (place < PLACES && Atomics.compareExchange(children, place, 0, pid) !== 0) place++;
  let isEnded = false;
  const end = () => {
    // Later, the id may be another process's.
    if (isEnded) return;
    isEnded = true;
    signal(pid, 'SIGKILL');
    if (place < PLACES) Atomics.store(children, place, 0);
  };
  if (Atomics.load(children, 0) === 1) end();
  return end;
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
