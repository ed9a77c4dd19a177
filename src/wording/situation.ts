// What a caption consists of.
import type { Violation } from '../model/ghost.ts';

/** A heading of one sentence, and one to three sentences of detail. */
export interface Situation {
  readonly title: string;
  readonly detail: string;
  /** The broken rule that it's about. */
  readonly violation?: Violation;
}
