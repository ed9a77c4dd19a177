// What processes of every kind have in common.
import type { EventRef, NodeId, Tick } from './ids.ts';
import type { Envelope } from './message.ts';

/** An armed timer. `cause` is the event that armed it. */
export interface Timer {
  readonly armedAt: Tick;
  readonly firesAt: Tick;
  readonly cause: EventRef | null;
  /** What a worker computes stands still while the worker is paused: since then. */
  readonly stoppedAt?: Tick;
}

/** A process runs (up), has crashed (down), or stands still with its memory intact (paused). */
export type Health = 'up' | 'down' | 'paused';

/** How many messages a process has sent, how many of them ask for an answer, their canonical bytes; and how many came to it. */
export interface Traffic {
  sent: number;
  sentRequests: number;
  sentBytes: number;
  received: number;
  receivedRequests: number;
}

/** The traffic of a process before anything has happened. */
export const NO_TRAFFIC: Traffic = { sent: 0, sentRequests: 0, sentBytes: 0, received: 0, receivedRequests: 0 };

/** What all processes have. `rate` is the clock's, in thousandths. `wakeAt`: the earliest instant at which it acts by itself. */
export interface NodeBase extends Traffic {
  readonly id: NodeId;
  health: Health;
  rate: number;
  /** Messages that arrived while the process was paused, oldest first. */
  inbox: readonly Envelope[];
  wakeAt: Tick;
}

/** In the search for a group's leader: the servers that haven't been asked lately, and when it's their turn at the latest. */
export interface Sweep {
  readonly unasked: readonly NodeId[];
  readonly dueAt: Tick;
}
