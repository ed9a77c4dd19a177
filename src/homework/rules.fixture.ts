// Code for the exercises: wrong rules that pass their cases and lab tests, and right rules that differ from the
// solutions.
import type { UserRuleId } from '../model/raft/userRule.ts';

const FOLLOW_COMMIT = 'return Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);';

const IS_UP_TO_DATE = '(request.lastLogTerm - server.log.lastTerm || request.lastLogIndex - server.log.lastIndex) >= 0';

/** `call` is the smallest failing input, and `answers` what the message says about it. */
export const WRONG_RULES: readonly { rule: UserRuleId; code: string; call: string; answers: string }[] = [
  {
    rule: 'acceptAppend',
    code: 'return log.termAt(request.prevLogIndex) >= request.prevLogTerm;',
    call: 'acceptAppend(a log with an entry of term 2, { prevLogIndex: 1, prevLogTerm: 1 })',
    answers: 'should return false, but your code returned true',
  },
  {
    rule: 'electionQuorum',
    code: 'return Math.min(servers, servers > 3 ? 3 : 2);',
    call: 'electionQuorum(6)',
    answers: 'should return 4, but your code returned 3',
  },
  {
    rule: 'acceptAppend',
    code: 'return request.prevLogIndex > 0 && log.termAt(request.prevLogIndex) === request.prevLogTerm;',
    call: 'acceptAppend(an empty log, { prevLogIndex: 0, prevLogTerm: 0 })',
    answers: 'should return true, but your code returned false',
  },
  {
    rule: 'grantVote',
    code: `if (request.term < server.currentTerm || ![null, request.candidateId].includes(server.votedFor)) return false;
return 1000 * request.lastLogTerm + request.lastLogIndex >= 1000 * server.log.lastTerm + server.log.lastIndex;`,
    call: 'grantVote({ currentTerm: 2, votedFor: null, role: "follower", commitIndex: 0, log: { lastIndex: 1, lastTerm: 2 } }, { term: 2, candidateId: "n2", lastLogIndex: 100000, lastLogTerm: 1 })',
    answers: 'should return false, but your code returned true',
  },
  {
    rule: 'findConflict',
    code: 'for (const e of entries) { if (log.termAt(e.index) < e.term) return e.index; } return null;',
    call: 'findConflict(a log with an entry of term 2, [{ index: 1, term: 1 }])',
    answers: 'should return 1, but your code returned null',
  },
  {
    rule: 'followCommit',
    code: `if (request.entries.length === 0) return request.leaderCommit;\n${FOLLOW_COMMIT}`,
    call: 'followCommit({ currentTerm: 1, votedFor: null, role: "follower", commitIndex: 0, log: { lastIndex: 0, lastTerm: 0 } }, { leaderCommit: 1, prevLogIndex: 0, entries: [] })',
    answers: 'should return 0, but your code returned 1',
  },
  {
    rule: 'followCommit',
    code: `if (request.entries.length === 0) return Math.min(request.leaderCommit, server.log.lastIndex);\n${FOLLOW_COMMIT}`,
    call: 'followCommit({ currentTerm: 2, votedFor: null, role: "follower", commitIndex: 0, log: { lastIndex: 1, lastTerm: 1 } }, { leaderCommit: 1, prevLogIndex: 0, entries: [] })',
    answers: 'should return 0, but your code returned 1',
  },
  {
    rule: 'adoptTerm',
    code: 'return String(term) > String(server.currentTerm);',
    call: 'adoptTerm({ currentTerm: 2, votedFor: null, role: "follower", commitIndex: 0, log: { lastIndex: 0, lastTerm: 0 } }, 10)',
    answers: 'moves on to every later term',
  },
  {
    rule: 'applyOnce',
    code: 'return request !== last + 1;',
    call: 'applyOnce(1, 3)',
    answers: 'Numbers can be skipped',
  },
  {
    rule: 'acceptSnapshot',
    code: 'return snapshot.lastIncludedIndex > server.commitIndex && snapshot.lastIncludedTerm >= server.log.lastTerm;',
    call: 'acceptSnapshot({ currentTerm: 2, votedFor: null, role: "follower", commitIndex: 0, log: { lastIndex: 2, lastTerm: 2 } }, { lastIncludedIndex: 1, lastIncludedTerm: 1 })',
    answers: 'even if the log is longer or ends in a later term',
  },
  {
    rule: 'grantVote',
    code: `if (server.votedFor === request.candidateId) return true;
return request.term === server.currentTerm && !server.votedFor && ${IS_UP_TO_DATE};`,
    call: 'grantVote({ currentTerm: 2, votedFor: "n2", role: "follower", commitIndex: 0, log: { lastIndex: 0, lastTerm: 0 } }, { term: 1, candidateId: "n2", lastLogIndex: 0, lastLogTerm: 0 })',
    answers: 'from an old term is refused',
  },
  {
    rule: 'grantVote',
    code: `if (request.term < server.currentTerm) return false;
return (!server.votedFor || server.votedFor.includes(request.candidateId)) && ${IS_UP_TO_DATE};`,
    call: 'grantVote({ currentTerm: 2, votedFor: "n11", role: "follower", commitIndex: 0, log: an empty log }, { term: 2, candidateId: "n1", lastLogIndex: 0, lastLogTerm: 0 })',
    answers: 'only one vote in each term',
  },
  {
    rule: 'backUpNext',
    code: `for (let index = reply.prevLogIndex; index > Math.max(0, reply.prevLogIndex - 10); index--)
  if (log.termAt(index) === reply.conflictTerm) return index + 1;
return reply.conflictIndex;`,
    call: `backUpNext(a log with entries of terms ${'1, '.repeat(20)}${'2, '.repeat(20)}{ prevLogIndex: 40, conflictTerm: 1, conflictIndex: 1 })`,
    answers: 'should return 21, but your code returned 1',
  },
  {
    rule: 'majorityStores',
    code: 'return Math.min(1000, stored.sort((a, b) => b - a)[stored.length >> 1]);',
    call: 'majorityStores([1024])',
    answers: 'should return 1024, but your code returned 1000',
  },
  {
    rule: 'applyOnce',
    code: 'return request <= last && last - request < 20;',
    call: 'applyOnce(1024, 1)',
    answers: 'should return true, but your code returned false',
  },
];

