// Gives each random choice of a script or a user a key of its own within its millisecond.
import type { Tick } from '../../model/base/ids.ts';
import type { World } from '../../model/world.ts';
import type { WorldDraft } from './draft.ts';

/** The source of a step's random choices. */
export interface Draws {
  readonly now: Tick;
  /** Tells a choice from those of the same `name` in other steps of its millisecond. */
  readonly ordinal: (name: string) => number;
}

/**
 * Returns the ordinal of a choice in the step after this world: the count of steps in the world's millisecond. For the
 * first step of a millisecond, that is the previous one's count, which a later step can reach again. That step then
 * gets 0.
 */
function findOrdinal({ after, director }: World, now: Tick, name: string): number {
  const first = director.firstDraws;
  return first?.at === now && first.ordinal === after && first.names.includes(name) ? 0 : after;
}

/** Returns the draws of the step after `before`. */
export const drawsAfter = (before: World, now: Tick): Draws => ({
  now,
  ordinal: (name) => findOrdinal(before, now, name),
});

/** Like `drawsAfter`, but notes each choice for the later steps. */
export const drawsOfStep = ({ before, now, world }: WorldDraft): Draws => ({
  now,
  ordinal(name) {
    const ordinal = findOrdinal(before, now, name);
    if (now === before.now) return ordinal;
    const first = world.director.firstDraws;
    const names = [...(first?.at === now ? first.names : []), name];
    world.director = { ...world.director, firstDraws: { at: now, ordinal, names } };
    return ordinal;
  },
});
