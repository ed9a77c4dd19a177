// Facts about a cluster for the captions: who leads, who is a candidate, and who can reach whom.

import type { GroupId, LogIndex, NodeId, Term } from '../../model/base/ids.ts';
import { at, last } from '../../model/base/list.ts';
import { canArrive, canExchange, canReach } from '../../model/network/reach.ts';
import {
  actingLeaders,
  formQuorum,
  groupVotingLists,
  leadersOf,
  serversInGroup,
  shownMembers,
} from '../../model/raft/group.ts';
import {
  allVoters,
  type Configuration,
  memberKindOf,
  type VotingLists,
  votingLists,
  whyNotCampaign,
} from '../../model/raft/members.ts';
import { countVoters, majority, voteResult } from '../../model/raft/quorum.ts';
import { isLogNewer } from '../../model/raft/raft.ts';
import { hasCheckQuorum } from '../../model/raft/reads.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { isCut, linkRule, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { andList, count, plural, sentences } from '../text/richText.ts';

export interface ClusterSummary {
  readonly world: World;
  readonly servers: readonly ServerNode[];
  /** The sets of voters that each need a majority. There are two during joint consensus. */
  readonly lists: VotingLists;
  /** A leader that is being removed may no longer be a voter. */
  readonly leader: ServerNode | null;
  /** Other servers that still believe that they are the leader. */
  readonly stale: readonly ServerNode[];
  /** The running candidates with the highest term. If any candidate can still win, only such candidates count. */
  readonly candidates: readonly ServerNode[];
  /** Candidates of the same term as `candidates` that can no longer win. */
  readonly beaten: readonly ServerNode[];
  /** Whether the servers in `candidates` can still win. */
  readonly promising: boolean;
}

/** Returns the servers that count for a majority. */
export function votingServers(world: World, group?: GroupId): ServerNode[] {
  const lists = groupVotingLists(world, group);
  return serversOf(world).filter(({ id }) => lists.some((voters) => voters.includes(id)));
}

/** Describes the needed majority: `2 of 3 servers`, or in joint consensus `2 of n1, n2 and n3, and 2 of n1, n4 and n5`. */
export function majorityText(lists: VotingLists): string {
  const [voters = [], old] = lists;
  if (!old) return t`${majority(voters.length)} of ${count(voters.length, 'server')} [as majority]`;
  return t`${majority(old.length)} of ${andList(old)}, and ${majority(voters.length)} of ${andList(voters)}`;
}

export function summarizeCluster(world: World): ClusterSummary {
  const servers = votingServers(world);
  const alive = servers.filter((s) => s.health !== 'down');
  const acting = actingLeaders(world, MAIN_GROUP);
  const leader = acting[0] ?? null;
  const running = alive.filter((s) => s.health === 'up' && s.raft.role.kind === 'candidate');
  const promising = running.filter((s) => canWinElection(world, s));
  const pool = promising.length > 0 ? promising : running;
  const highest = Math.max(0, ...pool.map(candidacyTerm));
  const latest = pool.filter((s) => candidacyTerm(s) === highest);
  const standing = latest.filter((s) => !isPreCandidate(s));
  return {
    world,
    servers,
    lists: groupVotingLists(world),
    leader,
    // If the cluster has split in two, the leader of the other half may not be one of these voters.
    stale: [...new Set([...acting, ...leadersOf({ nodes: servers })])].filter((s) => s !== leader),
    candidates: standing.length > 0 ? standing : latest,
    beaten: running.filter((s) => !pool.includes(s) && !isPreCandidate(s) && currentTermOf(s) === highest),
    promising: promising.length > 0,
  };
}

export function currentTermOf(server: ServerNode): number {
  return server.raft.currentTerm;
}

/** Whether the server is in the PreVote phase of an election. */
export function isPreCandidate({ raft: { role } }: ServerNode): boolean {
  return role.kind === 'candidate' && role.asksFirst === true;
}

/** Returns the term that a candidate wants to lead. During PreVote, that is currentTerm + 1. */
export function candidacyTerm(server: ServerNode): number {
  return currentTermOf(server) + (isPreCandidate(server) ? 1 : 0);
}

/** Lists the ids of the servers: `n1, n2 and n3`. */
export function serverListText(servers: readonly ServerNode[]): string {
  return andList(servers.map((s) => s.id));
}

/**
 * Whether a running server of the group can win an election. It must reach a majority whose logs are not newer than its own and
 * who answer before it times out. The server `without` is treated as crashed.
 */
