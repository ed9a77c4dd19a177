// What the page is told about a run that was recorded elsewhere: where it comes from, how its fields were understood, and
// what is wrong with it. The run itself is an ordinary world.

import type { LogIndex, NodeId, StepIndex, Tick } from './ids.ts';
import type { InvariantId } from './invariants.ts';
import type { RuleId } from './rule.ts';

/** The files that can be opened. `notes`: lines that a program printed, without any state. */
export type RecordingFormat = 'trace' | 'etcd' | 'lab-page' | 'raft-viz' | 'notes';

/**
 * What a recording doesn't tell, and the page therefore leaves out. state: terms, votes, roles and logs. votes, logs: only those.
 * terms: they are known only from the messages that a server sends. entries: the commands in the logs. applied: which entries were
 * applied. times: when things happened; only their order is known. No recording tells a server's timers, or what is on its disk.
 */
export type Untold = 'state' | PersistentPart | 'entries' | 'applied' | 'times';

/** Figure 2's persistent state. It takes all of it to check every decision, or to continue the run. */
const PERSISTENT = ['terms', 'votes', 'logs'] as const;
type PersistentPart = (typeof PERSISTENT)[number];

/** The parts of the servers' persistent state that a recording lacks. */
export function missingState(untold: readonly Untold[]): PersistentPart[] {
  return PERSISTENT.filter((part) => untold.includes(part) || untold.includes('state'));
}

/** What the lab's tester said at the end. `said`: its last lines. */
export interface LabVerdict {
  readonly passed: boolean;
  readonly said: readonly string[];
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
  /** A few words: `Two leaders in one term`. */
  readonly title: string;
  /** One or two sentences with the values that disagree, and the section of the paper. */
  readonly detail: string;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  /** Where it first happened. */
  readonly step: StepIndex;
  readonly at: Tick;
  /** How often it was seen. */
  readonly times: number;
  /** Where else, but no more than a reader would look at. Empty for a hint. */
  readonly later: readonly Finding[];
}

/** A recording at a glance. */
export interface RecordingInfo {
  readonly format: RecordingFormat;
  /** The test, or the file's name. */
  readonly title: string;
  readonly verdict: LabVerdict | null;
  readonly servers: readonly NodeId[];
  readonly untold: readonly Untold[];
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
}
