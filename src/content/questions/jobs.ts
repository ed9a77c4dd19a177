// Questions about MapReduce.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';

const WORKERS = 'reduces 2  workers 2  map-sleep 300  reduce-sleep 300';
/** Its picture has a table of the words. More lines would leave no room for the workers on a phone. */
const TWO_LINE_JOB = `job wordcount  input text "the cat the\\nthe cat cat"  splits 2  ${WORKERS}`;
const SMALL_JOB = `job sort  input numbers 30  splits 3  ${WORKERS}`;

const WORD_COUNT = {
  text: `${TWO_LINE_JOB}
  await job done
  wait 100`,
};

export const JOBS: Topic = {
  title: later`MapReduce`,
  questions: [
    {
      id: 'what-is-mapreduce',
      question: later`How does MapReduce work?`,
      answer: later`Map tasks each turn one piece of the input into pairs of a key and a value. Reduce tasks then combine all values of each key. A coordinator hands out the tasks, so many workers can run them at once.`,
      section: 'MapReduce §3.1',
      clip: {
        run: WORD_COUNT,
        from: 0,
        stops: [
          {
            at: { when: 'running of map = 2', plus: 100 },
            show: ['servers'],
            about: 'workers',
            line: later`Each worker has a map task: it lists the words of one line.`,
            facts: ['running of map = 2'],
          },
          {
            at: 'job done',
            show: ['servers'],
            about: 'workers',
            line: later`Two map tasks have each listed the words of a line. Two reduce tasks have added them up.`,
            facts: ['completed of map = 2', 'completed of reduce = 2', 'output matches'],
          },
        ],
      },
      related: [{ scenario: 'map-and-reduce' }, { scenario: 'word-count' }],
    },
    {
      id: 'shuffle',
      question: later`What is the shuffle in MapReduce?`,
      answer: later`Each map task splits its output by a hash of the key, into one part for each reduce task. Each reduce task reads its part from every map task, so it gets all values of its keys.`,
      section: 'MapReduce §3.1',
      clip: {
        run: WORD_COUNT,
        from: 'running of map = 2',
        stops: [
          {
            at: { when: 'running of reduce = 2', plus: 100 },
            show: ['servers'],
            about: 'store',
            line: later`Each map task has written two files, one for each reduce task. Each reduce task reads its column.`,
            facts: ['completed of map = 2', 'running of reduce = 2'],
          },
        ],
      },
      related: [{ scenario: 'map-and-reduce' }, { bug: 'no-empty-file' }],
    },
    {
      id: 'reduce-waits-for-maps',
      question: later`Can reduce start before all map tasks are done?`,
      answer: later`The reduce function needs the output of every map task, because any of them may produce any key. Only the copying can begin earlier. An idle worker must keep asking for tasks until the job is done.`,
      section: 'MapReduce §3.1',
      clip: {
        run: {
          text: `${SMALL_JOB}
          await job done`,
        },
        from: 'running of map = 2',
        stops: [
          {
            at: { when: 'completed of map = 2', plus: 200 },
            show: ['servers'],
            about: 'workers',
            line: later`One map task is still running. The other worker is free, but gets no reduce task yet.`,
            facts: ['running of map = 1', 'attempts of reduce = 0'],
          },
        ],
      },
      related: [{ scenario: 'map-and-reduce' }, { bug: 'early-reduce' }, { bug: 'worker-leaves' }],
    },
    {
      id: 'worker-crashes',
      question: later`What happens when a MapReduce worker crashes?`,
      answer: later`The coordinator hears nothing for a while, and gives the task to another worker. In the paper, the crashed worker’s finished map tasks run again too, because their output was on its own disk. Here, a shared store keeps it.`,
      section: 'MapReduce §3.3',
      clip: {
        run: {
          text: `${SMALL_JOB}  task-timeout 1000
          @200 crash w1
          await job done`,
        },
        from: 100,
        stops: [
          {
            at: 190,
            show: ['servers'],
            about: 'w1',
            line: later`w1 is working on map 0.`,
            facts: ['attempts of map = 2', 'running of map = 2'],
          },
          {
            at: 250,
            show: ['servers'],
            about: 'w1',
            line: later`w1 has crashed in the middle of a map task.`,
            facts: ['attempts of map = 2', 'running of map = 1', 'tasks of w1 = 0'],
          },
          {
            at: { when: 'attempts of map = 4', plus: 150 },
            show: ['servers'],
            line: later`No result came from w1. So the coordinator has given its task, map 0, to w2.`,
            facts: ['attempts of map = 4', 'completed of map = 2', 'tasks of w1 = 0'],
          },
        ],
      },
      related: [
        { scenario: 'lost-worker' },
        { scenario: 'word-count' },
        { bug: 'never-reissue' },
        { bug: 'hasty-reissue' },
      ],
    },
    {
      id: 'task-runs-twice',
      question: later`What if two workers finish the same task?`,
      answer: later`Each worker writes a temporary file and renames it when it’s complete, and the coordinator counts each task once. If map and reduce are deterministic, both results are equal, so the output stays right.`,
      section: 'MapReduce §3.3',
      clip: {
        run: {
          text: `${TWO_LINE_JOB}  task-timeout 1000  latency 20
          @200 pause w1
          await attempts of map = 3; +180 resume w1
          await job done; wait 100`,
        },
        from: 150,
        stops: [
          {
            at: { when: 'attempts of map = 3', plus: 150 },
            show: ['servers'],
            line: later`w1 has paused, so w2 has got the same task: map 0.`,
            facts: ['attempts of map = 3', 'completed of map = 1'],
          },
          {
            at: { when: 'completed of map = 2', plus: 12 },
            show: ['servers'],
            line: later`w1 and w2 have both finished map 0. But it counts once, and has one row of files.`,
            facts: ['attempts of map = 3', 'completed of map = 2', 'running of map = 0'],
          },
        ],
      },
      related: [
        { scenario: 'late-worker' },
        { scenario: 'appended-output' },
        { bug: 'append-output' },
        { bug: 'count-twice' },
      ],
    },
    {
      id: 'stragglers',
      question: later`How does MapReduce deal with a slow worker?`,
      answer: later`Near the end of each phase, the coordinator gives the tasks that are still running to a second worker too. The first result counts, so one slow machine doesn’t hold up the job.`,
      section: 'MapReduce §3.6',
      clip: {
        run: {
          text: `${SMALL_JOB}  backups on
          @200 pause w1
          await job done`,
        },
        from: 150,
        stops: [
          {
            at: { when: 'attempts of map = 4', plus: 150 },
            show: ['servers'],
            line: later`w1 is stuck, and no other map task is left. So w2 runs the same task as a backup.`,
            facts: ['attempts of map = 4', 'completed of map = 2', 'now < 2000', 'tasks of w1 = 0'],
          },
        ],
      },
      related: [{ scenario: 'backup-task' }, { scenario: 'late-worker' }, { scenario: 'lost-worker' }],
    },
    {
      id: 'coordinator-crashes',
      question: later`What happens when the MapReduce coordinator crashes?`,
      answer: later`In the paper, the job is aborted, and the client can run it again. If Raft replicates the list of tasks, a new leader takes over as coordinator, and the job goes on.`,
      section: 'MapReduce §3.3',
      clip: {
        run: {
          text: `${SMALL_JOB}  coordinator replicated
          timeout n1
          await completed of map = 2; +100 crash n1; timeout n2
          await job done`,
        },
        from: 'completed of map = 2',
        stops: [
          {
            at: 1245,
            show: ['servers', 'terms'],
            line: later`The leader n1 is the coordinator. Two of the three map tasks are done.`,
            facts: ['leader n1', 'completed of map = 2'],
          },
          {
            at: { when: 'running of reduce >= 1', plus: 100 },
            show: ['servers', 'terms'],
            line: later`n1 has crashed, and n2 has taken over. The job has gone on to its reduce tasks.`,
            facts: ['n1.role = down', 'leader n2', 'completed of map = 3', 'attempts of map = 3'],
          },
        ],
      },
      related: [{ scenario: 'coordinator-dies' }],
    },
    {
      id: 'mapreduce-lab-fails',
      question: later`Why does my MapReduce lab fail its tests?`,
      answer: later`Check that every idle worker gets a task at once, and only one. Give a task out again only after ten seconds, and let nobody exit before the last reduce task is done.`,
      related: [
        { bug: 'one-by-one' },
        { bug: 'coordinator-leaves' },
        { bug: 'worker-leaves' },
        { bug: 'hasty-reissue' },
        { bug: 'crowd-worker' },
        { tool: 'lab-tests' },
      ],
    },
  ],
};
