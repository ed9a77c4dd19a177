// Lessons on reads that skip the log: how a leader avoids stale answers without writing an entry.

import { later } from '../../translations/translate.ts';
import type { Chapter } from './lesson.ts';

export const READS_CHAPTER: Chapter = {
  id: 'reads',
  title: later`Fast reads`,
  lessons: [
    {
      id: 'read-index',
      title: 'Reading without writing',
      summary: later`Most requests only read. See how a leader answers them without filling the log.`,
      text: `raft 1
title Reading without writing
clerks 3  latency 15  election 900..1200  retry 5000

timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
call c1 get x
await answered
wait 60

show logs
about log of servers
stop The key x was set and then read. The read is in the log, too, so every server has stored an entry that changes nothing.
switch read-index on
call c1 get x
wait 20

show servers, clients, timers, messages
about messages of n1
stop There’s a faster way, called ReadIndex. The leader only sends heartbeats, to find out whether the others still follow it.
await answered

show servers, clients, terms, timers, messages
about n1
stop A majority has answered. So there was no newer leader when c1 asked, and n1 could answer from its own data.
let i = n1.lastIndex

show servers, clients, logs
about log of n1
question Now the clients c1, c2 and c3 read x at the same time. By how much will the log grow? {
  choice By 3 entries
    if n1.lastIndex - $i = 3
    because That would be so if reads went through the log.
  choice By 1 entry
    if n1.lastIndex - $i = 1
    because The reads do share something, but no entry. They share a round of heartbeats.
  choice Not at all
    if n1.lastIndex = $i
    because These reads skip the log, and most of them even share a round of heartbeats.
}
call c1 get x
call c2 get x via n1
call c3 get x via n1
await answered
reveal
crash n3, n4, n5
call c1 get x
wait 60

show servers, clients, terms, timers, messages
about down
goal Three servers have crashed. n1 still leads, but c1 gets no answer. Help it with as little as possible. {
  reach answered
  hint n1 needs answers from a majority: three of five servers, itself included.
  hint Click one of the crashed servers to restart it.
  solve restart any down
}

show servers, clients, terms, timers
about up
stop One server was enough: with n1 and n2, that’s a majority.

show servers, clients, logs, terms, timers, messages
about n1
stop Remember: a leader can answer reads without the log, if a majority has just confirmed that it still leads.
end
`,
    },
    {
      id: 'new-leader-waits',
      title: 'What a new leader doesn’t know',
      summary: later`It has every committed entry, but doesn’t know which ones are committed.`,
      text: `raft 1
title What a new leader doesn’t know
clerks 2  latency 20  election 900..1200  retry 5000  read-index on

link c1 <> n2 latency 2
timeout n1
await leader n1
call c2 put x 1
await value x=1 on servers
wait 30
call c2 put x 2
await answered c2
crash n1

show servers, clients, logs
about entry 3 of n2, n3, n4, n5
stop n1 told c2 that x = 2 is saved, and then it crashed. The others have that entry, but haven’t heard that it’s committed.
timeout n2
await leader n2
wait 8
call c1 get x via n2

show servers, clients, messages
about n2, c1
question n2 has just been elected. Now c1 asks it for x. What happens first? {
  choice It answers 1
    if answer c1 = 1
    because c2 already knows that x = 2 is saved, so this would be out of date. n2 is more careful.
  choice It answers 2
    if answer c1 = 2
    because It has that entry, but it can’t know yet whether it’s committed. For all it knows, the entry could still get lost.
  choice It waits
    if open of c1 = 1
    because It can’t know yet which of its entries are committed. So it can’t know either whether x is 1 or 2.
}
wait 15
reveal

show logs, terms
about log of n2
stop So a new leader first adds an empty entry of its own term: the no-op. When that’s committed, everything before it is, too.
await answered c1
expect answer c1 = 2

show servers, clients, terms, messages
about n2, c1
stop Now n2 knows, and c1 has its answer: x = 2.
wait 60

show servers, clients, terms, timers, messages
about n3
goal Make n3 the leader, so that it has to do the same. {
  reach leader n3
  hint Click n3 and choose Time out.
  solve timeout n3
}
await n3.commitIndex = n3.lastIndex

show logs, terms, messages
about log of n3
stop n3 has added an empty entry, too, and can answer reads from now on.

about log of n3
stop Remember: a new leader answers reads only after it has committed an entry of its own term.
end
`,
    },
    {
      id: 'leases',
      title: 'A promise that expires',
      summary: later`With a lease, a leader answers at once. But it has to trust its clock.`,
      text: `raft 1
title A promise that expires
clerks 2  latency 10  election 250..450  prevote on  lease-reads on

timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 100

show servers, messages
about n1
stop The band around n1 is its lease. While it lasts, a majority refuses to elect anybody else. Their answers to heartbeats renew it.
partition n1, c1 | rest, c2
call c1 get x

show servers, clients, messages
about n1, c1 | rest
question n1 and c1 are cut off from the rest. Right after that, c1 asks n1 for x. Does it get an answer? {
  choice Yes
    if answered c1
    because The lease still runs, so there can’t be another leader, and x can’t have changed.
  choice No
    if open of c1 = 1
    because n1 can’t ask the others any more. But as long as its lease runs, it doesn’t have to.
}
wait 40
reveal
await leader n2, n3, n4, n5
call c2 put x 2 via leader
await answered c2
call c1 get x
wait 40

about n1 | leader
stop The lease has run out, so the others have elected a new leader, with x = 2. n1 can’t answer c1 any more.

about n1, c1 | rest
goal c1 has asked n1 again. Repair the network, so that c1 gets the new value. {
  reach answer c1 = 2
  hint Use the button “Repair the network”.
  solve heal
}
await value x=2 on servers
wait 50
let old = leader
let t = leader.currentTerm
clock leader 25%
wait 300

show servers, clients
about $old
stop A lease needs good clocks. The clock of this leader now runs at a quarter of its speed. Its lease lasts four times as long.
partition $old, c1 | rest, c2
await leader.currentTerm > $t
call c2 put x 3 via leader
await answered c2
call c1 get x via $old

show servers, clients, messages
about $old, c1 | leader
question This leader was cut off, too. The others elected a new one, with x = 3. c1 asks the old leader. What does it get? {
  choice 3
    if answer c1 = 3
    because The old leader is cut off, so it can’t know that value.
  choice 2
    if answer c1 = 2
    because Its slow clock says that the lease still runs. So it answers, but the value is out of date.
  choice No answer
    if open of c1 = 1
    because That would be right. But its slow clock says that the lease still runs.
}
wait 50
expect violation I31
reveal

show servers, clients, history
about $old | leader
stop Remember: a lease saves time, but only if all clocks run about equally fast. ReadIndex doesn’t need clocks.
end
`,
    },
  ],
};
