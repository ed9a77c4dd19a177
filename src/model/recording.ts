// What the page is told about a run that was recorded elsewhere: where it comes from, how its fields were understood, and
// what is wrong with it. The run itself is an ordinary world.

import type { Clue, Suspect } from './clue.ts';
import type { CodePlace, CodePointer } from './codePlace.ts';
import type { EncodingProblem } from './encoding.ts';
import type { Failure } from './failure.ts';
import type { FindingFacts } from './findingFacts.ts';
import type { LogIndex, NodeId, StepIndex, Tick } from './ids.ts';
import type { InvariantId } from './invariants.ts';
import type { RecordingLimit } from './recordingLimits.ts';
import type { RuleId } from './rule.ts';
import type { ServiceLack, ServiceRule } from './serviceFacts.ts';

/** The files that can be opened. `notes`: lines that a program printed, without any state. */
export type RecordingFormat = 'trace' | 'etcd' | 'lab-page' | 'raft-viz' | 'notes';

/**
 * What a recording doesn't tell, and the page therefore leaves out. state: terms, votes, roles and logs. votes, logs: only those.
 * terms: they are known only from the messages that a server sends. entries: the commands in the logs. applied: which entries were
 * applied. times: when things happened; only their order is known. members: which servers have a vote.
 * No recording tells a server's timers, or what is on its disk.
 */
export type Missing = 'state' | PersistentPart | 'entries' | 'applied' | 'times' | 'members';

/** Figure 2's persistent state. It takes all of it to check every decision, or to continue the run. */
const PERSISTENT = ['terms', 'votes', 'logs'] as const;
type PersistentPart = (typeof PERSISTENT)[number];

/** The parts of the servers' persistent state that a recording lacks. */
export function missingState(untold: readonly Missing[]): PersistentPart[] {
  return PERSISTENT.filter((part) => untold.includes(part) || untold.includes('state'));
}

/** What the lab's tester said at the end. `said`: its last lines. */
export interface LabVerdict {
  readonly passed: boolean;
  readonly said: readonly string[];
  /** The test's own message, and the line that printed it. Older recorders don't tell them. */
  readonly message?: string;
  readonly place?: CodePlace;
  /** The recorder has ended the test at its deadline. */
  readonly isHang?: true;
}

/**
 * Which field of the author's program stands for a field of Figure 2. Names of fields inside a struct have a dot.
 * `key` names the row in `Corrections`.
 */
export interface FieldMeaning {
  readonly key: string;
  /** `server`, `entry`, or the name of an RPC: `RequestVote`, `RequestVote reply`. */
  readonly place: string;
  /** The name in the paper. */
  readonly meaning: string;
  /** The author's name; null: nothing is taken for it, and it is left out. */
  readonly field: string | null;
  /** Fields of this place that could stand for it. */
  readonly choices: readonly string[];
  /** How often the field agreed with the messages, and how often it did not. Both 0: messages do not tell. */
  readonly agreed: number;
  readonly differed: number;
  readonly by: 'name' | 'user';
}

/** What the user knows better: of a row's key the field that it really is, or null for none. */
export type Corrections = Readonly<Record<string, string | null>>;

/**
 * Something wrong in a recording. rule: a rule of Raft was broken, and nothing that the recording leaves out could excuse it.
 * hint: legal, but hardly intended.
 */
export interface Finding {
  readonly kind: 'rule' | 'hint';
  /** The decision that went wrong; null: none that the recording shows. */
  readonly rule: RuleId | null;
  /** What must hold and does not; null: nothing is broken yet. */
  readonly invariant: InvariantId | null;
  readonly facts: FindingFacts;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  /** The line of the program that did it, then earlier ones that led to it. Empty if the recording names no lines. */
  readonly code: readonly CodePointer[];
  /** Where it first happened. */
  readonly step: StepIndex;
  readonly at: Tick;
  /** How often it was seen. */
  readonly times: number;
  /** Where else, but no more than a reader would look at. Empty for a hint. */
  readonly later: readonly Finding[];
}

export type Reason = Finding | Clue;

export const isClue = (reason: Reason): reason is Clue => reason.kind === 'cause' || reason.kind === 'symptom';

/** Why a test failed, as far as its recording shows. */
export interface Explanation {
  /** The test's own words; null: the recording doesn't have them. */
  readonly message: string | null;
  readonly failure: Failure;
  /** null: we can't tell. */
  readonly cause: Reason | null;
  /** What else has to do with the failure, the most telling first. */
  readonly signs: readonly Reason[];
  /** What was looked for, could have been seen, and isn't there. */
  readonly ruledOut: readonly Suspect[];
  /** Where to look first: at the cause, or else at the first sign or broken rule, or else at the failure. */
  readonly step: StepIndex;
}

/** What an explanation tells, in its order. */
export function explainedBy(explanation: Explanation | null): Reason[] {
  return explanation ? [...(explanation.cause ? [explanation.cause] : []), ...explanation.signs] : [];
}

