// Questions about what happens when leaders and followers crash.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { CRASH_AFTER_COMMIT, FAILOVER, MISSED_ENTRIES, scriptedRun, THREE_CRASHES } from './smallRuns.ts';

export const CRASHES: Topic = {
  title: later`When servers crash`,
  questions: [
    {
      id: 'leader-crashes',
      question: later`What happens when the leader crashes?`,
      answer: later`The heartbeats stop, so a follower times out and starts an election. If a majority is still running, it elects a new leader, which has every committed entry. Until then, clients have to wait and try again.`,
      section: 'paper §5.2',
      clip: {
        run: FAILOVER,
        from: 140,
        stops: [
          {
            at: 240,
            show: ['servers', 'terms', 'timers', 'messages'],
            line: later`n1 has crashed. Without its heartbeats, the followers’ timers run down.`,
            facts: ['n1.role = down', 'no leader', 'elections = 1'],
          },
          {
            at: { when: 'leader', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            about: 'leader',
            line: later`A follower has timed out and replaced n1. It leads term 2, and still has x = 1.`,
            facts: ['leader.currentTerm = 2', 'value x=1 on leader'],
          },
        ],
      },
      related: [
        { scenario: 'leader-crash' },
        { scenario: 'crash-the-leader' },
        { scenario: 'after-a-crash' },
        { scenario: 'failover-time' },
      ],
    },
    {
      id: 'failover-time',
      question: later`How long is the cluster without a leader after a crash?`,
      answer: later`A failover takes about one election timeout (1 to 2 s in etcd), and another for each split vote. Most of that is the wait until a follower notices the silence, and no write is committed meanwhile.`,
      section: 'paper §5.6',
      chart: 'measure-etcd-failover',
      related: [{ scenario: 'failover-time' }, { scenario: 'split-vote' }, { scenario: 'leader-crash' }],
    },
    {
      id: 'uncommitted-entries',
      question: later`What happens to uncommitted entries when the leader crashes?`,
      answer: later`If the next leader has such an entry, it keeps it, and commits it along with the first entry that it commits in its own term. If not, the entry can be overwritten. No client was told that it was saved.`,
      section: 'paper §5.4.2',
      clip: {
        run: scriptedRun(`nodes 5
          timeout n1
          @45 cut n1 > n3, n4, n5; start n1 b
          @70 cut n1 > n2; start n1 c
          @90 crash n1; heal
          @110 timeout n2
          @135 start n2 d`),
        from: 45,
        stops: [
          {
            at: 105,
            show: ['logs', 'terms'],
            about: 'log of n1, n2',
            line: later`n1 has crashed with two uncommitted entries. n2 has b, but nobody else has c.`,
            facts: ['n1.role = down', 'n1.lastIndex = 2', 'n2.lastIndex = 1', 'commits = 0'],
          },
          {
            at: { when: 'committed d on 4', plus: 3 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1',
            line: later`The next leader n2 had b, so b is committed. c was only on n1, and d has taken its place.`,
            facts: ['leader n2', 'committed b on 4', 'committed d on 4', 'servers.lastIndex = 2'],
          },
        ],
      },
      related: [{ scenario: 'old-entries' }, { scenario: 'no-op' }, { scenario: 'two-sides' }],
    },
    {
      id: 'crash-after-commit',
      question: later`What if the leader crashes after a commit, before the followers know of it?`,
      answer: later`The entry is safe: a majority has it, and refuses to vote for an older log. So the new leader has it, and finds out that it’s committed when it commits an entry of its own term.`,
      section: 'paper §5.4',
      clip: {
        run: CRASH_AFTER_COMMIT,
        from: 50,
        stops: [
          {
            at: 75,
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`n1 has committed entry 1. The followers have only stored it.`,
            facts: ['n1.commitIndex = 1', 'followers.commitIndex = 0'],
          },
          {
            at: { when: 'n2.commitIndex = 2', plus: 2 },
            show: ['logs', 'terms'],
            about: 'entry 1 of n2',
            line: later`n1 has crashed, but entry 1 is safe. The new leader n2 commits it with its own no-op.`,
            facts: ['n1.role = down', 'leader n2', 'committed a on 1'],
          },
        ],
      },
      related: [{ scenario: 'no-op' }, { scenario: 'majorities-overlap' }],
    },
    {
      id: 'old-leader-restarts',
      question: later`Does a crashed leader lead again when it restarts?`,
      answer: later`Every server restarts as a follower, with the term, vote and log from its disk. The old leader follows the new one and catches up. It leads again only if it wins a later election.`,
      section: 'paper §5.2',
      clip: {
        run: FAILOVER,
        from: 140,
        stops: [
          {
            at: { when: 'leader n2, n3', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n1 has crashed, and another server leads term 2.`,
            facts: ['n1.role = down', 'leader.currentTerm = 2'],
          },
          {
            at: { when: 'value x=1 on n1', plus: 2 },
            show: ['servers', 'terms'],
            line: later`The old leader n1 has restarted as a follower. The leader of term 2 stays.`,
            facts: ['n1.role = follower', 'leader.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'leader-crash' }, { scenario: 'crash-the-leader' }],
    },
    {
      id: 'follower-crashes',
      question: later`What happens when a follower crashes?`,
      answer: later`The others go on as long as they are a majority, and the leader keeps trying to reach it. After its restart, the leader sends it the entries that it missed, or a snapshot if those were compacted.`,
      section: 'paper §5.5',
      clip: {
        run: MISSED_ENTRIES,
        from: 145,
        stops: [
          {
            at: 290,
            show: ['logs', 'terms'],
            line: later`n3 is down. The other two have committed b and c without it.`,
            facts: ['n3.role = down', 'committed c on 2'],
          },
          {
            at: { when: 'n3.lastIndex = 3', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            line: later`n3 has restarted, and n1 has sent it the entries that it missed: b and c.`,
            facts: ['committed c on 3', 'leader n1'],
          },
        ],
      },
      related: [{ scenario: 'replication' }, { scenario: 'log-repair' }, { scenario: 'snapshot-catch-up' }],
    },
    {
      id: 'which-servers-are-down',
      question: later`How can I find out which servers are down?`,
      answer: later`Ask the leader when each follower last replied, because followers hear only from the leader. That’s still a guess: a silent server may have crashed, or be slow or cut off. Raft doesn’t need to know which.`,
      clip: {
        run: scriptedRun(`nodes 5
          timeout n1
          @50 crash n4; partition n5 | rest; start n1 a`),
        from: 50,
        stops: [
          {
            at: 190,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'log of servers',
            line: later`n4 has crashed, and n5 is only cut off. To the leader, both look the same: they confirm nothing.`,
            facts: ['n4.role = down', 'n5.role = follower', 'n1.matchIndex for n4 = 0', 'n1.matchIndex for n5 = 0'],
          },
        ],
      },
      related: [{ scenario: 'after-a-crash' }],
    },
    {
      id: 'majority-down',
      question: later`What happens when a majority of the servers is down?`,
      answer: later`Nothing can be committed and no leader can be elected, because the rest can’t tell a crash from a partition. The cluster goes on by itself, with every committed entry, once a majority is back with its disks.`,
      section: 'paper §2',
      clip: {
        run: THREE_CRASHES,
        from: 195,
        stops: [
          {
            at: 345,
            show: ['servers', 'clients', 'terms'],
            line: later`Three of five are down. n1 was elected before that, and now can’t commit the write of c1.`,
            facts: ['count of down = 3', 'open of c1 = 1', 'value x=1 on up'],
          },
        ],
      },
      related: [{ scenario: 'quorum-lost' }, { scenario: 'after-a-crash' }, { scenario: 'forced-recovery' }],
    },
  ],
};
