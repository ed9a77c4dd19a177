// Records each entry when a leader commits it, and checks that all servers and later leaders keep it. The checks use the term in
// which an entry was committed. Using the entry's own term would flag legal runs.

import type { LogIndex, NodeId } from '../../model/base/ids.ts';
import { append, at } from '../../model/base/list.ts';
import { type CommittedEntry, type GroupGhost, makeGroupGhost } from '../../model/ghost.ts';
import { hasFailed } from '../../model/kv/hasFailed.ts';
import { membersInUse, serversInGroup } from '../../model/raft/group.ts';
import { type Configuration, memberKindOf, votingLists } from '../../model/raft/members.ts';
import { stateOnDisk } from '../../model/raft/onDisk.ts';
import { hasMajority } from '../../model/raft/quorum.ts';
import { type Entry, snapshotEnd } from '../../model/raft/raft.ts';
import { sameEntry } from '../../model/raft/sameEntry.ts';
import { type Node, nodeOf, type ServerNode } from '../../model/world.ts';
import { applyOp } from '../machine/machine.ts';
import { entryAt, lastIndex, termAt } from '../raft/log.ts';
import { PAPER_RULES } from '../raft/rules.ts';
import { logContains } from './agreement.ts';
import { checkExecutedOnce, type EntryAppliedEvent } from './machine.ts';
import { machineDigest } from './machineDigest.ts';
import { reportViolation, type ServerChange } from './serverChange.ts';

/** Checks that snapshot end <= lastApplied <= commitIndex <= last log index (I8). */
export function checkIndexBounds(change: ServerChange): void {
  const { is } = change;
  const { commitIndex, lastApplied, log } = is.raft;
  const end = lastIndex(log);
  const covered = snapshotEnd(is.raft);
  if (covered <= lastApplied && lastApplied <= commitIndex && commitIndex <= end) return;
  reportViolation(change, 'I8', is.id, [is.id], commitIndex, () => ({
    code: 'indexes-out-of-order',
    node: is.id,
    snapshotEnd: covered,
    lastApplied,
    commitIndex,
    end,
  }));
}

/** Runs the checks for a change of commitIndex or of the log below it (I5, I7, I10, I12, I13). */
export function checkCommit(change: ServerChange): void {
  const { was, is, wasReset } = change;
  const { commitIndex } = is.raft;
  if (!wasReset && commitIndex < was.raft.commitIndex) {
    reportViolation(change, 'I10', is.id, [is.id], commitIndex, () => ({
      code: 'commit-went-back',
      node: is.id,
      from: was.raft.commitIndex,
      to: commitIndex,
    }));
  }
  if (leads(change) && commitIndex > was.raft.commitIndex) {
    checkOwnTerm(change);
    const known = change.history.committed.size;
    recordCommitted(change);
    if (change.history.committed.size > known) {
      checkStored(change, change.history.committed.size, [membersAtCommit(change)]);
      checkOtherLeaders(change);
    }
  }
  checkAgreement(change);
}

/** Whether the server is leader, or was until this step. A leader steps down at once when it commits its own removal. */
function leads({ was, is }: ServerChange): boolean {
  if (is.raft.role.kind === 'leader') return true;
  return was.raft.role.kind === 'leader' && was.raft.currentTerm === is.raft.currentTerm;
}

/** Returns the configuration that a leader used for its last commit. The members can change within the same step. */
function membersAtCommit({ world, was, is, events }: ServerChange): Configuration {
  if (was.raft.members === is.raft.members) return is.raft.members;
  let members: Configuration = was.raft.members;
  let used = members;
  for (const event of events) {
    if (!('node' in event) || event.node !== is.id) continue;
    const isInUse = event.type === (world.setup.profile === 'etcd' ? 'EntryApplied' : 'EntryProposed');
    if (isInUse && event.entry.op.type === 'config') members = event.entry.op;
    if (event.type === 'CommitAdvanced') used = members;
  }
  return used;
}

