// Starts workers where the page has no origin: in a sandboxed frame. Browsers start a worker only from the page's own origin, so
// a blob, which is the page's own, imports the worker's file.
const PlainWorker = Worker;

/** Runs in the worker. It isn't a module, because Chromium can't start one from a blob without an origin. */
function begin(file: string): void {
  const early: MessageEvent[] = [];
  const keep = (message: MessageEvent) => early.push(message);
  addEventListener('message', keep);
  import(/* @vite-ignore */ file).then(
    () => {
      removeEventListener('message', keep);
      for (const { data } of early) dispatchEvent(new MessageEvent('message', { data }));
    },
    (error) => reportError(error),
  );
}

/** From now on, `new Worker` works. */
export function allowWorkers(): void {
  globalThis.Worker = class extends PlainWorker {
    constructor(file: string | URL, options?: WorkerOptions) {
      const code = `(${begin})(${JSON.stringify(String(file))});`;
      super(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })), { ...options, type: 'classic' });
    }
  };
}
