// Runs tasks on all cores. The threads of a program run the same file as the program itself.
import { parentPort, Worker } from 'node:worker_threads';
import { programFile } from './program.ts';

/** Lets `jobs` threads do all tasks, each thread the next one as soon as it is free, and hands out each answer. */
export function runAll<Task, Done>(tasks: readonly Task[], jobs: number, take: (done: Done) => void): Promise<void> {
  const queue = tasks.slice();
  const threads = Array.from({ length: Math.min(Math.max(jobs, 1), tasks.length) }, () => {
    const thread = new Worker(programFile());
    return new Promise<void>((resolve, reject) => {
      const next = () => {
        const task = queue.shift();
        if (task) thread.postMessage(task);
        else thread.terminate().then(() => resolve(), reject);
      };
      thread.on('error', reject);
      thread.on('message', (done: Done) => {
        take(done);
        next();
      });
      next();
    });
  });
  return Promise.all(threads).then(() => undefined);
}

/** What a thread does with each task. */
export function work<Task, Done>(run: (task: Task) => Promise<Done>): void {
  parentPort?.on('message', (task: Task) => void run(task).then((done) => parentPort?.postMessage(done)));
}

/** Tells the pool something while a task is under way. */
export function tell(news: unknown): void {
  parentPort?.postMessage({ isNews: true, news });
}

/** Threads that take tasks as they come. */
export interface Pool<Task, Done> {
  /** Is rejected if the thread fails, and never settled once the pool is closed. */
  readonly run: (task: Task) => Promise<Done>;
  readonly close: () => Promise<unknown>;
}

/** A thread is started when it's first needed, and gets `workerData`. `onNews` gets what the threads `tell`. */
export function createPool<Task, Done, News = never>(
  most: number,
  workerData?: unknown,
  onNews?: (news: News) => void,
): Pool<Task, Done> {
  interface Job {
    readonly task: Task;
    readonly resolve: (done: Done) => void;
    readonly reject: (error: unknown) => void;
  }
  const queue: Job[] = [];
  /** Each thread, and what it's doing. */
  const threads = new Map<Worker, Job | null>();

  function start(): Worker {
    // Judging makes many objects that live for one trace. With more room for young ones, `run` needs 15 % less time.
    const thread = new Worker(programFile(), { workerData, resourceLimits: { maxYoungGenerationSizeMb: 96 } });
    thread.on('message', (message) => {
      if (message?.isNews) return onNews?.(message.news);
      threads.get(thread)?.resolve(message);
      threads.set(thread, null);
      handOut();
    });
    thread.on('error', (error) => {
      threads.get(thread)?.reject(error);
      threads.delete(thread);
      handOut();
    });
    return thread;
  }

  function handOut(): void {
    const free = [...threads].find(([, job]) => job === null)?.[0];
    const job = free || threads.size < most ? queue.shift() : undefined;
    if (!job) return;
    const thread = free ?? start();
    threads.set(thread, job);
    thread.postMessage(job.task);
  }

  return {
    run(task) {
      const done = new Promise<Done>((resolve, reject) => queue.push({ task, resolve, reject }));
      // Its caller may look at it only later, after others.
      done.catch(() => {});
      handOut();
      return done;
    },
    close() {
      queue.length = 0;
      return Promise.all([...threads.keys()].map((thread) => thread.terminate()));
    },
  };
}
