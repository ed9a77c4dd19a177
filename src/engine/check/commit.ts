// What is committed: recorded when a leader commits it, and from then on the same for every server and every later leader.
// The term that counts is the one of the commitment. (The published form with the term of the entry is broken by legal runs.)
import { type Committed, type GroupHistory, makeHistory } from '../../model/ghost.ts';
import { groupMembers, membersInUse } from '../../model/group.ts';
import type { LogIndex, NodeId } from '../../model/ids.ts';
import { append, at } from '../../model/list.ts';
import { type Configuration, partOf, votingLists } from '../../model/members.ts';
import { keptOnDisk } from '../../model/onDisk.ts';
import { hasMajority } from '../../model/quorum.ts';
import { type Entry, snapshotEnd } from '../../model/raft.ts';
import { sameEntry } from '../../model/sameEntry.ts';
import { type Node, nodeOf, type ServerNode } from '../../model/world.ts';
import { applyOp } from '../machine/machine.ts';
import { entryAt, lastIndex, termAt } from '../raft/log.ts';
import { PAPER } from '../raft/rules.ts';
import { holds } from './agreement.ts';
import { type Applied, checkOnce } from './machine.ts';
import { machineDigest } from './machineDigest.ts';
import { alarm, type Change } from './scene.ts';

/** I8. */
export function checkBounds(change: Change): void {
  const { is } = change;
  const { commitIndex, lastApplied, log } = is.raft;
  const end = lastIndex(log);
  const covered = snapshotEnd(is.raft);
  if (covered <= lastApplied && lastApplied <= commitIndex && commitIndex <= end) return;
  alarm(change, 'I8', is.id, [is.id], commitIndex, () => ({
    code: 'indexes-out-of-order',
    node: is.id,
    snapshotEnd: covered,
    lastApplied,
    commitIndex,
    end,
  }));
}

