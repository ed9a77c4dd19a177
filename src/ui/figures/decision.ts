// Chooses the one exchange and the one count of copies that the logs show at a moment.
import type { LogIndex, MessageId, NodeId, Term } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import { allVoters } from '../../model/raft/members.ts';
import { followerProgress, type Log } from '../../model/raft/raft.ts';
import { isLostAtCut, type ServerNode, type World } from '../../model/world.ts';
import { type Exchange, exchangesOf, isGranted, isTrouble } from './exchange.ts';
import { sceneStart } from './sceneStart.ts';

/** A leader's count of the copies of one entry. */
export interface Tally {
  readonly leader: NodeId;
  readonly index: LogIndex;
  /** The voters that store the entry, as far as the leader knows. */
  readonly holders: readonly NodeId[];
  /** The number of voters; null during joint consensus, which has two counts. */
  readonly voters: number | null;
  /** Null while the leader waits for more copies. */
  readonly outcome: { readonly isCommitted: boolean; readonly entryTerm: Term; readonly leaderTerm: Term } | null;
  /** The event that has the outcome. */
  readonly decided?: Event;
}

/** Where the leader's nextIndex is, and why. */
export interface NextIndex {
  /** Its value before a refusal, or `to` if there was none. */
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** Null if neither the follower's hint nor the leader's snapshot explains it. */
  readonly reason: 'one-back' | 'log-ends' | 'last-of-term' | 'skips-term' | 'in-snapshot' | null;
}

export interface Decision {
  readonly exchange: Exchange | null;
  /** The term of the receiver's entry at prevLogIndex, or at a snapshot's end. Null: it has none. Undefined: it hasn't compared them. */
  readonly ownTerm: Term | null | undefined;
  /** The request is on its way, and a cut link will stop it. */
  readonly isCutOff?: boolean;
  /** Set during a repair, and while a snapshot is on its way. */
  readonly nextIndex?: NextIndex | undefined;
  /** The other answers in the same election. */
  readonly otherVotes: readonly Exchange[];
  readonly tally: Tally | null;
}

export const NO_DECISION: Decision = { exchange: null, ownTerm: undefined, otherVotes: [], tally: null };

export interface DecisionFocus {
  /** The servers in the table. */
  readonly servers: readonly ServerNode[];
  /** The servers that the reader attends to: the selected one, or those that a lesson's stop names. */
  readonly nodes: readonly NodeId[];
  readonly message: MessageId | null;
  readonly isRecording: boolean;
  /** A story tells what happens, so a heartbeat that only brings the commit index is left out. */
  readonly hasStory?: boolean | undefined;
  /** The message that has arrived in the marked step. It counts only if nothing is selected. */
  readonly arrived?: MessageId | undefined;
}

/** Enough for several round trips among nine servers. */
const RECENT_EVENTS = 600;
/** A finished decision stays for this many network delays, and at least for `minMs`. */
const LINGER = { delays: 3, minMs: 20 };

export const lingerMs = ({ link }: World): number => Math.max(LINGER.minMs, LINGER.delays * link.latency[1]);

/** Returns the term at an index: null beyond the log's end, and undefined inside its snapshot. */
function termAt({ base, baseTerm, entries }: Log, index: LogIndex): Term | null | undefined {
  if (index <= base) return index === base ? baseTerm : undefined;
  return at(entries, index - base - 1)?.term ?? null;
}

export function decisionAt(world: World, allEvents: readonly Event[], focus: DecisionFocus): Decision {
  const events = allEvents.slice(-RECENT_EVENTS);
  const since = world.now - lingerMs(world);
  const start = sceneStart(events, world);
  const server = (id: NodeId) => focus.servers.find((one) => one.id === id);
  const all = exchangesOf(events).filter(({ request }) => server(request.from) && server(request.to));
  const attention = ({ request }: Exchange) => focus.nodes.filter((id) => id === request.from || id === request.to);

  const current = all.filter((one) => {
    const { request, hasArrived, reply, endedAt, lost, decidedIn = start } = one;
    if (decidedIn < start) return false;
    const receiver = server(request.to) as ServerNode;
    if ((endedAt ?? (reply ?? request).deliverAt) < since || server(request.from)?.health === 'down') return false;
    // The servers that run decide an election.
    if (one.card.kind === 'vote' && receiver.health === 'down') return false;
    // A leader repeats its requests to a server that it can't reach. These would never leave the picture.
    const isInVain = lost === 'request' || receiver.health === 'down' || (!hasArrived && isLostAtCut(world, request));
    return isInVain
      ? attention(one).includes(request.to) && !isEmpty(one)
      : changesSomething(one, receiver, !focus.hasStory);
  });
  const exchangeOf = (id: MessageId | null | undefined): Exchange | undefined =>
    id ? all.find(({ request, reply }) => [request, reply].some((one) => one && messageId(one) === id)) : undefined;
  const ofStep = exchangeOf(focus.arrived);
  const selected = ofStep && isReplication(ofStep) ? ofStep : exchangeOf(focus.message);
  const recent = events.filter((one) => one.at >= since && one.step >= start);
  const counted = lastCount(recent, focus.servers);
  // An election is over when its winner counts copies.
  const open = current.filter((one) => one.card.kind !== 'vote' || termOf(one) > (counted?.outcome?.leaderTerm ?? 0));
  const exchange = selected ?? mostTelling(open, (one) => attention(one).length, focus.servers) ?? null;
  const receiver = exchange && server(exchange.request.to);
  const counting = exchange && countSoFar(exchange, server(exchange.request.from));
  const newest = counting && counting.index > (counted?.index ?? 0) ? counting : counted;
  // A recording doesn't say which copies a leader has counted. The holders in its events are the replay's estimate.
  const tally = focus.isRecording ? null : tallyBeside(exchange, newest);
  // When the leader has decided on a count, the card that it has counted is done.
  const isCounted = tally?.outcome && exchange?.endedAt !== undefined && isGranted(exchange) && !isEmpty(exchange);
  // An idle heartbeat needs no verdict, but another message's would be taken for its own.
  const isOfOtherMessage = ofStep?.card.kind === 'append' && exchange !== ofStep;
  if ((isCounted && !selected) || isOfOtherMessage) return { ...NO_DECISION, tally };
  return {
    exchange,
    ownTerm: exchange && receiver ? comparedTerm(exchange, receiver, events, focus.isRecording) : undefined,
    isCutOff: exchange !== null && !exchange.hasArrived && isLostAtCut(world, exchange.request),
    nextIndex: exchange && !focus.isRecording ? nextIndexOf(exchange, server(exchange.request.from)) : undefined,
    otherVotes: exchange?.card.kind === 'vote' ? otherVotes(all, exchange) : [],
    tally,
  };
}

