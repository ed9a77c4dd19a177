// The data of the log table: each server's entries and their states, and the leaders' indexes for it.

import type { LogIndex, NodeId, ShardId, Term } from '../../../model/base/ids.ts';
import { at } from '../../../model/base/list.ts';
import { isMadeUp } from '../../../model/drawing/history.ts';
import { NO_OWNER } from '../../../model/kv/shard.ts';
import type { ShardConfig } from '../../../model/kv/shardConfig.ts';
import { lastIndexOnDisk, mayLoseWrites } from '../../../model/raft/onDisk.ts';
import { type Entry, followerProgress, snapshotEnd } from '../../../model/raft/raft.ts';
import { initialMemberIds, processesOf } from '../../../model/scenario/processes.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import type { ServerNode } from '../../../model/world.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { fitOpText } from '../../../wording/text/fitOp.ts';
import { membersChangeTexts, opText } from '../../../wording/text/op.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import type { EntryState } from '../../figures/EntryFigure.tsx';
import { widthInLetters } from '../../theme/textWidth.ts';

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
 * `effectOf` says what an applied entry did.
 * `replaced`: the indexes at which the server has applied another entry than it has now.
 */
export function logCells(
  server: ServerNode,
  indexes: readonly LogIndex[],
  effectOf: (entry: Entry) => EntryState = () => 'applied',
  replaced: readonly LogIndex[] = [],
): readonly LogCell[] {
  const { commitIndex, lastApplied } = server.raft;
  const durable = mayLoseWrites(server) ? lastIndexOnDisk(server) : Number.POSITIVE_INFINITY;
  const cells: LogCell[] = [];
  for (const index of indexes) {
    const entry = entryAt(server, index);
    if (!entry) continue;
    const state = index <= lastApplied ? effectOf(entry) : index <= commitIndex ? 'committed' : 'stored';
    const covered = index <= snapshotEnd(server.raft);
    cells.push({ index, entry, state: replaced.includes(index) ? 'stored' : state, unsafe: index > durable, covered });
  }
  return cells;
}

/** Returns texts that describe the change of a configuration entry, or undefined for any other entry. */
export function membersChange(
  server: ServerNode,
  { entry, index }: Pick<LogCell, 'entry' | 'index'>,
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

/** Returns the shards that a group has to freeze for this configuration. Empty if its log doesn't have the one before. */
function shardsToFreeze(server: ServerNode, index: LogIndex, { num, shards }: ShardConfig): ShardId[] {
  const { log, snapshot } = server.raft;
  let before = snapshot?.machine.kind === 'shardKv' ? snapshot.machine.config : undefined;
  for (let i = index - 1; i > log.base; i--) {
    const op = entryAt(server, i)?.op;
    if (op?.type !== 'reconfigure') continue;
    before = op.config;
    break;
  }
  const owned = before?.num === num - 1 ? before.shards : [];
  return shards.flatMap((gid, shard) =>
    owned[shard] === server.group && gid !== server.group && gid !== NO_OWNER ? shard : [],
  );
}

function handoverTexts(server: ServerNode, { op, index }: Entry): readonly string[] | undefined {
  if (op.type === 'reconfigure') {
    const [shard, ...others] = shardsToFreeze(server, index, op.config);
    const { num } = op.config;
    if (shard === undefined) return undefined;
    return others.length === 0
      ? [t`config ${num}: freeze shard ${shard}`, t`freeze shard ${shard}`]
      : [t`config ${num}: freeze shards`, t`freeze shards`];
  }
  if (op.type === 'freezeShard') return [t`freeze shard ${op.shard}`];
  if (op.type === 'installShard') return [t`install shard ${op.shard}`];
  return op.type === 'deleteShard' ? [t`delete shard ${op.shard}`] : undefined;
}

/** Returns an entry's command in at most `maxLetters` letters. It's empty for an entry of drawn logs. */
export function commandText(server: ServerNode, entry: Entry, setup: Setup, maxLetters: number): string {
  if (isMadeUp(entry)) return '';
  const changes = membersChange(server, { entry, index: entry.index }, setup) ?? handoverTexts(server, entry);
  return changes?.find((text) => widthInLetters(text, 'code') <= maxLetters) ?? fitOpText(entry.op, maxLetters);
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
  return joinWithCommas(
    t`index ${index}`,
    hasTerm && t`term ${entry.term}`,
    !isMadeUp(entry) && opText(entry.op),
    cellStateText(cell),
  );
}

export function cellStateText({ entry, state, unsafe, covered }: LogCell): string {
  return joinWithCommas(
    t(STATE_WORDS[state]),
    state === 'skipped' && 'clientId' in entry.op && t`request ${entry.op.requestId} of ${entry.op.clientId}`,
    unsafe && t`only in memory`,
    covered && t`also in the snapshot`,
  );
}
