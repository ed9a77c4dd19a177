// Code for the exercises: wrong rules that pass their cases and lab tests, and right rules that differ from the
// solutions.
import type { UserRuleId } from '../model/raft/userRule.ts';

const FOLLOW_COMMIT = 'return Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);';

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
    `if (request.prevLogIndex === 0) return true;
return request.prevLogIndex <= log.lastIndex && log.termAt(request.prevLogIndex) == request.prevLogTerm;`,
    'const term = log.termAt(request.prevLogIndex) ?? -1;\nreturn !(term < request.prevLogTerm || term > request.prevLogTerm);',
  ],
  findConflict: [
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
