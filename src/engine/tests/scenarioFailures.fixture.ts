// Runs a test scenario whose own `expect` lines are the assertions.

import type { JobData } from '../../model/jobs/mapreduce.ts';
import { parse } from '../../scenario/parse.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';
import { runTrial } from '../trials/trial.ts';

/** Returns a scenario's failed expectations and unexpected violations, as text. */
export function scenarioFailures(script: string, data?: JobData): string[] {
  const parsed = parse(`raft 1\n${script}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { failures, violations, ok } = runTrial(parsed.scenario, { until: null, data });
  return [
    ...failures.map(({ line, problem }) => `line ${line}: ${scriptProblemLine(problem)}`),
    ...(ok ? [] : violations.map((one) => `${one.invariant}: ${violationText(one)}`)),
  ];
}
