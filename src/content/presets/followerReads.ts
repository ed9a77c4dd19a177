import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §6.4, end: followers answer reads. */
export const followerReads: Preset = {
  id: 'follower-reads',
  chapter: 'Reads',
  title: 'A follower answers a read',
  summary: later`It asks the leader how new the answer must be, and waits until it has applied that much.`,
  text: `raft 1
title A follower answers a read
clerks 2  latency 10  election 300..600  heartbeat 100  follower-reads on

note Here, followers answer reads, too. First, n1 is elected leader, and x is set to 1.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 100
cut n1 > n3
call c2 put x 2
await answered c2
heal
expect value x=1 on n3
call c1 get x via n3

note x was set to 2, but n3 missed that. c1 asks n3, which asks the leader and then waits for what it lacks.
await answered c1
expect answer c1 = 2
expect no violation

note n3 answered as soon as it had the newest entry. So followers can take over work from the leader.
await value x=2 on servers
wait 350
bug on read-before-apply

note Now the same with a bug: followers don’t wait until their data is new enough.
wait 200
cut n1 > n3
call c2 put x 3
await answered c2
heal
call c1 get x via n3

note x was set to 3, and n3 missed that again. After that, c1 asked n3 for x.
await answered c1
expect answer c1 = 2
expect violation I31
wait 100

note c1 was told that x is 2. The leader had told n3 how new the answer must be, but n3 didn’t wait.
wait 200
end
`,
};
