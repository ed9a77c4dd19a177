// Twelve exercises: whoever finishes them has written every decision of Raft. The solutions are the paper's rules as JavaScript.
import type { OwnRuleId } from '../../model/ownRule.ts';
import { later, type Untranslated } from '../../translations/translate.ts';

/** A call of the rule, and what it should return. `why` helps those whose code returns something else. */
export interface Case {
  readonly args: readonly unknown[];
  readonly returns: unknown;
  readonly why: Untranslated;
}

export interface Exercise {
  readonly rule: OwnRuleId;
  readonly text: Untranslated;
  /** What the function gets: each name with its meaning. `server.log` stands for a field of the first. */
  readonly gets: readonly (readonly [name: string, meaning: Untranslated])[];
  /** Revealed one at a time. */
  readonly hints: readonly Untranslated[];
  readonly solution: string;
  /** Tried before the lab tests, because they say at once what is wrong. */
  readonly cases: readonly Case[];
  /** The lab tests that need this rule, by their ids. */
  readonly labs: readonly string[];
}

/** A log as the code sees it: `terms` are those of its entries, from index 1. */
function log(...terms: readonly number[]) {
  return { lastIndex: terms.length, lastTerm: terms.at(-1) ?? 0, base: 0, terms: [0, ...terms] };
}

const SERVER = { currentTerm: 2, votedFor: null, role: 'follower', commitIndex: 0, log: log() };

const LOG_FIELDS = [
  ['log.lastIndex', later`the index of its last entry; 0 if it’s empty`],
  ['log.termAt(index)', later`the term of an entry; 0 for index 0, and undefined if there’s no such entry`],
] as const;

