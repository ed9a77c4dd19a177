// Questions about what Raft is and what it promises.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import {
  CONFLICT,
  FAILOVER,
  MISSED_ENTRIES,
  ONE_WRITE,
  scriptedRun,
  THREE_CRASHES,
  TWO_CANDIDATES,
} from './smallRuns.ts';

export const BASICS: Topic = {
  title: later`The basics`,
  questions: [
    {
      id: 'what-is-raft',
      question: later`What is Raft, and how does it work?`,
      answer: later`Raft is an algorithm that keeps the same data on several servers, even if some of them fail. They elect a leader, which puts all requests into a log and copies it to the others.`,
      section: 'paper §5',
      clip: {
        run: ONE_WRITE,
        from: 0,
        stops: [
          {
            at: 22,
            show: ['servers', 'terms'],
            line: later`The servers elect n1 as their leader.`,
            facts: ['leader n1'],
          },
          {
            at: 66,
            show: ['servers', 'clients', 'logs', 'terms', 'messages'],
            line: later`n1 puts a client’s x = 1 into its log, and sends it to the others.`,
            facts: ['n1.lastIndex = 1', 'n2.lastIndex = 0'],
          },
          {
            at: 'value x=1 on servers',
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`All three have copied the same log, so all have the same data: x = 1.`,
            facts: ['value x=1 on servers'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'first-election' }, { scenario: 'crash-the-leader' }, { tool: 'lessons' }],
    },
    {
      id: 'what-is-consensus',
      question: later`What is consensus, and why do I need it?`,
      answer: later`Consensus means that several servers agree on the same decisions in the same order, even if some fail. A single server needs no agreement, but while it’s down, nobody can use its data.`,
      section: 'paper §2',
      clip: {
        run: FAILOVER,
        from: 30,
        stops: [
          {
            at: 145,
            show: ['servers', 'terms'],
            line: later`Three servers have agreed on x = 1.`,
            facts: ['value x=1 on servers'],
          },
          {
            at: { when: 'leader n2, n3', plus: 2 },
            show: ['servers', 'terms'],
            about: 'up',
            line: later`n1 has crashed. The other two still agree on x = 1, and go on without it.`,
            facts: ['n1.role = down', 'leader', 'value x=1 on up'],
          },
        ],
      },
      related: [{ scenario: 'crash-the-leader' }, { scenario: 'one-server' }, { scenario: 'replication' }],
    },
    {
      id: 'replicated-state-machine',
      question: later`What is a replicated state machine?`,
      answer: later`The state machine is the application, such as a key/value store. Every server runs a copy and applies the same commands in the same order, so all copies reach the same state if the commands are deterministic.`,
      section: 'paper §2',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 call c1 put x 1 via n1; call c1 put x 2 via n1`),
        from: 50,
        stops: [
          {
            at: 'n1.lastIndex = 1',
            show: ['servers', 'clients', 'logs'],
            line: later`The client c1 has sent the command x = 1. The leader n1 has put it into its log.`,
            facts: ['leader n1', 'n1.lastIndex = 1', 'open of c1 >= 1'],
          },
          {
            at: { when: 'value x=2 on servers', plus: 45 },
            show: ['logs', 'servers', 'clients'],
            line: later`Each server has applied x = 1 and then x = 2. So all three have the same data.`,
            facts: ['applied 2 on 3', 'value x=2 on servers'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'replication' }, { scenario: 'log-and-commit' }],
    },
    {
      id: 'why-a-log',
      question: later`Why does Raft replicate a log, and not the state?`,
      answer: later`A log puts the changes in one order, and holds each until it’s committed, so one that fails never touches the data. And a server that is behind needs only the entries that it missed, which are usually much smaller than the state.`,
      clip: {
        run: MISSED_ENTRIES,
        from: 145,
        stops: [
          {
            at: 290,
            show: ['logs', 'terms'],
            line: later`n3 is down, and its log ends at entry 1.`,
            facts: ['n3.role = down', 'n3.lastIndex = 1'],
          },
          {
            at: { when: 'n3.lastIndex = 3', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            line: later`n3 is back. n1 has sent it only what it missed, in order: b and c.`,
            facts: ['n3.lastIndex = 3', 'leader n1'],
          },
        ],
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'snapshots' }],
    },
    {
      id: 'roles',
      question: later`What are leaders, followers and candidates?`,
      answer: later`The leader takes the clients’ requests and sends entries to the followers, which only respond. A follower that hears from no leader becomes a candidate, and a candidate with a majority’s votes becomes the leader.`,
      section: 'paper §5.1',
      clip: {
        run: TWO_CANDIDATES,
        from: 0,
        stops: [
          {
            at: 8,
            show: ['roles'],
            line: later`n1 and n2 have heard from no leader, so they are candidates and ask for votes.`,
            facts: ['n1.role = candidate', 'n2.role = candidate'],
          },
          {
            at: 22,
            show: ['roles'],
            line: later`The square n1 has won and leads. The diamond n2 is still a candidate. The circle n3 is a follower.`,
            facts: ['leader n1', 'n2.role = candidate', 'n3.role = follower'],
          },
          {
            at: 'n2.role = follower',
            show: ['roles'],
            line: later`n2 has heard from the leader n1, so it is a follower again.`,
            facts: ['leader n1', 'n2.role = follower'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'choose-a-leader' }, { scenario: 'first-election' }],
    },
    {
      id: 'why-a-leader',
      question: later`Why does Raft have a single leader?`,
      answer: later`One leader can choose the order of requests without asking anybody, and entries flow only from it to the others, which keeps Raft simple. It limits how fast a cluster can write, but it’s replaced if it fails.`,
      section: 'paper §5',
      clip: {
        run: scriptedRun(`nodes 3  clerks 2
          timeout n1
          @50 call c1 put x 1 via n1
          @55 call c2 put x 2 via n1`),
        from: 50,
        stops: [
          {
            at: 58,
            show: ['servers', 'clients', 'terms', 'messages'],
            line: later`c1 and c2 send their writes to n1 at almost the same time.`,
            facts: ['open = 2', 'n1.lastIndex = 0'],
          },
          {
            at: { when: 'value x=2 on servers', plus: 45 },
            show: ['logs', 'terms'],
            line: later`n1 alone chose the order, with x = 2 after x = 1. The followers have only copied it.`,
            facts: ['applied 2 on 3', 'value x=2 on servers'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'choose-a-leader' }],
    },
    {
      id: 'what-is-a-majority',
      question: later`What is a quorum, and how is it counted?`,
      answer: later`A quorum is a majority: more than half of all voting members, including the leader and those that are down. That’s 2 of 3, 3 of 4, or 3 of 5.`,
      section: 'paper §5.2',
      clip: {
        run: THREE_CRASHES,
        from: 45,
        stops: [
          {
            at: 82,
            show: ['logs', 'terms'],
            about: 'entry 1 of n1, n2, n3',
            line: later`n1 counts itself and two followers: 3 of 5, a majority.`,
            facts: ['n1.commitIndex = 1', 'count of servers with entry 1 = 3'],
          },
          {
            at: 290,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`Both running servers have x = 2. But the crashed ones count too: 2 of 5 can’t commit it.`,
            facts: ['count of down = 3', 'n2.lastIndex = 2', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [
        { scenario: 'quorum-lost' },
        { exercise: 'majorityStores' },
        { bug: 'half-quorum' },
        { bug: 'half-commits' },
      ],
    },
    {
      id: 'why-majorities',
      question: later`Why is a majority enough?`,
      answer: later`Any two majorities have a server in common. So two candidates can’t both win a term. And each committed entry is on one of a winner’s voters, which would refuse a candidate with an older log.`,
      section: 'paper §5.4.3',
      clip: {
        run: scriptedRun(`nodes 5
          timeout n1
          @45 cut n1 <> n4, n5
          @50 call c1 put x 1 via n1
          @200 crash n1, n2
          @215 heal; timeout n4`),
        from: 50,
        stops: [
          {
            at: 195,
            show: ['logs', 'terms'],
            about: 'entry 1 of n1, n2, n3',
            line: later`x = 1 is committed on one majority: n1, n2 and n3.`,
            facts: ['committed x=1 on 3', 'n4.lastIndex = 0'],
          },
          {
            at: 240,
            show: ['servers', 'terms', 'messages'],
            about: 'n1, n2, n3 as "stored it" | n3, n4, n5 as "asked to vote"',
            line: later`n4 needs another majority. n3 is in both, has x = 1, and refuses n4, which lacks it.`,
            facts: ['n4.role = candidate', 'n3.votedFor = none', 'value x=1 on n3', 'n4.lastIndex = 0'],
          },
        ],
      },
      related: [{ scenario: 'majorities-overlap' }, { bug: 'half-quorum' }, { bug: 'half-commits' }],
    },
    {
      id: 'how-many-failures',
      question: later`How many servers can fail?`,
      answer: later`A cluster needs a majority that is running and connected. So three servers survive one failure, five survive two, and 2f + 1 survive f.`,
      section: 'paper §2',
      clip: {
        run: THREE_CRASHES,
        from: 45,
        stops: [
          {
            at: 190,
            show: ['servers', 'clients', 'terms'],
            about: 'up',
            line: later`With two of five down, the client’s x = 1 is still committed.`,
            facts: ['count of down = 2', 'value x=1 on up'],
          },
          {
            at: 345,
            show: ['servers', 'clients', 'terms'],
            about: 'up',
            line: later`Two crashes were fine, but the third is too many: the client’s x = 2 waits.`,
            facts: ['count of down = 3', 'open = 1', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'quorum-lost' }, { scenario: 'after-a-crash' }, { scenario: 'odd-number' }],
    },
    {
      id: 'odd-number',
      question: later`Why should a cluster have an odd number of servers?`,
      answer: later`An even number is safe, but the extra server doesn’t help: four need a majority of three, so they survive only one failure, as three do. And if four split into equal halves, neither half can commit.`,
      clip: {
        run: scriptedRun(`nodes 4
          timeout n1
          @50 crash n4; call c1 put x 1 via n1
          @200 crash n3; call c1 put x 2 via n1`),
        from: 45,
        stops: [
          {
            at: 190,
            show: ['servers', 'clients', 'terms'],
            about: 'up',
            line: later`Four servers survive one crash: the client’s x = 1 is committed.`,
            facts: ['count of down = 1', 'value x=1 on up'],
          },
          {
            at: 345,
            show: ['servers', 'clients', 'terms'],
            about: 'up',
            line: later`A second crash stops four servers, as it would stop three: 2 of 4 is no majority.`,
            facts: ['count of down = 2', 'open = 1', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'odd-number' }, { scenario: 'after-a-crash' }, { scenario: 'split-vote' }],
    },
    {
      id: 'two-servers',
      question: later`Can Raft run on one or two servers?`,
      answer: later`Raft runs on one or two servers, but then it survives no failure. A single server is its own majority, and a majority of two is both, so it takes three to go on without one.`,
      clip: {
        run: scriptedRun(`nodes 2
          timeout n1
          @50 crash n1
          @80 timeout n2`),
        from: 45,
        stops: [
          {
            at: 150,
            show: ['servers', 'terms', 'messages'],
            line: later`n1 has crashed. n2 stays a candidate: it has its own vote, but needs both.`,
            facts: ['n1.role = down', 'n2.role = candidate'],
          },
        ],
      },
      related: [{ scenario: 'two-servers' }, { scenario: 'odd-number' }, { scenario: 'one-server' }],
    },
    {
      id: 'safety-properties',
      question: later`Which safety properties does Raft guarantee?`,
      answer: later`Raft guarantees Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety. The last is the goal: no two servers ever apply different entries at the same index.`,
      section: 'paper Figure 3',
      clip: {
        run: CONFLICT,
        from: 145,
        stops: [
          {
            at: 325,
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`The logs differ at index 2, but only d is applied there. n1 has merely stored b.`,
            facts: ['n1.lastIndex = 3', 'n1.lastApplied = 1', 'committed d on 2'],
          },
          {
            at: 440,
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`State Machine Safety: after a partition and three leaders, all have applied the same entry at each index.`,
            facts: ['applied 3 on 3', 'committed d on 3', 'no violation'],
          },
        ],
      },
      related: [{ scenario: 'storm' }, { scenario: 'majorities-overlap' }, { tool: 'find-bugs' }],
    },
    {
      id: 'which-messages',
      question: later`Which messages do Raft servers send?`,
      answer: later`Basic Raft has two requests, each with a reply: candidates send RequestVote, and leaders send AppendEntries, which is also the heartbeat. Snapshots add a third, InstallSnapshot.`,
      section: 'paper §5.1',
      clip: {
        run: ONE_WRITE,
        from: 0,
        stops: [
          {
            at: 5,
            show: ['servers', 'terms', 'messages'],
            about: 'messages of n1',
            line: later`The candidate n1 sends RequestVote.`,
            facts: ['n1.role = candidate', 'requests of n1 = 2'],
          },
          {
            at: 65,
            show: ['logs', 'terms', 'messages'],
            line: later`RequestVote has made n1 the leader. Now it sends AppendEntries, here with x = 1.`,
            facts: ['leader n1', 'n1.lastIndex = 1', 'n2.lastIndex = 0'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'choose-a-leader' }, { scenario: 'first-election' }, { scenario: 'replication' }],
    },
    {
      id: 'three-parts',
      question: later`Which parts does Raft divide consensus into?`,
      answer: later`Leader election chooses one server, log replication copies its entries to the others, and the safety rules keep every committed entry when the leader changes. Raft separates the three so that each is easier to understand.`,
      section: 'paper §5',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 start n1 a
          @170 crash n1; timeout n2`),
        from: 0,
        stops: [
          {
            at: 22,
            show: ['servers', 'terms'],
            line: later`Leader election: the servers choose n1.`,
            facts: ['leader n1'],
          },
          {
            at: 72,
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`Log replication: n1 copies entry 1 to the others, and commits it.`,
            facts: ['servers.lastIndex = 1', 'n1.commitIndex = 1'],
          },
          {
            at: 250,
            show: ['logs', 'terms'],
            about: 'entry 1 of n2',
            line: later`Safety: n1 was elected, replicated entry 1 and crashed. The next leader, n2, still has it.`,
            facts: ['n1.role = down', 'leader n2', 'committed a on 2'],
          },
        ],
      },
      related: [
        { scenario: 'first-election' },
        { scenario: 'choose-a-leader' },
        { scenario: 'log-and-commit' },
        { scenario: 'majorities-overlap' },
      ],
    },
    {
      id: 'server-variables',
      question: later`What do the variables in Figure 2 mean?`,
      answer: later`currentTerm is a server’s latest term, and votedFor its vote in it. commitIndex is the last entry that it knows is committed, lastApplied the last applied. nextIndex is what a leader sends a follower next, matchIndex what that has confirmed.`,
      section: 'paper Figure 2',
      clip: {
        run: ONE_WRITE,
        from: 50,
        stops: [
          {
            at: 64,
            show: ['logs', 'terms', 'votedFor'],
            about: 'log of servers',
            line: later`All have currentTerm 1, and have voted for n1 in it.`,
            facts: ['servers.currentTerm = 1', 'servers.votedFor = n1'],
          },
          {
            at: 82,
            show: ['logs', 'terms', 'matchIndex'],
            line: later`The followers have confirmed entry 1, so their matchIndex is 1.`,
            facts: ['n1.matchIndex for followers = 1'],
          },
          {
            at: 115,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`“term 1” is currentTerm. Filled entries end at commitIndex, and check marks at lastApplied.`,
            facts: ['n1.commitIndex = 1', 'n1.lastApplied = 1', 'followers.commitIndex = 0'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'log-and-commit' }, { scenario: 'terms' }],
    },
    {
      id: 'required-parts',
      question: later`Which parts of Raft can an implementation leave out?`,
      answer: later`Figure 2 is enough for a safe log on fixed servers. You need membership changes to replace servers, and snapshots to limit the log. Without PreVote and CheckQuorum, Raft is safe, but one bad link can stop it.`,
      section: 'paper §5',
      related: [{ tool: 'exercises' }],
    },
    {
      id: 'who-uses-raft',
      question: later`Which systems use Raft, and for what?`,
      answer: later`etcd, which stores the state of Kubernetes, and Consul use Raft for configuration, locks and service discovery. Databases such as TiKV and CockroachDB replicate their data with it, and Kafka’s KRaft its metadata.`,
      related: [{ scenario: 'as-in-etcd' }],
    },
    {
      id: 'raft-name',
      question: later`Where does the name Raft come from?`,
      answer: later`Diego Ongaro and John Ousterhout of Stanford published Raft in 2014. The name isn’t an acronym, but it hints at “reliable, replicated, redundant and fault-tolerant”, and a raft is made of logs.`,
    },
  ],
};
