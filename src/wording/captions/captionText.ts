// The type of the caption that is shown above the cluster.
import type { Violation } from '../../model/ghost.ts';

export interface RequestStep {
  readonly text: string;
  readonly isDone: boolean;
}

/** A title of one sentence, and one to three sentences of detail. */
export interface CaptionText {
  readonly title: string;
  readonly detail: string;
  /** The invariant violation that the caption describes, if any. */
  readonly violation?: Violation;
  /** The steps of the request that the caption follows, if any. */
  readonly steps?: readonly RequestStep[];
}
