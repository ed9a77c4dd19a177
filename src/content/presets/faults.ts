// The presets about how many faults a cluster survives, and bad clocks and networks.
import { later } from '../../translations/translate.ts';
import type { PresetSource } from './preset.ts';

export const FAULTS: readonly PresetSource[] = [
  // §5.1: the system is available as long as a majority is up.
  {
    id: 'quorum-lost',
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
  },
  // At most one of two sites has a majority, so it takes three to survive the loss of any site.
  {
    id: 'two-sites',
    summary: later`The cluster survives the loss of the smaller one, but not of the larger one.`,
    text: `raft 1
title Two data centres

note n1, n2 and n3 are in one data centre, and n4 and n5 in another. First, n1 is elected leader.
timeout n1
await leader n1
wait 200
crash n4, n5
call c1 put x 1

note The smaller data centre is down. The larger one has a majority, so it can still commit x = 1.
await answered
expect committed x=1 on 1
wait 200
restart n4, n5

note n4 and n5 are back, and catch up.
await value x=1 on servers
wait 200
crash n1, n2, n3
call c1 put x 2

note Now the larger data centre is down. c1 wants to set x to 2.
wait 600
expect no leader
expect open of c1 = 1

note Two of five servers are no majority. n4 and n5 can’t elect a leader, so c1 has to wait.
wait 400
restart n3

note n3 restarts. If it were in a third data centre, it would have kept running.
await leader

note There’s a leader again. With 2, 2 and 1 servers in three data centres, any two of them have a majority.
await answered
await value x=2 on n3, n4, n5
wait 200
expect no violation
expect linearizable
end
`,
  },
  // Shows that four servers survive no more crashes than three.
  {
    id: 'odd-number',
    summary: later`Four servers survive one crash, just as three do. And they can split into two useless halves.`,
    text: `raft 1
title Why an odd number of servers?
nodes 4  latency 15  retry 5000

note A majority of four servers is three. First, n1 is elected leader.
timeout n1
await applied 1 on 4
wait 100
crash n4

note One server is down, but the others can still commit. A cluster of three would survive that, too.
call c1 put x 1
await answered
expect committed x=1 on 1
wait 200
crash n3

note A second server has crashed, and the client sends another write.
call c1 put x 2
wait 400
expect open of c1 = 1
expect n1.commitIndex = 2

note Two servers are down, and nothing can be committed. So the fourth server didn’t help. It takes five to survive two crashes.
wait 300
restart down

note Both servers restart, and the write is committed.
await answered
await value x=2 on servers
wait 100
let k = leader.commitIndex
partition n1, n2 | n3, n4
call c1 put x 3

note All four are back, but now the network splits them into two halves.
wait 800
expect open of c1 = 1
expect count of leaders = 1
expect leader.commitIndex = $k

note Neither half has a majority, so both are stuck. If an odd number of servers splits in two, one side has a majority.
wait 300
heal

note The network has healed, so the servers can commit again.
await leader
await answered
wait 200
expect no violation
expect linearizable
end
`,
  },
  // Shows that a cluster of two survives no crash.
  {
    id: 'two-servers',
    summary: later`A majority of two is both, so one crash stops the cluster.`,
    text: `raft 1
title Only two servers
nodes 2  latency 15

note A majority of two servers is both of them. First, n1 is elected leader, and a client sets x to 1.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 100
crash n1
call c1 get x

note n1 has crashed. n2 has all the data, but it needs two votes to lead.
await n2.currentTerm >= 4
expect no leader
expect open of c1 = 1

note n2 is alone and loses every election. It must not go on by itself: n1 might only be cut off, and do the same.
wait 300
restart n1

note n1 is back, so there’s a majority again.
await answered
expect answer c1 = 1
wait 200
expect no violation
end
`,
  },
  // A slow clock breaks the timing requirement of §5.6: heartbeats must come well within the election timeout.
  {
    id: 'slow-clock',
    summary: later`Its heartbeats come too late, so the others elect a new leader.`,
    text: `raft 1
title A leader with a slow clock

note First, n1 is elected leader of five servers. It sends a heartbeat every 50 ms.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 150
clock n1 10%

note The clock of n1 slows down to a tenth. Now it sends a heartbeat only every 500 ms.
await leader n2, n3, n4, n5
await n1.role = follower

note Another server timed out and was elected. n1 noticed nothing, but stepped down as soon as it saw the higher term.
call c1 put x 2
await answered

note A slow clock can cost time and a leader, but never a committed entry. Raft’s safety doesn’t depend on clocks.
wait 200
expect n1.currentTerm >= 2
expect no violation
expect linearizable
end
`,
  },
  // Lost, duplicated and late messages only slow Raft down (§5.5).
  {
    id: 'lossy-network',
    summary: later`Messages are lost, late or doubled. The answers are still correct.`,
    text: `raft 1
title An unreliable network
clerks 3  latency 5..60  loss 10%  duplicate 5%

note Here one message in ten is lost, one in twenty arrives twice, and some overtake others.
await leader

note The servers have elected a leader anyway. Three clients read and write.
workload words until 4000
@4000 link all loss 0% duplicate 0% latency 10..30

note The network is reliable again. Clients resend what was lost, and every request runs only once.
await answered
wait 300
expect no violation
expect linearizable
end
`,
  },
  // Random client load with random faults, as in the labs' hardest tests.
  {
    id: 'storm',
    summary: later`Crashes, pauses and partitions at random. Are all answers still correct?`,
    text: `raft 1
title Random faults
clerks 3  seed 7  latency 5..40  loss 2%  disk 2..8  snapshot 2000

note First, the servers elect a leader.
await leader

note Three clients read and write. Meanwhile, servers crash, pause and come back, and the network fails, all at random.
workload words until 10000
nemesis every 200..600 until 10000

@10100 note The random faults are over. The network still loses 2% of the messages. Did all clients see one consistent store?
wait 300
await leader
await answered
expect no violation
expect linearizable
end
`,
  },
];
