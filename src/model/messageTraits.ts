// What a message is: a request or a reply, a heartbeat, one that only leaders send. The network, the servers and the page all ask here.
import type { MessageKind } from './command.ts';
import type { Message } from './message.ts';
import { isRaftMessage } from './raft.ts';

interface Traits {
  /** A request asks for a reply, and the labs count it as an RPC. A notice gets none. */
  readonly part: 'request' | 'reply' | 'notice';
  /** Only a leader sends it, and whoever accepts it follows that leader. */
  readonly isFromLeader?: true;
  /** It only says that its sender is still there. */
  readonly isHeartbeat?: boolean;
}

const REQUEST: Traits = { part: 'request' };
const REPLY: Traits = { part: 'reply' };
const FROM_LEADER: Traits = { part: 'request', isFromLeader: true };
const HEARTBEAT: Traits = { ...FROM_LEADER, isHeartbeat: true };
const HEARTBEAT_REPLY: Traits = { ...REPLY, isHeartbeat: true };

/** A function stands where the traits depend on the message's fields. */
const TRAITS: { readonly [Type in Message['type']]: Traits | ((message: Message & { type: Type }) => Traits) } = {
  RequestVote: REQUEST,
  RequestVoteReply: REPLY,
  PreVote: REQUEST,
  PreVoteReply: REPLY,
  TimeoutNow: { part: 'notice' },
  AppendEntries: ({ entries }) => (entries.length === 0 ? HEARTBEAT : FROM_LEADER),
  // The reply to a heartbeat confirms no more than the request's own prevLogIndex.
  AppendEntriesReply: (reply) => (reply.success && reply.matchIndex === reply.prevLogIndex ? HEARTBEAT_REPLY : REPLY),
  Heartbeat: HEARTBEAT,
  HeartbeatReply: HEARTBEAT_REPLY,
  InstallSnapshot: FROM_LEADER,
  InstallSnapshotReply: REPLY,
  ReadIndex: REQUEST,
  ReadIndexReply: REPLY,

  ClerkRequest: REQUEST,
  ClerkReply: REPLY,
  InstallShard: REQUEST,
  InstallShardReply: REPLY,

  TaskRequest: REQUEST,
  RegisterWorker: REQUEST,
  // Without a request's id, the coordinator pushes the task.
  AssignTask: ({ requestId }) => (requestId === 0 ? REQUEST : REPLY),
  NoTaskYet: REPLY,
  JobOver: ({ requestId }) => (requestId === 0 ? { part: 'notice' } : REPLY),
  WorkerNoted: REPLY,
  TurnedAway: REPLY,
  TaskDone: REQUEST,
  TaskNoted: REPLY,
  ReadFiles: REQUEST,
  FilesRead: REPLY,
  WriteFiles: REQUEST,
  FilesWritten: REPLY,
  RenameFiles: REQUEST,
  FilesRenamed: REPLY,

  ForeignMessage: ({ isReply, isHeartbeat }) => ({ part: isReply ? 'reply' : 'request', isHeartbeat }),
};

function traitsOf(message: Message): Traits {
  const traits = TRAITS[message.type] as Traits | ((message: Message) => Traits);
  return typeof traits === 'function' ? traits(message) : traits;
}

export const isRequest = (message: Message): boolean => traitsOf(message).part === 'request';

export const isReply = (message: Message): boolean => traitsOf(message).part === 'reply';

export const isFromLeader = (message: Message): boolean => traitsOf(message).isFromLeader === true;

/** A heartbeat, or the reply to one. */
export const isHeartbeat = (message: Message): boolean => traitsOf(message).isHeartbeat === true;

/** The word for a message in a scenario; `message` where there is no other. */
export function kindOf(message: Message): MessageKind {
  if (!isRaftMessage(message)) return 'message';
  return isHeartbeat(message) && isRequest(message) ? 'heartbeat' : (message.type as MessageKind);
}
