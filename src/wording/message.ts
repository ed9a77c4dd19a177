// A message in words: its name in the paper, a short label for the picture, and a phrase with all details.
import type { Term } from '../model/ids.ts';
import type { ClerkReply, ForeignMessage, Message } from '../model/message.ts';
import type { AppendEntries, AppendEntriesReply, PreVote, RequestVote, RequestVoteReply } from '../model/raft.ts';
import { keysText } from './groupWords.ts';
import { jobMessageText, redirect } from './jobMessage.ts';
import { callWithin, clip, configInResult, configText, opPhrase, opText, wordText } from './op.ts';
import { count, plural } from './richText.ts';

/** How a message is shown. */
export interface MessageText {
  /** A few characters: `3 entries`, `heartbeat`, `vote?`, `vote ✓`. */
  readonly short: string;
  /** A noun phrase with the values that matter, without a full stop: `a heartbeat (term 3, commit index 5)`. */
  readonly detail: string;
}

/** The paper's name of a message: `AppendEntries`. Clerk is a word of the labs, so it says client instead. */
export function messageName(message: Message): string {
  if (message.type === 'ClerkRequest') return 'ClientRequest';
  if (message.type === 'ClerkReply') return 'ClientReply';
  return message.type === 'ForeignMessage' ? message.name : message.type;
}

/** The texts of a message. */
export function messageText(message: Message): MessageText {
  switch (message.type) {
    case 'RequestVote': {
      const detail = message.isTransfer
        ? `a vote request for term ${message.term} (${logText(message)}), as the leader wishes`
        : `a vote request for term ${message.term} (${logText(message)})`;
      return { short: 'vote?', detail };
    }
    case 'PreVote':
      return {
        short: 'would you?',
        detail: `the question who would vote for ${message.candidateId} in term ${message.term} (${logText(message)})`,
      };
    case 'PreVoteReply': {
      const { term, electionTerm, voteGranted } = message;
      const answer = voteGranted
        ? `a yes to an election in term ${electionTerm}`
        : `a no to an election in term ${electionTerm}`;
      return {
        short: voteGranted ? 'would ✓' : 'would ✗',
        detail: term > electionTerm ? outdated(answer, term) : answer,
      };
    }
    case 'TimeoutNow':
      return { short: 'take over', detail: `the leader’s request to take over (term ${message.term})` };
    case 'ReadIndex':
      return {
        short: 'how new?',
        detail: `the question how new the answer to ${message.op.clientId}’s read must be (term ${message.term})`,
      };
    case 'ReadIndexReply': {
      const { readIndex, clientId } = message;
      if (readIndex === null) return { short: 'not leader', detail: 'a refusal, because the server doesn’t lead' };
      return {
        short: `read ${readIndex}`,
        detail: `the answer that ${clientId}’s read needs entry ${readIndex}`,
      };
    }
    case 'RequestVoteReply':
      return { short: message.voteGranted ? 'vote ✓' : 'vote ✗', detail: verdict(message) };
    case 'AppendEntries':
      return {
        short: message.entries.length === 0 ? 'heartbeat' : count(message.entries.length, 'entry', 'entries'),
        detail: append(message),
      };
    case 'AppendEntriesReply':
      return { short: message.success ? 'ok' : 'refused', detail: appendReply(message) };
    case 'Heartbeat': {
      const { term, leaderCommit } = message;
      return { short: 'heartbeat', detail: `a heartbeat (term ${term}, commit index ${leaderCommit})` };
    }
    case 'HeartbeatReply':
      return { short: 'ok', detail: `a reply to a heartbeat (term ${message.term})` };
    case 'InstallSnapshot': {
      const { part } = message;
      const { lastIncludedIndex, lastIncludedTerm, bytes } = message.snapshot;
      const whole = `a snapshot up to entry ${lastIncludedIndex}, term ${lastIncludedTerm} (from the leader of term ${message.term})`;
      return {
        short: part ? `part of snapshot ${lastIncludedIndex}` : `snapshot ${lastIncludedIndex}`,
        detail: part ? `bytes ${part.offset + 1} to ${part.offset + part.bytes} of ${bytes} of ${whole}` : whole,
      };
    }
    case 'InstallSnapshotReply': {
      const { term, matchIndex, received } = message;
      if (received !== undefined)
        return { short: 'next part', detail: `a request for the part of the snapshot after byte ${received}` };
      if (matchIndex === 0) return { short: 'snapshot ✗', detail: outdated('a refusal', term) };
      return {
        short: 'snapshot ✓',
        detail: `a confirmation of everything up to entry ${matchIndex} (term ${term})`,
      };
    }
    case 'ClerkRequest':
      return { short: opText(message.op), detail: `request ${message.op.requestId} (${opPhrase(message.op)})` };
    case 'ClerkReply':
      return clerkReply(message);
    case 'InstallShard':
      return {
        short: `shard ${message.shard}`,
        detail: `shard ${message.shard} with ${keysText(message.kv.data)} for group ${message.gid} (configuration ${message.num})`,
      };
    case 'InstallShardReply':
      return {
        short: `shard ${message.shard} ${message.verdict === 'installed' ? '✓' : '✗'}`,
        detail: `a reply about shard ${message.shard} in configuration ${message.num} (${SHARD_VERDICTS[message.verdict]})`,
      };
    case 'ForeignMessage':
      return foreign(message);
    default:
      return jobMessageText(message);
  }
}

