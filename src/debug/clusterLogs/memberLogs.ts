// Finds out which member wrote which log lines. Many lines don't name their writer, and a file may have lines of several members.
import { groupBy } from '../../model/base/groupBy.ts';
import { withAnnouncedLeaders } from './impliedLeaders.ts';
import { ANY_ADDRESS, type LogEvent } from './logEvent.ts';
import type { ClusterLogFile, LogStream } from './logFile.ts';
import { hasYear, withYear } from './logTime.ts';
import { areSimultaneous, hasSeveralWriters } from './mergedLogs.ts';
import type { LogSystem, MemberId } from './report.ts';
import { msBetween } from './spans.ts';

/** Consecutive log lines of one member. */
export interface MemberLog {
  readonly system: LogSystem;
  readonly member: MemberId;
  readonly lines: readonly LogEvent[];
  /** True if the lines were interleaved with another member's. Lines that don't name their writer are then missing. */
  readonly isMixed: boolean;
}

/** Rounding and goroutine scheduling explain smaller steps back in time. A larger step starts another log. */
export const MAX_STEP_BACK_MS = 2000;

export function splitLogsByMember(files: readonly ClusterLogFile[]): MemberLog[] {
  const everywhere = addressesIn(files.flatMap(({ streams }) => streams));
  const configured = files.flatMap(({ streams }) => streams.flatMap(({ lines }) => [...configuredIn(lines)]));
  const labels = files.flatMap(({ streams }) => streams.flatMap(({ lines }) => lines.filter(({ label }) => label)));
  const times = files.flatMap(({ streams }) => streams.flatMap(({ lines }) => lines.flatMap(({ time }) => time ?? [])));
  const nearMs = (times.find(hasYear) ?? times[0])?.ms ?? 0;
  return files.flatMap(({ name, streams }) => {
    const addresses = addressesIn(streams);
    const resolved = streams.map((stream) => ({
      ...stream,
      lines: oldestFirst(withYears(stream.lines, nearMs)).map((event) =>
        withAddresses(event, (id) => addresses.get(id) ?? everywhere.get(id)),
      ),
    }));
    return [...groupBy(withoutSecondTags(resolved), ({ system, source }) => `${system} ${source}`).values()]
      .flatMap(joinProcesses)
      .flatMap((stream) => divide(stream, stream.source === '' ? name : stream.source, configured))
      .map((log) => ({ ...log, lines: withAnnouncedLeaders(withoutStaleLeases(log.lines), labels) }));
  });
}

/** These lines show that a member is no pre-candidate any more. */
const ENDS_PRE_VOTE: readonly LogEvent['kind'][] = ['stands', 'leads', 'follows', 'starts'];

/** A pre-candidate logs its role again at each timeout, and timeouts are shorter than this. */
const PRE_VOTE_MS = 10_000;

/**
 * Takes the reason from the votes that a pre-candidate refuses for a lease. In old versions of etcd's library, it keeps
 * the lease of the leader that it has lost, so that is no sign of a leader. An excerpt may lack the end of a PreVote,
 * so the refusal must come soon after its start, and in the same term.
 */
function withoutStaleLeases(lines: readonly LogEvent[]): LogEvent[] {
  let start: LogEvent | undefined;
  return lines.map((event) => {
    if (event.isPreCandidate) start = event;
    else if (event.isPreCandidate === false || ENDS_PRE_VOTE.includes(event.kind)) start = undefined;
    const isInPreVote = start && start.term === event.term && (msBetween(start, event) ?? 0) <= PRE_VOTE_MS;
    return isInPreVote && event.refusal === 'has-leader' ? { ...event, refusal: undefined } : event;
  });
}

/** A line without a year takes it from the line before. The first takes it from `firstMs`. */
function withYears(lines: readonly LogEvent[], firstMs: number): LogEvent[] {
  let nearMs = firstMs;
  return lines.map((event) => {
    const time = event.time && withYear(event.time, nearMs);
    nearMs = time?.ms ?? nearMs;
    return time === event.time ? event : { ...event, time };
  });
}

