// Lessons on membership changes: one server at a time, or several by joint consensus.

import { later } from '../../translations/translate.ts';
import type { Chapter } from './lesson.ts';

export const MEMBERS_CHAPTER: Chapter = {
  id: 'members',
  title: later`Changing the servers`,
  lessons: [
    {
      id: 'add-a-server',
      title: 'Adding a server',
      summary: later`A cluster gets another server while it’s working. See why that server shouldn’t count at once.`,
      text: `raft 1
title Adding a server
nodes 3  spares 2  latency 10  election 900..1200  retry 5000

timeout n1
await leader n1
call c1 put x 1
await value x=1 on n1, n2, n3
wait 60

show servers, messages
about n4
stop n4 is running, but it isn’t a member of the cluster. It has no vote, and nobody sends it anything.
add n4
await voters = n1, n2, n3, n4
wait 60

show logs
about entry 3 of n1, n2, n3, n4
stop The leader has added n4. The list of members is in the log, like all data: this entry is the new list.

show logs, messages
about log of n4
stop So n4 is a member now, and the leader has sent it the whole log.

show servers, messages
about n1, n2 | n3, n4
question Now n3 and n4 crash. Are n1 and n2 enough to commit another entry? {
  choice Yes
    if answered
    because Of three servers, two were enough. Now there are four.
  choice No
    if open = 1
    because More than half of four servers is three. With a fourth server, a majority is larger, too.
}
crash n3, n4
call c1 put x 2
wait 80
reveal

show servers, clients, logs, messages
about n3, n4
goal The client is still waiting. Help it with as little as possible. {
  reach answered
  hint One more server is enough.
  hint Click n3 or n4 to restart it.
  solve restart any down
}
restart down
await value x=2 on n1, n2, n3, n4
wait 60

show servers, clients, logs
about n5
stop As a member, n5 would count at once, even with an empty log. Until it had caught up, it could hold up the others.

show servers, clients, logs, messages
about n5
goal So add n5 as a learner first: it gets the log, but nobody waits for it. {
  reach n5.commitIndex = n1.commitIndex
  reach voters = n1, n2, n3, n4
  hint Click n5.
  hint Choose Add as a learner.
  solve add n5 as learner
}
wait 60

about n5
goal n5 has the whole log. Now give it a vote. {
  reach voters = n1, n2, n3, n4, n5
  hint Click n5 again: it’s in the same menu.
  solve promote n5
}

about servers
stop Remember: the list of members is in the log. A new server should get the log first, and then a vote.
end
`,
    },
    {
      id: 'replace-servers',
      title: 'Replacing two servers at once',
      summary: later`Old computers make way for new ones. See how both decide together for a moment.`,
      text: `raft 1
title Replacing two servers at once
nodes 3  spares 2  latency 5  election 120..200  retry 5000  check-quorum on

timeout n1
await leader n1
call c1 put x 1
await value x=1 on n1, n2, n3
add n4, n5 as learner
await value x=1 on servers
wait 60

show servers
about n1, n2, n3 as "old list" | n1, n4, n5 as "new list"
stop n2 and n3 are old computers. n4 and n5 will replace them. Only n1 is on both the old and the new list.

about n2, n3 as "old majority" | n4, n5 as "new majority"
stop If n4 and n5 became voters before the others knew, they could elect a leader by the new list, n2 and n3 by the old.

show servers, terms
about n2, n3 as "old majority" | n4, n5 as "new majority"
stop Each pair is a majority of its list: two of three. These majorities don’t overlap, so there could be two leaders in one term.
replace n2, n3 by n4, n5
await joint
wait 2

show servers, logs, terms
about n1, n2, n3 | n1, n4, n5
stop So n1 first logs both lists together: joint consensus. During it, every decision needs a majority of the old list and of the new.

show servers, terms, messages
about n1, n2, n3 | n1, n4, n5
question Right now, somebody switches off n2 and n3. Can n1, n4 and n5 complete the change? {
  choice Yes
    if voters = n1, n4, n5
    because All new servers agree, but they can’t decide alone yet.
  choice No
    if joint
    because It also takes a majority of the old servers. Of those, only n1 is running.
}
crash n2, n3
await n1.role != leader
reveal

about n2, n3
goal By an extra rule, CheckQuorum, n1 has stepped down: it heard from no majority of the old servers. Help the others to complete the change. {
  reach voters = n1, n4, n5
  hint Two of the three old servers have to be running.
  hint Click n2 or n3 to restart it.
  solve restart any down
}
wait 60
crash n2, n3

show servers, terms
about n1, n4, n5
stop Done: a newly elected leader has completed the change. n1, n4 and n5 are the cluster now, and n2 and n3 are switched off.

show servers, terms, messages
about n1
goal n1 is an old computer, too. Remove it. {
  reach voters = n4, n5
  hint Click n1.
  hint Choose Remove from the cluster.
  solve remove n1
}
crash n1

show servers, logs, terms
about n4, n5
stop n1 is switched off now. If a leader is removed, it leads until that is committed. Then the others elect a new one.

show servers, terms
about n4, n5
stop Remember: one server can be added or removed at a time. For more, the old and the new majority have to agree.
end
`,
    },
  ],
};