/** The commitIndex has changed, or the log below it: I10, I13, I12, I5 of new commitments, I7. */
export function checkCommit(change: Change): void {
  const { was, is, reborn } = change;
  const { commitIndex } = is.raft;
  if (!reborn && commitIndex < was.raft.commitIndex) {
    alarm(change, 'I10', is.id, [is.id], commitIndex, () => ({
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

/** Does it lead, or did it until this step? A leader that commits its own removal steps down at once. */
function leads({ was, is }: Change): boolean {
  if (is.raft.role.kind === 'leader') return true;
  return was.raft.role.kind === 'leader' && was.raft.currentTerm === is.raft.currentTerm;
}

/** The configuration that a leader used for its last commit. In the same step, it may have changed the members before or after. */
function membersAtCommit({ world, was, is, events }: Change): Configuration {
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

/** I13. */
function checkOwnTerm(change: Change): void {
  const { is } = change;
  const { commitIndex, currentTerm, log } = is.raft;
  const term = termAt(log, commitIndex);
  if (term === undefined || term === currentTerm) return;
  alarm(change, 'I13', `${is.id}@${currentTerm}`, [is.id], commitIndex, () => ({
    code: 'committed-old-term',
    node: is.id,
    term: currentTerm,
    index: commitIndex,
    entryTerm: term,
  }));
}

/** Remembers what a leader has committed for the first time, and what the machine makes of it. */
function recordCommitted(change: Change): void {
  const { world, is } = change;
  const when = { commitTerm: is.raft.currentTerm, step: world.step, at: world.now };
  for (let index = change.history.committed.size + 1; index <= is.raft.commitIndex; index++) {
    const entry = entryOfStep(change, index);
    if (!entry) break;
    change.history = withCommitted(change.history, entry, when);
  }
}

/** The history with one more committed entry. */
export function withCommitted(
  { terms, committed, machine, configs, reinstalled }: GroupHistory,
  entry: Entry,
  when: Pick<Committed, 'commitTerm' | 'step' | 'at'>,
): GroupHistory {
  const { state, repeated } = applyOp(machine, entry.op, PAPER);
  const digest = machineDigest(state, machine);
  const known = { entry, commitTerm: when.commitTerm, step: when.step, at: when.at, repeated, digest };
  const isConfig = entry.op.type === 'config';
  return makeHistory(
    terms,
    append(committed, known),
    state,
    isConfig ? append(configs, entry.index) : configs,
    reinstalled,
  );
}

/** An entry of the server's log in this step, even if it was compacted away in the same step. */
function entryOfStep({ events, was, is }: Change, index: LogIndex): Entry | undefined {
  const entry = entryAt(is.raft.log, index) ?? entryAt(was.raft.log, index);
  if (entry) return entry;
  for (const event of events) {
    if (event.type === 'EntryApplied' && event.node === is.id && event.entry.index === index) return event.entry;
  }
  return undefined;
}

/**
 * I12, when an entry is committed and when a server that had it loses it: a majority has it in its log and on its disk. `members`:
 * the configurations that may count, of which one is enough.
 */
function checkStored(change: Change, index: LogIndex, members: readonly Configuration[]): void {
  const { world, is, history } = change;
  const known = at(history.committed, index - 1);
  if (!known) return;
  const isOn = (id: NodeId) => stores(nodeOf(world, id), change, known.entry);
  if (members.some((one) => hasMajority(votingLists(one), isOn))) return;
  alarm(change, 'I12', `${is.id}@${is.raft.currentTerm}`, [is.id], index, () => {
    const [one = is.raft.members] = members;
    const voters = votingLists(one).find((list) => !hasMajority([list], isOn)) ?? [];
    // A disk that lies counts as long as it isn't found out. What is told of it then is the truth.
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
  return node?.kind === 'server' && holds(keptOnDisk(node.disk).log, entry);
}

function stores(node: Node | undefined, { is }: Change, entry: Entry): boolean {
  if (node?.kind !== 'server' || node.group !== is.group) return false;
  const { log } = node.raft;
  const durable = node.disk.durable.log;
  return holds(log, entry) && (durable === log || holds(durable, entry));
}

/**
 * A log has lost entries: the committed among them must still be stored by a majority. While the members change, servers differ about
 * who they are, and this one may be the last to know.
 */
export function checkStillStored(change: Change): void {
  const { was, kept, history } = change;
  const hadStored = (index: LogIndex) => stores(was, change, (at(history.committed, index - 1) as Committed).entry);
  let lost = Math.min(lastIndex(was.raft.log), history.committed.size);
  // What another entry was committed in place of is no loss, and neither is what never reached the disk.
  while (lost > kept && !hadStored(lost)) lost--;
  if (lost <= kept || isLeftOut(change)) return;
  const servers = groupMembers(change.world, change.is.group);
  checkStored(change, lost, [...new Set(servers.map(({ raft }) => raft.members))]);
}

/** After a recovery by force, nothing depends on the copies of servers that aren't members any more. */
function isLeftOut({ world, is }: Change): boolean {
  return world.ghost.beforeRecoveries.length > 0 && partOf(membersInUse(world, is.group), is.id) === 'none';
}

/** I5, of the leader of a term that has just begun. */
export function checkLeaderCompleteness(change: Change): void {
  const { committed } = change.history;
  const { currentTerm } = change.is.raft;
  let index = committed.size;
  while (index > 0 && (at(committed, index - 1) as Committed).commitTerm >= currentTerm) index--;
  checkHas(change, change.is, index);
}

/** I5, of what has just been committed: leaders of later terms, if there are any yet, have it too. */
function checkOtherLeaders(change: Change): void {
  const { world, is, history } = change;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node.group !== is.group || node.raft.role.kind !== 'leader') continue;
    if (node.raft.currentTerm > is.raft.currentTerm) checkHas(change, node, history.committed.size);
  }
}

/** A leader must have everything that is committed through an index. Its entry there stands for all before it (I4). */
function checkHas(change: Change, leader: ServerNode, through: LogIndex): void {
  const { committed } = change.history;
  const { log, currentTerm } = leader.raft;
  let first = through;
  const lacks = (index: LogIndex) => index > 0 && !holds(log, (at(committed, index - 1) as Committed).entry);
  if (!lacks(first)) return;
  while (lacks(first - 1)) first--;
  alarm(change, 'I5', `${leader.id}@${currentTerm}`, [leader.id], first, () => {
    const { entry, commitTerm } = at(committed, first - 1) as Committed;
    return { code: 'leader-lacks-committed', node: leader.id, term: currentTerm, first: entry, through, commitTerm };
  });
}

/** I7. What was compared before is not compared again. */
function checkAgreement(change: Change): void {
  const { was, is, kept, reborn, history } = change;
  const { log, commitIndex } = is.raft;
  const compared = reborn ? 0 : Math.min(kept, was.raft.commitIndex);
  for (let index = Math.max(log.base, compared) + 1; index <= Math.min(commitIndex, lastIndex(log)); index++) {
    const known = at(history.committed, index - 1);
    const own = entryAt(log, index) as Entry;
    if (known && sameEntry(known.entry, own)) continue;
    alarm(change, 'I7', is.id, [is.id], index, () =>
      known
        ? { code: 'committed-another', node: is.id, own, committed: known.entry, commitTerm: known.commitTerm }
        : { code: 'committed-by-nobody', node: is.id, own, lastCommitted: history.committed.size },
    );
    return;
  }
}

/** I6, and I32 of an entry whose request was committed before: an entry has been applied. */
export function checkApplied(change: Change, applied: Applied): void {
  const { is, history } = change;
  const { entry } = applied;
  const known = at(history.committed, entry.index - 1);
  if (!known) return;
  if (known.repeated) checkOnce(change, applied);
  if (sameEntry(known.entry, entry)) return;
  alarm(change, 'I6', is.id, appliers(change, entry.index), entry.index, () => ({
    code: 'applied-another',
    node: is.id,
    own: entry,
    committed: known.entry,
  }));
}

function appliers({ world, is }: Change, index: LogIndex): NodeId[] {
  const others = world.nodes.filter(
    (n) => n.kind === 'server' && n.group === is.group && n !== is && n.raft.lastApplied >= index,
  );
  return [is.id, ...others.map((n) => n.id)];
}