export const EXERCISES: readonly Exercise[] = [
  {
    rule: 'electionQuorum',
    text: later`A candidate needs the votes of a majority. How many is that?`,
    gets: [['servers', later`how many servers the cluster has, the candidate included`]],
    hints: [
      later`Three of five are a majority, and three of four.`,
      later`Half of the servers, rounded down, and one more.`,
    ],
    solution: 'return Math.floor(servers / 2) + 1;',
    cases: [
      { args: [5], returns: 3, why: later`Three of five are more than half.` },
      { args: [3], returns: 2, why: later`Two of three are more than half.` },
      { args: [4], returns: 3, why: later`Two of four are only half, so the other two could elect another leader.` },
      { args: [1], returns: 1, why: later`A single server elects itself.` },
    ],
    labs: ['2A/initial-election'],
  },
  {
    rule: 'adoptTerm',
    text: later`A message arrives, and it names a term. Should the server move on to that term and become a follower?`,
    gets: [
      ['server.currentTerm', later`the newest term that the server knows`],
      ['term', later`the term in the message`],
    ],
    hints: [later`Terms never go back.`, later`Compare the two terms. What if they are equal?`],
    solution: 'return term > server.currentTerm;',
    cases: [
      { args: [SERVER, 3], returns: true, why: later`Term 3 has begun, so term 2 is over.` },
      {
        args: [{ ...SERVER, role: 'leader' }, 5],
        returns: true,
        why: later`It was cut off and has missed terms 3 and 4. Every later term counts, also for a leader.`,
      },
      { args: [SERVER, 1], returns: false, why: later`The message is from an old term. Terms never go back.` },
      {
        args: [{ ...SERVER, role: 'leader' }, 2],
        returns: false,
        why: later`It’s in this term already. A leader would step down at the first answer of a follower.`,
      },
    ],
    labs: ['2A/re-election'],
  },
  {
    rule: 'grantVote',
    text: later`A candidate asks for a vote. Refuse old terms. In each term, vote for one candidate only, but say yes again if it asks twice. Its log must be at least as new as the server’s.`,
    gets: [
      ['server.currentTerm', later`the term that the server is in`],
      ['server.votedFor', later`who it has voted for in this term; null if nobody`],
      ['server.log', later`its log: lastIndex, and lastTerm, the term of its last entry`],
      ['request.term', later`the candidate’s term`],
      ['request.candidateId', later`the candidate [as meaning of candidateId]`],
      ['request.lastLogIndex', later`the index of the candidate’s last entry`],
      ['request.lastLogTerm', later`the term of that entry`],
    ],
    hints: [
      later`Say no if the request is from an old term.`,
      later`Say no if the server has voted for somebody else. An answer can get lost, so the same candidate may ask twice.`,
      later`To compare logs, look at the last terms first. Only if they are equal, the longer log is newer.`,
    ],
    solution: `if (request.term < server.currentTerm) return false;
if (server.votedFor !== null && server.votedFor !== request.candidateId) return false;
const { lastIndex, lastTerm } = server.log;
if (request.lastLogTerm !== lastTerm) return request.lastLogTerm > lastTerm;
return request.lastLogIndex >= lastIndex;`,
    cases: [
      vote({}, {}, true, later`It hasn’t voted yet, and the logs are equal.`),
      vote({}, { term: 1 }, false, later`Term 1 is over.`),
      vote({ votedFor: 'n3' }, {}, false, later`It has voted for n3 in this term. Two votes could make two leaders.`),
      vote({ votedFor: 'n2' }, {}, true, later`It has voted for n2, but the answer got lost, so n2 asks again.`),
      vote({ log: log(1, 1) }, { lastLogIndex: 1, lastLogTerm: 1 }, false, later`The candidate has one entry fewer.`),
      vote({ log: log(1) }, { lastLogIndex: 2, lastLogTerm: 1 }, true, later`The candidate has one entry more.`),
      vote(
        { log: log(1, 2) },
        { lastLogIndex: 5, lastLogTerm: 1 },
        false,
        later`The candidate’s log is longer, but its last entry is from an older term.`,
      ),
      vote(
        { log: log(1, 1, 1) },
        { lastLogIndex: 2, lastLogTerm: 2 },
        true,
        later`The candidate’s log is shorter, but its last entry is from a newer term.`,
      ),
    ],
    labs: ['2A/many-elections', '2B/rejoin', '2C/figure-8'],
  },
  {
    rule: 'countVote',
    text: later`The answer to a vote request arrives, perhaps late. Should the server count this answer, whether it’s a yes or a no?`,
    gets: [
      ['server.role', later`"follower", "candidate" or "leader"`],
      ['server.currentTerm', later`the term that it’s in now`],
      ['reply.electionTerm', later`the term for which the vote was asked`],
      ['reply.voteGranted', later`whether it’s a yes or a no; both are noted`],
    ],
    hints: [
      later`Only a candidate counts votes.`,
      later`A vote is for one term. What if the server has started another election since?`,
    ],
    solution: "return server.role === 'candidate' && reply.electionTerm === server.currentTerm;",
    cases: [
      answer('candidate', 2, true, true, later`It’s a candidate in term 2, and this is a vote for term 2.`),
      answer('candidate', 2, false, true, later`A no is an answer, too: the server takes note of it.`),
      answer(
        'candidate',
        1,
        true,
        false,
        later`This vote was for term 1. In term 2, the voter may vote for somebody else.`,
      ),
      answer('leader', 2, true, false, later`It has won already.`),
      answer('follower', 2, true, false, later`It has given up: another server leads.`),
    ],
    labs: ['2A/re-election', '2A/many-elections'],
  },
  {
    rule: 'acceptAppend',
    text: later`The leader sends new entries, and names the entry before them. May the server accept them? Only if it has that entry, from the same term.`,
    gets: [
      ...LOG_FIELDS,
      ['request.prevLogIndex', later`the index of the entry before the new ones`],
      ['request.prevLogTerm', later`the term of that entry`],
    ],
    hints: [
      later`Which term has the entry at that index here?`,
      later`If there’s no such entry, termAt gives undefined.`,
    ],
    solution: 'return log.termAt(request.prevLogIndex) === request.prevLogTerm;',
    cases: [
      before(
        log(1, 1, 2),
        3,
        2,
        true,
        later`Entry 3 is from term 2 in both logs, so everything before it is the same, too.`,
      ),
      before(log(1, 1), 3, 2, false, later`There’s no entry 3 yet. The new ones would leave a gap.`),
      before(log(1, 1, 1), 3, 2, false, later`Entry 3 is from term 1 here, and from term 2 in the leader’s log.`),
      before(log(1, 2, 2), 1, 1, true, later`Entry 1 is the same. What comes after it doesn’t matter yet.`),
    ],
    labs: ['2B/fail-agree', '2B/rejoin'],
  },
  {
    rule: 'findConflict',
    text: later`The server has accepted entries from the leader. Some of its own may contradict them. From which index on must it delete its entries? Return null if none must go.`,
    gets: [...LOG_FIELDS, ['entries', later`the new entries: each has an index and a term`]],
    hints: [
      later`Two entries with the same index and the same term are equal.`,
      later`A message can arrive late. Then the server has these entries already, and more that came after them.`,
      later`Go through the new entries, and return the index of the first that has another term in the log.`,
    ],
    solution: `for (const { index, term } of entries) {
  const own = log.termAt(index);
  if (own !== undefined && own !== term) return index;
}
return null;`,
    cases: [
      stored(log(1, 1), [3, 2], null, later`The new entry comes after the log’s last one.`),
      stored(
        log(1, 1, 1),
        [2, 1],
        null,
        later`This message is late: the server has entry 2 already. Entry 3 may be committed.`,
      ),
      stored(log(1, 1, 1, 1), [2, 1, 3, 2], 3, later`Entry 2 is the same, but entry 3 is from another term.`),
      stored(log(1, 1, 1), [2, 2], 2, later`Entry 2 is from another term, so it must go, with all that follow.`),
    ],
    labs: ['2B/rejoin', '2B/backup'],
  },
  {
    rule: 'backUpNext',
    text: later`A follower has refused, because the logs differ at prevLogIndex. From which index on should the leader send entries now? Don’t go back one by one.`,
    gets: [
      ...LOG_FIELDS,
      ['reply.prevLogIndex', later`where the follower refused`],
      ['reply.conflictTerm', later`the term of the follower’s entry there; 0 if it has none`],
      ['reply.conflictIndex', later`the follower’s first entry of that term; or the end of its log, plus one`],
    ],
    hints: [
      later`If the follower’s log is too short, go on where it ends: that’s conflictIndex.`,
      later`If the leader has no entry of conflictTerm, all of the follower’s entries of that term are wrong.`,
      later`If the leader has some, go on after the last of them.`,
    ],
    solution: `for (let index = reply.prevLogIndex; index > 0; index--) {
  if (log.termAt(index) === reply.conflictTerm) return Math.min(index + 1, reply.prevLogIndex);
}
return Math.min(reply.conflictIndex, reply.prevLogIndex);`,
    cases: [
      refusal(log(1, 1, 1, 1, 1, 1), 6, 0, 3, 3, later`The follower’s log ends at entry 2, so entry 3 is the next.`),
      refusal(
        log(1, 1, 3, 3, 3, 3),
        6,
        2,
        3,
        3,
        later`The leader has no entry of term 2, so all of them must be replaced.`,
      ),
      refusal(log(1, 1, 2, 2, 3, 3), 6, 2, 3, 5, later`Both have entries of term 2. The leader’s last one is entry 4.`),
      refusal(log(1, 2), 2, 1, 1, 2, later`Entry 1 is from term 1 in the leader’s log, too.`),
    ],
    labs: ['2B/backup', '2C/figure-8-unreliable'],
  },
  {
    rule: 'followCommit',
    text: later`A message from the leader also says how far the leader has committed. How far may the follower commit now?`,
    gets: [
      ['request.leaderCommit', later`the leader’s commitIndex`],
      ['request.prevLogIndex', later`the index before the new entries: up to there, the logs match`],
      ['request.entries', later`the new entries, which the follower has just stored`],
      ['server.log', later`the follower’s log, with its lastIndex`],
    ],
    hints: [
      later`The follower can’t commit what it doesn’t have.`,
      later`Behind the new entries, its log may still have old ones that the leader will replace.`,
      later`The logs are known to match up to prevLogIndex + entries.length.`,
    ],
    solution: 'return Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);',
    cases: [
      commit(2, 1, 2, 3, 2, later`The leader has committed only entry 2 so far.`),
      commit(9, 1, 1, 2, 2, later`The follower has only two entries so far.`),
      commit(
        4,
        1,
        1,
        5,
        2,
        later`The logs match up to entry 2. The entries after it are old, and may still be replaced.`,
      ),
      commit(3, 3, 0, 3, 3, later`A heartbeat has no new entries, but it confirms everything up to prevLogIndex.`),
    ],
    labs: ['2B/basic-agree', '2C/figure-8'],
  },
  {
    rule: 'majorityStores',
    text: later`The leader knows how far each server has stored its log. Up to which index does a majority have it?`,
    gets: [['stored', later`for each server, the leader included, the last index that it has stored`]],
    hints: [
      later`For five servers, that’s the third largest number.`,
      later`Sort them. By default, JavaScript sorts numbers as if they were words.`,
    ],
    solution: `const sorted = [...stored].sort((a, b) => b - a);
return sorted[Math.floor(stored.length / 2)];`,
    cases: [
      { args: [[7, 5, 3, 2, 1]], returns: 3, why: later`Three of five servers have entry 3. Only two have entry 4.` },
      { args: [[4, 4, 2, 2]], returns: 2, why: later`Two of four servers have entry 4, and that’s only half.` },
      { args: [[2, 10, 9]], returns: 9, why: later`Two of three servers have entry 9.` },
      { args: [[6]], returns: 6, why: later`A single server is a majority.` },
    ],
    labs: ['2B/basic-agree', '2B/fail-no-agree'],
  },
  {
    rule: 'mayCommit',
    text: later`A majority has stored an entry. May the leader commit it? Think of Figure 8.`,
    gets: [
      ['server.currentTerm', later`the leader’s term`],
      ['entryTerm', later`the term of the entry`],
    ],
    hints: [
      later`In Figure 8, an entry from an old term is on a majority, and is still replaced.`,
      later`A leader counts copies only for entries from its own term. Older ones are committed together with them.`,
    ],
    solution: 'return entryTerm === server.currentTerm;',
    cases: [
      { args: [{ ...SERVER, role: 'leader' }, 2], returns: true, why: later`The entry is from the leader’s own term.` },
      {
        args: [{ ...SERVER, role: 'leader' }, 1],
        returns: false,
        why: later`The entry is from an old term. A server without it can still become the leader, and replace it.`,
      },
    ],
    labs: ['2B/leader-failure', '2C/figure-8'],
  },
  {
    rule: 'acceptSnapshot',
    text: later`The leader sends a snapshot, in place of entries that it has deleted. Is it of any use to this server?`,
    gets: [
      ['snapshot.lastIncludedIndex', later`the last entry that the snapshot covers`],
      ['snapshot.lastIncludedTerm', later`its term [as that of an entry]`],
      ['server.commitIndex', later`how far the server has committed`],
      ['server.log', later`its log: lastIndex and lastTerm`],
    ],
    hints: [
      later`Messages can arrive late. An old snapshot would take the data back in time.`,
      later`Entries that aren’t committed may be wrong, so a long log alone is no reason to refuse.`,
    ],
    solution: 'return snapshot.lastIncludedIndex > server.commitIndex;',
    cases: [
      snapshot(5, 3, log(1, 1, 1), true, later`The snapshot has entries 4 and 5, which the server is missing.`),
      snapshot(3, 5, log(1, 1, 1, 1, 1), false, later`The server is further already. Its data would go back in time.`),
      snapshot(3, 3, log(1, 1, 1), false, later`There’s nothing new in it.`),
      snapshot(4, 2, log(1, 1, 1, 1, 1, 1), true, later`The server has more entries, but only two are committed.`),
    ],
    labs: ['2D/snapshot-install', '2D/snapshot-install-unreliable'],
  },
  {
    rule: 'applyOnce',
    text: later`A client numbers its requests, and repeats each until it gets an answer. So the log may have a request twice. Has this one been applied before?`,
    gets: [
      ['last', later`the number of this client’s last request that was applied`],
      ['request', later`the number of the one that’s next in the log`],
    ],
    hints: [
      later`A client sends one request after the other: 1, 2, 3…`,
      later`A late copy of an older request may come after a newer one.`,
    ],
    solution: 'return request <= last;',
    cases: [
      { args: [3, 4], returns: false, why: later`Request 4 is new.` },
      {
        args: [3, 3],
        returns: true,
        why: later`Request 3 has been applied. A second time would append its value twice.`,
      },
      { args: [3, 2], returns: true, why: later`Request 2 came before request 3, so it has been applied, too.` },
    ],
    labs: ['3A/unreliable', '3A/unreliable-one-key'],
  },
];