/** The hints that clues tell in more detail. */
const RESTATES: Readonly<Partial<Record<Clue['facts']['code'], FindingFacts['code']>>> = {
  'asks-the-same': 'refused-again-and-again',
  'needs-snapshot': 'refused-again-and-again',
  'votes-not-counted': 'won-without-leading',
  'lock-cycle': 'never-answered',
  'lock-held': 'never-answered',
  'no-answer': 'never-answered',
  'not-woken': 'never-answered',
};

/** The findings that the explanation doesn't tell. */
export function otherFindings({ findings, explanation }: Pick<RecordingInfo, 'findings' | 'explanation'>): Finding[] {
  const told = explainedBy(explanation).map((reason) =>
    isClue(reason) ? RESTATES[reason.facts.code] : reason.facts.code,
  );
  return findings.filter(({ facts }) => !told.includes(facts.code));
}

/** Why a file can't be opened. Lines count from 1. */
export type FileProblem =
  | { readonly code: 'empty' | 'bad-gzip' | 'no-servers' | 'other-page' }
  | { readonly code: 'no-readable-event' | 'damaged-page'; readonly line: number }
  | { readonly code: 'unknown-format'; readonly start: string }
  | { readonly code: 'newer-format'; readonly version: number; readonly known: number }
  | { readonly code: 'past-limit'; readonly limit: RecordingLimit; readonly line: number }
  | EncodingRemark;

interface EncodingRemark extends EncodingProblem {
  readonly code: 'encoding';
}

/** What the user should know about how a file was read. With a `count`, `line` is the first of so many. */
export type Remark =
  | {
      readonly code: 'damaged-lines' | 'other-lines' | 'no-term' | 'other-calls' | 'other-events' | 'no-call';
      readonly count: number;
      readonly line: number;
    }
  | { readonly code: 'cut-line' | 'full' | 'time-goes-back'; readonly line: number }
  /** empty-entries: entries of the logs are written as null. counts-from-zero: the program's first entry has the index 0. */
  | { readonly code: 'empty-entries' | 'counts-from-zero' | 'implied-logs' }
  /** The run seems to take only so many µs. */
  | { readonly code: 'time-unit'; readonly us: number }
  /** Of each server the name in the file, and the one that it has here. */
  | { readonly code: 'renamed'; readonly names: readonly (readonly [string, NodeId])[] }
  | EncodingRemark;

/** The servers' logs can't be read, and those that their messages imply stand in for them. */
export const hasImpliedLogs = ({ remarks }: { readonly remarks: readonly Remark[] }): boolean =>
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

/** What a recording lacks for a rule. `no-case`: nothing, but it never shows what the rule is about. */
export type Lack =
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

export interface Unchecked {
  readonly rule: RecordingRule | ServiceRule;
  readonly code: Lack | ServiceLack;
}

/**
 * fail: a rule was broken, or the test failed. unchecked: no rule could be checked. part: nothing is wrong in what could be read, but
 * some of the run couldn't.
 */
export type Outcome = 'ok' | 'fail' | 'part' | 'unchecked';

/** One of the runs in a file. */
export interface RunSummary {
  readonly title: string;
  readonly line: number;
  readonly outcome: Outcome;
}

/** The key in `Corrections` of the run that the user wants to see, counted from 1. */
export const CHOSEN_RUN = 'run';

/** A recording at a glance. */
export interface RecordingInfo {
  readonly format: RecordingFormat;
  /** The test, or the file's name. */
  readonly title: string;
  readonly verdict: LabVerdict | null;
  readonly servers: readonly NodeId[];
  readonly untold: readonly Missing[];
  readonly steps: StepIndex;
  readonly endsAt: Tick;
  /**
   * A message takes at least 1 ms on the page. Where many came in less, the time shown was this many ms behind the recorded time
   * at most.
   */
  readonly behind: Tick;
  /** Lines that could not be read and were left out, and the first of them (1-based); 0: none. */
  readonly skipped: number;
  readonly firstSkipped: number;
  /** The file ends in the middle, so the rest of the run is missing. */
  readonly isCut: boolean;
  readonly fields: readonly FieldMeaning[];
  /** In the order of time. */
  readonly findings: readonly Finding[];
  /** The first broken rule; if there is none, null. */
  readonly firstWrong: Finding | null;
  /** null: no test has failed. */
  readonly explanation: Explanation | null;
  readonly outcome: Outcome;
  /** Every rule of Raft, and of the service if there is one, is in one of these two lists. A rule is checked if it was applied to at least one case. */
  readonly checked: readonly Unchecked['rule'][];
  readonly unchecked: readonly Unchecked[];
  readonly remarks: readonly Remark[];
  /** Which run of the file this is, from 1, and the line at which it begins. */
  readonly run: number;
  readonly line: number;
  /** All runs of the file. Only the page is told. */
  readonly runs?: readonly RunSummary[];
}
