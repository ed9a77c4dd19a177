// The information about a recorded run: its source, how its fields were mapped, and its findings. The run itself is replayed as
// ordinary worlds.

import type { NodeId, StepIndex, Tick } from '../../model/base/ids.ts';
import type { EncodingProblem } from '../../model/problems/encoding.ts';
import type { TestFailureKind } from '../../model/problems/testFailure.ts';
import type { InvariantId } from '../../model/raft/invariants.ts';
import type { MissingData, RecordedFinding, RecordingOutcome } from '../../model/recordedRun.ts';
import type { Clue, SuspectedCause } from '../clues/clue.ts';
import type { CodePath } from '../codePaths/codePath.ts';
import type { FindingFacts } from '../findings/findingFacts.ts';
import type { ServiceRule, ServiceUncheckedReason } from '../services/facts.ts';
import type { RecorderReason } from './recorderReason.ts';
import type { RecordingLimit } from './recordingLimits.ts';
import type { CodePointer, SourceLocation } from './sourceLocation.ts';

/** The supported file formats. `notes`: only lines that a program printed, without any state. */
export type RecordingFormat = 'trace' | 'etcd' | 'lab-page' | 'raft-viz' | 'notes';

/** Figure 2's persistent state. A recording needs all of it to be fully checked or continued. */
const PERSISTENT = ['terms', 'votes', 'logs'] as const;
export type PersistentPart = (typeof PERSISTENT)[number];

/** Returns the parts of the persistent state that a recording lacks. */
export function missingState(missing: readonly MissingData[]): PersistentPart[] {
  return PERSISTENT.filter((part) => missing.includes(part) || missing.includes('state'));
}

/** The result of a lab test. `said` has the test's last lines of output. */
export interface LabVerdict {
  readonly passed: boolean;
  /** A skipped test has neither passed nor failed. */
  readonly isSkipped?: true;
  readonly said: readonly string[];
  /** The test's failure message; `place` is the line that printed it. Older recorders write neither. */
  readonly message?: string;
  readonly place?: SourceLocation;
  /** The recorder stopped the test at its deadline. */
  readonly isHang?: true;
  /** The message as a code with values, if the recorder wrote the message itself. */
  readonly reason?: RecorderReason;
}

export const hasTestFailed = (verdict: LabVerdict | null): boolean =>
  verdict !== null && !verdict.passed && !verdict.isSkipped;

/**
 * Maps a field of Figure 2 to a field of the recorded program. Nested fields have dotted names. `key` is the key in
 * `FieldCorrections`.
 */
export interface FieldMapping {
  readonly key: string;
  /** Where the field is: `server`, `entry`, or an RPC such as `RequestVote` or `RequestVote reply`. */
  readonly place: string;
  /** The field's name in the Raft paper. */
  readonly meaning: string;
  /** The field's name in the program; null if no field was matched. */
  readonly field: string | null;
  /** The program's fields that the user can choose from. */
  readonly choices: readonly string[];
  /** How often the field's value agreed with the messages. If this and `differed` are 0, the messages give no evidence. */
  readonly agreed: number;
  readonly differed: number;
  /** behaviour: the field's name doesn't suggest its meaning. */
  readonly by: 'name' | 'behaviour' | 'user';
  /** Other fields that fit the recording as well. Null is among them if nothing confirms `field`. */
  readonly alternatives: readonly (string | null)[];
  /** Set if the user has chosen `field`, but the checks don't use it, because the recording contradicts it. */
  readonly isLeftOut?: true;
}

/** Returns a key as users write it in the shell: `RequestVote.term` for a request, and `RequestVote.reply.term` for its reply. */
export const fieldOptionKey = (key: string): string =>
  key.replace(/^args /, '').replace(/^reply (.*)\.(\w+)$/, '$1.reply.$2');

/** The user's corrections of the field mapping: for each `FieldMapping.key` or its form in the shell, the program's field, or null for none. */
export type FieldCorrections = Readonly<Record<string, string | null>>;

/** A problem in a recording. */
export interface Finding extends RecordedFinding {
  /** The broken invariant; null if none is broken yet. */
  readonly invariant: InvariantId | null;
  readonly facts: FindingFacts;
  /** The source line at fault, then earlier lines that led to it. Empty if the recording has no source locations. */
  readonly code: readonly CodePointer[];
  /** The lines that led to it, if the trace has them. */
  readonly path?: CodePath;
  /** Set if the finding would be a broken rule, but rests on this unconfirmed choice of a field. */
  readonly guess?: Pick<FieldMapping, 'key' | 'field'>;
  readonly at: Tick;
  /** The number of occurrences. */
  readonly times: number;
  /** A few later occurrences. Empty for a hint. */
  readonly later: readonly Finding[];
}

