// Questions about reads that don’t go through the log.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

export const READS: Topic = {
  title: later`Reads`,
  questions: [
    {
      id: 'read-from-leader',
      question: later`Is it safe to read straight from the leader’s state machine?`,
      answer: later`A leader may have been replaced without knowing it, and then its data is stale. So it must first have committed an entry of its own term, and a majority must confirm that it still leads, unless it holds a lease.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  bug local-read`,
          `call c1 put x 1
          @150 partition n1, c1 | n2, n3, c2; timeout n2
          @200 call c2 put x 2 via n2
          @300 call c1 get x`,
        ),
        from: 140,
        stops: [
          {
            at: 'answer c1 = 1',
            show: ['servers', 'terms', 'history'],
            line: later`n2 has committed x = 2. n1 thinks that it still leads, and gave c1 the stale 1.`,
            facts: ['n1.role = leader', 'value x=2 on n2', 'violation I31'],
          },
        ],
      },
      related: [{ scenario: 'safe-reads' }, { bug: 'local-read' }, { scenario: 'stale-read' }],
    },
    {
      id: 'reads-in-the-log',
      question: later`Does every read have to be written to the log?`,
      answer: later`Putting a read into the log is the simplest safe way, but costs disk writes. With ReadIndex, one round of heartbeats confirms the leader instead, and many reads can share it.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  read-index on`,
          `call c1 put x 1
          @150 call c1 get x; call c2 get x via n1`,
        ),
        from: 150,
        stops: [
          {
            at: 'answers = 3',
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`c1 and c2 have both read x with ReadIndex. The logs still end with the write.`,
            facts: ['answer c1 = 1', 'answer c2 = 1', 'servers.lastIndex = 2'],
          },
        ],
      },
      related: [{ scenario: 'read-index' }, { scenario: 'many-reads' }],
    },
    {
      id: 'followers-apply-reads',
      question: later`Do followers have to apply reads that are in the log?`,
      answer: later`A follower stores the entry, and moves lastApplied past it. A read changes no data, so only the server that answers needs its result. But if sessions record reads, every server must record them.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `call c1 put x 1
          @150 call c1 get x`,
        ),
        from: 150,
        stops: [
          {
            at: { when: 'applied 2 on 3', plus: 40 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n2, n3',
            line: later`Entry 2 is a read. n2 and n3 have stored and applied it, and their data is the same as before.`,
            facts: ['answer c1 = 1', 'followers.lastApplied = 2', 'value x=1 on servers'],
          },
        ],
      },
      related: [{ scenario: 'read-index' }],
    },
    {
      id: 'how-read-index-works',
      question: later`How does ReadIndex work?`,
      answer: later`The leader notes its commitIndex, once it has committed an entry of its own term. Then a majority confirms by heartbeats that it still leads. It answers when it has applied the log up to the noted index.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  heartbeat 200  read-index on`,
          `call c1 put x 1
          @300 call c1 get x`,
        ),
        from: 300,
        stops: [
          {
            at: 318,
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            about: 'messages of n1',
            line: later`c1 wants to read x. n1 notes its commitIndex, 2, and sends heartbeats.`,
            facts: ['open = 1', 'n1.commitIndex = 2'],
          },
          {
            at: 'answered',
            show: ['logs', 'servers', 'clients', 'terms', 'timers'],
            line: later`A majority has confirmed n1, and entry 2 is applied. So c1 gets 1, without a new entry.`,
            facts: ['answer c1 = 1', 'n1.lastApplied = 2', 'servers.lastIndex = 2'],
          },
        ],
      },
      related: [{ scenario: 'read-index' }, { scenario: 'many-reads' }],
    },
    {
      id: 'new-leader-reads',
      question: later`Why can’t a new leader answer reads at once?`,
      answer: later`A new leader has every committed entry, but doesn’t know yet which ones are committed, so its data may be stale. It finds out by committing an entry of its own term.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  read-index on`,
          `@150 call c1 put x 1
          @200 crash n1
          @250 timeout n2; await leader n2; call c1 get x via n2`,
        ),
        from: 150,
        stops: [
          {
            at: 195,
            show: ['logs', 'terms'],
            about: 'entry 2 of n2, n3',
            line: later`n1 has committed x = 1, but the others don’t know that yet. Next, n1 crashes.`,
            facts: ['answered', 'n1.commitIndex = 2', 'followers.lastIndex = 2', 'followers.commitIndex = 1'],
          },
          {
            at: 285,
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 3 of n2',
            line: later`n2 leads, but hasn’t applied x = 1. So c1 must wait until n2 has committed its own entry 3.`,
            facts: ['leader n2', 'value x=none on n2', 'open = 1', 'n2.lastIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'new-leader-waits' }, { scenario: 'new-leader-reads' }, { bug: 'read-too-early' }],
    },
    {
      id: 'follower-reads',
      question: later`Can followers serve linearizable reads?`,
      answer: later`A follower can ask the leader for its commit index, which the leader confirms with a majority. The follower answers once it has applied that far, so it misses no write that finished before the read.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  heartbeat 200  follower-reads on`,
          `call c1 put x 1
          @300 call c1 put x 2
          @350 call c1 get x via n3
          await answered`,
        ),
        from: 350,
        stops: [
          {
            at: 365,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of n3',
            line: later`c1 reads from n3, which still has x = 1. n3 asks the leader for its commit index.`,
            facts: ['open = 1', 'value x=1 on n3', 'value x=2 on n1'],
          },
          {
            at: 'answered',
            show: ['servers', 'clients', 'terms'],
            line: later`The follower n3 has applied as much as the leader. Then it gave c1 the latest value, 2.`,
            facts: ['n3.role = follower', 'value x=2 on n3', 'answer c1 = 2'],
          },
        ],
      },
      related: [{ scenario: 'follower-reads' }, { bug: 'read-before-apply' }],
    },
    {
      id: 'stale-follower',
      question: later`Why does a follower return an old value after my write?`,
      answer: later`A write waits only for a majority, and followers apply it later than the leader. So a follower’s own data can be stale, without limit if it’s cut off. Read it directly only if old values are acceptable.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          THREE_NODE_SETUP,
          `call c1 put x 1
          @150 partition n1, n2, c1 | n3; call c1 put x 2`,
        ),
        from: 140,
        stops: [
          {
            at: 300,
            show: ['servers', 'clients', 'terms'],
            line: later`c1 has written x = 2, and is done. n3 is cut off, and still has x = 1.`,
            facts: ['answered', 'value x=2 on n1, n2', 'value x=1 on n3'],
          },
        ],
      },
      related: [{ scenario: 'stale-read' }, { scenario: 'follower-reads' }],
    },
    {
      id: 'read-waits-for-apply',
      question: later`Why must a read wait until the read index is applied?`,
      answer: later`A committed entry changes a server’s data only when that server applies it. If it answers earlier, it can miss a write that another client has already been told is done.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  retry 1000  follower-reads on`,
          `call c1 put x 1
          @300 apply n3 300; call c2 put x 2 via n1
          @350 call c1 get x via n3
          await answered`,
        ),
        from: 300,
        stops: [
          {
            at: 450,
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 3 of n3',
            line: later`c2 has written x = 2, and n3 knows that it’s committed. But n3 still has x = 1, so the read of c1 waits.`,
            facts: ['answer c2 = ok', 'n3.commitIndex = 3', 'value x=1 on n3', 'open = 1'],
          },
          {
            at: 'answer c1 = 2',
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 3 of n3',
            line: later`n3 has waited until entry 3 was applied. So c1 gets 2, and not the stale 1.`,
            facts: ['n3.lastApplied = 3', 'answer c1 = 2', 'now > 600'],
          },
        ],
      },
      related: [{ bug: 'read-before-apply' }, { scenario: 'follower-reads' }],
    },
    {
      id: 'which-heartbeats-confirm',
      question: later`Can an earlier heartbeat confirm a read?`,
      answer: later`Only replies to heartbeats that were sent after the read arrived can confirm it. An older reply says nothing about an election since then, so each round has a number that the replies repeat.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  heartbeat 200  read-index on  bug same-round`,
          `call c1 get x; call c1 put x 1
          @200 link n3 > n1 latency 300
          @350 cut n1 > n3; cut n1 <> n2; timeout n2
          @400 call c2 put x 2 via n2
          @450 call c1 get x via n1`,
        ),
        from: 220,
        stops: [
          {
            at: 445,
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            about: 'messages to n1',
            line: later`n2 leads now. A reply to an old heartbeat is still on its way to n1.`,
            facts: ['leader n2', 'value x=2 on n2', 'n1.role = leader'],
          },
          {
            at: 'answers = 4',
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            line: later`n1 took an old reply as proof that it leads. It gave c1 the stale 1, although n2 has x = 2.`,
            facts: ['answer c1 = 1', 'value x=2 on n2', 'violation I31'],
          },
        ],
      },
      related: [{ scenario: 'many-reads' }, { bug: 'same-round' }],
    },
    {
      id: 'what-is-a-lease',
      question: later`What is a leader lease?`,
      answer: later`With leases, a server that gets a heartbeat elects nobody else for the shortest election timeout. So if a majority answers, the leader can serve reads alone for a little less than that time, counted from when it sent the heartbeat.`,
      section: 'dissertation §6.4.1',
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10  election 400..500  lease-reads on',
          `call c1 put x 1
          @200 partition n1, c1 | n2, n3
          @250 call c1 get x
          await leader n2, n3`,
        ),
        from: 150,
        stops: [
          {
            at: 'answer c1 = 1',
            show: ['servers', 'clients', 'terms', 'timers'],
            line: later`The arc around n1 is its lease. While it lasts, n1 serves the read of c1 alone, even when cut off.`,
            facts: ['answer c1 = 1', 'now = 270', 'leader n1', 'messages to n2 = 6', 'messages to n3 = 6'],
          },
        ],
      },
      related: [{ scenario: 'slow-lease' }],
    },
    {
      id: 'lease-or-read-index',
      question: later`Should I use ReadIndex or lease reads?`,
      answer: later`ReadIndex costs a round of heartbeats, but doesn’t depend on clocks. A lease answers at once, but is safe only if all clocks run about equally fast. Use ReadIndex unless it’s too slow.`,
      section: 'dissertation §6.4.1',
      chart: 'measure-reads',
      related: [{ scenario: 'read-index' }, { scenario: 'slow-lease' }, { scenario: 'leases' }],
    },
    {
      id: 'lease-and-clocks',
      question: later`Why do lease reads depend on clock drift?`,
      answer: later`The leader measures its lease on its own clock. If that clock is slow or stands still, the others can elect a new leader while the old one still answers reads, with stale values.`,
      section: 'dissertation §6.4.1',
      clip: {
        run: runLedByN1(
          'nodes 3  clients 2  latency 10  election 400..500  lease-reads on',
          `call c1 put x 1
          @200 clock n1 20%; partition n1, c1 | n2, n3, c2
          await leader n2, n3; call c2 put x 2 via leader
          await value x=2 on n2, n3; call c1 get x`,
        ),
        from: 190,
        stops: [
          {
            at: 'answer c1 = 1',
            show: ['servers', 'clients', 'terms'],
            line: later`The clock of n1 is slow, so it thinks that its lease still runs. It gave c1 the stale 1.`,
            facts: ['count of leaders = 2', 'value x=2 on leader', 'violation I31'],
          },
        ],
      },
      related: [{ scenario: 'leases' }, { scenario: 'slow-lease' }],
    },
    {
      id: 'when-lease-starts',
      question: later`When does a lease begin, and how long may it last?`,
      answer: later`It counts from when the leader sent the heartbeats that a majority answered, because the replies may be slow. It must be shorter than the shortest election timeout, with a margin for clock drift.`,
      section: 'dissertation §6.4.1',
      clip: {
        run: runLedByN1(
          'nodes 3  clients 2  latency 10  election 400..500  lease-reads on  bug lease-from-answer',
          `call c1 put x 1
          @200 link n2, n3 > n1 latency 300
          @300 cut n1 > n2, n3
          @600 partition n1, c1 | n2, n3, c2
          await leader n2, n3; call c2 put x 2 via leader
          await answered; call c1 get x`,
        ),
        from: 200,
        stops: [
          {
            at: 295,
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            about: 'messages to n1',
            line: later`The replies to n1 are slow. Meanwhile, the timers of n2 and n3 are already running.`,
            facts: ['leader n1', 'followers.leader = n1'],
          },
          {
            at: 'answer c1 = 1',
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            line: later`n1 counted from the late replies, so its lease outlasted an election. c1 got the stale 1.`,
            facts: ['count of leaders = 2', 'value x=2 on leader', 'violation I31'],
          },
        ],
      },
      related: [{ scenario: 'leases' }, { bug: 'lease-from-answer' }],
    },
    {
      id: 'lease-and-transfer',
      question: later`What happens to a lease in a leadership transfer?`,
      answer: later`A transfer lets another server win at once, before the lease has run out. So the old leader must give up its lease before it asks that server to take over.`,
      section: 'dissertation §6.4.1',
      clip: {
        run: runLedByN1(
          'nodes 3  clients 2  latency 10  election 400..500  lease-reads on  bug lease-after-transfer',
          `call c1 put x 1
          @200 transfer n2
          @211 partition n1, c1 | n2, n3, c2
          await leader n2; call c2 put x 2 via n2
          await value x=2 on n2, n3; call c1 get x`,
        ),
        from: 190,
        stops: [
          {
            at: 205,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of n1',
            line: later`n1 asks n2 to take over, but keeps its lease.`,
            facts: ['leader n1'],
          },
          {
            at: 'answer c1 = 1',
            show: ['servers', 'clients', 'terms'],
            line: later`n2 has taken over and committed x = 2. n1 still trusts its lease, and gave c1 the stale 1.`,
            facts: ['leader n2', 'value x=2 on n2', 'violation I31'],
          },
        ],
      },
      related: [{ bug: 'lease-after-transfer' }, { scenario: 'lease-handed-over' }],
    },
    {
      id: 'reads-without-majority',
      question: later`Can I still read when the majority is down?`,
      answer: later`A linearizable read needs a majority, just like a write, once any lease has run out. Without one, a server can only offer its own data, which may be stale.`,
      section: 'dissertation §6.4',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  retry 5000  read-index on`,
          `call c1 put x 1
          @150 crash n2, n3; call c1 get x`,
        ),
        from: 140,
        stops: [
          {
            at: 340,
            show: ['servers', 'clients', 'terms'],
            line: later`n1 has x = 1, but no majority can confirm that it still leads. So the read of c1 waits.`,
            facts: ['count of up = 1', 'value x=1 on n1', 'open = 1'],
          },
        ],
      },
      related: [{ scenario: 'safe-reads' }, { scenario: 'leases' }, { scenario: 'read-index' }],
    },
  ],
};
