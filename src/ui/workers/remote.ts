// The connection to an engine that runs in a worker. Requests are numbered and sent one at a time, in order. A worker that dies
// or doesn't answer is replaced. The new one knows nothing, so whoever owns the run has to load it again (see `onLost`).

import { ENGLISH } from '../../translations/catalogue.ts';
import { currentTranslation, t } from '../../translations/translate.ts';
import type { EngineReply, EngineRequest, WithRequestId } from '../../wire/protocol.ts';
import { requestProblemText } from '../../wording/problems/requestProblem.ts';

/** A reply, or why there is none: the worker was lost. */
export type RemoteReply = EngineReply | { readonly type: 'lost'; readonly message: string };

/** Returns a reply's error message, or null if the request succeeded. */
export function replyErrorText(reply: RemoteReply): string | null {
  if (reply.type === 'failed') return requestProblemText(reply.problem);
  return reply.type === 'lost' ? reply.message : null;
}

export interface EngineConnection {
  /**
   * Sends a request when all earlier ones have been answered. `request` is called only then, so it can depend on their results.
   * `receive` is called before the next request is made. Resolves to what `receive` returned.
   */
  ask<T>(request: () => EngineRequest, receive: (reply: RemoteReply) => T): Promise<T>;
  /** Sends a sequence of requests ahead of the queue, with no other request in between. Each may depend on the previous reply. */
  askSequence(requests: Generator<EngineRequest, void, RemoteReply>): Promise<void>;
  /** No request is waiting for its reply. */
  isIdle(): boolean;
  /** Resolves as soon as no request is pending. */
  settled(): Promise<void>;
  /** Ends the worker of an idle connection. The next request starts a new one. */
  close(): void;
  /** Called when the worker is lost. Requests made in this callback are sent before all other new requests. */
  onLost: (reason: () => string) => void;
}

/** The part of the Worker API that the connection uses. Tests pass a fake. */
export type EngineWorker = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>;

function startEngine(): EngineWorker {
  return new Worker(new URL('../../worker/thread.ts', import.meta.url), { type: 'module', name: 'raft' });
}

interface QueuedRequest {
  readonly request: () => EngineRequest;
  readonly answer: (reply: RemoteReply) => void;
}

/** A worker's first answer may take this long. The worker may have to download its code first. */
const START_TIMEOUT_MS = 40_000;

/** The worker starts with the first request. It counts as lost after `timeout` ms (wall time) without an answer. */
export function createEngineConnection({ start = startEngine, timeout = 10_000 } = {}): EngineConnection {
  const queue: QueuedRequest[] = [];
  const settling: (() => void)[] = [];
  let worker: EngineWorker | null = null;
  let inFlight: { readonly id: number; readonly answer: (reply: RemoteReply) => void } | null = null;
  let nextId = 1;
  /** The translation that was last sent to the worker. */
  let workerTranslation = ENGLISH;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function connect(): EngineWorker {
    const fresh = start();
    workerTranslation = ENGLISH;
    fresh.onmessage = (message: MessageEvent<WithRequestId<EngineReply>>) => receive(message.data);
    fresh.onerror = (error: ErrorEvent) => lose(() => error.message || t`it couldn’t be downloaded or started`);
    fresh.onmessageerror = () => lose(() => t`its answer couldn’t be read`);
    return fresh;
  }

  function receive({ id, body }: WithRequestId<EngineReply>): void {
    if (inFlight?.id !== id) return; // ignore a late reply from a replaced worker
    clearTimeout(timer);
    const { answer } = inFlight;
    inFlight = null;
    answer(body);
    sendNext();
  }

  function sendNext(): void {
    if (inFlight !== null) return;
    const waiting = queue.shift();
    if (!waiting) {
      for (const settle of settling.splice(0)) settle();
      return;
    }
    const id = nextId++;
    inFlight = { id, answer: waiting.answer };
    const limitMs = worker ? timeout : Math.max(timeout, START_TIMEOUT_MS);
    timer = setTimeout(() => lose(() => t`it hasn’t answered for ${limitMs / 1000} seconds`), limitMs);
    worker ??= connect();
    const message: WithRequestId<EngineRequest> = { id, body: waiting.request() };
    const translation = currentTranslation();
    worker.postMessage(translation === workerTranslation ? message : { ...message, translation });
    workerTranslation = translation;
  }

  function close(): void {
    if (!worker) return;
    worker.onmessage = worker.onerror = worker.onmessageerror = null;
    worker.terminate();
    worker = null;
  }

  function lose(reason: () => string): void {
    clearTimeout(timer);
    close();
    const unanswered = [...(inFlight ? [inFlight] : []), ...queue.splice(0)];
    inFlight = null;
    remote.onLost(reason); // first, so that the run is restored before anything else is asked
    for (const { answer } of unanswered) answer({ type: 'lost', message: t`The engine stopped working: ${reason()}.` });
    sendNext();
  }

  const isIdle = () => inFlight === null && queue.length === 0;

  const remote: EngineConnection = {
    ask: <T>(request: () => EngineRequest, receive: (reply: RemoteReply) => T) =>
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
    close,
    settled: () => new Promise((resolve) => (isIdle() ? resolve() : settling.push(resolve))),
    onLost: () => {},
  };
  return remote;
}
