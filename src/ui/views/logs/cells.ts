// The data of the log table: each server's entries and their states, and the leaders' indexes for it.

import type { LogIndex, NodeId, Term } from '../../../model/base/ids.ts';
import { at } from '../../../model/base/list.ts';
import { lastIndexOnDisk, mayLoseWrites } from '../../../model/raft/onDisk.ts';
import { type Entry, followerProgress, snapshotEnd } from '../../../model/raft/raft.ts';
import { sameEntry } from '../../../model/raft/sameEntry.ts';
import { initialMemberIds, processesOf } from '../../../model/scenario/processes.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import type { ServerNode } from '../../../model/world.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { membersChangeTexts, opText } from '../../../wording/text/op.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import type { EntryState } from '../../figures/EntryFigure.tsx';
import { type ColumnRange, lastIndexOf } from './columns.ts';

export const entryAt = ({ raft: { log } }: ServerNode, index: LogIndex): Entry | undefined =>
  at(log.entries, index - log.base - 1);

/** One entry of one server's log. */
export interface LogCell {
  readonly index: LogIndex;
  readonly entry: Entry;
  readonly state: EntryState;
  /** The entry is only in memory, so a crash would lose it. */
  readonly unsafe: boolean;
  /** The server's snapshot also contains the entry. The log keeps the entry for followers that are a little behind. */
  readonly covered: boolean;
}

/**
 * `skipped`: the indexes of the entries that the state machine has skipped.
 * `replaced`: the indexes at which the server has applied another entry than it has now.
 */
export function logCells(
  server: ServerNode,
  indexes: readonly LogIndex[],
  skipped: readonly LogIndex[] = [],
  replaced: readonly LogIndex[] = [],
): readonly LogCell[] {
  const { commitIndex, lastApplied } = server.raft;
  const durable = mayLoseWrites(server) ? lastIndexOnDisk(server) : Number.POSITIVE_INFINITY;
  const cells: LogCell[] = [];
  for (const index of indexes) {
    const entry = entryAt(server, index);
    if (!entry) continue;
    const applied = skipped.includes(index) ? 'skipped' : 'applied';
    const state = index <= lastApplied ? applied : index <= commitIndex ? 'committed' : 'stored';
    const covered = index <= snapshotEnd(server.raft);
    cells.push({ index, entry, state: replaced.includes(index) ? 'stored' : state, unsafe: index > durable, covered });
  }
  return cells;
}

/** Returns texts that describe the change of a configuration entry, or undefined for any other entry. */
export function membersChange(
  server: ServerNode,
  { entry, index }: LogCell,
  setup: Setup,
): readonly string[] | undefined {
  const { log, snapshot } = server.raft;
  if (entry.op.type !== 'config') return undefined;
  for (let i = index - 1; i > log.base; i--) {
    const op = entryAt(server, i)?.op;
    if (op?.type === 'config') return membersChangeTexts(op, entry.op);
  }
  const first = { voters: initialMemberIds(processesOf(setup), server.group) };
  return membersChangeTexts(snapshot?.members ?? first, entry.op);
}

/** One leader's nextIndex and matchIndex for a follower. */
export interface LeaderIndexes {
  readonly leader: NodeId;
  readonly term: Term;
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
}

/** Returns each running leader's indexes for a server, highest term first. Two leaders can have different values. */
export function leaderIndexesFor(id: NodeId, servers: readonly ServerNode[]): readonly LeaderIndexes[] {
  return servers
    .flatMap((leader): LeaderIndexes[] => {
      const { role, currentTerm } = leader.raft;
      const peer = leader.health === 'down' ? undefined : followerProgress(role, id);
      return peer && leader.id !== id ? [{ leader: leader.id, term: currentTerm, ...peer }] : [];
    })
    .sort((a, b) => b.term - a.term);
}

/** Returns the visible indexes at which two servers have different entries. */
export function conflictingIndexes(servers: readonly ServerNode[], columns: ColumnRange): readonly LogIndex[] {
  const found: LogIndex[] = [];
  for (let index = columns.first; index <= columns.last; index++) {
    const entries = servers.flatMap((server) => entryAt(server, index) ?? []);
    const [first] = entries;
    if (first && entries.some((entry) => !sameEntry(entry, first))) found.push(index);
  }
  return found;
}

/** The last index of the longest log. */
export function newestIndex(servers: readonly ServerNode[]): LogIndex {
  return servers.reduce((last, server) => Math.max(last, lastIndexOf(server)), 0);
}

const STATE_WORDS: Readonly<Record<EntryState, Untranslated>> = {
  stored: later`not known to be committed`,
  committed: later`committed`,
  applied: later`committed and applied`,
  skipped: later`committed, and skipped`,
  failed: later`committed, and changed nothing`,
};

/** Returns a cell's screen reader text: `index 4, term 2, put x 1, committed and applied`. */
export function cellAriaLabel(cell: LogCell, hasTerm = true): string {
  const { index, entry } = cell;
  return joinWithCommas(t`index ${index}`, hasTerm && t`term ${entry.term}`, opText(entry.op), cellStateText(cell));
}

export function cellStateText({ entry, state, unsafe, covered }: LogCell): string {
  return joinWithCommas(
    t(STATE_WORDS[state]),
    state === 'skipped' && 'clientId' in entry.op && t`request ${entry.op.requestId} of ${entry.op.clientId}`,
    unsafe && t`only in memory`,
    covered && t`also in the snapshot`,
  );
}
