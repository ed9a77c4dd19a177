// Questions about running a real cluster.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

export const OPERATIONS: Topic = {
  title: later`Running a cluster`,
  questions: [
    {
      id: 'no-cluster-leader',
      question: later`Why does my cluster have no leader?`,
      answer: later`A leader needs votes from a majority of the configured members, so usually too many are down, can’t reach each other, or have a wrong member list. Drop their logs on the page to see the reason (for etcd and hashicorp/raft).`,
      clip: {
        run: runLedByN1(
          'nodes 5  latency 10',
          `@100 crash n1; partition n1, n2, n3 | n4, n5
          wait 600`,
        ),
        from: 90,
        stops: [
          {
            at: 700,
            show: ['servers', 'terms', 'messages'],
            about: 'up',
            line: later`Four of five servers are running, but each reaches only one other. So every election fails.`,
            facts: ['no leader', 'count of up = 4', 'elections > 2'],
          },
        ],
      },
      related: [{ tool: 'cluster-logs' }, { scenario: 'quorum-lost' }, { scenario: 'two-sites' }],
    },
    {
      id: 'frequent-elections',
      question: later`My cluster keeps electing new leaders. How do I find the cause?`,
      answer: later`Followers start an election when heartbeats come late, often because of a slow disk, a busy CPU or lost packets. Drop the logs of all members on the page: it lists each election with its likely cause (for etcd and hashicorp/raft).`,
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10',
          `@100 pause n1
          await leader n2, n3
          +100 resume n1
          +100 pause leader
          await leader.currentTerm > 2`,
        ),
        from: 90,
        stops: [
          {
            at: { when: 'leader n2, n3', plus: 70 },
            show: ['servers', 'terms'],
            line: later`n1 stalls, as with a busy CPU. The others hear nothing, and elect a new leader.`,
            facts: ['leader.currentTerm = 2', 'count of down = 0'],
          },
          {
            at: { when: 'leader.currentTerm > 2', plus: 70 },
            show: ['servers', 'terms'],
            about: 'leaders',
            line: later`The second leader has stalled too, and is replaced. It’s term 3, although nobody has crashed.`,
            facts: ['leader.currentTerm = 3', 'count of down = 0'],
          },
        ],
      },
      related: [{ tool: 'cluster-logs' }, { scenario: 'lossy-network' }, { scenario: 'slow-disk' }],
    },
    {
      id: 'failed-to-contact-quorum',
      question: later`Consul says that it failed to contact a quorum and steps down. Why?`,
      answer: later`The leader heard from no majority in time, so it stepped down to let its clients look for another. The cause is usually the network, load or slow disks, and the members’ logs help to tell which.`,
      section: 'dissertation §6.2',
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10  check-quorum on',
          `@100 partition n1 | n2, n3
          await n1.role = follower`,
        ),
        from: 90,
        stops: [
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n1 was the leader. It’s cut off and has heard from no majority, so it has stepped down.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 1', 'count of up = 3'],
          },
        ],
      },
      related: [{ tool: 'cluster-logs' }, { scenario: 'leader-without-majority' }],
    },
    {
      id: 'etcd-request-timed-out',
      question: later`What does “etcdserver: request timed out” mean?`,
      answer: later`The request wasn’t committed and applied in time, for example because the leader changed, a majority is unreachable, or disks are slow. A write that timed out may still take effect later.`,
      clip: {
        run: runLedByN1(`${THREE_NODE_SETUP}  noop off  retry 5000`, `@100 crash n2, n3; call c1 put x 1`),
        from: 90,
        stops: [
          {
            at: 290,
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 1 of n1',
            line: later`Without a majority, c1 waits in vain. But x = 1 is in the log of n1, and may be committed later.`,
            facts: ['open = 1', 'n1.lastIndex = 1', 'n1.commitIndex = 0', 'count of up = 1'],
          },
        ],
      },
      related: [{ tool: 'cluster-logs' }, { scenario: 'exactly-once' }, { scenario: 'quorum-lost' }],
    },
    {
      id: 'etcd-slow-warnings',
      question: later`What do etcd’s warnings about late heartbeats and slow requests mean?`,
      answer: later`A member was held up, most often by its disk, otherwise by its CPU or the network. Watch the fsync time, the round-trip time and the number of leader changes: a leader that is silent for an election timeout gets replaced.`,
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10  retry 1000',
          `@100 apply n1 200; call c1 put x 1 via n1
          @400 pause n1
          await leader n2, n3`,
        ),
        from: 90,
        stops: [
          {
            at: 290,
            show: ['logs', 'servers', 'clients', 'terms', 'timers', 'messages'],
            about: 'entry 2 of n1',
            line: later`A slow request: entry 2 is committed, but n1 is still applying it. c1 waits, and n1 stays leader.`,
            facts: ['leader n1', 'n1.commitIndex = 2', 'n1.lastApplied = 1', 'open = 1'],
          },
          {
            at: { when: 'leader n2, n3', plus: 70 },
            show: ['servers', 'clients', 'terms', 'timers'],
            line: later`n1 was held up for longer than an election timeout. So the others have replaced it.`,
            facts: ['leader n2, n3', 'n1.role = leader', 'count of down = 0'],
          },
        ],
      },
      related: [{ tool: 'cluster-logs' }, { scenario: 'slow-disk' }],
    },
    {
      id: 'etcd-quota',
      question: later`What does etcd’s “database space exceeded” mean?`,
      answer: later`One member’s database has reached its quota, so the whole cluster accepts only reads and deletes. Raft’s snapshots don’t shrink that database. Raise the quota, or compact old revisions and defragment, and then disarm the alarm.`,
      related: [{ tool: 'cluster-logs' }],
    },
    {
      id: 'forced-recovery',
      question: later`How do I recover a cluster whose majority is gone for good?`,
      answer: later`Raft can’t do it, because changing the members needs a majority too. An operator can force a survivor to be the only member, and then add new servers, but committed writes that it had missed are lost.`,
      clip: {
        run: { scenario: 'recovery-loses-write' },
        from: { caption: 'n1 and n2 have crashed' },
        stops: [
          {
            at: { caption: 'n1 and n2 have crashed', plus: 390 },
            show: ['servers', 'terms'],
            line: later`n1 and n2 are gone for good. n3 alone is no majority.`,
            facts: ['no leader', 'count of up = 1'],
          },
          {
            at: { when: 'leader n3', plus: 70 },
            show: ['logs', 'terms'],
            about: 'log of n3',
            line: later`An operator has made n3 the only member. It leads, but without x = 2, which it had missed.`,
            facts: ['leader n3', 'voters = n3', 'value x=1 on n3', 'violation I30'],
          },
        ],
      },
      related: [{ scenario: 'recovery-loses-write' }, { scenario: 'forced-recovery' }],
    },
    {
      id: 'forced-recovery-loses-data',
      question: later`Can a forced recovery lose data?`,
      answer: later`A committed write needs to be on a majority only, so the survivor may have missed it, and then it’s gone. Recover from the server with the most up-to-date log, and never restart the others with their old data.`,
      clip: {
        run: { scenario: 'recovery-loses-write' },
        from: { caption: 'n3 is cut off' },
        stops: [
          {
            at: { when: 'value x=2 on n1, n2', plus: 70 },
            show: ['logs', 'terms'],
            about: 'entry 3 of n1, n2',
            line: later`n1 and n2 have committed x = 2. n3 has missed it.`,
            facts: ['committed x=2 on 2', 'n3.lastIndex = 2'],
          },
          {
            at: { when: 'leader n3', plus: 70 },
            show: ['logs', 'terms'],
            about: 'entry 3 of n1, n2',
            line: later`The cluster was recovered from n3, with x = 1. The committed x = 2 is only on the dead servers.`,
            facts: ['voters = n3', 'value x=1 on n3', 'violation I30'],
          },
        ],
      },
      related: [{ scenario: 'forced-recovery' }],
    },
    {
      id: 'rolling-restart',
      question: later`How do I restart or upgrade a cluster without an outage?`,
      answer: later`Restart the followers one at a time, and let each catch up before the next. Then transfer the leadership to one of them before you stop the old leader, so that nobody waits for an election timeout.`,
      section: 'dissertation §3.10',
      clip: {
        run: runLedByN1(
          THREE_NODE_SETUP,
          `@100 crash n3; +50 restart n3
          @250 crash n2; +50 restart n2
          @400 transfer n2
          @500 crash n1; call c1 put x 1 via n2`,
        ),
        from: 90,
        stops: [
          {
            at: 290,
            show: ['servers', 'terms'],
            about: 'n2, n3',
            line: later`First n3 has restarted, and now it’s the turn of n2. A majority is always running.`,
            facts: ['leader n1', 'n2.role = down', 'count of up = 2'],
          },
          {
            at: 'answer c1 = ok',
            show: ['servers', 'clients', 'terms'],
            line: later`n1 goes last, and has handed over to n2 before. So the write of c1 succeeds at once.`,
            facts: ['leader n2', 'n1.role = down', 'now = 540'],
          },
        ],
      },
      related: [{ scenario: 'planned-maintenance' }],
    },
    {
      id: 'leadership-transfer',
      question: later`How does a leadership transfer work?`,
      answer: later`The leader stops taking new requests, brings the target’s log up to date, and sends it TimeoutNow. The target starts an election at once, and very likely wins. If that takes longer than an election timeout, the old leader takes requests again.`,
      section: 'dissertation §3.10',
      clip: {
        run: runLedByN1(THREE_NODE_SETUP, `@100 transfer n2`),
        from: 95,
        stops: [
          {
            at: 105,
            show: ['servers', 'terms', 'messages'],
            about: 'messages of n1',
            line: later`n2 is up to date, so n1 sends it TimeoutNow.`,
            facts: ['leader n1', 'n2.lastIndex = n1.lastIndex'],
          },
          {
            at: 115,
            show: ['servers', 'terms', 'messages'],
            about: 'messages of n2',
            line: later`n2 asks for votes at once.`,
            facts: ['n2.role = candidate'],
          },
          {
            at: { when: 'leader n2', plus: 1 },
            show: ['servers', 'terms'],
            line: later`n2 has won the election that n1 told it to start. It leads in term 2, and n1 follows.`,
            facts: ['leader n2', 'n1.votedFor = n2', 'n2.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'planned-maintenance' }, { bug: 'hands-over-early' }],
    },
    {
      id: 'two-data-centres',
      question: later`Can a cluster in two data centres survive the loss of either one?`,
      answer: later`At most one of two sites can hold a majority, so losing that site stops the cluster. To survive the loss of any site, use three, and give none of them half of the votes or more: for example 2, 2 and 1.`,
      clip: {
        run: runLedByN1(
          'nodes 5  latency 10',
          `@100 partition n1, n2, n3 | n4, n5; crash n1, n2, n3
          wait 400`,
        ),
        from: 90,
        stops: [
          {
            at: 500,
            show: ['servers', 'terms'],
            about: 'n4, n5',
            line: later`The site with n1, n2 and n3 has failed. The other has only 2 of 5 servers, and can’t elect a leader.`,
            facts: ['no leader', 'count of up = 2', 'elections > 1'],
          },
        ],
      },
      related: [{ scenario: 'two-sites' }, { scenario: 'far-leader' }],
    },
    {
      id: 'wide-area',
      question: later`How well does Raft work across regions, with high latency?`,
      answer: later`Raft stays correct, but each write takes the client’s round trip to the leader, plus the leader’s round trip to its nearest majority. Keep those close together, and set the election timeout well above the longest round trip.`,
      section: 'paper §5.6',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  heartbeat 500  noop off`,
          `@100 link n1 <> n3 latency 100; call c1 put x 1
          await answered; heartbeat n1`,
        ),
        from: 100,
        stops: [
          {
            at: { when: 'answer c1 = ok', plus: 22 },
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages to n3',
            line: later`n1 and n2 are a majority, so c1 is done. The link to n3 is slow, so its message is still on the way.`,
            facts: ['answer c1 = ok', 'value x=1 on n2', 'n3.lastIndex = 0'],
          },
        ],
      },
      related: [{ scenario: 'long-way' }, { scenario: 'far-leader' }],
    },
    {
      id: 'etcd-timeouts',
      question: later`Which timeouts does etcd use, and when should I change them?`,
      answer: later`By default, etcd sends heartbeats every 100 ms, and its election timeout is 1,000 ms. Raise both on slow networks or disks, equally on all members: the timeout should be at least ten round trips. Failover then takes longer.`,
      related: [
        { measurement: 'measure-etcd-failover' },
        { scenario: 'as-in-etcd' },
        { scenario: 'timeout-too-short' },
      ],
    },
    {
      id: 'throughput',
      question: later`How many writes per second can my cluster handle?`,
      answer: later`That depends on the disks, the network and the leader’s CPU, so measure the real system. Batching many entries into one message and one disk write usually helps most, then pipelining, and then sharding.`,
      section: 'dissertation §10.2',
      related: [{ scenario: 'long-way' }, { scenario: 'shards' }],
    },
    {
      id: 'follower-lags',
      question: later`Why does a follower stay behind in production?`,
      answer: later`A follower lags if its disk or link is slower than the writes. If the leader deletes entries before the follower gets them, it needs a snapshot, perhaps again and again. Keeping more entries after each snapshot helps.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off  snapshot-every 2`,
          `link n1 > n3 latency 150
          call c1 put x 1; call c1 put x 2; call c1 put x 3; call c1 put x 4
          await n3.snapshotIndex = 2`,
        ),
        from: 30,
        stops: [
          {
            at: { when: 'n3.snapshotIndex = 2', plus: 3 },
            show: ['logs', 'terms'],
            about: 'log of n3',
            line: later`The link to n3 is slow. It has reached index 2, but the leader has already deleted the entries up to 4.`,
            facts: ['n3.lastIndex = 2', 'n1.snapshotIndex = 4'],
          },
        ],
      },
      related: [{ scenario: 'large-snapshot' }, { scenario: 'kept-entries' }],
    },
    {
      id: 'cluster-id-mismatch',
      question: later`Why can’t a member join or rejoin my etcd or Consul cluster?`,
      answer: later`Often its data belongs to another cluster or was erased, or its address or certificate is wrong. The members’ logs say which: drop them on the page. A member that lost its data must be removed, and added as a new one.`,
      related: [{ tool: 'cluster-logs' }, { scenario: 'empty-server' }],
    },
    {
      id: 'applied-out-of-range',
      question: later`Why does a restart panic with “applied is out of range”?`,
      answer: later`etcd’s library needs the applied index to lie between the start of its log and the saved commit index. So save the entries and the commit index before the data that results from them, and load the snapshot first at a restart.`,
      related: [{ scenario: 'on-disk' }],
    },
    {
      id: 'etcd-and-the-paper',
      question: later`How does etcd’s Raft differ from the paper?`,
      answer: later`etcd adds PreVote, CheckQuorum, ReadIndex and pipelining. Its heartbeats are messages of their own, it announces commits at once, and a membership change counts when it’s applied, not when it’s appended.`,
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10  profile etcd',
          `@200 partition n1 | n2, n3
          await n1.role = follower`,
        ),
        from: 190,
        stops: [
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`One difference is CheckQuorum: n1 hears no majority, and steps down. In the paper, it wouldn’t.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 1', 'count of up = 3'],
          },
        ],
      },
      related: [{ scenario: 'as-in-etcd' }, { tool: 'play' }],
    },
    {
      id: 'cluster-backups',
      question: later`Do I still need backups if Raft replicates my data?`,
      answer: later`Raft copies a mistaken delete to every server, and can’t survive the loss of all disks, so you still need backups. Save snapshots elsewhere, and restore the whole cluster from one of them, never a single member.`,
      related: [{ scenario: 'old-backup' }],
    },
    {
      id: 'large-entries',
      question: later`Can I store large values or files in Raft?`,
      answer: later`Every entry goes to every server and onto its disk, and a large one holds up later entries, and heartbeats on the same connection. So systems limit the size, etcd to 1.5 MiB by default. Store large files elsewhere, and replicate a reference.`,
      related: [{ scenario: 'large-snapshot' }],
    },
  ],
};
