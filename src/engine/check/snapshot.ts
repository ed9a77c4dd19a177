// Snapshots: they hold what the committed entries lead to, and installing one takes nothing back.

import type { SnapshotBreach } from '../../model/breach.ts';
import { type GroupHistory, makeHistory } from '../../model/ghost.ts';
import type { LogIndex } from '../../model/ids.ts';
import { at } from '../../model/list.ts';
import type { Snapshot } from '../../model/raft.ts';
import type { ServerNode } from '../../model/world.ts';
import { lastIndex, termAt } from '../raft/log.ts';
import { machineDigest } from './machineDigest.ts';
import { alarm, type Change } from './scene.ts';

/** I23. A server has a new snapshot: its own, or an installed one, or after a crash the one on its disk. */
export function checkSnapshot(change: Change): void {
  const { is, history } = change;
  const { snapshot } = is.raft;
  if (!snapshot) return;
  const wrong = wrongIn(snapshot, history, is);
  if (wrong === null) return;
  const { lastIncludedIndex } = snapshot;
  alarm(change, 'I23', is.id, [is.id], lastIncludedIndex, () => wrong);
}

/** What a snapshot says that is not so; null: nothing. */
function wrongIn(snapshot: Snapshot, history: GroupHistory, { id: node, raft }: ServerNode): SnapshotBreach | null {
  const { lastIncludedIndex: index, lastIncludedTerm: term, machine, members } = snapshot;
  const { lastApplied } = raft;
  if (index > lastApplied) return { code: 'snapshot-beyond-applied', node, index, term, lastApplied };
  const known = at(history.committed, index - 1);
  if (!known) return { code: 'snapshot-beyond-committed', node, index, term, lastCommitted: history.committed.size };
  if (known.entry.term !== term) return { code: 'snapshot-wrong-term', node, index, term, entryTerm: known.entry.term };
  if (machineDigest(machine) !== known.digest) return { code: 'snapshot-wrong-state', node, index, term };
  const config = lastConfig(history, index);
  return members.index === config ? null : { code: 'snapshot-wrong-members', node, index, term, config };
}

/** The index of the last configuration committed at or before an index; 0: that of the beginning. */
function lastConfig({ configs }: GroupHistory, index: LogIndex): LogIndex {
  for (let i = configs.size - 1; i >= 0; i--) {
    const config = at(configs, i) as LogIndex;
    if (config <= index) return config;
  }
  return 0;
}

/** I24. A snapshot has been installed in this step. */
export function checkInstall(change: Change): void {
  const { was, is } = change;
  const { snapshot } = is.raft;
  if (!snapshot) return;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  if (was.raft.snapshot?.lastIncludedIndex === index) countAgain(change, index);
  const [before, after] = [was.raft, is.raft];
  if (after.commitIndex < before.commitIndex || after.lastApplied < before.lastApplied) {
    alarm(change, 'I24', is.id, [is.id], index, () => ({
      code: 'installed-old-snapshot',
      node: is.id,
      index,
      term,
      commitIndex: before.commitIndex,
      lastApplied: before.lastApplied,
    }));
    return;
  }
  const agrees = termAt(before.log, index) === term;
  const kept = lastIndex(after.log) - index;
  if (kept === (agrees ? Math.max(0, lastIndex(before.log) - index) : 0)) return;
  alarm(change, 'I24', is.id, [is.id], index, () => ({
    code: 'kept-wrong-entries',
    node: is.id,
    index,
    term,
    kept,
    ownTerm: termAt(before.log, index) ?? null,
  }));
}

/** The server had this snapshot before. That breaks no rule, but when it goes on, the page warns about it (wording/progress.ts). */
function countAgain(change: Change, index: LogIndex): void {
  const { history, is } = change;
  const { terms, committed, machine, configs, reinstalled } = history;
  const known = reinstalled[is.id];
  const times = known?.index === index ? known.times + 1 : 2;
  change.history = makeHistory(terms, committed, machine, configs, { ...reinstalled, [is.id]: { index, times } });
}
