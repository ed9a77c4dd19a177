// Elections: one leader a term, one vote a term, terms that only grow, roles that follow one another as they may.
import { makeHistory, type TermHistory, voteOf } from '../../model/ghost.ts';
import type { NodeId, Term } from '../../model/ids.ts';
import { append, at, type List, replaceAt } from '../../model/list.ts';
import type { RoleKind } from '../../model/raft.ts';
import { nodeOf } from '../../model/world.ts';
import { checkElected, checkStanding } from './leaders.ts';
import { alarm, type Change, listed } from './scene.ts';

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
  alarm(
    change,
    'I9',
    `${is.id}@${floor}`,
    [is.id],
    null,
    () => `${is.id} went back from term ${floor} to term ${term}.`,
  );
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
  alarm(change, 'I37', `${is.id}@${is.raft.currentTerm}`, [is.id], null, () => {
    return `${is.id} led term ${is.raft.currentTerm} without having been elected in it.`;
  });
}

/** A follower can't lead without being a candidate first, and a leader steps down before it's one again. Returns the new role. */
function enterRole(change: Change, from: RoleKind, to: RoleKind): RoleKind {
  const { id, raft } = change.is;
  if ((from === 'follower' && to === 'leader') || (from === 'leader' && to === 'candidate')) {
    alarm(change, 'I37', `${id}@${raft.currentTerm}`, [id], null, () => {
      return `${id} went from ${from} to ${to} in term ${raft.currentTerm}.`;
    });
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
  const still = other?.kind === 'server' && other.raft.role.kind === 'leader' && other.raft.currentTerm === term;
  const said = still
    ? `${leader} and ${is.id} were both leaders in term ${term}.`
    : `${is.id} became leader in term ${term}, but ${leader} had already been elected in that term.`;
  // The second election can be quite legal: what was wrong is a vote, or an election without a majority.
  const ofTerm = change.violations.filter(({ key }) => key.startsWith(`${is.group}/`) && key.endsWith(`@${term}`));
  const votedTwice = (id: NodeId) => ofTerm.find(({ invariant, nodes }) => invariant === 'I2' && nodes[0] === id);
  const forBoth = voters.filter((id) => electors.includes(id) && votedTwice(id));
  const [voter] = forBoth;
  const because = voter ? votedTwice(voter) : ofTerm.findLast(({ invariant }) => invariant === 'I19');
  const reason =
    voter === undefined
      ? because?.detail
      : `${listed(forBoth)} had voted ${forBoth.length > 1 ? 'for both' : bothVotes(voter, leader, is.id)}.`;
  alarm(change, 'I1', term, [leader, is.id], null, () => (reason ? `${said} ${reason}` : said), because);
}

/** `for itself and for n2`. */
function bothVotes(voter: NodeId, one: NodeId, other: NodeId): string {
  const name = (id: NodeId) => (id === voter ? 'itself' : id);
  return `for ${name(one)} and for ${name(other)}`;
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
  alarm(change, 'I2', `${is.id}@${term}`, [is.id], null, () => {
    const said = `${is.id} voted twice in term ${term}: ${bothVotes(is.id, earlier, candidate)}.`;
    const hadForgotten = was.raft.currentTerm === term && was.raft.votedFor === null;
    return hadForgotten ? `${said} It had forgotten its first vote.` : said;
  });
}

/** I20. A candidate has counted a vote. In a later term, the voter may have given another one. */
export function checkCounted(change: Change, voter: NodeId): void {
  const { world, is } = change;
  const server = nodeOf(world, voter);
  const { currentTerm } = is.raft;
  if (server?.kind !== 'server' || server.raft.currentTerm !== currentTerm || server.raft.votedFor === is.id) return;
  const { votedFor } = server.raft;
  alarm(change, 'I20', `${is.id}<${voter}@${currentTerm}`, [is.id, voter], null, () => {
    const hadVoted = voteOf(termHistory(change, currentTerm), voter) === is.id;
    const now = votedFor === null ? null : `voted for ${votedFor === voter ? 'itself' : votedFor}`;
    const instead = hadVoted
      ? now === null
        ? 'had forgotten it'
        : `had then ${now}, too`
      : now === null
        ? 'had not voted'
        : `had ${now}`;
    return `${is.id} counted a vote from ${voter} in term ${currentTerm}, but ${voter} ${instead}.`;
  });
}

/** I21, of the term in a message that the server has sent. */
export function checkTermSent(change: Change, to: NodeId, term: Term): void {
  const { is } = change;
  if (term <= is.raft.currentTerm) return;
  alarm(change, 'I21', `${is.id}@${term}`, [is.id, to], null, () => {
    return `${is.id} sent ${to} a message of term ${term}, but was itself in term ${is.raft.currentTerm}.`;
  });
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
