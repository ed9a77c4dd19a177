// The events in the log of a real cluster, in the same form for etcd and hashicorp/raft.

import type { Term } from '../../model/base/ids.ts';
import type { LinkError, LogLine, LogSystem, LogTime, MemberId, MemberProblemCode, VoteRefusal } from './report.ts';
import { readableMessage, type UnwrappedLogLine } from './unwrapLine.ts';

export type LogEventKind =
  | 'starts'
  /** The member was asked to shut down. */
  | 'stops'
  /** The member's election timeout expired. `peer` is its silent leader, if the line names it, and `term` its current term. */
  | 'times-out'
  /** The member's election ended without a winner, so it starts another. */
  | 'tries-again'
  | 'stands'
  | 'votes'
  | 'leads'
  /** The member has learned that `peer` is the leader. */
  | 'follows'
  /** The member has lost its leader, `peer`. */
  | 'loses-leader'
  /** The member has become a follower, and the line doesn't say why. */
  | 'steps-down'
  /** Consul or Nomad says that this member no longer leads. That line may come after later lines of the library. */
  | 'loses-leadership'
  /** The member has received a higher term from `peer`. */
  | 'hears-term'
  | 'no-majority'
  /** The leader starts a leadership transfer. `peer` is the target, if the line names it. */
  | 'hands-over'
  /** The leader has asked this member to start an election (TimeoutNow). */
  | 'takes-over'
  /** The connection to `peer` has failed. */
  | 'disconnected'
  | 'connected'
  | 'slow-sync'
  | 'late-heartbeat'
  | 'write-failed'
  /** The line only gives names or ids of members. */
  | 'names'
  /** `peer` was removed from the cluster. Without `peer`, it's the writer. */
  | 'removed'
  /** The member was asked to leave the cluster. */
  | 'leaves'
  /** Vault was initialised. It then starts its Raft a second time. */
  | 'initialised'
  | StatusEventKind;

/** These events tell how the cluster is, but aren't used to find elections. */
export const STATUS_EVENT_KINDS = [
  /** A probe of `peer` has failed. The result may be a few seconds old. */
  'probe-failed',
  /** The member asks `peer` for its vote. */
  'asks',
  /** `peer` has answered that, with a `refusal` or its vote. */
  'answered',
  /** The member refuses to vote for `peer`. */
  'refuses-vote',
  /** The member says that it has no leader, or that it has one. */
  'no-leader',
  'has-leader',
  /** Consul or Nomad says that this member leads. That line may be late too. */
  'gains-leadership',
  /** The line only shows that the member replicates its log. */
  'replicates',
  /** etcd's alarm for a full quota has ended. */
  'disarmed',
  /** Consul, Nomad or Vault has found the other members. */
  'joined',
  /** The member's next process has begun, and the log doesn't show that its Raft has started. */
  'begins',
  /** Vault's process has started. Its Raft starts only when it's unsealed. */
  'starts-sealed',
  'unsealed',
  /** The line only says how a member is called. */
  'label',
  /** The line only has a `problem`, or only `voters` or `quorum`. */
  'problem',
  'configuration',
  'slow-request',
  'slow-reply',
  'clock-difference',
  /** The line only shows which program wrote the log, or how long the log goes on. */
  'unrecognised',
] as const;

type StatusEventKind = (typeof STATUS_EVENT_KINDS)[number];

/**
 * refused: no connection could be made. closed: the other side closed the connection. timeout: the connection is open but silent,
 * which also happens if the other side is paused.
 */
export type ConnectionFailure = 'refused' | 'closed' | 'timeout';

export interface ParsedLogLine {
  readonly kind: LogEventKind;
  /** The member that wrote the line, if the line names it. */
  readonly self?: MemberId | undefined;
  /** The other member that the line is about. It's the writer itself only if the writer is named as leader. '' means "nobody". */
  readonly peer?: MemberId | undefined;
  readonly term?: Term | undefined;
  /** The term of the member that wrote the line, before this event. */
  readonly oldTerm?: Term | undefined;
  /** The previous leader, if the line reports a change of leader. */
  readonly oldLeader?: MemberId | undefined;
  readonly failure?: ConnectionFailure | undefined;
  /** The writer's leader, in a line about something else. */
  readonly leader?: MemberId | undefined;
  /** Only a leader logs this line. It may come a little after the leader has stepped down. */
  readonly isByLeader?: boolean | undefined;
  /** True if the writer has become a pre-candidate, and false if it has become a follower. */
  readonly isPreCandidate?: boolean | undefined;
  readonly refusal?: VoteRefusal | undefined;
  readonly problem?: MemberProblemCode | undefined;
  /** All voters of the writer's configuration. */
  readonly voters?: readonly MemberId[] | undefined;
  /** The number of votes that the writer needs. */
  readonly quorum?: number | undefined;
  /** The duration of what was slow, or the difference between two clocks. */
  readonly tookMs?: number | undefined;
  /** Pairs of member id and name. In hashicorp/raft, other lines may use the name instead of the id. */
  readonly names?: readonly (readonly [MemberId, string])[] | undefined;
  /** The address and name of a server of Consul or Nomad. It may belong to another region's cluster. */
  readonly label?: readonly [MemberId, string] | undefined;
  /** The name of the server that Consul announces as the new leader. */
  readonly announced?: string | undefined;
  /** The name of the member that wrote the line. */
  readonly name?: string | undefined;
  /** The number of members in the cluster. If this is set, `names` lists all members. */
  readonly size?: number | undefined;
  readonly cluster?: string | undefined;
}

/** A wildcard listen address, such as 0.0.0.0:8300. It doesn't identify a member. */
export const ANY_ADDRESS = /^(?:0\.0\.0\.0|\[::\])?:\d+$/;

