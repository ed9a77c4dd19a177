import { describe, expect, it } from 'vitest';
import type { JobOp } from '../../model/jobs/jobOps.ts';
import { describeEvent } from '../events/sentence.ts';
import { eventLine } from '../line.ts';
import { opText } from '../text/op.ts';
import { toPlainText } from '../text/richText.ts';
import { jobMessageText } from './jobMessage.ts';
import { SAMPLE_JOB_EVENTS, SAMPLE_JOB_MESSAGES } from './sampleJob.fixture.ts';

describe('every event of a job', () => {
  it('has the line and the sentence of the table', () => {
    const table = SAMPLE_JOB_EVENTS.map((event) => `${eventLine(event)}\n  ${toPlainText(describeEvent(event))}`);
    expect(table.join('\n').split('\n')).toEqual(TABLE.trim().split('\n'));
  });

  it('that reports a decision says why, with its place in the paper', () => {
    for (const event of SAMPLE_JOB_EVENTS) {
      if ('rule' in event) expect(describeEvent(event).why).toMatch(/^[A-Z].* \(MapReduce §3\.\d\)\.$/);
    }
  });
});

describe('an entry of a replicated coordinator', () => {
  it('reads as what was said', () => {
    const ops: readonly JobOp[] = [
      { type: 'beginJob', maps: 8, reduces: 10 },
      { type: 'askTask', worker: 'w1', requestId: 3, backups: false, at: 100 },
      { type: 'endTask', worker: 'w2', requestId: 7, task: { kind: 'map', number: 3 }, attempt: 4 },
      { type: 'giveUpTask', attempt: 4 },
    ];
    expect(ops.map(opText)).toEqual([
      'start a job with 8 maps and 10 reduces',
      'w1 asks for a task',
      'w2 has finished map 3',
      'assignment 4 is late',
    ]);
  });
});

describe('a message of a job', () => {
  it('has a label that fits beside a dot', () => {
    for (const message of SAMPLE_JOB_MESSAGES) expect(jobMessageText(message).short.length).toBeLessThanOrEqual(12);
  });
});

