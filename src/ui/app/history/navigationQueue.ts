// Opens areas and history entries one after the other. Each takes several requests to the engine, and a second one
// in between would save a half-opened run in place of the whole one.
import { session } from '../pageSession.ts';

let last: Promise<void> | null = null;

/** Returns a promise that resolves when the page has arrived, or null if it isn't on its way. */
export const pendingNavigation = (): Promise<void> | null => last;

/** Calls `open` at once if the queue is empty. */
export function queueNavigation(open: () => Promise<void>): Promise<void> {
  // Reading a recording can take long, and its file is kept anyway.
  if (last) session.recordings()?.cancel();
  const mine: Promise<void> = (last ? last.then(open, open) : open()).finally(() => {
    if (last === mine) last = null;
  });
  last = mine;
  return mine;
}
