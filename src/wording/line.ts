// Formats events, messages and servers as single lines for transcripts, the console and tests. The format is stable and always
// English: time, process, action and deciding values, separated by single spaces.

import type { Event, EventOf, EventType } from '../model/event.ts';
import type { JobEventBody } from '../model/jobs/jobEvent.ts';
import { taskName } from '../model/jobs/mapreduce.ts';
import { type Envelope, type Message, messageId } from '../model/network/message.ts';
import type { Entry } from '../model/raft/raft.ts';
import { NEMESIS_LINE, TEST_COMMAND_LINE, USER_LINE } from '../model/scenario/scriptEvent.ts';
import { inEnglish } from '../translations/translate.ts';
import { violationText } from './breaches/violation.ts';
import { fileListText, jobMessageLine } from './jobs/jobMessage.ts';
import { commandRefusalLine, missingInputLine, ruleFaultLine, scriptProblemLine } from './problemLine.ts';
import { recordedFindingDetail } from './problems/recordedFinding.ts';
import { commandText, withCaveat } from './scenario/commandText.ts';
import { indexTermText, opText } from './text/op.ts';
import { configInResult, opResultText } from './text/opResult.ts';

/** Formats an event: `@214 n3 candidate term 1`. */
export function eventLine(event: Event): string {
  const line = LINES[event.type] as (event: never) => string; // the compiler can't match the formatter to the event's type
  return `@${event.at} ${inEnglish(() => line(event as never))}`;
}

/** Formats a log entry as index, term and operation: `6(t3) put x 2`. */
export function entryLine(entry: Entry): string {
  return `${indexTermText(entry)} ${inEnglish(() => opText(entry.op))}`;
}

/** Formats a message's id and fields: `n2>n1@214 RequestVote term 1 last 0(t0)`. */
export function messageLine(envelope: Envelope): string {
  return `${messageId(envelope)} ${inEnglish(() => contents(envelope.message))}`;
}

const roundText = ({ round }: { readonly round?: number }) => (round === undefined ? '' : ` round ${round}`);