/** Decisions that are no exercises, because there's little to work out. They can be changed in a running cluster all the same. */
const OTHERS: readonly Omit<Exercise, 'text' | 'hints'>[] = [
  {
    rule: 'isStale',
    gets: [
      ['server.currentTerm', later`the newest term that the server knows`],
      ['term', later`the term in the message`],
    ],
    solution: 'return term < server.currentTerm;',
    cases: [{ args: [SERVER, 1], returns: true, why: later`Term 1 is over.` }],
    labs: ['2A/re-election', '2B/rejoin'],
  },
  {
    rule: 'advanceMatch',
    gets: [
      ['matchIndex', later`the last entry that the follower was known to have`],
      ['reply.matchIndex', later`the last one that it has confirmed now`],
    ],
    solution: 'return Math.max(matchIndex, reply.matchIndex);',
    cases: [
      { args: [3, { matchIndex: 2 }], returns: 3, why: later`This reply is late: the follower has confirmed entry 3.` },
    ],
    labs: ['2B/basic-agree', '2C/figure-8-unreliable'],
  },
  {
    rule: 'keepSuffix',
    gets: [
      ...LOG_FIELDS,
      ['snapshot.lastIncludedIndex', later`the last entry that the snapshot covers`],
      ['snapshot.lastIncludedTerm', later`its term [as that of an entry]`],
    ],
    solution: 'return log.termAt(snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;',
    cases: [
      {
        args: [log(1, 1, 1), { lastIncludedIndex: 2, lastIncludedTerm: 1 }],
        returns: true,
        why: later`Entry 2 is the same, so entry 3 may be right, too.`,
      },
    ],
    labs: ['2D/snapshot-install'],
  },
  {
    rule: 'persistBeforeReply',
    gets: [],
    solution: 'return true;',
    cases: [{ args: [], returns: true, why: later`What isn’t on disk is lost in a crash.` }],
    labs: ['2C/persist-1', '2C/persist-2'],
  },
  {
    rule: 'readThroughLog',
    gets: [],
    solution: 'return true;',
    cases: [{ args: [], returns: true, why: later`A leader may have been replaced without knowing.` }],
    labs: ['3A/one-partition'],
  },
];

