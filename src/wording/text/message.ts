// Texts for a message: its name in the paper, a short label for diagrams, and a phrase with all details.
import type { Term } from '../../model/base/ids.ts';
import type { ClerkReply, ForeignMessage, Message } from '../../model/network/message.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  PreVote,
  RequestVote,
  RequestVoteReply,
} from '../../model/raft/raft.ts';
import { later, t } from '../../translations/translate.ts';
import { jobMessageText, notLeaderReplyText } from '../jobs/jobMessage.ts';
import { keyCountText } from '../shards/groupNames.ts';
import { fitCallText } from './fitOp.ts';
import { keyOrValueText, opText, shardConfigText, truncate, truncatedOpText } from './op.ts';
import { configInResult } from './opResult.ts';
import { count, plural } from './richText.ts';

export interface MessageText {
  /** A label of a few characters: `3 entries`, `heartbeat`, `vote?`, `vote ✓`. */
  readonly short: string;
  /** A noun phrase with the main values and no full stop: `a heartbeat (term 3, commit index 5)`. */
  readonly detail: string;
}

/** Returns the paper's name for a message, such as `AppendEntries`. The labs' word "Clerk" becomes "Client". */
export function messageTypeName(message: Message): string {
  if (message.type === 'ClerkRequest') return 'ClientRequest';
  if (message.type === 'ClerkReply') return 'ClientReply';
  return message.type === 'ForeignMessage' ? message.name : message.type;
}

export function messageText(message: Message): MessageText {
  switch (message.type) {
    case 'RequestVote': {
      const detail = message.isTransfer
        ? t`a vote request for term ${message.term} (${logText(message)}), for a leadership transfer`
        : t`a vote request for term ${message.term} (${logText(message)})`;
      return { short: t`vote?`, detail };
    }
    case 'PreVote':
      return {
        short: t`pre-vote?`,
        detail: t`a pre-vote request from ${message.candidateId} for term ${message.term} (${logText(message)})`,
      };
    case 'PreVoteReply': {
      const { term, electionTerm, voteGranted } = message;
      const answer = voteGranted
        ? t`a granted pre-vote for term ${electionTerm}`
        : t`a refused pre-vote for term ${electionTerm}`;
      return {
        short: voteGranted ? t`pre-vote ✓` : t`pre-vote ✗`,
        detail: term > electionTerm ? withLaterTerm(answer, term) : answer,
      };
    }
    case 'TimeoutNow':
      return { short: t`take over`, detail: t`the leader’s request to take over (term ${message.term})` };
    case 'ReadIndex':
      return {
        short: t`read index?`,
        detail: t`a request for the read index for ${message.op.clientId}’s read (term ${message.term})`,
      };
    case 'ReadIndexReply': {
      const { readIndex, clientId } = message;
      if (readIndex === null) return { short: t`not leader`, detail: t`a refusal, because the server doesn’t lead` };
      return {
        short: t`read ${readIndex} [as index]`,
        detail:
          readIndex === 0
            ? t`the answer that ${clientId}’s read needs no entry`
            : t`the answer that ${clientId}’s read needs entry ${readIndex}`,
      };
    }
    case 'RequestVoteReply':
      return { short: message.voteGranted ? t`vote ✓` : t`vote ✗`, detail: verdict(message) };
    case 'AppendEntries':
      return {
        short: message.entries.length === 0 ? t`heartbeat` : count(message.entries.length, 'entry', 'entries'),
        detail: append(message),
      };
    case 'AppendEntriesReply':
      return { short: message.success ? t`ok [as reply]` : t`refused [as reply]`, detail: appendReply(message) };
    case 'Heartbeat': {
      const { term, leaderCommit } = message;
      return { short: t`heartbeat`, detail: t`a heartbeat (term ${term}, commit index ${leaderCommit})` };
    }
    case 'HeartbeatReply':
      return { short: t`ok [as reply]`, detail: t`a reply to a heartbeat (term ${message.term})` };
    case 'InstallSnapshot': {
      const { part } = message;
      const { lastIncludedIndex, lastIncludedTerm, bytes } = message.snapshot;
      const whole = t`a snapshot up to entry ${lastIncludedIndex}, term ${lastIncludedTerm} (from the leader of term ${message.term})`;
      return {
        short: part ? t`part of snapshot ${lastIncludedIndex}` : t`snapshot ${lastIncludedIndex}`,
        detail: part ? t`bytes ${part.offset + 1} to ${part.offset + part.bytes} of ${bytes} of ${whole}` : whole,
      };
    }
    case 'InstallSnapshotReply': {
      const { term, matchIndex, received } = message;
      if (received !== undefined)
        return { short: t`next part`, detail: t`a request for the part of the snapshot after byte ${received}` };
      if (matchIndex === 0) return { short: t`snapshot ✗`, detail: withLaterTerm(t`a refusal [as message]`, term) };
      return {
        short: t`snapshot ✓`,
        detail: t`a confirmation of everything up to entry ${matchIndex} (sent in term ${term})`,
      };
    }
    case 'ClerkRequest':
      return { short: opText(message.op), detail: t`request ${message.op.requestId} (${truncatedOpText(message.op)})` };
    case 'ClerkReply':
      return clerkReply(message);
    case 'InstallShard':
      return {
        short: t`shard ${message.shard}`,
        detail: t`shard ${message.shard} with ${keyCountText(message.kv.data)} for group ${message.gid} (configuration ${message.num})`,
      };
    case 'InstallShardReply':
      return {
        short: message.verdict === 'installed' ? t`shard ${message.shard} ✓` : t`shard ${message.shard} ✗`,
        detail: t`a reply about shard ${message.shard} in configuration ${message.num} (${t(SHARD_VERDICTS[message.verdict])})`,
      };
    case 'ForeignMessage':
      return foreignMessageText(message);
    default:
      return jobMessageText(message);
  }
}

