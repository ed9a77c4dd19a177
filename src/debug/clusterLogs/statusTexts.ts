// Texts about how a real cluster is at the end of its logs, why, and what to check next.
import { groupBy } from '../../model/base/groupBy.ts';
import { t } from '../../translations/translate.ts';
import { andList, orList, plural, sentences } from '../../wording/text/richText.ts';
import { DATA_PROBLEMS, LINK_ERROR_TEXTS, PROBLEM_TEXTS, REFUSAL_TEXTS, SLOWNESS_TEXTS } from './clusterTroubles.ts';
import type {
  BrokenLink,
  LoggedCluster,
  LoggedElection,
  LogLine,
  MemberId,
  MemberProblem,
  Slowness,
  StatusReason,
} from './report.ts';
import { SLOWNESS_KINDS } from './report.ts';
import { SIGN_TEXTS } from './signTexts.ts';

/** A statement about the cluster, with the lines that show it. */
export interface StatusDetail {
  readonly text: string;
  readonly evidence: readonly LogLine[];
}

/** The first lines of a report. */
export interface StatusSummary {
  /** Whether there is a leader, and since when. */
  readonly state: string;
  /** Why, or the main trouble; '' if there is none. */
  readonly reason: string;
  /** What to check next; '' if there is nothing. */
  readonly next: string;
}

const hasOneLog = ({ members }: LoggedCluster): boolean => members.filter(({ files }) => files.length > 0).length === 1;

/** Names a member inside a sentence. The id of an anonymous member is its file. */
export function nameIn(cluster: LoggedCluster, id: MemberId): string {
  const member = cluster.members.find((one) => one.id === id);
  if (!member?.isAnonymous) return member?.name ?? id;
  return hasOneLog(cluster) ? t`this member` : t`the member in ${id}`;
}

/** Names a member at the start of a sentence. */
function subject(cluster: LoggedCluster, id: MemberId): string {
  if (!cluster.members.find((member) => member.id === id)?.isAnonymous) return nameIn(cluster, id);
  return hasOneLog(cluster) ? t`This member` : t`The member in ${id}`;
}

/** Returns the members that have logs, if all of them were shut down and nothing was wrong before. */
function shutDownMembers({ members, status }: LoggedCluster): MemberId[] {
  const logged = status.members.filter((_, i) => members[i]?.files.length);
  const isCalm = status.leadership === 'unknown' && status.reason === null;
  return isCalm && logged.every(({ process }) => process === 'stopped') ? logged.map(({ id }) => id) : [];
}

const HALF_DAY_MS = 12 * 3_600_000;

function stateText(cluster: LoggedCluster): string {
  const { leadership, leader, term, since, isSinceExact, periods, reason } = cluster.status;
  const isLongAgo = since && (periods.at(-1)?.to.ms ?? 0) - since.ms > HALF_DAY_MS;
  const time = since && ((!isLongAgo && /\d\d:\d\d:\d\d/.exec(since.text)?.[0]) || since.text);
  if (reason?.code === 'nothing-recognised') return t`No line in these logs was recognised.`;
  const stopped = shutDownMembers(cluster).map((id) => nameIn(cluster, id));
  if (stopped.length > 0) return t`These logs end with the shutdown of ${andList(stopped)}.`;
  if (leadership === 'unknown') return t`These logs don’t show whether there is a leader at their end.`;
  if (leadership === 'none') {
    if (!time) return t`No leader at the end of these logs.`;
    return isSinceExact ? t`No leader since ${time}.` : t`No leader since ${time} or earlier.`;
  }
  if (leader === null) return t`There is a leader at the end of these logs.`;
  const who = subject(cluster, leader);
  // The line of hashicorp/raft that shows a leader may be of a later term than its last known win.
  if (term !== null && !isSinceExact && cluster.system === 'etcd')
    return t`${who} leads at the end of these logs, in term ${term}.`;
  if (term === null || !time || !isSinceExact) return t`${who} leads at the end of these logs.`;
  return t`${who} leads at the end of these logs, in term ${term}, since ${time}.`;
}

