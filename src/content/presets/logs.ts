// The presets about log replication.
import { later } from '../../translations/translate.ts';
import { figure7 } from './figure7.ts';
import { figure8 } from './figure8.ts';
import type { PresetSource } from './preset.ts';

export const LOGS: readonly PresetSource[] = [
  // For exercises by hand. Nothing in the script can fail, whatever the user does. With this seed, the first candidate wins.
  // The wait is a minute at the default speed. Playback pauses at the end only if the user hasn't acted by then.
  {
    id: 'plain-raft',
    summary: later`Five servers and their logs, for your own experiments. No clients, snapshots or no-ops.`,
    text: `raft 1
title Plain Raft
clerks 0  seed 106  noop off

note Write puts an entry straight into the leader’s log. To isolate it, first choose Disconnect in the leader’s menu. Play on before you reconnect.
wait 3000
expect no violation
end
`,
  },
  // §5.3: entries travel, a majority commits, a server that was away catches up.
  {
    id: 'replication',
    summary: later`Follow a client’s request into every server’s log.`,
    text: `raft 1
title How an entry gets committed

note Every server keeps a log of requests. Raft makes sure that all logs have the same entries in the same order.
timeout n1
await leader n1
await n5.commitIndex >= 1
wait 100

note n1 leads. Its log starts with an empty entry: every new leader first adds one in its own term.
wait 150
call c1 put color red

note A client asks n1 to set color to red. n1 adds the entry to its own log, then sends it to the others.
await committed color=red on 1
wait 50

note Once two followers have confirmed the entry, 3 of 5 servers have it. So n1 commits it, applies it and answers the client.
wait 120
await committed color=red on 5

note The followers learn from the next message that it’s committed. They all apply the same entries in the same order.
wait 150
crash n5

note n5 has crashed. The other four carry on without it.
wait 100
call c1 put pet cat
call c1 put color blue
call c1 put city Rome
await answered
wait 150
expect n5.lastIndex = 2
restart n5

note n5 restarts. Its log was three entries behind, and n1 sends it what it missed.
await value city=Rome on n5
wait 80

note n1 keeps track of how far each follower has come, so it sent exactly the entries that n5 had missed.
wait 150
expect value color=blue on servers
expect no violation
expect linearizable
end
`,
  },
  // Shows the two indexes that a leader keeps for each follower (§5.3).
  {
    id: 'next-and-match',
    summary: later`One is the leader’s guess. The other is what a follower has confirmed.`,
    text: `raft 1
title Why nextIndex and matchIndex differ
nodes 3  latency 50  election 2000..3000  heartbeat 250  noop off

note First, n1 leads and commits three entries. The last two don’t reach n3.
timeout n1
await leader n1
start n1 a
await committed a on 3
cut n1 <> n3
start n1 b
start n1 c
await committed c on 2
crash n1
timeout n2

note n2 has three entries, and n3 has one. The leader has crashed, and n2 starts an election.
await leader n2
expect n2.nextIndex for n3 = 4
expect n2.matchIndex for n3 = 0

note nextIndex is a guess: n2 hopes that n3 has everything, so it’s 4. matchIndex is what n3 has confirmed, so it’s 0.
await n2.nextIndex for n3 = 2
expect n2.matchIndex for n3 = 0

note n3 has refused, so the guess goes back to 2. matchIndex stays 0: nothing is confirmed yet.
await n2.matchIndex for n3 = 3
expect n2.nextIndex for n3 = 4

note n3 has confirmed entry 3. Now nextIndex is matchIndex plus one. Only matchIndex counts for a commit.
wait 100
end
`,
  },
  // §7: a follower so far behind that the entries it needs are gone.
  {
    id: 'snapshot-catch-up',
    summary: later`Logs are compacted, so a server that was down for long gets a snapshot.`,
    text: `raft 1
title Catching up with a snapshot
nodes 3  snapshot 350

note A log can’t grow for ever. Here, servers replace old entries with a snapshot when their log gets close to 350 bytes.
timeout n1
await leader n1
call c1 put color red
await value color=red on servers
wait 100
crash n3

note n3 has crashed. The other two servers carry on.
call c1 put name Ada
call c1 put city Paris
call c1 put color green
call c1 put pet cat
call c1 put city Rome
call c1 put color blue
call c1 put pet dog
call c1 put city Oslo
call c1 put name Alan
call c1 put color pink
call c1 put pet fish
await answered
await n1.snapshotIndex >= 5
await n2.snapshotIndex >= 5

note n1 and n2 have compacted their logs. A snapshot of the key/value store replaces the old entries.
wait 200
expect n3.snapshotIndex = 0
expect n3.lastIndex = 2
restart n3

note n3 restarts. It has missed so many entries that n1 has already deleted the first of them.
await n3.snapshotIndex >= 5
wait 60

note So n1 sent its snapshot: the whole store, and the index of the last entry it covers.
wait 150
await value pet=fish on servers
expect value color=pink on servers

note n1 sent the entries after the snapshot as usual. All three stores are the same again.
wait 200
expect no violation
expect linearizable
end
`,
  },
  // Production systems keep some of the entries that their snapshot covers (etcd: SnapshotCatchUpEntries).
  {
    id: 'kept-entries',
    summary: later`If some old entries stay in the log, a short absence costs little.`,
    text: `raft 1
title A snapshot for two missing entries
nodes 3  bandwidth 10

note First, three servers elect a leader, and a client stores a long text on them.
timeout n1
await leader n1
repeat 5 {
  call c1 append diary "Call me Ishmael. Some years ago, never mind how long precisely, having little or no money in my purse, and nothing particular to interest me on shore, I thought I would sail about a little and see the watery part of the world. "
}
await applied 6 on 3
wait 100
crash n3

note n3 crashes and misses two short entries. Meanwhile, the others take a snapshot and delete their old entries.
call c1 put x 1
call c1 put x 2
await value x=2 on n1, n2
snapshot n1, n2
wait 100
let b = bytes of n1
restart n3

note n3 restarts. It has missed only two entries, but n1 no longer has them in its log.
await n3.snapshotIndex = 8
wait 100
expect bytes of n1 - $b > 1000

note So n1 had to send its snapshot with the whole store, although n3 lacked only two entries.
wait 200
change snapshot-keep 5
crash n3

note n3 crashes again. But from now on, up to five old entries stay in the log after a snapshot.
call c1 put x 3
call c1 put x 4
await value x=4 on n1, n2
snapshot n1, n2
wait 100
let b = bytes of n1
restart n3

note n3 restarts. The hatched entries are in the snapshot, but n1 still has them in its log, too.
await value x=4 on n3
wait 100
expect n3.snapshotIndex = 8
expect bytes of n1 - $b < 1000

note So n1 sent only the two entries that n3 lacked.
wait 200
expect no violation
expect linearizable
end
`,
  },
  // Compares pipelining with sending one batch at a time, on links with high latency (dissertation §10.2).
  {
    id: 'long-way',
    summary: later`Waiting for each answer makes it slow. With a window, the leader doesn’t wait.`,
    text: `raft 1
title A long way between servers
nodes 3  latency 100  election 1500..2500  heartbeat 200  batch 1

note First, n1 is elected leader of three servers that are far apart. A message takes 100 ms.
timeout n1
await leader n1
await applied 1 on 3
wait 200
let t = now
repeat 6 { start n1 a* }

note n1 has six new entries. It sends one, waits for the answer, and sends the next.
await n1.commitIndex = 7 within 3000
expect now - $t >= 1200
await applied 7 on 3

note That took more than a second. Most of the time, the links were idle. Next, the same with a window of eight.
wait 300
change window 8
wait 500
let t = now
repeat 6 { start n1 b* }

note n1 doesn’t wait for answers now, so it sends all six entries at once.
await n1.commitIndex = 13
expect now - $t <= 250

note All six were committed after a single round trip.
await applied 13 on 3
wait 150
expect no violation
end
`,
  },
  // Figure 13 of the paper: snapshots in parts, and what happens when one blocks a slow link.
  {
    id: 'large-snapshot',
    summary: later`It makes a healthy leader step down. In parts, it doesn’t.`,
    text: `raft 1
title A snapshot that blocks heartbeats
nodes 3  latency 10  bandwidth 20  window 4

note First, n1 is elected leader of three servers with slow links. Then n3 crashes, and c1 writes a long text.
timeout n1
await leader n1
crash n3
repeat 10 {
  call c1 append diary "Call me Ishmael. Some years ago, never mind how long precisely, having little or no money in my purse, and nothing particular to interest me on shore, I thought I would sail about a little and see the watery part of the world. It is a way I have of driving off the spleen and regulating the circulation. Whenever I find myself growing grim about the mouth, whenever it is a damp, drizzly November in my soul, I go to sea. "
}
await answered
wait 100
snapshot n1, n2
restart n3

note n3 restarts. It needs the snapshot, which takes longer than an election timeout, and heartbeats have to wait behind it.
await n3.currentTerm >= 2 within 3000

note n3 heard nothing while the snapshot was on its way, so it starts an election. n1 is healthy, but has to step down.
await n1.role = follower within 1000
wait 100
crash n3
change chunk 500

note n3 is down again. From now on, leaders send snapshots in parts of 500 bytes.
timeout n2
await leader n2
let t = leader.currentTerm
wait 150
restart n3

note n3 restarts and gets the parts, one after the other. Heartbeats pass between them, so n3 keeps following.
await n3.role = follower
await n3.snapshotIndex >= 10 within 5000
expect leader.currentTerm = $t

note n3 has the whole snapshot, and this time, nobody had to be elected.
wait 200
expect leader.currentTerm = $t
expect no violation
expect linearizable
end
`,
  },
  figure7,
  figure8,
  // Shows why a new leader appends an empty entry (§5.4.2 and §8).
  {
    id: 'no-op',
    summary: later`Without an entry of its own term, a new leader can’t commit what it inherited.`,
    text: `raft 1
title What a no-op is for
nodes 3  latency 50  election 2000..3000  heartbeat 250  noop off

note These leaders append no empty entry after their election. n1 leads, and sends entry a to the others.
timeout n1
await leader n1
wait 110
start n1 a
await n1.commitIndex = 1
crash n1
expect count of up with entry 1 = 2
expect n2.commitIndex = 0

note n1 has committed a, and crashed before it could tell the others. They have the entry, but don’t know that it’s committed.
wait 150
timeout n2
await leader n2
wait 400
expect n2.matchIndex for n3 = 1
expect n2.commitIndex = 0

note n2 leads, and knows that a majority has a. But a is from an earlier term, so n2 can’t commit it by counting copies.
wait 300
switch noop on
timeout n3
await leader n3
expect n3.lastIndex = 2

note Now the same with a no-op. n3 has won the next term, and at once appends an empty entry of that term.
await n3.commitIndex = 2
expect committed a on 1

note A majority has the no-op. So n3 commits it, and a with it. No client had to write anything.
await applied 2 on 2
wait 100
expect no violation
end
`,
  },
];
