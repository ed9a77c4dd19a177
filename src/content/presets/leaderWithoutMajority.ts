import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §6.2: CheckQuorum, and what happens without it. */
export const leaderWithoutMajority: Preset = {
  id: 'leader-without-majority',
  chapter: 'Faults',
  title: 'A leader that keeps its clients waiting',
  summary: later`It has lost its majority and doesn’t know. With CheckQuorum, it steps down.`,
  text: `raft 1
title A leader that keeps its clients waiting
retry 5000

note First, n1 is elected leader of five servers. Next, it loses its links to the others, but not to the client c1.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 150
cut n1 <> rest
call c1 put x 2

note c1 asks n1 to set x to 2. n1 accepts the request, but can’t reach a majority to commit it.
await leader n2, n3, n4, n5

note The other four servers have elected a new leader. n1 doesn’t know, and c1 is still waiting for its answer.
wait 1000
expect n1.role = leader
expect value x=1 on servers

note A second later, n1 still thinks that it’s the leader, and c1 is still waiting.
wait 300
heal

note The links are back. n1 hears of the new leader, and c1 gets its answer from that one.
await answered within 1000
await value x=2 on servers

note c1 has its answer from the new leader. Next, the same with CheckQuorum.
wait 300
switch check-quorum on
let old = leader
cut $old <> rest
call c1 put x 3

note c1’s leader has lost its links, too, and c1 is waiting again.
await $old.role != leader within 700

note No majority has answered the leader for an election timeout, so it steps down. c1 can look for another one.
await answered within 1500
expect value x=2 on $old

note c1 has found the next leader. It didn’t have to wait until the links are repaired.
wait 200
heal

note The links are back, so the old leader can catch up. In the end, x is 3 on all servers.
await value x=3 on servers
expect no violation
expect linearizable
end
`,
};
