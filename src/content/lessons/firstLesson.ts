// The lesson that a new visitor sees first: all of Raft in one run. Each stop brings at most one of Raft's words.
// The sentence after a task is read while the task's result plays, so it tells that in the present tense. The questions and
// their reasons are short, because a phone shows them below both the ring and the logs.
// Who wins an election, and in which term, depends on the moment of the reader's clicks. So the texts name no server but n1.

import { later } from '../../translations/translate.ts';
import type { Lesson } from './lesson.ts';

export const TEN_MINUTES_LESSON: Lesson = {
  id: 'crash-the-leader',
  title: 'Raft in ten minutes',
  summary: later`Crash the leader, write, split the network and repair it: all of Raft in one run.`,
  text: `raft 1
title Raft in ten minutes
clerks 2  latency 10  election 60..190  heartbeat 30  snapshot-every 6  noop off

timeout n1
await leader n1
call c1 put x 1 via n1
@85 expect value x=1 on servers

show servers, messages, plain
about leader
goal Five servers keep the same data: x = 1. Click the leader to crash it. {
  reach no leader
  reach count of down >= 1
  hint The leader is the square one. The round ones follow it.
  solve crash leader
}
await leader
wait 35
expect value x=1 on up

about leader
stop The dots were the leader’s heartbeat messages. They stop, so the others elect a new leader. The data is still there: x = 1.
expect leader.currentTerm > 1

show servers, terms
about leader
stop Each election starts a new term, with a higher number and its own colour. n1 led term 1, and that is over.
wait 96

show servers, clients
about c1
goal Do four servers still work? Let their client, the program c1, put a new value into x. {
  reach leader.lastIndex = 2
  button Send x = 2
  solve call c1 put x 2 via leader
}
wait 4
expect value x=1 on up

show servers, clients, logs, messages
about entry 2 of leader
stop The client c1 sends x = 2 to the leader, which adds it to a list of changes: its log. The data hasn’t changed yet.

show servers, logs, messages
about entry 2 of leader
question The leader copies this new entry to the other logs. But n1 is down. Can x change without it? {
  choice Yes
    if value x=2 on leader
    because A majority is enough: three of the five servers.
  choice No, all five must store it
    if value x=1 on leader
    because Then a single crash would stop everything.
}
await leader.commitIndex = 2
reveal
await answered c1

show servers, clients, logs
about entry 2 of up
stop The leader hears that a majority has stored its new entry, so it’s committed: it will never be undone. Now the client gets its answer.
await value x=2 on up

show servers, logs
about entry 2 of up
stop The followers hear of that, and apply the entry: they change x, and tick it off. The same entries always give the same data.

about down
goal n1 has missed all this. Click the crashed server to restart it. {
  reach count of up = 5
  reach value x=2 on servers
  hint It’s n1, the one with the cross.
  solve restart n1
}
expect n1.role = follower
expect n1.currentTerm = leader.currentTerm

about log of n1
stop n1’s log has survived the crash. The new leader sends the missing entry, and n1, now a follower, rebuilds its data from the log.
wait 15
let old = leader
let near = any follower
let before = elections

about $old, $near
goal Networks fail, too. Make a partition: cut the leader and one follower off from the rest. {
  reach elections > $before
  button Split the network
  solve partition $old, $near, c1 | rest, c2
}
wait 5

show servers, logs, timers, messages
about servers
stop The arcs are timers of random length. Every heartbeat restarts them, but three servers now hear nothing. The first to run out asks for votes.
await leader != $old
wait 15
expect $old.role = leader
expect leader.currentTerm > $old.currentTerm

show servers, logs, terms, timers
about leader
stop Whoever gets three votes, counting its own, has a majority and leads. If nobody does, they try again. The old leader still thinks it leads.
call c1 put x 3 via $old
wait 4

show servers, clients, logs, messages
about c1, $old
question c1 sends x = 3. Can the old leader commit it? {
  choice Yes
    if $old.commitIndex = 3
    because A leader needs a majority.
  choice No
    if $old.commitIndex = 2
    because Only two of five can store it, so c1 gets no answer.
}
wait 66
expect open of c1 = 1
reveal
give-up c1

show servers, clients, logs
about c2
goal c1 gives up. Now try the other side: let the client c2 write to the new leader. {
  reach value x=4 on leader
  reach answered c2
  button Send x = 4
  solve call c2 put x 4 via leader
}
await applied 3 on 3
wait 5
expect value x=2 on $old, $near

about entry 3 of servers
stop Three servers store x = 4, so it’s committed. The other two have x = 3 in its place, and can’t apply it.

show servers, logs, terms
about $old | leader
goal The two leaders’ logs now differ. Repair the network, and see who gives way. {
  reach $old.role = follower
  button Repair the network
  solve heal
}
await value x=4 on servers
wait 5
expect count of leaders = 1

about $old
stop The old leader hears of the newer term, and steps down. The new leader’s x = 4 replaces the uncommitted x = 3.

show servers, logs
about entry 3 of $old, $near
stop So x = 3 is lost, because it never reached a majority. No promise is broken: that write never got an answer.
wait 90

about followers
goal What if a server stays away for longer? Click a follower to crash it, so that it misses the next writes. {
  reach count of down = 1
  hint The followers are the round ones.
  solve crash any follower
}
let away = down
call c2 put x 5 via leader
call c2 put x 6 via leader
call c2 put x 7 via leader
await value x=7 on up
wait 5
expect leader.snapshotIndex = 6

about log of up
stop Logs can’t grow for ever. After three more writes, the running servers replace their entries with a snapshot: a copy of the data.

about down
goal The crashed server has missed three entries. How can it catch up now? Click it to restart it. {
  reach count of up = 5
  reach value x=7 on servers
  hint It’s the one with the cross.
  solve restart down
}
expect $away.snapshotIndex = 6

about log of $away
stop The leader no longer has those entries, so it sends its snapshot instead. Once again, all five agree: x = 7.

show servers
about servers
stop Agreeing despite failures is called consensus. Raft does it for Consul, CockroachDB, TiKV and etcd, the database of Kubernetes.
end
`,
};
