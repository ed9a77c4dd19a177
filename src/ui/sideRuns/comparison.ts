// Two runs of the same scenario, with and without its bugs, on one clock. Each has an engine of its own.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { withoutBugs } from '../../language/withoutBugs.ts';
import type { Tick } from '../../model/ids.ts';
import type { Cursor, Scenario } from '../../model/scenario.ts';
import type { Difference } from '../../wire/protocol.ts';
import { applyFrame } from '../session/applyFrame.ts';
import { background, jobData, session } from '../session/pageSession.ts';
import { createPlayer, reachedInstant } from '../session/player.ts';
import { createRequests, SLICE } from '../session/requests.ts';
import { withUserCommands } from '../store/selectors.ts';
import { createPageStore, pageStore } from '../store/store.ts';
import { createRemote, whyFailed } from '../workers/remote.ts';

/** How far beyond the run's end a difference is searched for, in virtual ms. */
const HORIZON = 60_000;
/** How much of both runs can be watched after the difference at least: in virtual ms, and in messages one after the other. */
const AFTERWARDS = 300;
const MESSAGES = 4;

export interface Comparison {
  /** `searching`: for the first difference. `none`: there is none. */
  readonly state: 'searching' | 'found' | 'none' | 'failed';
  readonly difference: Difference | null;
  /** Why there is nothing to see, in sentences. */
  readonly problem: string;
  /** Where the clock ends. */
  readonly end: Tick;
  readonly isPlaying: boolean;
}

const NOTHING: Comparison = { state: 'searching', difference: null, problem: '', end: 0, isPlaying: false };

const comparison = createStore<Comparison>()(() => NOTHING);

export const useComparison = <T>(selector: (state: Comparison) => T): T => useStore(comparison, selector);

function createSide() {
  const store = createPageStore();
  const remote = createRemote();
  remote.onLost = (reason) => fail(`The engine stopped working: ${reason}.`);
  return { store, remote, requests: createRequests(store, remote) };
}

type Side = ReturnType<typeof createSide>;

/** The run as it is, and the one without bugs. Created with the first comparison, and kept. */
let sides: readonly [Side, Side] | null = null;

export function bothSides(): readonly [Side, Side] {
  sides ??= [createSide(), createSide()];
  return sides;
}

/** Numbers the comparisons. What an older one still finds doesn't count. */
let latest = 0;

function fail(problem: string): void {
  pause();
  comparison.setState({ state: 'failed', problem });
}

/** Compares the page's run with the same one without bugs, and shows both at their first difference. */
export async function startComparison(): Promise<void> {
  const mine = ++latest;
  session.pause();
  comparison.setState(NOTHING, true);
  const { headTick } = pageStore.getState();
  const scenario = withUserCommands(pageStore.getState());
  const other = withoutBugs(scenario);
  const found = await background.compare(scenario, other, headTick + HORIZON);
  if (mine !== latest) return;
  if (typeof found === 'string') return fail(found);
  const { difference } = found;
  if (difference === null) return comparison.setState({ state: 'none' });
  const [one, two] = bothSides();
  await Promise.all([load(one, scenario), load(two, other)]);
  if (mine !== latest) return;
  await showDifference(difference);
  if (mine !== latest || comparison.getState().state === 'failed') return;
  const afterwards = Math.max(AFTERWARDS, MESSAGES * scenario.setup.latency[1]);
  const end = Math.max(headTick, difference.at * 2, difference.at + afterwards);
  comparison.setState({ state: 'found', difference, end });
}

export function endComparison(): void {
  latest++;
  pause();
}

async function load({ store, requests }: Side, scenario: Scenario): Promise<void> {
  const data = await jobData(scenario);
  await requests.ask(
    () => ({ type: 'load', scenario, cursor: { step: 0 }, ...(data && { data }) }),
    (reply) => {
      const problem = whyFailed(reply);
      if (reply.type !== 'frame') return problem !== null && fail(problem);
      store.setState((state) => ({
        ...applyFrame({ ...state, world: null, events: [], milestones: [] }, reply),
        scenario,
        // As in a lesson, the stage has no words of its own.
        area: 'learn',
        speed: pageStore.getState().speed,
      }));
    },
  );
}

// ---- the clock

const seekBoth = (cursors: readonly [Cursor, Cursor]): Promise<unknown> => {
  pause();
  return Promise.all(bothSides().map(({ requests }, i) => requests.seek(cursors[i] as Cursor)));
};

/** Shows both runs at this instant, in virtual ms. */
export const seekTick = (tick: Tick) => seekBoth([{ tick }, { tick }]);

/** Shows both runs right after the first difference. */
export function showDifference({ at, runs }: Difference): Promise<unknown> {
  const [one, two] = runs;
  return seekBoth([one.event ? { step: one.step } : { tick: at }, two.event ? { step: two.step } : { tick: at }]);
}

const player = createPlayer({
  head() {
    const states = bothSides().map(({ store }) => store.getState());
    const { speed } = pageStore.getState();
    const shownAt = Math.max(...states.map((state) => state.shownAt));
    return { shownAt, speed, nextAt: Math.min(...states.map(({ nextAt }) => nextAt)) };
  },
  isIdle: () => bothSides().every(({ remote }) => remote.isIdle()),
  show(shownAt) {
    for (const { store } of bothSides()) store.setState({ shownAt });
    if (shownAt >= comparison.getState().end) pause();
  },
  async runTo(instant) {
    await Promise.all(bothSides().map((side) => runTo(side, instant)));
  },
});

async function runTo({ requests }: Side, instant: number): Promise<void> {
  let isReached = false;
  while (!isReached && comparison.getState().isPlaying) {
    isReached = await requests.ask(
      () => ({ type: 'seek', cursor: { tick: Math.floor(instant) }, budgetMs: SLICE }),
      (reply) => reply.type !== 'frame' || requests.show(reply, reachedInstant(instant, reply)),
    );
  }
}

/** Plays both runs or pauses them. From the end, they start again at the beginning. */
export async function togglePlay(): Promise<void> {
  const { isPlaying, end } = comparison.getState();
  if (isPlaying) return pause();
  if (bothSides()[0].store.getState().shownAt >= end) await seekTick(0);
  comparison.setState({ isPlaying: true });
  player.start();
}

function pause(): void {
  player.stop();
  if (comparison.getState().isPlaying) comparison.setState({ isPlaying: false });
}
