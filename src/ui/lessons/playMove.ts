// Plays one move of a puzzle: its message travels to the receiver, the move happens, and the new messages set out.
import { messageId } from '../../model/network/message.ts';
import type { Command } from '../../model/scenario/command.ts';
import { envelopeOfMove } from '../../model/scenario/puzzleMoves.ts';
import { prefersReducedMotion } from '../browser/useMedia.ts';
import type { PageStore } from '../store/store.ts';
import { AT_REST, moveMotion } from './heldMessages.ts';

/** The real time of each of the two motions. */
const MOTION_MS = 260;

/** `happen` takes the step in the run of `store`. The motion is cut short as soon as `isHurried`. */
export async function playMove(
  store: PageStore,
  command: Command,
  happen: () => Promise<void>,
  isHurried: () => boolean,
): Promise<void> {
  const { world } = store.getState();
  if (!world) return;
  async function animate(): Promise<void> {
    const start = performance.now();
    for (let part = 0; part < 1 && !isHurried() && !prefersReducedMotion();) {
      await new Promise(requestAnimationFrame);
      part = Math.min(1, (performance.now() - start) / MOTION_MS);
      moveMotion.setState({ done: part * (2 - part) });
    }
  }
  const envelope = command.type === 'deliver' && envelopeOfMove(world, command);
  // This runs in the same render as the new world. Otherwise its messages would flash up at their places.
  const unsubscribe = store.subscribe(
    ({ step }) => step,
    () => moveMotion.setState({ delivered: null, done: 0 }),
  );
  try {
    if (envelope) {
      moveMotion.setState({ delivered: messageId(envelope), done: 0 });
      await animate();
    }
    if (store.getState().world !== world) return; // the reader has gone elsewhere
    await happen();
    await animate();
  } finally {
    unsubscribe();
    moveMotion.setState(AT_REST);
  }
}
