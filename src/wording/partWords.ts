// What the stage and the inspector call a server that isn't an ordinary voter.
import type { Part } from '../model/members.ts';

export const PART_WORDS: Readonly<Partial<Record<Part, string>>> = {
  learner: 'learner',
  witness: 'witness',
  outgoing: 'old voter',
  none: 'not a member',
};
