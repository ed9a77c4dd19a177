// What the ordinary logs of a real cluster say about its elections (docs/cluster-logs.md). They have no messages and no entries, and
// their clocks differ, so they don't become a run.
import type { Term } from './ids.ts';
import type { FileProblem } from './recording.ts';

/** `hashicorp`: the library hashicorp/raft, which Consul, Vault, Nomad and rqlite use. */
export type LogSystem = 'etcd' | 'hashicorp';

/** etcd's id in hex, or the address in hashicorp/raft. If a log never names its writer, its file or prefix does. */
export type MemberId = string;

export interface LoggedMember {
  readonly id: MemberId;
  /** The name that its operator gave it, if a log has one. */
  readonly name: string | null;
  /** The files with its own lines. Empty: only others mention it. */
  readonly files: readonly string[];
}

/** A line of a log. */
export interface LogLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** Who wrote it. */
  readonly member: MemberId;
  /** Without colours. A very long line is cut. */
  readonly text: string;
}

export type ElectionCause = 'lost-connection' | 'slow-disk' | 'transfer' | 'restart' | 'first-start' | 'unknown';

/** What the logs show before an election, and the cause that follows from it. */
export const ELECTION_SIGNS = {
  'handed-over': 'transfer',
  'stood-at-once': 'transfer',
  'first-start': 'first-start',
  'leader-stopped': 'restart',
  'leader-restarted': 'restart',
  'majority-restarted': 'restart',
  'member-restarted': 'restart',
  'leader-unreachable': 'lost-connection',
  'leader-gone': 'lost-connection',
  'leader-cut-off': 'lost-connection',
  'leader-slow-disk': 'slow-disk',
  'follower-slow-disk': 'slow-disk',
  'write-failed': 'unknown',
  'late-heartbeats': 'unknown',
  'no-majority': 'unknown',
  'log-breaks-off': 'unknown',
  'found-no-leader': 'unknown',
  'other-slow-disk': 'unknown',
  'connection-trouble': 'unknown',
  'leader-silent': 'unknown',
  'higher-term': 'unknown',
  'not-shown': 'unknown',
} as const satisfies Record<string, ElectionCause>;

export type ElectionSign = keyof typeof ELECTION_SIGNS;

export interface LoggedElection {
  /** The term that was won; null: no log tells it. */
  readonly term: Term | null;
  /** The term in which it began. Lower than `term` if it took several rounds. */
  readonly firstTerm: Term | null;
  /** null: no log says who won, or nobody did. */
  readonly leader: MemberId | null;
  readonly previous: MemberId | null;
  /** As a log writes it: the winner's, if there is one. */
  readonly time: string | null;
  readonly cause: ElectionCause;
  readonly sign: ElectionSign;
  /** The member that the sign is about. */
  readonly about: MemberId | null;
  /** The lines that show the sign and the election, member by member. Who shows the sign comes first. */
  readonly evidence: readonly LogLine[];
}

export type ClusterRemark =
  /** No log has terms for some elections, so the clocks decide their places. */
  | { readonly code: 'by-clock' }
  | { readonly code: 'two-leaders'; readonly term: Term; readonly leaders: readonly MemberId[] }
  | { readonly code: 'term-goes-back'; readonly file: string; readonly line: number }
  /** The lines of several members take turns in a file, and some don't say whose they are. */
  | { readonly code: 'mixed'; readonly file: string }
  | { readonly code: 'cut-file'; readonly file: string };

export interface LoggedCluster {
  readonly system: LogSystem;
  /** etcd's id of the cluster. */
  readonly id: string | null;
  readonly files: readonly string[];
  readonly members: readonly LoggedMember[];
  /** In the order of their terms. */
  readonly elections: readonly LoggedElection[];
  readonly remarks: readonly ClusterRemark[];
}

/** What the page is told about the files that were opened together. */
export interface ClusterReport {
  readonly clusters: readonly LoggedCluster[];
  /** `problem` null: the file can be read, but is no log of a cluster. */
  readonly leftOut: readonly { readonly file: string; readonly problem: FileProblem | null }[];
}

/** Neighbouring lines of a file. `first`: the number of the first. */
export interface LogExcerpt {
  readonly first: number;
  readonly lines: readonly string[];
}
