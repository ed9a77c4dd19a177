// The inspector panel for a message: its route, its times, and its fields as named in the Raft paper.

import { toArray } from '../../../model/base/list.ts';
import { type JobMessage, taskName } from '../../../model/jobs/mapreduce.ts';
import type { Op } from '../../../model/kv/kv.ts';
import type { OpResult } from '../../../model/kv/kvState.ts';
import { type Envelope, type Message, messageId } from '../../../model/network/message.ts';
import { isHeartbeat, isReply } from '../../../model/network/messageTraits.ts';
import type { Entry } from '../../../model/raft/raft.ts';
import { isLostAtCut, nodeOf, type World } from '../../../model/world.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { fileListText } from '../../../wording/jobs/jobMessage.ts';
import { countdownText, durationText, exactSizeText } from '../../../wording/text/amounts.ts';
import { messageTypeName } from '../../../wording/text/message.ts';
import { keyOrValueText, opText, shardConfigText } from '../../../wording/text/op.ts';
import { configInResult, opOutcomeText } from '../../../wording/text/opResult.ts';
import { count, joinWithCommas, secondsText } from '../../../wording/text/richText.ts';
import { messageBreakpoint } from '../../actions/breakpoints.ts';
import { findMessageInFlight } from '../../actions/networkActions.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { selectEvents, selectShownTick } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { BreakpointDot } from '../../widgets/breakpoints/BreakpointDot.tsx';
import { MentionButton } from '../../widgets/MentionButton.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { TermBadge } from '../../widgets/TermBadge.tsx';
import { ActionRow } from './ActionRow.tsx';
import { type Fact, FactList, fact, PanelHeader, PanelSection } from './Facts.tsx';
import { MessageEnds } from './MessageEnds.tsx';
import { yesOrNo } from './phrases.ts';
import { SnapshotContents } from './SnapshotPanel.tsx';
import { configWriteFacts, shardDataFacts } from './shardFacts.ts';

export function MessagePanel({ id, world }: { readonly id: string; readonly world: World }) {
  const events = useThrottled('inspector', selectEvents);
  // A phone has only a few rows in sight, so there the fields come before the buttons.
  const isPhone = useMedia(ONE_PANEL_QUERY);
  const flying = findMessageInFlight(world, id);
  const ended = flying ? null : events.findLast((e) => 'envelope' in e && messageId(e.envelope) === id);
  const envelope = flying ?? (ended && 'envelope' in ended ? ended.envelope : null);
  if (!envelope) {
    return (
      <>
        <PanelHeader name={id} phrase="" />
        <p className="secondary">{t`This message doesn’t exist at this moment.`}</p>
      </>
    );
  }
  const { message } = envelope;
  const kind = messageTypeName(message);
  const term = messageTerm(message);
  const entries = messageEntries(message);
  const facts = messageFacts(message, findRefusedOp(world, envelope));
  const fields = <FactList facts={message.type === 'InstallSnapshot' ? facts.filter(isOfSnapshot) : facts} />;
  const route = (
    <MessageRoute world={world} envelope={envelope} ended={ended ? { type: ended.type, at: ended.at } : null} />
  );
  return (
    <>
      <PanelHeader
        mark={term === null ? null : <TermBadge term={term} />}
        name={kind}
        phrase={
          isHeartbeat(message) ? (isReply(message) ? t`reply to a heartbeat` : t`a heartbeat [as kind of message]`) : ''
        }
      />
      {isPhone && <div className="wrapped-facts">{fields}</div>}
      <MessageEnds envelope={envelope} />
      <ActionRow target={{ kind: 'message', id }} ids={['deliver', 'delay', 'duplicate', 'drop']} />
      {message.type === 'InstallSnapshot' ? (
        <div className="long-names">
          {!isPhone && fields}
          <SnapshotContents snapshot={message.snapshot} world={world} />
          <PanelSection title={t`The message`}>
            <div>
              {route}
              <FactList facts={facts.filter((one) => !isOfSnapshot(one))} />
            </div>
          </PanelSection>
        </div>
      ) : (
        <>
          {route}
          {!isPhone && fields}
        </>
      )}
      {message.type !== 'ForeignMessage' && (
        <BreakpointDot text={messageBreakpoint(kind)}>{t`Stop when any ${kind} arrives`}</BreakpointDot>
      )}
      {entries.length > 0 ? (
        <ol className="entries">
          {entries.map((entry) => (
            <li key={entry.index}>
              <span className="number">{entry.index}</span>
              <TermBadge term={entry.term} />
              <code>{opText(entry.op)}</code>
            </li>
          ))}
        </ol>
      ) : null}
    </>
  );
}