/** Describes the last entry of a candidate's log. */
function logText({ lastLogIndex, lastLogTerm }: RequestVote | PreVote): string {
  return lastLogIndex === 0 ? t`empty log` : t`log ends with entry ${lastLogIndex}, term ${lastLogTerm}`;
}

/** Describes a recorded message from its known fields: `PreVote reply (no, term 3)`. */
function foreignMessageText({ name, isHeartbeat, verdict, term, fields, op }: ForeignMessage): MessageText {
  if (op) return { short: fitCallText(op, 13), detail: t`${name} (${truncatedOpText(op)})` };
  const verdictWords = verdict === null ? [] : [verdict ? t`yes [as verdict]` : t`no [as verdict]`];
  const known = Object.entries({ ...(term !== null && { term }), ...fields }).map((field) => field.join(' '));
  const words = [...verdictWords, ...known];
  const call = isHeartbeat ? t`heartbeat` : truncate(name.replace(/^Msg| reply$/g, ''), 13);
  const short = verdict === null ? call : `${call} ${verdict ? '✓' : '✗'}`;
  return { short, detail: words.length === 0 ? name : t`${name} (${truncate(words.join(', '), 120)})` };
}

const SHARD_VERDICTS = {
  installed: later`it has arrived, so the old copy can be deleted`,
  waiting: later`the group hasn’t reached that configuration yet`,
  'not-leader': later`this server isn’t the leader`,
} as const;

/** Adds to a reply's text that its sender is already in a later term. */
function withLaterTerm(answer: string, term: Term): string {
  return t`${answer} (term ${term} has started)`;
}

function verdict({ term, electionTerm, voteGranted }: RequestVoteReply): string {
  if (voteGranted) return t`a vote for term ${electionTerm}`;
  const refusal = t`a refused vote for term ${electionTerm}`;
  return term > electionTerm ? withLaterTerm(refusal, term) : refusal;
}

function append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): string {
  if (entries.length === 0) return t`a heartbeat (term ${term}, commit index ${leaderCommit})`;
  const first = prevLogIndex + 1;
  const last = prevLogIndex + entries.length;
  const several = entries.length === 2 ? t`entries ${first} and ${last}` : t`entries ${first} to ${last}`;
  const what = plural(entries.length, t`entry ${first}`, several);
  // The entries may be from earlier terms than the message.
  return prevLogIndex === 0
    ? t`${what} (sent in term ${term}, commit index ${leaderCommit})`
    : t`${what} (sent in term ${term}, after entry ${prevLogIndex} from term ${prevLogTerm}, commit index ${leaderCommit})`;
}

function appendReply(message: AppendEntriesReply): string {
  const { term, success, prevLogIndex, matchIndex, conflictIndex, conflictTerm } = message;
  if (success && matchIndex === 0) return t`a reply to a heartbeat (term ${term})`;
  if (success) return t`a confirmation of everything up to entry ${matchIndex} (sent in term ${term})`;
  if (conflictIndex === 0) return withLaterTerm(t`a refusal [as message]`, term);
  if (message.hasNoHint) return t`a refusal (the logs don’t match at entry ${prevLogIndex})`;
  if (message.isEtcdHint) return t`a refusal (the logs don’t match from entry ${conflictIndex} on)`;
  if (conflictTerm === 0) {
    return conflictIndex === 1
      ? t`a refusal (entry ${prevLogIndex} is missing, the log is empty)`
      : t`a refusal (entry ${prevLogIndex} is missing, the log ends at entry ${conflictIndex - 1})`;
  }
  return t`a refusal (entry ${prevLogIndex} is from term ${conflictTerm}, which starts at entry ${conflictIndex})`;
}

function clerkReply({ requestId, result, leaderId, isUnchanged }: ClerkReply): MessageText {
  if (result === null) {
    return {
      short: leaderId === null ? t`not leader` : t`ask ${leaderId}`,
      detail: notLeaderReplyText(requestId, leaderId),
    };
  }
  const config = configInResult(result);
  if (config) return { short: t`config ${config.num}`, detail: t`configuration ${shardConfigText(config)}` };
  if (result.shard) {
    const { id, kv } = result.shard;
    if (!result.ok)
      return { short: t`too late`, detail: t`a refusal to freeze shard ${id} (another client has taken over)` };
    const keys = keyCountText(kv.data);
    return { short: t`shard ${id}, ${keys}`, detail: t`the content of shard ${id}, now frozen (${keys})` };
  }
  if (result.refusal)
    return {
      short: t`wrong group`,
      detail: t`a refusal of request ${requestId} (this group doesn’t serve the shard)`,
    };
  const isMissing = result.wasMissing || (result.value === null && !isUnchanged) || result.value === 'nokey';
  const isDone = result.ok && !result.wasMissing;
  const outcome = isDone ? t`ok [as reply]` : isMissing ? t`no such key` : t`not done`;
  const value = result.value === null || isMissing ? null : truncate(keyOrValueText(result.value));
  return {
    short: isDone ? t`ok [as reply]` : isMissing ? t`no key` : t`no [as result]`,
    detail:
      value === null
        ? t`the answer to request ${requestId} (${outcome})`
        : t`the answer to request ${requestId} (${outcome}, returned ${value})`,
  };
}
