// Runs the grader's replays in the shell's own thread. Users' code runs in the sandbox.
import { setUserRuleRunner } from '../../engine/raft/ownRules.ts';
import { createUserRuleRunner } from '../../engine/raft/userRuleRunner.ts';
import { replayToStop } from '../../engine/trials/replayToStop.ts';
import { reportTrial } from '../../engine/trials/trial.ts';
import type { GradingEngine } from '../../homework/marks.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { startRuleSandbox } from '../../userCode/quickjs/startRules.ts';
import { loadJobData } from '../scenarios/jobTexts.ts';
import { withCustomJobResults } from '../scenarios/userCode.ts';

/** `lessonName` is for error messages. `clock` returns the real time in ms. */
export async function startGradingEngine(
  lessonName: string,
  clock: () => number = () => performance.now(),
): Promise<GradingEngine> {
  const runner = createUserRuleRunner(await startRuleSandbox());
  setUserRuleRunner(runner);
  const dataOf = async (scenario: Scenario) =>
    withCustomJobResults(lessonName, scenario, await loadJobData(scenario.setup, []));
  const timeBudget = (budgetMs: number) => {
    const deadline = clock() + budgetMs;
    return () => clock() < deadline;
  };
  return {
    replayToStop: async (scenario, stop, budgetMs) =>
      replayToStop(scenario, stop, await dataOf(scenario), timeBudget(budgetMs)),
    trial: async (scenario, budgetMs) => reportTrial(scenario, await dataOf(scenario), timeBudget(budgetMs)),
    callRule: async (rule, code, calls) => runner.call(rule, code, calls),
  };
}
