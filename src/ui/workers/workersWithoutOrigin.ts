// Starts the site's workers where the page has no origin, as in a sandboxed iframe. Browsers require a same-origin
// script, so a blob imports the worker's file.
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

/** Replaces the global `Worker` with a version that starts from a blob. */
export function enableWorkersWithoutOrigin(): void {
  globalThis.Worker = class extends PlainWorker {
    constructor(file: string | URL, options?: WorkerOptions) {
      const code = `(${begin})(${JSON.stringify(String(file))});`;
      super(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })), { ...options, type: 'classic' });
    }
  };
}
