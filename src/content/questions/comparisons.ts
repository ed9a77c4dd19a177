// Questions about how Raft compares with other algorithms, and what it can't do.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { FAILOVER, PARTITION, SHORT_TIMEOUT, scriptedRun, THREE_CRASHES } from './smallRuns.ts';

export const COMPARISONS: Topic = {
  title: later`Comparisons and limits`,
  questions: [
    {
      id: 'raft-and-paxos',
      question: later`How does Raft differ from Paxos?`,
      answer: later`Raft and Multi-Paxos give the same guarantees at a similar cost, but Raft elects only a server that has all committed entries, and its logs have no holes. It was designed to be easier to understand: in its authors’ user study, 33 of 43 students scored higher on Raft (Figure 14), and 33 of 41 thought it easier to implement (Figure 15).`,
      section: 'paper §9.1, §10',
      related: [{ scenario: 'newest-log' }],
    },
    {
      id: 'raft-and-zab',
      question: later`How does Raft differ from ZooKeeper’s Zab?`,
      answer: later`Zab, Viewstamped Replication and Raft all have a leader that copies a log to a majority, and an epoch or view is like a term. Raft has fewer kinds of messages. It replicates commands, while ZooKeeper replicates the changes that its leader has computed.`,
      section: 'dissertation §11',
      related: [{ scenario: 'choose-a-leader' }],
    },
    {
      id: 'raft-and-two-phase-commit',
      question: later`How does Raft differ from two-phase commit?`,
      answer: later`Two-phase commit makes different participants all commit or all abort, so it needs a yes from each, and can block if its coordinator fails. Raft keeps copies of the same data, and needs only a majority.`,
      clip: {
        run: THREE_CRASHES,
        from: 45,
        stops: [
          {
            at: 190,
            show: ['servers', 'clients', 'terms'],
            line: later`n4 and n5 never said yes, but the client’s x = 1 is committed. Two-phase commit would need all five.`,
            facts: ['count of down = 2', 'answer c1 = ok', 'value x=1 on up'],
          },
        ],
      },
      related: [{ scenario: 'quorum-lost' }, { scenario: 'log-and-commit' }],
    },
    {
      id: 'raft-and-primary-backup',
      question: later`How does Raft differ from primary-backup replication?`,
      answer: later`Primary-backup needs somebody else to choose the next primary, and loses writes in a failover if it copies them asynchronously. Raft elects its own leader, and answers only when a majority has the write, so every later leader has it.`,
      clip: {
        run: FAILOVER,
        from: 30,
        stops: [
          {
            at: 62,
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`n1 confirms x = 1 only now, when a majority has it.`,
            facts: ['n1.commitIndex = 1', 'servers.lastIndex = 1', 'answers = 0'],
          },
          {
            at: { when: 'leader n2, n3', plus: 2 },
            show: ['servers', 'terms'],
            about: 'leader',
            line: later`n1 has crashed. The others have chosen a new leader by themselves, and it has x = 1.`,
            facts: ['n1.role = down', 'value x=1 on leader'],
          },
        ],
      },
      related: [{ scenario: 'majorities-overlap' }, { scenario: 'crash-the-leader' }],
    },
    {
      id: 'flexible-quorums',
      question: later`Can Raft use other quorums than a majority, as in NWR?`,
      answer: later`Raft uses a majority for both elections and commits. A variant can commit with fewer servers if elections need more, so that every election quorum overlaps every commit quorum and every other election quorum. Then fewer failures can prevent an election.`,
      related: [{ exercise: 'electionQuorum' }, { scenario: 'majorities-overlap' }],
    },
    {
      id: 'cap-theorem',
      question: later`Is Raft CP or AP in the CAP theorem?`,
      answer: later`Raft is CP: it keeps the data consistent during a partition, and gives up availability on any side without a majority. Clients there wait, while a side with a majority goes on.`,
      clip: {
        run: PARTITION,
        from: 195,
        stops: [
          {
            at: 440,
            show: ['servers', 'clients', 'terms'],
            about: 'c1, c2',
            line: later`The majority has served c2. The minority is unavailable: c1 waits, and its write isn’t applied.`,
            facts: ['answer c2 = ok', 'open of c1 = 1', 'value x=1 on n1, n2'],
          },
        ],
      },
      related: [{ scenario: 'two-sides' }, { scenario: 'split-brain' }, { scenario: 'quorum-lost' }],
    },
    {
      id: 'byzantine-faults',
      question: later`Does Raft tolerate Byzantine faults?`,
      answer: later`Raft assumes that servers may stop, but never lie or break its rules. One that does can make the others disagree, so untrusted servers need a protocol such as PBFT, with 3f + 1 servers for f faults.`,
      section: 'paper §2',
      clip: {
        run: scriptedRun(`nodes 3
          bug on vote-twice on n3
          cut n1 <> n2
          timeout n1
          @5 timeout n2`),
        from: 0,
        stops: [
          {
            at: 17,
            show: ['servers', 'terms', 'messages'],
            about: 'n3',
            line: later`n3 breaks a rule: it votes for both n1 and n2.`,
            facts: ['n3.votedFor = n2', 'violation'],
          },
          {
            at: 27,
            show: ['servers', 'terms'],
            about: 'n1, n2',
            line: later`One cheating voter is enough: n1 and n2 both lead term 1.`,
            facts: ['count of leaders = 2', 'leaders.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'two-winners' }, { scenario: 'two-leaders' }],
    },
    {
      id: 'flp',
      question: later`Is Raft sure to make progress, despite FLP?`,
      answer: later`Raft is safe however late messages are, but it doesn’t promise progress: with bad timing, elections can fail again and again. Random timeouts make that very unlikely while messages are much faster than the timeout.`,
      section: 'dissertation §9',
      clip: {
        run: SHORT_TIMEOUT,
        from: 0,
        stops: [
          {
            at: 600,
            show: ['servers', 'terms', 'timers'],
            about: 'servers',
            line: later`The network is slower than the timeouts. The terms keep rising, and nobody leads: safe, but no progress.`,
            facts: ['no leader', 'servers.currentTerm > 5', 'no violation'],
          },
        ],
      },
      related: [{ scenario: 'timeout-too-short' }, { scenario: 'split-votes' }],
    },
    {
      id: 'weaknesses',
      question: later`What are Raft’s weaknesses?`,
      answer: later`Every write goes through one leader, and waits for a round trip and the disks of a majority. Writes stop during an election and without a majority, and servers that lie aren’t tolerated. In return, Raft is consistent and fairly simple.`,
      clip: {
        run: THREE_CRASHES,
        from: 195,
        stops: [
          {
            at: 345,
            show: ['servers', 'clients', 'terms'],
            line: later`Two servers are healthy, but without a majority, the write of c1 has to wait at n1.`,
            facts: ['count of up = 2', 'open of c1 = 1', 'n1.commitIndex < n1.lastIndex'],
          },
        ],
      },
      related: [{ scenario: 'quorum-lost' }, { scenario: 'failover-time' }],
    },
    {
      id: 'more-servers',
      question: later`Do more servers make Raft faster?`,
      answer: later`More servers survive more failures, but they make writes slower, because the leader sends every entry to each of them. To write more, systems split their data over many small Raft groups.`,
      section: 'dissertation §10.3',
      related: [{ scenario: 'after-a-crash' }],
    },
    {
      id: 'proof',
      question: later`Has Raft been proven correct?`,
      answer: later`The dissertation has a TLA+ specification of basic Raft and a proof of its safety, and the Verdi project checked a proof in Coq. Neither covers membership changes or snapshots, or promises progress.`,
      section: 'dissertation §8.1',
      related: [{ scenario: 'majorities-overlap' }, { tool: 'find-bugs' }],
    },
  ],
};