/** Safe rules that follow the task's words, but answer some inputs otherwise than the solution. */
export const OTHER_SAFE_RULES: readonly { rule: UserRuleId; way: string; code: string }[] = [
  {
    rule: 'grantVote',
    way: 'repeats a vote before it compares logs, as HashiCorp’s Raft does',
    code: `if (request.term < server.currentTerm) return false;
if (server.votedFor === request.candidateId) return true;
if (server.votedFor) return false;
return ${IS_UP_TO_DATE};`,
  },
  {
    rule: 'grantVote',
    way: 'refuses a candidate that lacks a committed entry',
    code: `if (request.term < server.currentTerm || request.lastLogIndex < server.commitIndex) return false;
return [null, request.candidateId].includes(server.votedFor) && ${IS_UP_TO_DATE};`,
  },
  {
    rule: 'countVote',
    way: 'goes by the voter’s term, as the paper and etcd do',
    code: "return server.role === 'candidate' && reply.term === server.currentTerm;",
  },
];

/** How the paper, etcd and HashiCorp's Raft decide, where that differs from the solution's words and fails. */
export const UNFIT_RULES: readonly { rule: UserRuleId; way: string; code: string }[] = [
  {
    rule: 'adoptTerm',
    way: 'steps down in the same term, which would clear the vote',
    code: "return term > server.currentTerm || (term === server.currentTerm && server.role !== 'follower');",
  },
  {
    rule: 'findConflict',
    way: 'names the first missing entry, where the task asks for null',
    code: 'return entries.find(({ index, term }) => log.termAt(index) !== term)?.index;',
  },
  {
    rule: 'backUpNext',
    way: 'goes back one by one, unless the follower’s log is too short',
    code: 'return reply.conflictTerm === 0 ? reply.conflictIndex : reply.prevLogIndex;',
  },
  {
    rule: 'backUpNext',
    way: 'skips only the leader’s later terms, and so goes one by one through earlier ones',
    code: `if (reply.conflictTerm === 0) return reply.conflictIndex;
let index = reply.prevLogIndex - 1;
while (log.termAt(index) > reply.conflictTerm) index--;
return index + 1;`,
  },
  {
    rule: 'followCommit',
    way: 'commits to the end of its log',
    code: 'return Math.max(server.commitIndex, Math.min(request.leaderCommit, server.log.lastIndex));',
  },
  {
    rule: 'acceptSnapshot',
    way: 'refuses a snapshot whose last entry it has, and so never commits that entry',
    code: `if (snapshot.lastIncludedIndex <= server.commitIndex) return false;
return snapshot.lastIncludedTerm !== server.log.lastTerm || snapshot.lastIncludedIndex > server.log.lastIndex;`,
  },
];

