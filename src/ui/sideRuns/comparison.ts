// Plays a scenario twice on one clock: with and without its bugs and user rules, or with and without a message. It can also show any runs.
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Tick } from '../../model/base/ids.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { withoutBugs } from '../../scenario/withoutBugs.ts';
import type { RunDifference } from '../../wire/protocol.ts';
import { backgroundEngine } from '../app/pageSession.ts';
import { createPlayer } from '../session/player.ts';
import { createSideRun, type SideRun } from './sideRun.ts';

/** The shortest playback after the first difference: in virtual ms, and in message latencies. */
const MIN_TAIL_MS = 300;
const MIN_TAIL_HOPS = 4;

export interface ComparisonState {
  /** `searching`: looking for the first difference. `none`: the runs don't differ. `alone`: the runs are shown, but not compared. */
  readonly state: 'searching' | 'found' | 'none' | 'alone' | 'failed';
  /** The runs to show: none, one or two. */
  readonly runs: readonly SideRun[];
  readonly difference: RunDifference | null;
  /** The error message if the comparison failed. */
  readonly problem: string;
  /** The virtual time at which playback ends. */
  readonly end: Tick;
  readonly isPlaying: boolean;
}

export interface RunComparison {
  readonly store: StoreApi<ComparisonState>;
  /** Shows both runs at their first difference before time `until`. Playback lasts at least until `end`. */
  compare(scenario: Scenario, until: Tick, end: Tick): Promise<void>;
  /** Like `compare`, for two runs whose first difference is known. */
  showBoth(scenario: Scenario, other: Scenario, difference: RunDifference, end: Tick): Promise<void>;
  /** Shows runs from their start, without looking for a difference. */
  showRuns(scenarios: readonly Scenario[], end: Tick): Promise<void>;
  /** Clears the comparison, and ignores a search that is still running. */
  clear(): void;
  seekTick(tick: Tick): Promise<unknown>;
  /** Shows both runs just after the difference. */
  showDifference(difference: RunDifference): Promise<unknown>;
  /** Plays or pauses. At the end, playback restarts from the beginning. */
  togglePlay(): Promise<void>;
}

const NOTHING: ComparisonState = {
  state: 'searching',
  runs: [],
  difference: null,
  problem: '',
  end: 0,
  isPlaying: false,
};

/** `speed` returns the playback speed in virtual ms per real ms. */
export function createComparison(speed: () => number): RunComparison {
  const store = createStore<ComparisonState>()(() => NOTHING);
  /** The engines are created on first use, and reused. */
  const engines: SideRun[] = [];
  let runs: readonly SideRun[] = [];
  /** The id of the newest request. Results of older requests are ignored. */
  let latest = 0;

  function pause(): void {
    player.stop();
    if (store.getState().isPlaying) store.setState({ isPlaying: false });
  }

  function clear(): void {
    latest++;
    pause();
    store.setState(NOTHING, true);
  }

  function fail(problem: string): void {
    clear();
    store.setState({ state: 'failed', problem });
  }

  function load(...scenarios: readonly Scenario[]): Promise<unknown> {
    while (engines.length < scenarios.length) engines.push(createSideRun(fail));
    runs = engines.slice(0, scenarios.length);
    for (const run of runs) run.store.setState({ speed: speed() });
    return Promise.all(scenarios.map((scenario, i) => runs[i]?.load(scenario)));
  }

  async function compare(scenario: Scenario, until: Tick, end: Tick): Promise<void> {
    clear();
    const requestId = latest;
    const other = withoutBugs(scenario);
    const found = await backgroundEngine.compare(scenario, other, until);
    if (requestId !== latest) return;
    if (typeof found === 'string') return fail(found);
    const { difference } = found;
    if (difference === null) return store.setState({ state: 'none' });
    await showBoth(scenario, other, difference, end);
  }

  async function showBoth(scenario: Scenario, other: Scenario, difference: RunDifference, end: Tick): Promise<void> {
    clear();
    const requestId = latest;
    await load(scenario, other);
    if (requestId === latest) await showDifference(difference);
    if (requestId !== latest) return;
    const afterwards = Math.max(MIN_TAIL_MS, MIN_TAIL_HOPS * scenario.setup.latency[1], difference.at);
    store.setState({ state: 'found', runs, difference, end: Math.max(end, difference.at + afterwards) });
  }

  async function showRuns(scenarios: readonly Scenario[], end: Tick): Promise<void> {
    clear();
    const requestId = latest;
    await load(...scenarios);
    if (requestId === latest) await seekTick(0);
    if (requestId === latest) store.setState({ state: 'alone', runs, end });
  }

  function seek(cursorOf: (offset: number) => Cursor): Promise<unknown> {
    pause();
    return Promise.all(runs.map(({ requests }, i) => requests.seek(cursorOf(i))));
  }

  const seekTick = (tick: Tick) => seek(() => ({ tick }));

  // A run without an event stops after the same step, if it has one. By the end of that millisecond, it may have caught up.
  const showDifference = ({ at, runs: sides }: RunDifference) => {
    const isSameStep = sides[0].step === sides[1].step;
    return seek((i) => (sides[i] && (sides[i].event || isSameStep) ? { step: sides[i].step } : { tick: at }));
  };

  const shownAt = () => Math.max(...runs.map((run) => run.store.getState().shownAt));

  const player = createPlayer({
    head: () => ({
      shownAt: shownAt(),
      speed: speed(),
      nextAt: Math.min(...runs.map((run) => run.store.getState().nextAt)),
    }),
    mayAdvance: () => runs.every(({ remote }) => remote.isIdle()),
    show(instant) {
      for (const run of runs) run.store.setState({ shownAt: instant });
      if (instant >= store.getState().end) pause();
    },
    async runTo(instant) {
      await Promise.all(runs.map((run) => run.runTo(instant, () => store.getState().isPlaying)));
      if (instant >= store.getState().end) pause();
    },
  });

  async function togglePlay(): Promise<void> {
    const { isPlaying, end } = store.getState();
    if (isPlaying) return pause();
    if (shownAt() >= end) await seekTick(0);
    store.setState({ isPlaying: true });
    player.start();
  }

  return { store, compare, showBoth, showRuns, clear, seekTick, showDifference, togglePlay };
}

/** Returns where the first difference is on the time slider, from 0 to 1. A run may end at time 0. */
export function differenceFraction(state: {
  readonly difference: Pick<RunDifference, 'at'> | null;
  readonly end: Tick;
}): number {
  return (state.difference?.at ?? 0) / Math.max(1, state.end);
}
