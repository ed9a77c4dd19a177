import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §3.10 and §6.4.1 together: a transfer ends a lease. */
export const leaseHandedOver: Preset = {
  id: 'lease-handed-over',
  chapter: 'Reads',
  title: 'A lease that should have ended',
  summary: later`A leader hands over to another server but keeps its lease. Then both answer reads.`,
  text: `raft 1
title A lease that should have ended
clerks 2  latency 10  election 400..600  prevote on  lease-reads on

note Here, a leader that a majority follows gets a lease: an arc around it. While it lasts, the leader answers reads at once.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 300
transfer n2
wait 11
partition n1, c1 | rest

note n1 has asked n2 to take over, and is cut off. n2 is elected at once, as the old leader itself has asked for it.
await leader n2
call c2 put x 2 via n2
await answered c2
wait 50
call c1 get x

note n1 gave up its lease when it asked n2 to take over. So it doesn’t answer c1, who has to ask the others.
wait 300
heal
await answered c1
expect answer c1 = 2
expect no violation

note c1 has got the right answer from n2. Next, n2 hands back to n1.
await value x=2 on servers
wait 300
transfer n1
await leader n1
bug on lease-after-transfer

note Now the same with a bug: a leader that hands over to another server keeps its lease.
wait 200
transfer n2
wait 11
partition n1, c1 | rest

note Again, n1 has asked n2 to take over, and is cut off.
await leader n2
call c2 put x 3 via n2
await answered c2
wait 40
call c1 get x via n1
await answered c1
expect answer c1 = 2
expect violation I31

note n2 has set x to 3. But n1 still trusts its lease, and has told c1 that x is 2.
wait 200
end
`,
};