/** Checks that a leader advances commitIndex only to an entry of its own term (I13). */
function checkOwnTerm(change: ServerChange): void {
  const { is } = change;
  const { commitIndex, currentTerm, log } = is.raft;
  const term = termAt(log, commitIndex);
  if (term === undefined || term === currentTerm) return;
  reportViolation(change, 'I13', `${is.id}@${currentTerm}`, [is.id], commitIndex, () => ({
    code: 'committed-old-term',
    node: is.id,
    term: currentTerm,
    index: commitIndex,
    entryTerm: term,
  }));
}

/** Records the entries that a leader has newly committed, and the state machine after each. */
function recordCommitted(change: ServerChange): void {
  const { world, is } = change;
  const when = { commitTerm: is.raft.currentTerm, step: world.step, at: world.now };
  for (let index = change.history.committed.size + 1; index <= is.raft.commitIndex; index++) {
    const entry = entryOfStep(change, index);
    if (!entry) break;
    change.history = withCommittedEntry(change.history, entry, when);
  }
}

/** Returns the history with one more committed entry. */
export function withCommittedEntry(
  { terms, committed, machine, configs, reinstalled }: GroupGhost,
  entry: Entry,
  when: Pick<CommittedEntry, 'commitTerm' | 'step' | 'at'>,
): GroupGhost {
  const { state, result, repeated } = applyOp(machine, entry.op, PAPER_RULES);
  const digest = machineDigest(state, machine);
  const known = { entry, commitTerm: when.commitTerm, step: when.step, at: when.at, repeated, digest };
  const isConfig = entry.op.type === 'config';
  return makeGroupGhost(
    terms,
    append(committed, result && !repeated && hasFailed(entry.op, result) ? { ...known, failure: result } : known),
    state,
    isConfig ? append(configs, entry.index) : configs,
    reinstalled,
  );
}

/** Returns the entry at an index of the server's log, even if this step has compacted it. */
function entryOfStep({ events, was, is }: ServerChange, index: LogIndex): Entry | undefined {
  const entry = entryAt(is.raft.log, index) ?? entryAt(was.raft.log, index);
  if (entry) return entry;
  for (const event of events) {
    if (event.type === 'EntryApplied' && event.node === is.id && event.entry.index === index) return event.entry;
  }
  return undefined;
}

/**
 * Checks that a majority has a committed entry in its log and on disk (I12). A majority in any one of the configurations in
 * `members` is enough.
 */
function checkStored(change: ServerChange, index: LogIndex, members: readonly Configuration[]): void {
  const { world, is, history } = change;
  const known = at(history.committed, index - 1);
  if (!known) return;
  const isOn = (id: NodeId) => stores(nodeOf(world, id), change, known.entry);
  if (members.some((one) => hasMajority(votingLists(one), isOn))) return;
  reportViolation(change, 'I12', `${is.id}@${is.raft.currentTerm}`, [is.id], index, () => {
    const [one = is.raft.members] = members;
    const voters = votingLists(one).find((list) => !hasMajority([list], isOn)) ?? [];
    // The check trusts a disk that only pretends to write. The report lists only the servers that really store the entry.
    const holders = voters.filter((id) => isOn(id) && isKept(nodeOf(world, id), known.entry));
    const side = voters === one.outgoing ? 'old' : 'new';
    return {
      code: 'not-on-majority',
      node: is.id,
      term: known.commitTerm,
      index,
      isLost: known.step !== world.step,
      holders,
      voters: voters.length,
      side: one.outgoing ? side : null,
    };
  });
}

function isKept(node: Node | undefined, entry: Entry): boolean {
  return node?.kind === 'server' && logContains(stateOnDisk(node.disk).log, entry);
}

function stores(node: Node | undefined, { is }: ServerChange, entry: Entry): boolean {
  if (node?.kind !== 'server' || node.group !== is.group) return false;
  const { log } = node.raft;
  const durable = node.disk.durable.log;
  return logContains(log, entry) && (durable === log || logContains(durable, entry));
}

/**
 * After a log loses entries, checks that a majority still stores the committed ones. Every server's configuration is tried,
 * because servers disagree during a membership change.
 */
