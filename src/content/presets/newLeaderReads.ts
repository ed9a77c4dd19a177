import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §6.4: a new leader doesn't know yet what is committed. */
export const newLeaderReads: Preset = {
  id: 'new-leader-reads',
  chapter: 'Reads',
  title: 'A new leader reads too early',
  summary: later`It doesn’t know yet what is committed. First, it has to commit an entry of its own.`,
  text: `raft 1
title A new leader reads too early
clerks 2  latency 10  read-index on

note First, n1 is elected leader. c2 sets x to 1, and then to 2.
timeout n1
await leader n1
call c2 put x 1
await value x=1 on servers
wait 100
call c2 put x 2
await answered c2
crash n1

note c2 has been told that x is 2, and n1 has crashed. The others have that entry, but don’t know that it’s committed.
wait 100
timeout n2
await leader n2
cut n2 <> n3, n4, n5
wait 15
heal
call c1 get x via n2

note n2 leads now. c1 asks it for x, but has to wait until n2 has committed an entry of its own.
await n2.commitIndex = n2.lastIndex
await answered c1
expect answer c1 = 2
expect no violation

note With its own entry, n2 has committed all earlier ones, too. So it knew that x is 2, and told c1.
wait 200
restart n1
bug on read-too-early

note n1 is back. Now the same with a bug: a new leader answers reads before it has committed an entry of its own term.
await value x=2 on servers
wait 200
call c2 put x 3
await answered c2
crash n2

note c2 has been told that x is 3, and n2 has crashed.
wait 100
timeout n3
await leader n3
cut n3 <> n1, n4, n5
wait 15
heal
call c1 get x via n3
await answered c1
expect answer c1 = 2
expect violation I31

note n3 leads now, and didn’t wait. It has the new entry, but still thought that x is 2, and told c1 so.
wait 200
end
`,
};
