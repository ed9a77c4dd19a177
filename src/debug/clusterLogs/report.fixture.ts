// For tests of the texts: reports about a cluster of the members a, b and c, without the logs behind them.
import type { ClusterStatus, LoggedCluster, LoggedElection, LoggedMember, LogLine } from './report.ts';

export const logLine = (line: number, file = 'a.log'): LogLine => ({
  file,
  line,
  member: 'a',
  text: `line ${line}`,
  message: `message ${line}`,
  time: null,
});

export const member = (id: string, rest: Partial<LoggedMember> = {}): LoggedMember => ({
  id,
  name: null,
  files: [`${id}.log`],
  isAnonymous: false,
  isUnmatched: false,
  ...rest,
});

export const election = (rest: Partial<LoggedElection> = {}): LoggedElection => ({
  term: 2,
  firstTerm: 2,
  leader: 'a',
  previous: 'b',
  time: '10:00:00',
  cause: 'restart',
  sign: 'leader-stopped',
  about: 'b',
  evidence: [],
  ...rest,
});

/** Unless `status` says otherwise, a leads, and nothing is wrong. */
export const clusterWith = (status: Partial<ClusterStatus>, rest: Partial<LoggedCluster> = {}): LoggedCluster => ({
  system: 'etcd',
  id: null,
  files: [],
  members: ['a', 'b', 'c'].map((id) => member(id)),
  status: {
    leadership: 'leader',
    leader: 'a',
    term: 2,
    since: null,
    isSinceExact: true,
    reason: null,
    evidence: [],
    members: ['a', 'b', 'c'].map((id) => ({ id, process: 'running', role: 'unknown', term: null, isRemoved: false })),
    links: [],
    configurations: [],
    refusedVotes: [],
    problems: [],
    slowness: [],
    periods: [],
    ...status,
  },
  elections: [],
  hasAnnouncements: false,
  remarks: [],
  ...rest,
});
