// Decides the outcome of a recorded run, for the page and for all shell commands. docs/debug/reference.md#the-result describes it.

import type { RecordingOutcome } from '../../model/recordedRun.ts';
import { hasTestFailed, type ImportWarning, type RecordingInfo } from './recording.ts';

export type OutcomeFacts = Pick<RecordingInfo, 'verdict' | 'findings' | 'isCut' | 'remarks' | 'checked' | 'obstacle'>;

/** For each remark, whether it means that a part of the run is missing or couldn't be read. */
const IS_DATA_LOSS: Readonly<Record<ImportWarning['code'], boolean>> = {
  'cut-line': true,
  'no-verdict': true,
  'empty-run': true,
  full: true,
  'damaged-lines': true,
  'no-call': true,
  'missing-lines': true,
  'no-term': true,
  'empty-entries': true,
  'termless-entries': false,
  'other-lines': false,
  'other-calls': false,
  'other-events': false,
  'time-goes-back': false,
  'time-unit': false,
  'counts-from-zero': false,
  'implied-logs': false,
  renamed: false,
  encoding: false,
};

export const isDataLoss = ({ code }: ImportWarning): boolean => IS_DATA_LOSS[code];

export function outcomeOf({ verdict, findings, isCut, remarks, checked, obstacle }: OutcomeFacts): RecordingOutcome {
  if (hasTestFailed(verdict) || findings.some(({ kind }) => kind === 'rule')) return 'fail';
  if (verdict?.isSkipped) return 'skipped';
  if (checked.length === 0) return 'unchecked';
  const isWhole = !isCut && !remarks.some(isDataLoss);
  const isRead = !obstacle?.field && obstacle?.code !== 'undecided';
  return isWhole && isRead ? 'ok' : 'part';
}

/**
 * Returns the exit status for several runs. A failure wins over everything else. Skipped tests don't count, but status 0 needs
 * at least one run that is `ok`.
 */
export function exitStatusOf(outcomes: Iterable<RecordingOutcome>): 0 | 1 | 2 {
  const all = new Set(outcomes);
  if (all.has('fail')) return 1;
  return all.has('ok') && !all.has('part') && !all.has('unchecked') ? 0 : 2;
}