/** Has one sentence for each error among the links, which are all from one member. */
function linksText(cluster: LoggedCluster, links: readonly BrokenLink[]): string {
  const texts = [...groupBy(links, ({ error }) => error)].map(([error, same], i) => {
    const who = subject(cluster, same[0]?.from ?? '');
    const peers = orList(same.map(({ to }) => nameIn(cluster, to)));
    const why = t(LINK_ERROR_TEXTS[error].why);
    return i === 0 ? t`${who} can’t reach ${peers}: ${why}.` : t`It can’t reach ${peers}: ${why}.`;
  });
  return sentences(...texts);
}

type Problem = Omit<MemberProblem, 'evidence'>;

const problemKey = ({ problem, error }: Problem): string => `${problem} ${error}`;

/** Returns the problem, with the other members that have it too, and what to check. */
function sharedProblemTexts(cluster: LoggedCluster, first: Problem): [string, string] {
  const [text, check] = problemTexts(cluster, first);
  const ids = cluster.status.problems
    .filter((one) => one.member !== first.member && problemKey(one) === problemKey(first))
    .map(({ member }) => member);
  if (ids.length === 0) return [text, check];
  // Two files or prefixes may be of one member.
  if (cluster.members.some(({ id, isUnmatched }) => isUnmatched && (id === first.member || ids.includes(id))))
    return [sentences(text, t`The lines of ${andList(ids)} say the same.`), check];
  const others = ids.map((id) => nameIn(cluster, id));
  return [sentences(text, t`The same goes for ${andList(others)}.`), check];
}

/** Whether the logs show a leader, at their end or before. */
const showsLeader = ({ status }: LoggedCluster): boolean =>
  [status, ...status.periods].some(({ leadership }) => leadership === 'leader');

function problemTexts(cluster: LoggedCluster, { member, problem, error }: Problem): [string, string] {
  const [text, check] = PROBLEM_TEXTS[problem];
  const who = subject(cluster, member);
  const voters = cluster.status.configurations.find((one) => one.member === member)?.voters ?? [];
  if (problem === 'address-changed')
    return [sentences(text(who), t`The voters in it are at ${andList(voters)}.`), t(check)];
  // Where a member has led, a Vault is initialised already. Initialising another would start a second cluster.
  if (problem === 'not-initialised' && showsLeader(cluster)) return [text(who), ''];
  if (problem === 'joins-sealed' && showsLeader(cluster)) return [text(who), t(LINK_ERROR_TEXTS.sealed.check)];
  if (DATA_PROBLEMS.includes(problem)) {
    const confirm = t`First confirm that it’s the right member: find the line that reports this in its own log, on its machine.`;
    return [text(who), sentences(confirm, t(check))];
  }
  if (!error || (problem !== 'cannot-join' && problem !== 'rpc-failed')) return [text(who), t(check)];
  const why = t(LINK_ERROR_TEXTS[error].why);
  return [
    problem === 'cannot-join' ? t`${who} can’t join the cluster: ${why}.` : t`${who} can’t reach a server: ${why}.`,
    t(LINK_ERROR_TEXTS[error].check),
  ];
}

function needsText(needs: number, peers: number): string {
  if (peers === 1) return t`It needs that member for a majority.`;
  return plural(needs, t`It needs one of them for a majority.`, t`It needs ${needs} of them for a majority.`);
}

