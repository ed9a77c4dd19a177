// The wording of etcd from 2.3 to 3.6: that of its Raft library, and the server's own as text (capnslog) and as JSON (zap).
import { type Dialect, failureIn, firstWording, type Said, termOf, type Wording } from './said.ts';
import { field } from './wrapping.ts';

/** `ID` stands for a member's id, and `N` for a number. */
const shape = (pattern: string): RegExp =>
  new RegExp(pattern.replaceAll('ID', '\\b([0-9a-f]{1,16})\\b').replace(/\bN\b/g, '(\\d+)'));

const localId = field('local-member-id');
const peerId = field('remote-peer-id', 'peer-id');
const clusterId = field('cluster-id');
const addedId = field('added-peer-id');
const attributes = field('local-member-attributes');
const took = field('took');

const UNITS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 };

/** Go's `1m2.5s`, or seconds without a unit. */
function durationMs(text: string | null | undefined): number {
  const parts = [...(text ?? '').slice(0, 40).matchAll(/(\d+(?:\.\d+)?)(ms|h|m|s)?/g)];
  return parts.reduce((sum, [, amount, unit = 's']) => sum + Number(amount) * (UNITS[unit] ?? 0), 0);
}

const disconnected = ([peer]: readonly (string | undefined)[], text: string): Said => ({
  kind: 'disconnected',
  peer: peer ?? peerId(text) ?? undefined,
  failure: failureIn(text),
});

const WORDINGS: readonly Wording[] = [
  [shape('newRaft ID \\[peers: [^\\]]*\\], term: N'), ([self, term]) => ({ kind: 'starts', self, term: termOf(term) })],
  [shape('ID is starting a new election at term N'), ([self, t]) => ({ kind: 'times-out', self, term: termOf(t) })],
  [shape('ID became candidate at term N'), ([self, term]) => ({ kind: 'stands', self, term: termOf(term) })],
  [shape('ID became leader at term N'), ([self, term]) => ({ kind: 'leads', self, term: termOf(term) })],
  [shape('ID became (?:follower|pre-candidate) at term'), ([self]) => ({ kind: 'names', self })],
  [
    shape('ID (?:elected leader|changed leader from ID to) ID at term N'),
    ([self, oldLeader, peer, term]) => ({ kind: 'follows', self, peer, oldLeader, term: termOf(term) }),
  ],
  [
    shape('ID lost leader ID at term N'),
    ([self, peer, term]) => ({ kind: 'loses-leader', self, peer, term: termOf(term) }),
  ],
  [
    shape('ID \\[term: N\\] received a \\w+ message with higher term from ID \\[term: N\\]'),
    ([self, old, peer, term]) => ({ kind: 'hears-term', self, peer, oldTerm: termOf(old), term: termOf(term) }),
  ],
  [
    shape('ID \\[logterm[^\\]]*\\] (?:cast MsgVote|voted) for ID \\[[^\\]]*\\] at term N'),
    ([self, peer, term]) => ({ kind: 'votes', self, peer, term: termOf(term) }),
  ],
  [shape('ID stepped down to follower since quorum is not active'), ([self]) => ({ kind: 'no-majority', self })],
  [
    shape('ID (?:\\[term \\d+\\] starts to transfer leadership|sen[dt]s? MsgTimeoutNow) to ID'),
    ([self, peer]) => ({ kind: 'hands-over', self, peer }),
  ],
  [
    shape('ID \\[term N\\] received MsgTimeoutNow from ID'),
    ([self, term, peer]) => ({ kind: 'takes-over', self, peer, term: termOf(term) }),
  ],
  [shape('lost (?:the )?TCP streaming connection with (?:peer ID|remote peer)'), disconnected],
  [shape('(?:peer|the connection with)(?: ID)? became inactive'), disconnected],
  [shape('failed to (?:read|dial|write) ID on (?:stream|pipeline)'), disconnected],
  [
    shape('(?:peer|the connection with)(?: ID)? became active'),
    ([peer], text) => ({ kind: 'connected', peer: peer ?? peerId(text) ?? undefined }),
  ],
  [
    shape('established (?:a )?TCP streaming connection with (?:peer ID|remote peer)'),
    ([peer], text) => ({ kind: 'connected', peer: peer ?? peerId(text) ?? undefined }),
  ],
  [
    /sync duration of (\S+), expected|slow fdatasync/,
    ([duration], text) => ({ kind: 'slow-sync', tookMs: durationMs(duration ?? took(text)) }),
  ],
  [/failed to send out heartbeat on time/, () => ({ kind: 'late-heartbeat' })],
  [/failed to save Raft hard state|raft save state and entries error/, () => ({ kind: 'write-failed' })],
  [/received (?:\w+ )?signal[,;] shutting down/, () => ({ kind: 'stops' })],
  [/as single-node; fast-forwarding/, () => ({ kind: 'names', size: 1 })],
  [shape('starting member ID in cluster ID'), ([self, cluster]) => ({ kind: 'names', self, cluster })],
  [shape('added member ID \\[[^\\]]*\\] to cluster ID'), ([peer, cluster]) => ({ kind: 'names', peer, cluster })],
  [shape('published \\{Name:(\\S+) [^}]*\\} to cluster ID'), ([name, cluster]) => ({ kind: 'names', name, cluster })],
  [
    /starting local member|added member|published local member to cluster/,
    (_, text) => ({
      kind: 'names',
      peer: addedId(text) ?? undefined,
      name: /^\{Name:(\S+) /.exec(attributes(text) ?? '')?.[1],
      cluster: clusterId(text) ?? undefined,
    }),
  ],
];

export const ETCD: Dialect = {
  system: 'etcd',
  hint: / at term |newRaft|higher term|quorum is not|transfer leader|TimeoutNow|TCP stream|became (?:in)?active| on (?:stream|pipeline)|sync duration|fdatasync|heartbeat on time|ave (?:Raft hard )?state|shutting down|(?:starting|added|local) member|published |single-node/,
  proof:
    /\b[0-9a-f]{12,16} (?:became|is starting|\[term|\[logterm|stepped)|raft\.node: |(?:rafthttp|etcdserver|wal): |"local-member-id"|"caller":"(?:wal|etcdserver|rafthttp)\//,
  read(line) {
    const said = firstWording(WORDINGS, line);
    return said && { ...said, self: said.self ?? localId(line.text) ?? undefined };
  },
};
