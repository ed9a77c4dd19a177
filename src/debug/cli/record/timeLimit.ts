// The time limit of `record --for`.

export interface TimeLimit {
  readonly reached: Promise<void>;
  readonly isReached: () => boolean;
  /** The time that is left, at least 1 ms. */
  readonly leftMs: () => number;
  /** Resolves with the result of `work`, or with undefined if the limit comes first. Only one call may wait at a time. */
  readonly within: <T>(work: Promise<T>) => Promise<T | undefined>;
  readonly clear: () => void;
}

/** Node fires a timer with a longer delay immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

export function startTimeLimit(ms: number): TimeLimit {
  const end = performance.now() + ms;
  let isReached = false;
  let giveUp: (result: undefined) => void = () => {};
  const { promise: fired, resolve: fire } = Promise.withResolvers<void>();
  const timer = setTimeout(fire, Math.min(ms, MAX_TIMER_MS));
  const reached = fired.then(() => {
    isReached = true;
    giveUp(undefined);
  });
  return {
    reached,
    isReached: () => isReached,
    leftMs: () => Math.max(1, Math.round(end - performance.now())),
    // Promise.race with `reached` would keep every result in memory until the limit.
    within: (work) =>
      isReached
        ? Promise.race([work, undefined])
        : new Promise((resolve, reject) => {
            giveUp = resolve;
            work.then(resolve, reject);
          }),
    clear: () => clearTimeout(timer),
  };
}