export function canElectLeader(world: World, without: ServerNode | null = null, group: GroupId = MAIN_GROUP): boolean {
  const lists = groupVotingLists(world, group);
  const mayVote = (voter: ServerNode, candidate: ServerNode) =>
    voter !== without && !isLogNewer(voter.raft.log, candidate.raft.log);
  const voters = votingServers(world, group);
  return voters.some(
    (one) =>
      one !== without &&
      one.health === 'up' &&
      formQuorum(
        lists,
        voters.filter(
          (voter) =>
            (voter === one || canGetAnswer(world, one, voter.id)) &&
            mayVote(voter, one) &&
            answersInTime(world, one, voter),
        ),
      ),
  );
}

/** Whether a vote arrives before the candidate's timeout, on average. Both servers write to disk before they send. */
function answersInTime(world: World, candidate: ServerNode, voter: ServerNode): boolean {
  const steps =
    candidate === voter
      ? [candidate.disk.delay]
      : [
          candidate.disk.delay,
          linkRule(world, candidate.id, voter.id).latency,
          voter.disk.delay,
          linkRule(world, voter.id, candidate.id).latency,
        ];
  const usual = steps.reduce((sum, [min, max]) => sum + (min + max) / 2, 0);
  return usual < world.setup.election[1];
}

/** Returns a clause such as `only 2 of 5 servers are running`. Pass 'voters' as `who` if some servers have no vote. */
export function runningCountText(running: number, all: number, who: 'servers' | 'voters' = 'servers'): string {
  if (who === 'voters') {
    if (running === 0) return plural(all, t`the only voter isn’t running`, t`none of the ${all} voters is running`);
    return plural(running, t`only 1 of ${all} voters is running`, t`only ${running} of ${all} voters are running`);
  }
  if (running === 0) return plural(all, t`the only server isn’t running`, t`none of the ${all} servers is running`);
  return plural(running, t`only 1 of ${all} servers is running`, t`only ${running} of ${all} servers are running`);
}

/** How many votes a candidate has, and how many it needs. */
interface Votes {
  readonly have: number;
  readonly needed: number;
}

/** Counts a candidate's votes. `old` counts the votes from the old voters during joint consensus. */
export function candidateVotes({ raft: { role, members } }: ServerNode): Votes & { readonly old: Votes | null } {
  if (role.kind !== 'candidate') return { have: 0, needed: 0, old: null };
  const [have = 0, ofOld = 0] = votingLists(members).map((voters) => countVoters(voters, (id) => role.votes[id]));
  const old = role.neededOfOld === undefined ? null : { have: ofOld, needed: role.neededOfOld };
  return { have, needed: role.needed, old };
}

/** Returns the last committed configuration, or null if the membership never changed. */
function committedMembers({ ghost }: World): Configuration | null {
  const history = ghost.groups[MAIN_GROUP];
  const op = history && at(history.committed, (last(history.configs) ?? 0) - 1)?.entry.op;
  return op?.type === 'config' ? op : null;
}

/** Names the servers that were stopped after their removal. '' if there are none. */
export function stoppedServersText(world: World): string {
  const stopped = serversOf(world).filter(({ isStopped }) => isStopped);
  if (stopped.length === 0) return '';
  const who = serverListText(stopped);
  return plural(stopped.length, t`${who} was removed and stopped.`, t`${who} were removed and stopped.`);
}

/** Names removed servers that still start elections because they don't know of their removal. '' if there are none. */
export function removedServersText(world: World): string {
  const members = shownMembers(world, MAIN_GROUP);
  const sure = members.index <= commitIndexes(world).index ? members : committedMembers(world);
  if (members.voters.length === 0 || !sure) return '';
  const gone = serversInGroup(world, MAIN_GROUP).filter(
    ({ id, health, raft }) =>
      health === 'up' &&
      raft.role.kind !== 'leader' &&
      memberKindOf(members, id) === 'none' &&
      memberKindOf(sure, id) === 'none' &&
      whyNotCampaign(raft, id) === null,
  );
  if (gone.length === 0) return '';
  const who = serverListText(gone);
  // A server with the removal entry in its log still doesn't know whether that entry is committed.
  const removed = gone.some(({ id, raft }) => memberKindOf(raft.members, id) === 'none')
    ? plural(
        gone.length,
        t`${who} has been removed, but doesn’t know for sure yet.`,
        t`${who} have been removed, but don’t know for sure yet.`,
      )
    : plural(
        gone.length,
        t`${who} has been removed, but doesn’t know it yet.`,
        t`${who} have been removed, but don’t know it yet.`,
      );
  const asking = gone.filter(({ raft }) => raft.role.kind === 'candidate');
  return sentences(
    removed,
    asking.length > 0 &&
      plural(
        asking.length,
        t`So ${serverListText(asking)} still asks for votes.`,
        t`So ${serverListText(asking)} still ask for votes.`,
      ),
  );
}

