// The presets about common bugs.
import { later } from '../../translations/translate.ts';
import { figure8Broken } from './figure8.ts';
import type { PresetSource } from './preset.ts';

export const BUGS: readonly PresetSource[] = [
  // A server forgets its vote, so two leaders are elected in one term (§5.2).
  {
    id: 'two-leaders',
    summary: later`A server forgets that it has already voted, so two candidates win the same election.`,
    text: `raft 1
title Two leaders in one term
nodes 3  latency 60  election 500..900
bug vote-twice on n3

note n3 has a bug: it forgets who it voted for.
wait 150
timeout n1, n2
await n2.currentTerm = 1

note n1 and n2 ask for votes in the same term. Each has voted for itself and needs one more vote.
await violation
await n1.role = leader
await n2.role = leader
expect n1.currentTerm = 1
expect n2.currentTerm = 1

note n3 voted for both, so both lead term 1. They can now commit different entries at the same index.
wait 200
end
`,
  },
  // A replaced leader answers a read from its own outdated state (§8).
  {
    id: 'stale-read',
    summary: later`A leader that was cut off answers a read from its own memory. The value is out of date.`,
    text: `raft 1
title A stale read
clerks 2
bug local-read

note These servers have a bug: a leader answers reads from its own memory and doesn’t check that it still leads.
timeout n1
await leader n1
call c1 put x 1
await value x=1 on servers
wait 100
partition n1, c1 | n2, n3, n4, n5, c2

note n1 and c1 are cut off from the others. n1 doesn’t notice that.
await leader n2, n3, n4, n5
call c2 put x 2
await answered c2

note The other four servers have a new leader, and c2 has set x to 2.
wait 100
call c1 get x
await answered c1
expect answer c1 = 1
expect violation I31

note n1 told c1 that x is 1. Next, the same without the bug and with ReadIndex.
wait 300
bug off local-read
switch read-index on
heal

note The bug is gone, and the links are back. With ReadIndex, a leader asks the others before it answers a read.
await value x=2 on servers
call c1 get x
await answered c1
wait 300
let old = leader
let t = leader.currentTerm
partition $old, c1 | rest

note This time, c1 got the new value. Now it’s cut off again, together with its leader.
await leader.currentTerm > $t
call c2 put x 3 via leader
await answered c2
call c1 get x
wait 100

note Again, there’s a new leader. The old one asks the others whether it still leads, but nobody answers, so c1 has to wait.
wait 200
heal

note The links are back, so c1 gets its answer from the new leader: x is 3.
await answered c1
expect answer c1 = 3
wait 200
end
`,
  },
  figure8Broken,
  // Shows the bug in the dissertation's single-server membership change, found in 2015, and the same events without the bug.
  {
    id: 'change-too-early',
    summary: later`Two new leaders change the members at once, and a committed write is lost. Raft’s own design had this bug until 2015.`,
    text: `raft 1
title The members change too early
nodes 4  latency 10  election 5000..6000
bug early-change

note n1 becomes leader, is cut off, and removes n2 before it has committed anything.
timeout n1
await leader n1
partition n1 | n2, n3, n4
remove n2
wait 150

note Only n1 knows of the change. For n1, the members are n1, n3 and n4.
wait 100
timeout n2
await leader n2
partition n1 | n2, n3 | n4
remove n1
call c1 put x 1 via n2
await answered

note n2 is the new leader and has removed n1. x = 1 is committed by n2 and n3, two of the remaining three servers.
wait 200
partition n1, n4 | n2, n3
restart n1

note n1 restarts, and n4 votes for it: that’s two of its three members. n1 has never heard of x = 1.
timeout n1
wait 50
timeout n1
await n1.role = leader
wait 150
call c1 get x via n1
await answer c1 = none

note The client asks for x, and it’s gone. Before a new leader changes the members, it must commit an entry of its own.
wait 150
expect violation I29
expect violation I5
expect violation I30
expect violation I7
expect violation I6
expect violation I25
heal
add n2
await voters = n1, n2, n3, n4
await n2.commitIndex = n1.commitIndex
bug off early-change
crash n1

note The bug is gone, and all four servers are members again. n1 crashes and restarts, and the same happens once more.
wait 100
restart n1
timeout n1
await n1.role = leader
partition n1 | n2, n3, n4
remove n2
wait 150
expect n1.lastIndex - n2.lastIndex = 1

note n1 was elected, cut off, and asked to remove n2. This time, it refused, because it hadn’t committed anything in its term.
wait 150
timeout n2
await leader n2
await n2.commitIndex = n2.lastIndex
remove n1
await voters = n2, n3, n4
call c1 put x 2 via n2
await answered
partition n1, n4 | n2, n3
restart n1

note n2 has removed n1 and committed x = 2. n1 restarts and wants to lead, but needs three of four votes and only reaches n4.
timeout n1
wait 50
timeout n1
wait 50
expect n1.role = candidate
wait 150
call c1 get x via n2
await answer c1 = 2

note x = 2 is safe. Only one of the two changes could take effect.
wait 150
expect violation I10
expect violation I12
end
`,
  },
  // A group deletes a shard right after sending it, so a lost message loses the shard (lab 4, challenge 1).
  {
    id: 'deleted-on-send',
    summary: later`Groups delete shards once they’ve sent them. One lost message is enough.`,
    text: `raft 1
title A shard deleted too early
nodes 3  shards 4  groups 2  clerks 2
bug delete-on-send

note These groups have a bug: they delete a shard as soon as they’ve sent it. Group 100 owns shard 0, with the key pet.
await leader
call c1 join 100, 101
await answered
await settled
call c1 put pet cat
await answered
wait 150
cut group 100 > group 101
call c2 move 0 to 101

note Shard 0 has to move to group 101, but the network between the two groups fails.
await answered c2
await violation I35

note The message with the shard is lost, and group 100 has no copy left to send again.
wait 150
heal
call c1 get pet

note The network works again, but nobody can read pet. Group 101 waits for a shard that will never arrive.
wait 400
expect value pet=none on servers
expect open of c1 = 1
expect violation I35
end
`,
  },
  // Shows a common MapReduce bug: workers append directly to the final output files.
  {
    id: 'appended-output',
    summary: later`Workers append to files that others have read. The counts are wrong.`,
    text: `raft 1
title A task that runs twice counts twice
job wordcount  input text "the whale\\nthe sea\\nthe ship\\nthe whale\\nthe boat\\nthe crew\\n"  splits 2  reduces 3  workers 2  map-sleep 500  reduce-sleep 500
bug append-output

note These workers have a bug: they append output directly to the files that reduce tasks read. Each worker gets a map task.
await running of map >= 2
wait 100
pause w1

note w1 pauses in the middle of its map task. After ten seconds, the coordinator gives the task to w2.
await completed of map = 2 within 30000
resume w1

note All map tasks are done, and w2 starts on the reduce tasks. Now w1 resumes and appends the same words again.
wait 500

note The remaining reduce tasks read these words twice. Map 0 has “the” four times in its input, but eight times in its file.
await job done within 30000
expect violation M2
wait 1000
end
`,
  },
];
