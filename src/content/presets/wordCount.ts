import { later } from '../../translations/translate.ts';
import type { Preset } from './preset.ts';

/** A job on a real book, and a worker that dies in the middle of a task. */
export const wordCount: Preset = {
  id: 'word-count',
  chapter: 'MapReduce',
  title: 'Counting the words of a book',
  summary: later`Three workers count the words of Moby-Dick. One crashes in the middle of a task.`,
  text: `raft 1
title Counting the words of a book
job wordcount

note Three workers count the words of a book. Each map task counts one of its eight parts.
await completed of map >= 2

note Next, w1 crashes in the middle of a map task. The coordinator can’t tell whether a worker has crashed or is just slow.
await running of map >= 2
wait 300
crash w1

note w1 has crashed. The others finish their map tasks and wait, because a reduce task needs the output of every map task.
await completed of map = 7
await running of map >= 1 within 20000

note After ten seconds without a result, the coordinator gave the task to another worker. Then the reduce tasks can start.
await completed of map = 8
wait 1000

note Each reduce task adds up the counts of its words. Its output file appears only when it’s complete.
await job done within 30000
expect output matches
expect no violation

note The job is done. The output is exactly what a simple loop over the whole book would produce.
wait 1000
end
`,
};
