// Groups log files by cluster, and finds the elections and the status of each cluster.

import { groupBy } from '../../model/base/groupBy.ts';
import { portOf } from './addresses.ts';
import { type EvidenceLine, findElectionCause } from './causes.ts';
import { markDowntime } from './downtime.ts';
import { listProvenElections, type MergedElection, mergeElections } from './elections.ts';
import { markElectionTimes, showsCandidacy } from './electionTimes.ts';
import { addImpliedLeaders } from './impliedLeaders.ts';
import { type LogEvent, type LogEventKind, STATUS_EVENT_KINDS, toLogLine } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { type MemberLog, splitLogsByMember } from './memberLogs.ts';
import { isVoteRequest } from './memberView.ts';
import { addUnfinishedStarts } from './processStarts.ts';
import {
  type ClusterLogWarning,
  ELECTION_SIGNS,
  type ElectionSign,
  type LogExcerpt,
  type LoggedCluster,
  type LoggedElection,
  type LoggedMember,
  type LogSystem,
  type MemberId,
} from './report.ts';
import { type ElectionSpan, firstEventOfKind, splitIntoElectionSpans } from './spans.ts';
import { clusterStatus } from './status.ts';
import { cleanLogLine } from './unwrapLine.ts';

/** An excerpt shows this many lines before and after its main line. */
const CONTEXT_LINES = 8;
/** Consul and Nomad generate UUIDs as ids, which are useless as display names. */
const UUID = /^[0-9a-f]{8}-[0-9a-f-]{27}$/;
const STATUS_KINDS: ReadonlySet<LogEventKind> = new Set(STATUS_EVENT_KINDS);

/** Returns each cluster in the log files, with its elections. The files must have different names. */
export function analyzeClusterLogs(files: readonly ClusterLogFile[]): LoggedCluster[] {
  return byCluster(splitLogsByMember(files)).map((written) => clusterOf(written, files));
}

export function logExcerptAround({ texts }: ClusterLogFile, line: number): LogExcerpt {
  const first = Math.max(1, line - CONTEXT_LINES);
  return { first, lines: texts.slice(first - 1, line + CONTEXT_LINES).map(cleanLogLine) };
}

/** Returns the members that a log's configurations, votes and calls of Raft name. */
function namedIn(lines: readonly LogEvent[]): Set<MemberId> {
  const members = new Set<MemberId>();
  for (const { peer, leader, oldLeader, names = [], voters = [] } of lines) {
    for (const id of [peer, leader, oldLeader, ...voters]) if (id) members.add(id);
    for (const [id] of names) members.add(id);
  }
  return members;
}

const mentionedIn = (log: MemberLog): MemberId[] => [log.member, ...namedIn(log.lines)];

/** An id of etcd is a member's. An address of hashicorp/raft is one too, unless the log's own configuration has others. */
const namesWriter = ({ system, lines }: MemberLog): boolean =>
  lines.some(({ self }) => self) && (system === 'etcd' || !lines.some(({ voters }) => voters?.length));

/** Returns the members that are surely different ones. hashicorp/raft names a member by its id in some lines, and by its address in others. */
function provenMembers(written: readonly MemberLog[]): Set<MemberId> {
  const lines = written.flatMap((log) => log.lines);
  const writers = written.filter(namesWriter).map(({ member }) => member);
  if (written[0]?.system === 'etcd') return new Set([...writers, ...namedIn(lines)]);
  // A leader goes on calling an address for a while after its member was removed.
  const named = [
    ...namedIn(lines.filter((event) => event.kind !== 'disconnected' || event.names?.length || isVoteRequest(event))),
  ];
  const paired = new Set(lines.flatMap(({ names = [] }) => names.map(([address]) => address)));
  const isOnlyWriter = (id: MemberId): boolean => written.every(({ member }) => member === id);
  const hasBareAddress = [...writers, ...named].some((id) => portOf(id) && !paired.has(id) && !isOnlyWriter(id));
  return new Set([...writers, ...named.filter((id) => !hasBareAddress || portOf(id) || paired.has(id))]);
}

const clusterIdIn = (written: readonly MemberLog[]) =>
  written.flatMap(({ lines }) => lines.find(({ cluster }) => cluster)?.cluster ?? [])[0] ?? null;

