import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** §5.3: entries travel, a majority commits, a server that was away catches up. */
export const replication: Preset = {
  id: 'replication',
  chapter: 'The log',
  title: 'How an entry gets committed',
  summary: later`Follow a client’s request into every server’s log.`,
  text: `raft 1
title How an entry gets committed

note Every server keeps a log of requests. Raft makes sure that all logs have the same entries in the same order.
timeout n1
await leader n1
await n5.commitIndex >= 1
wait 100

note n1 leads. Its log starts with an empty entry: every new leader first adds one in its own term.
wait 150
call c1 put x 1

note A client asks n1 to set x. n1 adds the entry to its own log, then sends it to the others.
await committed x=1 on 1
wait 50

note Once two followers have confirmed the entry, 3 of 5 servers have it. So n1 commits it, applies it and answers the client.
wait 120
await committed x=1 on 5

note The followers learn from the next message that it’s committed. They all apply the same entries in the same order.
wait 150
crash n5

note n5 has crashed. The other four carry on without it.
wait 100
call c1 put y 2
call c1 append x 23
call c1 put z 4
await answered
wait 150
expect n5.lastIndex = 2
restart n5

note n5 restarts. Its log was three entries behind, and n1 sends it what it missed.
await value z=4 on n5
wait 80

note n1 keeps track of how far each follower has come, so it sent exactly the entries that n5 had missed.
wait 150
expect value x=123 on servers
expect no violation
expect linearizable
end
`,
};
