// Gives each random choice of a script or a user a key of its own within its millisecond.
import type { Tick } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Director } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import type { WorldDraft } from './draft.ts';

/** Tells a choice from those of the same `name` in other steps of its millisecond. */
export type Ordinal = (name: string) => number;

/** The source of a step's random choices. */
export interface Draws {
  readonly now: Tick;
  /** Makes a choice. `former` is how engine 10 made it, if more than its ordinals has changed. */
  readonly draw: <T>(choice: (ordinal: Ordinal) => T, former?: (ordinal: Ordinal) => T) => T;
}

/**
 * Returns the ordinal of a choice in the step after this world: the count of steps in the world's millisecond. For the
 * first step of a millisecond, that is the previous one's count, which a later step can reach again. That step then
 * gets 0.
 */
function findOrdinal({ after, director }: World, now: Tick, name: string): number {
  const { first } = director.draws;
  return first?.at === now && first.ordinal === after && first.names.includes(name) ? 0 : after;
}

/** Returns the draws of the step after `before`. */
export const drawsAfter = (before: World, now: Tick): Draws => ({
  now,
  draw: (choice) => choice((name) => findOrdinal(before, now, name)),
});

/** Like `drawsAfter`, but notes each choice for the later steps, and whether engine 10 would have made another. */
export function drawsOfStep({ before, now, world }: WorldDraft): Draws {
  const note = (change: Partial<Director['draws']>): void => {
    world.director = { ...world.director, draws: { ...world.director.draws, ...change } };
  };
  function ordinal(name: string): number {
    const found = findOrdinal(before, now, name);
    const { first } = world.director.draws;
    if (now !== before.now)
      note({ first: { at: now, ordinal: found, names: [...(first?.at === now ? first.names : []), name] } });
    return found;
  }
  return {
    now,
    draw(choice, former = choice) {
      const chosen = choice(ordinal);
      const formerlyChosen = former(() => before.after);
      if (!isEqual(chosen, formerlyChosen)) note({ isCorrected: true });
      return chosen;
    },
  };
}
