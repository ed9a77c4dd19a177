// Lessons on what a service needs besides consensus: disks, client retries, fresh reads and snapshots.

import { later } from '../../translations/translate.ts';
import type { Chapter } from './lesson.ts';

/** Returns scenario lines in which a client sets x to each number from `first` to `last`. */
const writes = (first: number, last: number): string =>
  Array.from({ length: last - first + 1 }, (_, i) => `call c1 put x ${first + i}\nawait answered`).join('\n');

export const CLIENTS_CHAPTER: Chapter = {
  id: 'clients',
  title: later`A service to rely on`,
  lessons: [
    {
      id: 'on-disk',
      title: 'What must be on disk',
      summary: later`Switch the power off in the middle of a write. See what a server has to remember.`,
      text: `raft 1
title What must be on disk
nodes 3  latency 10  election 900..1200  retry 200

timeout n1
await leader n1
await n1.commitIndex = 1
disk servers 80
call c1 put x 1
await n2.lastIndex = 2
await n3.lastIndex = 2
wait 5

show logs
about entry 2 of n2, n3
stop n2 and n3 have received the entry x = 1, but only in memory. They don’t answer yet: first, their disks must write it.
await answered
await value x=1 on servers

show logs
about entry 2 of servers
stop Now it’s on the disks of n2 and n3, so they’ve confirmed it, and x = 1 is committed. Here comes the next change.
call c1 put x 2
await n2.lastIndex = 3
await n3.lastIndex = 3
wait 20

show logs, messages
about entry 3 of servers
question The disks are still writing x = 2 when the power fails. Which of the three entries will be left? {
  choice All three
    if n2.lastIndex = 3
    because Memory is empty after a power cut. Only what’s on disk is left.
  choice The first two
    if n2.lastIndex = 2
    because The last one was only in memory. That does no harm: nobody had been told that it was saved.
  choice None
    if n2.lastIndex = 0
    because The first two were on disk, and a disk keeps its data without power.
}
crash servers
wait 20
restart servers
reveal

show logs
about entry 2 of servers
stop So what was confirmed survives every power cut: x = 1 is in every log, because a server keeps its log on disk.

about log of servers
stop The data was only in memory. Each server will rebuild it from its log, as soon as a leader says what’s committed.

show logs, terms, disk
about servers
stop Two small things must be on disk, too: the current term, and the vote in it. With the log, they are the persistent state.
disk servers 0
link n2 <> n3 latency 60
timeout n1, n2
await n3.currentTerm = 2
expect n3.votedFor = n1
wait 4

show servers, terms, messages
about n1, n2, n3
stop Here’s why. n1 and n2 both want to lead. n3 has just voted for n1. The request of n2 hasn’t arrived yet.

about n3
question n3 crashes and restarts at once. Then the request of n2 arrives, for the same term. What does n3 do? {
  choice It votes for n2
    if n3.votedFor = n2
    because Then it would have voted twice, and there could be two leaders in one term.
  choice It refuses
    if n3.votedFor = n1
    because It has read its vote from its disk. If it had forgotten it, there could be two leaders in one term.
}
restart n3
wait 60
reveal
await leader
await n3.lastApplied >= 2

show servers, logs, terms
about leader, n3
stop Everything else can be found out again. A leader was elected and has said what’s committed, so n3 has its data back.
await answered
await value x=2 on servers
crash servers

show servers, logs, terms, messages
about down
goal The power has failed once more. Bring all servers back. {
  reach count of up = 3
  hint Click them one by one.
  solve restart servers
}
if no leader { timeout n1 }
await leader
await value x=2 on servers

show logs, terms, disk
about servers
stop Remember: when its term, its vote or its log changes, a server writes that to its disk before it answers.
end
`,
    },
    {
      id: 'ask-again',
      title: 'Asking twice',
      summary: later`An answer gets lost, so the client asks again. See why nothing happens twice.`,
      text: `raft 1
title Asking twice
nodes 3  latency 15  election 900..1200  retry 120

timeout n1
await leader n1
call c1 put x a
await answered
cut n1 > c1
call c1 append x b
await value x=ab on n1
wait 10

show servers, clients, messages
about link n1 <> c1
stop The client has appended b to x, and it worked: n1 has x = ab. But the answer got lost on its way.

about c1
stop The client can’t know that. Was its request lost, or only the answer? All it can do is ask again.

about c1, n1
question It sends the same request again. What will x be then? {
  choice ab
    if value x=ab on n1
    because Every request has a number. The servers remember the last one of each client and skip what they have already done.
  choice abb
    if value x=abb on n1
    because The servers recognise the second request by its number, and don’t carry it out again.
}
await n1.commitIndex = 4
wait 20
reveal
await n2.lastApplied >= 4
await n3.lastApplied >= 4

show logs, requests
about log of servers
stop Entries 3 and 4 have the same request number, 2. Each server remembers the last number that it ran, so it skips the repeat.

show servers, clients, messages
about link n1 <> c1
goal The client is still waiting. Repair its connection. {
  reach answered
  hint Use the button “Repair the network”.
  solve heal
}

about c1
stop Now it has its answer: the same one that got lost. So it can ask as often as it likes.

show logs, requests
about servers
question The leader crashes, and another one takes over. Will it also recognise an old request? {
  choice Yes
    if value x=abc on leader
    because The numbers of the requests are in the log, so every server knows them.
  choice No
    if value x=abcc on leader
    because Every server has applied the same log. So every server remembers the same requests.
}
cut n1 > c1
call c1 append x c
await value x=abc on servers
crash n1
timeout n2
await leader n2
await answered
reveal

show servers, clients, messages
about c1
stop Remember: a client asks until it gets an answer, and numbers its requests. So each request is carried out only once.
end
`,
    },
    {
      id: 'safe-reads',
      title: 'Reading the latest value',
      summary: later`A leader that was cut off still remembers old values. See why it doesn’t simply tell them.`,
      text: `raft 1
title Reading the latest value
clerks 2  latency 10  election 100..200  heartbeat 30  retry 5000

timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers

show servers, clients
about n1
stop n1 leads, and has x = 1. Next, n1 is cut off from the other servers, together with a client.
partition n1, c1 | n2, n3, n4, n5, c2
await leader n2, n3, n4, n5
call c2 put x 2
await answered c2

about n1, c1 | rest
stop On the other side, a new leader was elected. Then c2 changed the value to x = 2. n1 still has x = 1.
call c1 get x

show servers, clients, messages
about c1, n1
question c1 asks n1 for x. What does it get? {
  choice 1
    if answer c1 = 1
    because That would be wrong: x has been 2 for some time. So n1 must not answer from its own memory.
  choice 2
    if answer c1 = 2
    because n1 is cut off, so it can’t know the new value.
  choice No answer
    if open of c1 = 1
    because n1 can’t know whether it still leads. Before it answers, a majority has to confirm that.
}
wait 100
reveal

show servers, clients
about n1
stop A leader can be replaced without noticing. So even for a read, it first makes sure that a majority still follows it.

show logs, messages
about log of n1
stop The simplest way: it puts the read into its log like a write, and answers when that entry is committed.

show servers, clients, messages
about n1, c1 | rest
goal Help the client: repair the network, and wait for its answer. {
  reach answered
  hint Use the button “Repair the network”.
  solve heal
}

show history
about c1
stop Each bar is one request, until its answer. c1 got the latest value, x = 2, as from a single server. That’s called linearizable.
bug on local-read
partition leader, c1 | rest, c2
let old = leader
let t = leader.currentTerm
await leader.currentTerm > $t
call c2 put x 3 via leader
await answered c2

show servers, clients, messages
about $old | leader
stop Now these servers take a shortcut: they answer reads from memory. Again the leader and c1 were cut off, and the others elected another.
call c1 get x via $old

about $old, c1 | leader, c2
question c2 has just saved x = 3. Now c1 asks the leader that is cut off. What does it read? {
  choice 3
    if answer c1 = 3
    because The old leader doesn’t know the new value, and now it doesn’t ask anybody.
  choice 2
    if answer c1 = 2
    because The old leader tells what it remembers. The client can’t notice that this is out of date.
}
await answered c1
expect violation I31
reveal

show servers, clients, history
about $old | leader
stop Remember: only a leader that a majority has just confirmed can be sure that its value is the latest.
end
`,
    },
    {
      id: 'snapshots',
      title: 'Logs can’t grow for ever',
      summary: later`Servers replace old entries by a snapshot. See how one that was away for long catches up.`,
      text: `raft 1
title Logs can’t grow for ever
nodes 3  latency 5  election 900..1200  snapshot-every 6  retry 100

timeout n1
await leader n1
${writes(1, 4)}

show logs, messages
about log of servers
stop Each request adds an entry. Soon there would be millions, and a server would have to apply them all after each restart.

show logs
about log of servers
question The data is a single value: x. Do the servers need all these entries to know x? {
  choice Yes
    if n1.snapshotIndex = 0
    because What counts is the result. Once an entry is applied, its effect is part of the data.
  choice No
    if n1.snapshotIndex > 0
    because The data is the result of all applied entries. So a copy of the data can replace them.
}
call c1 put x 5
await n1.snapshotIndex > 0
await n2.snapshotIndex > 0
await n3.snapshotIndex > 0
reveal

show logs, terms
about log of servers
stop Each server has saved a snapshot: a copy of its data, with the index and term of the last applied entry. Those entries are deleted.

show servers, logs, terms, messages
about n3
goal Now crash n3, so that it misses something. {
  reach n3.role = down
  hint Click n3.
  solve crash n3
}
${writes(6, 12)}
await n1.snapshotIndex > 6
await n2.lastApplied = n1.lastApplied

show logs, terms
about log of n1, n3
stop The others went on, and the leader n1 has made another snapshot. It no longer has the next entry that n3 needs.

show logs, terms, messages
about log of n1, n3
question n3 restarts. How can it catch up? {
  choice With old entries
    if n3.snapshotIndex = 6
    because The leader has deleted them.
  choice With a snapshot
    if n3.snapshotIndex > 6
    because The leader sends its whole snapshot, in a message called InstallSnapshot. Then it sends the entries after it.
  choice Not at all
    if n3.role = down
    because The deleted entries aren’t needed: the snapshot contains their result.
}
restart n3
await n3.snapshotIndex > 6
wait 2
reveal
wait 7

about log of n1, n3
stop n3 has replaced its log by the snapshot. Now n1 sends it the entry after the snapshot, as usual.
await value x=12 on servers

show logs, terms
about log of servers
stop Remember: a snapshot replaces applied entries by their result. That’s called log compaction. Each server does it whenever its log gets too long.
end
`,
    },
  ],
};
