// The lesson that a new visitor sees first: all of Raft in one run. Each stop brings at most one new word.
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

show servers, messages
about leader
goal Five servers keep the same data: x = 1. Click the leader to crash it. {
  reach no leader
  reach count of down >= 1
  hint The leader is the square one. The round ones follow it.
  solve crash leader
}
await leader
wait 15
expect value x=1 on up

show servers
about leader
stop The other four notice the silence and elect a new leader. The data is still there: x = 1.
expect leader.currentTerm > 1

show servers, terms
about leader
stop Each election starts a new term, with a higher number and its own colour. n1 led term 1, and that is over.
wait 90

show servers, clients
about c1
goal Do four servers still work? Let their client, the program c1, put a new value into x. {
  reach leader.lastIndex = 2
  button Send x = 2
  solve call c1 put x 2 via leader
}
wait 4
expect value x=1 on up

show servers, clients, logs
about entry 2 of leader
stop The client c1 sends x = 2 to the leader, which adds it to a list of changes: its log. The data hasn’t changed yet.

show logs
about entry 2 of leader
question The leader copies this new entry to the other logs. But n1 is down. Can x change without it? {
  choice Yes
    if value x=2 on leader
    because It’s enough that a majority stores the entry: three of the five servers.
  choice No, all five must store it
    if value x=1 on leader
    because Then a single crash would stop everything.
}
await leader.commitIndex = 2
reveal
await answered c1

show servers, clients, logs
about entry 2 of up
stop A majority has stored the entry, so it’s committed: it will never be undone. The leader changes x, and the client gets its answer.
await value x=2 on up

show logs
about entry 2 of up
stop The followers hear of that, and apply the entry: they change x, and tick it off. The same entries always give the same data.

show servers, terms
about down
goal n1 has missed all this. Click the crashed server to restart it. {
  reach count of up = 5
  reach value x=2 on servers
  hint It’s n1, the one with the cross.
  solve restart n1
}
expect n1.role = follower
expect n1.currentTerm = leader.currentTerm

about n1
stop n1 hears of the newer term, follows the new leader, and catches up by itself. All five have x = 2.
wait 5
let old = leader
let near = any follower

about $old, $near
goal Networks fail, too. Make a partition: cut the leader and one follower off from the rest. {
  reach leader != $old
  button Split the network
  solve partition $old, $near, c1 | rest, c2
}
wait 15
expect $old.role = leader
expect leader.currentTerm > $old.currentTerm

about leader
stop The other three are a majority, so they elect a leader in a new term. The old leader can’t hear them, and thinks it leads.
call c1 put x 3 via $old
wait 4

show servers, clients, messages
about c1, $old
question c1 sends x = 3 to the old leader. Will that be committed? {
  choice Yes
    if $old.commitIndex = 3
    because A leader needs a majority.
  choice No
    if $old.commitIndex = 2
    because Only two servers can store it, and that’s no majority. So c1 gets no answer.
}
wait 66
expect open of c1 = 1
reveal
give-up c1

show servers, clients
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

show logs
about entry 3 of servers
stop Three servers have stored x = 4, so it’s committed. The other two have x = 3 in its place, and can’t apply it.

show servers, terms
about $old | leader
goal The partition made two leaders and two different logs. Repair the network, and see who gives way. {
  reach $old.role = follower
  button Repair the network
  solve heal
}
await value x=4 on servers
wait 5
expect count of leaders = 1

about $old
stop The old leader hears of the newer term, and steps down. Now there is one leader again.

show logs
about entry 3 of servers
stop The new leader’s entry has replaced the uncommitted one. No promise is broken, because that write never got an answer. All have x = 4.
wait 90

show servers
about followers
goal One problem is left: logs can’t grow for ever. Click a follower to crash it, so that it misses the next writes. {
  reach count of down = 1
  hint The followers are the round ones.
  solve crash any follower
}
let away = down
call c2 put x 5 via leader
call c2 put x 6 via leader
call c2 put x 7 via leader
await value x=7 on up
wait 15
expect leader.snapshotIndex = 6

show logs
about log of up
stop Three writes later, the running servers save space. They replace their entries with a snapshot: a copy of the data, x = 7.

show servers
about down
goal The crashed server needs entries that nobody has any more. Click it to restart it. {
  reach count of up = 5
  reach value x=7 on servers
  hint It’s the one with the cross.
  solve restart down
}
expect $away.snapshotIndex = 6

show logs
about log of $away
stop The leader sends it the snapshot instead. Once again, all five agree: x = 7.

show servers
about servers
stop Agreeing despite failures is called consensus. Raft does it for Consul, CockroachDB, TiKV and etcd, the database of Kubernetes.
end
`,
};
