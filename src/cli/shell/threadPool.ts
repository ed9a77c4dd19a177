// Runs tasks on all cores. The worker threads run the same file as the main thread.
import { parentPort, Worker } from 'node:worker_threads';
import { programFile } from './program.ts';

/** Runs all tasks in `jobs` threads, and calls `onResult` with each result. */
export async function runTasksInThreads<Task, Result>(
  tasks: readonly Task[],
  jobs: number,
  onResult: (done: Result) => void,
): Promise<void> {
  const pool = createThreadPool<Task, Result>(Math.max(jobs, 1));
  await Promise.all(tasks.map((task) => pool.run(task).then(onResult))).finally(pool.close);
}

/** Makes this worker thread answer each task that it receives with the result of `run`. */
export function handlePoolTasks<Task, Result>(run: (task: Task) => Promise<Result>): void {
  parentPort?.on('message', (task: Task) => void run(task).then((done) => parentPort?.postMessage(done)));
}

/** Sends a progress message from a worker thread to its pool while a task is running. */
export function postTaskProgress(progress: unknown): void {
  parentPort?.postMessage({ isProgress: true, progress });
}

/** A pool of worker threads with a queue of tasks. */
export interface ThreadPool<Task, Result> {
  /** Runs a task. The promise is rejected if the thread fails, and never settles after the pool is closed. */
  readonly run: (task: Task) => Promise<Result>;
  readonly close: () => Promise<unknown>;
}

interface PoolSettings<Progress> {
  /** Each thread gets this value when it starts. */
  readonly workerData?: unknown;
  /** Receives what the threads send with `postTaskProgress`. */
  readonly onProgress?: (progress: Progress) => void;
  /** Another thread starts only when more than this many tasks wait for each running thread. */
  readonly backlog?: number;
}

/** Creates a pool whose threads start on demand. */
export function createThreadPool<Task, Result, Progress = never>(
  maxThreads: number,
  { workerData, onProgress, backlog = 0 }: PoolSettings<Progress> = {},
): ThreadPool<Task, Result> {
  interface Job {
    readonly task: Task;
    readonly resolve: (done: Result) => void;
    readonly reject: (error: unknown) => void;
  }
  const queue: Job[] = [];
  /** Each thread's current job; null if the thread is idle. */
  const threads = new Map<Worker, Job | null>();

  function start(): Worker {
    // Checking a trace creates many short-lived objects. With a larger young generation, `run` needs 15 % less time.
    const thread = new Worker(programFile(), { workerData, resourceLimits: { maxYoungGenerationSizeMb: 96 } });
    thread.on('message', (message) => {
      if (message?.isProgress) return onProgress?.(message.progress);
      threads.get(thread)?.resolve(message);
      threads.set(thread, null);
      dispatch();
    });
    thread.on('error', (error) => {
      threads.get(thread)?.reject(error);
      threads.delete(thread);
      dispatch();
    });
    return thread;
  }

  function dispatch(): void {
    const free = [...threads].find(([, job]) => job === null)?.[0];
    const needsThread = threads.size < maxThreads && queue.length > backlog * threads.size;
    const job = free || needsThread ? queue.shift() : undefined;
    if (!job) return;
    const thread = free ?? start();
    threads.set(thread, job);
    thread.postMessage(job.task);
  }

  return {
    run(task) {
      const { promise: done, resolve, reject } = Promise.withResolvers<Result>();
      queue.push({ task, resolve, reject });
      // The caller may await this promise much later, so a rejection must not count as unhandled.
      done.catch(() => {});
      dispatch();
      return done;
    },
    close() {
      queue.length = 0;
      return Promise.all([...threads.keys()].map((thread) => thread.terminate()));
    },
  };
}
