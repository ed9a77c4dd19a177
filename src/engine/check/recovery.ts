// A recovery by force replaces what is committed. The writes that it loses are reported once, and from then on the checks judge by
// the new log.
import type { EventOf } from '../../model/event.ts';
import { type ClientHistory, type Committed, type Ghost, makeHistory } from '../../model/ghost.ts';
import type { LogIndex } from '../../model/ids.ts';
import { isKvOp, type Op } from '../../model/kv.ts';
import { at, type List, listOf, slice, take, toArray } from '../../model/list.ts';
import type { Entry, Log } from '../../model/raft.ts';
import { sameEntry } from '../../model/sameEntry.ts';
import { nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { initialMachine } from '../machine/machine.ts';
import { entriesFrom } from '../raft/log.ts';
import { withCommitted } from './commit.ts';
import { alarm, historyOf } from './scene.ts';

type Recovered = EventOf<'ClusterRecovered'>;

/** I12 and I30 of a recovery that has happened in this step. Returns what is to be remembered. */
export function checkRecovery(ghost: Ghost, world: World, event: Recovered): Ghost {
  const is = nodeOf(world, event.node) as ServerNode;
  const old = historyOf(ghost, world.setup, is.group);
  const entries = wholeLog(is.raft.log, [old.committed, ...ghost.beforeRecoveries]);
  const differs = entries.findIndex((entry, offset) => !isSame(at(old.committed, offset), entry));
  const shared: LogIndex = differs < 0 ? entries.length : differs;

  // Servers that are wiped and added again start in term 0, and their votes of the old cluster no longer bind them.
  const terms = listOf(
    slice(old.terms, 0, Math.min(old.terms.size, event.term)).map((one) => ({ ...one, votes: null })),
  );
  let history = makeHistory(terms, listOf([]), initialMachine(world.setup, is.group), listOf([]), {});
  for (const entry of entries) {
    const known = entry.index <= shared ? at(old.committed, entry.index - 1) : undefined;
    history = withCommitted(history, entry, known ?? { commitTerm: event.term, step: world.step, at: world.now });
  }

  const lost = slice(old.committed, shared, old.committed.size)
    .filter(({ entry, repeated }) => isWrite(entry.op) && !repeated)
    .map(({ entry }) => entry)
    .filter(({ op }) => !entries.slice(shared).some((entry) => isSameRequest(entry.op, op)));
  const scene = { is, world, violations: ghost.violations };
  const told = lost.filter(({ op }) => wasAnswered(world, op));
  const key = `recovery ${world.step}`;
  const { node, voters } = event;
  if (lost[0]) {
    const kept = event.kept < event.lastIndex && lost[0].index <= event.lastIndex ? event.kept : null;
    alarm(scene, 'I12', key, voters, lost[0].index, () => ({
      code: 'recovery-lost-committed',
      node,
      voters,
      lost,
      shared,
      kept,
    }));
  }
  if (told[0]) {
    const clerks = [...new Set(told.flatMap(({ op }) => (isKvOp(op) ? op.clientId : [])))];
    alarm(scene, 'I30', key, voters, told[0].index, () => ({
      code: 'recovery-lost-acknowledged',
      voters,
      lost: told,
      clerks,
    }));
  }
  return {
    ...ghost,
    groups: { ...ghost.groups, [is.group]: history },
    clients: upTo(ghost.clients, shared),
    violations: scene.violations,
    beforeRecoveries: [old.committed, ...ghost.beforeRecoveries],
  };
}

function isSame(known: Committed | undefined, entry: Entry): boolean {
  return known !== undefined && sameEntry(known.entry, entry);
}

/** A log from its first entry. What is compacted was committed: now, or before an earlier recovery that this server had no part in. */
function wholeLog(log: Log, pasts: readonly List<Committed>[]): Entry[] {
  const past = pasts.find((committed) => log.base === 0 || at(committed, log.base - 1)?.entry.term === log.baseTerm);
  // Only a broken rule leads to a snapshot that fits no past. What follows it can't be placed.
  if (!past) return toArray(pasts[0] as List<Committed>).map(({ entry }) => entry);
  const compacted = toArray(take(past, log.base)).map(({ entry }) => entry);
  return [...compacted, ...entriesFrom(log, log.base + 1, log.entries.size)];
}

/** A leader's empty entry and a read leave no data, and the old members are replaced on purpose. */
function isWrite({ type }: Op): boolean {
  return type !== 'noop' && type !== 'config' && type !== 'get';
}

/** A request that was sent twice can stand at another index of the recovered log. */
function isSameRequest(a: Op, b: Op): boolean {
  return isKvOp(a) && isKvOp(b) && a.clientId === b.clientId && a.requestId === b.requestId;
}

function wasAnswered({ operations }: World, op: Op): boolean {
  return toArray(operations).some((one) => one.result?.ok && isSameRequest(one.op, op));
}

/** What clients have been told of the entries that are left. Other indexes now stand for other entries. */
function upTo({ acked, reads, tries }: ClientHistory, index: LogIndex): ClientHistory {
  return {
    acked: Object.fromEntries(Object.entries(acked).filter(([, write]) => write.index <= index)),
    reads: Object.fromEntries(Object.entries(reads).filter(([, { newest }]) => newest.index <= index)),
    tries,
  };
}
