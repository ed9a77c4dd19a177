import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** §5.1, Figure 2: persistent state must survive. A disk that is wiped or older than it was breaks that promise. */
export const oldBackup: Preset = {
  id: 'old-backup',
  chapter: 'Disks',
  title: 'A server comes back from an old backup',
  summary: later`It has forgotten what it had confirmed, and a committed value is gone.`,
  text: `raft 1
title A server comes back from an old backup
nodes 3  spares 1  election 800..1200  retry 500

note First, three servers elect a leader, and a client sets x to 1. n1 and n2 store that, but n3 misses it.
timeout n1
await leader n1
await n3.lastIndex = 1
wait 100
cut n3 <> rest
call c1 put x 1
await answered
await value x=1 on n1, n2
wait 100
crash n2
heal

note n2 has crashed and won’t be repaired. A new server, n4, takes its place. It starts with an empty disk.
wait 200
replace n2 by n4
await voters = n1, n3, n4
wait 200
crash n1

note n1 has crashed, too. But x is safe: n3 and n4 have it.
timeout n3
await leader n3
await value x=1 on n3, n4
expect no violation
wait 200
restart n1

note n1 restarts. All three members have x.
await value x=1 on n1
wait 100
backup n4

note Now the same with a backup. Somebody copies the disk of n4. After that, x is set to 2, but n1 misses it.
wait 100
cut n1 <> rest
call c1 put x 2
await answered
await value x=2 on n3, n4
expect no violation
wait 100
crash n4
restore n4

note n4 has crashed and is restored from the backup. There, x is still 1.
wait 200
crash n3
restart n4
heal

note n4 restarts, but n3 crashes. n1 and n4 don’t know that x is 2, and they elect a leader.
timeout n1
await leader n1
wait 300
expect value x=1 on n1, n4
expect violation

note The new value is gone, because n4 has forgotten what it had confirmed. Raft can’t repair this.
wait 300
end
`,
};
