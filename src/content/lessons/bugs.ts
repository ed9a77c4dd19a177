// Lessons with buggy servers: the reader breaks a rule from the previous lesson. The stop before each goal also starts the goal's
// replay.

import { later } from '../../translations/translate.ts';
import type { Chapter, Lesson } from './lesson.ts';

/** This lesson needs only terms and votes, so it belongs to the chapter on elections. */
export const TWO_LEADERS_LESSON: Lesson = {
  id: 'two-winners',
  title: 'Break it yourself: two leaders',
  summary: later`One server has a bug: it votes for everybody. Use it to break Raft, and share the replay.`,
  text: `raft 1
title Break it yourself: two leaders
nodes 3  clerks 2  latency 20  election 20000..30000  retry 5000  noop off
bug vote-twice on n3

cut n1 <> n2

show servers, messages
about n3
stop n3 has a bug: it forgets its vote, so it votes for everybody who asks. And n1 and n2 can’t reach each other.

show servers, terms, timers, messages
about n1 | n2
goal Break Raft: make two leaders in the same term. {
  reach violation
  reach n1.role = leader
  reach n2.role = leader
  reach n1.currentTerm = n2.currentTerm
  hint n1 and n2 each need two votes: their own, and that of n3.
  hint Click n1 and choose Time out. Then do the same with n2.
  solve timeout n1
  solve +60 timeout n2
}
wait 10

about n1, n3 | n2, n3
stop Each got the vote of n3, so each has two of three votes. With one vote per term, only one could have won.
call c1 put x 1 via n1
call c2 put x 2 via n2
wait 20

show servers, clients, terms, timers, messages
about n1, c1 | n2, c2
question Now c1 sends x = 1 to n1, and c2 sends x = 2 to n2. What will happen? {
  choice One of them is refused
    if open = 1
    because Both leaders reach n3, so each thinks that it has a majority.
  choice The servers will disagree
    if n1.lastApplied + n2.lastApplied = 2
    because Each leader thinks that it alone decides, and each tells its client that the value is saved.
}
await answered
expect value x=1 on n1
expect value x=2 on n2
reveal

show servers, clients, terms, timers
about n1 | n2
stop n1 has x = 1, and n2 has x = 2. One small mistake in one server was enough.

show servers, clients, terms, timers, messages
about n3
stop Remember: a server must never forget its vote, not even in a crash. Otherwise it behaves just like n3.
end
`,
};

export const BUGS_CHAPTER: Chapter = {
  id: 'bugs',
  title: later`Break it again`,
  lessons: [
    {
      id: 'lose-a-change',
      title: 'Lose a confirmed change',
      summary: later`These servers don’t compare logs when they vote. Make them forget what they promised to keep.`,
      text: `raft 1
title Lose a confirmed change
latency 15  election 20000..30000  retry 100  noop off
bug no-log-check

timeout n1
await leader n1
cut n1 <> n4, n5
call c1 put x 1
await answered
crash n1
wait 20
heal
expect n4.lastIndex = 0
expect n5.lastIndex = 0

show servers, clients, logs
about entry 1 of n1, n2, n3
stop n1 committed x = 1, told the client, and crashed. The others have a bug: they vote without comparing logs.

show servers, clients, logs, messages
about log of up
goal Break Raft: get a leader elected that doesn’t have x = 1. {
  reach violation
  reach leader n4, n5
  hint Whose log is empty?
  hint Click n4 or n5, and choose Time out.
  solve timeout any up without entry 1
}
wait 6
call c1 get x via leader

about c1, leader
question The client was told that x = 1 is saved. Now it reads x. What does it get? {
  choice 1
    if answer c1 = 1
    because The new leader has never heard of x, and the others copy its log.
  choice There is no x
    if answer c1 = none
    because The new leader has never heard of x, and the others copy its log.
}
await answered
reveal

show logs, terms
about log of up
stop The confirmed change is gone from these logs. Without the bug, n2 and n3 would have refused their votes: their logs were newer.

show servers, terms
about servers
stop Many bugs like this one have been found in real programs. You can try more of them in Play, with “Add a bug”.
end
`,
    },
  ],
};
