// The presets about MapReduce.
import { later } from '../../translations/translate.ts';
import type { PresetSource } from './preset.ts';

export const JOBS: readonly PresetSource[] = [
  // A job on a real book, and a worker that dies in the middle of a task.
  {
    id: 'word-count',
    summary: later`Three workers count the words of Moby-Dick. One crashes in the middle of a task.`,
    text: `raft 1
title Counting the words of a book
job wordcount  splits 4  reduces 3  speed 200

note Three workers count the words of a book. Each map task counts one of its four parts.
await running of map = 3
wait 600

note Next, w1 crashes in the middle of a map task. The coordinator can’t tell whether a worker has crashed or is just slow.
wait 300
crash w1

note w1 has crashed. The others finish their map tasks and wait, because a reduce task needs the output of every map task.
await completed of map = 3
await running of map >= 1 within 20000

note After ten seconds without a result, the coordinator gave the task to another worker. Then the reduce tasks can start.
await completed of map = 4
wait 1000

note Each reduce task adds up the counts of its words. Its output file appears only when it’s complete.
await job done within 30000
expect output matches
expect no violation

note The job is done. The output is exactly what a simple loop over the whole book would produce.
wait 1000
end
`,
  },
  // A worker that the coordinator has given up on returns with its result.
  {
    id: 'late-worker',
    summary: later`A worker pauses, another does its task, and then the first one returns.`,
    text: `raft 1
title Two results for one task
job wordcount  splits 4  reduces 3  speed 200

note Three workers count the words of a book.
await running of map = 3
wait 600
pause w1

note w1 pauses in the middle of its map task. The other workers carry on.
await completed of map = 3

note Only the map task of w1 is missing. After ten seconds without a result, the coordinator gives it to another worker.
await completed of map = 4 within 20000

note Another worker has done the map task of w1, so the reduce tasks can start. w1 is still paused.
wait 500
resume w1

note Now w1 resumes, finishes its task and reports the result. Meanwhile, the others work on the reduce tasks.
wait 1500

note The files from w1 replaced identical ones, and the coordinator ignored the late report. The output is still correct.
await job done within 30000
expect attempts of map = 5
expect output matches
expect no violation
end
`,
  },
  // MapReduce §3.6: the last running tasks are given to a second worker, so a straggler doesn't hold up the job.
  {
    id: 'backup-task',
    summary: later`An idle worker does the same task too, so the job doesn’t wait for a timeout.`,
    text: `raft 1
title A backup for a slow worker
job wordcount  splits 4  reduces 3  backups on  speed 200

note Three workers count the words of a book. Soon, w1 pauses in the middle of a map task.
await running of map = 3
wait 300
pause w1
await attempts of map > 4

note No new map task is left. So idle workers get the tasks that are still running, as backups.
await completed of map = 4
expect now < 10000

note A backup has finished the task of w1, before its ten seconds were up. The reduce tasks can start.
await job done within 30000

note The job is done, and w1 is still paused.
wait 500
expect output matches
expect no violation
end
`,
  },
  // Raft replicates the coordinator's task table, so the job survives a crash of the coordinator.
  {
    id: 'coordinator-dies',
    summary: later`Three Raft servers replicate the list of tasks. Their leader is the coordinator.`,
    text: `raft 1
title The coordinator crashes, the job continues
job wordcount  coordinator replicated

note In the MapReduce paper, a crash of the coordinator loses its list of tasks. Here, three Raft servers replicate that list.
await leader
await completed of map >= 2
crash leader

note The leader is the coordinator. It crashes, so the servers elect another one. Until they have one, nobody answers the workers.
await leader
wait 500

note The new leader has the same list, so it accepts results for tasks that the old one assigned. Later, the old one restarts, too.
await completed of map >= 6
restart down
wait 500
crash servers

note Now all three servers crash and restart. Everything they committed is still on their disks.
wait 1500
restart servers
await leader

note The job continues where it stopped. No task has to run a second time.
await job done within 60000
expect attempts of map = 8
expect attempts of reduce = 10
expect output matches
expect no violation
end
`,
  },
];