/** The paper's rule as code, with what it gets. */
export const paperRule = (rule: OwnRuleId) => [...EXERCISES, ...OTHERS].find((one) => one.rule === rule);

function vote(server: object, request: object, returns: boolean, why: Untranslated): Case {
  const asked = { term: 2, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0, ...request };
  return { args: [{ ...SERVER, ...server }, asked], returns, why };
}

function answer(role: string, electionTerm: number, voteGranted: boolean, returns: boolean, why: Untranslated): Case {
  return {
    args: [
      { ...SERVER, role },
      { term: electionTerm, electionTerm, voteGranted },
    ],
    returns,
    why,
  };
}

function before(own: object, prevLogIndex: number, prevLogTerm: number, returns: boolean, why: Untranslated): Case {
  return { args: [own, { prevLogIndex, prevLogTerm }], returns, why };
}

/** `entries`: index and term of each, one after the other. */
function stored(own: object, entries: readonly number[], returns: number | null, why: Untranslated): Case {
  const pairs = entries.flatMap((index, i) => (i % 2 === 0 ? [{ index, term: entries[i + 1] }] : []));
  return { args: [own, pairs], returns, why };
}

function refusal(
  own: object,
  prevLogIndex: number,
  conflictTerm: number,
  conflictIndex: number,
  returns: number,
  why: Untranslated,
): Case {
  return { args: [own, { prevLogIndex, conflictTerm, conflictIndex }], returns, why };
}

/** The leader of term 3 sends entries from term 1. What the follower has after them is from term 2. */
function commit(
  leaderCommit: number,
  prevLogIndex: number,
  count: number,
  length: number,
  returns: number,
  why: Untranslated,
): Case {
  const entries = Array.from({ length: count }, (_, i) => ({ index: prevLogIndex + 1 + i, term: 1 }));
  const terms = Array.from({ length }, (_, i) => (i < prevLogIndex + count ? 1 : 2));
  const server = { ...SERVER, currentTerm: 3, log: log(...terms) };
  return { args: [server, { leaderCommit, prevLogIndex, entries }], returns, why };
}

function snapshot(
  lastIncludedIndex: number,
  commitIndex: number,
  own: object,
  returns: boolean,
  why: Untranslated,
): Case {
  return {
    args: [
      { ...SERVER, commitIndex, log: own },
      { lastIncludedIndex, lastIncludedTerm: 1 },
    ],
    returns,
    why,
  };
}