export type FindingOrClue = Finding | Clue;

export const isClue = (reason: FindingOrClue): reason is Clue => reason.kind === 'cause' || reason.kind === 'symptom';

/** Why a test failed, as far as its recording shows. */
export interface Explanation {
  /** The test's failure message; null if the recording doesn't have it. */
  readonly message: string | null;
  readonly failure: TestFailureKind;
  /** The cause of the failure; null if unknown. */
  readonly cause: FindingOrClue | null;
  /** Other findings and clues related to the failure, most relevant first. */
  readonly signs: readonly FindingOrClue[];
  /** The possible causes that the recording rules out. */
  readonly ruledOut: readonly SuspectedCause[];
  /** The step to show first: that of the cause, or else of the first sign or broken rule, or else of the failure. */
  readonly step: StepIndex;
}

/** Returns an explanation's cause, followed by its signs. */
export function explanationReasons(explanation: Explanation | null): FindingOrClue[] {
  return explanation ? [...(explanation.cause ? [explanation.cause] : []), ...explanation.signs] : [];
}

/** Maps a clue's code to the code of the hint that it replaces with more detail. */
const RESTATES: Readonly<Partial<Record<Clue['facts']['code'], FindingFacts['code']>>> = {
  'asks-the-same': 'refused-again-and-again',
  'needs-snapshot': 'refused-again-and-again',
  'votes-not-counted': 'won-without-leading',
  'lock-cycle': 'never-answered',
  'lock-held': 'never-answered',
  'no-answer': 'never-answered',
  'not-woken': 'never-answered',
};

/** Returns the findings that the explanation doesn't already cover. */
export function unexplainedFindings({
  findings,
  explanation,
}: Pick<RecordingInfo, 'findings' | 'explanation'>): Finding[] {
  const explained = explanationReasons(explanation).map((reason) =>
    isClue(reason) ? RESTATES[reason.facts.code] : reason.facts.code,
  );
  return findings.filter(({ facts }) => !explained.includes(facts.code));
}

/** Whether the test has failed without a known cause or symptom. No finding may then take the failure's place. */
export function hasUnexplainedFailure({ explanation }: Pick<RecordingInfo, 'explanation'>): boolean {
  return explanation !== null && explanationReasons(explanation).length === 0;
}

/** Returns everything that is wrong in a recording, the most important first. */
export function problemsOf(recording: Pick<RecordingInfo, 'findings' | 'explanation'>): FindingOrClue[] {
  const others = unexplainedFindings(recording);
  return [
    ...explanationReasons(recording.explanation),
    ...others.filter(({ kind }) => kind === 'rule'),
    ...others.filter(({ kind }) => kind === 'hint'),
  ];
}

/** Why a file can't be opened. Line numbers start at 1. */
export type FileProblem =
  | { readonly code: 'empty' | 'bad-gzip' | 'cut-off' | 'no-servers' | 'other-page' }
  | { readonly code: 'no-readable-event' | 'damaged-page'; readonly line: number }
  | { readonly code: 'unknown-format'; readonly start: string }
  | { readonly code: 'newer-format'; readonly version: number; readonly known: number }
  | { readonly code: 'past-limit'; readonly limit: RecordingLimit; readonly line: number }
  | EncodingWarning;

interface EncodingWarning extends EncodingProblem {
  readonly code: 'encoding';
}

/** A warning about how a file was read. If it has a `count`, `line` is the first affected line. */
export type ImportWarning =
  | {
      readonly code: 'damaged-lines' | 'other-lines' | 'no-term' | 'other-calls' | 'other-events' | 'no-call';
      readonly count: number;
      readonly line: number;
    }
  /** empty-run: another run begins in this line, and ends before it has a server. */
  | { readonly code: 'cut-line' | 'full' | 'empty-run' | 'time-goes-back'; readonly line: number }
  /** The recorder ends each trace with a verdict, but this trace has none. */
  | { readonly code: 'no-verdict' }
  /** A log has entries that no line describes. */
  | { readonly code: 'missing-lines' }
  /** The log entries are written as null, or have no field for their term. */
  | { readonly code: 'empty-entries' | 'termless-entries' }
  /** counts-from-zero: the program's first entry has index 0. */
  | { readonly code: 'counts-from-zero' | 'implied-logs' }
  /** The whole run seems to last only `us` microseconds, so the file's time unit may be wrong. */
  | { readonly code: 'time-unit'; readonly us: number }
  /** Pairs of a server's name in the file and its new id. */
  | { readonly code: 'renamed'; readonly names: readonly (readonly [string, NodeId])[] }
  | EncodingWarning;

