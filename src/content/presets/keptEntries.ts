import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Production systems keep some of the entries that their snapshot covers (etcd: SnapshotCatchUpEntries). */
export const keptEntries: Preset = {
  id: 'kept-entries',
  chapter: 'The log',
  title: 'A snapshot for two missing entries',
  summary: later`If some old entries stay in the log, a short absence costs little.`,
  text: `raft 1
title A snapshot for two missing entries
nodes 3  bandwidth 10

note First, three servers elect a leader, and a client stores a long text on them.
timeout n1
await leader n1
repeat 5 {
  call c1 append diary "Call me Ishmael. Some years ago, never mind how long precisely, having little or no money in my purse, and nothing particular to interest me on shore, I thought I would sail about a little and see the watery part of the world. "
}
await applied 6 on 3
wait 100
crash n3

note n3 crashes and misses two short entries. Meanwhile, the others take a snapshot and delete their old entries.
call c1 put x 1
call c1 put x 2
await value x=2 on n1, n2
snapshot n1, n2
wait 100
let b = bytes of n1
restart n3

note n3 restarts. It has missed only two entries, but n1 no longer has them in its log.
await n3.snapshotIndex = 8
wait 100
expect bytes of n1 - $b > 1000

note So n1 had to send its snapshot with the whole store, although n3 lacked only two entries.
wait 200
change snapshot-keep 5
crash n3

note n3 crashes again. But from now on, up to five old entries stay in the log after a snapshot.
call c1 put x 3
call c1 put x 4
await value x=4 on n1, n2
snapshot n1, n2
wait 100
let b = bytes of n1
restart n3

note n3 restarts. The hatched entries are in the snapshot, but n1 still has them in its log, too.
await value x=4 on n3
wait 100
expect n3.snapshotIndex = 8
expect bytes of n1 - $b < 1000

note So n1 sent only the two entries that n3 lacked.
wait 200
expect no violation
expect linearizable
end
`,
};
