// Texts about the elections found in the logs of a real cluster.

import { later, t, type Untranslated } from '../../translations/translate.ts';
import { andList, count, joinWithCommas, plural, sentences } from '../../wording/text/richText.ts';
import { fileProblemText } from '../importers/fileProblemTexts.ts';
import type {
  ClusterLogWarning,
  ClusterReport,
  ElectionCause,
  LoggedCluster,
  LoggedElection,
  LogLine,
  LogSystem,
  MemberId,
} from './report.ts';
import { nameIn, signText, statusDetails, statusSummary, summaryEvidence } from './statusTexts.ts';

export const LOG_SYSTEM_NAMES: Readonly<Record<LogSystem, string>> = { etcd: 'etcd', hashicorp: 'hashicorp/raft' };

export const ELECTION_CAUSE_NAMES: Readonly<Record<ElectionCause, Untranslated>> = {
  'lost-connection': later`lost connection`,
  'slow-disk': later`slow disk`,
  transfer: later`planned transfer`,
  restart: later`restart [as cause]`,
  removed: later`leader removed`,
  'first-start': later`first start`,
  unknown: later`unknown cause`,
};

/** Returns a function that gives a member's name, or its id if it has no name. */
export const memberNameLookup =
  (cluster: LoggedCluster) =>
  (id: MemberId): string =>
    nameIn(cluster, id);

type NameLookup = ReturnType<typeof memberNameLookup>;

export function electionTermText({ term, firstTerm }: LoggedElection): string {
  if (term !== null) return t`term ${term}`;
  return firstTerm === null ? t`no term [as unknown]` : t`term ${firstTerm}+`;
}

/** Says who leads after the election. */
export function electionOutcomeText({ leader, previous }: LoggedElection, nameOf: NameLookup): string {
  if (leader === null) return previous === null ? t`no winner shown` : t`no winner shown after ${nameOf(previous)}`;
  if (previous === null) return t`${nameOf(leader)} leads [as outcome of an election]`;
  return previous === leader
    ? t`${nameOf(leader)} leads again`
    : t`${nameOf(leader)} takes over from ${nameOf(previous)}`;
}

export function electionEvidenceText(election: LoggedElection, cluster: LoggedCluster): string {
  const { term, firstTerm } = election;
  const rounds = term !== null && firstTerm !== null && term > firstTerm;
  return sentences(signText(cluster, election), rounds && t`The election began in term ${firstTerm}.`);
}

export function electionsTitle({ elections, system, status, hasAnnouncements }: LoggedCluster): string {
  const name = LOG_SYSTEM_NAMES[system];
  // An entry without a winner may be the beginning of the next one.
  const proven = elections.filter(({ leader }, i) => leader !== null || i === elections.length - 1).length;
  if (proven < elections.length) return t`At least ${count(proven, 'election')} in these logs of ${name}`;
  if (proven > 0) return t`${count(proven, 'election')} in these logs of ${name}`;
  if (status.refusedVotes.length > 0) return t`Requests for votes, but no whole election in these logs of ${name}`;
  return hasAnnouncements
    ? t`Announcements of a leader, but no whole election in these logs of ${name}`
    : t`No election in these logs of ${name}`;
}

/** Counts the elections by cause, the most frequent first: `3 × lost connection, 1 × restart`. */
export function causeCountsText({ elections }: LoggedCluster): string {
  const causes = Object.entries(ELECTION_CAUSE_NAMES)
    .map(([cause, name]) => ({ name, times: elections.filter((election) => election.cause === cause).length }))
    .filter(({ times }) => times > 0)
    .sort((a, b) => b.times - a.times)
    .map(({ name, times }) => t`${times} × ${t(name)}`);
  return joinWithCommas(...causes);
}

function remarkText(remark: ClusterLogWarning, nameOf: NameLookup): string {
  switch (remark.code) {
    case 'by-clock':
      return t`Some elections have no term in these logs. They are placed by the members’ clocks, which may differ.`;
    case 'two-leaders':
      return t`${andList(remark.leaders.map(nameOf))} are each named as the leader of term ${remark.term}. One Raft cluster can’t have that. Are these logs of different clusters, or were members wiped?`;
    case 'term-goes-back':
      return t`The term goes back in ${remark.file}, line ${remark.line}. The cluster may have been re-created. Its later elections are listed after the earlier ones.`;
    case 'mixed':
      return t`In ${remark.file}, the lines of several members are mixed. Those that don’t name their member were left out, so causes may be missing. Use one file for each member.`;
    case 'cut-file':
      return t`${remark.file} was cut off, so its end is missing. Copy it again.`;
  }
}

/** Returns whether most members may have a leader, because their logs go on without a word about it, or are missing. */
function isMostlySilent({ members, status }: LoggedCluster, absent: number): boolean {
  const isSealed = (id: MemberId) =>
    status.problems.some(({ member, problem }) => member === id && problem === 'sealed');
  const silent = status.members.filter(
    ({ id, process, role }) => process === 'running' && role === 'unknown' && !isSealed(id),
  );
  const others = members.filter(({ files }) => files.length > 0).length - silent.length;
  const isSaid = status.leadership === 'none' && status.members.some(({ role }) => role === 'leaderless');
  return isSaid && silent.length + Math.max(0, absent) > others;
}

