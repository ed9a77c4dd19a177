import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Figure 2: "updated on stable storage before responding to RPCs". After a failed fsync nobody knows what is on the disk. */
export const failedWrite: Preset = {
  id: 'failed-write',
  chapter: 'Disks',
  title: 'A disk write fails',
  summary: later`A server that ignores the error confirms what it doesn’t have. It should stop.`,
  text: `raft 1
title A disk write fails
nodes 3  election 800..1200  retry 500

note First, n1 is elected leader of three servers. Then a client sets x to 1, but n3 can’t write this to disk, so it stops.
timeout n1
await leader n1
await n3.lastIndex = 1
wait 200
disk n3 failing
call c1 put x 1
await n3.role = down
await answered

note n3 has stopped and confirmed nothing. The others go on, and x is safe on two disks.
wait 300
restart n3

note n3 restarts and gets everything that it missed.
await value x=1 on servers
expect no violation
wait 300
bug on ignore-fsync-error

note Now the same with a bug: the servers ignore errors of their disks.
wait 200
cut n3 <> n1, n2
disk n2 failing

note n3 is cut off. A client sets x to 2. n2 can’t write this to disk, but confirms it.
call c1 put x 2
await answered
expect violation
wait 100
crash n1, n2

note The power fails on n1 and n2. Only n2 comes back. On its disk, x is still 1, and n3 has missed the change, too.
wait 300
restart n2
heal
timeout n2
await leader n2
wait 300
expect value x=1 on n2, n3

note x is 1 again. The client was told that it’s 2, but that write is gone.
wait 200
end
`,
};