/** Returns the reason, and what to check. */
function reasonTexts(cluster: LoggedCluster, reason: StatusReason): [string, string] {
  const moreLogs = t`Add the logs of the other members, from the same time.`;
  if (reason.code === 'nothing-recognised')
    return ['', t`Add the lines from the time of the trouble, with warnings and errors.`];
  if (reason.code === 'unknown')
    return [t`No line that was recognised says why.`, t`Add the warnings and errors of all members, from their start.`];
  if (reason.code === 'member-problem') return sharedProblemTexts(cluster, reason);
  const who = subject(cluster, reason.member);
  const peers = andList(reason.peers.map((id) => nameIn(cluster, id)));
  if (reason.code === 'no-answer')
    return [t`${who} keeps asking ${peers} for a vote. Its log shows no answer.`, moreLogs];
  if (reason.code === 'disrupted')
    return [
      t`${who} stood for election while there was a leader, and its higher term ended that leadership.`,
      t`Check why that member doesn’t hear the leader. PreVote keeps such a member from disturbing the others.`,
    ];
  if (reason.code === 'stepped-down' && reason.peers.length === 0)
    return [
      t`${who} led, heard from no majority in time, and stepped down.`,
      t`Check the network between the members, and their disks and CPUs.`,
    ];
  if (reason.code === 'votes-refused') {
    const [text, check] = REFUSAL_TEXTS[reason.refusal];
    return [text(who, peers), t(check)];
  }
  const links = cluster.status.links.filter(({ from, to }) => from === reason.member && reason.peers.includes(to));
  return [
    sentences(linksText(cluster, links), consequenceText(cluster, reason)),
    t(LINK_ERROR_TEXTS[links[0]?.error ?? 'other'].check),
  ];
}

/** Says what its broken links mean for a member. */
function consequenceText(cluster: LoggedCluster, reason: StatusReason): string {
  if (reason.code === 'no-majority') return needsText(reason.needs, reason.peers.length);
  if (reason.code === 'stepped-down') return t`It led, and stepped down without a majority.`;
  if (reason.code !== 'broken-links' || cluster.status.leadership !== 'none') return '';
  const silent = orList(reason.silent.map((id) => nameIn(cluster, id)));
  return reason.silent.length > 0
    ? t`Its log shows no vote from ${silent} either.`
    : t`The logs don’t show whether that costs it the majority.`;
}

function slownessText(
  cluster: LoggedCluster,
  { member, kind, isWithoutLeader, count: times, maxMs }: Slowness,
): string {
  const seconds = maxMs === null ? null : Number((maxMs / 1000).toFixed(maxMs < 1000 ? 3 : 1));
  return sentences(
    SLOWNESS_TEXTS[kind][0](subject(cluster, member), times),
    seconds !== null && t`The worst was ${seconds} s.`,
    isWithoutLeader && t`It had no leader at that time.`,
  );
}

/** Returns whether the reason leaves open what is at fault. A slow member also loses connections and votes. */
function isVague({ reason, links }: LoggedCluster['status']): boolean {
  if (reason?.code === 'member-problem') return false;
  if (reason?.code === 'votes-refused')
    return reason.refusal !== 'not-in-configuration' && reason.refusal !== 'not-a-voter';
  return links.every(({ error }) => error === 'closed' || error === 'other');
}

/** Returns the slowness that the summary names: the first member's of each kind. Beside other trouble, only recent slowness counts. */
export function mainSlowness(cluster: LoggedCluster): Slowness[] {
  const { status, elections } = cluster;
  if (shutDownMembers(cluster).length > 0) return [];
  if (lastCauseText(cluster) && elections.at(-1)?.cause !== 'slow-disk') return [];
  const isCalm = status.reason === null;
  // The leader may have been lost before the first line that says so.
  const mayFollow = ({ kind, isWithoutLeader }: Slowness) =>
    isWithoutLeader || (kind === 'slow-request' && status.leadership === 'none');
  const relevant = isVague(status) ? status.slowness.filter((one) => (isCalm || one.isRecent) && !mayFollow(one)) : [];
  return SLOWNESS_KINDS.flatMap((kind) => relevant.find((one) => one.kind === kind) ?? []);
}