/** Returns warnings about how the logs were read and which logs are missing. */
export function clusterLogWarnings(cluster: LoggedCluster): string[] {
  const nameOf = memberNameLookup(cluster);
  const absent = cluster.members.filter(({ files }) => files.length === 0).map(({ id }) => nameOf(id));
  const isUnsure = cluster.elections.some(({ cause, leader }) => cause === 'unknown' || leader === null);
  const unmatched = cluster.members.filter(({ isUnmatched }) => isUnmatched).length;
  // An unmatched log may be that of a member that seems to have none.
  const [surelyAbsent, size] = [absent.length - unmatched, cluster.members.length - unmatched];
  const isMinority = cluster.status.leadership === 'none' && surelyAbsent > size / 2;
  const missing =
    unmatched > 0
      ? t`The logs of the other members may show the cause.`
      : plural(
          absent.length,
          t`The log of ${andList(absent)} is missing. It may show the cause.`,
          t`The logs of ${andList(absent)} are missing. They may show the cause.`,
        );
  return [
    ...cluster.remarks.map((remark) => remarkText(remark, nameOf)),
    ...(surelyAbsent > 0 && isUnsure ? [missing] : []),
    ...(isMinority ? [t`These are the logs of a minority. The other members may have a leader among themselves.`] : []),
    ...(!isMinority && isMostlySilent(cluster, surelyAbsent)
      ? [t`Only a minority says that it has no leader. The other members may have one.`]
      : []),
  ];
}

export const CLUSTER_LOG_DISCLAIMER = later`Causes are likely, not certain. Times are each member’s own. No rule of Raft was checked: logs don’t show enough for that.`;

/** Only their ids prove that two clusters of one system differ. */
export function severalClustersText(all: readonly LoggedCluster[]): string {
  const clusters = all.length;
  return all.some((one) => one.id === null && all.some((other) => other !== one && other.system === one.system))
    ? t`These lines don’t show whether this is one cluster. Logs that name no common member are shown separately.`
    : t`These logs are of ${clusters} different clusters, which have no member in common. Each is shown by itself.`;
}

export function skippedFileText({ file, problem }: ClusterReport['leftOut'][number]): string {
  return problem
    ? fileProblemText(file, problem)
    : t`${file} was left out. None of its lines was recognised as etcd’s or hashicorp/raft’s.`;
}

function electionLine(election: LoggedElection, nameOf: NameLookup): string {
  const what = joinWithCommas(electionTermText(election), election.time, electionOutcomeText(election, nameOf));
  return t`${what}: ${t(ELECTION_CAUSE_NAMES[election.cause])}`;
}

export const logMessageText = ({ message, isVaultStart }: LogLine): string =>
  isVaultStart ? t`${message} (Vault logs this line when it starts)` : message;

const citation = (cited: LogLine): string =>
  `  ${cited.file}:${cited.line}: ${cited.time === null ? '' : `${cited.time} `}${logMessageText(cited)}`;

/** Formats the status as plain text: the state with its reason, what to check next, the evidence, and what else the logs say. */
export function statusReportLines(cluster: LoggedCluster, explanation = ''): string[] {
  const { state, reason, next } = statusSummary(cluster);
  const details = statusDetails(cluster).flatMap(({ text, evidence }) => [text, ...evidence.map(citation)]);
  return [
    sentences(state, reason),
    ...(next ? [next] : []),
    ...summaryEvidence(cluster).map(citation),
    ...(explanation ? [explanation] : []),
    ...(details.length > 0 ? ['', ...details] : []),
  ];
}

/** Formats the elections as plain text, for the terminal or the clipboard. It quotes the raw log lines. */
export function electionReportLines(cluster: LoggedCluster): string[] {
  const nameOf = memberNameLookup(cluster);
  const { status, elections } = cluster;
  const undecided = status.leadership === 'none' && elections.at(-1)?.leader === null ? elections.at(-1) : undefined;
  const named = cluster.members
    .filter(({ isUnmatched, files }, i) => !isUnmatched && (files.length > 0 || !status.members[i]?.isRemoved))
    .map(({ id, name }) => (name === null ? id : `${name} (${id})`));
  return [
    ...(named.length > 0 ? [t`Members that the logs name: ${named.join(', ')}`] : []),
    ...cluster.elections.flatMap((election) => [
      '',
      electionLine(election, nameOf),
      `  ${electionEvidenceText(election, cluster)}`,
      ...(election === undecided
        ? [`  ${sentences(t`These logs show no winner.`, statusSummary(cluster).reason)}`]
        : []),
      ...election.evidence.map(({ file, line, text }) => `  ${file}:${line}: ${text.trim()}`),
    ]),
    '',
    ...(cluster.elections.length > 1 ? [t`In all: ${causeCountsText(cluster)}.`] : []),
    ...clusterLogWarnings(cluster),
    t(CLUSTER_LOG_DISCLAIMER),
  ];
}
