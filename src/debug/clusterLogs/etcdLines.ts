// Parses the log lines of etcd 2.3 to 3.6: those of its Raft library, and the server's own as text (capnslog) or JSON (zap).
import type { Term } from '../../model/base/ids.ts';
import {
  connectionFailureIn,
  durationMs,
  handshakeProblemIn,
  type LogEventKind,
  type LogFormat,
  type LogPattern,
  leaderPattern,
  matchLogPatterns,
  type ParsedLogLine,
  parseTerm,
  problemPattern,
} from './logEvent.ts';
import { logFieldReader } from './unwrapLine.ts';

/** Builds a regular expression in which `ID` matches a member's id, and `N` a number. */
const regex = (pattern: string): RegExp =>
  new RegExp(pattern.replaceAll('ID', '\\b([0-9a-f]{1,16})\\b').replace(/\bN\b/g, '(\\d+)'));

const localId = logFieldReader('local-member-id');
const peerId = logFieldReader('remote-peer-id', 'peer-id', 'remote-member-id');
const clusterId = logFieldReader('cluster-id');
const addedId = logFieldReader('added-peer-id');
const attributes = logFieldReader('local-member-attributes');
const ownName = logFieldReader('name');
const removedId = logFieldReader('removed-remote-peer-id');
const took = logFieldReader('took', 'exceeded-duration', 'clock-drift');

const disconnected = ([peer]: readonly (string | undefined)[], text: string): ParsedLogLine => ({
  kind: 'disconnected',
  peer: peer ?? peerId(text) ?? undefined,
  failure: connectionFailureIn(text),
});

/** The Raft library prints a configuration's ids as decimal numbers, and all other ids as hex. */
const hexIds = (decimals = '') => (decimals.match(/\d{1,20}/g) ?? []).map((id) => BigInt(id).toString(16));

/** A PreVote request is logged with the sender's old term, and a vote request with its new term. */
function termBeforeVote(digits: string | undefined, text: string): Term | undefined {
  const term = parseTerm(digits);
  return term === undefined || text.includes('MsgPreVote') ? term : term - 1;
}

const slow =
  (kind: LogEventKind) =>
  ([duration]: readonly (string | undefined)[], text: string): ParsedLogLine => ({
    kind,
    tookMs: durationMs(duration ?? took(text)),
  });

/** Only the leader of a term sends these messages. */
const LEADER_MESSAGES: readonly string[] = ['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgTimeoutNow', 'MsgReadIndexResp'];

