// The messages of all processes, and the envelope in which one travels.
import type { EventRef, GroupId, MessageId, NodeId, ShardId, Term, Tick } from './ids.ts';
import type { ClientOp } from './kv.ts';
import type { KvState, OpResult } from './kvState.ts';
import type { JobMessage } from './mapreduce.ts';
import type { RaftMessage } from './raft.ts';

/** A clerk's request to a server; or, to the shard controller, that of a leader of the sharded store. */
export interface ClerkRequest {
  readonly type: 'ClerkRequest';
  readonly op: ClientOp;
}

/** A server's answer to a clerk: the result or, if it isn't the leader, who it thinks is. */
export interface ClerkReply {
  readonly type: 'ClerkReply';
  readonly requestId: number;
  readonly result: OpResult | null;
  readonly leaderId: NodeId | null;
  /** The shard controller was asked for a change that changes nothing. */
  readonly isUnchanged?: true;
}

/** A shard on its way from its former owner to the new one, with all that belongs to it, for configuration `num`. */
export interface InstallShard {
  readonly type: 'InstallShard';
  readonly num: number;
  readonly shard: ShardId;
  /** The group that it goes to. */
  readonly gid: GroupId;
  readonly kv: KvState;
}

/**
 * installed: the new owner's log has the shard, so that the former one may delete it. waiting: its group has not come to that
 * configuration yet. not-leader: somebody else must be asked (`leaderId`, if it knows).
 */
export interface InstallShardReply {
  readonly type: 'InstallShardReply';
  readonly num: number;
  readonly shard: ShardId;
  readonly verdict: 'installed' | 'waiting' | 'not-leader';
  readonly leaderId: NodeId | null;
}

/** A message of a recorded run that isn't one of the paper's, or of which the recording doesn't tell every field. */
export interface ForeignMessage {
  readonly type: 'ForeignMessage';
  /** Its author's name for it. */
  readonly name: string;
  readonly call: 'vote' | 'append' | 'snapshot' | 'other';
  readonly isReply: boolean;
  /** It carries no entries, or answers one that doesn't. */
  readonly isHeartbeat: boolean;
  /** What a reply says; null: a request, or not known. */
  readonly verdict: boolean | null;
  readonly term: Term | null;
  /** What else is known of it, by the paper's names. A service's message has its author's. */
  readonly fields: Readonly<Record<string, number | string>>;
  /** What a client asks for with it. */
  readonly op?: ClientOp;
}

/** Every message in the simulated network, and in a recorded one. */
export type Message =
  | RaftMessage
  | ClerkRequest
  | ClerkReply
  | InstallShard
  | InstallShardReply
  | JobMessage
  | ForeignMessage;

/** A message in flight. `n` numbers the messages of one direction at one tick from 1; `copy` is 0 but for duplicates. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: Tick;
  readonly n: number;
  readonly copy: number;
  readonly deliverAt: Tick;
  /** With limited bandwidth: when all of it has left its sender, and the next message of this direction can go. */
  readonly leftAt?: Tick;
  /** Tie-break among messages due at one tick. */
  readonly seq: number;
  readonly message: Message;
  /** The MessageSent event. */
  readonly cause: EventRef;
  /** It had arrived when its receiver was paused, so no link can lose it any more. */
  readonly received?: true;
}

/** The name of a message: `n1>n3@1000`, `.2` for the second of that direction and tick, `*1` for a duplicate. */
export function messageId(e: Pick<Envelope, 'from' | 'to' | 'sentAt' | 'n' | 'copy'>): MessageId {
  return `${e.from}>${e.to}@${e.sentAt}${e.n > 1 ? `.${e.n}` : ''}${e.copy > 0 ? `*${e.copy}` : ''}`;
}

/** Why a message did not arrive. loss: the unreliable network. down: the receiver has crashed. dropped: by a command. untold: the recording doesn't say. */
export type LossReason = 'loss' | 'cut' | 'down' | 'dropped' | 'untold';
