// Lists every small input that an exercise's rule can get, with the right answers. An input that can't occur must never
// fail a rule, so each list keeps to Raft's invariants. That means the paper's Raft with snapshots, as in the lab
// tests: PreVote and etcd's conflict hints give some arguments another meaning than the exercises explain.
import type { UserRuleId } from '../../model/raft/userRule.ts';
import { backUpCase, type ExerciseCase, log, voteCase } from './cases.ts';
import { REASONS } from './reasons.ts';
import {
  type Bound,
  between,
  indexesUpTo,
  type LogPair,
  listLogEnds,
  listLogPairs,
  listLogs,
  listServers,
  type ServerView,
  viewEntries,
  viewLog,
} from './smallStates.ts';

export const SMALL_BOUND: Bound = { terms: [1, 2, 3], indexes: [1, 2, 3] };

/** These numbers have gaps between them, and are in another order if they are compared as texts. */
const TWO_DIGITS: Bound = { terms: [2, 9, 10], indexes: [2, 9, 10] };

/** A rule that weighs a term against an index, as in `100 * term + index`, goes wrong only with a long log. */
const LONG_LOG: Bound = { terms: [1, 2, 3], indexes: [1, 100_000] };

const NEW_SERVER: ServerView = {
  currentTerm: 0,
  votedFor: null,
  role: 'follower',
  commitIndex: 0,
  log: { lastIndex: 0, lastTerm: 0 },
};

const countTo = (last: number): number[] => Array.from({ length: last }, (_, i) => i + 1);

/** Adds the next index, for the rules whose inputs are few enough. */
const lengthen = ({ terms, indexes }: Bound): Bound => ({ terms, indexes: [...indexes, Math.max(...indexes) + 1] });

function* electionQuorum(): Iterable<ExerciseCase> {
  for (const servers of countTo(25))
    yield { args: [servers], returns: Math.floor(servers / 2) + 1, why: REASONS.quorum };
}

function* adoptTerm(bound: Bound): Iterable<ExerciseCase> {
  for (const server of [NEW_SERVER, ...listServers(bound)])
    for (const term of bound.terms)
      yield { args: [server, term], returns: term > server.currentTerm, why: REASONS.laterTerm };
}

/**
 * The server has adopted a newer term by now, and the candidate has no entry of its own term. A given vote may be
 * repeated whatever the logs are. A candidate that lacks a committed entry can't win, so it may be refused.
 */
function* grantVote(bound: Bound): Iterable<ExerciseCase> {
  for (const voter of listServers(bound)) {
    const { currentTerm, votedFor, role, commitIndex, log } = voter;
    const isFollower = role === 'follower';
    for (const server of isFollower && votedFor ? [voter, { ...voter, votedFor: 'n2' }] : [voter])
      for (const term of between(bound.terms, 1, currentTerm))
        for (const { lastIndex, lastTerm } of listLogEnds(bound, term - 1)) {
          // Leader Completeness: the leader of the term before can't have put its entry at an index committed by then.
          const replacesCommitted = lastTerm > log.lastTerm && lastIndex <= commitIndex;
          if (replacesCommitted && !isFollower && lastTerm === currentTerm - 1) continue;
          const isUpToDate = lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.lastIndex);
          const args = [server, { term, candidateId: 'n2', lastLogIndex: lastIndex, lastLogTerm: lastTerm }];
          const isRepeat = server.votedFor === 'n2';
          if (term < currentTerm) yield { args, returns: false, why: REASONS.oldTerm };
          else if (server.votedFor === 'n1') yield { args, returns: false, why: REASONS.oneVote };
          else {
            const returns = replacesCommitted || (isRepeat && !isUpToDate) ? 'either' : isUpToDate;
            yield { args, returns, why: isRepeat ? REASONS.sameVote : REASONS.newerLog };
          }
        }
  }
}

/**
 * The server has voted for itself in the election's term, and a voter in a later term says no. If that is the current
 * term, the no may be counted: Figure 2's reply has only the voter's term, and a no elects nobody.
 */
function* countVote(bound: Bound): Iterable<ExerciseCase> {
  for (const server of listServers(bound))
    for (const term of between(bound.terms, 1, server.currentTerm))
      for (const electionTerm of between(bound.terms, 1, term)) {
        const isCurrent = electionTerm === server.currentTerm;
        if (isCurrent && server.votedFor === null) continue;
        for (const voteGranted of term === electionTerm ? [true, false] : [false])
          yield {
            args: [server, { term, electionTerm, voteGranted }],
            returns: server.role === 'candidate' && term === server.currentTerm && (isCurrent || 'either'),
            why: REASONS.ownElection,
          };
      }
}

/**
 * A follower's snapshot is committed, so the leader's log has the same entries. The engine accepts a request at or
 * before the snapshot's end without asking the rule. Index 0 is listed anyway, because every Raft's first request has
 * it.
 */
