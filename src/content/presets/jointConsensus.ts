import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Paper §6: joint consensus, with a leader that crashes in the middle. */
export const jointConsensus: Preset = {
  id: 'joint-consensus',
  chapter: 'Adding and removing servers',
  title: 'Two servers are replaced at once',
  summary: later`Old and new servers decide together, even if the leader crashes in the middle.`,
  text: `raft 1
title Two servers are replaced at once
nodes 3  spares 2  check-quorum on

note First, n1 is elected leader. n4 and n5 will replace n2 and n3, so they get the log as learners first.
timeout n1
await leader n1
call c1 put x 1
await answered
add n4, n5 as learner
await value x=1 on servers
wait 200
replace n2, n3 by n4, n5
cut n2, n3, n4, n5 > n1
await joint

note n1 has begun the change. We’ve cut the links back to n1, so no answer arrives, and the change stays half done.
wait 100

note The members are changing. For now, every decision needs two majorities: 2 of n1, n2 and n3, and 2 of n1, n4 and n5.
wait 100
crash n1
heal

note n1 has crashed in the middle of the change. A new leader needs votes from the old and the new servers.
await leader
wait 20
await voters = n1, n4, n5
restart n1

note The next leader has completed the change, and n1 is back. Only n1, n4 and n5 have a vote now.
call c1 put x 2
await answered
await value x=2 on n1, n4, n5
wait 200
expect voters = n1, n4, n5
expect no violation
expect linearizable
end
`,
};
