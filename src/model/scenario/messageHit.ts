// The message that a `next` command met, and what became of it.
import type { Reaction } from '../event.ts';
import type { RunMoment } from '../measure/measurement.ts';
import type { Envelope, LossReason } from '../network/message.ts';
import type { Command, MessageCommand } from './command.ts';

/** What became of a message. With neither `arrived` nor `lost`, the run has ended first. */
export interface MessageFate {
  readonly arrived?: RunMoment & { readonly reaction?: Reaction };
  readonly lost?: RunMoment & { readonly reason: LossReason };
  /** A command dropped it, but this would have stopped it when it was due. */
  readonly barrier?: 'cut' | 'loss' | 'down';
  /** It reached a paused process. */
  readonly held?: RunMoment;
  /** A later message with the same content arrived while this one was on its way. */
  readonly resend?: RunMoment;
}

/** The moment when a `next` command met its message. For `duplicate`, `envelope` and `fate` are the copy's. */
export interface MessageHit extends RunMoment {
  readonly verb: MessageCommand['type'];
  readonly envelope: Envelope;
  readonly fate: MessageFate;
}

/** A message that never arrived does so if these commands are added above the line `above`. */
export interface ArrivalAdvice {
  readonly commands: readonly Command[];
  readonly above: number;
}
