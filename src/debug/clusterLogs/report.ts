// What the ordinary log files of a real cluster say: how it is at their end and why, and its elections (docs/debug/cluster-logs.md).
// These files have no messages, entries or common clock, so they can't be replayed as a run.
import type { Term } from '../../model/base/ids.ts';
import type { FileProblem } from '../recording/recording.ts';

/** The software that wrote a log. `hashicorp` is the library hashicorp/raft, used by Consul, Vault, Nomad and rqlite. */
export type LogSystem = 'etcd' | 'hashicorp';

/** etcd's hex id, or the address in hashicorp/raft. If a log has neither, the id is its file name or line prefix. */
export type MemberId = string;

export interface LoggedMember {
  readonly id: MemberId;
  /** The member's configured name, if a log has it. */
  readonly name: string | null;
  /** The log files that this member wrote. Empty if the member only appears in other members' logs. */
  readonly files: readonly string[];
  /** No line says who wrote its log, so `id` is the file's name. It may be one of the other members. */
  readonly isAnonymous: boolean;
  /** No configuration or vote names `id`. It's only a file, a prefix, an address or an id, which may be that of another member. */
  readonly isUnmatched: boolean;
}

export interface LogLine {
  readonly file: string;
  /** The line number, from 1. */
  readonly line: number;
  /** The member that wrote the line. */
  readonly member: MemberId;
  /** The line without colour codes. A very long line is truncated, and any line ends before its proxy settings. */
  readonly text: string;
  /** The line's message with its error, without prefix, time and level. */
  readonly message: string;
  /** The timestamp as written. */
  readonly time: string | null;
  /** Vault logs this line when it starts, although the message doesn't say so. */
  readonly isVaultStart?: true;
}

export type ElectionCause =
  'lost-connection' | 'slow-disk' | 'transfer' | 'restart' | 'removed' | 'first-start' | 'unknown';

/** Maps each sign that logs can show before an election to the election's cause. */
export const ELECTION_SIGNS = {
  'handed-over': 'transfer',
  'stood-at-once': 'transfer',
  'first-start': 'first-start',
  'first-unseal': 'first-start',
  'leader-removed': 'removed',
  'leader-left': 'removed',
  'all-restarted': 'restart',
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
  'leadership-lost': 'unknown',
  'not-shown': 'unknown',
} as const satisfies Record<string, ElectionCause>;

export type ElectionSign = keyof typeof ELECTION_SIGNS;

export interface LoggedElection {
  /** The term in which the election was won; null if no log shows it. */
  readonly term: Term | null;
  /** The term in which the election started. It is lower than `term` if the election took several rounds. */
  readonly firstTerm: Term | null;
  /** The winner; null if nobody won or no log names the winner. */
  readonly leader: MemberId | null;
  readonly previous: MemberId | null;
  /** The timestamp as written in a log, preferably the winner's; null if no line shows when it happened. */
  readonly time: string | null;
  readonly cause: ElectionCause;
  readonly sign: ElectionSign;
  /** The member that the sign is about. */
  readonly about: MemberId | null;
  /** The log lines that show the sign and the election, grouped by member. The member that shows the sign is first. */
  readonly evidence: readonly LogLine[];
}

export type ClusterLogWarning =
  /** Some elections have no known term, so they are ordered by timestamp. */
  | { readonly code: 'by-clock' }
  | { readonly code: 'two-leaders'; readonly term: Term; readonly leaders: readonly MemberId[] }
  | { readonly code: 'term-goes-back'; readonly file: string; readonly line: number }
  /** A file mixes the lines of several members, and some lines don't name their member. */
  | { readonly code: 'mixed'; readonly file: string }
  | { readonly code: 'cut-file'; readonly file: string };

export interface LogTime {
  /** The timestamp as the program wrote it, or else as the line's prefix has it. */
  readonly text: string;
  /** The time of the outermost prefix, whose clock all lines of a file share. Only differences are meaningful. */
  readonly ms: number;
}

/** Whether the cluster has a leader. */
export type Leadership = 'leader' | 'none' | 'unknown';

