// The presets about a sharded store.
import { later } from '../../translations/translate.ts';
import type { PresetSource } from './preset.ts';

export const SHARDS: readonly PresetSource[] = [
  // Groups join and leave under load, and shards that don't move stay available (lab 4B, challenge 2).
  {
    id: 'join-and-leave',
    summary: later`Three groups share the data. One of them leaves while a client works.`,
    text: `raft 1
title Shards move between groups
nodes 3  shards 4  clerks 2

note There are three groups of three servers, and a controller that records which group owns which shard. Each elects a leader.
await leader

note Every key belongs to one of four shards. At first, no group owns a shard, so c2 adds group 100.
wait 100
call c2 join 100
await answered c2
await settled

note Group 100 owns all four shards. c1 starts to read and write keys.
call c1 put pet cat
call c1 put city Oslo
call c1 put color red
call c1 put drink tea
await answered
workload c1 words keys 4 gap 5..20 get 1 put 2 append 0
wait 100
call c2 join 101, 102

note c2 adds groups 101 and 102. The controller gives each a fair share and moves as few shards as possible.
await answered c2
wait 50
expect balanced 100, 101, 102
expect moved least

note A shard that moves is frozen, sent, and served again once its new owner has committed it. The others stay available.
await settled
wait 100
call c2 leave 100

note Group 100 leaves, and the others take over its shards. If c1 asks the wrong group, it gets the new configuration.
await answered c2
await settled
expect owned 100 = 0
expect balanced 101, 102
wait 200
workload off
call c1 get color
await answered

note Every request was answered and ran exactly once, as if there were only one store.
wait 200
expect no violation
expect linearizable
end
`,
  },
  // A group refuses a shard that it doesn't own, and the client asks the controller again (lab 4B).
  {
    id: 'old-configuration',
    summary: later`It asks a group that no longer owns the key, and finds the new owner.`,
    text: `raft 1
title A client with an old configuration
nodes 3  shards 4  groups 2  clerks 2

note First, two groups join. c1 wants to write the key pet, which is in shard 0. The controller says that group 100 owns it.
await leader
call c2 join 100, 101
await answered
await settled
call c1 put pet cat
await answered
wait 150
call c2 move 0 to 101

note c2 moves shard 0 to group 101. Nobody tells c1.
await answered c2
await settled
call c1 append pet fish

note c1 wants to append to pet. It still has the old configuration, so it asks group 100.
wait 110

note Group 100 no longer owns the shard and refuses. c1 gets the new configuration from the controller, then asks group 101.
await answered

note It’s still the same request with the same number. However often c1 sends it, it runs only once.
await value pet=catfish on group 101
wait 200
expect value pet=none on group 100
expect answer c1 = cat
expect no violation
expect linearizable
end
`,
  },
  // Two groups swap shards, processing one configuration at a time (lab 4B).
  {
    id: 'shards-exchanged',
    summary: later`They move in opposite directions, and the groups never wait for each other.`,
    text: `raft 1
title Two groups swap shards
nodes 3  shards 4  groups 2  clerks 2

note First, two groups join. Group 100 gets shards 0 and 1, and group 101 gets shards 2 and 3.
await leader
call c1 join 100, 101
await answered
await settled
call c1 put pet cat
call c2 put drink milk
await answered
wait 150
call c1 move 0 to 101
call c2 move 3 to 100

note Two clients act at once. One moves shard 0 to group 101, the other moves shard 3 to group 100.
await answered

note The controller makes one change after the other. Each group finishes configuration 2 before it starts on configuration 3.
wait 100
await settled

note Shard 0 moved first, then shard 3, so the groups never waited for each other. Shards 1 and 2 stayed available.
wait 150
expect shard 0 at 101
expect shard 3 at 100
call c1 append pet fish
call c2 append drink shake
await answered

note Everything written before the swap is still there, and the new owners accept new writes.
await value pet=catfish on group 101
await value drink=milkshake on group 100
wait 200
expect no violation
expect linearizable
end
`,
  },
  // A group crashes before it sends its shards. Pending moves are replicated state, so the next leader continues them (lab 4B).
  {
    id: 'group-dies',
    summary: later`All its servers are down. The other groups keep working.`,
    text: `raft 1
title A group crashes before it hands over its shards
nodes 3  shards 6  clerks 2

note First, three groups join, and each gets two of the six shards. The key color is in shard 0, and pet in shard 2.
await leader
call c1 join 100, 101, 102
await answered
await settled
call c1 put pet cat
call c2 put color red
await answered
wait 150
call c2 leave 101

note Group 101 leaves. Its shards, 2 and 3, have to move to the other two groups.
await leader of 101.config = 2
crash group 101

note Group 101 froze its shards, then all its servers crashed. The only copies are on their disks.
wait 300

note The other groups still serve their own shards: c2 can write color. But c1 has to wait for pet.
call c1 append pet fish
call c2 put color blue
await answered c2
wait 200
expect open of c1 = 1
expect answer c2 = ok
restart group 101

note Group 101 restarts. Its next leader sees in the replicated state that two shards still have to move.
await answered
await settled

note Both shards have moved with all their data, and the new owner of pet has answered c1.
wait 200
expect owned 101 = 0
expect answer c1 = cat
expect no violation
expect linearizable
end
`,
  },
  // A shard moves away and back, and its client sessions move with it (lab 4, challenge 1).
  {
    id: 'shard-comes-back',
    summary: later`A request whose answer was lost on the way still runs only once.`,
    text: `raft 1
title A shard moves away and back
nodes 3  shards 4  groups 2  clerks 2

note First, two groups join. Group 100 gets shards 0 and 1, and a client writes the key pet, which is in shard 0.
await leader
call c1 join 100, 101
await answered
await settled
call c1 put pet cat
await answered
wait 150
call c2 move 0 to 101

note Shard 0 moves to group 101. Once it’s committed there, group 100 deletes its copy.
await answered c2
await settled
await value pet=none on group 100
await value pet=cat on group 101
wait 150
cut group 101 > c1
call c1 append pet fish

note c1 appends “fish” to the key pet at group 101. The append works, but the answer is lost, so c1 will ask again.
await value pet=catfish on group 101

note Before c1 asks again, shard 0 moves back. The numbers of all requests that already ran move with it.
call c2 move 0 to 100
await answered c2
await settled
await value pet=none on group 101
await value pet=catfish on group 100

note c1 asked again, this time group 100. The group recognised the request and didn’t append “fish” twice.
await answered
await value pet=catfish on group 100
heal
wait 200
expect answer c1 = cat
expect no violation
expect linearizable
end
`,
  },
  // A client crashes while it moves shards, and another client finishes the move (6.5840 of 2025, lab 5B).
  {
    id: 'carrier-dies',
    summary: later`Another client finishes the work.`,
    text: `raft 1
title A client crashes while moving shards
nodes 3  shards 4  groups 2  controllers 1  handover clerk  clerks 3

note Here clients move the shards, not the groups. c1 adds group 100, which gets all four shards.
await leader
call c1 join 100
await answered
call c2 put color green
call c3 put drink milk
await answered
wait 150
let applied = leader of 100.commitIndex
call c1 join 101

note c1 adds group 101. It announces configuration 2, then moves shards 2 and 3 to the new group, one at a time.
await leader of 100.commitIndex > $applied
crash c1

note c1 crashes just after group 100 has frozen shard 2. Configuration 1 is still in force, and no group serves shard 2.
call c2 append color ish
call c3 append drink shake
await answered c3
wait 300
expect open of c2 = 1
expect config = 1

note c3 takes over. It finds that configuration 2 was announced but isn’t in force, and does the remaining steps.
call c3 recover
await shard 2 at 101

note Group 101 has shard 2 now. Shard 3 moves in the same way.
await answered c3
expect config = 2

note Configuration 2 is in force. c2 has waited all this time for shard 2, and now the new owner answers.
await answered c2
await settled
wait 300
expect answer c2 = green
expect value color=greenish on group 101
expect value drink=milkshake on group 101
expect no violation
expect linearizable
end
`,
  },
];
