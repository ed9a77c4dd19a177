// The user's own code in the shell: rules of Raft, and a job's map and reduce. It runs in the page's sandbox, which is loaded for it.
import { createOwnDecisions } from '../engine/raft/ownDecisions.ts';
import { setOwnDecisions } from '../engine/raft/ownRules.ts';
import { printable } from '../files/printable.ts';
import type { JobData } from '../model/mapreduce.ts';
import type { Scenario } from '../model/scenario.ts';
import { ownRulesIn } from '../model/scriptParts.ts';
import { jobCodeText } from '../wording/codeFault.ts';
import { UsageError } from './program.ts';

/** The code in a scenario, as its lines begin: `rule grantVote`, `job custom`. */
export function codeIn(scenario: Scenario): string[] {
  const rules = new Set(ownRulesIn(scenario).map(({ rule }) => `rule ${rule}`));
  return [...rules, ...(scenario.setup.job?.name === 'custom' ? ['job custom'] : [])];
}

/** What to say of code that was left out. */
export function codeNotRunText(code: readonly string[]): string {
  return `The scenario’s own code was not run: ${code.join(', ')}. Add --run-code to run it in the sandbox.`;
}

/** Decides whether the rules of this scenario run, in the runs that follow. */
export async function allowRules(scenario: Scenario, isAllowed: boolean): Promise<void> {
  if (!isAllowed || ownRulesIn(scenario).length === 0) return setOwnDecisions(null);
  const { startRuleSandbox } = await import('../userCode/quickjs/startRules.ts');
  setOwnDecisions(createOwnDecisions(await startRuleSandbox()));
}

/** The data with the results of the job's own map and reduce, if it has them. Throws a UsageError if they can't be run. */
export async function withOwnResults(name: string, { setup: { job } }: Scenario, data: JobData): Promise<JobData> {
  if (job?.name !== 'custom') return data;
  const { runJobInSandbox } = await import('../userCode/quickjs/startJob.ts');
  const reply = await runJobInSandbox({ job, texts: data.texts });
  if (reply.ok) return { ...data, results: reply.results };
  const { line } = reply.error;
  const message = jobCodeText(reply.error);
  throw new UsageError(printable(`${name}: ${message}${line === null ? '' : ` See line ${line} of the job’s code.`}`));
}