const TABLE = `
@500 m1 register w2
  m1 registers w2 as a worker.
@500 m1 assign map 2 attempt 4 w1 idle
  m1 gives map 2 to w1.
@500 m1 wait w2 for map left 3
  m1 has no task for w2 right now. It still waits for 3 map tasks, and no reduce task can start until they are done.
@500 m1 late map 2 attempt 4 w1 after 10000
  m1 gives up on w1 after waiting 10000 ms for map 2. Another worker can get the task.
@500 m1 done map 2 attempt 4 w1 left 3
  m1 marks map 2 as done by w1. 3 map tasks left.
@500 m1 ignore map 2 attempt 4 w1 completed
  m1 ignores w1’s result for map 2: the task is already done.
@500 m1 maps ended 8
  All 8 map tasks are done. m1 can now hand out reduce tasks.
@500 m1 job ended 10
  The job is done. All 10 reduce tasks are done, and m1 tells every worker that asks.
@500 m1 job refused (the text notes.txt hasn’t been loaded)
  m1 can’t start the job. The text notes.txt hasn’t been loaded.
@500 w1 start map 2 attempt 4 150000 B until 2000
  w1 starts map 2 on 150 000 bytes. This takes 1500 ms.
@500 w1 end map 2 attempt 4 10 files 200000 B
  w1 finishes computing map 2. It now writes 200 000 bytes to 10 files.
@500 w1 decline map 2
  w1 ignores map 2, because it’s busy with another task.
@500 w1 exit done
  w1 exits: the job is done.
@500 f1 write begins w1 mr-2-0, mr-2-1, mr-2-2 and 7 more
  f1 starts writing mr-2-0, mr-2-1, mr-2-2 and 7 more for w1.
@500 f1 written w1 mr-out-0.w1.4 4000 B
  f1 has written mr-out-0.w1.4 for w1 (4 000 bytes).
@500 f1 renamed w1 mr-2-0, mr-2-1, mr-2-2 and 7 more
  f1 gives w1’s 10 files their final names: mr-2-0, mr-2-1, mr-2-2 and 7 more.
@500 m1 assign map 2 attempt 4 w1 late
  m1 gives map 2 to w1 (attempt 2 at this task), because no result came in time.
@500 m1 assign map 2 attempt 4 w1 backup
  m1 gives map 2 to w1 (attempt 2 at this task) as a backup, because all tasks are taken and this one has no result yet.
@500 m1 wait w2 for reduce left 1
  m1 has no task for w2 right now. It still waits for 1 reduce task, and no tasks are left after that.
@500 m1 done map 2 attempt 4 w1 left 0
  m1 marks map 2 as done by w1. That was the last map task.
@500 m1 ignore map 2 attempt 4 w1 unknown
  m1 ignores w1’s result for map 2: it doesn’t know about this attempt.
@500 w1 start map 2 attempt 4 150000 B until 2000 missing 1
  w1 starts map 2 on 150 000 bytes, although 1 input file is missing. This takes 1500 ms.
@500 w1 exit gone
  w1 exits: the coordinator hasn’t answered for a long time, so it assumes that the job is over.
@500 w1 exit task
  w1 exits: its task ended the whole process.
@500 w1 exit worn
  w1 exits: it has done its maximum number of tasks.
@500 w1 exit no task
  w1 exits: there was no task for it, so it assumes that the job is over.
@500 f1 renamed w1 mr-out-0 replaced 1
  f1 gives w1’s file its final name: mr-out-0. This replaces 1 older file.
@500 w1 timer ask after 200
  w1 has waited 200 ms and asks for a task again.
@500 w1 crash lost 0
  w1 crashes. It forgets everything, and nobody is told.
@500 w1 restart term 0 last 0
  w1 restarts. It has no task and asks for one.
@500 m1 crash lost 0
  m1 crashes. Its list of tasks was only in memory and is lost.
@500 m1 restart term 0 last 0
  m1 restarts. It starts the job over. The files written so far are still there.
@500 f1 crash lost 0
  f1 crashes. Its files are safe, but a write in progress stays unfinished.
@500 f1 restart term 0 last 0
  f1 restarts. It still has its files.
@500 m1 receive w1>m1@488 TaskRequest #3
  Delivered w1→m1: request 3 (for a task).
@500 m1 receive w1>m1@488 RegisterWorker #1
  Delivered w1→m1: request 1 (register this worker).
@500 m1 receive w1>m1@488 AssignTask #3 map 2 attempt 4 (1 file)
  Delivered w1→m1: map 2 (assignment 4, 1 input file).
@500 m1 receive w1>m1@488 AssignTask #0 reduce 0 attempt 9 (2 files)
  Delivered w1→m1: reduce 0 (assignment 9, 2 input files).
@500 m1 receive w1>m1@488 NoTaskYet #3
  Delivered w1→m1: the answer to request 3 (no task available yet).
@500 m1 receive w1>m1@488 JobOver #3
  Delivered w1→m1: a notice that the job is done.
@500 m1 receive w1>m1@488 WorkerNoted #1
  Delivered w1→m1: the answer to request 1 (worker registered).
@500 m1 receive w1>m1@488 TurnedAway #3 leader n2
  Delivered w1→m1: a refusal of request 3 (n2 is the leader).
@500 m1 receive w1>m1@488 TurnedAway #3 leader -
  Delivered w1→m1: a refusal of request 3 (not the leader, and none is known).
@500 m1 receive w1>m1@488 TaskDone #7 map 2 attempt 4
  Delivered w1→m1: request 7 (map 2, assignment 4, is done).
@500 m1 receive w1>m1@488 TaskNoted #7
  Delivered w1→m1: the answer to request 7 (result received).
@500 m1 receive w1>m1@488 ReadFiles #4 [input-2]
  Delivered w1→m1: request 4 (read input-2).
@500 m1 receive w1>m1@488 FilesRead #4 [mr-2-0:4B]
  Delivered w1→m1: 1 file (4 bytes).
@500 m1 receive w1>m1@488 FilesRead #4 [mr-2-0:4B -]
  Delivered w1→m1: 1 file (4 bytes, 1 missing).
@500 m1 receive w1>m1@488 WriteFiles #5 [mr-2-0 mr-2-1 mr-2-2 +7]
  Delivered w1→m1: request 5 (write mr-2-0, mr-2-1, mr-2-2 and 7 more).
@500 m1 receive w1>m1@488 WriteFiles #5 append [mr-out-0]
  Delivered w1→m1: request 5 (append to mr-out-0).
@500 m1 receive w1>m1@488 FilesWritten #5
  Delivered w1→m1: the answer to request 5 (files written).
@500 m1 receive w1>m1@488 RenameFiles #6 [mr-out-0.w1.4->mr-out-0]
  Delivered w1→m1: request 6 (rename to mr-out-0).
@500 m1 receive w1>m1@488 RenameFiles #6 [mr-2-0.w1.4->mr-2-0 mr-2-1.w1.4->mr-2-1 mr-2-2.w1.4->mr-2-2 +7]
  Delivered w1→m1: request 6 (rename to mr-2-0, mr-2-1, mr-2-2 and 7 more).
@500 m1 receive w1>m1@488 FilesRenamed #6
  Delivered w1→m1: the answer to request 6 (files renamed).
`;
