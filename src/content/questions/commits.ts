// Questions about when an entry is committed and applied.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { CRASH_AFTER_COMMIT, ONE_WRITE, RESTART, SLOW_FOLLOWERS, scriptedRun } from './smallRuns.ts';

export const COMMITS: Topic = {
  title: later`Committing`,
  questions: [
    {
      id: 'when-committed',
      question: later`When is an entry committed?`,
      answer: later`An entry is committed when the leader that created it has it stored on a majority, counting itself. That commits all entries before it, too, and every later leader will have them.`,
      section: 'paper §5.3',
      clip: {
        run: SLOW_FOLLOWERS,
        from: 55,
        stops: [
          {
            at: 66,
            show: ['logs', 'terms'],
            about: 'entry 1 of n1',
            line: later`Only n1 has its new entry, so it isn’t committed.`,
            facts: ['count of servers with entry 1 = 1', 'n1.commitIndex = 0'],
          },
          {
            at: 82,
            show: ['logs', 'terms'],
            about: 'entry 1 of n1, n2, n3',
            line: later`n1 counts 3 of 5 copies of an entry from its own term. Now it’s committed.`,
            facts: ['count of servers with entry 1 = 3', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [
        { scenario: 'log-and-commit' },
        { exercise: 'majorityStores' },
        { exercise: 'mayCommit' },
        { bug: 'half-commits' },
      ],
    },
    {
      id: 'committed-and-applied',
      question: later`How is commitIndex different from lastApplied?`,
      answer: later`commitIndex is the last entry that a server knows to be committed, and lastApplied the last that its state machine has carried out. A server applies only committed entries, in order, so lastApplied follows commitIndex.`,
      section: 'paper Figure 2',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 apply n3 400; start n1 a; start n1 b
          wait 100`),
        from: 45,
        stops: [
          {
            at: 150,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`commitIndex is 2 on all servers. But n3 has a slow state machine, so its entries have no check mark yet.`,
            facts: ['servers.commitIndex = 2', 'n3.lastApplied = 0'],
          },
          {
            at: { when: 'n3.lastApplied = 1', plus: 20 },
            show: ['logs', 'terms', 'lastApplied'],
            line: later`n3 has applied a, so its lastApplied is 1. b is committed, and still waits for its check mark.`,
            facts: ['n3.commitIndex = 2', 'n3.lastApplied = 1'],
          },
        ],
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'replication' }],
    },
    {
      id: 'followers-learn-commit',
      question: later`How do followers learn that an entry is committed?`,
      answer: later`The leader puts its commitIndex into every AppendEntries, including heartbeats, as leaderCommit. There’s no separate commit message, so followers apply an entry a little later than the leader.`,
      section: 'paper §5.3',
      clip: {
        run: ONE_WRITE,
        from: 60,
        stops: [
          {
            at: 115,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`Only n1 knows that entry 1 is committed.`,
            facts: ['n1.commitIndex = 1', 'followers.commitIndex = 0'],
          },
          {
            at: { when: 'followers.commitIndex = 1', plus: 3 },
            show: ['logs', 'terms', 'messages', 'commitIndex'],
            line: later`The next heartbeat of n1 has leaderCommit 1. Now n2 and n3 commit the entry, too.`,
            facts: ['servers.commitIndex = 1'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { exercise: 'followCommit' }, { scenario: 'as-in-etcd' }],
    },
    {
      id: 'follower-commit-limit',
      question: later`Why does a follower commit only up to the last new entry?`,
      answer: later`An AppendEntries proves that the logs match only up to its last entry. Beyond that, the follower may have old entries that the leader will replace, and taking leaderCommit as it is would apply them.`,
      section: 'paper Figure 2',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          bug on commit-past-sent on n1
          @30 start n1 a
          @150 partition n1 | n2, n3; start n1 b; timeout n2
          @195 start n2 c
          @250 heal`),
        from: 190,
        stops: [
          {
            at: 248,
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`n2 has committed c at index 2. n1 still has its old b there.`,
            facts: ['committed c on 1', 'n1.lastIndex = 2', 'n1.commitIndex = 1'],
          },
          {
            at: { when: 'n1.commitIndex = 2', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'entry 2 of n1',
            line: later`A heartbeat matched only entry 1, but n1 took leaderCommit 2. It has applied b in place of c.`,
            facts: ['committed b on 1', 'committed c on 1', 'violation'],
          },
        ],
      },
      related: [{ bug: 'commit-past-sent' }, { exercise: 'followCommit' }],
    },
    {
      id: 'commit-index-decreases',
      question: later`Can commitIndex ever decrease?`,
      answer: later`A running server never lowers its commitIndex, even if a new leader sends a lower leaderCommit. After a restart, it can begin again at 0 or at the snapshot, but the entries stay committed.`,
      section: 'paper Figure 2',
      clip: {
        run: RESTART,
        from: 100,
        stops: [
          {
            at: 148,
            show: ['logs', 'terms', 'commitIndex'],
            about: 'log of n3',
            line: later`While n3 runs, its commitIndex only grows. It’s 1 now.`,
            facts: ['n3.commitIndex = 1'],
          },
          {
            at: 190,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`After a restart, the commitIndex of n3 is 0 again. But it still has the committed entry.`,
            facts: ['n3.commitIndex = 0', 'n3.lastIndex = 1', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [{ exercise: 'followCommit' }, { scenario: 'on-disk' }],
    },
    {
      id: 'answer-before-commit',
      question: later`When may the leader tell the client that a write succeeded?`,
      answer: later`The leader answers after it has committed and applied the entry. Before a majority has it, a new leader can be elected without it, and the write would be lost.`,
      section: 'paper §5.3',
      clip: {
        run: ONE_WRITE,
        from: 50,
        stops: [
          {
            at: 66,
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`Only n1 has the entry, so c1 has to wait.`,
            facts: ['count of servers with entry 1 = 1', 'open = 1'],
          },
          {
            at: 92,
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`A majority has the entry, and n1 has applied it. Only now does c1 get its ok.`,
            facts: ['value x=1 on n1', 'answer c1 = ok'],
          },
        ],
        isHealthy: true,
      },
      related: [{ bug: 'commits-alone' }, { scenario: 'log-and-commit' }, { scenario: 'two-sides' }],
    },
    {
      id: 'leader-completeness',
      question: later`Why is a new leader sure to have every committed entry?`,
      answer: later`A committed entry is on a majority, and a winner needs a majority’s votes. So one of its voters has the entry, and would refuse a candidate whose log is older than its own.`,
      section: 'paper §5.4',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a
          @150 cut n1 > n3; start n1 b
          @270 crash n1; heal
          @280 timeout n3`),
        from: 148,
        stops: [
          {
            at: 268,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`b is committed on a majority. n3 has missed it.`,
            facts: ['committed b on 2', 'n3.lastIndex = 1'],
          },
          {
            at: 294,
            show: ['logs', 'terms', 'messages'],
            line: later`n3 lacks the committed b, so it can’t win: it needs the vote of n2, which has b and refuses.`,
            facts: ['n1.role = down', 'n3.role = candidate', 'n3.lastIndex = 1', 'n2.votedFor = none'],
          },
        ],
      },
      related: [
        { scenario: 'majorities-overlap' },
        { scenario: 'puzzle-no-log-check' },
        { scenario: 'lose-a-change' },
        { bug: 'no-log-check' },
      ],
    },
    {
      id: 'figure-8',
      question: later`Why can’t a leader commit an entry from an earlier term by counting copies?`,
      answer: later`An entry from an earlier term can be on a majority and still be replaced, because a server whose last entry has a higher term can win. So a leader commits it only together with an entry of its own term.`,
      section: 'paper §5.4.2',
      clip: {
        run: scriptedRun(`nodes 5
          timeout n2
          @30 start n2 a
          @150 timeout n1
          @195 cut n1 <> n3, n4, n5; start n1 b
          @220 crash n1; timeout n5
          @245 cut n5 <> all; start n5 c
          @260 crash n5; heal; cut n1 <> n4; restart n1; timeout n1
          @290 timeout n1
          @380 crash n1; heal; restart n5; timeout n5
          @410 timeout n5`),
        from: 310,
        stops: [
          {
            at: { when: 'n1.matchIndex for n3 = 2', plus: 2 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2, n3',
            line: later`3 of 5 have b, from term 2. But n1 leads term 4, and doesn’t commit it.`,
            facts: ['n1.currentTerm = 4', 'n1.matchIndex for n2 = 2', 'n1.commitIndex < 2'],
          },
          {
            at: { when: 'leader n5', plus: 2 },
            show: ['logs', 'terms', 'messages'],
            about: 'entry 2 of n5',
            line: later`The leader crashes. n5 gets even the vote of n3, because c is from a later term than b.`,
            facts: ['n1.role = down', 'leader n5', 'n3.votedFor = n5'],
          },
          {
            at: { when: 'n4.lastIndex = 2', plus: 3 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n2, n3',
            line: later`b was on a majority, and still n5 has replaced it with c on n2 and n3.`,
            facts: ['leader n5', 'up.lastIndex = 2', 'no violation'],
          },
        ],
      },
      related: [
        { scenario: 'old-entries' },
        { scenario: 'puzzle-commit-old-term' },
        { scenario: 'figure-8' },
        { scenario: 'figure-8-broken' },
        { bug: 'commit-old-term' },
        { exercise: 'mayCommit' },
      ],
    },
    {
      id: 'no-op',
      question: later`Why does a new leader append a no-op entry?`,
      answer: later`A leader can commit earlier entries only together with one of its own term. A no-op gives it one at once, so it learns what is committed, and can answer reads, without waiting for a client’s write.`,
      section: 'paper §8',
      clip: {
        run: CRASH_AFTER_COMMIT,
        from: 78,
        stops: [
          {
            at: 124,
            show: ['logs', 'terms'],
            about: 'entry 2 of n2',
            line: later`The new leader n2 can’t commit entry 1 from term 1 by itself. It appends a no-op.`,
            facts: ['leader n2', 'n2.lastIndex = 2', 'n2.commitIndex = 0'],
          },
          {
            at: { when: 'n2.commitIndex = 2', plus: 2 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n2, n3',
            line: later`A majority has the no-op of term 2. So n2 commits it, and entry 1 with it.`,
            facts: ['n2.commitIndex = 2', 'committed a on 1'],
          },
        ],
      },
      related: [{ scenario: 'no-op' }, { scenario: 'old-entries' }, { scenario: 'new-leader-reads' }],
    },
    {
      id: 'applied-on-a-majority',
      question: later`Must followers apply an entry before the client gets its answer?`,
      answer: later`Only the leader applies the entry before it answers; a majority just has to store it. That’s enough, because every later leader has the entry in its log, and applies it before anything newer.`,
      section: 'paper §5.3',
      clip: {
        run: ONE_WRITE,
        from: 50,
        stops: [
          {
            at: 92,
            show: ['servers', 'clients', 'logs', 'terms'],
            line: later`c1 has its ok, and only n1 has applied x = 1. The followers have just stored it.`,
            facts: ['answer c1 = ok', 'applied 1 on exactly 1', 'followers.lastIndex = 1'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }],
    },
  ],
};
