// Twelve exercises, in which learners write Raft's decisions. The solutions are the paper's rules in JavaScript.
import type { UserRuleId } from '../../model/raft/userRule.ts';
import { later, type Untranslated } from '../../translations/translate.ts';
import {
  appendCase,
  backUpCase,
  commitCase,
  conflictCase,
  countVoteCase,
  type ExerciseCase,
  LEADER,
  log,
  SERVER,
  snapshotCase,
  voteCase,
} from './cases.ts';

export interface Exercise {
  readonly rule: UserRuleId;
  readonly text: Untranslated;
  /** The function's parameters, each with its meaning. A name like `server.log` is a field of a parameter. */
  readonly parameters: readonly (readonly [name: string, meaning: Untranslated])[];
  /** Hints, which the page shows one at a time. */
  readonly hints: readonly Untranslated[];
  readonly solution: string;
  /** Test cases. They run before the small inputs and the lab tests, because they explain their failures. */
  readonly cases: readonly ExerciseCase[];
  /** The lab tests that need this rule, by their ids. */
  readonly labs: readonly string[];
}

/** Each lab test of an exercise runs on these seeds. */
export const EXERCISE_SEEDS: readonly number[] = [1, 2, 3];

const LOG_FIELDS = [
  ['log.lastIndex', later`the index of its last entry; 0 if it’s empty`],
  ['log.termAt(index)', later`the term of an entry; 0 for index 0, and undefined if there’s no such entry`],
] as const;

