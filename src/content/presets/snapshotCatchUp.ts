import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** §7: a follower so far behind that the entries it needs are gone. */
export const snapshotCatchUp: Preset = {
  id: 'snapshot-catch-up',
  chapter: 'The log',
  title: 'Catching up with a snapshot',
  summary: later`Logs are compacted, so a server that was down for long gets a snapshot.`,
  text: `raft 1
title Catching up with a snapshot
nodes 3  snapshot 500

note A log can’t grow for ever. Here, servers replace old entries with a snapshot when their log gets close to 500 bytes.
timeout n1
await leader n1
call c1 put x 0
await value x=0 on servers
wait 100
crash n3

note n3 has crashed. The other two servers carry on.
repeat 20 { call c1 append x .; await answered }
await n1.snapshotIndex >= 5
await n2.snapshotIndex >= 5

note n1 and n2 have compacted their logs. A snapshot of the key/value store replaces the old entries.
wait 200
expect n3.snapshotIndex = 0
expect n3.lastIndex = 2
restart n3

note n3 restarts. It has missed so many entries that n1 has already deleted the first of them.
await n3.snapshotIndex >= 5
wait 60

note So n1 sent its snapshot: the whole store, and the index of the last entry it covers.
wait 150
await value x=0.................... on servers

note n1 sent the entries after the snapshot as usual. All three stores are the same again.
wait 200
expect no violation
expect linearizable
end
`,
};