/** Leaves out a count that would distract from an election or a repair. */
function tallyBeside(exchange: Exchange | null, tally: Tally | null): Tally | null {
  if (!exchange || !tally) return tally;
  if (exchange.card.kind !== 'append') return null;
  if (!isTrouble(exchange) || tally.holders.includes(exchange.request.to)) return tally;
  return tally.outcome === null && isGranted(exchange) && !exchange.truncated ? tally : null;
}

const isEmpty = ({ card }: Exchange): boolean => card.kind === 'append' && card.entries.length === 0;

/** Whether an exchange carries entries or a snapshot, or is a heartbeat that was refused or has deleted entries. */
const isReplication = (exchange: Exchange): boolean =>
  exchange.card.kind !== 'vote' &&
  (!isEmpty(exchange) || isGranted(exchange) === false || exchange.truncated !== undefined);

const termOf = ({ request: { message } }: Exchange): Term => ('term' in message && message.term) || 0;

/** False for a heartbeat that fits and tells its receiver nothing new. */
function changesSomething(exchange: Exchange, { raft }: ServerNode, isCommitNews: boolean): boolean {
  const { card, hasArrived, committed, truncated } = exchange;
  if (card.kind !== 'append' || card.entries.length > 0) return true;
  if (hasArrived)
    return isGranted(exchange) === false || (isCommitNews && committed !== undefined) || truncated !== undefined;
  const own = termAt(raft.log, card.prev.index);
  const willCommit = Math.min(card.commit, card.prev.index) > raft.commitIndex;
  return (own !== undefined && own !== card.prev.term) || (isCommitNews && willCommit);
}

/**
 * Prefers what the reader attends to, then the newest term, then a refusal or repair, then the upper row. A fixed order
 * of rows lets the eye follow one card from its start to its answer.
 */
function mostTelling(
  exchanges: readonly Exchange[],
  attention: (exchange: Exchange) => number,
  servers: readonly ServerNode[],
): Exchange | undefined {
  const most = Math.max(...exchanges.map(attention));
  // An election's result stays until the first heartbeats of its winner arrive.
  const hasVotes = exchanges.some(({ card }) => card.kind === 'vote');
  const attended = exchanges.filter((one) => attention(one) === most && (one.hasArrived || !hasVotes || !isEmpty(one)));
  const newest = new Map<string, Exchange>();
  for (const one of attended) {
    const link = `${one.request.from}>${one.request.to}`;
    const earlier = newest.get(link);
    // A heartbeat doesn't replace a card that is still on its way.
    if (!earlier || earlier.endedAt !== undefined || isEmpty(earlier) || !isEmpty(one)) newest.set(link, one);
  }
  const lastSentAt = Math.max(...[...newest.values()].map(({ request }) => request.sentAt));
  const rank = (one: Exchange) => 2 * Number(isTrouble(one)) + Number(!isEmpty(one));
  const row = ({ request }: Exchange) => servers.findIndex(({ id }) => id === request.to);
  return [...newest.values()]
    .filter(({ endedAt, request }) => endedAt === undefined || endedAt > lastSentAt || request.sentAt === lastSentAt)
    .sort((a, b) => termOf(b) - termOf(a) || rank(b) - rank(a) || row(a) - row(b))[0];
}

