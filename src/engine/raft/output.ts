// What the Raft core may ask of its host in one turn (etcd's Ready): messages, a write, a timer, a machine restored.
import type { Happening } from '../../model/event.ts';
import type { EventRef, NodeId } from '../../model/ids.ts';
import type { RaftMessage, Snapshot } from '../../model/raft.ts';
import type { Order } from '../../model/setupOption.ts';
import type { Recorder } from '../base/recorder.ts';
import { note as record } from '../base/recorder.ts';
import type { Rules } from './rules.ts';

/** A message the core wants sent, with the decision behind it. */
export interface RaftSend {
  readonly to: NodeId;
  readonly message: RaftMessage;
  readonly cause: EventRef | null;
}

/** What the setup asks of Raft. */
export interface RaftOptions {
  /** Most entries in one AppendEntries. */
  readonly batch: number;
  /** Most unanswered batches for each follower. 1: the next one waits for the answer. */
  readonly window: number;
  /** Most bytes of a snapshot in one message; 0: all. */
  readonly chunk: number;
  /** A new leader appends a no-op. */
  readonly noop: boolean;
  /** Servers ask before an election whether they could win it. */
  readonly prevote: boolean;
  /** Leaders need to hear from a majority, and whoever hears from a leader ignores candidates. */
  readonly checkQuorum: boolean;
  /** Leaders have leases, and answer reads by themselves while one runs. */
  readonly leaseReads: boolean;
  /** The servers that should lead if they can. A leader hands over to one that comes before it. */
  readonly priorities: Order;
}

/** The core's surroundings and wishes in one turn. It knows neither time nor network. */
export interface RaftOutput {
  readonly self: NodeId;
  readonly rules: Rules;
  readonly options: RaftOptions;
  /** This server leads, or has heard from a leader within the shortest election timeout. Known only with one of these options. */
  readonly hearsLeader: boolean;
  /** The voters before any configuration entry. */
  readonly bootstrap: readonly NodeId[];
  readonly recorder: Recorder;
  sends: RaftSend[];
  /** Term, vote, log or snapshot changed and must reach the disk. */
  persist: boolean;
  /** Start the election timer anew, from now. */
  resetElectionTimer: boolean;
  /** It has accepted a message from the leader of its term. */
  heardLeader: boolean;
  /** It has started an election, in a new term. */
  startsElection: boolean;
  /** The machine must become this snapshot's. */
  restore: Snapshot | null;
}

/** Records a decision. */
export function note(out: RaftOutput, happening: Happening): void {
  record(out.recorder, happening);
}

/** Asks for a message to be sent (the first in an array of its own: a push to an empty one takes room for 17), on account of what was just noted. */
export function send(out: RaftOutput, to: NodeId, message: RaftMessage): void {
  const wish: RaftSend = { to, message, cause: out.recorder.cause };
  if (out.sends.length === 0) out.sends = [wish];
  else out.sends.push(wish);
}