/** A parsed log line, with its file, line number and time. */
export interface LogEvent extends ParsedLogLine, Pick<LogLine, 'file' | 'line' | 'text'> {
  readonly time: LogTime | null;
  /** The line names a leader at the time of its election (electionTimes.ts). */
  readonly datesElection?: boolean;
}

/** Matches the rest of a line from its first proxy setting, in text or JSON. A proxy's address may contain a password. */
const PROXY_SETTINGS = /(?:: |,\\?")?(?:https?|no)_proxy[=\\"].*/s;

export function toLogLine(member: MemberId, { kind, file, line, text: raw, time }: LogEvent): LogLine {
  const text = raw.replace(PROXY_SETTINGS, ' …');
  return {
    file,
    line,
    member,
    text,
    message: readableMessage(text),
    time: time?.text ?? null,
    ...(kind === 'starts-sealed' && { isVaultStart: true }),
  };
}

/** Recognises and parses the log lines of one system, such as etcd. */
export interface LogFormat {
  readonly system: LogSystem;
  /** A fast filter that rejects nearly all irrelevant lines. */
  readonly hint: RegExp;
  /** Matches lines that only this system prints. A student's Raft may also print "became leader at term 2". */
  readonly proof: RegExp;
  /** Matches the system's own messages, or a common logger's name. A student's Raft could print a few of them too. */
  readonly phrases: RegExp;
  /** Matches lines that show the program even if we don't know their message. */
  readonly signature: RegExp;
  readonly read: (line: UnwrappedLogLine) => ParsedLogLine | null;
}

/** A regular expression for a log message, and a function that builds the event from its groups and the whole line. */
export type LogPattern = readonly [
  RegExp,
  (groups: readonly (string | undefined)[], text: string) => ParsedLogLine | null,
];

export function matchLogPatterns(
  patterns: readonly LogPattern[],
  { message, text }: UnwrappedLogLine,
): ParsedLogLine | null {
  for (const [pattern, read] of patterns) {
    const found = pattern.exec(message);
    if (found) return read(found.slice(1), text);
  }
  return null;
}

export function parseTerm(digits: string | null | undefined): Term | undefined {
  return digits && Number.isSafeInteger(Number(digits)) ? Number(digits) : undefined;
}

const MS_PER_UNIT: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  µs: 0.001,
  ns: 0.000_001,
};

/** Parses a Go duration such as `1m2.5s`. A number without a unit means seconds. */
export function durationMs(text: string | null | undefined): number | undefined {
  const parts = [...(text ?? '').slice(0, 40).matchAll(/(\d+(?:\.\d+)?)(ms|µs|ns|h|m|s)?/g)];
  if (parts.length === 0) return undefined;
  return parts.reduce((sum, [, amount, unit = 's']) => sum + Number(amount) * (MS_PER_UNIT[unit] ?? 0), 0);
}

/** A pattern for a line in which a member reports a problem of its own. */
export const problemPattern = (message: RegExp, problem: MemberProblemCode): LogPattern => [
  message,
  () => ({ kind: 'problem', problem }),
];

/** Marks the pattern of a line that only a leader logs. */
export const leaderPattern = (
  message: RegExp,
  read: (...found: Parameters<LogPattern[1]>) => ParsedLogLine,
): LogPattern => [message, (groups, text) => ({ ...read(groups, text), isByLeader: true })];

/** The errors of Go's `net`, `net/http` and `crypto/tls`, and of etcd's transport. The first match counts. */
const LINK_ERRORS: readonly (readonly [RegExp, LinkError])[] = [
  [/cluster ID mismatch/i, 'cluster-mismatch'],
  [/failed to find local node|permanently removed/, 'not-a-member'],
  [
    /missing (?:port in )?address|too many colons|unsupported protocol scheme|dial tcp (?:0\.0\.0\.0|\[::\]):\d+: /,
    'wrong-address',
  ],
  [/x509: |tls: [\w ']*certificate|does not match any of DNSNames/, 'certificate'],
  [
    /not look like a TLS handshake|HTTP response to HTTPS|HTTP request to an HTTPS|malformed HTTP response \W+x15|oversized record/,
    'tls-mismatch',
  ],
  [/no such host|\blookup [\w.-]+(?: on \S+)?: /, 'unknown-host'],
  [/connection refused|actively refused/, 'refused'],
  [/no route to host|network is unreachable|host is (?:down|unreachable)/, 'no-route'],
  [
    /i\/o timeout|deadline (?:exceeded|reached)|connection timed out|operation timed out|Timeout exceeded|handshake timeout/,
    'timeout',
  ],
  [/tls: /, 'tls'],
  [/\bEOF\b|connection reset|broken pipe|forcibly closed/, 'closed'],
];

export const linkErrorIn = (text: string): LinkError | undefined => LINK_ERRORS.find(([form]) => form.test(text))?.[1];

/** Returns the problem that a failed TLS handshake shows, or null for other errors. A port scan also causes those. */
export function handshakeProblemIn(text: string): ParsedLogLine | null {
  const error = linkErrorIn(text);
  return error === 'certificate' || error === 'tls-mismatch' ? { kind: 'problem', problem: error } : null;
}

/** Classifies the error message of Go's `net` package in a log line. */
export function connectionFailureIn(text: string): ConnectionFailure | undefined {
  if (/dial tcp|connection refused|no route to host|network is unreachable/.test(text)) return 'refused';
  if (/i\/o timeout|deadline exceeded|timed out/.test(text)) return 'timeout';
  return /\bEOF\b|connection reset|broken pipe/.test(text) ? 'closed' : undefined;
}