export const EXERCISES: readonly Exercise[] = [
  {
    rule: 'electionQuorum',
    text: later`A candidate needs the votes of a majority. How many is that?`,
    parameters: [['servers', later`how many servers the cluster has, the candidate included`]],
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
    parameters: [
      ['server.currentTerm', later`the newest term that the server knows`],
      ['term', later`the term in the message`],
    ],
    hints: [later`Terms never go back.`, later`Compare the two terms. What if they are equal?`],
    solution: 'return term > server.currentTerm;',
    cases: [
      { args: [SERVER, 3], returns: true, why: later`Term 3 has begun, so term 2 is over.` },
      {
        args: [LEADER, 5],
        returns: true,
        why: later`It was cut off and has missed terms 3 and 4. Every later term counts, also for a leader.`,
      },
      { args: [SERVER, 1], returns: false, why: later`The message is from an old term. Terms never go back.` },
      {
        args: [LEADER, 2],
        returns: false,
        why: later`It’s in this term already. A leader would step down at the first answer of a follower.`,
      },
    ],
    labs: ['2A/re-election'],
  },
  {
    rule: 'grantVote',
    text: later`A candidate asks for a vote. Refuse old terms. In each term, vote for one candidate only, but say yes again if it asks twice. Its log must be at least as new as the server’s.`,
    parameters: [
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
      voteCase({}, {}, true, later`It hasn’t voted yet, and the logs are equal.`),
      voteCase({}, { term: 1 }, false, later`Term 1 is over.`),
      voteCase(
        { votedFor: 'n3' },
        {},
        false,
        later`It has voted for n3 in this term. Two votes could make two leaders.`,
      ),
      voteCase({ votedFor: 'n2' }, {}, true, later`It has voted for n2, but the answer got lost, so n2 asks again.`),
      voteCase(
        { log: log(1, 1) },
        { lastLogIndex: 1, lastLogTerm: 1 },
        false,
        later`The candidate has one entry fewer.`,
      ),
      voteCase({ log: log(1) }, { lastLogIndex: 2, lastLogTerm: 1 }, true, later`The candidate has one entry more.`),
      voteCase(
        { log: log(1, 2) },
        { lastLogIndex: 5, lastLogTerm: 1 },
        false,
        later`The candidate’s log is longer, but its last entry is from an older term.`,
      ),
      voteCase(
        { currentTerm: 3, log: log(1, 1, 1) },
        { term: 3, lastLogIndex: 2, lastLogTerm: 2 },
        true,
        later`The candidate’s log is shorter, but its last entry is from a newer term.`,
      ),
    ],
    labs: ['2A/many-elections', '2B/rejoin', '2C/figure-8'],
  },
  {
    rule: 'countVote',
    text: later`The answer to a vote request arrives, perhaps late. Should the server count this answer, whether it’s a yes or a no?`,
    parameters: [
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
      countVoteCase('candidate', 2, true, true, later`It’s a candidate in term 2, and this is a vote for term 2.`),
      countVoteCase('candidate', 2, false, true, later`A no is an answer, too: the server takes note of it.`),
      countVoteCase(
        'candidate',
        1,
        true,
        false,
        later`This vote was for term 1. In term 2, the voter may vote for somebody else.`,
      ),
      countVoteCase('leader', 2, true, false, later`It has won already.`),
      countVoteCase('follower', 2, true, false, later`It has given up: another server leads.`),
    ],
    labs: ['2A/re-election', '2A/many-elections'],
  },
  {
    rule: 'acceptAppend',
    text: later`The leader sends new entries, and names the entry before them. May the server accept them? Only if it has that entry, from the same term.`,
    parameters: [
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
      appendCase(
        log(1, 1, 2),
        3,
        2,
        true,
        later`Entry 3 is from term 2 in both logs, so everything before it is the same, too.`,
      ),
      appendCase(log(1, 1), 3, 2, false, later`There’s no entry 3 yet. The new ones would leave a gap.`),
      appendCase(log(1, 1, 1), 3, 2, false, later`Entry 3 is from term 1 here, and from term 2 in the leader’s log.`),
      appendCase(log(1, 2, 2), 1, 1, true, later`Entry 1 is the same. What comes after it doesn’t matter yet.`),
    ],
    labs: ['2B/fail-agree', '2B/rejoin'],
  },
  {
    rule: 'findConflict',
    text: later`The server has accepted entries from the leader. Some of its own may contradict them. From which index on must it delete its entries? Return null if none must go.`,
    parameters: [...LOG_FIELDS, ['entries', later`the new entries: each has an index and a term`]],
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
      conflictCase(log(1, 1), [3, 2], null, later`The new entry comes after the log’s last one.`),
      conflictCase(
        log(1, 1, 1),
        [2, 1],
        null,
        later`This message is late: the server has entry 2 already. Entry 3 may be committed.`,
      ),
      conflictCase(log(1, 1, 1, 1), [2, 1, 3, 2], 3, later`Entry 2 is the same, but entry 3 is from another term.`),
      conflictCase(log(1, 1, 1), [2, 2], 2, later`Entry 2 is from another term, so it must go, with all that follow.`),
    ],
    labs: ['2B/rejoin', '2B/backup'],
  },
  {
    rule: 'backUpNext',
    text: later`A follower has refused, because the logs differ at prevLogIndex. From which index on should the leader send entries now? Don’t go back one by one, and don’t send entries that the follower evidently has.`,
    parameters: [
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
      backUpCase(log(1, 1, 1, 1, 1, 1), 6, 0, 3, 3, later`The follower’s log ends at entry 2, so entry 3 is the next.`),
      backUpCase(
        log(1, 1, 3, 3, 3, 3),
        6,
        2,
        3,
        3,
        later`The leader has no entry of term 2, so all of them must be replaced.`,
      ),
      backUpCase(
        log(1, 1, 2, 2, 3, 3),
        6,
        2,
        3,
        5,
        later`Both have entries of term 2. The leader’s last one is entry 4.`,
      ),
      backUpCase(log(1, 2), 2, 1, 1, 2, later`Entry 1 is from term 1 in the leader’s log, too.`),
    ],
    labs: ['2B/backup', '2C/figure-8-unreliable'],
  },
  {
    rule: 'followCommit',
    text: later`A message from the leader also says how far the leader has committed. How far may the follower commit now?`,
    parameters: [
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
      commitCase(2, 1, 2, 3, 2, later`The leader has committed only entry 2 so far.`),
      commitCase(9, 1, 1, 2, 2, later`The follower has only two entries so far.`),
      commitCase(
        4,
        1,
        1,
        5,
        2,
        later`The logs match up to entry 2. The entries after it are old, and may still be replaced.`,
      ),
      commitCase(3, 3, 0, 3, 3, later`A heartbeat has no new entries, but it confirms everything up to prevLogIndex.`),
    ],
    labs: ['2B/basic-agree', '2C/figure-8'],
  },
  {
    rule: 'majorityStores',
    text: later`The leader knows how far each server has stored its log. Up to which index does a majority have it?`,
    parameters: [['stored', later`for each server, the leader included, the last index that it has stored`]],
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
    parameters: [
      ['server.currentTerm', later`the leader’s term`],
      ['entryTerm', later`the term of the entry`],
    ],
    hints: [
      later`In Figure 8, an entry from an old term is on a majority, and is still replaced.`,
      later`A leader counts copies only for entries from its own term. Older ones are committed together with them.`,
    ],
    solution: 'return entryTerm === server.currentTerm;',
    cases: [
      { args: [{ ...LEADER, log: log(1, 2) }, 2], returns: true, why: later`The entry is from the leader’s own term.` },
      {
        args: [{ ...LEADER, log: log(1, 2) }, 1],
        returns: false,
        why: later`The entry is from an old term. A server without it can still become the leader, and replace it.`,
      },
    ],
    labs: ['2B/leader-failure', '2C/figure-8'],
  },
  {
    rule: 'acceptSnapshot',
    text: later`The leader sends a snapshot, in place of entries that it has deleted. Should this server install it?`,
    parameters: [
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
      snapshotCase(5, 3, log(1, 1, 1), true, later`The snapshot has entries 4 and 5, which the server is missing.`),
      snapshotCase(
        3,
        5,
        log(1, 1, 1, 1, 1),
        false,
        later`The server has already committed more. Its data would go back in time.`,
      ),
      snapshotCase(3, 3, log(1, 1, 1), false, later`There’s nothing new in it.`),
      snapshotCase(4, 2, log(1, 1, 1, 1, 1, 1), true, later`The server has more entries, but only two are committed.`),
    ],
    labs: ['2D/snapshot-install', '2D/snapshot-install-unreliable'],
  },
  {
    rule: 'applyOnce',
    text: later`A client numbers its requests, and repeats each until it gets an answer. So the log may have a request twice. Numbers can be skipped, because a client may give up. Has this one been applied before?`,
    parameters: [
      ['last', later`the number of this client’s last request that was applied`],
      ['request', later`the number of the one that’s next in the log`],
    ],
    hints: [
      later`A client sends one request after the other, with rising numbers: 1, 2, 4…`,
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

/** Rules that are too simple for an exercise. Users can still replace them in a running cluster. */
const SIMPLE_RULES: readonly Omit<Exercise, 'text' | 'hints'>[] = [
  {
    rule: 'isStale',
    parameters: [
      ['server.currentTerm', later`the newest term that the server knows`],
      ['term', later`the term in the message`],
    ],
    solution: 'return term < server.currentTerm;',
    cases: [{ args: [SERVER, 1], returns: true, why: later`Term 1 is over.` }],
    labs: ['2A/re-election', '2B/rejoin'],
  },
  {
    rule: 'advanceMatch',
    parameters: [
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
    parameters: [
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
    parameters: [],
    solution: 'return true;',
    cases: [{ args: [], returns: true, why: later`What isn’t on disk is lost in a crash.` }],
    labs: ['2C/persist-1', '2C/persist-2'],
  },
  {
    rule: 'readThroughLog',
    parameters: [],
    solution: 'return true;',
    cases: [{ args: [], returns: true, why: later`A leader may have been replaced without knowing.` }],
    labs: ['3A/one-partition'],
  },
];

/** Returns the paper's version of a rule: its code, parameters and test cases. */
export const paperRule = (rule: UserRuleId) => [...EXERCISES, ...SIMPLE_RULES].find((one) => one.rule === rule);
