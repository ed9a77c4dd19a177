// Gives the reason for a failed check, as the editor does.
import { startLineRun } from '../../engine/trials/lineRun.ts';
import { failureReasonText } from '../../wording/scenario/failureReason.ts';
import type { HeadlessResult } from './headless.ts';

/** Returns the line whose check is the run's first fault, or null if that is something else. */
export const failedLineOf = ({ fault }: HeadlessResult): number | null =>
  fault?.type === 'ExpectationFailed' || fault?.type === 'ExpectationOutdated' ? fault.line : null;

/** Runs the scenario again up to its first fault. The text is empty if that is no check, or has no known reason. */
export function findFailureReason(outcome: HeadlessResult): string {
  const { scenario, data } = outcome;
  const line = failedLineOf(outcome);
  const run = line === null ? null : startLineRun(scenario, data, true)();
  const result = run?.type === 'lineResults' ? run.lines.find((other) => other.line === line) : undefined;
  const failed = result?.visit?.outcome;
  if (!failed || !('problem' in failed)) return '';
  return failureReasonText(failed, result.advice, scenario, result.line);
}
