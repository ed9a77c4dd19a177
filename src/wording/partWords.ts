// What the stage and the inspector call a server that isn't an ordinary voter.
import type { Part } from '../model/members.ts';
import { later, type Untranslated } from '../translations/translate.ts';

export const PART_WORDS: Readonly<Partial<Record<Part, Untranslated>>> = {
  learner: later`learner`,
  witness: later`witness`,
  outgoing: later`old voter`,
  none: later`not a member`,
};
