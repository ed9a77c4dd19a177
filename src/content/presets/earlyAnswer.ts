import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** Dissertation §10.2.1: a leader counts its own copy when it is durable. etcd once forgot this for clusters of one server (etcd #14370). */
export const earlyAnswer: Preset = {
  id: 'early-answer',
  chapter: 'Disks',
  title: 'The answer came too early',
  summary: later`A leader counts its own copy before it’s on disk, and the client’s value is lost.`,
  text: `raft 1
title The answer came too early
nodes 1  election 500..800  disk 200  retry 1000
bug count-before-fsync

note A cluster can have a single server. This one has a bug: it counts an entry as stored while its disk is still writing.
timeout n1
await leader n1
wait 500
call c1 put x 1
await answered
expect answer c1 = ok

note The client has its answer: x is 1. But the disk is still writing.
wait 100
restart n1

note The power failed before the disk had finished. The server restarts and leads again.
timeout n1
await leader n1
wait 300
expect value x=none on n1
expect violation
bug off count-before-fsync

note The value that the client was told about is gone. Without the bug, the server answers when its disk has the entry.
call c1 put x 2
await n1.lastIndex = 3
wait 100
expect answers = 1
restart n1

note The power failed again, and the server restarted. This time, the client had no answer yet, so it asks again.
timeout n1
await answered
expect value x=2 on n1

note Now x is on the disk, and only then did the client get its answer.
wait 300
end
`,
};