const PATTERNS: readonly LogPattern[] = [
  [
    regex('newRaft ID \\[peers: \\[([^\\]]*)\\], term: N'),
    ([self, peers, term]) => ({
      kind: 'starts',
      self,
      term: parseTerm(term),
      voters: peers ? peers.split(',') : undefined,
    }),
  ],
  [regex('ID is starting a new election at term N'), ([self, t]) => ({ kind: 'times-out', self, term: parseTerm(t) })],
  [regex('ID became candidate at term N'), ([self, term]) => ({ kind: 'stands', self, term: parseTerm(term) })],
  [regex('ID became leader at term N'), ([self, term]) => ({ kind: 'leads', self, term: parseTerm(term) })],
  [regex('ID became follower at term'), ([self]) => ({ kind: 'names', self, isPreCandidate: false })],
  [
    regex('ID became pre-candidate at term N'),
    ([self, term]) => ({ kind: 'names', self, term: parseTerm(term), isPreCandidate: true }),
  ],
  [
    regex('ID (?:elected leader|changed leader from ID to) ID at term N'),
    ([self, oldLeader, peer, term]) => ({ kind: 'follows', self, peer, oldLeader, term: parseTerm(term) }),
  ],
  [
    regex('ID lost leader ID at term N'),
    ([self, peer, term]) => ({ kind: 'loses-leader', self, peer, term: parseTerm(term) }),
  ],
  [
    regex('ID \\[term: N\\] received a (\\w+) message with higher term from ID \\[term: N\\]'),
    ([self, old, type = '', peer, term]) => ({
      kind: 'hears-term',
      self,
      peer,
      leader: LEADER_MESSAGES.includes(type) ? peer : undefined,
      oldTerm: parseTerm(old),
      term: parseTerm(term),
    }),
  ],
  [
    regex('ID \\[logterm[^\\]]*\\] (?:cast MsgVote|voted) for ID \\[[^\\]]*\\] at term N'),
    ([self, peer, term]) => ({ kind: 'votes', self, peer, term: parseTerm(term) }),
  ],
  [regex('ID stepped down to follower since quorum is not active'), ([self]) => ({ kind: 'no-majority', self })],
  leaderPattern(
    regex('ID (?:\\[term \\d+\\] starts to transfer leadership|sen[dt]s? MsgTimeoutNow) to ID'),
    ([self, peer]) => ({ kind: 'hands-over', self, peer }),
  ),
  [
    regex('ID \\[term N\\] received MsgTimeoutNow from ID'),
    ([self, term, peer]) => ({ kind: 'takes-over', self, peer, term: parseTerm(term) }),
  ],
  [regex('lost (?:the )?TCP streaming connection with (?:peer ID|remote peer)'), disconnected],
  [regex('(?:peer|the connection with)(?: ID)? became inactive'), disconnected],
  [regex('failed to (?:read|dial|write) ID on (?:stream|pipeline)'), disconnected],
  [
    regex('(?:peer|the connection with)(?: ID)? became active'),
    ([peer], text) => ({ kind: 'connected', peer: peer ?? peerId(text) ?? undefined }),
  ],
  [
    regex('established (?:a )?TCP streaming connection with (?:peer ID|remote peer)'),
    ([peer], text) => ({ kind: 'connected', peer: peer ?? peerId(text) ?? undefined }),
  ],
  [/sync duration of (\S+), expected|slow fdatasync/, slow('slow-sync')],
  leaderPattern(
    /failed to send out heartbeat on time(?: \(exceeded the \S+ timeout for ([^\s,)]+))?/,
    slow('late-heartbeat'),
  ),
  [
    /(?:apply request|ReadIndex response) took too long|(?:entries|request .*) took too long [([]([^\s)]+)/,
    slow('slow-request'),
  ],
  [/clock difference against peer \w+ is too high \[(\S+)|prober found high clock drift/, slow('clock-difference')],
  [
    /failed to save Raft hard state|raft save state and entries error/,
    (_, text) => ({ kind: 'write-failed', problem: text.includes('no space left') ? 'disk-full' : undefined }),
  ],
  [
    regex('ID \\[logterm[^\\]]*\\] sent (?:Msg(?:Pre)?Vote|vote) request to ID(?: at term N)?'),
    ([self, peer, term], text) => ({
      kind: 'asks',
      self,
      peer,
      term: parseTerm(term),
      oldTerm: termBeforeVote(term, text),
    }),
  ],
  [
    regex('ID received (?:Msg(?:Pre)?VoteResp|vote) (rejection )?from ID at term'),
    ([self, isRefused, peer]) =>
      peer === self
        ? { kind: 'names', self }
        : { kind: 'answered', self, peer, refusal: isRefused ? 'unknown' : undefined },
  ],
  [
    regex('ID \\[logterm: N, index: N[^\\]]*\\] rejected (?:Msg(?:Pre)?Vote|vote) from ID \\[logterm: N, index: N'),
    ([self, ownTerm, ownIndex, peer, term, index]) => {
      const isBehind = (Number(term) - Number(ownTerm) || Number(index) - Number(ownIndex)) < 0;
      return { kind: 'refuses-vote', self, peer, refusal: isBehind ? 'log-behind' : 'unknown' };
    },
  ],
  [
    regex('ID \\[logterm[^\\]]*\\] ignored \\w+ from ID .*at term N: lease is not expired'),
    ([self, peer, term]) => ({ kind: 'refuses-vote', self, peer, term: parseTerm(term), refusal: 'has-leader' }),
  ],
  [
    regex('ID \\[quorum:N\\] has received'),
    ([self, quorum]) => ({ kind: 'configuration', self, quorum: Number(quorum) }),
  ],
  [regex('ID no leader at term N'), ([self, term]) => ({ kind: 'no-leader', self, oldTerm: parseTerm(term) })],
  [/RAFT NO LEADER|serving \/health false; no leader|\/health error; no leader/, () => ({ kind: 'no-leader' })],
  [
    regex('ID switched to configuration voters=\\(([\\d ]*)\\)'),
    ([self, ids]) => ({ kind: 'configuration', self, voters: hexIds(ids) }),
  ],
  [
    regex(
      'health check for peer ID (?:could not connect|failed)|prober detected unhealthy status|failed to reach the peer URL',
    ),
    ([peer], text) => ({ kind: 'probe-failed', peer: peer ?? peerId(text) ?? undefined }),
  ],
  [regex('failed to reach the peerURL\\(\\S+\\) of member ID'), ([peer]) => ({ kind: 'probe-failed', peer })],
  [
    regex('removed member ID from cluster|^removed member$'),
    ([peer], text) => ({ kind: 'removed', peer: peer ?? removedId(text) ?? undefined }),
  ],
  [/data-dir used by this member must be removed/, () => ({ kind: 'removed', problem: 'removed' })],
  problemPattern(/cluster ID mismatch/, 'cluster-mismatch'),
  problemPattern(/streaming request ignored \(ID mismatch|ignored streaming request; ID mismatch/, 'id-mismatch'),
  problemPattern(/failed to find (?:member \w+|remote peer) in cluster/, 'unknown-peer'),
  problemPattern(/tocommit\(\d+\) is out of range/, 'log-lost'),
  [/rejected connection(?! on client)/, (_, text) => handshakeProblemIn(text)],
  [/received (?:\w+ )?signal[,;] shutting down/, () => ({ kind: 'stops' })],
  [/as single-node; fast-forwarding/, () => ({ kind: 'names', size: 1 })],
  [
    /(?:embed|etcdserver): name = (\S+)|starting an etcd server/,
    ([name], text) => ({ kind: 'label', name: name ?? ownName(text) ?? undefined }),
  ],
  [regex('starting member ID in cluster ID'), ([self, cluster]) => ({ kind: 'names', self, cluster })],
  [regex('added member ID \\[[^\\]]*\\] to cluster ID'), ([peer, cluster]) => ({ kind: 'names', peer, cluster })],
  [regex('published \\{Name:(\\S+) [^}]*\\} to cluster ID'), ([name, cluster]) => ({ kind: 'names', name, cluster })],
  [
    /starting local member|added member|publish(?:ed)? local member to cluster/,
    (_, text) => ({
      kind: 'names',
      peer: addedId(text) ?? undefined,
      name: /^\{Name:(\S+) /.exec(attributes(text) ?? '')?.[1],
      cluster: clusterId(text) ?? undefined,
    }),
  ],
];

/** These may be the error in a line about something else, such as a slow request. */
const ERROR_PATTERNS: readonly LogPattern[] = [
  [/etcdserver: no leader/, () => ({ kind: 'no-leader' })],
  [/alarm disarmed.*NOSPACE/, () => ({ kind: 'disarmed' })],
  problemPattern(
    /alarm (?:NOSPACE raised|raised.*NOSPACE)|due to .*NOSPACE|ALARM NOSPACE|exceeded backend quota|database space exceeded/,
    'quota-full',
  ),
];

/** These errors end the process. JSON lines have them in a field, under messages such as "discovery failed". */
const FATAL_PATTERNS: readonly LogPattern[] = [
  [/member has been permanently removed/, () => ({ kind: 'removed', problem: 'removed' })],
  problemPattern(/member \w+ has already been bootstrapped/, 'already-bootstrapped'),
  problemPattern(
    /member count is unequal|unmatched member while checking PeerURLs|PeerURLs: no match found|but missing from --initial-cluster|--initial-cluster (?:has|must include)|couldn't find local name/,
    'members-mismatch',
  ),
  problemPattern(/(?:cannot|could not|failed to) (?:fetch|get|retrieve) cluster (?:info|response)/, 'cannot-join'),
  problemPattern(/no space left on device/, 'disk-full'),
  // `snap: crc mismatch` proves no loss, because etcd then tries an older snapshot.
  problemPattern(
    /wal(?:pb)?: (?:crc mismatch|file not found|snapshot not found)|failed to find database snapshot file|database file \(.*\) (?:of the backend )?is missing/,
    'damaged-data',
  ),
  // The limit is checked before the checksum, so the entry may be sound.
  problemPattern(/wal: max entry size/, 'cannot-load'),
  // The hashes of two members differ, and either may be the wrong one.
  problemPattern(/found data inconsistency/, 'data-differs'),
];

export const ETCD_LOG_FORMAT: LogFormat = {
  system: 'etcd',
  hint: / at term |newRaft|higher term|quorum is not|transfer leader|TimeoutNow|TCP stream|became (?:in)?active| on (?:stream|pipeline)|sync duration|fdatasync|heartbeat on time|ave (?:Raft hard )?state|shutting down|(?:starting|added|local) member|publish|single-node|name = |starting an etcd|took too long|clock d|sent \w+ request|quorum:|no leader|NO LEADER|to configuration|health check|prober |reach the peer|removed|mismatch|failed to find|tocommit|rejected connection|bootstrapped|unequal|PeerURLs|initial-cluster|local name|cluster (?:info|response)|no space|wal(?:pb)?: |database |inconsistency|NOSPACE|backend quota/,
  proof:
    /\b[0-9a-f]{12,16} (?:became|is starting|\[term|\[logterm|\[quorum|stepped|no leader|(?:elected|lost|changed) leader|received Msg|switched to)|raft\.node: |(?:rafthttp|etcdserver|wal): |"(?:local-member|remote-peer)-id"|(?:peer|member|dial) [0-9a-f]{14,16}\b|"caller":"(?:wal|etcdserver|rafthttp)\//,
  phrases:
    /\bMsg(?:Pre)?Vote|quorum is not active|prober (?:detected|found)|TCP streaming connection|slow fdatasync|sync duration of|send out heartbeat on time|(?:apply request|ReadIndex response) took too long|took too long \S+ to execute|cluster ID mismatch|permanently removed|NOSPACE/,
  signature:
    /\b[DINWEC] \| (?:etcd[\w/]+|rafthttp|embed|wal|mvcc): |"caller": ?"(?:etcdmain|etcdserver|rafthttp|embed|wal|mvcc|v3rpc|etcdhttp|membership)[/@]|Was the raft log corrupted|\d [\w.-]+ etcd(?:\[\d+\])?: |\b(?:rafthttp|etcdmain): /,
  read(line) {
    const whole = { ...line, message: line.text };
    const event =
      matchLogPatterns(ERROR_PATTERNS, whole) ??
      matchLogPatterns(PATTERNS, line) ??
      matchLogPatterns(FATAL_PATTERNS, whole);
    return event && { ...event, self: event.self ?? localId(line.text) ?? undefined };
  },
};
