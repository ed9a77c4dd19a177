// The connection to an engine that runs in a worker. Requests are numbered and sent one at a time, in order. A worker that dies
// or doesn't answer is replaced. The new one knows nothing, so whoever owns the run has to load it again (see `onLost`).

import { ENGLISH } from '../../translations/catalogue.ts';
import { currentTranslation, t } from '../../translations/translate.ts';
import type { Numbered, Reply, Request } from '../../wire/protocol.ts';
import { requestProblemText } from '../../wording/requestProblem.ts';

/** A reply, or why there is none: the worker was lost. */
export type RemoteReply = Reply | { readonly type: 'lost'; readonly message: string };

/** Why a request wasn't carried out, in sentences; null: it was. */
export function whyFailed(reply: RemoteReply): string | null {
  if (reply.type === 'failed') return requestProblemText(reply.problem);
  return reply.type === 'lost' ? reply.message : null;
}

export interface Remote {
  /**
   * Sends a request when all earlier ones have been answered. `request` is called only then, so it can depend on their results.
   * `receive` is called before the next request is made. Resolves to what `receive` returned.
   */
  ask<T>(request: () => Request, receive: (reply: RemoteReply) => T): Promise<T>;
  /** Sends several requests ahead of everything that waits, with nothing in between. Each may depend on the reply before. */
  askSequence(requests: Generator<Request, void, RemoteReply>): Promise<void>;
  /** No request is waiting for its reply. */
  isIdle(): boolean;
  /** Resolves as soon as the remote is idle. */
  settled(): Promise<void>;
  /** Called when the worker was lost, with what says the reason as a clause. What it asks comes before all other new requests. */
  onLost: (reason: () => string) => void;
}

/** The part of a Worker that a remote uses. Tests have their own. */
export type EngineWorker = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>;

function startEngine(): EngineWorker {
  return new Worker(new URL('../../engine/thread.ts', import.meta.url), { type: 'module', name: 'raft' });
}

interface Waiting {
  readonly request: () => Request;
  readonly answer: (reply: RemoteReply) => void;
}

/** The worker starts with the first request. It counts as lost after `timeout` ms (wall time) without an answer. */
export function createRemote({ start = startEngine, timeout = 10_000 } = {}): Remote {
  const queue: Waiting[] = [];
  const settling: (() => void)[] = [];
  let worker: EngineWorker | null = null;
  let asked: { readonly id: number; readonly answer: (reply: RemoteReply) => void } | null = null;
  let nextId = 1;
  /** The language that the worker speaks. */
  let told = ENGLISH;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function connect(): EngineWorker {
    const fresh = start();
    told = ENGLISH;
    fresh.onmessage = (message: MessageEvent<Numbered<Reply>>) => receive(message.data);
    fresh.onerror = (error: ErrorEvent) => lose(() => error.message || t`it couldn’t be started`);
    fresh.onmessageerror = () => lose(() => t`its answer couldn’t be read`);
    return fresh;
  }

  function receive({ id, body }: Numbered<Reply>): void {
    if (asked?.id !== id) return; // from a worker that has been given up
    clearTimeout(timer);
    const { answer } = asked;
    asked = null;
    answer(body);
    sendNext();
  }

  function sendNext(): void {
    if (asked !== null) return;
    const waiting = queue.shift();
    if (!waiting) {
      for (const settle of settling.splice(0)) settle();
      return;
    }
    const id = nextId++;
    asked = { id, answer: waiting.answer };
    timer = setTimeout(() => lose(() => t`it hasn’t answered for ${timeout / 1000} seconds`), timeout);
    worker ??= connect();
    const message: Numbered<Request> = { id, body: waiting.request() };
    const translation = currentTranslation();
    worker.postMessage(translation === told ? message : { ...message, translation });
    told = translation;
  }

  function lose(reason: () => string): void {
    clearTimeout(timer);
    if (worker) {
      worker.onmessage = worker.onerror = worker.onmessageerror = null;
      worker.terminate();
      worker = null;
    }
    const unanswered = [...(asked ? [asked] : []), ...queue.splice(0)];
    asked = null;
    remote.onLost(reason); // first, so that the run is restored before anything else is asked
    for (const { answer } of unanswered) answer({ type: 'lost', message: t`The engine stopped working: ${reason()}.` });
    sendNext();
  }

  const isIdle = () => asked === null && queue.length === 0;

  const remote: Remote = {
    ask: <T>(request: () => Request, receive: (reply: RemoteReply) => T) =>
      new Promise<T>((resolve, reject) => {
        const answer = (reply: RemoteReply) => {
          try {
            resolve(receive(reply));
          } catch (error) {
            reject(error); // a bug of the page, not of the worker
          }
        };
        queue.push({ request, answer });
        sendNext();
      }),
    askSequence: (requests) =>
      new Promise((resolve, reject) => {
        const advance = (...reply: [] | [RemoteReply]) => {
          try {
            const { done, value } = requests.next(...reply);
            if (done) return resolve();
            queue.unshift({ request: () => value, answer: advance });
          } catch (error) {
            return reject(error);
          }
          sendNext();
        };
        advance();
      }),
    isIdle,
    settled: () => new Promise((resolve) => (isIdle() ? resolve() : settling.push(resolve))),
    onLost: () => {},
  };
  return remote;
}
