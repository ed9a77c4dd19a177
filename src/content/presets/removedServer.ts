import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §4.2.3: a removed server disturbs the others, unless they stay with their leader. */
export const removedServer: Preset = {
  id: 'removed-server',
  chapter: 'Adding and removing servers',
  title: 'A removed server disturbs the others',
  summary: later`Nobody tells it that it’s gone. With CheckQuorum, the others ignore it.`,
  text: `raft 1
title A removed server disturbs the others
nodes 4

note First, n1 is elected leader of four servers. Next, it removes n4 from the cluster.
timeout n1
await leader n1
await applied 1 on 4
wait 100
remove n4
await voters = n1, n2, n3

note n4 isn’t a member any more, but it doesn’t know. It only notices that the leader is silent.
await n4.role = candidate
wait 40
await n1.role = follower

note n1 stepped down because n4 had started an election with a higher term. Next, CheckQuorum is switched on, which prevents that.
wait 300
switch check-quorum on
await leader
wait 700
await leader
let old = leader
let t = leader.currentTerm

note Now CheckQuorum is on. Servers that hear from a leader ignore n4, whatever its term is.
wait 1500
expect leader $old
expect leader.currentTerm = $t
expect no violation
end
`,
};
