// Threads that judge traces while the recorder goes on. They run the same file as the program itself.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { RecordingInfo } from '../model/recording.ts';
import { UnreadableFile } from '../recordings/import/importer.ts';
import { open } from '../recordings/import/open.ts';
import { examine } from '../recordings/replay/examine.ts';
import { internalErrorText, problemText } from '../wording/recordingFile.ts';
import { programFile } from './program.ts';
import { work } from './threads.ts';

/** A text says why the trace can't be judged. */
export type Judgement = RecordingInfo | string;

function judge(path: string): Judgement {
  try {
    const opening = open(basename(path));
    opening.push(readFileSync(path));
    const examining = examine(opening);
    let next = examining.next();
    while (!next.done) next = examining.next();
    return next.value.info;
  } catch (error) {
    const name = basename(path);
    return error instanceof UnreadableFile ? problemText(name, error.problem) : internalErrorText(name, String(error));
  }
}

/** What such a thread does. */
export const workAsJudge = (): void => work((path: string) => Promise.resolve(judge(path)));

export interface Judges {
  readonly judge: (path: string) => Promise<Judgement>;
  readonly close: () => Promise<unknown>;
}

export function createJudges(count: number): Judges {
  const threads = Array.from({ length: count }, () => {
    const thread = { worker: new Worker(programFile()), waiting: [] as ((its: Judgement) => void)[], failure: '' };
    thread.worker.on('message', (judgement: Judgement) => thread.waiting.shift()?.(judgement));
    thread.worker.on('error', (error) => {
      thread.failure = internalErrorText('a trace', String(error));
      for (const answer of thread.waiting.splice(0)) answer(thread.failure);
    });
    return thread;
  });
  return {
    judge(path) {
      const thread = threads.reduce((best, one) => (one.waiting.length < best.waiting.length ? one : best));
      if (thread.failure) return Promise.resolve(thread.failure);
      thread.worker.postMessage(path);
      return new Promise((resolve) => thread.waiting.push(resolve));
    },
    close: () => Promise.all(threads.map(({ worker }) => worker.terminate())),
  };
}
