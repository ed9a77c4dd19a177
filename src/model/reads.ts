// Reads that don't go through the log (dissertation §6.4): how a leader knows that it still leads, and the reads that wait for it.
import type { LogIndex, NodeId, Tick } from './ids.ts';
import type { KvOp } from './kv.ts';
import type { Setup } from './setup.ts';

/** A leader's rounds of heartbeats. When a majority has answered a round, this server still led when the round began. */
export interface Rounds {
  /** The number of the latest round; 0: none yet. AppendEntries carries it, and the answer repeats it. */
  readonly round: number;
  readonly startedAt: Tick;
  /** The followers that have answered it. */
  readonly answered: readonly NodeId[];
  /** A majority has answered it. */
  readonly isConfirmed: boolean;
  /** The lease counts from here. null: there is none. */
  readonly leaseFrom: Tick | null;
  /** It has asked another server to take over. From then on, a lease promises nothing. */
  readonly handedOver: boolean;
}

export const NO_ROUNDS: Rounds = {
  round: 0,
  startedAt: 0,
  answered: [],
  isConfirmed: true,
  leaseFrom: null,
  handedOver: false,
};

/**
 * What a read waits for. own-entry: a new leader doesn't know what is committed until it has committed an entry of its own term.
 * round: a majority of answers to a round of heartbeats. leader: a follower has asked the leader how far it must read.
 * apply: the server must apply the log up to the read index.
 */
export type ReadWait = 'own-entry' | 'round' | 'leader' | 'apply';

/** A read that waits at a server. */
export interface WaitingRead {
  readonly op: KvOp;
  /** Who gets the answer: the client, or a follower that answers the client. */
  readonly from: NodeId;
  readonly waitsFor: ReadWait;
  /** The round that it waits for, which may not have begun; 0: none. */
  readonly round: number;
  /** What was committed when the read began, so that the answer must not be older; 0: not known yet. */
  readonly readIndex: LogIndex;
}

/** Are there reads that don't go through the log? */
export function hasFastReads({ readIndex, leaseReads, followerReads }: Setup): boolean {
  return readIndex || leaseReads || followerReads;
}

/** Leases depend on servers that ignore candidates while they hear from a leader. */
export function hasCheckQuorum({ checkQuorum, leaseReads }: Setup): boolean {
  return checkQuorum || leaseReads;
}
