// The engine's answers to "Why?" and "What if this message is lost?".

import type { EventRef, LogIndex, MessageId, NodeId, Process, Term, Tick } from '../model/base/ids.ts';
import type { Event, EventOf } from '../model/event.ts';
import type { UserCommand } from '../model/scenario/scenario.ts';
import type { Node } from '../model/world.ts';

/** A part of a server's state that the user can ask about. */
export type WhySubject =
  | { readonly kind: 'leader'; readonly node: NodeId }
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: LogIndex }
  | { readonly kind: 'value'; readonly node: NodeId; readonly key: string };

export type WhyRequest =
  /** Asks for the last event up to the cursor that made a subject what it is. */
  | { readonly type: 'origin'; readonly subject: WhySubject }
  /** Asks for the causes of an event. */
  | { readonly type: 'why'; readonly event: EventRef }
  /** Adds a branch in which one message among an event's causes is lost. The cursor doesn't move. */
  | { readonly type: 'whatIf'; readonly event: EventRef; readonly lost: MessageId };

/** Null means that the branch has no such event, or that the message isn't among its causes. */
export type WhyReply =
  | { readonly type: 'origin'; readonly event: EventRef | null }
  | { readonly type: 'why'; readonly explanation: Explanation | null }
  | { readonly type: 'whatIf'; readonly future: OtherFuture | null };

/** An event, and its direct causes within the same explanation. */
export interface Cause {
  readonly event: Event;
  readonly after: readonly EventRef[];
  /** For an event that counts votes: the number of voters in the candidate's configuration at that time. */
  readonly voters?: number;
}

export interface Explanation {
  readonly event: Event;
  /** The event and everything that led to it, in the order of the run. */
  readonly causes: readonly Cause[];
  /**
   * Set for a broken invariant, and for an expectation that fails after a wrong decision. `causes` then has only the key events.
   * `facts` are those that conflict: two, one if the other has no event, or none for an expectation.
   */
  readonly keyEvents?: { readonly facts: readonly EventRef[] };
  /** Set if the script measures a time that ends with the event. The `causes` of an election then cover that time. */
  readonly measuredMs?: Tick;
  /** All processes, as they are just after the event. */
  readonly processes: readonly (Process & Pick<Node, 'health'>)[];
}

/** The leader at the end of a future; null if there is none. */
export type FutureEnd = { readonly leader: NodeId; readonly term: Term; readonly commitIndex: LogIndex } | null;

export interface FuturesCompared {
  /** The first decision that only one of the futures has at that time. `isLost`: the one in which the message is lost. */
  readonly difference: { readonly event: Event; readonly isLost: boolean } | null;
  /** Both futures at the same time. Null if the message doesn't concern a Raft group. */
  readonly ends: { readonly at: Tick; readonly arrives: FutureEnd; readonly lost: FutureEnd } | null;
}

/** The branch in which a message is lost. */
export interface OtherFuture extends FuturesCompared {
  readonly branch: number;
  readonly userCommands: readonly UserCommand[];
  /** The message's arrival in the original branch, and its loss in this one. */
  readonly arrival: Event;
  readonly loss: EventOf<'MessageLost'>;
  /** The event that corresponds to the one asked about. Null if there is none up to the time `until`. */
  readonly outcome: Event | null;
  readonly until: Tick;
  /** Explains the outcome and the loss. */
  readonly explanation: Explanation;
}
