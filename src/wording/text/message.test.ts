import { describe, expect, it } from 'vitest';
import { messageText, messageTypeName } from './message.ts';
import { MESSAGE_FIXTURES } from './sampleMessages.fixture.ts';

describe('a message in words', () => {
  it('has the name of the paper, a label, and a phrase with every value', () => {
    const rows = MESSAGE_FIXTURES.map((message) => {
      const { short, detail } = messageText(message);
      return [messageTypeName(message), short, detail];
    });
    expect(rows).toEqual([
      ['RequestVote', 'vote?', 'a vote request for term 2 (empty log)'],
      ['RequestVote', 'vote?', 'a vote request for term 3 (log ends with entry 5, term 2)'],
      ['RequestVoteReply', 'vote ✓', 'a vote for term 3'],
      ['RequestVoteReply', 'vote ✗', 'a refused vote for term 3'],
      ['RequestVoteReply', 'vote ✗', 'a refused vote for term 3 (term 4 has started)'],
      ['AppendEntries', 'heartbeat', 'a heartbeat (term 3, commit index 5)'],
      ['AppendEntries', '2 entries', 'entries 6 and 7 (sent in term 3, after entry 5 from term 2, commit index 5)'],
      ['AppendEntries', '1 entry', 'entry 1 (sent in term 1, commit index 0)'],
      ['AppendEntriesReply', 'ok', 'a confirmation of everything up to entry 7 (sent in term 3)'],
      ['AppendEntriesReply', 'refused', 'a refusal (entry 9 is missing, the log ends at entry 3)'],
      ['AppendEntriesReply', 'refused', 'a refusal (entry 5 is from term 1, which starts at entry 3)'],
      ['AppendEntriesReply', 'refused', 'a refusal (term 3 has started)'],
      ['InstallSnapshot', 'snapshot 40', 'a snapshot up to entry 40, term 3 (from the leader of term 4)'],
      ['InstallSnapshotReply', 'snapshot ✓', 'a confirmation of everything up to entry 40 (sent in term 4)'],
      ['InstallSnapshotReply', 'snapshot ✗', 'a refusal (term 5 has started)'],
      ['ClientRequest', 'cas x none 2', 'request 7 (cas x none 2)'],
      ['ClientReply', 'ok', 'the answer to request 7 (ok, returned "a b")'],
      ['ClientReply', 'no key', 'the answer to request 7 (no such key)'],
      ['ClientReply', 'ask n4', 'a refusal of request 7 (n4 is the leader)'],
      ['ClientReply', 'not leader', 'a refusal of request 7 (not the leader, and none is known)'],
      ['RequestVote', 'vote?', 'a vote request for term 3 (log ends with entry 5, term 2), for a leadership transfer'],
      ['PreVote', 'pre-vote?', 'a pre-vote request from n2 for term 3 (log ends with entry 5, term 2)'],
      ['PreVoteReply', 'pre-vote ✓', 'a granted pre-vote for term 3'],
      ['PreVoteReply', 'pre-vote ✗', 'a refused pre-vote for term 3 (term 4 has started)'],
      ['TimeoutNow', 'take over', 'the leader’s request to take over (term 3)'],
      ['ReadIndex', 'read index?', 'a request for the read index for c1’s read (term 3)'],
      ['ReadIndexReply', 'read 5', 'the answer that c1’s read needs entry 5'],
      ['ReadIndexReply', 'not leader', 'a refusal, because the server doesn’t lead'],
      ['Heartbeat', 'heartbeat', 'a heartbeat (term 3, commit index 5)'],
      ['HeartbeatReply', 'ok', 'a reply to a heartbeat (term 3)'],
      ['Heartbeat', 'heartbeat', 'Heartbeat (term 3, leaderCommit 5)'],
      ['PreVote reply', 'PreVote ✗', 'PreVote reply (no)'],
    ]);
  });

  it('has a label that fits beside a dot', () => {
    for (const message of MESSAGE_FIXTURES) expect(messageText(message).short.length).toBeLessThanOrEqual(12);
  });
});
