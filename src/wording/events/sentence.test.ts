// Every event as its line and its sentence, side by side: what is printed here is what people read, so it is read before
// it is changed. The table is in the order of sampleEvents.fixture.ts.

import { beforeAll, describe, expect, it } from 'vitest';
import { eventLine } from '../line.ts';
import { RULE_REASONS } from '../rules/ruleReasons.ts';
import { RULE_TITLES } from '../rules/ruleTitles.ts';
import { spanText, toPlainText } from '../text/richText.ts';
import { SAMPLE_EVENTS, wordSampleFinding } from './sampleEvents.fixture.ts';
import { describeEvent } from './sentence.ts';

beforeAll(wordSampleFinding);

const QUOTING = ['NoteShown', 'StopReached', 'AnswerShown', 'GoalReached', 'LinePrinted'];

describe('every event', () => {
  it('has the line and the sentence of the table', () => {
    const table = SAMPLE_EVENTS.map((event) => `${eventLine(event)}\n  ${toPlainText(describeEvent(event))}`);
    expect(table.join('\n').split('\n')).toEqual(TABLE.trim().split('\n'));
  });

  it('reads as one to three whole sentences', () => {
    for (const event of SAMPLE_EVENTS) {
      const { text, why } = describeEvent(event);
      // The words of an author or a program are shown as they were written, with or without a full stop.
      const isQuoted = QUOTING.includes(event.type) && 'text' in event && event.text !== '';
      if (isQuoted) expect(toPlainText(describeEvent(event)).slice(-event.text.length)).toBe(event.text);
      for (const words of [...(isQuoted ? [] : [text.map(spanText).join('')]), ...(why === null ? [] : [why])]) {
        expect(words).toMatch(/^[^ ].*[^ ][.?]$/);
        expect(words).not.toMatch(/undefined|null|NaN|\[object| {2}|\.\.|\( | \)| [,.;:]/);
      }
    }
  });

  it('names the rule that decided, and its place in the paper', () => {
    for (const event of SAMPLE_EVENTS) {
      const { rule, why } = describeEvent(event);
      if ('rule' in event) expect([event.type, rule]).toEqual([event.type, event.rule]);
      if (rule !== null) expect(why).toContain(`(${RULE_TITLES[rule].source}).`);
    }
  });

  it('mentions its server, message or entry as something to point at', () => {
    for (const event of SAMPLE_EVENTS) {
      if (!('node' in event) || event.node === null) continue;
      const mentioned = describeEvent(event).text.some(
        (p) => typeof p === 'object' && 'node' in p && p.node === event.node,
      );
      expect([event.type, mentioned]).toEqual([event.type, true]);
    }
  });

  it('keeps neighbouring words in one span', () => {
    for (const event of SAMPLE_EVENTS) {
      const { text } = describeEvent(event);
      expect(text.some((p, i) => p === '' || (typeof p === 'string' && typeof text[i + 1] === 'string'))).toBe(false);
    }
  });
});

describe('every rule', () => {
  it('has a reason that can stand before its place in the paper', () => {
    for (const reason of Object.values(RULE_REASONS)) expect(reason).toMatch(/^[A-Z].*[a-z]$/);
  });
});

const TABLE = `
@500 n4 send n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Sent n4→n3: a heartbeat (term 3, commit index 5).
@500 n3 receive n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Delivered n4→n3: a heartbeat (term 3, commit index 5).
@500 n3 lose cut n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Lost n4→n3: a heartbeat (term 3, commit index 5). The link is cut.
@500 n4 duplicate n4>n3@488*1 AppendEntries term 3 prev 5(t2) [] commit 5
  Duplicated n4→n3: a heartbeat (term 3, commit index 5). The copy is due in 12 ms.
@500 n3 hold n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Held n4→n3: a heartbeat (term 3, commit index 5). n3 is paused.
@500 n3 delay 50 n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Delayed n4→n3: a heartbeat (term 3, commit index 5). It’s due 50 ms later.
@500 n4 call n3 failed request cut AppendEntries
  n4’s call to n3 failed: the request was lost. The link was cut. The message was a heartbeat (term 3, commit index 5).
@500 n2 timer election after 212
  n2 times out: nothing has restarted its election timer for 212 ms.
@500 n3 write term 3 last 6 until 512
  n3 writes term 3 and its log up to entry 6 to disk. This takes 12 ms.
@500 n3 durable term 3 last 6
  n3 has term 3 and its log up to entry 6 on disk. Replies that depend on this may only be sent from now on.
@500 n3 write failed term 3 last 6 stop
  n3’s disk fails to write term 3 and its log up to entry 6. n3 can’t know what’s on the disk now, so it stops.
@500 n1 term 2 -> 3 by n4
  n1 learns about term 3 from n4 and leaves term 2. In each term, it can vote once.
@500 n2 candidate term 2
  n2 starts an election in term 2 and votes for itself. It needs 3 votes to win. Its log ends with entry 4, term 1.
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3: n2’s log (entry 7, term 2) is newer than its own (entry 5, term 2).
@500 n3 no vote n2 term 3 log-behind 5(t2) < 7(t2)
  n3 doesn’t vote for n2 in term 3: n2’s log (entry 5, term 2) is older than its own (entry 7, term 2).
@500 n2 count n3 yes 2/3
  n2 gets n3’s vote. It has 2 of the 3 votes it needs.
@500 n2 pre-vote term 3
  n2 asks first whether it would win an election in term 3. It starts that election only if 3 servers would vote for it.
@500 n3 pre-vote n2 term 3 yes
  n3 would vote for n2 in term 3. n2’s log (entry 7, term 2) is newer than its own (entry 5, term 2).
@500 n2 count pre-vote n3 yes 2/3
  n3 would vote for n2. That makes 2 of the 3 votes it would need.
@500 n3 ignore candidate n2 term 7
  n3 ignores n2, which asked to lead term 7. It heard from n4, the leader of term 3, a short time ago.
@500 n4 transfer to n3 missing 2
  n4 hands over to n3, which hasn’t confirmed 2 entries yet. Meanwhile, n4 takes no new requests.
@500 n4 transfer to n3 abandoned
  n4 gives up handing over to n3: it hasn’t heard of a new term in time.
@500 n4 read c1 #7 waits round round 3 index 7
  n4 holds c1’s read. A majority has to answer round 3 of its heartbeats.
@500 n4 still leads round 3 (n1 n3 n4) lease -
  As far as n4 knows, it still led at 0.480 s: 3 servers, itself included, have answered round 3 of its heartbeats.
@500 n4 read c1 #7 x = 1 applied 7 lease -
  n4 answers c1’s read from its own data: x is 1. It has applied all entries up to 7.
@500 n4 leader term 3 (n4 n3 n5)
  n4 is elected leader of term 3 with votes from n4, n3 and n5 (3 needed).
@500 n1 follower term 3 was leader higher-term n4
  n1 steps down as leader, because n4 has reached term 3.
@500 n2 ignore reply n3 old-term
  n2 ignores a reply from n3: it belongs to an earlier election.
@500 n4 propose 6(t3) put x 2
  n4 adds put x 2 to its log as entry 6 (term 3).
@500 n3 accept n4 prev 5(t2) new 1/2 match 7
  n3 gets 1 new entry from n4, and 1 it already had. As far as it knows, their logs now match up to entry 7, because both have entry 5 from term 2.
@500 n3 refuse n4 term-differs 5(t2) has t1 since 3
  n3 rejects AppendEntries from n4: its entry 5 is from term 1, but the leader’s is from term 2.
@500 n3 truncate 5..7 t1 for t2
  n3 deletes entries 5 to 7: entry 5 is from term 1, but the leader’s is from term 2.
@500 n4 match n3 5 -> 6
  As far as n4 knows, n3 has its log up to entry 6 now (matchIndex was 5).
@500 n4 next n3 6 -> 4
  n4 moves nextIndex for n3 back from 6 to 4 and tries again.
@500 n4 commit 5 -> 6(t3) (n4 n3 n5)
  n4 commits entry 6, confirmed by 3 of 5.
@500 n1 withhold 2(t2) in term 4 (n1 n2 n3)
  n1 can’t commit entry 2 yet. A majority has confirmed it (n1, n2 and n3), but it’s from term 2 and n1 leads term 4.
@500 n4 apply 6(t3) put x 2 = ok
  n4 applies entry 6: put x 2.
@500 n4 snapshot 40(t3) 980 -> 32 B
  n4 takes a snapshot up to entry 40 (term 3). Its log shrinks from 980 to 32 bytes.
@500 n3 install 40(t3) of n4 keep 0
  n3 installs a snapshot from n4 up to entry 40 (term 3). It replaces the whole log.
@500 n3 ignore snapshot 40 of n4 behind commit 42
  n3 ignores a snapshot from n4 up to entry 40: it has already committed up to entry 42.
@500 c1 call #7 put x 2
  c1 sends request 7: put x 2.
@500 c1 retry #7 at n4 try 2 no-answer
  c1 sends request 7 again, to n4 (attempt 2). No answer came in time.
@500 c1 return #7 put x 2 = ok from n4 after 84
  c1 gets an answer from n4 after 84 ms: put x 2 is done.
@500 n2 turn away c1 #7 leader n4
  n2 turns down request 7 from c1, and redirects it to n4.
@500 c1 learn shard 3 at 101 config 2
  c1 learns from configuration 2 that shard 3 belongs to group 101.
@500 n1 hand over shard 3 config 2 to n4 of 101
  n1 sends shard 3 to n4, because configuration 2 gives it to group 101. It has to keep a frozen copy until that group has it.
@500 n4 offered shard 3 config 2 by n1 has 2 taken
  n4 receives shard 3 from n1 and adds it to its log. It can’t serve the shard before it has applied that entry.
@500 n3 crash lost 2
  n3 crashes. It loses its memory and 2 log entries that weren’t on disk yet.
@500 n3 restart term 3 last 6
  n3 restarts as a follower. It reads term 3 and its log up to entry 6 from disk. It has to learn again what is committed.
@500 n3 recover voters n3,n4 term 4 kept 6 of 6
  The cluster is recovered by force: n3 and n4 are now the only members, in term 4. n3’s log is kept up to entry 6, and copied to n4. That commits 1 entry that it didn’t know to be committed.
@500 n3 pause
  n3 is paused. Messages to it have to wait.
@500 n3 resume
  n3 resumes. Messages that were waiting for it arrive now.
@500 line12 Crash the leader (n4)
  Line 12 of the scenario: Crash the leader (n4).
@500 hand ignored: Crash n3 (n3 has already crashed)
  By hand: Crash n3. Nothing happened. n3 has already crashed.
@500 n1 own grantVote failed: x is not defined (line 2)
  Your code failed in grantVote. x is not defined (line 2). n1 goes on with the paper’s rule.
@500 line8 note The leader now loses two followers
  The leader now loses two followers
@500 line9 question Who will win?
  Who will win?
@500 line12 answer n3
  The answer is: n3
@500 line14 reached Crash the leader.
  Goal reached: Crash the leader.
@500 line3 awaited leader
  Line 3: done waiting for “leader”.
@500 line5 holds committed x=1 on 3
  Line 5: as expected, “committed x=1 on 3”.
@500 line5 FAILED expected “leader”, but there is no leader
  Line 5 failed: Expected “leader”, but it isn’t true. There is no leader.
@500 line6 unmet, changed by hand: expected “leader”, but there is no leader
  Line 6: Expected “leader”, but it isn’t true. There is no leader. That’s fine, because you changed the run.
@500 line20 end
  The scenario ends at line 20.
@500 checks VIOLATED I1 n4 and n2 were both leaders in term 3.
  Broken guarantee: Election Safety. n4 and n2 were both leaders in term 3.
@500 checks WRONG n1 voted for n2 in term 3, although its own log is newer.
  Wrong decision: Vote for an older log. n1 voted for n2 in term 3, although its own log is newer.
@500 n2 print VOTE asks n0 for its vote
  n2 printed: asks n0 for its vote
@500 n3 lose loss n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Lost n4→n3: a heartbeat (term 3, commit index 5). The unreliable network dropped it.
@500 n3 lose down n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Lost n4→n3: a heartbeat (term 3, commit index 5). n3 isn’t running.
@500 n3 lose dropped n4>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Lost n4→n3: a heartbeat (term 3, commit index 5). It was dropped on purpose.
@500 n3 receive n2>n3@488 RequestVote term 2 last 0(t0)
  Delivered n2→n3: a vote request for term 2 (empty log).
@500 n3 receive n2>n3@488 RequestVote term 3 last 5(t2)
  Delivered n2→n3: a vote request for term 3 (log ends with entry 5, term 2).
@500 n3 receive n2>n3@488 RequestVoteReply term 3 yes
  Delivered n2→n3: a vote for term 3.
@500 n3 receive n2>n3@488 RequestVoteReply term 3 no
  Delivered n2→n3: a refused vote for term 3.
@500 n3 receive n2>n3@488 RequestVoteReply term 4 election 3 no
  Delivered n2→n3: a refused vote for term 3 (term 4 has started).
@500 n3 receive n2>n3@488 AppendEntries term 3 prev 5(t2) [] commit 5
  Delivered n2→n3: a heartbeat (term 3, commit index 5).
@500 n3 receive n2>n3@488 AppendEntries term 3 prev 5(t2) [6(t3) put x 2, 7(t3) get x] commit 5
  Delivered n2→n3: entries 6 and 7 (sent in term 3, after entry 5 from term 2, commit index 5).
@500 n3 receive n2>n3@488 AppendEntries term 1 prev 0(t0) [1(t1) no-op] commit 0
  Delivered n2→n3: entry 1 (sent in term 1, commit index 0).
@500 n3 receive n2>n3@488 AppendEntriesReply term 3 yes match 7
  Delivered n2→n3: a confirmation of everything up to entry 7 (sent in term 3).
@500 n3 receive n2>n3@488 AppendEntriesReply term 3 no prev 9 conflict 4(t0)
  Delivered n2→n3: a refusal (entry 9 is missing, the log ends at entry 3).
@500 n3 receive n2>n3@488 AppendEntriesReply term 3 no prev 5 conflict 3(t1)
  Delivered n2→n3: a refusal (entry 5 is from term 1, which starts at entry 3).
@500 n3 receive n2>n3@488 AppendEntriesReply term 3 no prev 5 conflict 0(t0)
  Delivered n2→n3: a refusal (term 3 has started).
@500 n3 receive n2>n3@488 InstallSnapshot term 4 through 40(t3) 120 B
  Delivered n2→n3: a snapshot up to entry 40, term 3 (from the leader of term 4).
@500 n3 receive n2>n3@488 InstallSnapshotReply term 4 match 40
  Delivered n2→n3: a confirmation of everything up to entry 40 (sent in term 4).
@500 n3 receive n2>n3@488 InstallSnapshotReply term 5 match 0
  Delivered n2→n3: a refusal (term 5 has started).
@500 n3 receive n2>n3@488 ClerkRequest #7 cas x none 2
  Delivered n2→n3: request 7 (cas x none 2).
@500 n3 receive n2>n3@488 ClerkReply #7 yes "a b"
  Delivered n2→n3: the answer to request 7 (ok, returned "a b").
@500 n3 receive n2>n3@488 ClerkReply #7 no -
  Delivered n2→n3: the answer to request 7 (no such key).
@500 n3 receive n2>n3@488 ClerkReply #7 refused leader n4
  Delivered n2→n3: a refusal of request 7 (n4 is the leader).
@500 n3 receive n2>n3@488 ClerkReply #7 refused leader -
  Delivered n2→n3: a refusal of request 7 (not the leader, and none is known).
@500 n3 receive n2>n3@488 RequestVote term 3 last 5(t2) transfer
  Delivered n2→n3: a vote request for term 3 (log ends with entry 5, term 2), for a leadership transfer.
@500 n3 receive n2>n3@488 PreVote term 3 last 5(t2)
  Delivered n2→n3: a pre-vote request from n2 for term 3 (log ends with entry 5, term 2).
@500 n3 receive n2>n3@488 PreVoteReply term 2 election 3 yes
  Delivered n2→n3: a granted pre-vote for term 3.
@500 n3 receive n2>n3@488 PreVoteReply term 4 election 3 no
  Delivered n2→n3: a refused pre-vote for term 3 (term 4 has started).
@500 n3 receive n2>n3@488 TimeoutNow term 3
  Delivered n2→n3: the leader’s request to take over (term 3).
@500 n3 receive n2>n3@488 ReadIndex term 3 c1 #7
  Delivered n2→n3: a request for the read index for c1’s read (term 3).
@500 n3 receive n2>n3@488 ReadIndexReply term 3 c1 #7 index 5
  Delivered n2→n3: the answer that c1’s read needs entry 5.
@500 n3 receive n2>n3@488 ReadIndexReply term 3 c1 #7 index -
  Delivered n2→n3: a refusal, because the server doesn’t lead.
@500 n3 receive n2>n3@488 Heartbeat term 3 commit 5
  Delivered n2→n3: a heartbeat (term 3, commit index 5).
@500 n3 receive n2>n3@488 HeartbeatReply term 3
  Delivered n2→n3: a reply to a heartbeat (term 3).
@500 n3 receive n2>n3@488 Heartbeat term 3 leaderCommit 5
  Delivered n2→n3: Heartbeat (term 3, leaderCommit 5).
@500 n3 receive n2>n3@488 PreVote reply no
  Delivered n2→n3: PreVote reply (no).
@500 n4 call n3 failed request loss AppendEntries
  n4’s call to n3 failed: the request was lost. The unreliable network dropped it. The message was a heartbeat (term 3, commit index 5).
@500 n4 call n3 failed request dropped AppendEntries
  n4’s call to n3 failed: the request was lost. It was dropped on purpose. The message was a heartbeat (term 3, commit index 5).
@500 n4 call n3 failed request down AppendEntries
  n4’s call to n3 failed: the request was lost. n3 had crashed. The message was a heartbeat (term 3, commit index 5).
@500 n4 call n3 failed reply loss AppendEntriesReply
  n4’s call to n3 failed: the reply was lost. The unreliable network dropped it. The message was a confirmation of everything up to entry 7 (sent in term 3).
@500 c1 call n3 failed waiting down ClerkRequest
  c1’s call to n3 failed: there will be no reply. n3 had crashed. The message was request 7 (get x).
@500 n4 timer heartbeat after 50
  It’s time for n4’s next heartbeat, 50 ms after the last one.
@500 n4 timer quorum after 212
  After another 212 ms, n4 checks whether it should go on as leader.
@500 c1 timer retry after 300
  c1 has waited 300 ms without an answer.
@500 c1 timer load after 50
  c1 sends its next request after a pause of 50 ms.
@500 n3 write term 1 last 0 until 512
  n3 writes term 1 and an empty log to disk. This takes 12 ms.
@500 n3 write failed term 3 last 6 go on
  n3’s disk fails to write term 3 and its log up to entry 6. n3 ignores this and goes on, as if the data were on disk.
@500 n2 candidate term 2
  n2 starts an election in term 2 and votes for itself. It needs 1 vote to win. Its log is empty.
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3: n2’s log is as new as its own (entry 5, term 2).
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3: n2’s log (entry 5, term 2) is newer than its own (empty).
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3. Both logs were empty when n2 asked.
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3, although n2’s log (entry 5, term 2) is older than its own (entry 7, term 2). That’s a bug: it should refuse.
@500 n3 vote n2 term 3
  n3 votes for n2 in term 3, although n2’s log (empty) is older than its own (entry 7, term 2). That’s a bug: it should refuse.
@500 n3 no vote n2 term 2 old-term 2 < 3
  n3 doesn’t vote for n2 in term 2: it’s already in term 3.
@500 n3 no vote n2 term 3 already-voted n5
  n3 doesn’t vote for n2 in term 3: it has already voted for n5.
@500 n3 no vote n2 term 3 already-voted n3
  n3 doesn’t vote for n2 in term 3: it has already voted for itself.
@500 n3 no vote n2 term 3 log-behind 0(t0) < 7(t2)
  n3 doesn’t vote for n2 in term 3: n2’s log (empty) is older than its own (entry 7, term 2).
@500 n3 no vote n2 term 3 has-leader
  n3 doesn’t vote for n2 in term 3: it has already heard from that term’s leader.
@500 n3 no vote n2 term 3 leading
  n3 doesn’t vote for n2 in term 3: it’s the leader of term 3 itself.
@500 n2 count n2 yes 1/3
  n2 counts its own vote. It has 1 of the 3 votes it needs.
@500 n2 count n3 no 1/3
  n2 doesn’t get n3’s vote. It has 1 of the 3 votes it needs.
@500 n2 candidate term 2
  n2 starts an election in term 2 and votes for itself. It needs 3 votes to win. Its log ends with entry 4, term 1.
@500 n3 pre-vote n2 term 3 no has-leader
  n3 wouldn’t vote for n2 in term 3. It heard from n5, the leader of term 2, a short time ago.
@500 n5 pre-vote n2 term 3 no has-leader
  n5 wouldn’t vote for n2 in term 3. It leads term 2.
@500 n3 pre-vote n2 term 3 no log-behind
  n3 wouldn’t vote for n2 in term 3. n2’s log (entry 5, term 2) is older than its own (entry 7, term 2).
@500 n3 pre-vote n2 term 3 no old-term
  n3 wouldn’t vote for n2 in term 3. It’s already in term 4.
@500 n3 pre-vote n2 term 3 no already-voted
  n3 wouldn’t vote for n2 in term 3. It has already voted for n5.
@500 n3 pre-vote n2 term 3 no already-voted
  n3 wouldn’t vote for n2 in term 3. It has already voted for itself.
@500 n3 pre-vote n2 term 3 no own-rule
  n3 wouldn’t vote for n2 in term 3. Your own code says no, where the paper says yes.
@500 n2 count pre-vote n3 no 1/3
  n3 wouldn’t vote for n2. That makes 1 of the 3 votes it would need.
@500 n4 ignore candidate n2 term 7
  n4 ignores n2, which asked to lead term 7. It leads term 3.
@500 n3 ignore candidate n2 term 7
  n3 ignores n2, which asked to lead term 7. It can’t rule out yet that there is a leader.
@500 n4 transfer to n3 missing 0
  n4 hands over to n3, which has confirmed the whole log. Meanwhile, n4 takes no new requests.
@500 n4 read c1 #7 waits own-entry round 0 index 0
  n4 holds c1’s read. It first has to commit an entry of its own term.
@500 n4 read c1 #7 waits leader round 0 index 0
  n4 holds c1’s read. The leader has to give the read index, which says how new the answer must be.
@500 n4 read c1 #7 waits apply round 0 index 7
  n4 holds c1’s read. It first has to apply entry 7.
@500 n4 still leads round 3 (n1 n3 n4) lease 480
  As far as n4 knows, it still led at 0.480 s: 3 servers, itself included, have answered round 3 of its heartbeats. Its lease counts from 0.480 s.
@500 n4 read c1 #7 x = - applied 7 lease 615
  n4 answers c1’s read from its own data: there is no x. Its lease runs until 0.615 s, so it doesn’t ask the others first.
@500 n4 leader term 3 (n4)
  n4 is elected leader of term 3 with its own vote (1 needed).
@500 n1 follower term 3 was candidate leader-exists n4
  n1 stops asking for votes, because n4 has won term 3.
@500 n1 follower term 3 was candidate higher-term n4
  n1 stops asking for votes, because n4 has reached term 3.
@500 n1 follower term 3 was leader no-majority n1
  n1 steps down as leader of term 3, because it hasn’t heard from a majority for an election timeout.
@500 n1 follower term 3 was leader no-joint-majority n1
  n1 steps down as leader of term 3, because it hasn’t heard from a majority of both the old and the new voters for an election timeout.
@500 n1 follower term 3 was candidate refused n1
  n1 gives up its election in term 3, because a majority has refused.
@500 n4 next n3 6 -> 1
  n3 had confirmed entries up to 5, but seems to have lost some of them. n4 moves nextIndex for n3 back from 6 to 1 and tries again.
@500 n2 ignore reply n3 not-waiting
  n2 ignores a reply from n3: n2 no longer waits for it.
@500 n2 ignore reply n3 old-term
  n2 ignores a reply from n3: it’s from an earlier term.
@500 n2 ignore reply n3 not-waiting
  n2 ignores a reply from n3: n2 no longer waits for it.
@500 n2 ignore reply n3 old-request
  n2 ignores a reply from n3: it answers a request from before n3’s last refusal.
@500 n2 ignore reply n3 old-sender
  n2 ignores a request from n3: it’s from an earlier term.
@500 n3 accept n4 prev 5(t2) new 0/0 match 5
  n3 accepts the heartbeat from n4. As far as it knows, their logs match up to entry 5 (term 2).
@500 n3 accept n4 prev 0(t0) new 0/0 match 0
  n3 accepts the heartbeat from n4.
@500 n3 accept n4 prev 0(t0) new 1/1 match 1
  n3 gets 1 new entry from n4. As far as it knows, their logs now match up to entry 1.
@500 n3 accept n4 prev 5(t2) new 0/1 match 6
  n3 already has the entry from n4. As far as it knows, their logs match up to entry 6, because both have entry 5 from term 2.
@500 n3 accept n4 prev 5(t2) new 0/2 match 7
  n3 already has the 2 entries from n4. As far as it knows, their logs match up to entry 7, because both have entry 5 from term 2.
@500 n3 accept n4 prev 5(t2) new 2/2 match 7
  n3 gets 2 new entries from n4. As far as it knows, their logs now match up to entry 7, because both have entry 5 from term 2.
@500 n3 accept n4 prev 5(t2) new 0/0 match 5
  n3 accepts the heartbeat from n4, although their logs differ at entry 5. That’s a bug: it should refuse.
@500 n3 accept n4 prev 5(t2) new 0/1 match 6
  n3 accepts 1 entry from n4, although their logs differ at entry 6. That’s a bug: it should replace that entry.
@500 n3 refuse n4 old-term 2 < 3
  n3 rejects AppendEntries from n4: the message is from term 2, and n3 is already in term 3.
@500 n3 refuse n4 missing 5(t2) first 4
  n3 rejects AppendEntries from n4: entry 5 is missing, because its log ends at entry 3.
@500 n3 refuse n4 missing 5(t2) first 1
  n3 rejects AppendEntries from n4: entry 5 is missing, because its log is empty.
@500 n3 truncate 5 t1 for t2
  n3 deletes entry 5: it is from term 1, but the leader’s is from term 2.
@500 n3 truncate 5..7 t1 for t0
  n3 deletes entries 5 to 7, although they don’t conflict with the leader’s log. That’s a bug: it should keep them.
@500 n3 truncate 7 t1 for t0
  n3 deletes entry 7, although it doesn’t conflict with the leader’s log. That’s a bug: it should keep it.
@500 n4 match n3 0 -> 6
  As far as n4 knows, n3 has its log up to entry 6 now (matchIndex was 0).
@500 n4 commit 3 -> 6(t3) (n4 n3 n5)
  n4 commits entries 4 to 6, confirmed by 3 of 5.
@500 n4 commit 0 -> 1(t3) (n1)
  n4 commits entry 1, confirmed by 1 of 1.
@500 n4 commit 5 -> 6(t2) (n4 n3 n5)
  n4 commits entry 6. By its count, the entry is on at least 3 of 5 servers (n4, n3 and n5), but from the old term 2. That’s a bug: in term 3, copies alone aren’t enough.
@500 n4 commit 5 -> 6(t3) (n2 n3 n4 n5)
  n4 commits entry 6. By its count, the entry is on at least 2 of 3 new voters (n4 and n5) and on at least 2 of 3 old voters (n2 and n3). It’s from the current term 3.
@500 n3 commit 5 -> 6(t3)
  n3 commits entry 6, because the leader has committed that far.
@500 n3 commit 3 -> 6(t3)
  n3 commits entries 4 to 6, because the leader has committed that far.
@500 n4 apply 5(t3) no-op
  n4 applies entry 5: a no-op, which changes nothing.
@500 n4 apply 5(t3) members n1 n2
  n4 applies entry 5: members n1 n2. This took effect when the entry was added to the log.
@500 n4 apply 5(t3) 101
  n4 applies entry 5: 101.
@500 n4 apply 7(t3) get x = 2
  n4 applies entry 7: get x returns 2.
@500 n4 apply 7(t3) get y = none
  n4 applies entry 7: get y finds no such key.
@500 n4 apply 7(t3) append x ! = ok
  n4 applies entry 7: append x !.
@500 n4 apply 7(t3) cas x 1 2 = ok
  n4 applies entry 7: cas x 1 2.
@500 n4 apply 7(t3) cas x 1 2 = no, 3
  n4 applies entry 7: cas x 1 2 changes nothing, because the value is 3.
@500 n4 apply 7(t3) cas x 1 2 = no, none
  n4 applies entry 7: cas x 1 2 changes nothing, because there is no such key.
@500 n4 apply 6(t3) put x 2 repeated = ok
  n4 skips entry 6 (put x 2): request 7 of c1 has already run.
@500 n3 install 40(t3) of n4 keep 1
  n3 installs a snapshot from n4 up to entry 40 (term 3). The log keeps the entry after that.
@500 n3 install 40(t3) of n4 keep 2
  n3 installs a snapshot from n4 up to entry 40 (term 3). The log keeps the 2 entries after that.
@500 n3 ignore snapshot 40 of n4 old-term commit 42
  n3 ignores a snapshot from n4 up to entry 40: it’s from an earlier term.
@500 c1 call #7 put x 2 via n3
  c1 sends request 7, only to n3: put x 2.
@500 c1 retry #7 at n4 try 2 not-leader
  c1 sends request 7 again, to n4 (attempt 2). The last server refused.
@500 c1 return #7 get x = 2 from n4 after 84
  c1 gets an answer from n4 after 84 ms: get x returns 2.
@500 c1 return #7 get y = none from n4 after 84
  c1 gets an answer from n4 after 84 ms: get y finds no such key.
@500 c1 return #7 cas x 1 2 = no, 3 from n4 after 84
  c1 gets an answer from n4 after 84 ms: cas x 1 2 changes nothing, because the value is 3.
@500 n2 turn away c1 #7 leader -
  n2 turns down request 7 from c1: it isn’t the leader and doesn’t know one.
@500 n2 turn away c1 #7 leader n3
  n2 turns down request 7 from c1: it’s handing over to n3.
@500 n3 crash lost 0
  n3 crashes. It loses its memory, but its whole log is on disk.
@500 n3 crash lost 0 unkept 0
  n3 crashes. Its disk had lied: it had reported a newer term or vote as written, and now it is gone.
@500 n3 crash lost 0 unkept 2
  n3 crashes. Its disk had lied: it had reported 2 log entries as written, and now they are gone.
@500 n3 crash lost 1
  n3 crashes. It loses its memory and 1 log entry that wasn’t on disk yet.
@500 n3 crash lost 2 undeleted 1
  n3 crashes. It loses its memory and 2 log entries that weren’t on disk yet. 1 entry that it had deleted is back, because the disk still had it.
@500 n3 crash lost ?
  n3 crashes. It loses its memory.
@500 n3 recover voters n3 term 4 kept 5 of 6
  The cluster is recovered by force: n3 is now the only member, in term 4. n3’s log is kept up to entry 5. As in etcd, 1 entry that it didn’t know to be committed is dropped.
@500 n3 restart term 3 last ?
  n3 restarts as a follower.
@500 c1 crash lost 0
  c1 crashes. If it was waiting for an answer, it won’t get it.
@500 n3 restart term 0 last 0
  n3 restarts as a follower. Its disk is empty. It has to learn again what is committed.
@500 n3 restart term 2 last 0
  n3 restarts as a follower. It reads term 2 and an empty log from disk. It has to learn again what is committed.
@500 c1 restart term 0 last 0
  c1 restarts. Its request numbers continue where they left off.
@500 hand Crash n3 (n3)
  By hand: Crash n3.
@500 line12 Make any follower the leader (n3 n4)
  Line 12 of the scenario: Make n4 the leader.
@500 line12 Remove old from the cluster (n3)
  Line 12 of the scenario: Remove n3 from the cluster.
@500 nemesis Repair the network
  Random faults: Repair the network.
@500 line8 note -
  The caption is removed.
@500 checks hint n1 voted for n2 in term 3, although its own log is newer.
  Hint: Vote for an older log. n1 voted for n2 in term 3, although its own log is newer.
@500 test print asks n0 for its vote
  Printed: asks n0 for its vote
@500 checks VIOLATED I7 n4 and n2 were both leaders in term 3.
  Broken guarantee: Commit Agreement at index 6. n4 and n2 were both leaders in term 3.
@500 checks VIOLATED linearizability n4 and n2 were both leaders in term 3.
  Broken guarantee: linearizability. n4 and n2 were both leaders in term 3.
`;