/** Logs belong to one cluster if they share a member or the cluster id. A log that names no other member joins the first cluster. */
function byCluster(all: readonly MemberLog[]): MemberLog[][] {
  const groups: { system: LogSystem; readonly keys: Set<string>; readonly written: MemberLog[] }[] = [];
  const pieces = [...groupBy(all, (one) => `${one.system} ${one.member} ${clusterIdIn([one])}`).values()];
  const keyed = pieces.map((written) => {
    const id = clusterIdIn(written);
    const keys = new Set(written.flatMap(mentionedIn));
    const isWhole = written.some(({ lines }) => lines.some(({ size }) => size));
    return { system: (written[0] as MemberLog).system, keys, written, id, isAlone: keys.size === 1 && !id && !isWhole };
  });
  for (const { system, keys, written, id, isAlone } of keyed.sort((a, b) => Number(a.isAlone) - Number(b.isAlone))) {
    if (id) keys.add(`cluster ${id}`);
    const ofSystem = groups.filter((group) => group.system === system);
    const shared = ofSystem.filter((group) => [...keys].some((key) => group.keys.has(key)));
    const [home, ...others] = shared.length === 0 && isAlone ? ofSystem.slice(0, 1) : shared;
    if (!home) groups.push({ system, keys, written });
    for (const other of home ? [...others, { keys, written }] : []) {
      for (const key of other.keys) home?.keys.add(key);
      for (const one of other.written.splice(0)) home?.written.push(one);
      other.keys.clear();
    }
  }
  return groups.map(({ written }) => written).filter((written) => written.length > 0);
}

/** Joins the parts of a member's log, which may come from several overlapping files. */
function joinMemberLogs(pieces: readonly MemberLog[]): readonly LogEvent[] {
  const [only, second] = pieces;
  if (only && !second) return only.lines;
  const ms = ({ lines }: MemberLog) => lines.find(({ time }) => time)?.time?.ms ?? 0;
  // Parts of one file keep their order: a clock that was set back is more likely than parts in the wrong order.
  const files = [...groupBy(pieces, ({ lines }) => lines[0]?.file).values()];
  const inOrder = files.sort(([a], [b]) => (a && b ? ms(a) - ms(b) : 0)).flat();
  const seen = new Set<string>();
  return inOrder.flatMap(({ lines }) => {
    const fresh = lines.filter(({ text }) => !seen.has(text));
    for (const { text, time } of lines) if (time) seen.add(text);
    return fresh;
  });
}

/**
 * Returns whether the log includes warnings, and so would show a timeout. In a log filtered for "entering" or "INFO", no
 * candidate seems to have timed out. A member that was a candidate only once may have had no warning to log.
 */
function hasWarnings(lines: readonly LogEvent[]): boolean {
  if (firstEventOfKind(lines, 'times-out', 'tries-again', 'disconnected', 'no-majority')) return true;
  return !!firstEventOfKind(lines, 'connected', 'names') && lines.filter(({ kind }) => kind === 'stands').length === 1;
}

function clusterOf(written: readonly MemberLog[], all: readonly ClusterLogFile[]): LoggedCluster {
  const { system } = written[0] as MemberLog;
  const logs = groupBy(written, ({ member }) => member);
  const names = new Set(written.map(({ lines }) => lines[0]?.file));
  const files = all.filter(({ name }) => names.has(name));
  const joined = new Map(
    [...logs].map(([member, pieces]) => [member, markElectionTimes(member, addImpliedLeaders(joinMemberLogs(pieces)))]),
  );
  const events = addUnfinishedStarts(system, joined, files);
  const spans = [...logs].flatMap(([member, pieces]) => {
    const lines = (events.get(member) ?? []).filter(({ kind }) => !STATUS_KINDS.has(kind));
    return splitIntoElectionSpans(
      member,
      lines,
      system === 'etcd',
      hasWarnings(lines) && !pieces.some(({ isMixed }) => isMixed),
    );
  });
  const members = membersOf(written, logs);
  const { elections, byClock } = mergeElections(spans);
  const size = sizeOf(written) ?? Math.max(3, members.length);
  const mixed = new Set(written.flatMap(({ isMixed, lines }) => (isMixed ? (lines[0]?.file ?? []) : [])));
  const remarks: ClusterLogWarning[] = [
    ...conflicts(elections, spans),
    ...(byClock ? [{ code: 'by-clock' } as const] : []),
    ...[...mixed].map((file) => ({ code: 'mixed', file }) as const),
    ...files.filter(({ isCut }) => isCut).map(({ name }) => ({ code: 'cut-file', file: name }) as const),
  ];
  const status = clusterStatus(system, members, events, elections);
  return {
    system,
    id: clusterIdIn(written),
    files: files.map(({ name }) => name),
    members,
    status: { ...status, periods: markDowntime(system, status.periods, events, files, members.length) },
    elections: listProvenElections(elections).map((election) => toLoggedElection(election, system, size)),
    hasAnnouncements: written.some(({ lines }) => lines.some(({ announced }) => announced !== undefined)),
    remarks,
  };
}

