import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Servers that disagree about who the members are: two were started with a list that is out of date. */
export const twoClusters: Preset = {
  id: 'two-clusters',
  chapter: 'Adding and removing servers',
  title: 'Two clusters by mistake',
  summary: later`Two old servers start again with an old list of the members, and elect a leader of their own.`,
  text: `raft 1
title Two clusters by mistake
nodes 3  spares 3  clerks 2  latency 10  election 5000..6000  check-quorum on

note n1, n2 and n3 are the members. n4 and n5 will replace n1 and n2, so they get the log first.
timeout n3
await leader n3
call c1 put x 1
await answered
add n4, n5 as learner
await value x=1 on n4, n5
wait 200
replace n1, n2 by n4, n5
await voters = n3, n4, n5

note n3, n4 and n5 are the cluster now. Next, somebody shuts down n1 and n2 and installs them again.
wait 150
crash n1, n2
wipe n1, n2
restart n1, n2
wait 150

note Their new disks were empty, and their settings still name the members of the first day: n1, n2 and n3.
timeout n1
await n1.role = leader
wait 150

note n1 and n2 are a majority of that old list, so they’ve elected a leader. Now two clusters run, and neither knows the other.
call c2 put x 2 via n1
await answered c2
call c1 get x via n3
await answered c1
expect answer c1 = 1
wait 200

note One client has set x to 2, and the other one still reads 1. The members must never come from an old list.
wait 150
crash n1, n2
add n6

note n1 and n2 are shut down. n6 was installed without a list, so it gets the members from n3, with the log.
await voters = n3, n4, n5, n6
await value x=1 on n6
wait 200
expect violation
end
`,
};
