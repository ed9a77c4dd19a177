// The playback clock. It converts real time to virtual time at the chosen speed.
import type { Tick } from '../../model/base/ids.ts';
import type { FrameReply } from '../../wire/protocol.ts';

/** The most real time that one animation frame counts for, so that a background tab doesn't jump ahead. */
const MAX_FRAME_MS = 50;

export interface Playhead {
  /** The instant shown, in virtual ms with fractions. */
  readonly shownAt: number;
  /** The virtual time of the next step. */
  readonly nextAt: Tick;
  /** Virtual ms per wall ms. */
  readonly speed: number;
}

/** Playback speeds up when the next step is further away than this, in real time. */
const LONG_WAIT_MS = 2500;
const MAX_IDLE_SPEEDUP = 10;

/** Returns the effective speed: faster during a long wait, and the user's speed again just before the next step. */
function speedNow({ shownAt, nextAt, speed }: Playhead): number {
  const wait = (nextAt - shownAt) / speed;
  return speed * Math.min(MAX_IDLE_SPEEDUP, Math.max(1, wait / LONG_WAIT_MS));
}

/** Returns the next animation frame's virtual time, and whether the engine must run a step to get there. */
export function advancePlayhead(
  head: Playhead,
  wallMs: number,
): { readonly shownAt: number; readonly needsEngine: boolean } {
  // The first frame's timestamp can be earlier than the start of playback.
  const shownAt = head.shownAt + Math.min(Math.max(0, wallMs), MAX_FRAME_MS) * speedNow(head);
  return { shownAt, needsEngine: Math.floor(shownAt) >= head.nextAt };
}

/** Returns the virtual time to show: the wanted time, or an earlier time if the engine ran out of its time budget. */
export function reachedTime(wanted: number, frame: Pick<FrameReply, 'reached' | 'tick'>): number {
  return frame.reached ? Math.max(wanted, frame.tick) : frame.tick;
}

export interface Player {
  start(): void;
  stop(): void;
}

/**
 * Creates a clock driven by animation frames. The clock waits for each engine reply, so a slow engine slows playback and never
 * skips.
 */
export function createPlayer(page: {
  head(): Playhead;
  /** False while the engine has a pending request, or the screen is blank. */
  mayAdvance(): boolean;
  /** Shows a virtual time that needs no new step. */
  show(shownAt: number): void;
  /** Runs the engine to a virtual time. Resolves when that time is shown. */
  runTo(instant: number): Promise<void>;
}): Player {
  let handle = 0;
  let last = 0;
  let isRunning = false;

  const frame = (now: number) => {
    handle = requestAnimationFrame(frame);
    const wallMs = now - last;
    last = now;
    if (isRunning || !page.mayAdvance()) return;
    const { shownAt, needsEngine } = advancePlayhead(page.head(), wallMs);
    if (!needsEngine) return page.show(shownAt);
    isRunning = true;
    void page.runTo(shownAt).finally(() => {
      isRunning = false;
    });
  };

  return {
    start() {
      if (handle !== 0) return;
      last = performance.now();
      handle = requestAnimationFrame(frame);
    },
    stop() {
      if (handle === 0) return;
      cancelAnimationFrame(handle);
      handle = 0;
    },
  };
}