/** Whether the servers' logs were reconstructed from their messages, because the recorded logs can't be read. */
export const hasImpliedLogs = ({ remarks }: { readonly remarks: readonly ImportWarning[] }): boolean =>
  remarks.some(({ code }) => code === 'implied-logs');

/** The rules that a recording is checked against. */
export const RECORDING_RULES = [
  'one-leader',
  'one-vote',
  'terms',
  'term-kept',
  'vote-up-to-date',
  'vote-given',
  'election-majority',
  'vote-saved',
  'entries-saved',
  'restored',
  'log-matching',
  'requests',
  'append',
  'append-taken',
  'progress',
  'snapshots',
  'commit-current-term',
  'commit-majority',
  'follower-commit',
  'leader-completeness',
  'start-index',
  'same-commands',
  'apply-in-order',
  'linearizable',
] as const;

export type RecordingRule = (typeof RECORDING_RULES)[number];

/** Why a rule couldn't be checked: the data that the recording lacks. `no-case`: the rule's situation never occurs. */
export type UncheckedReason =
  | 'no-state'
  | 'no-terms'
  | 'no-votes'
  | 'no-logs'
  | 'no-commands'
  | 'no-commit-index'
  | 'no-progress'
  | 'no-saves'
  | 'no-replies'
  | 'no-applied'
  | 'no-members'
  | 'no-clients'
  | 'gaps'
  | 'no-case';

export interface UncheckedRule {
  readonly rule: RecordingRule | ServiceRule;
  readonly code: UncheckedReason | ServiceUncheckedReason;
}

/** True if the user has chosen a field that the recording contradicts. */
export const isWrongCorrection = (row: FieldMapping | null | undefined): boolean =>
  row?.by === 'user' && (row.isLeftOut ?? row.differed > row.agreed);

/** The main reason why rules weren't checked although the run gave occasion for them. */
export interface Obstacle {
  readonly code: UncheckedRule['code'];
  /** The number of unchecked rules with this reason. */
  readonly rules: number;
  /**
   * A field that couldn't be read, with the candidates as its `choices`, or a user's correction that the recording contradicts; null
   * if the recording just lacks the data.
   */
  readonly field: FieldMapping | null;
}

/** A summary of one run in a file that may have several. */
export interface RunSummary {
  readonly title: string;
  readonly line: number;
  readonly outcome: RecordingOutcome;
}

/** The key in `FieldCorrections` that holds the number of the run to show, from 1. */
export const CHOSEN_RUN_KEY = 'run';

/** A recording's metadata and the results of its checks. */
export interface RecordingInfo {
  readonly format: RecordingFormat;
  /** The test's name, or the file's name. */
  readonly title: string;
  readonly verdict: LabVerdict | null;
  readonly servers: readonly NodeId[];
  readonly untold: readonly MissingData[];
  readonly steps: StepIndex;
  readonly endsAt: Tick;
  /**
   * The largest lag of the shown time behind the recorded time, in ms. It arises because the page gives each message at least 1
   * ms.
   */
  readonly behind: Tick;
  /** The number of unreadable lines. `firstSkipped` is the line number of the first, or 0. */
  readonly skipped: number;
  readonly firstSkipped: number;
  /** The file is a truncated gzip file, so the rest of the run is missing. */
  readonly isCut: boolean;
  readonly fields: readonly FieldMapping[];
  /** Sorted by time. */
  readonly findings: readonly Finding[];
  /** The first finding of a broken rule, or null. */
  readonly firstWrong: Finding | null;
  /** Why the test failed; null if no test failed. */
  readonly explanation: Explanation | null;
  readonly outcome: RecordingOutcome;
  /** The rules that were applied to at least one case. All other rules of Raft and of the service are in `unchecked`. */
  readonly checked: readonly UncheckedRule['rule'][];
  readonly unchecked: readonly UncheckedRule[];
  readonly obstacle: Obstacle | null;
  readonly remarks: readonly ImportWarning[];
  /** The run's number in the file, from 1. `line` is its first line. */
  readonly run: number;
  readonly line: number;
  /** All runs in the file. Set only for the page. */
  readonly runs?: readonly RunSummary[];
}
