// Logs in a recording: what may go, what may be taken, what may be committed, and that committed entries are never lost.
import { entryAt, lastIndex, termAt } from '../../engine/raft/log.ts';
import { PAPER } from '../../engine/raft/rules.ts';
import type { LogIndex, NodeId, Term, Tick } from '../../model/ids.ts';
import type { Entry, Log, RaftState } from '../../model/raft.ts';
import type { RecordedAction, RecordedMessage } from '../import/recording.ts';
import { type Case, type Check, type Claim, type Moment, serverIn } from './case.ts';
import { appendEntries } from './messages.ts';
import { entryApplied } from './state.ts';

/**
 * What looks wrong, but may only have been seen in the middle of something, or too late: it's true if it still is when the server is
 * seen again, or (`untilAnswer`) when it answers.
 */
interface Suspicion {
  readonly untilAnswer?: boolean;
  readonly since: Pick<Moment, 'step' | 'told'>;
  readonly isStill: (raft: RaftState) => boolean;
  readonly claim: Claim;
  /** See `missed`. */
  readonly subject?: string;
}

/** Of one server at a time. All are looked at again with each of its answers. */
const MOST_SUSPICIONS = 100;

interface Applied {
  readonly index: LogIndex;
  /** The highest index that had been applied by then, this one included. */
  readonly highest: LogIndex;
  readonly value: string;
  readonly by: NodeId;
  readonly at: Tick;
  /** The latest term that had a leader then. Whoever leads a later one must have the entry. */
  readonly term: Term;
}

