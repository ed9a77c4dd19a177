// Runs a scenario for a test, which says everything that must be true in the scenario itself.

import { parse } from '../language/parse.ts';
import type { JobData } from '../model/mapreduce.ts';
import { scriptProblemLine } from '../wording/problemLine.ts';
import { violationText } from '../wording/violation.ts';
import { runTrial } from './trial.ts';

/** What fails in a scenario: its expectations, and the rules that it does not expect to be broken. */
export function faults(script: string, data?: JobData): string[] {
  const parsed = parse(`raft 1\n${script}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { failures, violations, ok } = runTrial(parsed.scenario, { until: null, data });
  return [
    ...failures.map(({ line, problem }) => `line ${line}: ${scriptProblemLine(problem)}`),
    ...(ok ? [] : violations.map((one) => `${one.invariant}: ${violationText(one)}`)),
  ];
}