/** Where a candidate's log ends. */
function logText({ lastLogIndex, lastLogTerm }: RequestVote | PreVote): string {
  return lastLogIndex === 0 ? 'empty log' : `log ends with entry ${lastLogIndex}, term ${lastLogTerm}`;
}

/** A recorded message, with what is known of it: `PreVote reply (no, term 3)`. */
function foreign({ name, isHeartbeat, verdict, term, fields, op }: ForeignMessage): MessageText {
  if (op) return { short: callWithin(op, 13), detail: `${name} (${opPhrase(op)})` };
  const said = verdict === null ? [] : [verdict ? 'yes' : 'no'];
  const known = Object.entries({ ...(term !== null && { term }), ...fields }).map((field) => field.join(' '));
  const words = [...said, ...known];
  const call = isHeartbeat ? 'heartbeat' : clip(name.replace(/^Msg| reply$/g, ''), 13);
  const short = verdict === null ? call : `${call} ${verdict ? '✓' : '✗'}`;
  return { short, detail: words.length === 0 ? name : `${name} (${clip(words.join(', '), 120)})` };
}

const SHARD_VERDICTS = {
  installed: 'it has arrived, so the old copy can be deleted',
  waiting: 'the group hasn’t reached that configuration yet',
  'not-leader': 'this server isn’t the leader',
} as const;

/** An answer from a server that is already in a later term. */
function outdated(answer: string, term: Term): string {
  return `${answer} (term ${term} has started)`;
}

function verdict({ term, electionTerm, voteGranted }: RequestVoteReply): string {
  if (voteGranted) return `a vote for term ${electionTerm}`;
  const refusal = `a refused vote for term ${electionTerm}`;
  return term > electionTerm ? outdated(refusal, term) : refusal;
}

function append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): string {
  if (entries.length === 0) return `a heartbeat (term ${term}, commit index ${leaderCommit})`;
  const first = prevLogIndex + 1;
  const last = prevLogIndex + entries.length;
  const several = entries.length === 2 ? `entries ${first} and ${last}` : `entries ${first} to ${last}`;
  const what = plural(entries.length, `entry ${first}`, several);
  // The entries may be from earlier terms than the message.
  return prevLogIndex === 0
    ? `${what} (sent in term ${term}, commit index ${leaderCommit})`
    : `${what} (sent in term ${term}, after entry ${prevLogIndex} from term ${prevLogTerm}, commit index ${leaderCommit})`;
}

function appendReply(message: AppendEntriesReply): string {
  const { term, success, prevLogIndex, matchIndex, conflictIndex, conflictTerm } = message;
  if (success && matchIndex === 0) return `a reply to a heartbeat (term ${term})`;
  if (success) return `a confirmation of everything up to entry ${matchIndex} (term ${term})`;
  if (conflictIndex === 0) return outdated('a refusal', term);
  if (conflictTerm === 0) {
    return conflictIndex === 1
      ? `a refusal (entry ${prevLogIndex} is missing, the log is empty)`
      : `a refusal (entry ${prevLogIndex} is missing, the log ends at entry ${conflictIndex - 1})`;
  }
  return `a refusal (entry ${prevLogIndex} is from term ${conflictTerm}, which starts at entry ${conflictIndex})`;
}

function clerkReply({ requestId, result, leaderId, isUnchanged }: ClerkReply): MessageText {
  if (result === null) {
    return {
      short: leaderId === null ? 'not me' : `ask ${leaderId}`,
      detail: redirect(requestId, leaderId),
    };
  }
  const config = configInResult(result);
  if (config) return { short: `config ${config.num}`, detail: `configuration ${configText(config)}` };
  if (result.shard) {
    const { id, kv } = result.shard;
    if (!result.ok)
      return { short: 'too late', detail: `a refusal to freeze shard ${id} (another client has taken over)` };
    const keys = keysText(kv.data);
    return { short: `shard ${id}, ${keys}`, detail: `the content of shard ${id}, now frozen (${keys})` };
  }
  if (result.refusal)
    return {
      short: 'wrong group',
      detail: `a refusal of request ${requestId} (this group doesn’t serve the shard)`,
    };
  const isMissing = (result.value === null && !isUnchanged) || result.value === 'nokey';
  const outcome = result.ok ? 'ok' : isMissing ? 'no such key' : 'not done';
  const value = result.value === null || isMissing ? null : clip(wordText(result.value));
  return {
    short: result.ok ? 'ok' : isMissing ? 'no key' : 'no',
    detail:
      value === null
        ? `the answer to request ${requestId} (${outcome})`
        : `the answer to request ${requestId} (${outcome}, returned ${value})`,
  };
}
