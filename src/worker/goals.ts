// Handles the requests that review a lesson's goals. It's apart from tools.ts, so that only a lesson's author loads it.
import { type GoalReview, startGoalReview } from '../engine/trials/reviewGoals.ts';
import type { EngineReply, EngineRequest } from '../wire/protocol.ts';
import { createTimeBudget, engineBugReply, failedReply, type WallClock } from './run.ts';

/** Never throws. */
export type GoalsHandler = (request: Extract<EngineRequest, { readonly type: 'goals' | 'moreGoals' }>) => EngineReply;

export function createGoalsHandler(clock: WallClock): GoalsHandler {
  let review: GoalReview | null = null;
  return (request) => {
    try {
      if (request.type === 'goals') review = startGoalReview(request.scenario, request.data);
      if (!review) return failedReply({ code: 'no-scenario' });
      return { type: 'goalReview', warnings: review(createTimeBudget(clock, request.budgetMs)) };
    } catch (error) {
      return engineBugReply(error);
    }
  };
}
