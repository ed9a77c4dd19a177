import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** §5.1: the system is available as long as a majority is up. */
export const quorumLost: Preset = {
  id: 'quorum-lost',
  chapter: 'Faults',
  title: 'Too many crashes',
  summary: later`Two of five servers may be down. With three, nothing can be committed.`,
  text: `raft 1
title Too many crashes

note Five servers keep working if any two of them crash. First, n1 is elected leader.
timeout n1
await leader n1
wait 150
crash n4, n5

note n4 and n5 have crashed. Three of five servers are left, which is still a majority.
wait 100
call c1 put x 1
await answered
expect committed x=1 on 1

note The write was committed as usual. Next, a third server crashes.
wait 150
crash n3

note Three servers are down. n1 still leads, but only n2 can store its entries. Two of five isn’t a majority.
wait 100
call c1 put x 2
wait 600
expect n1.role = leader
expect n1.commitIndex = 2
expect n1.lastIndex >= 3

note Half a second later, the second write still isn’t committed. Raft has to wait: with no majority, the write could be lost.
wait 200
restart n3

note n3 has restarted. Three of five servers are up, and that’s a majority again.
await answered
await value x=2 on n1, n2, n3

note The write is committed. It’s in the log several times, because the client kept sending it, but it ran only once.
wait 200
restart down

note The last two servers restart and get the entries they missed.
wait 120
await value x=2 on servers

note All five servers are up to date again.
wait 200
expect no violation
expect linearizable
end
`,
};