function contents(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return `RequestVote term ${message.term} last ${indexTermText({ index: message.lastLogIndex, term: message.lastLogTerm })}${message.isTransfer ? ' transfer' : ''}`;
    case 'RequestVoteReply': {
      const election = message.electionTerm === message.term ? '' : ` election ${message.electionTerm}`;
      return `RequestVoteReply term ${message.term}${election} ${message.voteGranted ? 'yes' : 'no'}`;
    }
    case 'PreVote':
      return `PreVote term ${message.term} last ${indexTermText({ index: message.lastLogIndex, term: message.lastLogTerm })}`;
    case 'PreVoteReply':
      return `PreVoteReply term ${message.term} election ${message.electionTerm} ${message.voteGranted ? 'yes' : 'no'}`;
    case 'TimeoutNow':
      return `TimeoutNow term ${message.term}`;
    case 'ReadIndex':
      return `ReadIndex term ${message.term} ${message.op.clientId} #${message.op.requestId}`;
    case 'ReadIndexReply':
      return `ReadIndexReply term ${message.term} ${message.clientId} #${message.requestId} index ${message.readIndex ?? '-'}`;
    case 'Heartbeat':
      return `Heartbeat term ${message.term} commit ${message.leaderCommit}`;
    case 'HeartbeatReply':
      return `HeartbeatReply term ${message.term}`;
    case 'AppendEntries': {
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const prev = indexTermText({ index: prevLogIndex, term: prevLogTerm });
      return `AppendEntries term ${term} prev ${prev} [${entries.map(entryLine).join(', ')}] commit ${leaderCommit}${roundText(message)}`;
    }
    case 'AppendEntriesReply': {
      const { term, success, prevLogIndex, matchIndex, conflictIndex, conflictTerm } = message;
      const verdict = success
        ? `yes match ${matchIndex}`
        : `no prev ${prevLogIndex}${message.hasNoHint ? '' : ` conflict ${indexTermText({ index: conflictIndex, term: conflictTerm })}`}`;
      return `AppendEntriesReply term ${term} ${verdict}${roundText(message)}`;
    }
    case 'InstallSnapshot': {
      const { lastIncludedIndex: index, lastIncludedTerm: term, bytes } = message.snapshot;
      const part = message.part ? `${message.part.offset}+${message.part.bytes} of ` : '';
      return `InstallSnapshot term ${message.term} through ${indexTermText({ index, term })} ${part}${bytes} B`;
    }
    case 'InstallSnapshotReply':
      return `InstallSnapshotReply term ${message.term} match ${message.matchIndex}${message.received === undefined ? '' : ` received ${message.received} B`}`;
    case 'ClerkRequest':
      return `ClerkRequest #${message.op.requestId} ${opText(message.op)}`;
    case 'InstallShard':
      return `InstallShard ${message.shard} to ${message.gid} config ${message.num} keys ${Object.keys(message.kv.data).length}`;
    case 'InstallShardReply':
      return `InstallShardReply ${message.shard} config ${message.num} ${message.verdict} leader ${message.leaderId ?? '-'}`;
    case 'ClerkReply': {
      const { requestId, result, leaderId } = message;
      if (result === null) return `ClerkReply #${requestId} refused leader ${leaderId ?? '-'}`;
      if (result.refusal) return `ClerkReply #${requestId} ${result.refusal}`;
      const config = configInResult(result);
      if (config) return `ClerkReply #${requestId} config ${config.num}`;
      return `ClerkReply #${requestId} ${result.ok ? 'yes' : 'no'} ${result.value === null ? '-' : JSON.stringify(result.value)}`;
    }
    case 'ForeignMessage': {
      const { name, verdict, term, fields } = message;
      const words = Object.entries(fields).flat();
      const verdictText = verdict === null ? '' : verdict ? ' yes' : ' no';
      return [`${name}${term === null ? '' : ` term ${term}`}${verdictText}`, ...words].join(' ');
    }
    default:
      return jobMessageLine(message);
  }
}

const attemptText = (e: EventOf<'TaskAssigned' | 'TaskTimedOut' | 'ResultAccepted' | 'ResultIgnored'>) =>
  `${taskName(e.task)} attempt ${e.attempt} ${e.worker}`;

const JOB_LINES: { readonly [T in JobEventBody['type']]: (event: EventOf<T>) => string } = {
  WorkerRegistered: (e) => `${e.node} register ${e.worker}`,
  TaskAssigned: (e) => `${e.node} assign ${attemptText(e)} ${e.why}`,
  WorkerMustWait: (e) => `${e.node} wait ${e.worker} for ${e.kind} left ${e.left}`,
  TaskTimedOut: (e) => `${e.node} late ${attemptText(e)} after ${e.waited}`,
  ResultAccepted: (e) => `${e.node} done ${attemptText(e)} left ${e.left}`,
  ResultIgnored: (e) => `${e.node} ignore ${attemptText(e)} ${e.reason}`,
  MapsEnded: (e) => `${e.node} maps ended ${e.tasks}`,
  JobEnded: (e) => `${e.node} job ended ${e.tasks}`,
  JobRefused: (e) => `${e.node} job refused (${missingInputLine(e.missing)})`,
  TaskStarted: (e) =>
    `${e.node} start ${taskName(e.task)} attempt ${e.attempt} ${e.bytes} B until ${e.until}${e.missing > 0 ? ` missing ${e.missing}` : ''}`,
  TaskEnded: (e) => `${e.node} end ${taskName(e.task)} attempt ${e.attempt} ${e.files} files ${e.bytes} B`,
  TaskDeclined: (e) => `${e.node} decline ${taskName(e.task)}`,
  ProcessEnded: (e) => `${e.node} exit ${e.reason}`,
  FileWriteBegan: (e) => `${e.node} write begins ${e.by} ${fileListText(e.names)}`,
  FileWritten: (e) => `${e.node} written ${e.by} ${fileListText(e.names)} ${e.bytes} B`,
  FileRenamed: (e) =>
    `${e.node} renamed ${e.by} ${fileListText(e.names)}${e.replaced > 0 ? ` replaced ${e.replaced}` : ''}`,
};
type Lines = { readonly [T in EventType]: (event: EventOf<T>) => string };

