// Questions about what servers store, and what a restart loses.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { RESTART, scriptedRun } from './smallRuns.ts';

export const DISKS: Topic = {
  title: later`Disks`,
  questions: [
    {
      id: 'what-to-persist',
      question: later`What must a server keep on disk?`,
      answer: later`A server keeps its current term, its vote and its log on disk, and its snapshot if it has one. Everything else, such as its role and commitIndex, can be found out again after a restart.`,
      section: 'dissertation §3.8',
      clip: {
        run: RESTART,
        from: 140,
        stops: [
          {
            at: 190,
            show: ['logs', 'terms', 'votedFor'],
            about: 'log of n3',
            line: later`n3 has restarted with its term, votedFor and log. It no longer knows that the entry is committed.`,
            facts: ['n3.currentTerm = 1', 'n3.votedFor = n1', 'n3.lastIndex = 1', 'n3.commitIndex = 0'],
          },
        ],
      },
      related: [{ scenario: 'unsynced-writes' }, { bug: 'log-not-durable' }],
    },
    {
      id: 'why-persist-vote',
      question: later`Why must votedFor be on disk?`,
      answer: later`A server that forgot its vote could restart and vote for another candidate in the same term. Then both candidates could get a majority, and the term would have two leaders.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          bug on vote-not-durable on n2
          cut n1 <> n3
          link n3 > n2 latency 80
          timeout n1, n3
          @40 crash n2
          @60 restart n2`),
        from: 0,
        stops: [
          {
            at: 14,
            show: ['servers', 'terms', 'messages'],
            line: later`n2 votes for n1, but doesn’t save that on disk.`,
            facts: ['n2.votedFor = n1'],
          },
          {
            at: 92,
            show: ['servers', 'terms', 'messages'],
            line: later`n2 has restarted, forgotten its vote and voted again. Now n1 and n3 both lead term 1.`,
            facts: ['n2.votedFor = n3', 'count of leaders = 2', 'leaders.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'on-disk' }, { scenario: 'puzzle-vote-not-durable' }, { bug: 'vote-not-durable' }],
    },
    {
      id: 'why-persist-term',
      question: later`Why must currentTerm be on disk?`,
      answer: later`A server that forgot its term could vote again in an old term, or let a replaced leader overwrite newer entries. The log can’t tell it the term, because a term may have no entries.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          bug on term-not-durable on n3
          @50 partition n1 | n2, n3; timeout n2
          @80 start n2 b
          @190 crash n3
          @200 partition n1, n3 | n2; restart n3
          @205 start n1 c`),
        from: 180,
        stops: [
          {
            at: 203,
            show: ['logs', 'terms'],
            about: 'entry 1 of n3',
            line: later`n3 has helped to commit b in term 2. After a restart, it’s back in term 0.`,
            facts: ['committed b on 1', 'n3.lastIndex = 1', 'n3.currentTerm = 0'],
          },
          {
            at: 218,
            show: ['logs', 'terms', 'messages'],
            about: 'entry 1 of n3',
            line: later`n3 forgot term 2, so it accepts a message from the old leader n1: c overwrites the committed b.`,
            facts: ['n3.leader = n1', 'n3.currentTerm = 1', 'violation'],
          },
        ],
      },
      related: [{ bug: 'term-not-durable' }, { scenario: 'on-disk' }, { bug: 'log-before-term' }],
    },
    {
      id: 'commit-index-not-persisted',
      question: later`Why doesn’t commitIndex have to be on disk?`,
      answer: later`The committed entries are on disk, and only the knowledge that they’re committed is lost. A leader tells the server again. After a restart of all servers, the new leader first commits an entry of its own term.`,
      section: 'dissertation §3.8',
      clip: {
        run: RESTART,
        from: 140,
        stops: [
          {
            at: 190,
            show: ['logs', 'terms', 'commitIndex'],
            line: later`n3 has restarted with its entry, but with commitIndex 0.`,
            facts: ['n3.lastIndex = 1', 'n3.commitIndex = 0'],
          },
          {
            at: { when: 'n3.commitIndex = 1', plus: 3 },
            show: ['logs', 'terms', 'messages', 'commitIndex'],
            line: later`One heartbeat from n1 has given the restarted n3 its commitIndex back.`,
            facts: ['committed x=1 on 3'],
          },
        ],
      },
      related: [{ scenario: 'on-disk' }, { scenario: 'unsynced-writes' }],
    },
    {
      id: 'replay-after-restart',
      question: later`Does a server apply its log again after a restart?`,
      answer: later`A state machine in memory starts from the last snapshot, or empty, and applies the committed entries again. A state machine on disk must store lastApplied together with its data, so that it applies nothing twice.`,
      section: 'dissertation §3.8',
      clip: {
        run: RESTART,
        from: 140,
        stops: [
          {
            at: 190,
            show: ['logs', 'terms'],
            line: later`n3 has restarted with its log, but its data is gone.`,
            facts: ['n3.lastIndex = 1', 'value x=none on n3', 'value x=1 on n1, n2'],
          },
          {
            at: { when: 'n3.commitIndex = 1', plus: 3 },
            show: ['logs', 'terms'],
            about: 'log of n3',
            line: later`The restarted n3 learns that the entry is committed, and applies it again: x = 1 is back.`,
            facts: ['value x=1 on n3'],
          },
        ],
      },
      related: [{ scenario: 'on-disk' }, { scenario: 'snapshots' }, { bug: 'snapshot-forgotten' }],
    },
    {
      id: 'all-servers-restart',
      question: later`What happens if all servers lose power at once?`,
      answer: later`Every committed entry is on the disks of a majority, so none is lost. As soon as a majority has restarted, it elects a leader, and the servers rebuild their data from their logs.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 call c1 put x 1 via n1
          @150 crash servers
          @200 restart servers; switch noop on
          @220 timeout n2`),
        from: 140,
        stops: [
          {
            at: 180,
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`All three have crashed, but x = 1 is in the logs on their disks.`,
            facts: ['count of down = 3', 'servers.lastIndex = 1'],
          },
          {
            at: { when: 'value x=1 on servers', plus: 45 },
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`All have restarted, elected n2, and rebuilt x = 1 from their logs.`,
            facts: ['leader n2', 'value x=1 on servers'],
          },
        ],
      },
      related: [{ scenario: 'on-disk' }, { scenario: 'unsynced-writes' }, { bug: 'log-not-durable' }],
    },
    {
      id: 'when-to-fsync',
      question: later`When must a server write to disk?`,
      answer: later`A server writes a change of its term, vote or log to disk before it sends a reply that depends on it, or counts its own vote or copy. One fsync can cover many entries, and a heartbeat that changes nothing needs none.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @45 disk n2 40; disk n3 200
          @50 start n1 a`),
        from: 50,
        stops: [
          {
            at: 90,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'entry 1 of n2, n3',
            line: later`The followers have the entry only in memory, so they don’t confirm it yet.`,
            facts: ['followers.lastIndex = 1', 'n1.matchIndex for followers = 0'],
          },
          {
            at: 112,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'entry 1 of n1, n2',
            line: later`n2 has stored the entry on disk, and only then confirmed it. n3 has it in memory, and stays silent.`,
            facts: ['n1.matchIndex for n2 = 1', 'n1.matchIndex for n3 = 0', 'n3.lastIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'on-disk' }, { bug: 'ack-before-fsync' }],
    },
    {
      id: 'without-fsync',
      question: later`Is Raft still safe if I turn off fsync?`,
      answer: later`Without fsync, a power cut can erase entries and votes that a server has already confirmed. Then a write that a client was told about can be gone, however many servers had it in memory.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @45 bug on ack-before-fsync; disk servers 300
          @50 call c1 put x 1 via n1
          @120 crash servers
          @160 restart servers`),
        from: 50,
        stops: [
          {
            at: 95,
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`c1 has its ok for x = 1, but the entry is only in memory.`,
            facts: ['answer c1 = ok', 'servers.lastIndex = 1'],
          },
          {
            at: 180,
            show: ['servers', 'clients', 'terms'],
            line: later`After a power cut, no server has x, although c1 was told that it’s saved.`,
            facts: ['answer c1 = ok', 'servers.lastIndex = 0', 'value x=none on servers'],
          },
        ],
      },
      related: [{ scenario: 'answer-before-disk' }, { bug: 'ack-before-fsync' }],
    },
    {
      id: 'crash-during-write',
      question: later`What if a server crashes in the middle of a disk write?`,
      answer: later`The server hasn’t confirmed that write, so it can safely drop it when it restarts. But what remains must fit together: for example, the log must never have an entry of a later term than the stored term.`,
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a
          @150 disk n3 100; start n1 b
          @190 crash n3
          @205 restart n3`),
        from: 148,
        stops: [
          {
            at: 185,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'entry 2 of n3',
            line: later`n3 has b only in memory, and hasn’t confirmed it.`,
            facts: ['n3.lastIndex = 2', 'n1.matchIndex for n3 = 1'],
          },
          {
            at: 212,
            show: ['logs', 'terms', 'matchIndex'],
            about: 'log of n3',
            line: later`n3 has restarted without b. That’s safe: its matchIndex shows that the leader never counted this copy.`,
            facts: ['n3.lastIndex = 1', 'n1.matchIndex for n3 = 1', 'no violation'],
          },
        ],
      },
      related: [{ scenario: 'unsynced-writes' }, { bug: 'log-before-term' }],
    },
    {
      id: 'leader-writes-in-parallel',
      question: later`May a leader replicate an entry before it’s on its own disk?`,
      answer: later`A leader may send an entry while its own disk is still writing. It counts its own copy only once that is on disk, so a majority of followers can even commit the entry without it.`,
      section: 'dissertation §10.2.1',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @45 disk n1 200
          @50 start n1 a`),
        from: 50,
        stops: [
          {
            at: 56,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 sends the entry to n2 and n3 while it has it only in memory.`,
            facts: ['n1.lastIndex = 1', 'followers.lastIndex = 0'],
          },
          {
            at: 72,
            show: ['logs', 'terms'],
            about: 'entry 1 of n2, n3',
            line: later`The disk of n1 is still busy. It counts only the two followers’ copies, and they are a majority.`,
            facts: ['committed a on 1', 'n1.matchIndex for followers = 1'],
          },
        ],
      },
      related: [{ scenario: 'slow-disk' }, { scenario: 'early-answer' }, { bug: 'count-before-fsync' }],
    },
    {
      id: 'slow-disk-elections',
      question: later`Why does a slow disk cause elections?`,
      answer: later`If a leader waits for its disk in the same loop that sends heartbeats, a slow write makes it fall silent, and the followers time out. A faster disk, a longer election timeout or writing in the background helps.`,
      clip: {
        run: {
          text: `nodes 3  latency 10  noop off
            bug block-on-fsync on n1
            timeout n1
            @100 disk n1 900; start n1 a
            wait 1000`,
        },
        from: 95,
        stops: [
          {
            at: 200,
            show: ['servers', 'logs', 'terms', 'timers', 'messages'],
            line: later`n1 waits for its disk, and sends no heartbeats. The followers’ timers run down.`,
            facts: ['leader n1', 'n1.lastIndex = 1'],
          },
          {
            at: { when: 'leader n2, n3', plus: 2 },
            show: ['logs', 'servers', 'terms', 'timers'],
            line: later`Nobody has crashed. But the entry of n1 is still in memory, and the others have elected a new leader.`,
            facts: ['count of up = 3', 'leader.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'slow-disk' }, { bug: 'block-on-fsync' }, { tool: 'cluster-logs' }],
    },
    {
      id: 'disk-write-fails',
      question: later`What should a server do if a disk write fails?`,
      answer: later`The server must not confirm the write, and should stop, because it can’t know what is on its disk. To the others that’s an ordinary crash, and they go on if they’re a majority.`,
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 disk n3 failing; start n1 a`),
        from: 50,
        stops: [
          {
            at: 72,
            show: ['logs', 'terms'],
            about: 'entry 1 of n1, n2',
            line: later`The disk of n3 couldn’t store the entry, so n3 has stopped. The other two commit it.`,
            facts: ['n3.role = down', 'n1.matchIndex for n3 = 0', 'committed a on 1'],
          },
        ],
      },
      related: [{ scenario: 'failed-write' }, { bug: 'ignore-fsync-error' }],
    },
    {
      id: 'lost-disk',
      question: later`Can a server that has lost its disk rejoin the cluster?`,
      answer: later`It can’t safely return under its old identity, because it has forgotten its votes and the entries that it confirmed. Remove it, and add it as a new member, which gets the data from the leader.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a
          @150 cut n1 > n3; start n1 b
          @270 crash n2; wipe n2
          @290 restart n2; crash n1; heal
          @310 timeout n3
          @335 start n3 c`),
        from: 150,
        stops: [
          {
            at: 268,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`b is committed, because n1 and n2 have it.`,
            facts: ['committed b on 2', 'n3.lastIndex = 1'],
          },
          {
            at: 305,
            show: ['logs', 'terms'],
            about: 'log of n2',
            line: later`n2 returns with an empty disk, and n1 crashes.`,
            facts: ['n2.lastIndex = 0', 'n1.role = down'],
          },
          {
            at: { when: 'committed c on 2', plus: 45 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`The wiped n2 has helped to elect n3, which lacked b. Now c has the place of the committed b.`,
            facts: ['leader n3', 'committed c on 2', 'violation'],
          },
        ],
      },
      related: [{ scenario: 'old-backup' }, { scenario: 'two-clusters' }, { scenario: 'add-a-server' }],
    },
    {
      id: 'corrupt-disk',
      question: later`What if the log on a server’s disk is corrupted?`,
      answer: later`Raft assumes that a disk keeps what was written, so implementations add checksums. Cutting off damaged entries isn’t safe if the server had confirmed them: replace it by a new member.`,
      related: [{ scenario: 'old-backup' }, { scenario: 'failed-write' }],
    },
    {
      id: 'restore-from-backup',
      question: later`Can I restore one server from a backup and let it rejoin?`,
      answer: later`A restored server has forgotten what it confirmed since the backup, so committed writes can be lost. Add it as a new member instead, or restore the backup into a whole new cluster.`,
      section: 'dissertation §3.8',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @30 start n1 a
          @150 backup n2; cut n1 > n3; start n1 b
          @270 crash n2; restore n2
          @290 restart n2; crash n1; heal
          @310 timeout n3
          @335 start n3 c`),
        from: 150,
        stops: [
          {
            at: 268,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`b is committed, because n1 and n2 have it.`,
            facts: ['committed b on 2', 'n3.lastIndex = 1'],
          },
          {
            at: 305,
            show: ['logs', 'terms'],
            about: 'log of n2',
            line: later`n2 returns from a backup without b, and n1 crashes.`,
            facts: ['n2.lastIndex = 1', 'n1.role = down'],
          },
          {
            at: { when: 'committed c on 2', plus: 45 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`The restored n2 has helped to elect n3, which lacked b. Now c has the place of the committed b.`,
            facts: ['leader n3', 'committed c on 2', 'violation'],
          },
        ],
      },
      related: [{ scenario: 'old-backup' }, { scenario: 'forced-recovery' }],
    },
  ],
};