function* acceptAppend(bound: Bound): Iterable<ExerciseCase> {
  for (const { leader, follower, shared } of listLogPairs(bound))
    for (const base of indexesUpTo(bound, shared))
      for (const prevLogIndex of indexesUpTo(bound, leader.length - 1))
        if (prevLogIndex > base || base === 0)
          yield {
            args: [viewLog(follower, base), { prevLogIndex, prevLogTerm: leader[prevLogIndex] }],
            returns: prevLogIndex <= shared,
            why: prevLogIndex === 0 ? REASONS.logStart : REASONS.sameEntry,
          };
}

/** The logs match up to the entry before the new ones. A heartbeat has no entries. */
function* findConflict(bound: Bound): Iterable<ExerciseCase> {
  for (const { leader, follower, shared } of listLogPairs(bound))
    for (const prevLogIndex of indexesUpTo(bound, shared))
      for (const base of indexesUpTo(bound, prevLogIndex))
        yield {
          args: [viewLog(follower, base), viewEntries(leader, prevLogIndex)],
          returns: leader.length > shared + 1 && follower.length > shared + 1 ? shared + 1 : null,
          why: REASONS.firstConflict,
        };
}

/**
 * Returns where the leader's snapshot can end. To commit over a follower's entries, it needs an entry of a later term.
 */
function listLeaderBases(bound: Bound, { leader, follower, shared }: LogPair): number[] {
  const mayCommitAll = follower.length === shared + 1 || (leader.at(-1) ?? 0) > (follower.at(-1) ?? 0);
  return indexesUpTo(bound, mayCommitAll ? leader.length - 1 : shared);
}

/**
 * An answer is right if it skips the follower's wrong entries of conflictTerm, and goes back no further than the reply
 * gives a reason for: to conflictIndex as in §5.3, or past the leader's entries of later terms as in etcd. All indexes
 * within the leader's snapshot make it send that snapshot.
 */
function* backUpNext(bound: Bound): Iterable<ExerciseCase> {
  for (const pair of listLogPairs(bound)) {
    const { leader, follower, shared } = pair;
    for (const prevLogIndex of between(bound.indexes, shared + 1, leader.length - 1))
      for (const followerBase of indexesUpTo(bound, shared)) {
        const conflictTerm = follower[prevLogIndex] ?? 0;
        const conflictIndex = conflictTerm === 0 ? follower.length : follower.indexOf(conflictTerm, followerBase + 1);
        const afterOlder = leader.findLastIndex((term) => term <= conflictTerm) + 1;
        const lowest = conflictTerm === 0 ? conflictIndex : Math.min(conflictIndex, afterOlder);
        const next = conflictTerm > 0 && leader.includes(conflictTerm) ? afterOlder : conflictIndex;
        for (const base of listLeaderBases(bound, pair))
          yield {
            args: [viewLog(leader, base), { prevLogIndex, conflictIndex, conflictTerm }],
            returns: { min: lowest <= base ? 1 : lowest, max: Math.min(Math.max(next, base), prevLogIndex) },
            why: conflictTerm === 0 ? REASONS.shortLog : REASONS.skipTerm,
          };
      }
  }
}

/**
 * The follower has stored the entries by now. The engine never lowers a commitIndex, so all answers up to it do the
 * same. A log that ends in the leader's term matches to its end, so a rule may also commit that far.
 */
function* followCommit(bound: Bound): Iterable<ExerciseCase> {
  const logs = listLogs(bound);
  for (const server of listServers(bound, 'follower')) {
    const { currentTerm, commitIndex, log } = server;
    const requests = logs
      .filter((terms) => terms.length - 1 === log.lastIndex && terms.at(-1) === log.lastTerm)
      .flatMap((terms) =>
        indexesUpTo(bound, log.lastIndex).flatMap((end) =>
          indexesUpTo(bound, end).map((prevLogIndex) => ({
            prevLogIndex,
            entries: viewEntries(terms, prevLogIndex, end),
          })),
        ),
      );
    for (const request of withoutRepeats(requests, JSON.stringify))
      for (const leaderCommit of indexesUpTo(bound)) {
        const confirmed = request.prevLogIndex + request.entries.length;
        const min = Math.min(leaderCommit, confirmed);
        const max = Math.min(leaderCommit, log.lastTerm === currentTerm ? log.lastIndex : confirmed);
        yield {
          args: [server, { leaderCommit, ...request }],
          returns: { min: min > commitIndex ? min : 0, max: Math.max(max, commitIndex) },
          why: REASONS.confirmed,
        };
      }
  }
}

const listsOfLength = (length: number, values: readonly number[]): number[][] =>
  length === 0 ? [[]] : listsOfLength(length - 1, values).flatMap((list) => values.map((value) => [...list, value]));

