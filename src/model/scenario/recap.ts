// What the user's and the script's commands have done in a run. The reader of a shared link sees it as a list.
import type { StepIndex, Tick } from '../base/ids.ts';
import type { Envelope } from '../network/message.ts';
import type { Command } from './command.ts';

/** A step, and a time from that step up to the next one. */
export interface Moment {
  readonly step: StepIndex;
  readonly tick: Tick;
}

export const compareMoments = (a: Moment, b: Moment): number => a.step - b.step || a.tick - b.tick;

export interface RecapCommand extends Moment {
  /** It names the processes that it acted on, as far as those are known. */
  readonly command: Command;
  /** A line of the script gave the command, and not the user. */
  readonly isScripted: boolean;
  /**
   * `queued`: the client hasn't sent this request, because it waits for an earlier one.
   * `waiting`: it's for a message that hasn't been sent. Once that is sent, the command has the moment of its effect.
   */
  readonly outcome: 'done' | 'ignored' | 'waiting' | 'queued';
  /** The message that it acted on. */
  readonly envelope?: Envelope;
}

export type RecapItem = RecapCommand | (Moment & { readonly note: string });
