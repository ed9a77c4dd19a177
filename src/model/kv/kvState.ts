// The state of a key/value store or of one shard, with its client sessions.
import type { NodeId, ShardId } from '../base/ids.ts';
import type { JobResult } from '../jobs/jobOps.ts';
import type { ShardConfig } from './shardConfig.ts';

/**
 * The state machine's answer. get: `ok` if the key exists. put, delete: `value` is null. append: `value` is the old value. cas: `ok` if
 * swapped, and `value` is the old value. vput: `ok` if written, or else `value` is a `VersionedPutError`. query: see `config`.
 */
export interface OpResult {
  readonly ok: boolean;
  readonly value: string | null;
  /** Set if the group doesn't serve the key's shard. The operation wasn't executed. */
  readonly refusal?: 'wrong-group';
  /** Set if a vput is refused because an earlier copy of the same request was applied. */
  readonly isCopy?: true;
  /** Set if a delete has found no key. It's `ok` all the same, and no check, fingerprint or simulated size depends on this. */
  readonly wasMissing?: true;
  readonly config?: ShardConfig;
  /** The answer of a replicated MapReduce coordinator. */
  readonly job?: JobResult;
  /** The answer to freezeShard: the shard's id and contents. */
  readonly shard?: { readonly id: ShardId; readonly kv: KvState };
  /**
   * What a recorded answer lacks. `value`: the value is unknown (after an append, a refused cas, or a get of an empty or missing
   * key). `answer`: the request failed without effect. `outcome`: the request may or may not take effect.
   */
  readonly lacks?: 'value' | 'answer' | 'outcome';
  /** In a recording: the program's name for the error. `version` is the version that a get returned. */
  readonly error?: string;
  readonly version?: number;
}

/** Whether a recorded request failed or timed out without an answer from the store. */
export const isUnanswered = ({ lacks }: OpResult): boolean => lacks === 'answer' || lacks === 'outcome';

/**
 * Why a versioned put failed (MIT 6.5840, 2025): wrong version, or no such key. The clerk reports `maybe` if a retry or a
 * duplicate finds the wrong version, because an earlier copy may have succeeded.
 */
export type VersionedPutError = 'version' | 'nokey' | 'maybe';

/**
 * A clerk's last executed write and its result, so that a duplicate gets the same result. Reads are safe to repeat, so they
 * aren't stored.
 */
export interface ClientSession {
  readonly requestId: number;
  readonly result: OpResult;
}

/**
 * What a store needs, beside versions, to answer a second copy of a vput. The store of MIT's labs does without it: its network
 * never duplicates, and its clients only name versions that they have read. So it doesn't count towards the simulated size.
 */
export interface PastVputs {
  /** For each client, its highest request that has written. */
  readonly written: Readonly<Record<NodeId, number>>;
  /** The requests refused for a version that their key had yet to reach. Each is kept until the key is past that version. */
  readonly tooEarly: readonly {
    readonly op: {
      readonly clientId: NodeId;
      readonly requestId: number;
      readonly key: string;
      readonly version: number;
    };
    readonly result: OpResult;
  }[];
}

/** The whole state of the key/value state machine. A snapshot contains exactly this. */
export interface KvState {
  readonly kind: 'kv';
  readonly data: Readonly<Record<string, string>>;
  /** The version of each key, which is the number of successful vputs. Other writes, even delete, don't change it. */
  readonly versions?: Readonly<Record<string, number>>;
  readonly pastVputs?: PastVputs;
  readonly sessions: Readonly<Record<NodeId, ClientSession>>;
}
