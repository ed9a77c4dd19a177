// The run that a user makes a lesson from: what they have played, and the moment that they see.
import { createStore } from 'zustand/vanilla';
import { linesByHand } from '../../model/scenario/byHand.ts';
import type { FlatRun } from '../../model/scenario/flatRun.ts';
import type { Moment } from '../../model/scenario/moment.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { TRIAL_TAIL_MS } from '../../scenario/bounds.ts';
import { t } from '../../translations/translate.ts';
import { backgroundEngine } from '../app/pageSession.ts';
import { shownMoment } from '../session/tour.ts';
import { withUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';

export interface OwnRun {
  readonly scenario: Scenario;
  readonly shown: Moment;
  /** The user has played past the moment shown. */
  readonly isRewound: boolean;
  /** In virtual ms. */
  readonly until: number;
}

/** A job's coordinator waits 10 s for a worker that has crashed. */
const UNPLAYED_JOB_MS = 60_000;
const UNPLAYED_TIMEOUTS = 7;

/** How far a run may go on that its user hasn't played past the moment shown. It's enough for a few elections, or the job's end. */
const unplayedMs = ({ job, election }: Setup): number => (job ? UNPLAYED_JOB_MS : UNPLAYED_TIMEOUTS * election[1]);

export function ownRunOf(state: PageState): OwnRun {
  const scenario = withUserCommands(state);
  const shown = shownMoment(state);
  const isRewound = state.headStep > shown.step;
  const played = isRewound ? Math.max(state.headTick, shown.tick) : shown.tick + unplayedMs(scenario.setup);
  // A run from a link can have lines that this page hasn't played yet.
  const last = linesByHand(scenario).at(-1)?.tick ?? 0;
  return { scenario, shown, isRewound, until: last > played ? last + TRIAL_TAIL_MS : played };
}

/** A string is an error message. */
export async function flatRunOf({ scenario, shown, until }: OwnRun, awaitsAnswers = true): Promise<FlatRun | string> {
  const run = await backgroundEngine.flatten(scenario, shown, until, awaitsAnswers);
  return run ?? t`A lesson can’t repeat this run exactly. Share the moment instead.`;
}

/** Like `flatRunOf`, but the run ends where its user has stopped playing, or at their last line if that is later. */
export function flattenPlayedRun(own: OwnRun): Promise<FlatRun | string> {
  const lastLineAt = linesByHand(own.scenario).at(-1)?.tick ?? 0;
  const until = own.isRewound ? own.until : Math.max(own.shown.tick, lastLineAt);
  return flatRunOf({ ...own, until }, false);
}

/** The run of Play that the lesson editor has replaced, for as long as the editor offers to start from it. */
export const runBeforeEditor = createStore<OwnRun | null>()(() => null);