const isOfSnapshot = ({ label }: Fact): boolean => label.startsWith('lastIncluded');

const ENDINGS: Readonly<Record<string, Untranslated>> = {
  MessageDelivered: later`arrived [as label]`,
  MessageHeld: later`waiting at its paused receiver since`,
  MessageLost: later`lost [as label of a time]`,
};

/** Predicts whether and when a message in flight will arrive. Returns a label and a text. */
export function predictDelivery(world: World, envelope: Envelope, now: number): readonly [string, string] {
  const { to, deliverAt } = envelope;
  const due = countdownText(deliverAt, now);
  const health = nodeOf(world, to)?.health;
  if (health === 'down') return [t`will be lost`, t`${due}: ${to} has crashed`];
  if (isLostAtCut(world, envelope)) return [t`will be lost`, t`${due}: the link is cut`];
  return [t`arrives [as label]`, health === 'paused' ? t`${due}, but ${to} is paused` : due];
}

function MessageRoute({
  world,
  envelope,
  ended,
}: {
  readonly world: World;
  readonly envelope: Envelope;
  readonly ended: { readonly type: string; readonly at: number } | null;
}) {
  const now = useThrottled('inspector', selectShownTick);
  const { from, to, sentAt } = envelope;
  // A crash of the paused receiver loses the message without an event.
  const isDiscarded =
    ended?.type === 'MessageHeld' && !nodeOf(world, to)?.inbox.some(({ seq }) => seq === envelope.seq);
  const [fate, when] = ended
    ? [t((!isDiscarded && ENDINGS[ended.type]) || later`last seen`), `${secondsText(ended.at)} s`]
    : predictDelivery(world, envelope, now);
  const sender = <MentionButton target={{ kind: 'node', id: from }}>{from}</MentionButton>;
  const receiver = <MentionButton target={{ kind: 'node', id: to }}>{to}</MentionButton>;
  const link = <MentionButton target={{ kind: 'link', from, to }}>{t`link [as network link]`}</MentionButton>;
  return (
    <dl className="facts">
      <div className="fact">
        <dt>{t`route`}</dt>
        <dd>
          <span>{rich`${sender} to ${receiver}, ${link} [as route]`}</span>
        </dd>
      </div>
      <div className="fact">
        <dt>{t`sent [as label]`}</dt>
        <dd>{t`${secondsText(sentAt)} s, ${durationText(now - sentAt)} ago`}</dd>
      </div>
      {envelope.leftAt === undefined ? null : (
        <div className="fact">
          <dt>{t`transfer [as time to send]`}</dt>
          <dd>{t`${durationText(envelope.leftAt - sentAt)}, with the messages before it`}</dd>
        </div>
      )}
      <div className="fact">
        <dt>{fate}</dt>
        <dd>{when}</dd>
      </div>
    </dl>
  );
}

const SHARD_VERDICTS = {
  installed: later`installed [as reply about a shard]`,
  waiting: later`waiting [as reply about a shard]`,
  'not-leader': later`not-leader [as reply about a shard]`,
} as const;

