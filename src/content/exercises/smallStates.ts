// Lists the small servers and logs that Raft can reach, in the form that users' code receives.
import type { LogIndex, NodeId, Term } from '../../model/base/ids.ts';

/** The numbers above 0 that a state may use, in ascending order. A log ends and changes its term only at `indexes`. */
export interface Bound {
  readonly terms: readonly Term[];
  readonly indexes: readonly LogIndex[];
}

export interface ServerView {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly commitIndex: LogIndex;
  readonly log: { readonly lastIndex: LogIndex; readonly lastTerm: Term };
}

/** The terms of a log's entries by index. Index 0 has term 0. */
export type LogTerms = readonly Term[];

/** A leader's and a follower's log, which are equal up to the index `shared`. */
export interface LogPair {
  readonly leader: LogTerms;
  readonly follower: LogTerms;
  readonly shared: LogIndex;
}

export const between = (numbers: readonly number[], min: number, max: number): number[] =>
  numbers.filter((number) => number >= min && number <= max);

/** Returns 0 and the bound's indexes up to `max`. */
export const indexesUpTo = ({ indexes }: Bound, max: LogIndex = Number.POSITIVE_INFINITY): LogIndex[] =>
  between([0, ...indexes], 0, max);

/** Returns the ends of all logs that have no entry after `maxTerm`. */
export function listLogEnds({ terms, indexes }: Bound, maxTerm: Term): ServerView['log'][] {
  const ends = between(terms, 1, maxTerm).flatMap((lastTerm) => indexes.map((lastIndex) => ({ lastIndex, lastTerm })));
  return [{ lastIndex: 0, lastTerm: 0 }, ...ends];
}

/**
 * Returns the servers from term 1 on. A rule doesn't know its server's name, so n1 stands for any vote. Candidates and
 * leaders have voted for themselves, and a candidate has no entry of its own term.
 */
export function listServers(bound: Bound, role?: ServerView['role']): ServerView[] {
  const servers = bound.terms.flatMap((currentTerm) =>
    listLogEnds(bound, currentTerm).flatMap((log) =>
      indexesUpTo(bound, log.lastIndex).flatMap((commitIndex): ServerView[] => [
        { currentTerm, votedFor: null, role: 'follower', commitIndex, log },
        { currentTerm, votedFor: 'n1', role: 'follower', commitIndex, log },
        { currentTerm, votedFor: 'n1', role: 'candidate', commitIndex, log },
        { currentTerm, votedFor: 'n1', role: 'leader', commitIndex, log },
      ]),
    ),
  );
  return servers
    .filter((server) => server.role !== 'candidate' || server.log.lastTerm < server.currentTerm)
    .filter((server) => role === undefined || server.role === role);
}

/** Returns all logs. Terms never decrease along a log. */
export function listLogs(bound: Bound, start: LogTerms = [0]): LogTerms[] {
  const end = bound.indexes.find((index) => index >= start.length);
  if (end === undefined) return [start];
  const longer = bound.terms
    .filter((term) => term >= (start.at(-1) ?? 0))
    .flatMap((term) => listLogs(bound, [...start, ...Array<Term>(end + 1 - start.length).fill(term)]));
  return [start, ...longer];
}

/** Returns all pairs of logs. A term has one leader, so two logs have no term in common after they diverge. */
export function listLogPairs(bound: Bound): LogPair[] {
  const logs = listLogs(bound);
  const pairUp = (leader: LogTerms, follower: LogTerms): LogPair => ({
    leader,
    follower,
    shared: [...leader, -1].findIndex((term, index) => term !== follower[index]) - 1,
  });
  return logs
    .flatMap((leader) => logs.map((follower) => pairUp(leader, follower)))
    .filter(
      ({ leader, follower, shared }) => !leader.slice(shared + 1).some((term) => follower.includes(term, shared + 1)),
    );
}

/** Returns the view of a log whose entries up to `base` are in a snapshot. */
export const viewLog = (terms: LogTerms, base: LogIndex = 0) => ({
  lastIndex: terms.length - 1,
  lastTerm: terms.at(-1) ?? 0,
  base,
  terms: terms.slice(base),
});

/** Returns the entries after the index `after`, up to the index `end`. */
export const viewEntries = (terms: LogTerms, after: LogIndex, end: LogIndex = terms.length - 1) =>
  terms.slice(after + 1, end + 1).map((term, i) => ({ index: after + 1 + i, term }));
