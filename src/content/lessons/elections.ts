// Lessons on why there are several servers, and how they elect a leader.

import { later } from '../../translations/translate.ts';
import { TWO_LEADERS_LESSON } from './bugs.ts';
import { TEN_MINUTES_LESSON } from './firstLesson.ts';
import type { Chapter } from './lesson.ts';

export const ELECTIONS_CHAPTER: Chapter = {
  id: 'elections',
  title: later`Choosing a leader`,
  lessons: [
    TEN_MINUTES_LESSON,
    {
      id: 'one-server',
      title: 'One server isn’t enough',
      summary: later`Crash the only server and see what its client gets.`,
      text: `raft 1
title One server isn’t enough
nodes 1  election 60..90  retry 80  noop off

timeout n1
call c1 put x 1
await answered

show servers
about n1
stop Why five servers? Let’s see what happens with a single one.

show servers, clients
about c1, n1
stop The client c1 has just saved a value on the server: x = 1. This is the only copy.

show servers, clients, messages
about n1
goal Click the server to crash it. {
  reach count of down = 1
  hint The server is n1.
  solve crash n1
}

about c1, n1
question The client wants to read x. What will happen? {
  choice It gets 1
    if answer c1 = 1
    because Only the crashed server knows x, and it can’t answer.
  choice It gets no answer
    if open of c1 = 1
    because The only server that knows x has crashed. The client can ask again, but nobody is there.
}
call c1 get x
wait 100
reveal

about n1
goal Bring the server back. {
  reach count of up = 1
  reach answered
  hint Click n1 again to restart it.
  solve restart n1
}

about c1, n1
stop Now the client has its answer: x = 1. The value was on the server’s disk, so the crash didn’t destroy it.

show servers, clients
about n1
stop But while the server was down, nobody could use it. And if its disk had failed, x would be lost. So Raft uses several.
end
`,
    },
    {
      id: 'choose-a-leader',
      title: 'How a leader is elected',
      summary: later`Watch five servers choose a leader. Then start an election yourself.`,
      text: `raft 1
title How a leader is elected
seed 3  noop off

wait 40

show servers, timers
about servers
stop Five servers have just started. None of them leads. Each waits a random time, its election timeout, and its arc shows how much is left.
let first = 0

show servers, timers, messages
about servers
question Who will be the first to run out of time? Look at the arcs. {
  choice n1
    if $first = 1
    because The server with the shortest arc is the first.
  choice n2
    if $first = 2
    because The server with the shortest arc is the first.
  choice n3
    if $first = 3
    because The server with the shortest arc is the first.
  choice n4
    if $first = 4
    because The server with the shortest arc is the first.
  choice n5
    if $first = 5
    because The server with the shortest arc is the first.
}
await elections >= 1
if n1.role = candidate { let first = 1 }
if n2.role = candidate { let first = 2 }
if n3.role = candidate { let first = 3 }
if n4.role = candidate { let first = 4 }
if n5.role = candidate { let first = 5 }
wait 8
reveal

about messages of servers
stop This server’s time is up: it starts an election. As a candidate, it votes for itself, and asks the others in messages called RequestVote.
await leader
wait 8

about leader
stop It got votes from a majority: at least three of five. So it’s the leader. The others are its followers.
wait 20

show servers, terms, timers
about servers
stop Every server is in term 1 now. The term is a number that goes up with each election. Each server keeps it as currentTerm.
wait 35

show servers, terms, timers, messages
about messages of leader
stop The leader sends short messages all the time: heartbeats. Each one restarts the followers’ timers, so nobody else starts an election.

show roles, terms
about leader
stop Every server has one of these three roles, and changes it only along an arrow. The leader was a follower first, and then a candidate.
let t = leader.currentTerm

show servers, terms, timers, messages
about followers
goal Start an election yourself: let a follower’s time run out. {
  reach leader.currentTerm > $t
  hint Click a follower.
  hint Choose Time out.
  solve timeout any follower
}
wait 8

show servers, terms, timers
about leader
stop A majority has voted again, in a new term. So a leader can be replaced, even if it hasn’t crashed.

show servers, terms, timers, messages
about servers
stop Remember: a server that hears no heartbeat for a while starts an election. With the votes of a majority, it becomes the leader.
end
`,
    },
    {
      id: 'terms',
      title: 'One vote in each term',
      summary: later`Find out why there can’t be two leaders in the same term.`,
      text: `raft 1
title One vote in each term
latency 20  election 600..900  noop off

timeout n1
await leader n1
wait 30

show servers, terms
about n1
stop n1 leads term 1. Every election starts a new term, and every term has its own colour.
pause n1

show servers, terms, timers, messages
about n1
stop n1 is paused: it does nothing, and messages to it must wait. Without its heartbeats, other servers will soon run out of time.
timeout n2
+5 timeout n3
wait 8

about n2 | n3
stop n2 and n3 ran out of time almost together. Both start an election in term 2, and vote for themselves.

about messages to n5
question Both ask n5 for its vote. The request from n2 arrives first. Who gets the vote? {
  choice n2
    if n5.votedFor = n2
    because A server has one vote in each term, and n2 was the first to ask for it.
  choice n3
    if n5.votedFor = n3
    because n5 has only one vote in term 2, and n2 was the first to ask.
  choice Both
    because A server has only one vote in each term.
}
wait 25
reveal
await leader n2
wait 8

about n2, n4, n5 | n3
stop n2 won with three votes of five. Nobody else can win this term, because each server remembers its one vote, as votedFor.

about n1 | n2
question n1 is going to continue. It still thinks that it leads. What will happen? {
  choice It leads again
    if leader n1
    because Its term is over. A newer term always wins.
  choice It becomes a follower
    if n1.role = follower
    because Every message carries a term. A server that sees a higher term than its own moves on to that term, as a follower.
  choice There are two leaders for good
    if n1.role = leader
    because n1 leads an older term than n2. The first message with a higher term ends that.
}
resume n1
wait 60
reveal

show servers, terms, timeline
about servers
stop Remember: a term is one round of leadership. It begins with an election and has at most one leader. That’s called Election Safety.
end
`,
    },
    TWO_LEADERS_LESSON,
    {
      id: 'split-votes',
      measurement: 'measure-randomness',
      title: 'When nobody wins',
      summary: later`Two candidates get half of the votes each. See how random timeouts break the tie.`,
      text: `raft 1
title When nobody wins
nodes 4  latency 24  noop off

link n1 <> n3 latency 10
link n2 <> n4 latency 10
timeout n1, n2
wait 8

show servers, timers, messages
about n1 | n2
stop Two of these four servers ran out of time at the same moment. Both ask the others for their votes.

about messages of n1, n2
question n1 reaches n3 first, and n2 reaches n4 first. Who will win? {
  choice n1
    if n1.role = leader
    because It has two votes, its own and that of n3. It needs three.
  choice n2
    if n2.role = leader
    because It has two votes, its own and that of n4. It needs three.
  choice Nobody
    if no leader
    because Each has two votes. More than half of four is three.
}
wait 45
reveal

show servers, terms, timers, messages
about n1, n3 | n2, n4
stop This is a split vote. Nobody can vote again in this term, so the servers need another election.

about n1 | n2
question Imagine that n1 and n2 wait equally long and then try again. What happens? {
  choice One of them wins
    if leader
    because They would ask at the same moment again, and share the votes again.
  choice The same again
    if no leader
    because Both ask at the same moment, so they share the votes again. This could go on for ever.
}
timeout n1, n2
wait 53
reveal

show servers, terms, timers
about servers
stop That’s why every server waits a random time. Then one is usually clearly first, and wins.

show servers, terms, timers, messages
about servers
goal Break the tie: let just one server run out of time. {
  reach leader
  hint Click any server.
  hint Choose Time out.
  solve timeout any server
}
wait 10

show roles, timeline, terms
about leader
stop This time, one server got a majority. The band shows terms without a winner: split votes cost time, but never put the data at risk.
end
`,
    },
  ],
};