/** Maps member ids to addresses, because hashicorp/raft logs sometimes the id and sometimes the address. */
function addressesIn(streams: readonly LogStream[]): Map<string, MemberId> {
  const names = streams.flatMap(({ lines }) => lines.flatMap((event) => event.names ?? []));
  return new Map(names.filter(([address]) => !ANY_ADDRESS.test(address)).map(([address, id]) => [id, address]));
}

function withAddresses(event: LogEvent, addressOf: (id: string) => MemberId | undefined): LogEvent {
  const memberOf = (id: string | undefined) => (id && ANY_ADDRESS.test(id) ? undefined : id && (addressOf(id) ?? id));
  const [self, peer, leader] = [event.self, event.peer, event.leader].map(memberOf);
  if (self === event.self && peer === event.peer && leader === event.leader) return event;
  return { ...event, self, peer, leader, kind: event.kind === 'follows' && !peer ? 'has-leader' : event.kind };
}

/** Returns 1 if `to` is later. A log can mix whole seconds with exact times, and then only the seconds can be compared. */
const compareTimes = (from: number, to: number): number =>
  Math.sign(from % 1000 === 0 || to % 1000 === 0 ? Math.floor(to / 1000) - Math.floor(from / 1000) : to - from);

/** `journalctl -r` and most log viewers put the newest line first. */
export function oldestFirst<Line extends LogEvent>(lines: readonly Line[]): readonly Line[] {
  const times = lines.flatMap(({ time }) => (time ? [time.ms] : []));
  const steps = times.slice(1).map((ms, i) => compareTimes(times[i] ?? ms, ms));
  const backwards = steps.filter((step) => step < 0).length;
  return backwards > 2 * steps.filter((step) => step > 0).length ? lines.toReversed() : lines;
}

const namedWriters = (lines: readonly LogEvent[]) =>
  new Set(lines.flatMap(({ self }) => (self === undefined ? [] : [self])));

/**
 * Syslog may have one process under two tags: its own, and for stderr that of the script that started it. The process id alone
 * doesn't show that, because Docker logs all containers under its own id.
 */
function withoutSecondTags(streams: readonly LogStream[]): LogStream[] {
  const hostOf = ({ source }: LogStream): string => source.split(' ')[0] ?? '';
  const byHost = groupBy(streams, hostOf);
  return streams.flatMap((stream) => {
    const others = (byHost.get(hostOf(stream)) ?? []).filter(({ source }) => source !== stream.source);
    const own = others.find(
      ({ source, process }) => source.endsWith(' etcd') && process !== '' && process === stream.process,
    );
    if (own) return { ...stream, source: own.source };
    return others.some((other) => onlyRepeats(stream, other)) ? [] : stream;
  });
}

/** Returns whether a stream has nothing but problems that a named writer reports too. */
const onlyRepeats = ({ lines }: LogStream, other: LogStream): boolean =>
  lines.every(
    ({ kind, self, problem }) =>
      kind === 'unrecognised' || (!self && problem && other.lines.some((event) => event.problem === problem)),
  ) && namedWriters(other.lines).size > 0;

/** Merges the processes of one systemd unit, as restarts of one member, unless their lines name several writers. */
function joinProcesses(streams: readonly LogStream[]): readonly LogStream[] {
  const lines = streams.flatMap((stream) => stream.lines);
  const [first] = streams;
  if (!first || streams.length === 1 || namedWriters(lines).size > 1) return streams;
  return [{ ...first, lines: oldestFirst(lines.toSorted((a, b) => a.line - b.line)) }];
}

/**
 * Splits a stream by writer. `label` names a writer that can't be identified. `known` has the members of all files'
 * configurations.
 */
