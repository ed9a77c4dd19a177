import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §4.2.2: a leader removes itself. */
export const removedLeader: Preset = {
  id: 'removed-leader',
  chapter: 'Adding and removing servers',
  title: 'The leader removes itself',
  summary: later`It leads until the others can do without it. If it hands over first, nobody waits.`,
  text: `raft 1
title The leader removes itself

note First, n1 is elected leader of five servers. Next, it removes itself.
timeout n1
await leader n1
call c1 put x 1
await answered
wait 100
remove n1
let removed = now
await n1.role = follower
crash n1

note n1 led until its removal was committed. Now it’s switched off, and the others notice only when an election timeout runs out.
await leader
expect now - $removed >= 100
await value x=1 on n2, n3, n4, n5
wait 100

note The second leader has to go, too. But this time, it hands over first.
wait 200
let old = leader
let t = leader.currentTerm
let asked = now
transfer any follower
await leader.currentTerm > $t
await leader.commitIndex = leader.lastIndex
expect now - $asked <= 200
remove $old
wait 100
crash $old
expect voters = up

note The old leader is switched off, too. The next one took over at once, so nobody waited for an election timeout.
wait 200
expect leader.currentTerm - $t = 1
expect no violation
end
`,
};
