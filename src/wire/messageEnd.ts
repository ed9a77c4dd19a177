// Asks the engine for the step in which a message arrives or is lost.
import type { StepIndex, Tick } from '../model/base/ids.ts';
import type { Envelope } from '../model/network/message.ts';

/** Identifies a message on a branch. Its id doesn't, because a message that is lost at once frees its id. */
export type SentMessage = Pick<Envelope, 'to' | 'cause' | 'copy'>;

/** Simulates at most `horizon` ms past the branch's head. Neither the cursor nor the branch changes. */
export interface MessageEndRequest {
  readonly type: 'messageEnd';
  readonly message: SentMessage;
  readonly horizon: Tick;
}

export type MessageEnd =
  | { readonly kind: 'step'; readonly step: StepIndex }
  /** The search has given up at the time `until`, with the message in flight or held at its paused receiver. */
  | { readonly kind: 'flying' | 'held'; readonly until: Tick }
  /** The run doesn't say what became of the message. Recordings have such messages. */
  | { readonly kind: 'untold' };
