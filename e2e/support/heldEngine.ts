// Holds back the engine's replies that move a run or measure a job, so that a test can act in the middle of a request.
import { expect, type Page } from '@playwright/test';

declare global {
  var heldReplies: (() => void)[] | null;
}

/** Call this before the page opens. With `isHeld`, each new document begins with its replies held back. */
export async function controlEngine(page: Page, isHeld = false) {
  await page.addInitScript((holds) => {
    globalThis.heldReplies = holds ? [] : null;
    globalThis.Worker = class extends Worker {
      override set onmessage(receive: ((message: MessageEvent) => void) | null) {
        super.onmessage = (message) => {
          if (heldReplies && ['frame', 'taskSizes'].includes(message.data?.body?.type))
            heldReplies.push(() => receive?.(message));
          else receive?.(message);
        };
      }
    };
  }, isHeld);
  const hasReply = () => expect.poll(() => page.evaluate(() => heldReplies?.length ?? 0)).toBeGreaterThan(0);
  const deliver = (holdsLater: boolean) =>
    page.evaluate((holds) => {
      const replies = heldReplies ?? [];
      globalThis.heldReplies = holds ? [] : null;
      for (const reply of replies) reply();
    }, holdsLater);
  return {
    hasReply,
    hold: () => deliver(true),
    release: () => deliver(false),
    /** Waits for a reply, and lets only that one through. */
    answerOnce: () => hasReply().then(() => deliver(true)),
  };
}
