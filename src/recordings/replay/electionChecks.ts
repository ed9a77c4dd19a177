// Elections in a recording: one leader and one vote a term, votes that survive a restart, and only for logs that are up to date.
import { lastIndex, lastTerm } from '../../engine/raft/log.ts';
import { PAPER } from '../../engine/raft/rules.ts';
import type { NodeId, StepIndex, Term, Tick } from '../../model/ids.ts';
import type { RecordedMessage } from '../import/recording.ts';
import { type Case, type Check, type Claim, type Moment, serverIn } from './case.ts';
import { requestVote } from './messages.ts';

interface Said {
  readonly at: Tick;
  readonly life: number;
}

export function electionChecks({
  recording,
  servers,
  trusts,
  broken,
  brokenByState,
  hint,
  missed,
  checked,
  lacksMajority,
}: Case): Check {
  const { untold, steps } = recording;
  const hasSaves = steps.some(({ kind }) => kind === 'saved');
  const hasAppends = steps.some((step) => step.kind === 'sent' && step.message.kind === 'AppendEntries');
  const knowsMembers = recording.format === 'trace' && !untold.includes('members');
  const leaders = new Map<Term, { readonly id: NodeId; readonly at: Tick }>();
  /** Terms whose leader's votes have been counted. */
  const counted = new Set<Term>();
  /** Second leaders of a term, as `n1@3`. Each counts once, however many messages it sends. */
  const rivals = new Set<string>();
  const votes = new Map<string, Said & { readonly to: NodeId }>();
  const terms = new Map<NodeId, Said & { readonly term: Term }>();
  /** Who voted for a candidate, as far as it has heard: by `n1@3`. */
  const won = new Map<string, Set<NodeId>>();
  /** Votes that were sent, and may have arrived. */
  const maybe: typeof won = new Map();
  /** How often a candidate didn't lead though it had won. */
  let ignored = 0;
  /** Servers that have ever saved their state. */
  const saves = new Set<NodeId>();
  const knowsVotes = trusts('votedFor') && trusts('currentTerm');
  const knowsLog = trusts('log');
  /** Elections with an answer that can't be counted, as `n1@3`; `n1@?` if its term isn't known. */
  const unclear = new Set<string>();

  const lifeOf = ({ before }: Moment, id: NodeId) => serverIn(before, id).incarnation;

  /** A server acts as the leader of a term. */
  function leads(moment: Moment, id: NodeId, term: Term): void {
    isLeader(moment, id, term);
    if (counted.has(term) || leaders.get(term)?.id !== id) return;
    counted.add(term);
    countVotes(moment, id, term);
  }

  /** It acts as one, or its state says so. */
  function isLeader(moment: Moment, id: NodeId, term: Term): void {
    checked('one-leader');
    const other = leaders.get(term);
    if (!other) leaders.set(term, { id, at: moment.told.at });
    else if (other.id !== id && !rivals.has(`${id}@${term}`)) {
      rivals.add(`${id}@${term}`);
      broken(moment, {
        invariant: 'I1',
        facts: { code: 'two-leaders', node: id, term, first: { by: other.id, at: other.at } },
        nodes: [id, other.id],
      });
    }
  }

  /** Has it got enough votes? */
  function countVotes(moment: Moment, id: NodeId, term: Term): void {
    const key = `${id}@${term}`;
    const voters = new Set([id, ...(won.get(key) ?? []), ...(maybe.get(key) ?? [])]);
    if (!knowsMembers || unclear.has(key) || unclear.has(`${id}@?`)) return;
    const short = lacksMajority(moment, id, (voter) => voters.has(voter));
    // A trace without any vote may just not record elections.
    if (!short || voters.size > 1) checked('election-majority');
    if (!short) return missed(moment, 'majority of votes', null);
    const votes = short.filter((voter) => voters.has(voter)).length;
    const claim: Claim = {
      rule: 'electionQuorum',
      facts: { code: 'leader-without-majority', node: id, term, votes, voters: short.length },
      nodes: [id],
    };
    // Of a whole election that is missing no vote is left. Where there are some, all of them are there.
    if (voters.size > 1 && !recording.hasGaps) broken(moment, claim);
    else missed(moment, 'majority of votes', claim);
  }

  function votesFor(moment: Moment, id: NodeId, term: Term, to: NodeId): void {
    const key = `${id}@${term}`;
    const life = lifeOf(moment, id);
    const vote = votes.get(key);
    checked('one-vote');
    if (!vote) {
      votes.set(key, { to, at: moment.told.at, life });
    } else if (vote.to !== to) {
      const isForgotten = vote.life !== life;
      const isShown = !knowsVotes || serverIn(moment.after, id).raft.votedFor === to;
      const isTermLost = knowsVotes && (recalled.get(id) ?? term) < term;
      const forgot = !isForgotten ? null : isTermLost ? 'term-and-vote' : 'vote';
      broken(moment, {
        invariant: 'I2',
        rule: isForgotten ? 'persistBeforeReply' : 'grantVote',
        facts: { code: 'voted-twice', node: id, term, first: vote.to, firstAt: vote.at, second: to, forgot, isShown },
        nodes: [id],
      });
    }
  }

  /** A server has told others its term. */
  function speaks(moment: Moment, id: NodeId, term: Term): void {
    const life = lifeOf(moment, id);
    const before = terms.get(id);
    if (before && life !== before.life) checked('term-kept');
    if (before && term < before.term && life !== before.life) {
      broken(moment, {
        invariant: 'I9',
        rule: 'persistBeforeReply',
        facts: { code: 'term-forgotten', node: id, term, earlierTerm: before.term, earlierAt: before.at },
        nodes: [id],
      });
    }
    if (!before || term >= before.term || life !== before.life) terms.set(id, { term, at: moment.told.at, life });
  }

  function grants(moment: Moment, { from: id, told }: RecordedMessage, asked: RecordedMessage): void {
    const { term } = asked.told;
    // With a later term in the reply, the candidate doesn't count it.
    if (term === undefined || (told.term ?? 0) > term) return;
    votesFor(moment, id, term, asked.from);
    const node = serverIn(moment.before, id);
    const { raft, disk } = node;
    const { durable } = disk;
    const request = requestVote(asked);
    const own = { index: lastIndex(raft.log), term: lastTerm(raft.log) };
    // What was saved is exactly known. Otherwise the log may have changed since it was last seen.
    const isExact = own.index === lastIndex(durable.log) && own.term === lastTerm(durable.log);
    if (request && knowsLog && isExact) {
      checked('vote-up-to-date');
      const refusal = PAPER.grantVote({ ...raft, currentTerm: term, votedFor: null }, request);
      if (refusal === 'log-behind') {
        const theirs = { index: request.lastLogIndex, term: request.lastLogTerm };
        brokenByState(moment, {
          rule: 'grantVote',
          facts: { code: 'vote-for-older-log', node: id, term, candidate: asked.from, own, theirs },
          nodes: [id, asked.from],
          index: own.index,
        });
      }
    }
    const isKept = durable.currentTerm > term || (durable.currentTerm === term && durable.votedFor === asked.from);
    const isKnown = knowsVotes && raft.currentTerm === term && raft.votedFor === asked.from;
    if (!isKnown || !saves.has(id)) return;
    const claim: Claim = {
      invariant: 'I22',
      rule: 'persistBeforeReply',
      facts: { code: 'vote-not-saved', node: id, term, candidate: asked.from },
      nodes: [id],
    };
    checked('vote-saved');
    missed(moment, 'saved vote', isKept ? null : claim);
  }

  /** A candidate stands again in the next term. Had it won the last one, and heard of no other? */
  function standsAgain(moment: Moment, id: NodeId, term: Term): void {
    const last = term - 1;
    const voters = won.get(`${id}@${last}`);
    if (!voters || counted.has(last) || lacksMajority(moment, id, (one) => one === id || voters.has(one))) return;
    ignored++;
    const claim: Claim = {
      rule: 'electionQuorum',
      facts: { code: 'won-without-leading', node: id, term: last, votes: voters.size + 1, voters: servers.length },
      nodes: [id],
    };
    hint(moment, claim, () => ignored > 1 && !recording.hasGaps);
  }

  function countVote(votes: typeof won, candidate: NodeId, voter: NodeId, term: Term | undefined): void {
    const key = `${candidate}@${term}`;
    votes.set(key, (votes.get(key) ?? new Set()).add(voter));
  }

  function sent(moment: Moment, message: RecordedMessage): void {
    const { kind, from, told, answers } = message;
    const { term } = told;
    if (isUnclearVote(message)) unclear.add(`${message.to}@${answers?.told.term ?? '?'}`);
    if (serverIn(moment.before, from).health === 'down') return; // the rest of a process that has been stopped
    if (answers) {
      // An answer from before a restart, or one that doesn't tell the server's own term.
      if (answers.arrivedStep === null || answers.arrivedStep < (bootedAt.get(from) ?? 0)) return;
      if (kind === 'RequestVoteReply' && told.voteGranted) {
        grants(moment, message, answers);
        // Whether it has arrived may not have been recorded, or only after the state that it has led to.
        if (message.arrivedAt === null ? !answers.gaveUp : !hasAppends)
          countVote(maybe, message.to, from, answers.told.term);
      }
      if (term !== undefined && term >= (answers.told.term ?? 0) && !kind.startsWith('PreVote'))
        speaks(moment, from, term);
      return;
    }
    if (term === undefined) return;
    // Some formats don't say which request is answered.
    if (kind === 'RequestVoteReply' && told.voteGranted) votesFor(moment, from, term, message.to);
    if (kind === 'RequestVote') {
      if (!votes.has(`${from}@${term}`)) standsAgain(moment, from, term);
      votesFor(moment, from, term, from);
    }
    if (kind === 'AppendEntries' || kind === 'InstallSnapshot') leads(moment, from, term);
    if (kind === 'RequestVote' || kind === 'AppendEntries' || kind === 'InstallSnapshot') speaks(moment, from, term);
  }

  const bootedAt = new Map<NodeId, StepIndex>();
  /** The term in which each server was first seen after its last start. */
  const recalled = new Map<NodeId, Term>();

  return (moment) => {
    const { told, step } = moment;
    switch (told.kind) {
      case 'boot':
        bootedAt.set(told.node, step);
        recalled.delete(told.node);
        if (told.hasLostDisk) terms.delete(told.node);
        break;
      case 'state': {
        const { currentTerm } = serverIn(moment.after, told.node).raft;
        if (!recalled.has(told.node)) recalled.set(told.node, currentTerm);
        // A leader that steps down may save its new term before it changes its role.
        // And the line with a new term may be missing, so messages tell it better.
        const isSettled = told.is.currentTerm === undefined ? !hasAppends : !hasSaves;
        if (!isSettled || told.is.role !== 'leader' || currentTerm === 0) break;
        // Its votes are counted when it first acts as the leader. A trace of elections alone never shows that.
        if (hasAppends) isLeader(moment, told.node, currentTerm);
        else leads(moment, told.node, currentTerm);
        break;
      }
      case 'saved':
        saves.add(told.node);
        break;
      case 'proposed':
        leads(moment, told.node, told.term);
        break;
      case 'asked':
        if (told.leads) leads(moment, told.node, told.term);
        break;
      case 'sent':
        sent(moment, told.message);
        break;
      case 'arrived': {
        const { kind, from, to, told: said, answers } = told.message;
        if (kind === 'RequestVoteReply' && said.voteGranted) countVote(won, to, from, answers?.told.term);
        break;
      }
    }
  };
}

/** An answer to a candidate that doesn't say whether it's a vote, or for which term. */
const isUnclearVote = ({ kind, told, answers }: RecordedMessage) =>
  kind === 'RequestVoteReply' && (told.voteGranted === undefined || answers?.told.term === undefined);
