// Lessons on how a leader commits a request, and why confirmed changes are never lost.

import { later } from '../../translations/translate.ts';
import type { Chapter } from './lesson.ts';

export const COMMITS_CHAPTER: Chapter = {
  id: 'commits',
  title: later`Never losing a change`,
  lessons: [
    {
      id: 'log-and-commit',
      title: 'The log',
      summary: later`Follow a client’s request until every server has carried it out.`,
      text: `raft 1
title The log
latency 40  election 900..1200  heartbeat 250  noop off

timeout n1
await leader n1
wait 90
link n1 <> n3 latency 45
link n1 <> n4, n5 latency 100
call c1 put x 7
await n1.lastIndex = 1
wait 22

show servers, clients, logs
about entry 1 of n1
stop Let’s follow one write closely. The client c1 wants x = 7, so the leader adds this change to its log, as an entry.

about entry 1 of n1
stop An entry’s place in the log is called its index. The leader’s data hasn’t changed yet, because a crash could destroy this only copy.
wait 12

show servers, clients, logs, messages
about entry 1 of n1
stop So n1 sends the entry to each follower, in a message called AppendEntries. Then it counts who confirms it. Two links are slow today.

about entry 1 of n1
question When will the leader tell the client that x = 7 is saved? {
  choice At once
    if count of servers with entry 1 = 1
    because Then the change would be lost if the leader crashed.
  choice When three servers have the entry
    if count of servers with entry 1 = 3
    because Three of five is a majority. That’s enough to be safe, and nobody has to wait for slow servers.
  choice When all five have it
    if count of servers with entry 1 = 5
    because Then a single slow or crashed server could stop everything.
}
await n1.commitIndex = 1
wait 8
reveal

show servers, clients, logs
about entry 1 of n1, n2, n3
stop A majority has stored the leader’s new entry, so the leader commits it. Now it can’t be lost, even if any two servers crash.

show servers, clients, logs, messages
about entry 1 of n1
stop The leader has also applied the entry: it has changed its data to x = 7. Then it answers the client.
await answered
wait 22

show logs, messages, commitIndex
about log of servers
stop The followers don’t know about the commit. n1 sends n2 its commitIndex, the last committed index, in its next heartbeat: an AppendEntries without entries.
await n2.commitIndex = 1
await n3.commitIndex = 1

show servers, clients, logs
about n1, n2, n3
stop Now n2 and n3 have applied it, too. Servers always apply the same entries in the same order, so they all get the same data.

about n1, n2, n3
stop The data, with the operations that change it, is called a state machine. Equal copies, fed by equal logs, are a replicated state machine.
let k = n1.commitIndex

show servers, clients, logs, messages
about c1
goal Send a request yourself, and follow it until it’s committed. {
  reach n1.commitIndex > $k
  reach answered
  hint Click the client c1.
  hint Choose Put x.
  solve call c1 put x 8
}

show servers, clients, logs
about log of servers
stop Remember: the leader logs a request and copies it. When a majority has this new entry, the leader commits it, applies it and answers.
end
`,
    },
    {
      id: 'after-a-crash',
      title: 'How many crashes are too many?',
      summary: later`Crash the leader, then more servers, and find out how many crashes are too many.`,
      text: `raft 1
title How many crashes are too many?
latency 10  election 100..200  heartbeat 30  noop off

timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers

show servers, messages
about n1
goal All five servers have x = 1. Crash the leader, n1. {
  reach no leader
  reach count of down >= 1
  hint Click n1.
  solve crash n1
}

show servers, terms, timers, messages
about up
question The others will only notice that no more heartbeats come. What will happen to x? {
  choice It stays 1
    if value x=1 on leader
    because The others have elected a leader that has every committed entry. Nothing that was confirmed is lost.
  choice It’s lost
    if value x=none on leader
    because x = 1 was on all five servers, not only on the leader.
}
await leader
wait 4
reveal
call c1 put x 2
wait 4

show servers, clients, terms, timers, messages
about c1, n1
question The client doesn’t know that n1 has crashed. It sends x = 2 to n1. What happens? {
  choice It gives up
    if open of c1 = 1
    because The client gets no answer from n1, but it doesn’t give up. It asks the next server.
  choice It finds the new leader
    if answered
    because A client that gets no answer asks another server. That server may tell it who leads.
}
await answered
await value x=2 on up
reveal

about followers
goal Four servers are left. Crash one more: a follower. {
  reach count of down = 2
  reach leader
  hint Click any follower.
  solve crash any follower
}
call c1 put x 3
wait 4

about up
question Three of five are left. Can the client still change x to 3? {
  choice Yes
    if answered
    because Three of five are a majority. They can elect a leader and commit entries.
  choice No
    if open of c1 = 1
    because Three of five are still a majority, so the service goes on.
}
await answered
reveal
crash any follower
call c1 put x 4
wait 4

about up
question Now a third server has crashed. Can the client change x to 4? {
  choice Yes
    if answered
    because Two of five aren’t a majority. They can’t commit anything.
  choice No
    if open of c1 = 1
    because Two of five aren’t a majority, so the entry can’t be committed. The client has to wait.
}
wait 146
reveal

about down
goal Help the client: restart a server. {
  reach count of up >= 3
  reach answered
  hint Click a server that has crashed.
  solve restart any down
}

show servers, clients, terms, timers
about up
stop Remember: a majority must be running and connected. Three servers survive one crash, five survive two, and seven survive three.
end
`,
    },
    {
      id: 'two-sides',
      title: 'The network splits',
      summary: later`See two leaders at once, and why only one of them can change anything.`,
      text: `raft 1
title The network splits
clerks 2  seed 7  latency 10  election 100..200  heartbeat 30  retry 5000  noop off

timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
partition n1, n2, c1 | n3, n4, n5, c2
wait 20

show servers, clients, messages
about n1, n2 | n3, n4, n5
stop The network has split. Messages reach only the servers on the same side. n1 still leads, but it has only one follower left.
call c1 put x 2
wait 4

show servers, clients, logs, terms, messages
about n1, n2, c1
question The client c1 sends x = 2 to n1. Will that be committed? {
  choice Yes
    if answered c1
    because n1 and n2 are only two of five. That’s not a majority.
  choice No
    if open of c1 = 1
    because Only n1 and n2 can store the entry. Without a majority, n1 has to wait, and so does the client.
}
wait 66
reveal
await leader n3, n4, n5
wait 4

about leader | n1
stop The other side heard no heartbeats, so it has elected a leader of its own. Now there are two leaders, in two terms.
call c2 put x 3 via leader
wait 4

about leader, c2
question The client c2 sends x = 3 to the new leader. Will that be committed? {
  choice Yes
    if answered c2
    because The new leader reaches three of five servers. That’s a majority.
  choice No
    if open of c2 = 1
    because This side has three of five servers, which is a majority.
}
await answered c2
await value x=3 on n3, n4, n5
reveal

show servers, clients, logs, terms
about n1, n2 | n3, n4, n5
stop Only one side can have a majority. There, x = 3 is committed. On the side of n1, x = 2 still waits.

show servers, clients, terms, messages
about n1, n2 | rest
goal Repair the network. {
  reach n1.role = follower
  hint Use the button “Repair the network”.
  solve heal
}
link c1 <> servers latency 120

about n1
stop Servers refuse every message from a term below their currentTerm. The old leader has seen a higher term, so it stepped down at once.

show logs, terms, messages
about entry 2 of n1, n2
question n1 and n2 still have the entry x = 2, which was never committed. What will happen to it? {
  choice Everybody gets it
    if value x=2 on n1, n2
    because It isn’t committed, and the new leader doesn’t have it.
  choice It’s replaced
    if value x=3 on n1, n2
    because The followers copy the log of their leader. Nobody was told that x = 2 was saved, so no promise is broken.
}
await value x=3 on n1, n2
reveal
link c1 <> servers latency 10
await answered
await value x=2 on servers

show servers, clients, logs, terms
about c1, leader
stop c1 had to ask again. This time it found the new leader, which has committed x = 2 as a new entry.

about servers
stop Remember: a leader without a majority can accept requests, but never commit them. When it sees a higher term, it steps down.
end
`,
    },
    {
      id: 'majorities-overlap',
      title: 'Why majorities are safe',
      summary: later`Any two majorities have a server in common. See how that one server protects your data.`,
      text: `raft 1
title Why majorities are safe
latency 20  election 20000..30000  retry 100  noop off

timeout n1
await leader n1
cut n1 <> n4, n5
call c1 put x 1
await value x=1 on n1, n2, n3

show logs
about entry 1 of n1, n2, n3
stop The leader n1 has committed its entry x = 1: three of five servers have it. n4 and n5 have heard nothing of it.
crash n1, n2
wait 20

about entry 1 of n3
stop n1 and n2 have crashed. Of the three servers that are left, only n3 has the entry.

show logs, messages
about log of n3, n4, n5
question n4 starts an election. It needs three votes. Will it win? {
  choice Yes
    if leader n4
    because Then the committed entry would be lost. n3 prevents that.
  choice No
    if n4.role = candidate
    because n5 votes for it, but n3 doesn’t: n3 has an entry that n4 is missing.
}
timeout n4
wait 50
reveal

show logs, terms, messages
about log of n3, n4
stop A server refuses its vote if its own log is newer. So only a server with all committed entries can win.

show servers, terms
about n1, n2, n3 as "stored it" | n3, n4, n5 as "asked to vote"
stop Why is there always such a server? Two majorities are three and three, but there are only five servers. Here, n3 is in both.

show servers, logs, terms, messages
about log of up
goal Choose a server that can win, and let it run out of time. {
  reach leader n3
  hint It needs the votes of all three servers.
  hint Which of them has the entry?
  hint Click n3 and choose Time out.
  solve timeout n3
}
call c1 get x
await answered

show servers, clients, logs, terms
about c1 | leader
stop n3 leads, and the client reads x = 1. The entry has survived two crashes.

show servers, logs, terms
about n1, n2, n3 as "stored it" | n3, n4, n5 as voted
stop Remember: any two majorities have a server in common. So every new leader has all committed entries. That’s called Leader Completeness.
end
`,
    },
  ],
};