/** Says why the last leader was lost, if the logs show that and no better reason. */
function lastCauseText(cluster: LoggedCluster): string {
  const { elections, status } = cluster;
  const last = elections.at(-1);
  if (!last || last.cause === 'unknown' || last.cause === 'first-start' || !isVague(status)) return '';
  // The leader may have won again, in an election that the logs don't show.
  if (last.leader !== status.leader || (status.term !== null && status.term !== last.term)) return '';
  const cause = signText(cluster, last);
  return t`Before the last election: ${cause}`;
}

/** Says what the logs show before an election. */
export function signText(cluster: LoggedCluster, { sign, about, previous }: LoggedElection): string {
  const old = previous === null ? t`the leader` : nameIn(cluster, previous);
  const [who, member] = about === null ? [old, old] : [subject(cluster, about), nameIn(cluster, about)];
  // No line shows that it had a leader before. This may be one round of many.
  if (sign === 'leader-silent' && previous === null) return t`${who} had no leader, and started an election.`;
  return SIGN_TEXTS[sign](who, old, member);
}

export function statusSummary(cluster: LoggedCluster): StatusSummary {
  const { reason } = cluster.status;
  if (shutDownMembers(cluster).length > 0) return { state: stateText(cluster), reason: '', next: '' };
  const slowness = mainSlowness(cluster);
  const more = sentences(lastCauseText(cluster), ...slowness.map((one) => slownessText(cluster, one)));
  const [text, check] = reason ? reasonTexts(cluster, reason) : ['', ''];
  return {
    state: stateText(cluster),
    reason: sentences(!(more && reason?.code === 'unknown') && text, more),
    next: slowness[0] ? t(SLOWNESS_TEXTS[slowness[0].kind][1]) : check,
  };
}

/** Returns the lines that show the summary. */
export function summaryEvidence(cluster: LoggedCluster): readonly LogLine[] {
  const { evidence } = cluster.status;
  return [
    ...evidence,
    ...mainSlowness(cluster).flatMap((one) => (isAmong(evidence, one.evidence) ? [] : one.evidence)),
  ];
}

const isAmong = (lines: readonly LogLine[], { file, line }: LogLine) =>
  lines.some((one) => one.file === file && one.line === line);

/** Returns what the logs say besides the summary: other broken links, problems, refused votes, stopped members and slowness. */
export function statusDetails(cluster: LoggedCluster): StatusDetail[] {
  const { links, problems, refusedVotes, members, slowness } = cluster.status;
  const shown = summaryEvidence(cluster);
  const isNew = ({ evidence }: { readonly evidence: LogLine }) => !isAmong(shown, evidence);
  const isToldStopped = (id: MemberId) =>
    shutDownMembers(cluster).includes(id) || links.some(({ to, error }) => to === id && error === 'stopped');
  return [
    ...[...groupBy(links.filter(isNew), ({ from }) => from).values()].map((own) => ({
      text: linksText(cluster, own),
      evidence: own.map(({ evidence }) => evidence),
    })),
    ...[...groupBy(problems, problemKey).values()].flatMap((same) =>
      same[0] && same.every(isNew)
        ? { text: sharedProblemTexts(cluster, same[0])[0], evidence: same.map(({ evidence }) => evidence) }
        : [],
    ),
    ...refusedVotes.filter(isNew).map(({ voter, candidate, refusal, evidence }) => ({
      text: REFUSAL_TEXTS[refusal][0](subject(cluster, candidate), nameIn(cluster, voter)),
      evidence: [evidence],
    })),
    ...members.flatMap(({ id, process, isRemoved }) => {
      const who = subject(cluster, id);
      if (problems.some(({ member, problem }) => member === id && problem === 'removed')) return [];
      if (isRemoved) return [{ text: t`${who} was removed from the cluster.`, evidence: [] }];
      return process === 'stopped' && !isToldStopped(id) ? [{ text: t`${who} was shut down.`, evidence: [] }] : [];
    }),
    ...slowness.filter(isNew).map((one) => ({ text: slownessText(cluster, one), evidence: [one.evidence] })),
  ];
}