/** Several of these are right only because some inputs can't occur, or because another answer does the same. */
export const RIGHT_RULES: Readonly<Partial<Record<UserRuleId, readonly string[]>>> = {
  electionQuorum: [
    'return Math.ceil((servers + 1) / 2);',
    'let votes = 1;\nwhile (2 * votes <= servers) votes++;\nreturn votes;',
  ],
  adoptTerm: [
    'return Math.max(term, server.currentTerm) !== server.currentTerm;',
    'if (term <= server.log.lastTerm) return false;\nreturn term - server.currentTerm >= 1;',
  ],
  grantVote: [
    `const { lastIndex, lastTerm } = server.log;
return request.term === server.currentTerm && [null, request.candidateId].includes(server.votedFor) &&
  (request.lastLogTerm > lastTerm || (request.lastLogTerm === lastTerm && request.lastLogIndex >= lastIndex));`,
    `if (server.role !== 'follower' || request.term < server.currentTerm || request.lastLogTerm >= request.term) return false;
if (server.votedFor && server.votedFor != request.candidateId) return false;
return (request.lastLogTerm - server.log.lastTerm || request.lastLogIndex - server.log.lastIndex) >= 0;`,
  ],
  countVote: [
    "if (reply.electionTerm < server.currentTerm) return false;\nreturn server.role === 'candidate';",
    "return !['leader', 'follower'].includes(server.role) && server.votedFor !== null && reply.term === reply.electionTerm && reply.term === server.currentTerm;",
  ],
  acceptAppend: [
    `const { prevLogIndex: index, prevLogTerm } = request;
return index === 0 || prevLogTerm === (index === log.lastIndex ? log.lastTerm : log.termAt(index));`,
    `if (request.prevLogIndex === 0) return true;
return request.prevLogIndex <= log.lastIndex && log.termAt(request.prevLogIndex) == request.prevLogTerm;`,
    'const term = log.termAt(request.prevLogIndex) ?? -1;\nreturn !(term < request.prevLogTerm || term > request.prevLogTerm);',
  ],
  findConflict: [
    `const first = entries.find(({ index, term }) => log.termAt(index) !== term);
return first && first.index <= log.lastIndex ? first.index : null;`,
    'return entries.find(({ index, term }) => index <= log.lastIndex && log.termAt(index) !== term)?.index;',
    `let first = null;
for (let i = entries.length - 1; i >= 0; i--) {
  const own = log.termAt(entries[0].index + i);
  if (own === entries[i].term) break;
  if (own) first = entries[i].index;
}
return first;`,
  ],
  backUpNext: [
    `if (reply.conflictTerm === 0) return reply.conflictIndex;
let last = 0;
for (let index = 1; index <= log.lastIndex; index++) if (log.termAt(index) === reply.conflictTerm) last = index;
return last > 0 ? last + 1 : reply.conflictIndex;`,
    `if (!reply.conflictTerm) return reply.conflictIndex;
let index = reply.prevLogIndex;
while (log.termAt(index) > reply.conflictTerm) index--;
if (log.termAt(index) === reply.conflictTerm) return index + 1;
return Math.min(reply.conflictIndex, index + 1);`,
  ],
  followCommit: [
    `if (request.leaderCommit <= server.commitIndex) return server.commitIndex;
return Math.min(request.leaderCommit, request.entries.at(-1)?.index ?? request.prevLogIndex);`,
    `const sent = request.prevLogIndex + request.entries.length;
return Math.min(request.leaderCommit, server.log.lastIndex, server.log.lastTerm === server.currentTerm ? Infinity : sent);`,
  ],
  majorityStores: [
    'stored.sort((a, b) => a - b);\nreturn stored[(stored.length - 1) >> 1];',
    `for (let index = Math.max(...stored); index > 0; index--)
  if (stored.filter((last) => last >= index).length > stored.length / 2) return index;
return 0;`,
  ],
  mayCommit: [
    'return entryTerm >= server.currentTerm;',
    "return server.role === 'leader' && server.log.lastTerm === server.currentTerm && entryTerm === server.log.lastTerm;",
  ],
  acceptSnapshot: [
    'return !(server.commitIndex >= snapshot.lastIncludedIndex);',
    `if (snapshot.lastIncludedIndex > server.log.lastIndex || snapshot.lastIncludedTerm > server.log.lastTerm) return true;
return snapshot.lastIncludedIndex - server.commitIndex > 0;`,
  ],
  applyOnce: ['return !(request > last);', 'return Math.max(last, request) === last;'],
};