export function logChecks({
  recording,
  servers,
  trusts,
  broken,
  brokenByState,
  missed,
  fits,
  checked,
  lacksMajority,
}: Case): Check {
  const knowsLog = trusts('log') && trusts('currentTerm');
  const knowsCommit = knowsLog && trusts('commitIndex');
  const hasSnapshots = recording.steps.some(({ kind }) => kind === 'compacted' || kind === 'restored');
  const suspicions = new Map<NodeId, Suspicion[]>();
  /** Servers that have ever saved their state. */
  const saves = new Set<NodeId>();
  /** The last AppendEntries that each server got. */
  const heard = new Map<NodeId, RecordedMessage>();
  /** Those that arrived after one that their leader had sent later. */
  const overtaken = new WeakSet<RecordedMessage>();
  /** The server's state when a request arrived. */
  const arrivals = new WeakMap<RecordedMessage, RaftState>();
  const places = new Map<string, { readonly op: Entry['op']; readonly by: NodeId }>();
  /** Each index once, in the order in which they were first applied. */
  const applied: Applied[] = [];
  const appliedIndexes = new Set<LogIndex>();
  /** How many of `applied` have been found in a server's log and are still there. A new term needn't look at them again. */
  const verified = new Map<NodeId, number>();
  const leaders = new Map<Term, { readonly id: NodeId; readonly at: Tick }>();
  const looked = new Map<NodeId, Term>();
  /** The commit index that a server was last seen with, and the term that it led then; 0: none. */
  const commits = new Map<NodeId, { readonly term: Term; readonly index: LogIndex }>();
  /** How far followers have confirmed a leader's log: by `n1@3`, then by follower. */
  const confirmed = new Map<string, Map<NodeId, LogIndex>>();
  /** The last index that a leader has mentioned in its term: by `n1@3`. */
  const reach = new Map<string, LogIndex>();
  /** Who has deleted entries without a conflict, from which index on. */
  const deletions: { readonly by: NodeId; readonly index: Claim['index']; readonly at: Tick }[] = [];
  let latestTerm: Term = 0;
  let hasCommitFallen = false;

  /** Do the places in the servers' logs have the numbers that everybody uses? */
  const isNumbered = () => areLogsNumbered(fits, hasSnapshots);
  const isCommitNumbered = () => isNumbered() && !hasCommitFallen;

  function suspect(id: NodeId, suspicion: Suspicion): void {
    const known = suspicions.get(id) ?? [];
    if (known.length < MOST_SUSPICIONS) known.push(suspicion);
    suspicions.set(id, known);
  }

  /** The server has been seen again, or has answered. */
  function settle(id: NodeId, raft: RaftState, isAnswer = false): void {
    const left: Suspicion[] = [];
    for (const suspicion of suspicions.get(id) ?? []) {
      const { since, isStill, claim, untilAnswer, subject } = suspicion;
      if (isAnswer && !untilAnswer) left.push(suspicion);
      else if (!isStill(raft)) continue;
      else if (subject) missed(since, subject, claim);
      else {
        if (claim.rule === 'findConflict') deletions.push({ by: id, index: claim.index, at: since.told.at });
        brokenByState(since, claim, isNumbered);
      }
    }
    suspicions.set(id, left);
  }

  /** Log Matching: an index and a term name one entry, whoever has it. */
  function compare(moment: Moment, by: NodeId, entries: readonly Entry[]): void {
    for (const { index, term, op } of entries) {
      if (op.type === 'untold' || term === 0) continue;
      const key = `${index}@${term}`;
      const known = places.get(key);
      checked('log-matching');
      if (!known) places.set(key, { op, by });
      else if (!isSameOp(known.op, op)) {
        const claim: Claim = {
          invariant: 'I4',
          facts: { code: 'two-commands-in-one-place', node: by, term, index, op, other: known.by, otherOp: known.op },
          nodes: [by, known.by],
          index,
        };
        broken(moment, claim, isNumbered);
      }
    }
  }

  function accepted(moment: Moment, { from: id, told }: RecordedMessage, asked: RecordedMessage): void {
    const request = appendEntries(asked);
    if (!request || !told.success) return;
    const { term, prevLogIndex, prevLogTerm, entries } = request;
    const { raft, disk } = serverIn(moment.before, id);
    const [first] = entries;
    const last = entries.at(-1);
    const key = `${asked.from}@${term}`;
    const known = confirmed.get(key) ?? new Map<NodeId, LogIndex>();
    confirmed.set(key, known.set(id, Math.max(known.get(id) ?? 0, prevLogIndex + entries.length)));
    // Heartbeats may be answered without a look at the log.
    if (!knowsLog || !first || !last) return;
    checked('append');
    const taken = { node: id, leader: asked.from, from: first.index, to: last.index };
    const was = arrivals.get(asked);
    if (was && was.currentTerm > term && termAt(was.log, last.index) !== last.term) {
      const isTaken = ({ log }: RaftState) => termAt(log, last.index) === last.term;
      suspect(id, {
        since: moment,
        isStill: isTaken,
        claim: {
          rule: 'isStale',
          facts: { code: 'taken-from-old-leader', ...taken, term: was.currentTerm, leaderTerm: term },
          nodes: [id, asked.from],
          index: first.index,
        },
      });
    }
    if (raft.currentTerm !== term) return;
    const conflict = PAPER.acceptAppend(raft.log, request);
    if (conflict?.reason === 'term-differs' && conflict.ownTerm && termAt(raft.log, first.index) === first.term) {
      suspect(id, {
        since: moment,
        isStill: ({ log, currentTerm }) => currentTerm === term && termAt(log, prevLogIndex) === conflict.ownTerm,
        claim: {
          rule: 'acceptAppend',
          facts: { code: 'taken-despite-conflict', ...taken, prevLogIndex, prevLogTerm, ownTerm: conflict.ownTerm },
          nodes: [id, asked.from],
          index: prevLogIndex,
        },
      });
    }
    const isDurable = ({ index, term: its }: Entry) =>
      index <= disk.durable.log.base || termAt(disk.durable.log, index) === its;
    if (!saves.has(id)) return;
    checked('entries-saved');
    if (entries.every(isDurable)) return missed(moment, 'saved entries', null);
    const lost = entries.find((entry) => !isDurable(entry)) as Entry;
    suspect(id, {
      since: moment,
      subject: 'saved entries',
      isStill: ({ log }) => termAt(log, lost.index) === lost.term,
      claim: {
        invariant: 'I22',
        rule: 'persistBeforeReply',
        facts: { code: 'entries-not-saved', ...taken, from: lost.index },
        nodes: [id, asked.from],
        index: lost.index,
      },
    });
  }

  /** Within a term nobody may lose an entry of that term: its leader only adds some. */
  function compareLogs(moment: Moment, id: NodeId, old: RaftState, now: RaftState, kept: LogIndex): void {
    const term = now.currentTerm;
    if (old.currentTerm !== term || old.log === now.log) return;
    const first = firstLost(old.log, now.log, term, kept);
    if (first === null) return;
    const isLeader = leaders.get(term)?.id === id;
    const by = heard.get(id);
    const gone = { node: id, term, from: first, to: lastIndex(old.log) };
    const request = by ? { leader: by.from, end: endBefore(by, first), isOvertaken: overtaken.has(by) } : null;
    suspect(id, {
      since: moment,
      untilAnswer: true,
      isStill: ({ log, currentTerm }) => currentTerm === term && termAt(log, first) !== term,
      claim: {
        rule: 'findConflict',
        invariant: isLeader ? 'I3' : null,
        facts: isLeader
          ? { code: 'leader-changed-log', ...gone }
          : { code: 'deleted-without-conflict', ...gone, request },
        nodes: [id],
        index: first,
      },
    });
  }

  /** How far a leader's commit index has come in its term. */
  function commitMoved(moment: Moment, id: NodeId, old: RaftState, now: RaftState): void {
    const { commitIndex: index, currentTerm, log } = now;
    if (index < old.commitIndex) hasCommitFallen = true;
    const term = termAt(log, index);
    if (now.role.kind !== 'leader') return followed(moment, id, index, term, currentTerm);
    const known = commits.get(id);
    commits.set(id, { term: currentTerm, index });
    // What it had committed before it led may be seen only now.
    if (known?.term !== currentTerm || index <= known.index || !term) return;
    checked('commit-current-term');
    if (term < currentTerm && !PAPER.mayCommit(now, term)) {
      const claim: Claim = {
        invariant: 'I13',
        rule: 'advanceCommit',
        facts: { code: 'old-term-committed', node: id, term: currentTerm, index, entryTerm: term },
        nodes: [id],
        index,
      };
      brokenByState(moment, claim, isCommitNumbered);
    }
    const copies = confirmed.get(`${id}@${currentTerm}`);
    const holders = servers
      .map((one) => serverIn(moment.after, one))
      .filter(
        (server) =>
          server.id === id ||
          termAt(server.raft.log, index) === term ||
          server.raft.log.base >= index ||
          (copies?.get(server.id) ?? 0) >= index,
      );
    if (recording.format !== 'trace' || recording.untold.includes('members') || !isCommitNumbered()) return;
    const short = lacksMajority(moment, id, (voter) => holders.some((server) => server.id === voter));
    if (!short || holders.length > 1) checked('commit-majority');
    if (!short) return missed(moment, 'majority of copies', null);
    const claim: Claim = {
      invariant: 'I12',
      rule: 'advanceCommit',
      facts: {
        code: 'committed-without-majority',
        node: id,
        index,
        holders: holders.map((server) => server.id),
        voters: short.length,
      },
      nodes: [id],
      index,
    };
    if (holders.length > 1 && !recording.hasGaps) brokenByState(moment, claim, isCommitNumbered);
    else missed(moment, 'majority of copies', claim);
  }

  /** A follower commits what its leader has committed, not what it has itself at that index. */
  function followed(moment: Moment, id: NodeId, index: LogIndex, term: Term | undefined, currentTerm: Term): void {
    const leader = leaders.get(currentTerm);
    if (!leader || leader.id === id || !term) return;
    if (index <= (commits.get(id)?.index ?? 0)) return; // it committed that earlier, perhaps with another leader
    commits.set(id, { term: 0, index });
    const its = termAt(serverIn(moment.after, leader.id).raft.log, index);
    if (!its || its === term || serverIn(moment.after, leader.id).raft.currentTerm !== currentTerm) return;
    const claim: Claim = {
      invariant: 'I7',
      rule: 'followCommit',
      facts: { code: 'committed-other-entry', node: id, index, ownTerm: term, leaderTerm: its },
      nodes: [id, leader.id],
      index,
    };
    brokenByState(moment, claim, isCommitNumbered);
  }

  /** What was applied before a leader's term must be in its log. */
  function isComplete(moment: Moment, id: NodeId, { currentTerm: term, log }: RaftState): void {
    const leader = leaders.get(term);
    if (leader?.id !== id || looked.get(id) === term) return;
    looked.set(id, term);
    for (let i = verified.get(id) ?? 0; i < applied.length; i++) {
      const { index, value, by, at, term: then } = applied[i] as Applied;
      const own = entryAt(log, index);
      const isThere = index <= log.base || (own !== undefined && (own.op.type !== 'value' || own.op.value === value));
      if (isThere && i === (verified.get(id) ?? 0)) verified.set(id, i + 1);
      if (then >= term || index <= log.base) continue;
      if (fits.yes > 0) checked('leader-completeness');
      if (isThere) continue;
      // It has sent what comes after: its log was seen too early.
      if (!own && (reach.get(`${id}@${term}`) ?? 0) >= index) continue;
      const claim: Claim = {
        invariant: 'I5',
        facts: {
          code: 'committed-entry-missing',
          node: id,
          term,
          index,
          value,
          applied: { by, at },
          own: own?.op ?? null,
          end: lastIndex(log),
          deletions: deletions.filter((one) => one.index === index),
        },
        nodes: [id, by],
        index,
      };
      brokenByState(moment, claim, () => isNumbered() && fits.yes > 0);
      return;
    }
  }

  /** A server's log has changed after an index. */
  function unverify(id: NodeId, kept: LogIndex): void {
    let count = verified.get(id) ?? 0;
    while (count > 0 && (applied[count - 1] as Applied).highest > kept) count--;
    verified.set(id, count);
  }

  function leads(id: NodeId, term: Term | undefined, at: Tick): void {
    if (term === undefined || leaders.has(term)) return;
    leaders.set(term, { id, at });
    latestTerm = Math.max(latestTerm, term);
  }

  function state(moment: Moment, { node, is, isSeen }: RecordedAction & { kind: 'state' }): void {
    const [old, now] = [serverIn(moment.before, node).raft, serverIn(moment.after, node).raft];
    if (is.log) unverify(node, is.log.keep);
    if (is.log && knowsLog) compare(moment, node, is.log.added);
    if (!isSeen || !knowsLog) return;
    settle(node, now);
    isComplete(moment, node, now);
    if (is.log) compareLogs(moment, node, old, now, is.log.keep);
    if (knowsCommit) commitMoved(moment, node, old, now);
  }

  return (moment) => {
    const { told, before } = moment;
    switch (told.kind) {
      case 'boot':
      case 'crash':
        suspicions.delete(told.node);
        heard.delete(told.node);
        commits.delete(told.node);
        verified.delete(told.node);
        break;
      case 'state':
        state(moment, told);
        break;
      case 'saved':
        saves.add(told.node);
        if (knowsLog) isComplete(moment, told.node, serverIn(before, told.node).raft);
        break;
      case 'sent': {
        const { kind, from, told: said, answers } = told.message;
        if (serverIn(before, from).health === 'down') break;
        if (answers) settle(from, serverIn(before, from).raft, true);
        if (kind === 'AppendEntries' || kind === 'InstallSnapshot') leads(from, said.term, told.at);
        if (kind === 'AppendEntries') {
          const last = (said.prevLogIndex ?? 0) + (said.entries?.length ?? 0);
          reach.set(`${from}@${said.term}`, Math.max(reach.get(`${from}@${said.term}`) ?? 0, last));
          compare(moment, from, said.entries ?? []);
        }
        if (kind === 'AppendEntriesReply' && answers) accepted(moment, told.message, answers);
        if (kind === 'InstallSnapshotReply' && answers?.told.lastIncludedIndex !== undefined) {
          const key = `${answers.from}@${answers.told.term}`;
          const known = confirmed.get(key) ?? new Map<NodeId, LogIndex>();
          confirmed.set(key, known.set(from, Math.max(known.get(from) ?? 0, answers.told.lastIncludedIndex)));
        }
        break;
      }
      case 'arrived':
        if (told.message.kind === 'AppendEntries') {
          const last = heard.get(told.message.to);
          if (last?.from === told.message.from && last.sentStep > told.message.sentStep) overtaken.add(told.message);
          heard.set(told.message.to, told.message);
          arrivals.set(told.message, serverIn(before, told.message.to).raft);
        }
        break;
      case 'applied': {
        const { node, value } = told;
        const { raft } = serverIn(before, node);
        const own = entryApplied(raft, told.index, value);
        if (own) fits.yes++;
        else if (entryAt(raft.log, raft.lastApplied + 1)) fits.no++;
        const index = own?.index ?? told.index;
        if (appliedIndexes.has(index)) break;
        appliedIndexes.add(index);
        const highest = Math.max(index, applied.at(-1)?.highest ?? 0);
        applied.push({ index, highest, value, by: node, at: told.at, term: latestTerm });
        break;
      }
    }
  };
}

/** Whether applied commands are at their indexes in the logs. Without any, only a log that was never cut is trusted. */
export function areLogsNumbered({ yes, no }: Case['fits'], hasSnapshots: boolean): boolean {
  return no * 20 <= yes && (yes > 0 || !hasSnapshots);
}

/** The last index of an AppendEntries, if that is known and lies before `index`. */
function endBefore({ told: { prevLogIndex, entries } }: RecordedMessage, index: LogIndex): LogIndex | null {
  const end = prevLogIndex === undefined || !entries ? index : prevLogIndex + entries.length;
  return end < index ? end : null;
}

/** An entry of a recording has a value, or else nothing but its type. */
function isSameOp(a: Entry['op'], b: Entry['op']): boolean {
  return a.type === 'value' && b.type === 'value' ? a.value === b.value : a.type === b.type;
}

/** The first entry of this term that is gone and isn't covered by a snapshot; null: none. The logs are the same up to `kept`. */
function firstLost(old: Log, now: Log, term: Term, kept: LogIndex): LogIndex | null {
  const from = Math.max(kept, old.base, now.base) + 1;
  for (let index = from; index <= lastIndex(old); index++) {
    if (termAt(old, index) === term && termAt(now, index) !== term) return index;
  }
  return null;
}