const range = (from: number, to: number) => (from === to ? `${from}` : `${from}..${to}`);
const oneLine = (text: string) => text.replace(/\s+/g, ' ');
const ISSUERS: Readonly<Record<number, string>> = {
  [USER_LINE]: 'hand',
  [NEMESIS_LINE]: 'nemesis',
  [TEST_COMMAND_LINE]: 'test',
};
const who = (line: number) => ISSUERS[line] ?? `line${line}`;

const LINES: Lines = {
  ...JOB_LINES,
  MessageSent: (e) => `${e.envelope.from} send ${messageLine(e.envelope)}`,
  MessageDelivered: (e) => `${e.envelope.to} receive ${messageLine(e.envelope)}`,
  MessageLost: (e) => `${e.envelope.to} lose ${e.reason} ${messageLine(e.envelope)}`,
  MessageDuplicated: (e) => `${e.envelope.from} duplicate ${messageLine(e.envelope)}`,
  MessageHeld: (e) => `${e.envelope.to} hold ${messageLine(e.envelope)}`,
  MessageDelayed: (e) => `${e.envelope.to} delay ${e.by} ${messageLine(e.envelope)}`,
  CallFailed: (e) => `${e.node} call ${e.server} failed ${e.lost ?? 'waiting'} ${e.reason} ${e.message.type}`,

  TimerFired: (e) => `${e.node} timer ${e.timer} after ${e.at - e.armedAt}`,
  WriteStarted: (e) => `${e.node} write term ${e.term} last ${e.lastIndex} until ${e.doneAt}`,
  WriteDone: (e) => `${e.node} durable term ${e.term} last ${e.lastIndex}`,
  WriteFailed: (e) => `${e.node} write failed term ${e.term} last ${e.lastIndex} ${e.stops ? 'stop' : 'go on'}`,

  TermAdopted: (e) => `${e.node} term ${e.from} -> ${e.to} by ${e.by}`,
  BecameCandidate: (e) => `${e.node} candidate term ${e.term}`,
  VoteGranted: (e) => `${e.node} vote ${e.candidate} term ${e.term}`,
  VoteRefused: (e) => `${e.node} no vote ${e.candidate} term ${e.electionTerm} ${refusal(e)}`,
  VoteCounted: (e) => `${e.node} count ${e.voter} ${e.granted ? 'yes' : 'no'} ${e.votes}/${e.needed}`,
  PreVoteStarted: (e) => `${e.node} pre-vote term ${e.term}`,
  PreVoteAnswered: (e) =>
    `${e.node} pre-vote ${e.candidate} term ${e.electionTerm} ${e.refusal === null ? 'yes' : `no ${e.refusal}`}`,
  PreVoteCounted: (e) => `${e.node} count pre-vote ${e.voter} ${e.granted ? 'yes' : 'no'} ${e.votes}/${e.needed}`,
  CandidateIgnored: (e) => `${e.node} ignore candidate ${e.candidate} term ${e.electionTerm}`,
  TransferStarted: (e) => `${e.node} transfer to ${e.to} missing ${e.missing}`,
  TransferAbandoned: (e) => `${e.node} transfer to ${e.to} abandoned`,
  ReadHeld: (e) =>
    `${e.node} read ${e.clerk} #${e.requestId} waits ${e.waitsFor} round ${e.round} index ${e.readIndex}`,
  LeadConfirmed: (e) => `${e.node} still leads round ${e.round} (${e.by.join(' ')}) lease ${e.leaseFrom ?? '-'}`,
  ReadAnswered: (e) =>
    `${e.node} read ${e.clerk} #${e.requestId} ${e.key} = ${e.result?.value ?? '-'} applied ${e.lastApplied} lease ${e.leaseUntil ?? '-'}`,
  BecameLeader: (e) => `${e.node} leader term ${e.term} (${e.votes.join(' ')})`,
  BecameFollower: (e) => `${e.node} follower term ${e.term} was ${e.was} ${e.reason} ${e.by}`,
  ReplyIgnored: (e) => `${e.node} ignore reply ${e.from} ${e.reason}`,

  EntryProposed: (e) => `${e.node} propose ${entryLine(e.entry)}`,
  AppendAccepted: (e) =>
    `${e.node} accept ${e.leader} prev ${indexTermText({ index: e.prevLogIndex, term: e.prevLogTerm })} new ${e.added}/${e.count} match ${e.matchIndex}`,
  AppendRefused: (e) => `${e.node} refuse ${e.leader} ${appendRefusal(e)}`,
  EntriesTruncated: (e) => `${e.node} truncate ${range(e.from, e.to)} t${e.ownTerm} for t${e.leaderTerm}`,
  MatchAdvanced: (e) => `${e.node} match ${e.follower} ${e.from} -> ${e.to}`,
  NextBackedUp: (e) => `${e.node} next ${e.follower} ${e.from} -> ${e.to}`,
  CommitAdvanced: (e) =>
    `${e.node} commit ${e.from} -> ${indexTermText({ index: e.to, term: e.term })}${e.holders.length > 0 ? ` (${e.holders.join(' ')})` : ''}`,
  CommitWithheld: (e) =>
    `${e.node} withhold ${indexTermText({ index: e.index, term: e.entryTerm })} in term ${e.currentTerm} (${e.holders.join(' ')})`,
  EntryApplied: (e) =>
    `${e.node} apply ${entryLine(e.entry)}${e.overtakenBy ? ' too-old' : e.repeated ? ' repeated' : ''}${e.result ? ` = ${opResultText(e.entry.op, e.result)}` : ''}`,

  SnapshotTaken: (e) =>
    `${e.node} snapshot ${indexTermText({ index: e.lastIncludedIndex, term: e.lastIncludedTerm })}${e.before === undefined ? '' : ` ${e.before} -> ${e.after} B`}`,
  SnapshotInstalled: (e) =>
    `${e.node} install ${indexTermText({ index: e.lastIncludedIndex, term: e.lastIncludedTerm })} of ${e.leader} keep ${e.kept}`,
  SnapshotIgnored: (e) =>
    `${e.node} ignore snapshot ${e.lastIncludedIndex} of ${e.leader} ${e.reason} commit ${e.commitIndex}`,

  OperationCalled: ({ operation: { clerk, op }, via, first }) =>
    `${clerk} call #${op.requestId} ${opText(op)}${via === null ? '' : ` via ${via}`}${first ? ` to ${first}` : ''}`,
  OperationRetried: (e) => `${e.clerk} retry #${e.requestId} at ${e.server} try ${e.attempts} ${e.reason}`,
  OperationReturned: ({ at: now, operation: { clerk, op, calledAt, result, server } }) =>
    `${clerk} return #${op.requestId} ${opText(op)} = ${result ? opResultText(op, result) : '-'} from ${server ?? '-'} after ${now - calledAt}`,
  RequestRefused: (e) => `${e.node} turn away ${e.clerk} #${e.requestId} leader ${e.leaderId ?? '-'}`,

  OwnerLearned: (e) => `${e.clerk} learn shard ${e.shard} at ${e.gid} config ${e.num}`,
  ShardSent: (e) => `${e.node} hand over shard ${e.shard} config ${e.num} to ${e.to} of ${e.gid}`,
  ShardOffered: (e) => `${e.node} offered shard ${e.shard} config ${e.num} by ${e.from} has ${e.own} ${e.verdict}`,

  NodeCrashed: (e) =>
    `${e.node} crash lost ${e.lostEntries ?? '?'}${e.undeleted === undefined ? '' : ` undeleted ${e.undeleted}`}${e.unkept === undefined ? '' : ` unkept ${e.unkept}`}`,
  NodeRestarted: (e) => `${e.node} restart term ${e.term} last ${e.lastIndex ?? '?'}`,
  ClusterRecovered: (e) =>
    `${e.node} recover voters ${e.voters.join(',')} term ${e.term} kept ${e.kept} of ${e.lastIndex}`,
  NodePaused: (e) => `${e.node} pause`,
  NodeResumed: (e) => `${e.node} resume`,
  CommandPerformed: (e) =>
    `${who(e.line)} ${withCaveat(`${commandText(e.command)}${e.nodes.length > 0 ? ` (${e.nodes.join(' ')})` : ''}`, e.caveat)}`,
  CommandIgnored: (e) => `${who(e.line)} ignored: ${commandText(e.command)} (${commandRefusalLine(e.refusal)})`,
  StopReached: (e) => `${who(e.line)} ${e.stop} ${oneLine(e.text)}`,
  AnswerShown: (e) => `${who(e.line)} answer ${oneLine(e.text)}`,
  GoalReached: (e) => `${who(e.line)} reached ${oneLine(e.text)}`,
  RuleFailed: (e) => `${e.node} own ${e.ownRule} failed: ${oneLine(ruleFaultLine(e.fault))}`,
  NoteShown: (e) => `${who(e.line)} note ${oneLine(e.text) || '-'}`,
  AwaitEnded: (e) => `${who(e.line)} awaited ${e.text}`,
  ExpectationHeld: (e) => `${who(e.line)} holds ${e.text}`,
  ExpectationFailed: (e) => `${who(e.line)} FAILED ${oneLine(scriptProblemLine(e.problem))}`,
  ExpectationOutdated: (e) => `${who(e.line)} unmet, changed by hand: ${oneLine(scriptProblemLine(e.problem))}`,
  ScenarioEnded: (e) => `${who(e.line)} end${e.isEarly ? ', changed by hand' : ''}`,
  MistakeFound: ({ finding }) =>
    `checks ${finding.kind === 'rule' ? 'WRONG' : 'hint'} ${oneLine(recordedFindingDetail(finding))}`,
  LinePrinted: (e) => `${e.node ?? 'test'} print ${e.topic === '' ? '' : `${e.topic} `}${oneLine(e.text)}`,
  InvariantViolated: ({ violation }) => `checks VIOLATED ${violation.invariant} ${oneLine(violationText(violation))}`,
};

function refusal(e: EventOf<'VoteRefused'>): string {
  switch (e.reason) {
    case 'old-term':
      return `old-term ${e.electionTerm} < ${e.term}`;
    case 'already-voted':
      return `already-voted ${e.votedFor ?? '-'}`;
    case 'log-behind':
      return `log-behind ${indexTermText(e.candidateLog)} < ${indexTermText(e.ownLog)}`;
    case 'own-rule':
    case 'has-leader':
    case 'leading':
      return e.reason;
  }
}

function appendRefusal(e: EventOf<'AppendRefused'>): string {
  const prev = indexTermText({ index: e.prevLogIndex, term: e.prevLogTerm });
  switch (e.reason) {
    case 'old-term':
      return `old-term ${e.leaderTerm} < ${e.term}`;
    case 'missing':
      return `missing ${prev} first ${e.conflictIndex}`;
    case 'own-rule':
      return `own-rule ${prev}`;
    case 'term-differs':
      return `term-differs ${prev} has t${e.ownTerm ?? 0} since ${e.conflictIndex}`;
  }
}