/** Returns the size of the largest configuration in the logs, or null if they list none. */
function sizeOf(written: readonly MemberLog[]): number | null {
  let size = 0;
  for (const { lines } of written)
    for (const event of lines) size = Math.max(size, event.size ?? 0, event.voters?.length ?? 0);
  return size > 0 ? size : null;
}

function membersOf(written: readonly MemberLog[], logs: ReadonlyMap<MemberId, readonly MemberLog[]>): LoggedMember[] {
  const names = new Map<MemberId, string>();
  for (const { member, lines } of written) {
    for (const event of lines) {
      for (const [id, name] of event.names ?? []) if (name !== id && !UUID.test(name)) names.set(id, name);
      if (event.label) names.set(...event.label);
      if (event.name) names.set(member, event.name);
    }
  }
  const matched = provenMembers(written);
  // A member that was replaced keeps its name and gets another id.
  const sameName = groupBy([...names.values()], (name) => name);
  const label = ({ name, id }: LoggedMember) => name ?? id;
  return [...new Set(written.flatMap(mentionedIn))]
    .map((id): LoggedMember => {
      const name = names.get(id);
      const files = new Set((logs.get(id) ?? []).flatMap(({ lines }) => lines[0]?.file ?? []));
      return {
        id,
        name: name !== undefined && sameName.get(name)?.length === 1 ? name : null,
        files: [...files],
        isAnonymous: [...files].some((file) => id === file || id.startsWith(`${file} (`)),
        isUnmatched: !matched.has(id),
      };
    })
    .sort((a, b) => (label(a) < label(b) ? -1 : 1));
}

/** Finds evidence that the logs don't come from one cluster with one history: two leaders in a term, or a term that goes back. */
function conflicts(elections: readonly MergedElection[], spans: readonly ElectionSpan[]): ClusterLogWarning[] {
  const withTerms = elections.filter(({ term }) => term !== null);
  const shared = [...groupBy(withTerms, ({ era, term }) => `${era} ${term}`).values()].find(({ length }) => length > 1);
  const anew = spans.find(({ era }) => era > 0)?.outcome?.event;
  const leaders = shared?.flatMap(({ leader }) => leader ?? []) ?? [];
  return [
    ...(shared ? [{ code: 'two-leaders', term: shared[0]?.term ?? 0, leaders } as const] : []),
    ...(anew ? [{ code: 'term-goes-back', file: anew.file, line: anew.line } as const] : []),
  ];
}

/** Returns the line that shows when an election was won. Without a winner, it's the line with which it began. */
function timeLine({ outcome, spans }: MergedElection, sign: ElectionSign): LogEvent | undefined {
  if (outcome) return outcome.event.datesElection ? outcome.event : undefined;
  // A leader that was killed or paused notices its end late, but one that leaves on purpose doesn't.
  const isPlanned = ['handed-over', 'leader-stopped', 'leader-removed', 'leader-left'].includes(sign);
  return spans.flatMap(({ during }) => during).find((event) => isPlanned || showsCandidacy(event));
}

function toLoggedElection(election: MergedElection, system: LogSystem, size: number): LoggedElection {
  const { term, oldTerm, leader, previous, outcome, spans } = election;
  const { sign, about, lines } = findElectionCause(election, system, size);
  const candidate =
    spans.find(({ member, during }) => member === leader && firstEventOfKind(during, 'times-out', 'stands')) ??
    spans.find(({ during }) => firstEventOfKind(during, 'times-out', 'stands'));
  const candidateEvents = candidate?.during ?? [];
  const candidacyEvents = [
    firstEventOfKind(candidateEvents, 'times-out'),
    candidateEvents.findLast(({ kind }) => kind === 'stands'),
  ];
  const all: EvidenceLine[] = [
    ...lines,
    ...candidacyEvents.flatMap((event) => (event && candidate ? [[candidate.member, event] as const] : [])),
    ...(outcome ? [[outcome.writer, outcome.event] as const] : []),
  ];
  // One line can be evidence twice, as a higher term and as its leader.
  const distinct = new Map(all.map((item) => [`${item[1].file} ${item[1].line} ${item[1].text}`, item]));
  const byWriter = groupBy([...distinct.values()], ([member, { file }]) => `${file} ${member}`);
  const evidence = [...byWriter.values()].flatMap((own) => own.sort(([, a], [, b]) => a.line - b.line));
  return {
    term,
    firstTerm: oldTerm === null ? null : oldTerm + 1,
    leader,
    previous,
    time: timeLine(election, sign)?.time?.text ?? null,
    cause: ELECTION_SIGNS[sign],
    sign,
    about,
    evidence: evidence.map(([member, event]) => toLogLine(member, event)),
  };
}