/** `index` is the highest index ever committed. `known` is the highest commitIndex of a running server. */
export function commitIndexes(world: World): { readonly index: LogIndex; readonly known: LogIndex } {
  const servers = serversOf(world);
  const known = Math.max(0, ...servers.map(({ health, raft }) => (health === 'up' ? raft.commitIndex : 0)));
  // A crashed server forgets its commitIndex, but the invariant checker's state (`ghost`) keeps it.
  const index = Math.max(known, ...Object.values(world.ghost.groups).map((group) => group.committed.size));
  return { index, known };
}

/** Whether the candidate gets a majority if all undecided voters that can still answer vote for it. */
export function canWinElection(world: World, candidate: ServerNode): boolean {
  const { role, members } = candidate.raft;
  if (role.kind !== 'candidate') return false;
  const without = [...silentVoters(world, candidate), ...refusingVoters(world, candidate)];
  const votes = { ...Object.fromEntries(without.map((id) => [id, false])), ...role.votes };
  return voteResult(votes, votingLists(members), [role.needed, role.neededOfOld ?? 0]) !== 'lost';
}

/**
 * Returns the paused or crashed voters (see `away`) whose return would let one of these candidates win. Empty if their return
 * would not help.
 */
export function votersNeededToWin(away: 'paused' | 'down', world: World, candidates: readonly ServerNode[]): NodeId[] {
  // With CheckQuorum, a leader doesn't vote for other servers.
  const missing = votingServers(world).filter(
    ({ health, raft }) => health === away && !(raft.role.kind === 'leader' && hasCheckQuorum(world.setup)),
  );
  if (missing.length === 0) return [];
  const nodes = world.nodes.map((node) => (node.health === away ? { ...node, health: 'up' as const } : node));
  const back: World = { ...world, nodes, bus: [...world.bus, ...missing.flatMap(({ inbox }) => inbox)] };
  // A voter with a newer log refuses the candidate, no matter how many voters return.
  const isNewEnough = ({ raft: { log } }: ServerNode) =>
    formQuorum(
      groupVotingLists(world),
      votingServers(world).filter(({ raft }) => !isLogNewer(raft.log, log)),
    );
  return candidates.some((one) => canWinElection(back, one) && isNewEnough(one)) ? missing.map(({ id }) => id) : [];
}

/** Returns the voters that will refuse the candidate: their refusal is in flight, or they voted for another server. */
function refusingVoters(world: World, candidate: ServerNode): NodeId[] {
  const { role, members } = candidate.raft;
  if (role.kind !== 'candidate') return [];
  const wanted = candidacyTerm(candidate);
  const isRefusing = (id: NodeId) => {
    for (const { from, to, message } of world.bus) {
      const isAnswer = message.type === 'RequestVoteReply' || message.type === 'PreVoteReply';
      if (isAnswer && from === id && to === candidate.id && message.electionTerm === wanted)
        return !message.voteGranted;
    }
    const voter = nodeOf(world, id);
    if (isPreCandidate(candidate) || voter?.kind !== 'server' || !runsCorrectRaft(world, voter)) return false;
    const { currentTerm, votedFor } = voter.raft;
    return currentTerm === wanted && votedFor !== null && votedFor !== candidate.id;
  };
  return allVoters(members).filter((id) => !(id in role.votes) && isRefusing(id));
}

/** Whether a server surely follows the paper: it has no bug, no user-written rule, and is not from a recording. */
export function runsCorrectRaft({ setup }: World, { bugs, ownRules }: ServerNode): boolean {
  return bugs.length === 0 && !ownRules && !setup.isRecorded;
}

