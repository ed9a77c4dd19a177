// Threads that judge traces while the recorder goes on. They run the same file as the program itself.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { Worker, workerData } from 'node:worker_threads';
import type { RecordingInfo } from '../model/recording.ts';
import { atOnce, UnreadableFile } from '../recordings/import/importer.ts';
import { open } from '../recordings/import/open.ts';
import { examine } from '../recordings/replay/examine.ts';
import type { Translation } from '../translations/catalogue.ts';
import { currentTranslation, setTranslation, t } from '../translations/translate.ts';
import { internalErrorText, problemText } from '../wording/recordingFile.ts';
import { programFile } from './program.ts';
import { work } from './threads.ts';

/** A text says why the trace can't be judged. */
export type Judgement = RecordingInfo | string;

function judge(path: string): Judgement {
  try {
    const opening = open(basename(path));
    opening.push(readFileSync(path));
    return atOnce(examine(opening)).info;
  } catch (error) {
    const name = basename(path);
    return error instanceof UnreadableFile ? problemText(name, error.problem) : internalErrorText(name, String(error));
  }
}

/** What such a thread does. */
export function workAsJudge(): void {
  setTranslation(workerData as Translation);
  work((path: string) => Promise.resolve(judge(path)));
}

export interface Judges {
  readonly judge: (path: string) => Promise<Judgement>;
  readonly close: () => Promise<unknown>;
}

interface Thread {
  readonly worker: Worker;
  readonly waiting: ((judgement: Judgement) => void)[];
}

/** A new thread is slow until its code has been optimised, so it's only started when the others are this far behind. */
const BACKLOG = 3;

export function createJudges(most: number): Judges {
  const threads = new Set<Thread>();
  function start(): Thread {
    const thread: Thread = { worker: new Worker(programFile(), { workerData: currentTranslation() }), waiting: [] };
    thread.worker.on('message', (judgement: Judgement) => thread.waiting.shift()?.(judgement));
    thread.worker.on('error', (error) => {
      threads.delete(thread);
      for (const answer of thread.waiting) answer(internalErrorText(t`a trace`, String(error)));
    });
    threads.add(thread);
    return thread;
  }
  start();
  return {
    judge(path) {
      const [idlest] = [...threads].sort((a, b) => a.waiting.length - b.waiting.length);
      const thread = idlest && (idlest.waiting.length < BACKLOG || threads.size >= most) ? idlest : start();
      thread.worker.postMessage(path);
      return new Promise((resolve) => thread.waiting.push(resolve));
    },
    close: () => Promise.all([...threads].map(({ worker }) => worker.terminate())),
  };
}
