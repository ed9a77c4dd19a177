// Elections: one leader a term, one vote a term, terms that only grow, roles that follow one another as they may.

import { makeHistory, type TermHistory, voteOf } from '../../model/ghost.ts';
import type { NodeId, Term } from '../../model/ids.ts';
import { append, at, type List, replaceAt } from '../../model/list.ts';
import { memberIds } from '../../model/processes.ts';
import type { RoleKind } from '../../model/raft.ts';
import { nodeOf } from '../../model/world.ts';
import { checkElected, checkStanding } from './leaders.ts';
import { alarm, type Change } from './scene.ts';

const NO_TERM: TermHistory = { leader: null, electors: [], votes: null };

/** A server is in another term or another role: I9, I37, I19, I1, I17, I18. */
export function checkElection(change: Change): void {
  checkTermGrows(change);
  checkRoles(change);
  if (change.is.raft.role.kind === 'leader') {
    checkElected(change);
    checkOneLeader(change);
  }
  checkStanding(change);
}

/** I9. A crash may take a term that was not on the disk yet: nobody had heard of it. What a disk loses is no fault of Raft. */
function checkTermGrows(change: Change): void {
  const { was, is, reborn } = change;
  const floor = reborn ? was.disk.durable.currentTerm : was.raft.currentTerm;
  const term = is.raft.currentTerm;
  if (term >= floor || hasLostDisk(change)) return;
  alarm(change, 'I9', `${is.id}@${floor}`, [is.id], null, () => ({
    code: 'term-went-back',
    node: is.id,
    from: floor,
    to: term,
  }));
}

/** Its disk has lost what it had reported as written: it was emptied or replaced by an older copy while the server was down, or it had lied. */
export function hasLostDisk({ was, is, reborn }: Change): boolean {
  if (was.disk.durable === is.disk.durable) return false;
  return was.health === 'down' ? is.health === 'down' : reborn && was.disk.fault?.kind === 'lying';
}

/** I37. A step can lead through several roles (a lone server stands and wins at once); its events say which. */
function checkRoles(change: Change): void {
  const { events, was, is } = change;
  let role = was.raft.role.kind;
  let isElected = false;
  for (const event of events) {
    switch (event.type) {
      case 'BecameCandidate':
        if (event.node === is.id) role = enterRole(change, role, 'candidate');
        break;
      case 'BecameLeader':
        if (event.node !== is.id) break;
        role = enterRole(change, role, 'leader');
        isElected = true;
        break;
      case 'BecameFollower':
      case 'NodeCrashed':
        if (event.node === is.id) role = 'follower';
    }
  }
  role = enterRole(change, role, is.raft.role.kind);
  if (role !== 'leader' || isElected || was.raft.currentTerm === is.raft.currentTerm) return;
  alarm(change, 'I37', `${is.id}@${is.raft.currentTerm}`, [is.id], null, () => ({
    code: 'never-elected',
    node: is.id,
    term: is.raft.currentTerm,
  }));
}

/** A follower can't lead without being a candidate first, and a leader steps down before it's one again. Returns the new role. */
function enterRole(change: Change, from: RoleKind, to: RoleKind): RoleKind {
  const { id, raft } = change.is;
  if ((from === 'follower' && to === 'leader') || (from === 'leader' && to === 'candidate')) {
    alarm(change, 'I37', `${id}@${raft.currentTerm}`, [id], null, () => ({
      code: to === 'leader' ? 'follower-became-leader' : 'leader-became-candidate',
      node: id,
      term: raft.currentTerm,
    }));
  }
  return to;
}

/** I1. */
function checkOneLeader(change: Change): void {
  const { world, is, events } = change;
  const { currentTerm: term } = is.raft;
  const { leader, electors, votes } = termHistory(change, term);
  if (leader === is.id) return;
  const elected = events.findLast((event) => event.type === 'BecameLeader' && event.node === is.id);
  const voters = elected?.type === 'BecameLeader' ? elected.votes : [];
  if (leader === null) return setTermHistory(change, term, { leader: is.id, electors: voters, votes });
  const other = nodeOf(world, leader);
  const isOtherLeading =
    other?.kind === 'server' && other.raft.role.kind === 'leader' && other.raft.currentTerm === term;
  // The second election can be quite legal: what was wrong is a vote, or an election without a majority.
  const earlier = (code: 'voted-twice' | 'too-few-votes', ids: readonly NodeId[]) =>
    change.violations.findLast(
      ({ breach }) => breach.code === code && breach.term === term && ids.includes(breach.node),
    );
  const votedForBoth = voters.filter((id) => electors.includes(id) && earlier('voted-twice', [id]));
  const [voter] = votedForBoth;
  const because = voter
    ? earlier('voted-twice', [voter])
    : earlier('too-few-votes', memberIds(world.processes, is.group));
  const breach = { code: 'two-leaders', node: is.id, term, other: leader, isOtherLeading, votedForBoth } as const;
  alarm(change, 'I1', term, [leader, is.id], null, () => breach, because);
}

/** I2. A server's vote has become known: its reply was sent, or, being the candidate itself, it has counted it. */
export function checkVote(change: Change, term: Term, candidate: NodeId): void {
  const { was, is } = change;
  const remembered = termHistory(change, term);
  const earlier = voteOf(remembered, is.id);
  if (earlier === candidate) return;
  if (earlier === undefined) {
    const votes = { voter: is.id, candidate, earlier: remembered.votes };
    setTermHistory(change, term, { leader: remembered.leader, electors: remembered.electors, votes });
    return;
  }
  alarm(change, 'I2', `${is.id}@${term}`, [is.id], null, () => ({
    code: 'voted-twice',
    node: is.id,
    term,
    first: earlier,
    second: candidate,
    hadForgotten: was.raft.currentTerm === term && was.raft.votedFor === null,
  }));
}

/** I20. A candidate has counted a vote. In a later term, the voter may have given another one. */
export function checkCounted(change: Change, voter: NodeId): void {
  const { world, is } = change;
  const server = nodeOf(world, voter);
  const { currentTerm } = is.raft;
  if (server?.kind !== 'server' || server.raft.currentTerm !== currentTerm || server.raft.votedFor === is.id) return;
  const { votedFor } = server.raft;
  alarm(change, 'I20', `${is.id}<${voter}@${currentTerm}`, [is.id, voter], null, () => ({
    code: 'counted-no-vote',
    node: is.id,
    term: currentTerm,
    voter,
    hadVoted: voteOf(termHistory(change, currentTerm), voter) === is.id,
    votedFor,
  }));
}

/** I21, of the term in a message that the server has sent. */
export function checkTermSent(change: Change, to: NodeId, term: Term): void {
  const { is } = change;
  if (term <= is.raft.currentTerm) return;
  alarm(change, 'I21', `${is.id}@${term}`, [is.id, to], null, () => ({
    code: 'sent-later-term',
    node: is.id,
    term: is.raft.currentTerm,
    to,
    sent: term,
  }));
}

function termHistory({ history }: Change, term: Term): TermHistory {
  return at(history.terms, term) ?? NO_TERM;
}

function setTermHistory(change: Change, term: Term, remembered: TermHistory): void {
  let terms: List<TermHistory> = change.history.terms;
  while (terms.size < term) terms = append(terms, NO_TERM);
  terms = terms.size === term ? append(terms, remembered) : replaceAt(terms, term, remembered);
  const { committed, machine, configs, reinstalled } = change.history;
  change.history = makeHistory(terms, committed, machine, configs, reinstalled);
}
