// Follows the entries of actions' writes to their end. That is news only if their own leader doesn't commit them.

import { isEqual } from '../../model/base/isEqual.ts';
import { last } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import { committedAt } from '../../model/ghost.ts';
import { isKvWrite } from '../../model/kv/opTraits.ts';
import { isSameRequest } from '../../model/kv/requestTrail.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { OpenEntry, Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { outcomeAt, withOutcomes } from './outcomes.ts';
import { MAX_REQUESTS, updateRequest } from './requests.ts';

/** Begins to follow a write's entry. Of the copies that retries add in one term, the first stands for all. */
export function followEntry(story: Story, { node, entry }: EventOf<'EntryProposed'>, world: World): Story {
  const { op, index, term } = entry;
  const request = isKvWrite(op) ? story.requests.find((open) => isSameRequest(op, open.op)) : undefined;
  const isCopy =
    request && (request.isCommitted || story.entries.some((open) => open.op === request.op && open.term === term));
  if (request ? isCopy : op.type !== 'value') return story;
  const group = groupOfProcess(world.processes, node) ?? 0;
  const open: OpenEntry = { op: request?.op ?? op, leader: node, index, term, group, wasDeleted: false };
  return { ...story, entries: [...story.entries, open].slice(-MAX_REQUESTS) };
}

export function markAsDeleted(story: Story, deleted: readonly Entry[]): Story {
  const isDeleted = ({ index, term, op }: OpenEntry): boolean =>
    deleted.some((entry) => entry.index === index && entry.term === term && isEqual(entry.op, op));
  return { ...story, entries: story.entries.map((open) => (isDeleted(open) ? { ...open, wasDeleted: true } : open)) };
}

/** Tells which entries a later leader has committed, and which are lost, and stops following them. */
export function settleEntries(story: Story, event: EventOf<'CommitAdvanced' | 'NodeCrashed'>, world: World): Story {
  if (story.entries.length === 0) return story;
  const committed = story.entries.filter((entry) => isCommitted(world, entry));
  const hasCommittedCopy = ({ op }: OpenEntry): boolean =>
    'clientId' in op && committed.some((entry) => entry.op === op);
  const open = story.entries.filter((entry) => !committed.includes(entry));
  // While a replaced leader still waits with the entry, its deletion is yet to come, and tells more.
  const lost = open.filter(
    (entry) => isRuledOut(world, entry) && (hasCommittedCopy(entry) || !isStillLed(world, entry)),
  );
  if (committed.length + lost.length === 0) return story;
  const inherited = committed.filter(({ group, index, term }) => {
    const record = committedAt(world.ghost, group, index);
    return record?.commitTerm !== term && !record?.repeated;
  });
  let next = withOutcomes(
    { ...story, entries: open.filter((entry) => !lost.includes(entry) && !hasCommittedCopy(entry)) },
    ...inherited.map((entry) => outcomeAt(world, event, [event.node], { kind: 'inherited', entry })),
    // Once a guarantee is broken, any entry may still be committed.
    ...lost
      .filter(({ wasDeleted }) => !wasDeleted && world.ghost.violations.length === 0)
      .map((entry) => outcomeAt(world, event, [entry.leader], { kind: 'entryLost', entry })),
  );
  for (const { op } of committed) next = updateRequest(next, op, { isCommitted: true });
  for (const { op } of [...inherited, ...lost]) next = updateRequest(next, op, { told: 'reason' });
  return next;
}

function isCommitted({ ghost }: World, { group, index, term, op }: OpenEntry): boolean {
  const entry = committedAt(ghost, group, index)?.entry;
  return entry?.term === term && isEqual(entry.op, op);
}

/** Whether an uncommitted entry can never be committed: another has its index, or an earlier one has a later term. */
function isRuledOut({ ghost }: World, { group, index, term }: OpenEntry): boolean {
  const committed = ghost.groups[group]?.committed;
  const newest = committed && last(committed)?.entry;
  return newest !== undefined && (newest.index >= index || newest.term > term);
}

function isStillLed(world: World, { leader, term }: OpenEntry): boolean {
  const server = nodeOf(world, leader);
  return server?.kind === 'server' && server.health === 'up' && server.raft.currentTerm === term;
}