export function checkCommittedStillStored(change: ServerChange): void {
  const { was, unchangedThrough, history } = change;
  const hadStored = (index: LogIndex) =>
    stores(was, change, (at(history.committed, index - 1) as CommittedEntry).entry);
  let lost = Math.min(lastIndex(was.raft.log), history.committed.size);
  // Skip entries that were never committed or never reached this server's disk.
  while (lost > unchangedThrough && !hadStored(lost)) lost--;
  if (lost <= unchangedThrough || isLeftOut(change)) return;
  const servers = serversInGroup(change.world, change.is.group);
  checkStored(change, lost, [...new Set(servers.map(({ raft }) => raft.members))]);
}

/** Whether a forced recovery has removed this server. Its copies of entries then no longer matter. */
function isLeftOut({ world, is }: ServerChange): boolean {
  return world.ghost.beforeRecoveries.length > 0 && memberKindOf(membersInUse(world, is.group), is.id) === 'none';
}

/** Checks that a new leader has all entries committed in earlier terms (I5). */
export function checkLeaderCompleteness(change: ServerChange): void {
  const { committed } = change.history;
  const { currentTerm } = change.is.raft;
  let index = committed.size;
  while (index > 0 && (at(committed, index - 1) as CommittedEntry).commitTerm >= currentTerm) index--;
  checkLeaderHasCommitted(change, change.is, index);
}

/** Checks that existing leaders of later terms have the entries that were just committed (I5). */
function checkOtherLeaders(change: ServerChange): void {
  const { world, is, history } = change;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node.group !== is.group || node.raft.role.kind !== 'leader') continue;
    if (node.raft.currentTerm > is.raft.currentTerm) checkLeaderHasCommitted(change, node, history.committed.size);
  }
}

/** Checks that a leader has all committed entries up to an index. By Log Matching (I4), checking that index is enough. */
function checkLeaderHasCommitted(change: ServerChange, leader: ServerNode, through: LogIndex): void {
  const { committed } = change.history;
  const { log, currentTerm } = leader.raft;
  let first = through;
  const lacks = (index: LogIndex) => index > 0 && !logContains(log, (at(committed, index - 1) as CommittedEntry).entry);
  if (!lacks(first)) return;
  while (lacks(first - 1)) first--;
  reportViolation(change, 'I5', `${leader.id}@${currentTerm}`, [leader.id], first, () => {
    const { entry, commitTerm } = at(committed, first - 1) as CommittedEntry;
    return { code: 'leader-lacks-committed', node: leader.id, term: currentTerm, first: entry, through, commitTerm };
  });
}

/** Checks that the entries up to the server's commitIndex are the committed ones (I7). Skips entries checked earlier. */
function checkAgreement(change: ServerChange): void {
  const { was, is, unchangedThrough, wasReset, history } = change;
  const { log, commitIndex } = is.raft;
  const compared = wasReset ? 0 : Math.min(unchangedThrough, was.raft.commitIndex);
  for (let index = Math.max(log.base, compared) + 1; index <= Math.min(commitIndex, lastIndex(log)); index++) {
    const known = at(history.committed, index - 1);
    const own = entryAt(log, index) as Entry;
    if (known && sameEntry(known.entry, own)) continue;
    reportViolation(change, 'I7', is.id, [is.id], index, () =>
      known
        ? { code: 'committed-another', node: is.id, own, committed: known.entry, commitTerm: known.commitTerm }
        : { code: 'committed-by-nobody', node: is.id, own, lastCommitted: history.committed.size },
    );
    return;
  }
}

/** Checks that an applied entry is the committed one (I6), and that a repeated request doesn't run again (I32). */
export function checkAppliedEntry(change: ServerChange, applied: EntryAppliedEvent): void {
  const { is, history } = change;
  const { entry } = applied;
  const known = at(history.committed, entry.index - 1);
  if (!known) return;
  if (known.repeated) checkExecutedOnce(change, applied);
  if (sameEntry(known.entry, entry)) return;
  reportViolation(change, 'I6', is.id, appliers(change, entry.index), entry.index, () => ({
    code: 'applied-another',
    node: is.id,
    own: entry,
    committed: known.entry,
  }));
}

function appliers({ world, is }: ServerChange, index: LogIndex): NodeId[] {
  const others = world.nodes.filter(
    (n) => n.kind === 'server' && n.group === is.group && n !== is && n.raft.lastApplied >= index,
  );
  return [is.id, ...others.map((n) => n.id)];
}
