import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §3.10: the transfer of leadership, and what happens without it. */
export const plannedMaintenance: Preset = {
  id: 'planned-maintenance',
  chapter: 'Faults',
  title: 'Planned maintenance',
  summary: later`A leader hands over before it’s shut down, so its clients hardly notice.`,
  text: `raft 1
title Planned maintenance

note First, n1 is elected leader of five servers. Next, it’s shut down for an update.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 150
crash n1
let t = now
call c1 put x 2

note n1 is down. The others don’t know that it was planned. They only notice when an election timeout runs out.
await leader

note There’s a new leader. c1 has to find it, and has no answer yet.
await answered
expect now - $t >= 100

note A new leader has answered c1 at last. Next, n1 restarts, and that leader needs the update, too.
wait 200
let old = leader
restart n1
transfer n1
call c1 put x 3

note n1 is back. This time, it takes over before anything is shut down. It first gets what it has missed, and new requests wait.
await leader n1 within 300
wait 50

note n1 had the whole log, so the old leader asked it to take over. It was elected without any timeout.
await answered
wait 100
crash $old

note The old leader is shut down now. c1 doesn’t even notice: n1 answers at once.
let t = now
call c1 put x 4
await answered
expect now - $t <= 150
wait 200
restart down

note All servers are up again, and n1 still leads.
await value x=4 on servers
wait 150
expect leader n1
expect no violation
expect linearizable
end
`,
};