/** Returns a message's fields in the order of the paper's Figures 2 and 13, without its log entries. */
export function messageFacts(message: Message, refused?: Op): Fact[] {
  switch (message.type) {
    case 'RequestVote':
    case 'PreVote':
      return [
        fact('term', message.term, t`The term that the candidate wants to lead`),
        fact('candidateId', message.candidateId),
        fact('lastLogIndex', message.lastLogIndex, t`Where the candidate’s log ends (§5.4.1)`),
        fact('lastLogTerm', message.lastLogTerm, t`Term of that entry`),
      ];
    case 'TimeoutNow':
      return [fact('term', message.term, t`The leader’s term`)];
    case 'ReadIndex':
      return [fact('term', message.term, t`The follower’s term`), fact(t`read [as label]`, opText(message.op))];
    case 'ReadIndexReply':
      return [
        fact('term', message.term, t`The leader’s term`),
        fact(
          'readIndex',
          message.readIndex ?? t`none: not the leader`,
          t`The follower must apply its log up to this index before it answers`,
        ),
      ];
    case 'Heartbeat':
      return [
        fact('term', message.term, t`The leader’s term`),
        fact('leaderId', message.leaderId),
        fact('leaderCommit', message.leaderCommit, t`The leader’s commitIndex, as far as the receiver’s log agrees`),
      ];
    case 'HeartbeatReply':
      return [fact('term', message.term, t`The receiver’s term`)];
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return [
        fact('term', message.term, t`The voter’s term`),
        fact('voteGranted', String(message.voteGranted)),
        fact('electionTerm', message.electionTerm, t`The term of the request, so old votes don’t count`),
      ];
    case 'AppendEntries':
      return [
        fact('term', message.term, t`The leader’s term`),
        fact('leaderId', message.leaderId),
        fact('prevLogIndex', message.prevLogIndex, t`Index of the entry before the new ones`),
        fact('prevLogTerm', message.prevLogTerm, t`Its term. The receiver’s entry must have the same (§5.3)`),
        fact(
          'entries',
          message.entries.length === 0 ? t`none: a heartbeat` : count(message.entries.length, 'entry', 'entries'),
        ),
        fact('leaderCommit', message.leaderCommit, t`The leader’s commitIndex`),
      ];
    case 'AppendEntriesReply':
      return [
        fact('term', message.term, t`The receiver’s term`),
        fact('success', String(message.success)),
        fact('prevLogIndex', message.prevLogIndex, t`Echoes the request`),
        ...(message.success
          ? [fact('matchIndex', message.matchIndex, t`The logs match up to this index`)]
          : message.hasNoHint
            ? []
            : [
                fact('conflictIndex', message.conflictIndex, t`Where the leader can continue (§5.3, end)`),
                fact(
                  'conflictTerm',
                  message.conflictTerm === 0 && !message.isEtcdHint
                    ? t`0 if the log is too short`
                    : message.conflictTerm,
                ),
              ]),
      ];
    case 'InstallSnapshot':
      return [
        fact('term', message.term, t`The leader’s term`),
        fact('leaderId', message.leaderId),
        fact(
          'lastIncludedIndex',
          message.snapshot.lastIncludedIndex,
          t`The snapshot replaces the log up to this index (§7)`,
        ),
        fact('lastIncludedTerm', message.snapshot.lastIncludedTerm),
        fact('data', exactSizeText(message.snapshot.bytes)),
        ...(message.part
          ? [
              fact('offset', message.part.offset, t`Where this part of the snapshot begins, in bytes`),
              fact(t`size`, exactSizeText(message.part.bytes), t`The size of this part`),
            ]
          : []),
      ];
    case 'InstallSnapshotReply':
      return [
        fact('term', message.term, t`The receiver’s term`),
        message.received === undefined
          ? fact('matchIndex', message.matchIndex, t`The logs match up to this index`)
          : fact(t`received [as label]`, exactSizeText(message.received), t`It needs the next part of the snapshot`),
      ];
    case 'ClerkRequest':
      return [
        fact(t`op`, opText(message.op)),
        ...configWriteFacts(message.op),
        fact('clientId', message.op.clientId),
        fact(
          'requestId',
          message.op.requestId,
          t`If the client repeats a request, the id stays the same and it runs only once`,
        ),
      ];
    case 'ClerkReply':
      return [
        fact('requestId', message.requestId),
        fact(t`result`, message.result ? resultOf(message.result, refused) : t`refused: it isn’t the leader`),
        fact('leaderId', message.leaderId ?? t`unknown`, t`The leader, as far as the server knows`),
      ];
    case 'InstallShard':
      return [
        fact(t`shard`, message.shard),
        fact('gid', message.gid, t`The group it’s moving to`),
        fact(t`config`, message.num, t`The configuration that moves it to its new owner`),
        ...shardDataFacts(message.kv),
      ];
    case 'InstallShardReply':
      return [
        fact(t`shard`, message.shard),
        fact(t`config`, message.num),
        fact(t`verdict [as reply]`, t(SHARD_VERDICTS[message.verdict])),
        fact('leaderId', message.leaderId ?? t`unknown`, t`The leader, as far as the server knows`),
      ];
    case 'ForeignMessage':
      return [
        ...(message.op ? [fact(t`asks for [as label]`, opText(message.op))] : []),
        ...(message.term === null ? [] : [fact('term', message.term)]),
        ...(message.verdict === null ? [] : [fact(t`verdict [as reply]`, yesOrNo(message.verdict))]),
        ...Object.entries(message.fields).map(([name, value]) => fact(name, value)),
      ];
    default:
      return jobMessageFacts(message);
  }
}

