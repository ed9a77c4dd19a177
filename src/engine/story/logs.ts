// Notes how followers' logs are repaired: deleted entries, installed snapshots, and catching up.

import type { LogIndex, NodeId } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { at, slice } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { Envelope } from '../../model/network/message.ts';
import { deletedBySnapshot, isCommitted } from '../../model/raft/deletedEntries.ts';
import { actingLeaders } from '../../model/raft/group.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { OutcomeOf, Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { markAsDeleted } from './entries.ts';
import { outcomeAt, type Step, withOutcomes } from './outcomes.ts';

export const markAsBehind = (story: Story, id: NodeId): Story =>
  story.behind.includes(id) ? story : { ...story, behind: [...story.behind, id] };

/** Marks the receiver of a lost message as behind. Messages of a replaced leader don't count. */
export function afterLoss(story: Story, { from, to, message }: Envelope, world: World): Story {
  if (story.behind.includes(to) || (message.type !== 'InstallSnapshot' && message.type !== 'AppendEntries'))
    return story;
  const server = nodeOf(world, to);
  if (server?.kind !== 'server') return story;
  const { log } = server.raft;
  const isNews = ({ index, term }: Entry): boolean =>
    index > log.base && at(log.entries, index - log.base - 1)?.term !== term;
  const hasNews = message.type === 'InstallSnapshot' || message.entries.slice(-1).some(isNews);
  return hasNews && actingLeaders(world, server.group)[0]?.id === from ? markAsBehind(story, to) : story;
}

/** Notes the first leader that a restarted server follows. */
export function afterHearing(
  story: Story,
  event: EventOf<'AppendAccepted' | 'AppendRefused' | 'SnapshotInstalled'>,
  world: World,
): Story {
  const { node, leader } = event;
  const server = story.returning.includes(node) ? nodeOf(world, node) : undefined;
  if (server?.kind !== 'server') return story;
  const body = { kind: 'cameBack', leader, term: server.raft.currentTerm } as const;
  const returning = story.returning.filter((id) => id !== node);
  return withOutcomes({ ...story, returning }, outcomeAt(world, event, [node], body));
}

/** Tells that a server has caught up: it has the acting leader's committed entries, and none left to delete. */
export function afterAccepting(story: Story, event: EventOf<'AppendAccepted'>, world: World): Story {
  const { node, leader, matchIndex, added, differsAt } = event;
  if (!story.behind.includes(node) || differsAt !== undefined) return story;
  const group = groupOfProcess(world.processes, node) ?? 0;
  const [current] = actingLeaders(world, group);
  if (current?.id !== leader || matchIndex < (world.ghost.groups[group]?.committed.size ?? 0)) return story;
  // The message can be from an earlier term of the same leader.
  const server = nodeOf(world, node);
  if (server?.kind !== 'server' || server.raft.currentTerm !== current.raft.currentTerm) return story;
  const { base, entries } = current.raft.log;
  if (added === 0 && matchIndex < base + entries.size) return story;
  const next = { ...story, behind: story.behind.filter((id) => id !== node) };
  return added === 0 ? next : withOutcomes(next, outcomeAt(world, event, [node], { kind: 'caughtUp', leader }));
}

export function afterDeleting(story: Story, event: EventOf<'EntriesTruncated'>, { before, events }: Step): Story {
  const differs = event.leaderTerm > 0 && event.leaderTerm !== event.ownTerm;
  const leader = (differs && events.find((other) => other.type === 'AppendAccepted')?.leader) || null;
  return recordDeletion(story, before, event, event.deleted ?? [], leader);
}

/** Tells of an installed snapshot. It also deletes the entries from the first one that differs from what is committed. */
export function afterInstalling(story: Story, event: EventOf<'SnapshotInstalled'>, { before, world }: Step): Story {
  const { node, leader, lastIncludedIndex: index } = event;
  return withOutcomes(
    recordDeletion(markAsBehind(story, node), before, event, deletedBySnapshot(before, event), leader),
    outcomeAt(world, event, [node], { kind: 'installed', leader, index }),
  );
}

/** How many deleted operations are named. More would fill the line. */
const MAX_NAMED_OPS = 2;

function recordDeletion(
  story: Story,
  before: World,
  event: EventOf<'EntriesTruncated' | 'SnapshotInstalled'>,
  entries: readonly Entry[],
  leader: NodeId | null,
): Story {
  const [first] = entries;
  if (!first) return story;
  const all = [...new Map(entries.map(({ op }) => [JSON.stringify(op), op])).values()];
  const ops = all.length > MAX_NAMED_OPS ? [] : all;
  const committed = entries.find((entry) => isCommitted(before, event.node, entry))?.index ?? null;
  const range = { from: first.index, to: first.index + entries.length - 1 };
  const copy = committed === null ? committedCopy(before, event.node, first.index, ops) : null;
  const cause = { leader, isBySnapshot: event.type === 'SnapshotInstalled' };
  const server = nodeOf(before, event.node);
  const isWithinCommitIndex = server?.kind === 'server' && first.index <= server.raft.commitIndex;
  const body = { kind: 'deleted', ...range, ...cause, ops, committed, isWithinCommitIndex, copy } as const;
  return withOutcomes(markAsDeleted(story, entries), outcomeAt(before, event, [event.node], body));
}

/** How far back to look for a request's first entry. It's close to its retries, and a log can be long. */
const MAX_ENTRIES_BACK = 100;

/** Finds one of these requests among the committed entries after index `from`, or shortly before it. */
function committedCopy(world: World, node: NodeId, from: LogIndex, ops: readonly Op[]): OutcomeOf<'deleted'>['copy'] {
  const requests = ops.filter((op) => 'clientId' in op);
  const committed = world.ghost.groups[groupOfProcess(world.processes, node) ?? 0]?.committed;
  if (!committed || requests.length === 0) return null;
  const start = Math.max(0, Math.min(from, committed.size) - MAX_ENTRIES_BACK);
  const copy = slice(committed, start, committed.size).find(({ entry }) =>
    requests.some((op) => isEqual(op, entry.op)),
  );
  return copy ? { op: copy.entry.op, index: copy.entry.index } : null;
}
