// An extra run with its own engine and store. Views show it through `StoreContext`.
import type { Scenario } from '../../model/scenario/scenario.ts';
import { t } from '../../translations/translate.ts';
import { fetchJobData } from '../app/pageSession.ts';
import { applyFrame } from '../session/applyFrame.ts';
import { reachedTime } from '../session/player.ts';
import { createEngineRequests, type EngineRequests, SEEK_SLICE_MS } from '../session/requests.ts';
import { createPageStore, type PageStore } from '../store/store.ts';
import { createEngineConnection, type EngineConnection, replyErrorText } from '../workers/remote.ts';

export interface SideRun {
  readonly store: PageStore;
  readonly remote: EngineConnection;
  readonly requests: EngineRequests;
  load(scenario: Scenario): Promise<void>;
  /** Runs to a virtual time, which may have a fraction. Stops early when `isWanted` returns false. */
  runTo(instant: number, isWanted: () => boolean): Promise<void>;
}

/** `onFailed` receives an error message for the user. */
export function createSideRun(onFailed: (problem: string) => void): SideRun {
  const store = createPageStore();
  const remote = createEngineConnection();
  remote.onLost = (reason) => onFailed(t`The engine stopped working: ${reason()}.`);
  const requests = createEngineRequests(store, remote);

  async function load(scenario: Scenario): Promise<void> {
    const data = await fetchJobData(scenario);
    await requests.ask(
      () => ({ type: 'load', scenario, cursor: { step: 0 }, ...(data && { data }) }),
      (reply) => {
        const problem = replyErrorText(reply);
        if (reply.type !== 'frame') return problem !== null && onFailed(problem);
        store.setState((state) => ({
          ...applyFrame({ ...state, world: null, events: [], milestones: [] }, reply),
          scenario,
        }));
      },
    );
  }

  async function runTo(instant: number, isWanted: () => boolean): Promise<void> {
    let isReached = false;
    while (!isReached && isWanted()) {
      isReached = await requests.ask(
        () => ({ type: 'seek', cursor: { tick: Math.floor(instant) }, budgetMs: SEEK_SLICE_MS }),
        (reply) => reply.type !== 'frame' || requests.show(reply, reachedTime(instant, reply)),
      );
    }
  }

  return { store, remote, requests, load, runTo };
}
