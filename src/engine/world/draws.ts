// Gives each random choice of a script or a user a key of its own within its millisecond.
import type { Tick } from '../../model/base/ids.ts';
import type { Director } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import type { WorldDraft } from './draft.ts';

/** The source of a step's random choices. */
export interface Draws {
  readonly now: Tick;
  /** Tells a choice from those of the same `name` in other steps of this millisecond. */
  readonly ordinal: (name: string) => number;
  /** Is told of a choice that may differ from that of engine 10. */
  readonly onCorrection?: () => void;
}

/**
 * Returns the draws of the step after `before`. Their ordinal is the count of steps in `before`'s millisecond. For the
 * first step of a millisecond, that is the previous one's count, which a later step can reach again. That step then
 * gets 0.
 */
export function drawsAfter({ after, director }: World, now: Tick): Draws {
  const { first } = director.draws;
  const isTaken = (name: string): boolean => first?.at === now && first.ordinal === after && first.names.includes(name);
  return { now, ordinal: (name) => (isTaken(name) ? 0 : after) };
}

/** Like `drawsAfter`, but notes each choice for the later steps. */
export function drawsOfStep({ before, now, world }: WorldDraft): Draws {
  const note = (change: Partial<Director['draws']>): void => {
    world.director = { ...world.director, draws: { ...world.director.draws, ...change } };
  };
  const onCorrection = (): void => note({ isCorrected: true });
  function ordinal(name: string): number {
    const found = drawsAfter(before, now).ordinal(name);
    const { first } = world.director.draws;
    if (found !== before.after) onCorrection();
    if (now !== before.now)
      note({ first: { at: now, ordinal: found, names: [...(first?.at === now ? first.names : []), name] } });
    return found;
  }
  return { now, ordinal, onCorrection };
}
