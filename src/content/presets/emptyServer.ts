import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §4.2.1: a new server counts at once, so it should be a learner first. */
export const emptyServer: Preset = {
  id: 'empty-server',
  chapter: 'Adding and removing servers',
  title: 'A new server holds up the others',
  summary: later`It counts before it has the log. As a learner, it catches up first.`,
  text: `raft 1
title A new server holds up the others
nodes 3  spares 1  latency 10  election 400..600

note First, three servers elect a leader. n4 is a spare server with an empty log, and its connection is slow.
link n1 <> n4 latency 250
timeout n1
await leader n1
call c1 put x 1
await answered
wait 100
crash n3

note n3 has crashed. n1 and n2 are still a majority of three. Next, the leader adds n4.
wait 200
let t = now
add n4
call c1 put x 2
wait 30

note n4 is a member at once, so every commit needs three of four servers. With n3 down, everybody waits for n4.
await answered
expect now - $t >= 500

note n4 has the log now, and x = 2 is committed at last. Next, n4 starts over as a learner.
wait 200
remove n4
await voters = n1, n2, n3
crash n4
wipe n4
restart n4
add n4 as learner

note n4 restarts with an empty disk and joins as a learner. Meanwhile, c1 sets x to 3.
let t = now
call c1 put x 3
await answered
expect now - $t < 200
wait 100

note x = 3 is committed already. A learner gets the log, but nobody waits for it.
await n4.commitIndex >= n1.commitIndex
wait 700
promote n4
await voters = n1, n2, n3, n4

note n4 has caught up, so it got its vote without holding anybody up.
wait 200
expect no violation
expect linearizable
end
`,
};
