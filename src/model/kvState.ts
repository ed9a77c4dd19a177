// The state of a key/value store, or of one of its shards, with the answers that it remembers.
import type { NodeId, ShardId } from './ids.ts';
import type { JobResult } from './jobOps.ts';
import type { ShardConfig } from './shardConfig.ts';

/**
 * What the machine answered. get: ok = key exists; put: `value` is null; append: it is the old value; cas: ok = swapped,
 * `value` = what was there; vput: ok = written, otherwise `value` is one of `Refusal`. query: `config` is what was asked for.
 */
export interface OpResult {
  readonly ok: boolean;
  readonly value: string | null;
  /** A group of the sharded store that does not serve the key has run nothing. */
  readonly refusal?: 'wrong-group';
  readonly config?: ShardConfig;
  /** Of the replicated coordinator of a job. */
  readonly job?: JobResult;
  /** freezeShard: the shard, and what is in it. */
  readonly shard?: { readonly id: ShardId; readonly kv: KvState };
  /**
   * A recorded answer may say less. value: an append doesn't tell what was there, a refused cas only that it was something else, and
   * a get not whether the key is empty or missing. answer: the request has failed, and had no effect. outcome: it may have run, or run yet.
   */
  readonly lacks?: 'value' | 'answer' | 'outcome';
  /** In a recording: the program's name for what went wrong, and the version that a get has read. */
  readonly error?: string;
  readonly version?: number;
}

/** A recorded request has failed or timed out, so the store hasn't answered it. */
export const isUnanswered = ({ lacks }: OpResult): boolean => lacks === 'answer' || lacks === 'outcome';

/**
 * Why a versioned put has not been done (6.5840 of 2025): the key has another version, or does not exist. `maybe` is said by
 * the clerk: this try found another version, but an earlier one, whose answer was lost, may be what has changed it.
 */
export type Refusal = 'version' | 'nokey' | 'maybe';

/**
 * The last writing request of one clerk that the machine executed, with its answer: a repeat gets the answer, not a second
 * run. Reads change nothing and may run again, so that no session keeps what they read.
 */
export interface Session {
  readonly requestId: number;
  readonly result: OpResult;
}

/** The key/value machine's whole state; a snapshot carries exactly this. */
export interface KvState {
  readonly kind: 'kv';
  readonly data: Readonly<Record<string, string>>;
  /** How often a vput has written a key, for keys that one has; other writes leave it alone. */
  readonly versions?: Readonly<Record<string, number>>;
  readonly sessions: Readonly<Record<NodeId, Session>>;
}
