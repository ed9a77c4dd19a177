// Questions about the log and its replication.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { APPEND, FAILOVER, ONE_WRITE, SHORT_LOG, SLOW_FOLLOWERS, scriptedRun, withoutHints } from './smallRuns.ts';

export const LOGS: Topic = {
  title: later`The log`,
  questions: [
    {
      id: 'what-is-the-log',
      question: later`What is the log, and what is in an entry?`,
      answer: later`The log is a server’s list of commands, in the order in which they are to be applied. Each entry has a command, an index, which is its position, and the term in which a leader created it.`,
      section: 'paper §5.3',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a; start n1 b
          @100 timeout n2
          @150 start n2 c`),
        from: 31,
        stops: [
          {
            at: 310,
            show: ['logs', 'terms'],
            about: 'entry 3 of servers',
            line: later`Each row is a log. The marked entry has index 3, the command c, and term 2.`,
            facts: ['committed c on 3', 'servers.lastIndex = 3', 'leader.currentTerm = 2'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'replication' }, { scenario: 'plain-raft' }],
    },
    {
      id: 'how-replication-works',
      question: later`How does log replication work?`,
      answer: later`The leader appends the command to its log and sends it to all followers in AppendEntries. Once a majority has stored it, the leader commits it, applies it and answers the client. That usually takes one round trip.`,
      section: 'paper §5.3',
      clip: {
        run: ONE_WRITE,
        from: 50,
        stops: [
          {
            at: 66,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 appends x = 1 to its log, and sends it to n2 and n3.`,
            facts: ['n1.lastIndex = 1', 'followers.lastIndex = 0'],
          },
          {
            at: 74,
            show: ['logs', 'terms', 'messages'],
            line: later`n2 and n3 store the entry, and reply.`,
            facts: ['followers.lastIndex = 1', 'n1.commitIndex = 0'],
          },
          {
            at: 92,
            show: ['logs', 'servers', 'clients', 'terms', 'messages'],
            line: later`A majority has stored x = 1. So n1 has committed and applied it, and c1 has its answer.`,
            facts: ['value x=1 on n1', 'answer c1 = ok'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'replication' }, { scenario: 'log-and-commit' }],
    },
    {
      id: 'heartbeats',
      question: later`What are heartbeats for?`,
      answer: later`A heartbeat is an AppendEntries without entries, which the leader sends regularly. It restarts the followers’ election timers and tells them the commit index. When heartbeats stop, a follower assumes that the leader has failed.`,
      section: 'paper §5.2',
      clip: {
        run: FAILOVER,
        from: 90,
        stops: [
          {
            at: 126,
            show: ['servers', 'terms', 'timers', 'messages'],
            about: 'messages of n1',
            line: later`n1 sends heartbeats. Each one refills the arc of a follower’s timer.`,
            facts: ['leader n1', 'elections = 1'],
          },
          {
            at: { when: 'elections = 2', plus: 4 },
            show: ['servers', 'terms', 'timers', 'messages'],
            about: 'up',
            line: later`n1 has crashed. Without its heartbeats, a follower’s timer has run out, and it’s now a candidate.`,
            facts: ['n1.role = down', 'elections = 2', 'no leader'],
          },
        ],
      },
      related: [{ scenario: 'choose-a-leader' }, { scenario: 'first-election' }, { scenario: 'failover-time' }],
    },
    {
      id: 'no-gaps',
      question: later`Can a log have holes?`,
      answer: later`A Raft log has no holes. A follower refuses entries if it lacks the one before them, and the leader then sends the earlier ones. Entries are also committed and applied in the order of the log.`,
      section: 'paper §5.3',
      clip: {
        run: scriptedRun(`nodes 3  conflict-hints off
          timeout n1
          change window 4
          @45 start n1 a
          @150 start n1 b; drop next AppendEntries n1 > n3
          @155 start n1 c`),
        from: 148,
        stops: [
          {
            at: 168,
            show: ['logs', 'terms', 'messages'],
            line: later`The message with b was lost. n3 refuses c from n1, because it would leave a hole at index 2.`,
            facts: ['n3.lastIndex = 1', 'n2.lastIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'next-and-match' }, { exercise: 'acceptAppend' }],
    },
    {
      id: 'next-and-match',
      question: later`Why does a leader keep both nextIndex and matchIndex?`,
      answer: later`nextIndex is a guess of what to send next: it starts just after the leader’s last entry, and can go back. matchIndex is what the follower has confirmed: it starts at 0, and only it counts for a commit.`,
      section: 'paper Figure 2',
      clip: {
        run: withoutHints(SHORT_LOG),
        from: 295,
        stops: [
          {
            at: 305,
            show: ['logs', 'terms', 'nextIndex'],
            line: later`The new leader n2 guesses that n3 has its whole log: nextIndex is 4.`,
            facts: ['n2.nextIndex for n3 = 4', 'n3.lastIndex = 1'],
          },
          {
            at: 325,
            show: ['logs', 'terms', 'messages', 'matchIndex'],
            line: later`n3 has refused a message, so n2 moves nextIndex back to 3. matchIndex is still 0: nothing is confirmed.`,
            facts: ['n2.nextIndex for n3 = 3', 'n2.matchIndex for n3 = 0'],
          },
        ],
      },
      related: [{ scenario: 'next-and-match' }, { exercise: 'backUpNext' }],
    },
    {
      id: 'update-match-index',
      question: later`What should matchIndex be after a successful AppendEntries?`,
      answer: later`If the request is from the current term, matchIndex becomes its prevLogIndex plus its number of entries, unless it’s already higher. The end of either log is wrong: the leader’s may have grown, and the follower’s may be unchecked.`,
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 start n1 a
          @65 start n1 b`),
        from: 50,
        stops: [
          {
            at: 67,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'log of n1',
            line: later`While the followers confirm entry 1, n1 appends b.`,
            facts: ['n1.lastIndex = 2', 'n1.matchIndex for n2 = 0'],
          },
          {
            at: 71,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'entry 1 of n2, n3',
            line: later`They have confirmed one entry after index 0. So matchIndex is 1, although the log of n1 ends at 2.`,
            facts: ['n1.lastIndex = 2', 'n1.matchIndex for followers = 1'],
          },
        ],
        isHealthy: true,
      },
      related: [{ bug: 'sent-is-stored' }, { bug: 'confirms-all' }],
    },
    {
      id: 'late-replies',
      question: later`How does a leader deal with late or repeated AppendEntries replies?`,
      answer: later`The leader ignores replies to requests of earlier terms, takes matchIndex from what that request held, and never lowers it within its term. Otherwise a late reply undoes what a newer one confirmed.`,
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a
          @125 delay next AppendEntriesReply n2 > n1 60
          @140 start n1 b; bug on match-goes-back on n1`),
        from: 138,
        stops: [
          {
            at: 165,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'log of n2',
            line: later`n2 has confirmed b, so its matchIndex is 2. An older confirmation is delayed.`,
            facts: ['n1.matchIndex for n2 = 2'],
          },
          {
            at: 205,
            show: ['logs', 'terms', 'messages', 'matchIndex'],
            about: 'log of n2',
            line: later`A late reply has wrongly lowered matchIndex to 1, although n2 has confirmed entry 2.`,
            facts: ['n1.matchIndex for n2 = 1', 'n2.lastIndex = 2'],
          },
        ],
      },
      related: [{ bug: 'match-goes-back' }, { bug: 'stale-acks' }],
    },
    {
      id: 'pipelining',
      question: later`Can a leader send more entries before the last ones are confirmed?`,
      answer: later`A leader can put many entries in one message (batching), and have several messages on their way (pipelining). That’s safe because of the consistency check: if one is lost, the follower refuses the next, and the leader goes back.`,
      section: 'dissertation §10.2.2',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          change window 4
          @45 link all latency 40
          @50 start n1 a
          @60 start n1 b
          @70 start n1 c`),
        from: 48,
        stops: [
          {
            at: 80,
            show: ['servers', 'terms', 'messages'],
            about: 'messages of n1',
            line: later`n1 has three messages on their way to each follower, and none is confirmed yet.`,
            facts: ['n1.lastIndex = 3', 'followers.lastIndex = 0', 'requests of n1 = 10'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'long-way' }, { bug: 'full-window' }, { bug: 'answers-each-refusal' }],
    },
    {
      id: 'pipeline-stalls',
      question: later`Why does a pipelining leader stop sending to one follower?`,
      answer: later`If all messages in the window are lost, no answer frees it, so a heartbeat has to restart the sending. One lost message also causes several refusals, and the leader should go back only once for them.`,
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          change window 2
          bug on full-window on n1
          @45 start n1 a
          @150 cut n1 > n3; start n1 b; start n1 c
          @170 heal`),
        from: 145,
        stops: [
          {
            at: 165,
            show: ['logs', 'terms', 'messages'],
            line: later`The window holds two messages. Both are lost on their way from n1 to n3.`,
            facts: ['n2.lastIndex = 3', 'n3.lastIndex = 1'],
          },
          {
            at: 590,
            show: ['logs', 'terms'],
            about: 'log of n3',
            line: later`The link works again, but n1 still waits with a full window. n3 never gets b and c.`,
            facts: ['n1.commitIndex = 3', 'n3.lastIndex = 1'],
          },
        ],
      },
      related: [{ bug: 'full-window' }, { bug: 'answers-each-refusal' }, { scenario: 'long-way' }],
    },
    {
      id: 'slow-follower',
      question: later`Does one slow follower slow down every write?`,
      answer: later`The leader answers as soon as the fastest majority has the entry, so a slow minority doesn’t hold up a write. It keeps sending to the slow followers until they have it, too.`,
      section: 'paper §5.3',
      clip: {
        run: SLOW_FOLLOWERS,
        from: 50,
        stops: [
          {
            at: 92,
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'n4, n5',
            line: later`c1 has its ok already. The slow followers n4 and n5 don’t even have the entry yet.`,
            facts: ['answer c1 = ok', 'n4.lastIndex = 0', 'n5.lastIndex = 0'],
          },
        ],
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'far-leader' }],
    },
    {
      id: 'append-entries-fields',
      question: later`What does an AppendEntries message contain?`,
      answer: later`It has term, leaderId, prevLogIndex, prevLogTerm, entries and leaderCommit. A follower refuses it if the term is old or the previous entry doesn’t match. Otherwise it replaces conflicting entries, adds the new ones, and commits up to leaderCommit, but not past them.`,
      section: 'paper Figure 2',
      clip: {
        run: APPEND,
        from: 78,
        stops: [
          {
            at: 86,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 sends b to n2. The dashed entry is prevLogIndex and prevLogTerm.`,
            facts: ['n1.lastIndex = 2', 'n2.lastIndex = 1', 'n2.commitIndex = 0'],
          },
          {
            at: 93,
            show: ['logs', 'terms', 'messages'],
            line: later`n2 adds b. leaderCommit is 1, so it commits entry 1. n1 has no reply yet.`,
            facts: ['n2.lastIndex = 2', 'n2.commitIndex = 1', 'n1.commitIndex = 1'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-repair' }, { scenario: 'replication' }],
    },
    {
      id: 'match-and-commit-index',
      question: later`Is matchIndex the same as a follower’s commitIndex?`,
      answer: later`matchIndex is how far the leader knows that a follower has stored its log, committed or not. The leader commits an entry of its term once a majority has stored it, and the follower’s commitIndex moves only when it hears of that.`,
      section: 'paper Figure 2',
      clip: {
        run: ONE_WRITE,
        from: 60,
        stops: [
          {
            at: 82,
            show: ['logs', 'terms', 'matchIndex'],
            line: later`The followers have confirmed entry 1, so their matchIndex is 1.`,
            facts: ['n1.matchIndex for followers = 1'],
          },
          {
            at: 115,
            show: ['logs', 'terms', 'commitIndex'],
            about: 'log of n2, n3',
            line: later`n2 and n3 have stored entry 1, so matchIndex is 1. But their own commitIndex is still 0.`,
            facts: ['n1.matchIndex for followers = 1', 'followers.commitIndex = 0'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { exercise: 'majorityStores' }],
    },
    {
      id: 'first-index',
      question: later`Why does the log start at index 1?`,
      answer: later`Index 0 then means “no entry”, with term 0. The first AppendEntries has prevLogIndex 0, which every log matches, and commitIndex, lastApplied and matchIndex can all start at 0.`,
      section: 'paper Figure 2',
      clip: {
        run: APPEND,
        from: 30,
        stops: [
          {
            at: 43,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`The first entry has index 1. That leaves commitIndex 0 to say that nothing is committed yet.`,
            facts: ['n1.lastIndex = 1', 'servers.commitIndex = 0'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'replication' }],
    },
  ],
};
