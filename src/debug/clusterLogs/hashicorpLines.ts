// Parses the log lines of hashicorp/raft 0.1 to 1.7, as text or JSON, and a few lines of Consul, Vault, Nomad and rqlite. Before
// 1.1.2, values are part of the sentence. Later versions log them as fields.

import {
  ANY_ADDRESS,
  connectionFailureIn,
  durationMs,
  handshakeProblemIn,
  type LogFormat,
  type LogPattern,
  leaderPattern,
  linkErrorIn,
  matchLogPatterns,
  type ParsedLogLine,
  parseTerm,
  problemPattern,
} from './logEvent.ts';
import type { VoteRefusal } from './report.ts';
import { logFieldReader } from './unwrapLine.ts';

const term = logFieldReader('term');
const leader = logFieldReader('leader-address', 'leader');
const lastLeader = logFieldReader('last-leader-addr', 'last-leader');
const peerField = logFieldReader('peer', 'target');
const candidate = logFieldReader('from', 'candidate');
const votesNeeded = logFieldReader('votesNeeded', 'needed');
const tally = logFieldReader('tally');
const peersField = logFieldReader('peers');
const silence = logFieldReader('time');
const serverId = logFieldReader('server-id');
const nameField = logFieldReader('name');
const addressField = logFieldReader('addr', 'address');