/** Any order occurs, because the leader's own disk may be the slowest. Larger clusters get fewer different indexes. */
function* majorityStores(bound: Bound): Iterable<ExerciseCase> {
  for (const servers of countTo(9)) {
    const values = indexesUpTo(bound).slice(0, servers <= 5 ? 4 : servers === 6 ? 3 : 2);
    for (const stored of listsOfLength(servers, values)) {
      const isOnMajority = (index: number) => 2 * stored.filter((last) => last >= index).length > servers;
      yield { args: [stored], returns: Math.max(...stored.filter(isOnMajority)), why: REASONS.onMajority };
    }
  }
}

/** The entry is in the leader's log, after its commitIndex. Unless it's the last one, its term may be older. */
function* mayCommit(bound: Bound): Iterable<ExerciseCase> {
  for (const server of listServers(bound, 'leader')) {
    const { currentTerm, commitIndex, log } = server;
    const uncommitted = log.lastIndex - commitIndex;
    if (uncommitted === 0) continue;
    for (const entryTerm of between(bound.terms, uncommitted > 1 ? 1 : log.lastTerm, log.lastTerm))
      yield { args: [server, entryTerm], returns: entryTerm === currentTerm, why: REASONS.ownTerm };
  }
}

/**
 * The snapshot agrees with the follower's committed entries, and with its whole log if that ends in the leader's term.
 * etcd refuses one whose last entry it has, but commits that entry. A rule can't, so the leader would send it forever.
 */
function* acceptSnapshot(bound: Bound): Iterable<ExerciseCase> {
  for (const server of listServers(bound, 'follower')) {
    const { currentTerm, commitIndex, log } = server;
    const matched = log.lastTerm === currentTerm ? log.lastIndex : commitIndex;
    for (const lastIncludedIndex of bound.indexes) {
      const minTerm = matched === log.lastIndex && lastIncludedIndex >= matched ? log.lastTerm : 1;
      const maxTerm = lastIncludedIndex <= matched ? log.lastTerm : currentTerm;
      for (const lastIncludedTerm of between(bound.terms, minTerm, maxTerm))
        yield {
          args: [server, { lastIncludedIndex, lastIncludedTerm }],
          returns: lastIncludedIndex > commitIndex,
          why: lastIncludedIndex > commitIndex ? REASONS.newSnapshot : REASONS.oldSnapshot,
        };
    }
  }
}

function* applyOnce(): Iterable<ExerciseCase> {
  for (const last of countTo(12))
    for (const request of countTo(12))
      yield {
        args: [last, request],
        returns: request <= last,
        why: request > last ? REASONS.newRequest : REASONS.oldRequest,
      };
}

const INPUTS: Readonly<Partial<Record<UserRuleId, (bound: Bound) => Iterable<ExerciseCase>>>> = {
  electionQuorum,
  adoptTerm,
  grantVote,
  countVote,
  acceptAppend: (bound) => acceptAppend(lengthen(bound)),
  findConflict: (bound) => findConflict(lengthen(bound)),
  backUpNext: (bound) => backUpNext(lengthen(bound)),
  followCommit,
  majorityStores,
  mayCommit,
  acceptSnapshot,
  applyOnce,
};

/** One larger input catches a rule that looks only a fixed distance, or at a part of an id. */
const LARGER_INPUTS: Readonly<Partial<Record<UserRuleId, readonly ExerciseCase[]>>> = {
  grantVote: [voteCase({ votedFor: 'n11' }, { candidateId: 'n1' }, false, REASONS.oneVote)],
  backUpNext: [backUpCase(log(...countTo(40).map((index) => (index <= 20 ? 1 : 2))), 40, 1, 1, 21, REASONS.skipTerm)],
  majorityStores: [{ args: [[1024]], returns: 1024, why: REASONS.onMajority }],
  applyOnce: [{ args: [1024, 1], returns: true, why: REASONS.oldRequest }],
};

const withoutRepeats = <T>(items: readonly T[], getKey: (item: T) => string): T[] => [
  ...new Map(items.map((item) => [getKey(item), item])).values(),
];

/** An input's size is the sum of its numbers. Each item of a list counts one more. */
function measure(value: unknown): number {
  if (typeof value === 'number') return value;
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce<number>(
    (sum, part) => sum + measure(part),
    Array.isArray(value) ? value.length : 0,
  );
}

/** Returns a rule's inputs within a bound. Some may repeat. */
export const listInputs = (rule: UserRuleId, bound: Bound): ExerciseCase[] => [...(INPUTS[rule]?.(bound) ?? [])];

/** Returns the inputs on which a rule is checked, the smallest first. */
export function listSmallInputs(rule: UserRuleId): ExerciseCase[] {
  const bounds = [SMALL_BOUND, TWO_DIGITS, ...(rule === 'grantVote' ? [LONG_LOG] : [])];
  const inputs = [...bounds.flatMap((bound) => listInputs(rule, bound)), ...(LARGER_INPUTS[rule] ?? [])];
  return withoutRepeats(inputs, ({ args }) => JSON.stringify(args))
    .map((input) => ({ input, size: measure(input.args) }))
    .sort((a, b) => a.size - b.size)
    .map(({ input }) => input);
}
