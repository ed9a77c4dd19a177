// For tests: finds what has become of each entry, from the servers' logs and commit indexes.
import { isEqual } from '../../model/base/isEqual.ts';
import { at, toArray } from '../../model/base/list.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { type ServerNode, serversOf } from '../../model/world.ts';
import { leads, serverAt, type ToldStep } from './storyFacts.fixture.ts';

/** A server has appended or committed an entry, as the first to do so. */
export interface EntryChange {
  readonly step: number;
  readonly server: ServerNode;
  readonly entry: Entry;
}

export interface Fate extends EntryChange {
  readonly commit: EntryChange | undefined;
  /** If it's never committed: the first commit of a later term's entry, or of another one at its index. */
  readonly loss: EntryChange | undefined;
}

const entryAt = ({ raft: { log } }: ServerNode, index: number): Entry | undefined =>
  index > log.base ? at(log.entries, index - log.base - 1) : undefined;

export function findFates(steps: readonly ToldStep[]): Fate[] {
  const appends: EntryChange[] = [];
  const commits: EntryChange[] = [];
  for (const { world } of steps.slice(1))
    for (const server of serversOf(world)) {
      const { step } = world;
      const old = serverAt(steps, step - 1, server.id);
      if (leads(server) && server.raft.log !== old.raft.log)
        for (const entry of toArray(server.raft.log.entries))
          if (!entryAt(old, entry.index)) appends.push({ step, server, entry });
      for (let index = old.raft.commitIndex + 1; index <= server.raft.commitIndex; index++) {
        // A leader can compact an entry in the step that commits it.
        const entry =
          entryAt(server, index) ??
          (leads(old) && old.raft.currentTerm === server.raft.currentTerm && entryAt(old, index));
        if (entry) commits.push({ step, server, entry });
      }
    }
  return appends.map((append) => {
    const { index, term } = append.entry;
    const ofGroup = commits.filter(({ server }) => server.group === append.server.group);
    const commit = ofGroup.find(({ entry }) => entry.index === index && entry.term === term);
    return {
      ...append,
      commit,
      loss: commit ? undefined : ofGroup.find(({ entry }) => entry.term > term || entry.index === index),
    };
  });
}

export const isInherited = ({ commit, entry }: Fate): boolean =>
  commit !== undefined && commit.server.raft.currentTerm > entry.term;

/** Returns the entries of actions' writes whose end must have been told by step `now`, because their leader fell. */
export function dueFates(steps: readonly ToldStep[], fates: readonly Fate[], ops: readonly Op[], now: number): Fate[] {
  const writes = ops.filter(({ type }) => ['put', 'append', 'cas', 'delete', 'value'].includes(type));
  return writes.flatMap((op) => {
    const copies = fates.filter(({ entry }) => isEqual(entry.op, op));
    const committed = copies.find(({ commit }) => commit && commit.step <= now);
    // The copies that retries add in one term share the fate of the first, and those after a committed one don't matter.
    const lost = copies.filter(({ entry, server, loss, step }, i) => {
      if (step > (committed?.commit?.step ?? now)) return false;
      if (!loss || loss.step > now || copies[i - 1]?.entry.term === entry.term) return false;
      if (committed) return entry.term < committed.entry.term && (op.type !== 'value' || hasFallen(steps, server, now));
      return hasFallen(steps, server, now);
    });
    return committed && isInherited(committed) ? [...lost, committed] : lost;
  });
}

/** A leader that still runs will delete its lost entry when it hears from the next one, and that tells the end. */
const hasFallen = (steps: readonly ToldStep[], { id }: ServerNode, now: number): boolean =>
  serverAt(steps, now, id).health === 'down';