/** Says what became of the votes that a candidate lacks. Only a refusal's event has its reason, which the ring shows. */
export function missingVotesText(world: World, candidate: ServerNode): string {
  const { role, members } = candidate.raft;
  if (role.kind !== 'candidate') return '';
  const silent = silentVoters(world, candidate);
  const voters = allVoters(members);
  // A candidate asks only once, so a voter that missed the request won't answer, even after it returns.
  const away = silent.filter((id) => !canGetAnswer(world, candidate, id));
  if (away.length > 0 && away.length === voters.length - 1) return t`No other voter can answer it.`;
  const elsewhere: Record<NodeId, NodeId[]> = {};
  const others: NodeId[] = [];
  const refused = [
    ...refusingVoters(world, candidate).filter((id) => !silent.includes(id)),
    ...voters.filter((id) => role.votes[id] === false),
  ];
  for (const id of voters.filter((voter) => refused.includes(voter))) {
    const voter = nodeOf(world, id);
    if (voter?.kind !== 'server') continue;
    const { currentTerm, votedFor } = voter.raft;
    if (currentTerm === candidacyTerm(candidate) && votedFor !== null)
      elsewhere[votedFor] = [...(elsewhere[votedFor] ?? []), id];
    else others.push(id);
  }
  return sentences(
    ...Object.entries(elsewhere).map(([choice, ids]) =>
      ids.every((id) => id === choice) ? t`${choice} voted for itself.` : t`${andList(ids)} voted for ${choice}.`,
    ),
    others.length > 0 && t`${andList(others)} refused.`,
    silenceText(world, candidate.id, silent, away),
  );
}

/** Explains why the `silent` voters don't answer. `away` lists the silent voters that are unreachable now. */
function silenceText(world: World, candidate: NodeId, silent: readonly NodeId[], away: readonly NodeId[]): string {
  if (silent.length === 0) return '';
  if (away.length < silent.length)
    return t`${candidate} got no answer from ${andList(silent)}, and won’t ask again until it times out.`;
  const cut = away.filter((id) => nodeOf(world, id)?.health === 'up' && isCut(world, candidate, id));
  return sentences(
    t`It can’t get an answer from ${andList(away)}.`,
    cut.length > 0 &&
      plural(cut.length, t`Its link with ${andList(cut)} is cut.`, t`Its links with ${andList(cut)} are cut.`),
  );
}

/** Whether the server `id` is running and can exchange messages with `from`. */
function canGetAnswer(world: World, from: ServerNode, id: NodeId): boolean {
  return nodeOf(world, id)?.health === 'up' && canExchange(world, from.id, id);
}

/** Whether an election message of this type and term, addressed to `to`, waits for a disk write. */
function isHeldByDisk({ writing, next, unheard }: ServerNode['disk'], to: NodeId, type: string, term: Term): boolean {
  const held = [writing, next, unheard].flatMap((write) => write?.held ?? []);
  return held.some(
    ({ to: receiver, message }) =>
      receiver === to &&
      message.type === type &&
      ('electionTerm' in message ? message.electionTerm : 'term' in message ? message.term : 0) === term,
  );
}

/** Returns the voters that won't answer. A candidate asks only once, so a crash or a cut link loses the vote. */
function silentVoters(world: World, candidate: ServerNode): NodeId[] {
  const { id, raft, disk } = candidate;
  const { role, members } = raft;
  const wanted = candidacyTerm(candidate);
  const [request, reply] = isPreCandidate(candidate)
    ? ['PreVote', 'PreVoteReply']
    : ['RequestVote', 'RequestVoteReply'];
  if (role.kind !== 'candidate') return [];
  const arriving = world.bus.filter((sent) => canArrive(world, sent));
  const mayAnswer = (voter: NodeId) => {
    if (voter === id) return true;
    const answers = arriving.some(
      ({ from, to, message }) =>
        from === voter &&
        to === id &&
        message.type === reply &&
        'electionTerm' in message &&
        message.electionTerm === wanted,
    );
    const server = nodeOf(world, voter);
    if (answers || server?.kind !== 'server' || server.health !== 'up' || !canReach(world, voter, id)) return answers;
    // A recorded server has no timer here. It sends and answers in separate steps, and may ask again.
    if (candidate.electionTimer === null) return canReach(world, id, voter);
    const asked = arriving.some(
      ({ from, to, message }) =>
        from === id && to === voter && message.type === request && 'term' in message && message.term === wanted,
    );
    // Requests and replies are sent only after their state is on disk.
    if (isHeldByDisk(server.disk, id, reply, wanted)) return true;
    return asked || (canReach(world, id, voter) && isHeldByDisk(disk, voter, request, wanted));
  };
  return allVoters(members).filter((voter) => !(voter in role.votes) && !mayAnswer(voter));
}
