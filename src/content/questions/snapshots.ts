// Questions about snapshots and log compaction.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

export const SNAPSHOTS: Topic = {
  title: later`Snapshots`,
  questions: [
    {
      id: 'what-is-a-snapshot',
      question: later`What is a snapshot, and why does Raft need it?`,
      answer: later`A snapshot is a copy of a server’s data after some applied entry. It replaces the log up to that entry, so the log doesn’t fill the disk, and a restart doesn’t have to apply it all again.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `call c1 put x 1; call c1 put x 2
          @200 snapshot n1`,
        ),
        from: 30,
        stops: [
          {
            at: 195,
            show: ['logs', 'terms'],
            about: 'log of servers',
            line: later`Two entries have led to x = 2.`,
            facts: ['applied 2 on 3', 'snapshots = 0'],
          },
          {
            at: 210,
            show: ['logs', 'terms'],
            about: 'log of n1',
            line: later`n1 has replaced both entries by a snapshot. It has the same data as the others: x = 2.`,
            facts: ['n1.snapshotIndex = 2', 'followers.snapshotIndex = 0', 'value x=2 on servers'],
          },
        ],
      },
      related: [{ scenario: 'snapshot-catch-up' }, { scenario: 'snapshots' }],
    },
    {
      id: 'snapshot-contents',
      question: later`What does a snapshot contain?`,
      answer: later`It contains the data, the client sessions, the list of members, and the index and term of the last entry that it covers. That index and term stand in for the deleted entry when logs are compared.`,
      section: 'dissertation §5.1',
      related: [{ scenario: 'snapshots' }, { bug: 'snapshot-forgotten' }, { failure: 'snapshot-too-large' }],
    },
    {
      id: 'who-takes-snapshots',
      question: later`Does only the leader take snapshots?`,
      answer: later`Each server takes its own snapshots, whenever it likes. That needs no agreement, because a snapshot covers only entries that are already committed.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `call c1 put x 1; call c1 put x 2
          @200 snapshot n2; call c1 put x 3
          @350 snapshot n3`,
        ),
        from: 190,
        stops: [
          {
            at: 360,
            show: ['logs', 'terms'],
            about: 'log of n2, n3',
            line: later`The followers n2 and n3 have taken snapshots at different places. The leader has none yet.`,
            facts: ['leader n1', 'n1.snapshotIndex = 0', 'n2.snapshotIndex = 2', 'n3.snapshotIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'snapshots' }, { bug: 'leader-compacts-alone' }, { failure: 'log-too-large' }],
    },
    {
      id: 'when-to-snapshot',
      question: later`How often should a server take a snapshot?`,
      answer: later`A simple rule is to take one when the log reaches a fixed size, well above that of a snapshot. Frequent snapshots waste disk bandwidth, and rare ones cost space and make restarts slow.`,
      section: 'dissertation §5.1.2',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off  snapshot-every 3`,
          `call c1 put x 1; call c1 put x 2; call c1 put x 3; call c1 put x 4
          await applied 4 on 3`,
        ),
        from: 30,
        stops: [
          {
            at: { when: 'applied 4 on 3', plus: 40 },
            show: ['logs', 'terms'],
            about: 'log of servers',
            line: later`Here, the limit is three entries. Each server took a snapshot there, and its log grows again.`,
            facts: ['servers.snapshotIndex = 3', 'servers.lastIndex = 4'],
          },
        ],
      },
      related: [{ scenario: 'kept-entries' }, { failure: 'log-too-large' }, { scenario: 'snapshot-catch-up' }],
    },
    {
      id: 'snapshot-uncommitted',
      question: later`Can a snapshot include entries that aren’t committed?`,
      answer: later`A snapshot covers only entries that the server has applied, and those are all committed. Later entries stay in the log, because uncommitted ones may be overwritten, and a snapshot can’t be undone.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `start n1 a; start n1 b
          @200 cut n1 <> rest; start n1 c
          @300 snapshot n1`,
        ),
        from: 190,
        stops: [
          {
            at: 310,
            show: ['logs', 'terms'],
            about: 'entry 3 of n1',
            line: later`The snapshot of n1 ends at index 2. Entry 3 isn’t committed, so it stays in the log.`,
            facts: ['n1.snapshotIndex = 2', 'n1.commitIndex = 2', 'n1.lastIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'snapshots' }, { bug: 'snapshot-at-commit' }, { failure: 'bad-snapshot' }],
    },
    {
      id: 'when-install-snapshot',
      question: later`When does a leader send a snapshot in place of entries?`,
      answer: later`The leader sends its snapshot when it has already deleted the next entry that a follower needs. The follower takes its data from the snapshot, and then gets the later entries as usual.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `start n1 a
          @150 crash n3; start n1 b; start n1 c
          @300 snapshot n1
          @350 restart n3`,
        ),
        from: 140,
        stops: [
          {
            at: 310,
            show: ['logs', 'terms'],
            about: 'log of n1, n3',
            line: later`n3 needs entry 2 next, but n1 has replaced that by its snapshot.`,
            facts: ['n1.snapshotIndex = 3', 'n3.lastIndex = 1'],
          },
          {
            at: { when: 'n3.snapshotIndex = 3', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1, n3',
            line: later`n1 no longer had the entries that n3 lacked, so it has sent its snapshot.`,
            facts: ['n3.snapshotIndex = 3', 'n3.lastApplied = 3'],
          },
        ],
      },
      related: [{ scenario: 'snapshot-catch-up' }, { scenario: 'kept-entries' }, { scenario: 'snapshots' }],
    },
    {
      id: 'log-after-install',
      question: later`What happens to a follower’s log when it installs a snapshot?`,
      answer: later`If the log has the snapshot’s last entry, with the same index and term, the entries after it stay: the follower may have confirmed them. Otherwise the follower discards its whole log.`,
      section: 'paper §7',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `cut n3 > n1; link n2 > n1 latency 150
          start n1 a; start n1 b
          await n1.commitIndex = 1; snapshot n1`,
        ),
        from: 100,
        stops: [
          {
            at: 'n1.snapshotIndex = 1',
            show: ['logs', 'terms'],
            about: 'log of n3',
            line: later`n3 has both entries, but the leader doesn’t know that, and has taken a snapshot.`,
            facts: ['n3.lastIndex = 2', 'n1.matchIndex for n3 = 0'],
          },
          {
            at: { when: 'n3.snapshotIndex = 1', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1, n3',
            line: later`n1 has sent a snapshot that ends with an entry that n3 had. So n3 keeps entry 2.`,
            facts: ['n3.snapshotIndex = 1', 'n3.lastIndex = 2'],
          },
        ],
      },
      related: [{ bug: 'old-tail-stays' }, { bug: 'good-tail-lost' }, { bug: 'apply-after-install' }],
    },
    {
      id: 'outdated-snapshot',
      question: later`What should a follower do with an outdated snapshot?`,
      answer: later`A follower doesn’t install a snapshot that covers no more than it has already committed. Messages can be late or repeated, and installing it would take its data back in time.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `disconnect n3; call c1 put x 1
          @100 snapshot n1; connect n3; delay next InstallSnapshot n1 > n3 315
          await n3.snapshotIndex = 1; call c1 put x 2
          wait 300`,
        ),
        from: 100,
        stops: [
          {
            at: 448,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1, n3',
            line: later`A late snapshot from n1 ends at index 1. n3 has committed entry 2, so it ignores the snapshot.`,
            facts: ['n3.commitIndex = 2', 'n1.snapshotIndex = 1', 'value x=2 on n3'],
          },
        ],
      },
      related: [{ exercise: 'acceptSnapshot' }, { failure: 'out-of-order' }, { bug: 'stale-install' }],
    },
    {
      id: 'restart-with-snapshot',
      question: later`How does a server with a snapshot restart?`,
      answer: later`It loads the snapshot into its state machine, and sets lastApplied and commitIndex to the snapshot’s last index. Then it applies the later entries when it learns that they’re committed. Without the snapshot, the deleted entries’ data would be missing.`,
      section: 'dissertation §3.8',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `call c1 put x 1
          @200 snapshot n2; call c1 put y 2
          @340 crash n2
          @400 restart n2`,
        ),
        from: 330,
        stops: [
          {
            at: 402,
            show: ['logs', 'terms'],
            about: 'entry 2 of n2',
            line: later`n2 has restarted with x = 1 from its snapshot. It doesn’t know yet that entry 2 is committed.`,
            facts: ['n2.commitIndex = 1', 'n2.lastApplied = 1', 'n2.lastIndex = 2', 'value x=1 on n2'],
          },
        ],
      },
      related: [{ scenario: 'snapshots' }, { failure: 'out-of-order' }, { bug: 'snapshot-forgotten' }],
    },
    {
      id: 'large-snapshots',
      question: later`How is a large snapshot sent?`,
      answer: later`The leader sends it in parts, in order. Each part is a sign of life that resets the follower’s election timer. Sent as a whole, a snapshot can hold up the heartbeats and cause an election.`,
      section: 'paper Figure 13',
      related: [{ scenario: 'large-snapshot' }, { bug: 'parts-go-on' }],
    },
    {
      id: 'entries-kept-after-snapshot',
      question: later`Why do servers keep some entries after a snapshot?`,
      answer: later`A leader may compact without waiting for anybody, but then a follower that lacks one deleted entry needs the whole snapshot. If the newest entries stay in the log, a follower that is a little behind gets only those.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off  snapshot-keep 2`,
          `start n1 a; start n1 b
          @250 crash n3; start n1 c
          @350 snapshot n1
          @400 restart n3`,
        ),
        from: 240,
        stops: [
          {
            at: 360,
            show: ['logs', 'terms'],
            about: 'log of n1',
            line: later`n1 has taken its snapshot, but keeps the last two entries in its log.`,
            facts: ['n1.snapshotIndex = 3', 'n3.lastIndex = 2'],
          },
          {
            at: { when: 'n3.lastIndex = 3', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1, n3',
            line: later`n1 has kept its last two entries. So it sends n3 just entry 3, and no snapshot.`,
            facts: ['n1.snapshotIndex = 3', 'n3.snapshotIndex = 0', 'n3.lastIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'snapshot-catch-up' }, { scenario: 'kept-entries' }],
    },
    {
      id: 'snapshot-in-background',
      question: later`Does taking a snapshot block the server?`,
      answer: later`It needn’t: with copy-on-write, the server writes a frozen view of its data while it goes on applying entries. That view comes from fork or from immutable data structures, and costs extra memory.`,
      section: 'dissertation §5.1.1',
      related: [{ scenario: 'snapshots' }],
    },
    {
      id: 'incremental-snapshots',
      question: later`Can snapshots be incremental?`,
      answer: later`A state machine can save only what has changed, for example in an LSM tree. It must record the index, term and members that its files cover, and still be able to send its whole state to a follower.`,
      section: 'dissertation §5.3',
      related: [{ scenario: 'large-snapshot' }],
    },
    {
      id: 'snapshot-as-large-as-log',
      question: later`Does a snapshot help if the data is as large as the log?`,
      answer: later`A snapshot saves most where entries overwrite or delete each other’s data. If each adds new data, it saves little space. But loading it can still be faster than applying every entry again.`,
      related: [{ scenario: 'snapshots' }],
    },
    {
      id: 'crash-during-snapshot',
      question: later`What if a server crashes while it saves a snapshot?`,
      answer: later`A server deletes entries only after the snapshot is completely on disk, for example by writing a temporary file, syncing it and renaming it. If it crashes before that, it still has the old snapshot and the log.`,
      section: 'dissertation §5.1.3',
      related: [{ bug: 'snapshot-forgotten' }],
    },
    {
      id: 'trigger-a-snapshot',
      question: later`Can I trigger a snapshot by hand?`,
      answer: later`A server may take a snapshot of what it has applied at any time, so many libraries have a call for it, such as Snapshot in hashicorp/raft. In the paper, a follower can’t ask for one: the leader sends it when it has deleted entries that the follower needs.`,
      section: 'paper §7',
      related: [{ scenario: 'snapshots' }],
    },
    {
      id: 'disk-space',
      question: later`Why isn’t disk space freed after a snapshot?`,
      answer: later`Raft only allows the covered entries to be deleted; the storage decides when the space is free. Implementations often keep some entries and older snapshots, delete only whole files, or reuse a database’s pages without shrinking its file.`,
    },
  ],
};