export interface MemberStatus {
  readonly id: MemberId;
  /** `unknown` if its log is missing, or ends long before the others. */
  readonly process: 'running' | 'stopped' | 'unknown';
  /** `leaderless`: it stands for election, or says that it has no leader. */
  readonly role: 'leader' | 'follower' | 'leaderless' | 'unknown';
  readonly term: Term | null;
  /** It was removed from the cluster, and not added again. */
  readonly isRemoved: boolean;
}

export type LinkError =
  | 'refused'
  | 'timeout'
  | 'no-route'
  | 'unknown-host'
  | 'certificate'
  /** Only one side uses TLS. */
  | 'tls-mismatch'
  | 'tls'
  | 'cluster-mismatch'
  /** The address is missing or invalid, or points back at the sender's machine. */
  | 'wrong-address'
  /** The other side doesn't know the sender as a member. */
  | 'not-a-member'
  /** The other side's own log shows that it was shut down, that it's a sealed Vault, or that it runs although it refuses calls. */
  | 'stopped'
  | 'sealed'
  | 'not-listening'
  | 'closed'
  | 'other';

/** `from` failed to reach `to`, and no later line says that it succeeded. */
export interface BrokenLink {
  readonly from: MemberId;
  readonly to: MemberId;
  /** The commonest error in the last minute of failures, or what the log of `to` shows behind it. */
  readonly error: LinkError;
  /** The number of failures since the link last worked. */
  readonly count: number;
  /** The last line with the commonest error. */
  readonly evidence: LogLine;
}

/** The last configuration in a member's log. */
export interface LoggedConfiguration {
  readonly member: MemberId;
  readonly voters: readonly MemberId[];
  readonly evidence: LogLine;
}

export type VoteRefusal = 'not-in-configuration' | 'not-a-voter' | 'has-leader' | 'log-behind' | 'unknown';

export interface RefusedVote {
  readonly voter: MemberId;
  readonly candidate: MemberId;
  readonly refusal: VoteRefusal;
  readonly evidence: LogLine;
}

/** What a member can report about itself. Those that say the most about a cause come first. */
export const MEMBER_PROBLEMS = [
  'removed',
  'log-lost',
  'damaged-data',
  'cannot-load',
  'data-differs',
  'disk-full',
  'quota-full',
  'already-bootstrapped',
  'cluster-mismatch',
  'members-mismatch',
  'id-mismatch',
  'address-changed',
  'duplicate-id',
  'bootstrap-conflict',
  'gossip-key',
  'certificate',
  'tls-mismatch',
  'sealed',
  'joins-sealed',
  'cannot-join',
  'no-peers',
  'not-a-voter',
  'unknown-peer',
  'rpc-failed',
  'no-servers',
  'not-initialised',
  'server-without-leader',
] as const;

export type MemberProblemCode = (typeof MEMBER_PROBLEMS)[number];

export interface MemberProblem {
  readonly member: MemberId;
  readonly problem: MemberProblemCode;
  /** The network error in the line, if it has one. */
  readonly error: LinkError | null;
  readonly evidence: LogLine;
}

export const SLOWNESS_KINDS = [
  'slow-sync',
  'late-heartbeat',
  'slow-request',
  'slow-reply',
  'clock-difference',
] as const;

/** The warnings of one kind in a member's whole log. Those from times without a leader are summed up apart. */
export interface Slowness {
  readonly member: MemberId;
  readonly kind: (typeof SLOWNESS_KINDS)[number];
  /** The member had no leader. Requests wait then, so these warnings explain nothing. */
  readonly isWithoutLeader: boolean;
  readonly count: number;
  /** The longest delay or largest difference; null if the lines don't give it. */
  readonly maxMs: number | null;
  /** The last one is in the last minute of the log. */
  readonly isRecent: boolean;
  /** The line with `maxMs`. */
  readonly evidence: LogLine;
}

