// The types of all messages, and the envelope that carries a message through the network.
import type { EventRef, GroupId, MessageId, NodeId, ShardId, Term, Tick } from '../base/ids.ts';
import type { JobMessage } from '../jobs/mapreduce.ts';
import type { ClientOp } from '../kv/kv.ts';
import type { KvState, OpResult } from '../kv/kvState.ts';
import type { RaftMessage } from '../raft/raft.ts';

/** A clerk's request to a server. The leader of a shard group also sends it, to query the shard controller. */
export interface ClerkRequest {
  readonly type: 'ClerkRequest';
  readonly op: ClientOp;
}

/** A server's reply to a clerk: the result or, from a non-leader, the leader that it knows. */
export interface ClerkReply {
  readonly type: 'ClerkReply';
  readonly requestId: number;
  readonly result: OpResult | null;
  readonly leaderId: NodeId | null;
  /** The requested change leaves the shard configuration as it is. */
  readonly isUnchanged?: true;
}

/** Sends a shard, with its data and sessions, to its new owner in configuration `num`. */
export interface InstallShard {
  readonly type: 'InstallShard';
  readonly num: number;
  readonly shard: ShardId;
  /** The receiving group. */
  readonly gid: GroupId;
  readonly kv: KvState;
}

/**
 * The reply to InstallShard. installed: the old owner may delete the shard. waiting: the receiver hasn't reached that
 * configuration yet. not-leader: ask another server (`leaderId`, if known).
 */
export interface InstallShardReply {
  readonly type: 'InstallShardReply';
  readonly num: number;
  readonly shard: ShardId;
  readonly verdict: 'installed' | 'waiting' | 'not-leader';
  readonly leaderId: NodeId | null;
}

/** A recorded message that isn't in the Raft paper, or whose fields aren't all recorded. */
export interface ForeignMessage {
  readonly type: 'ForeignMessage';
  /** The message's name in the recorded program. */
  readonly name: string;
  readonly call: 'vote' | 'append' | 'snapshot' | 'other';
  readonly isReply: boolean;
  /** The message is an AppendEntries without entries, or the reply to one. */
  readonly isHeartbeat: boolean;
  /** Whether a reply reports success; null for a request, or if unknown. */
  readonly verdict: boolean | null;
  readonly term: Term | null;
  /** The other known fields. Raft's fields have the paper's names, and a service's fields have the program's names. */
  readonly fields: Readonly<Record<string, number | string>>;
  /** The client operation that the message carries. */
  readonly op?: ClientOp;
}

/** Any message in a simulated or recorded network. */
export type Message =
  RaftMessage | ClerkRequest | ClerkReply | InstallShard | InstallShardReply | JobMessage | ForeignMessage;

/** A message in flight. `n` numbers the messages on one link within one ms, from 1. `copy` is 0 except for duplicates. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: Tick;
  readonly n: number;
  readonly copy: number;
  readonly deliverAt: Tick;
  /** With limited bandwidth: the time when the last byte leaves the sender, and the link is free again. */
  readonly leftAt?: Tick;
  /** Orders the messages that arrive in the same ms. */
  readonly seq: number;
  readonly message: Message;
  /** The MessageSent event. */
  readonly cause: EventRef;
  /** The message has already arrived at a paused receiver, so the network can no longer lose it. */
  readonly received?: true;
  /** The ms by which commands have delayed the message. */
  readonly delayedBy?: Tick;
}

/** Returns an id such as `n1>n3@1000`. The suffix `.2` marks the second message in that ms, and `*1` a duplicate. */
export function messageId(e: Pick<Envelope, 'from' | 'to' | 'sentAt' | 'n' | 'copy'>): MessageId {
  return `${e.from}>${e.to}@${e.sentAt}${e.n > 1 ? `.${e.n}` : ''}${e.copy > 0 ? `*${e.copy}` : ''}`;
}

/** Why a message did not arrive. loss: the unreliable network. down: the receiver has crashed. dropped: by a command. untold: the recording doesn't say. */
export type LossReason = 'loss' | 'cut' | 'down' | 'dropped' | 'untold';
