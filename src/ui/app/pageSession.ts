// The page's session and its background worker. Every view and action uses these two. Only a comparison has other runs
// (comparison.ts).

import type { Scenario } from '../../model/scenario/scenario.ts';
import { hasKeysForPage } from '../actions/pendingKeys.ts';
import { prefersReducedMotion } from '../browser/useMedia.ts';
import { loadTextsOfScenario } from '../firstVisit/texts.ts';
import { selectIsGoalSolved } from '../lessons/solvedGoal.ts';
import { jobDataFor } from '../session/jobData.ts';
import { revealStep } from '../session/revealStep.ts';
import { createSession } from '../session/session.ts';
import { replaceUrlFragment } from '../store/saved/storage.ts';
import { pageStore } from '../store/store.ts';
import { createBackgroundEngine } from '../workers/background.ts';
import { createEngineConnection } from '../workers/remote.ts';

/** Loads the data for a scenario's MapReduce job; null if there is no job. */
export const fetchJobData = (scenario: Scenario) => (scenario.setup.job === null ? null : jobDataFor(scenario));

/** Whether a run may start playing by itself now. */
export const mayAutoplay = (): boolean => !hasKeysForPage() && !prefersReducedMotion();

export const session = createSession({
  store: pageStore,
  remote: createEngineConnection(),
  jobData: fetchJobData,
  loadTexts: loadTextsOfScenario,
  mayAutoplay,
  prefersReducedMotion,
  isGoalSolved: selectIsGoalSolved,
  onBreakpoint: revealStep,
  // Clear the URL's fragment. Otherwise, copying or reloading the URL would open the previous run.
  onNewRun: () => replaceUrlFragment(''),
});

export const backgroundEngine = createBackgroundEngine(fetchJobData);