/** Why nobody wins. If there is or may be a leader, it's the main trouble that the logs show. */
export type StatusReason =
  /** `member` can't reach `peers`, and needs `needs` of them for a majority. */
  | {
      readonly code: 'no-majority';
      readonly member: MemberId;
      readonly peers: readonly MemberId[];
      readonly needs: number;
    }
  /** `member` can't reach `peers`, and has no answer from `silent`. The logs don't prove that this costs it the majority. */
  | {
      readonly code: 'broken-links';
      readonly member: MemberId;
      readonly peers: readonly MemberId[];
      readonly silent: readonly MemberId[];
    }
  /** `member` led, heard from no majority, and stepped down. It can't reach `peers`, which may be empty. */
  | { readonly code: 'stepped-down'; readonly member: MemberId; readonly peers: readonly MemberId[] }
  /** `member` stood although `peers` had a leader, and its higher term ended that leadership. */
  | { readonly code: 'disrupted'; readonly member: MemberId; readonly peers: readonly MemberId[] }
  /** `peers` refuse to vote for `member`. */
  | {
      readonly code: 'votes-refused';
      readonly member: MemberId;
      readonly peers: readonly MemberId[];
      readonly refusal: VoteRefusal;
    }
  | {
      readonly code: 'member-problem';
      readonly member: MemberId;
      readonly problem: MemberProblemCode;
      readonly error: LinkError | null;
    }
  /** `member` asks `peers` for votes again and again, and its log shows neither an answer nor an error. */
  | { readonly code: 'no-answer'; readonly member: MemberId; readonly peers: readonly MemberId[] }
  /** There is no leader, and no line that we know says why. */
  | { readonly code: 'unknown' }
  /** The logs are of a known program, but have no line that we know. */
  | { readonly code: 'nothing-recognised' };

/** A stretch of time, by the members' own clocks. Each period begins where the one before ends. */
export interface LeaderPeriod {
  readonly from: LogTime;
  readonly to: LogTime;
  readonly leadership: Leadership;
  readonly leader: MemberId | null;
  readonly term: Term | null;
}

export interface ClusterStatus {
  readonly leadership: Leadership;
  /** Null unless `leadership` is `leader`, and also if no line names the leader or its term. */
  readonly leader: MemberId | null;
  readonly term: Term | null;
  /** Since when the cluster has had this leader, or none. */
  readonly since: LogTime | null;
  /** False if that may have begun before `since`, because the logs don't go back far enough. */
  readonly isSinceExact: boolean;
  /** Null if the logs show no trouble at their end. */
  readonly reason: StatusReason | null;
  /** The lines that show the state and the reason. */
  readonly evidence: readonly LogLine[];
  /** In the order of the cluster's members. */
  readonly members: readonly MemberStatus[];
  readonly links: readonly BrokenLink[];
  readonly configurations: readonly LoggedConfiguration[];
  readonly refusedVotes: readonly RefusedVote[];
  readonly problems: readonly MemberProblem[];
  readonly slowness: readonly Slowness[];
  /** Empty if the lines have no timestamps. */
  readonly periods: readonly LeaderPeriod[];
}

export interface LoggedCluster {
  readonly system: LogSystem;
  /** etcd's cluster id. */
  readonly id: string | null;
  readonly files: readonly string[];
  readonly members: readonly LoggedMember[];
  /** How the cluster is at the end of the logs. */
  readonly status: ClusterStatus;
  /** Sorted by term. */
  readonly elections: readonly LoggedElection[];
  /** Whether a log has Consul's “New leader elected”, which may be about an earlier election. */
  readonly hasAnnouncements: boolean;
  readonly remarks: readonly ClusterLogWarning[];
}

/** The result of analysing all log files that were opened together. */
export interface ClusterReport {
  readonly clusters: readonly LoggedCluster[];
  /** The files that weren't used. `problem` is null if a file is readable but isn't a cluster's log. */
  readonly leftOut: readonly { readonly file: string; readonly problem: FileProblem | null }[];
}

/** Consecutive lines of a file. `first` is the number of the first line. */
export interface LogExcerpt {
  readonly first: number;
  readonly lines: readonly string[];
}
