// How long a student waits for the check of an exercise on all small inputs.
import { EXERCISES } from '../src/content/exercises/exercises.ts';
import { createUserRuleRunner } from '../src/engine/raft/userRuleRunner.ts';
import { checkRule } from '../src/homework/checkRule.ts';
import { startRuleSandbox } from '../src/userCode/quickjs/startRules.ts';
import type { Benchmark } from './row.ts';

export const slowestCheck: Benchmark = {
  name: 'the slowest check of an exercise on all small inputs',
  budget: 1000,
  unit: 'ms',
  isAlone: true,
  run: async () => {
    const runner = createUserRuleRunner(await startRuleSandbox());
    // The page copies the calls to a worker.
    const engine: Parameters<typeof checkRule>[0] = {
      callRule: async (rule, code, calls) => runner.call(rule, code, structuredClone(calls)),
    };
    const times: number[] = [];
    for (const exercise of EXERCISES) {
      const start = performance.now();
      const failure = await checkRule(engine, exercise, exercise.solution);
      if (failure !== null) throw new Error(`the solution of ${exercise.rule} failed`);
      times.push(performance.now() - start);
    }
    return Math.max(...times);
  },
};
