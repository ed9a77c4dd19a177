// All that the playground knows about the recorded run of another program. The run itself is replayed as ordinary worlds.
import type { LogIndex, NodeId, StepIndex, Tick } from './base/ids.ts';
import type { RuleId } from './raft/rule.ts';

export interface RecordedRun {
  readonly endsAt: Tick;
  readonly untold: readonly MissingData[];
  /** The program's field for each of the paper's, such as `server.commitIndex`; null if none was found. */
  readonly fields: readonly { readonly key: string; readonly field: string | null }[];
  /** The servers' logs were reconstructed from their messages. */
  readonly hasImpliedLogs: boolean;
  readonly hasFailedTest: boolean;
  readonly outcome: RecordingOutcome;
  readonly findings: readonly RecordedFinding[];
}

/**
 * Data that a recording lacks, so the page hides it. state: terms, votes, roles and logs. terms: they are known only from
 * messages. entries: the commands in the logs. applied: which entries were applied. times: only the order of events is known.
 * members: which servers vote. No recording has timers or disk contents.
 */
export type MissingData = 'state' | 'terms' | 'votes' | 'logs' | 'entries' | 'applied' | 'times' | 'members';

/**
 * fail: a rule is broken or the test failed. unchecked: no rule could be checked. part: no problem was found, but a part of the
 * run is missing or unreadable.
 */
export type RecordingOutcome = 'ok' | 'fail' | 'part' | 'unchecked' | 'skipped';

/** Where something is wrong in a recorded run. */
export interface RecordedProblem {
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  /** The step of the first occurrence. */
  readonly step: StepIndex;
  /** The lines of code that led to it, if they are known. */
  readonly path?: { readonly lines: readonly { readonly step: StepIndex }[] };
}

export interface RecordedFinding extends RecordedProblem {
  /** `rule`: a rule of Raft is certainly broken. `hint`: the behaviour is legal, but probably a mistake. */
  readonly kind: 'rule' | 'hint';
  /** The Raft rule that was applied wrongly; null if the recording doesn't show one. */
  readonly rule: RuleId | null;
  readonly facts: { readonly code: string };
}