/** Returns each other server's last answer in the same election. A server can start two elections in one tick. */
function otherVotes(all: readonly Exchange[], shown: Exchange): readonly Exchange[] {
  const answers = all.filter((one) => {
    const [a, b] = [one.request, shown.request];
    const isSameRound = a.from === b.from && a.sentAt === b.sentAt && a.message.type === b.message.type;
    return isSameRound && termOf(one) === termOf(shown) && a.to !== b.to && a.copy === 0 && isGranted(one) !== null;
  });
  return [...new Map(answers.map((one) => [one.request.to, one])).values()];
}

function comparedTerm(
  { card, verdict }: Exchange,
  { id, raft }: ServerNode,
  events: readonly Event[],
  isRecording: boolean,
): Term | null | undefined {
  if (verdict?.type === 'AppendRefused')
    return verdict.reason === 'missing' || verdict.reason === 'term-differs' ? verdict.ownTerm : undefined;
  if (verdict?.type === 'SnapshotInstalled') return verdict.own?.term;
  if (verdict?.type !== 'AppendAccepted' || card.kind !== 'append') return undefined;
  // A bug can accept a request that doesn't fit. The entry that it should have compared is then still in the log.
  const mayDiffer = isRecording || verdict.differsAt === card.prev.index;
  if (!mayDiffer) return card.prev.term;
  const mayBeGone = events.some(
    (one) =>
      one.step > verdict.step &&
      (one.type === 'NodeCrashed' || (one.type === 'EntriesTruncated' && one.from <= card.prev.index)) &&
      one.node === id,
  );
  return mayBeGone ? undefined : termAt(raft.log, card.prev.index);
}

function nextIndexOf(exchange: Exchange, leader: ServerNode | undefined): NextIndex | undefined {
  const { card, request, backedUp, hint } = exchange;
  if (!leader || isGranted(exchange)) return undefined;
  const { role, log, currentTerm } = leader.raft;
  if (card.kind === 'snapshot') {
    const isLeading = role.kind === 'leader' && currentTerm === termOf(exchange);
    const to = backedUp?.to ?? (isLeading ? followerProgress(role, request.to)?.nextIndex : undefined);
    if (to === undefined || to > card.lastIndex || exchange.hasArrived) return undefined;
    return { from: backedUp?.from ?? to, to, reason: 'in-snapshot' };
  }
  if (!backedUp || backedUp.from === backedUp.to) return undefined;
  return {
    from: backedUp.from,
    to: backedUp.to,
    reason: hint && (hint.hasNoHint || !hint.isEtcdHint) ? backUpReason(backedUp.to, hint, log) : null,
  };
}

/** The cases of §5.3. A bug or a user's rule can go back to another index, which then has no reason. */
function backUpReason(to: LogIndex, hint: EventOf<'AppendRefused'>, log: Log): NextIndex['reason'] {
  const { conflictIndex, conflictTerm } = hint;
  if (hint.hasNoHint) return to === hint.prevLogIndex ? 'one-back' : null;
  if (to === conflictIndex) return conflictTerm === 0 ? 'log-ends' : 'skips-term';
  return termAt(log, to - 1) === conflictTerm && termAt(log, to) !== conflictTerm ? 'last-of-term' : null;
}

/** Returns the leader's count for the last entry of a card, while that isn't committed. */
function countSoFar(exchange: Exchange, leader: ServerNode | undefined): Tally | null {
  const { card } = exchange;
  const index = card.kind === 'append' ? card.entries.at(-1)?.index : undefined;
  if (!leader || index === undefined) return null;
  const { role, members, commitIndex, currentTerm } = leader.raft;
  if (role.kind !== 'leader' || termOf(exchange) !== currentTerm || index <= commitIndex || members.outgoing)
    return null;
  return {
    leader: leader.id,
    index,
    holders: knownHolders(leader, index),
    voters: members.voters.length,
    outcome: null,
  };
}

/** Returns the voters that store an entry, as far as the leader knows. */
export function knownHolders({ id: self, raft }: ServerNode, index: LogIndex): readonly NodeId[] {
  const stored = (id: NodeId) => (id === self ? raft.durableIndex : (followerProgress(raft.role, id)?.matchIndex ?? 0));
  return allVoters(raft.members).filter((id) => stored(id) >= index);
}

/** Returns the last count that a running leader has decided on, unless it has added an entry since. */
function lastCount(events: readonly Event[], servers: readonly ServerNode[]): Tally | null {
  for (const event of events.toReversed()) {
    if (event.type !== 'CommitWithheld' && (event.type !== 'CommitAdvanced' || event.holders.length === 0)) continue;
    const leader = servers.find(({ id }) => id === event.node);
    if (!leader) continue;
    if (leader.health === 'down' || leader.raft.currentTerm !== event.currentTerm) break;
    if (events.some((one) => one.type === 'EntryProposed' && one.node === leader.id && one.step > event.step)) break;
    const { voters, outgoing } = leader.raft.members;
    const isCommitted = event.type === 'CommitAdvanced';
    return {
      leader: leader.id,
      index: isCommitted ? event.to : event.index,
      holders: event.holders,
      voters: isCommitted ? (event.lists ? null : event.voters) : outgoing ? null : voters.length,
      outcome: { isCommitted, entryTerm: isCommitted ? event.term : event.entryTerm, leaderTerm: event.currentTerm },
      decided: event,
    };
  }
  return null;
}
