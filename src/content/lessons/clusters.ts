// Lessons on sharding: more data than one group of servers can handle.

import { later } from '../../translations/translate.ts';
import type { Chapter } from './lesson.ts';

export const SHARDS_CHAPTER: Chapter = {
  id: 'clusters',
  title: later`More than one group`,
  lessons: [
    {
      id: 'shards',
      title: 'Sharing the data',
      summary: later`One leader can’t handle everything. Split the data between several groups.`,
      text: `raft 1
title Sharing the data
nodes 3  shards 4  clerks 2  latency 5  retry 100

timeout n1, n4, n7, s1
await leader
call c2 join 100
await answered
await settled
call c1 put pet cat
call c1 put city Oslo
call c1 put color red
call c1 put drink tea
await answered

show servers
about group 100
stop The servers of group 100 store all data. Every change goes through their leader, so more servers wouldn’t make them faster.

about group 100 | group 101 | group 102
stop So the data is split into parts, called shards. Here there are four, and each can be in another group.

show servers, logs
about group 0
stop The shard controller, a group with a log of its own, decides which group has which shard. Each decision is a numbered configuration, or config.

show servers, messages
about group 100 | group 101
question Now group 101 joins. How many of the four shards will move to it? {
  choice All four
    if moved = 4
    because Then group 100 would have nothing left to do.
  choice Two
    if moved = 2
    because Now each group has two. Fewer wouldn’t be fair, and more would be wasted work.
  choice One
    if moved = 1
    because Then group 100 would still have three of four.
}
call c2 join 101
await answered
await settled
reveal

show servers, clients, messages
about group 102
goal Let group 102 join as well. {
  reach owned 102 > 0
  reach settled
  hint Click the name of group 102 in the picture.
  hint Choose Join.
  solve call c2 join 102
}

show servers, clients
about group 100 | group 101 | group 102
stop Four shards and three groups: one group has two. The controller moves only as many shards as it needs to.

show servers, clients, messages
about group 100
question All servers of group 100 crash. What still works? {
  choice Nothing
    if open = 2
    because The groups don’t need each other for their daily work.
  choice The shards of the other groups
    if open = 1
    because Each group works for itself. Only requests for the shards of group 100 have to wait.
  choice Everything
    if open = 0
    because Only group 100 has the data of its shards.
}
crash group 100
call c1 put pet dog
call c2 put drink milk
wait 300
reveal

about group 100
goal c2 has its answer, but c1 needs a shard of group 100. Restart the group, so that its data is available again. {
  reach answered
  reach leader
  hint Click its servers one by one.
  solve restart group 100
}
await value pet=dog on group 100

show servers, clients
about group 100 | group 101 | group 102
stop Remember: each shard belongs to one group, and each group is a Raft cluster. The controller decides who has what.
end
`,
    },
    {
      id: 'moving-a-shard',
      title: 'Moving data while it’s in use',
      summary: later`A shard moves to another group while a client writes to it. See why nothing gets lost.`,
      text: `raft 1
title Moving data while it’s in use
nodes 3  shards 2  groups 2  clerks 2  latency 8  retry 100

timeout n1, n4, s1
await leader
call c2 join 100, 101
await answered
await settled
call c1 put pet cat
await answered
await value pet=cat on group 100

show servers, clients
about group 100
stop A client has saved pet = cat. This key is in shard 0, which belongs to group 100.
call c2 move 0 to 101
await leader of 100.config = 2

show servers, clients, logs
about leader of 100
stop The next configuration gives shard 0 to group 101. So group 100 stops serving it. That’s an entry in its log, like every change.
call c1 append pet fish
wait 3

show servers, clients, logs, messages
about c1, leader of 100
question Right now, a client wants to append “fish” to pet. What will happen? {
  choice It gets an error
    if answer c1 = none
    because Its request is refused for the moment, but the client asks again and again.
  choice It has to wait a little
    if answer c1 = cat
    because Nobody serves the shard while it moves. As soon as group 101 has it, the client gets its answer there.
}
await answered c1
reveal

about leader of 101
stop Group 100 has sent the shard. Group 101 has put it into its own log, and has served it since that entry was committed.

about c1, leader of 100
stop Group 100 logged the request, too, but refused to carry it out. So the client asked the controller who has the shard now.

show servers, logs, requests
about entry 4 of group 101
stop The shard’s entry also told group 101 which requests have run. So nothing happens twice, even during a move.
await settled

show servers, clients, logs, messages
about group 100 | group 101
goal Now let group 100 have everything: remove group 101. {
  reach owned 100 = 2
  reach settled
  hint Click the name of group 101 in the picture.
  hint Choose Leave.
  solve call c2 leave 101
}

about group 100 | group 101
stop Remember: a shard is frozen, sent and served again. Every step is in a log, so the move goes on after a crash.
end
`,
    },
  ],
};