/** Returns the writer's address from a text line. JSON lines have only `"node":{}` instead. */
export const selfIn = (text: string): string | undefined => /Node at (\S+) \[/.exec(text)?.[1];

/** Matches a server: `{Suffrage:Voter ID:a Address:b}`, `{Voter a b}`, or the same as JSON, where a voter's `Suffrage` is 0. */
const SERVER =
  /\{(?:Suffrage:)?(?:Voter|Nonvoter|Staging) (?:ID:)?([^\s}]+) (?:Address:)?([^\s}]+)\}|(?:"Suffrage":\d,)?"ID":"([^"]+)","Address":"([^"]+)"/g;

/** Returns each server's address and id. The id stands in for a wildcard address, which several servers may have. */
const serversIn = (text: string, only = /./) =>
  [...text.matchAll(SERVER)]
    .filter(([server]) => only.test(server))
    .map(([, textId, textAddress, id = textId ?? '', address = textAddress ?? '']) => {
      return [ANY_ADDRESS.test(address) ? id : address, id] as const;
    });

const votersIn = (text: string) => serversIn(text, /^\{(?:Suffrage:)?Voter |^"Suffrage":0/).map(([address]) => address);

const refusalPattern = (since: string, refusal: VoteRefusal): LogPattern => [
  new RegExp(`rejecting (?:pre-)?vote (?:request )?(?:from (\\S+) )?since ${since}(?:: ([^\\s=]+)$)?`, 'i'),
  ([peer, inSentence], text) => ({
    kind: 'refuses-vote',
    peer: peer ?? candidate(text) ?? undefined,
    refusal,
    leader: refusal === 'has-leader' ? (inSentence ?? leader(text) ?? undefined) : undefined,
  }),
];

/** Returns the peer that a leader's or candidate's log line is about. */
function peerIn(inSentence: string | undefined, text: string): Pick<ParsedLogLine, 'peer' | 'names'> {
  const names = serversIn(text);
  // A line that was cut may have half a server, or only the address in its error.
  const field = peerField(text)?.match(/^[^\s{]+$/)?.[0] ?? /dial tcp (\S+:\d+): /.exec(text)?.[1];
  return { peer: names[0]?.[0] ?? inSentence ?? field, names };
}

/** Reads a server's address and name from `m1 (Addr: tcp/192.0.2.1:8300)`, or from the fields of newer versions of Nomad. */
function serverLabelIn(text: string): ParsedLogLine['label'] {
  const inJson = /"IP":"([\d.]+)","Port":(\d+)/.exec(text)?.slice(1).join(':');
  const [, name = nameField(text), address = inJson ?? addressField(text)] =
    /([^\s"]+) \(Addr: (?:tcp\/)?([^\s)]+)\)/.exec(text) ?? [];
  return name && address ? [address, name] : undefined;
}

const named = (id: string | undefined, address: string | undefined) => (id && address ? [[address, id] as const] : []);

const PATTERNS: readonly LogPattern[] = [
  [
    /initial configuration/i,
    (_, text) => ({ kind: 'starts', names: serversIn(text), size: serversIn(text).length, voters: votersIn(text) }),
  ],
  [
    /heartbeat timeout (?:from "([^"]*)" )?reached, starting election/i,
    ([peer], text) => ({ kind: 'times-out', peer: peer ?? lastLeader(text) ?? undefined }),
  ],
  [/Election timeout reached, restarting/, () => ({ kind: 'tries-again' })],
  [
    /entering candidate state(?: in term (\d+))?/i,
    ([inSentence], text) => ({ kind: 'stands', self: selfIn(text), term: parseTerm(inSentence ?? term(text)) }),
  ],
  // A candidate stops counting as soon as it has a majority.
  [
    /election won(?:\. Tally: (\d+))?/i,
    ([votes], text) => ({ kind: 'leads', term: parseTerm(term(text)), quorum: parseTerm(votes ?? tally(text)) }),
  ],
  [/entering leader state/i, (_, text) => ({ kind: 'leads', self: selfIn(text) })],
  [
    /entering follower state(?: \(Leader: "([^"]*)"\))?/i,
    ([inSentence], text) => {
      const peer = inSentence ?? leader(text);
      return peer ? { kind: 'follows', self: selfIn(text), peer } : { kind: 'steps-down', self: selfIn(text) };
    },
  ],
  [/failed to contact quorum of nodes/i, () => ({ kind: 'no-majority' })],
  [/peer (?:(\S+) |\{[^}]*\} )?has newer term/, ([peer], text) => ({ kind: 'hears-term', ...peerIn(peer, text) })],
  [
    /failed to (?:make requestVote RPC|heartbeat|appendEntries)(?: to ([^\s{]+): )?/i,
    ([peer], text) => ({ kind: 'disconnected', ...peerIn(peer, text), failure: connectionFailureIn(text) }),
  ],
  [
    /aborting pipeline replication(?: to peer ([^\s{]+))?/,
    ([peer], text) => ({ kind: 'names', ...peerIn(peer, text) }),
  ],
  leaderPattern(/pipelining replication(?: to peer ([^\s{]+))?/, ([peer], text) => ({
    kind: 'connected',
    ...peerIn(peer, text),
  })),
  leaderPattern(/added peer(?: (\S+))?, starting replication/i, ([peer], text) => ({
    kind: 'names',
    ...peerIn(peer, text),
  })),
  leaderPattern(/removed peer(?: (\S+))?, stopping replication|rejected, sending older logs/i, ([peer], text) => {
    const about = peerIn(peer, text);
    return { kind: about.peer && text.includes('stopping') ? 'removed' : 'replicates', ...about };
  }),
  leaderPattern(/updating configuration(?: with (RemoveServer) \(([^\s,]+))?/i, ([command, id], text) => ({
    names: serversIn(text),
    voters: votersIn(text),
    ...(command || text.includes('RemoveServer')
      ? { kind: 'removed', peer: id ?? serverId(text) ?? '' }
      : { kind: 'names' }),
  })),
  [/removed ourself/i, () => ({ kind: 'removed' })],
  [
    /failed to (?:commit logs|append to logs|persist vote)/i,
    (_, text) => ({ kind: 'write-failed', problem: text.includes('no space left') ? 'disk-full' : undefined }),
  ],
  refusalPattern('node is not in configuration', 'not-in-configuration'),
  refusalPattern('node is not a voter', 'not-a-voter'),
  refusalPattern('we have a leader', 'has-leader'),
  refusalPattern('our last (?:term|index) is greater', 'log-behind'),
  [
    /pre-vote (?:campaign failed|successful)|\bvotes:?\s+needed(?:: (\d+))?|^votes$/i,
    ([needed], text) => ({ kind: 'configuration', quorum: parseTerm(needed ?? votesNeeded(text)) }),
  ],
  // A candidate asks each voter of its configuration.
  [
    /asking for (?:pre-)?vote/,
    (_, text) => {
      const [id, address] = [candidate(text), addressField(text)];
      if (!id || !address || !/:\d+$/.test(address) || ANY_ADDRESS.test(address)) return null;
      return { kind: 'configuration', peer: address, names: named(id, address) };
    },
  ],
  [
    /found expected number of peers, attempting (?:to )?bootstrap(?:: ([^\s=]+)$)?/i,
    ([inSentence], text) => ({
      kind: 'configuration',
      voters: (inSentence ?? peersField(text))?.match(/[^\s,]+:\d+/g) ?? undefined,
    }),
  ],
  [/cluster leadership acquired/, () => ({ kind: 'gains-leadership' })],
  [/cluster leadership lost/, () => ({ kind: 'loses-leadership' })],
  [/no known peers, aborting|EnableSingleNode disabled/i, () => ({ kind: 'no-leader', problem: 'no-peers' })],
  [/not part of (?:a )?stable configuration/i, () => ({ kind: 'no-leader', problem: 'not-a-voter' })],
  [/failed to get previous log|Installed remote snapshot/i, () => ({ kind: 'has-leader' })],
  [
    /New leader elected(?!, stepping)/i,
    (_, text) => ({ kind: 'has-leader', announced: /(?:payload[=":]+|elected: (?!payload))([^\s"]+)/.exec(text)?.[1] }),
  ],
  leaderPattern(
    /failed to contact(?::|$| \S+ in (\S+))/i,
    // In JSON, the duration is a number of nanoseconds.
    ([time], text) => ({ kind: 'slow-reply', tookMs: durationMs(time ?? silence(text)?.replace(/^\d+$/, '$&ns')) }),
  ),
  // The library logs a transfer only at level DEBUG. The other patterns are from Consul and Nomad, Vault, and rqlite.
  [
    /starting leadership transfer|successfully transferred leadership|stepping down (?:from active operation to standby|as Leader)/,
    () => ({ kind: 'hands-over' }),
  ],
  [
    /Caught(?:: signal=| signal: )(?:terminated|interrupt)|(?:consul|nomad|agent\.server): shutting down server|^shutting down server$|Vault shutdown triggered|received signal "(?:terminated|interrupt)"/,
    () => ({ kind: 'stops' }),
  ],
  [/[jJ]oin (?:cluster |LAN )?completed|successfully joined the raft cluster/, () => ({ kind: 'joined' })],
  [/adding (?:LAN )?server\b/i, (_, text) => ({ kind: 'label', label: serverLabelIn(text) })],
  // Text lines name their writer by its address, which may no longer be that of its id.
  [/^creating Raft$/, (_, text) => ({ kind: 'label', self: /LocalID:\\"([^\\]+)/.exec(text)?.[1] })],
  [/(?:^|\] +)proxy environment/, () => ({ kind: 'starts-sealed', problem: 'sealed' })],
  problemPattern(/(?:^|core: )vault is sealed$/, 'sealed'),
  [/(?:^|core: )vault is unsealed$/, () => ({ kind: 'unsealed' })],
  problemPattern(/TLS connection attempted/, 'tls-mismatch'),
  [/server starting leave/, () => ({ kind: 'leaves' })],
  [/security barrier initialized/, () => ({ kind: 'initialised' })],
  [
    /failed (?:to decode incoming command|to accept connection|to read (?:first )?byte|TLS handshake)/i,
    (_, text) => handshakeProblemIn(text),
  ],
  // rqlite shows only the library's warnings by default, and has these lines of its own.
  [
    /opening store with node ID ([^\s,]+)(?:, listening on (\S+))?/,
    ([id, address]) => ({ kind: 'starts', self: id, names: named(id, address) }),
  ],
  [
    /this node \(ID=([^\s,)]+)(?:, addr=([^\s)]+))?\) is now Leader/,
    ([id, address]) => ({ kind: 'leads', self: id, names: named(id, address) }),
  ],
  [
    /node (\S+)(?: at (\S+))? is now Leader$/,
    ([id, address]) => ({ kind: 'follows', peer: id, names: named(id, address) }),
  ],
  [/Leader is now unknown|node {2}is now Leader/, () => ({ kind: 'steps-down' })],
];

/** What Consul, Nomad and Vault say about joining and leaders. JSON lines often have it in the field `error`. */
const AGENT_PATTERNS: readonly LogPattern[] = [
  // This answer came over the network, so it says nothing about the writer, which is often a client.
  problemPattern(/rpc error.*No cluster leader/, 'server-without-leader'),
  [/No cluster leader|local node not active but active cluster node not found/, () => ({ kind: 'no-leader' })],
  problemPattern(/waiting for unseal keys/, 'sealed'),
  problemPattern(/\* Vault is sealed/, 'joins-sealed'),
  problemPattern(/node has been removed from the HA cluster/, 'removed'),
  problemPattern(/conflicting node ID|found duplicate (?:ID|address) in configuration/i, 'duplicate-id'),
  problemPattern(
    /(?:both|nodes are|peer is) in bootstrap mode|has bootstrap mode\. Expect disabled|conflicting expect value/i,
    'bootstrap-conflict',
  ),
  problemPattern(/No installed keys could decrypt|Remote state is (?:not )?encrypted/i, 'gossip-key'),
  problemPattern(
    /failed to (?:retry )?join raft cluster|failed to get raft challenge|error during raft bootstrap|join attempt failed|Join (?:LAN |cluster )?failed|\) couldn't join|[Ff]ailed to join \S+: |agent\.joiner: join failed/,
    'cannot-join',
  ),
  problemPattern(/security barrier not initialized/, 'not-initialised'),
  [
    /RPC failed to server|failed to get conn: /,
    (_, text) => (linkErrorIn(text) ? { kind: 'problem', problem: 'rpc-failed' } : null),
  ],
  problemPattern(/No known Consul servers|No servers available/, 'no-servers'),
  problemPattern(/no space left on device/, 'disk-full'),
  // The store lacks the entry that it calls its last. "Failed to get log at index" is harmless: a leader then sends a snapshot.
  problemPattern(/failed to get last log at index \d+: log not found/, 'damaged-data'),
  // Any error in opening or restoring a snapshot ends like this, also a missing permission.
  problemPattern(
    /failed to load any existing snapshots|failed to get last log at index|recovery failed.*log at index/,
    'cannot-load',
  ),
];

export const HASHICORP_LOG_FORMAT: LogFormat = {
  system: 'hashicorp',
  hint: /(?:nitial|pdating) configuration|timeout (?:from|reached)|entering \w+ state|lection won|contact quorum|newer term|ailed to (?:make [rR]|heartbeat|[aA]ppendE|commit logs)|replication|older logs|transfer|stepping down|Caught|shutting down server|shutdown triggered|received signal|opening store|is now (?:Leader|unknown)|ourself|append to logs|persist vote|ejecting vote|ault is (?:un)?sealed|proxy environment|creating Raft|not initialized|raft bootstrap|RPC failed|get conn|pre-vote|asking for vote|otes:?\s+needed|"votes"|known (?:peers|Consul)|stable configuration|previous log|remote snapshot|leader elected|cluster leadership|ailed to (?:contact|decode|accept|read)|starting leave|dding (?:LAN )?server|barrier init|TLS (?:handshake|connection)|cluster leader|not active|been removed|onflicting|duplicate|bootstrap|could decrypt|encrypted|[jJ]oin|raft challenge|No servers|no space|existing snapshots|log at index/,
  proof:
    /Node at \S+ \[|last-leader|Suffrage|\{Voter |\[store\] |"@module":"[\w.]*raft"|\] +[\w.]*raft: (?:[hH]eartbeat timeout|[fF]ailed to|[eE]lection (?:won|timeout reached))/,
  phrases:
    /failed to (?:make requestVote RPC|heartbeat to|contact quorum of nodes)|timeout (?:from "\S*" )?reached, (?:re)?starting election|rejecting (?:pre-)?vote (?:request )?(?:from \S+ )?since (?:we|our|node)|(?:^|\t|:\d\d\S* )entering \w+ state(?::|$)|, aborting election|pipelin\w+ replication|newer term, stopping replication|election won\W+(?:term=\d+ )?tally|cluster leadership (?:acquired|lost)|expected number of peers|No cluster leader(?:["\\)]|$)|active cluster node not found|join raft cluster|raft challenge|\] +(?:core|agent)[\w.-]*: /i,
  signature:
    /\[(?:INFO|WARN|ERR|ERROR)\] +(?:(?:agent\.server|nomad|storage)\.raft|agent\.(?:server|anti_entropy|client)|nomad|consul|memberlist|serf|core\.cluster-listener)[\w.-]*: |"@module": ?"(?:agent|nomad|storage\.raft|core)\b|\[(?:WARN|ERR|ERROR)\] +(?:raft: (?:[Rr]ejecting (?:pre-)?vote (?:request|from)|no known peers|not part of)|(?:agent|worker|http|core)[\w.]*: .*(?:No cluster leader|Consul servers|join raft|raft challenge|active cluster node))|\] +core: (?:security barrier|raft retry join)/,
  read: (line) => matchLogPatterns(PATTERNS, line) ?? matchLogPatterns(AGENT_PATTERNS, { ...line, message: line.text }),
};
