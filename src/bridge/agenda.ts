// The time of a run, and what is due when. On virtual time the clock jumps to the next thing. In real time the agenda waits for it.
import type { Tick } from '../model/ids.ts';

/** Something that goes on for a while. It yields how many ms to wait. */
export type Activity = Generator<Tick, void>;

export interface Agenda {
  /** In ms since `run` was called. It has a fraction in real time. */
  readonly now: () => number;
  readonly at: (time: number, act: () => void) => void;
  /** Begins an activity. Within one ms, activities come before all else, as the script does in our own runs. */
  readonly begin: (activity: Activity) => void;
  /** Does what is due until `stop`. `busy` returns a promise as long as a server is at work on virtual time. */
  readonly run: (busy: () => Promise<void> | null) => Promise<void>;
  readonly stop: () => void;
  /** In ms, how long after their time things were done on average. It grows on a machine that is too busy. */
  readonly lateness: () => number;
}

interface Due {
  readonly time: number;
  readonly isFirst: boolean;
  readonly act: () => void;
}

export function createAgenda(isVirtual: boolean): Agenda {
  /** The next is the last. */
  const queue: Due[] = [];
  let clock = 0;
  let began: number | null = null;
  let isStopped = false;
  let wake = () => {};
  const late = { ms: 0, count: 0 };
  const now = () => (isVirtual || began === null ? clock : performance.now() - began);

  function add(due: Due): void {
    const isEarlier = (other: Due) =>
      other.time < due.time || (other.time === due.time && (other.isFirst || !due.isFirst));
    let place = queue.length;
    while (place > 0 && isEarlier(queue[place - 1] as Due)) place--;
    queue.splice(place, 0, due);
    wake();
  }

  function resume(activity: Activity, time: number): void {
    const act = () => {
      const { done, value } = activity.next();
      if (!done) resume(activity, now() + value);
    };
    add({ time, isFirst: true, act });
  }

  const sleep = (ms: number) =>
    new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });

  return {
    now,
    at: (time, act) => add({ time, isFirst: false, act }),
    begin: (activity) => resume(activity, now()),
    async run(busy) {
      began = performance.now();
      for (let next = queue.at(-1); next && !isStopped; next = queue.at(-1)) {
        if (!isVirtual && next.time > now()) {
          await sleep(next.time - now());
          continue;
        }
        queue.pop();
        clock = next.time;
        late.ms += now() - next.time;
        late.count++;
        next.act();
        for (let work = busy(); work; work = busy()) await work;
      }
    },
    lateness: () => Math.round(late.ms / Math.max(1, late.count)),
    stop() {
      isStopped = true;
      wake();
    },
  };
}