function divide({ system, lines }: LogStream, label: string, known: readonly MemberId[]): MemberLog[] {
  // A jump back in time shows where two files were concatenated.
  const pieces = cutBefore(
    lines,
    ({ time }, before) => !!time && !!before.time && time.ms < before.time.ms - MAX_STEP_BACK_MS,
  );
  const [only, second] = namedWriters(lines);
  const own = second === undefined ? pieces.find((piece) => namedWriters(piece).size > 0) : undefined;
  const isMerged = (part: readonly LogEvent[], writer: MemberId | undefined): boolean =>
    hasSeveralWriters(system, part, writer);
  return pieces.flatMap((piece, i): MemberLog[] => {
    const [member, ...others] = namedWriters(piece);
    if (member !== undefined) {
      const logs = others.length > 0 ? separate(system, piece) : [{ system, member, lines: piece, isMixed: false }];
      return logs.some((log) => isMerged(log.lines, log.member)) ? separate(system, piece, true) : logs;
    }
    if (only && own && (system === 'etcd' || !(areSimultaneous(piece, own) || isMerged(piece, only))))
      return [{ system, member: only, lines: piece, isMixed: false }];
    const unnamed = pieces.length === 1 ? label : `${label} (${i + 1})`;
    const possible = isMerged(piece, undefined) ? [] : possibleWriters(piece, known);
    const writer = possible?.length === 1 ? possible[0] : firstServerIn(piece, possible);
    const whole = { system, member: writer ?? unnamed, lines: piece };
    if (possible?.length !== 0) return [{ ...whole, isMixed: false }];
    // No single member can have written the log, for example because it names them all as peers.
    return [{ ...whole, lines: piece.map((event) => ({ ...event, kind: 'names', isByLeader: false })), isMixed: true }];
  });
}

function cutBefore(lines: readonly LogEvent[], isBorder: (event: LogEvent, before: LogEvent) => boolean): LogEvent[][] {
  const pieces: LogEvent[][] = [];
  let before: LogEvent | undefined;
  for (const event of lines) {
    if (!before || isBorder(event, before)) pieces.push([]);
    pieces.at(-1)?.push(event);
    if (event.time || !before) before = event;
  }
  return pieces;
}

const configuredIn = (lines: readonly LogEvent[]) =>
  new Set(lines.flatMap(({ size, names = [] }) => (size ? names.map(([address]) => address) : [])));

/**
 * hashicorp/raft's JSON never names its writer, so this returns the members that the log never names as peers. Null if the
 * members are unknown.
 */
function possibleWriters(lines: readonly LogEvent[], known: readonly MemberId[]): MemberId[] | null {
  const configured = configuredIn(lines);
  const peers = new Set(lines.map(({ peer }) => peer));
  const left = [...(configured.size > 0 ? configured : new Set(known))].filter((address) => !peers.has(address));
  // A log that names none of the known members may be of a server that hasn't joined them.
  return configured.size > 0 || (left.length > 0 && known.some((address) => peers.has(address))) ? left : null;
}

/** The first server that Consul or Nomad adds after its start is itself. */
function firstServerIn(lines: readonly LogEvent[], possible: readonly MemberId[] | null): MemberId | undefined {
  const start = lines.findLastIndex(({ kind }) => kind === 'starts');
  const address = start < 0 ? undefined : lines.slice(start).find(({ label }) => label)?.label?.[0];
  return address && (possible?.includes(address) ?? true) ? address : undefined;
}

/** Separates the lines of several members that have no prefix. The logs may be concatenated or interleaved by time. */
function separate(system: LogSystem, lines: readonly LogEvent[], isMerged = false): MemberLog[] {
  const named = lines.filter(({ self }) => self !== undefined);
  const turns = named.filter(({ self }, i) => self !== named[i - 1]?.self).length;
  const isMixed = isMerged || turns > namedWriters(named).size;
  const owned: LogEvent[] = [];
  let waiting: LogEvent[] = [];
  for (const event of lines) {
    const { self } = event;
    if (self === undefined) waiting.push(event);
    else {
      const isOwn = !isMixed && self === (owned.at(-1)?.self ?? self);
      for (const one of isOwn ? waiting : waiting.slice(-1).filter((last) => announces(last, event)))
        owned.push({ ...one, self });
      owned.push(event);
      waiting = [];
    }
  }
  const last = owned.at(-1)?.self;
  if (!isMixed) for (const one of waiting) owned.push({ ...one, self: last });
  return [...groupBy(owned, ({ self }) => self ?? '')].map(([member, own]) => ({
    system,
    member,
    lines: own,
    isMixed,
  }));
}

/** hashicorp/raft writes these lines without the writer's name, right before a line that has the name. */
const announces = ({ kind }: LogEvent, next: LogEvent): boolean =>
  ((kind === 'times-out' || kind === 'tries-again') && next.kind === 'stands') ||
  (kind === 'leads' && next.kind === 'leads');