/** Returns the operation that a reply refuses. The reply alone doesn't say whether its value is a key's, or an error. */
export function findRefusedOp({ operations }: World, { to, message }: Envelope): Op | undefined {
  if (message.type !== 'ClerkReply' || message.result?.ok !== false) return undefined;
  return toArray(operations).findLast(({ clerk, op }) => clerk === to && op.requestId === message.requestId)?.op;
}

function resultOf(result: OpResult, refused: Op | undefined): string {
  const { ok, value, refusal } = result;
  if (refusal) return t`refused: its group doesn’t serve the shard`;
  const config = configInResult(result);
  if (config) return t`configuration ${shardConfigText(config)}`;
  if (refused && value !== null) return opOutcomeText(refused, result);
  return value === null ? (ok ? 'ok' : t`no such key`) : keyOrValueText(value);
}

function messageEntries(message: Message): readonly Entry[] {
  return message.type === 'AppendEntries' ? message.entries : [];
}

/** Returns null for a message without a term, such as a client request. */
function messageTerm(message: Message): number | null {
  return 'term' in message ? message.term : null;
}

export function jobMessageFacts(message: JobMessage): Fact[] {
  return [requestFact(message), ...ownFacts(message)];
}

function requestFact({ requestId, type }: JobMessage): Fact {
  const isPushed = type === 'AssignTask' && requestId === 0;
  return fact(
    'requestId',
    isPushed ? t`none: sent without a request` : requestId,
    t`The reply has the number of its request`,
  );
}

function ownFacts(message: JobMessage): Fact[] {
  switch (message.type) {
    case 'AssignTask': {
      const { task, attempt, life, inputs } = message.assignment;
      return [
        ...attemptFacts(taskName(task), attempt, life),
        fact(t`inputs`, fileListText(inputs), t`The files to read`),
      ];
    }
    case 'TaskDone':
      return attemptFacts(taskName(message.task), message.attempt, message.life);
    case 'TurnedAway':
      return [fact('leaderId', message.leaderId ?? t`unknown`, t`The leader, as far as this server knows`)];
    case 'ReadFiles':
      return [fact(t`names [as of files]`, fileListText(message.names))];
    case 'FilesRead': {
      const there = message.files.filter((file) => file !== null);
      const lacking = message.files.length - there.length;
      const partial = there.filter((file) => file.partial).length;
      return [
        fact(t`files`, joinWithCommas(count(there.length, 'file'), exactSizeText(sum(there)))),
        ...(lacking > 0 ? [fact(t`missing [as label]`, count(lacking, 'file'))] : []),
        ...(partial > 0 ? [fact(t`partial`, count(partial, 'file'), t`It was read before it was complete`)] : []),
      ];
    }
    case 'WriteFiles':
      return [
        fact(t`files`, fileListText(message.files.map(({ name }) => name))),
        fact(t`size`, exactSizeText(sum(message.files))),
        ...(message.append ? [fact(t`append [as label]`, yesOrNo(true), t`It’s added after the existing text`)] : []),
      ];
    case 'RenameFiles':
      return [
        fact(t`from [as old name]`, fileListText(message.renames.map(({ from }) => from))),
        fact(
          t`to [as new name]`,
          fileListText(message.renames.map(({ to }) => to)),
          t`Each file is renamed in one step`,
        ),
      ];
    default:
      return [];
  }
}

function attemptFacts(task: string, attempt: number, life: number): Fact[] {
  return [
    fact(t`task`, task),
    fact(t`assignment`, attempt, t`Each time a worker gets a task, that has a new number`),
    ...(life > 1
      ? [
          fact(
            t`coordinator start`,
            life,
            t`How often the coordinator was started. Attempts are numbered again each time`,
          ),
        ]
      : []),
  ];
}

function sum(files: readonly { readonly bytes: number }[]): number {
  return files.reduce((total, file) => total + file.bytes, 0);
}
