// For tests: what has happened in a step, found by comparing the worlds before and after it. A fact is a few words, such as `n2 won 3`.
import { at, toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import { committedAt } from '../../model/ghost.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import { memberKindOf } from '../../model/raft/members.ts';
import { type Entry, type Log, snapshotEnd } from '../../model/raft/raft.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import type { StorySource } from '../story/blocks.ts';
import { truncatedOpText } from '../text/op.ts';

export interface ToldStep extends StorySource {
  readonly events: readonly Event[];
}

export const idsIn = (text = ''): string[] => text.match(/\b[a-z]\d+(?:[a-z]\d+)?\b/g) ?? [];

/** Whether a text names just these processes. A long list ends with "4 others". */
export function names(text: string, ids: readonly string[]): boolean {
  const [named, others] = [idsIn(text), Number(/(\d+) others/.exec(text)?.[1] ?? 0)];
  return named.every((id) => ids.includes(id)) && named.length + others === new Set(ids).size;
}

export const isAnswerTrue = (text: string, result: OpResult | null | undefined): boolean =>
  (!/\bok$/.test(text) || result?.ok === true) &&
  (!text.includes('failed') || result?.ok === false) &&
  (/ is (\w+)$/.exec(text)?.[1] ?? result?.value) === result?.value;

export const endOf = ({ base, entries }: Log): number => base + entries.size;
export const leads = ({ health, raft }: ServerNode): boolean => health !== 'down' && raft.role.kind === 'leader';
export const isCandidate = ({ health, raft: { role } }: ServerNode, asksFirst: boolean): boolean =>
  health !== 'down' && role.kind === 'candidate' && Boolean(role.asksFirst) === asksFirst;

export const serverAt = (steps: readonly ToldStep[], step: number, id: string): ServerNode =>
  nodeOf(steps[step]!.world, id) as ServerNode;

export const voterLists = ({ raft: { members } }: ServerNode) => [members.voters, members.outgoing ?? members.voters];
export const isQuorum = (server: ServerNode, ids: readonly string[]): boolean =>
  voterLists(server).every((list) => 2 * list.filter((id) => ids.includes(id)).length > list.length);

/** `isRestart`: a process has crashed or started in this step, which the worlds don't show if it did both. */
export function factsOf(before: World, world: World, isRestart: boolean): string[] {
  const ofServers = serversOf(world).flatMap((now) => {
    const old = nodeOf(before, now.id);
    if (old?.kind !== 'server' || old === now) return [];
    const facts = [...roleFacts(old, now, isRestart), ...logFacts(before, world, old, now, isRestart)];
    return [...facts.map((fact) => fact && `${now.id} ${fact}`), ...shardFacts(old, now)];
  });
  const answers = (world.operations === before.operations ? [] : toArray(world.operations)).flatMap(
    ({ clerk, op, returnedStep }) => (returnedStep === world.step ? `${clerk} answered ${truncatedOpText(op)}` : []),
  );
  const attempts = toArray(world.ghost.attempts).flatMap(({ worker, task }, i) =>
    at(before.ghost.attempts, i) ? [] : `${worker} got ${taskName(task)}`,
  );
  return [...ofServers, ...answers, ...attempts, ...memberFacts(before, world)].filter((fact) => fact !== false);
}

function roleFacts(old: ServerNode, now: ServerNode, isRestart: boolean): (string | false)[] {
  const { currentTerm: term, votedFor } = now.raft;
  const isNewTerm = term !== old.raft.currentTerm;
  const wins = leads(now) && (isNewTerm || !leads(old));
  return [
    isNewTerm && (isCandidate(now, false) || wins) && `campaigned ${term}`,
    wins && `won ${term}`,
    votedFor !== null && (isNewTerm || votedFor !== old.raft.votedFor) && `voted ${term} ${votedFor}`,
    leads(old) && !leads(now) && !isRestart && `steppedDown ${term}`,
    old.health !== 'down' && now.health === 'down' && 'stopped',
  ];
}

function logFacts(before: World, world: World, old: ServerNode, now: ServerNode, isRestart: boolean): string[] {
  const { log } = now.raft;
  if (isRestart) {
    const forgotten = toArray(old.raft.log.entries).filter(
      ({ index, term }) => index > log.base && at(log.entries, index - log.base - 1)?.term !== term,
    );
    const count = forgotten.length + Math.max(0, old.raft.log.base - endOf(log));
    return count > 0 ? [`forgot ${count}`] : [];
  }
  if (log === old.raft.log) return [];
  const compacted = snapshotEnd(now.raft) > snapshotEnd(old.raft) ? [`compacted ${snapshotEnd(now.raft)}`] : [];
  const waiting = [...world.bus, ...now.inbox];
  const installed = [...before.bus, ...old.inbox].flatMap((one) => {
    if (one.to !== now.id || one.message.type !== 'InstallSnapshot' || waiting.includes(one)) return [];
    const index = one.message.snapshot.lastIncludedIndex;
    return index === snapshotEnd(now.raft) ? `installed ${one.from} ${index}` : [];
  });
  const isCommitted = ({ index, term }: Entry): boolean =>
    committedAt(before.ghost, now.group, index)?.entry.term === term;
  const isKept = (entry: Entry): boolean =>
    entry.index <= log.base
      ? installed.length === 0 || isCommitted(entry)
      : at(log.entries, entry.index - log.base - 1)?.term === entry.term;
  const gone = toArray(old.raft.log.entries).filter((entry) => !isKept(entry));
  const ops = [...new Set(gone.map(({ op }) => truncatedOpText(op)))].join(' and ');
  const deleted = `deleted ${gone[0]?.index} ${gone.at(-1)?.index} ${gone.find(isCommitted)?.index ?? 'none'} ${ops}`;
  const hasAll = endOf(log) >= (world.ghost.groups[now.group]?.committed.size ?? 0);
  const leaders = serversOf(world).filter((one) => leads(one) && one.raft.currentTerm === now.raft.currentTerm);
  return [
    ...(installed.length > 0 ? installed : compacted),
    ...(gone.length > 0 ? [deleted] : []),
    ...(hasAll ? leaders.map(({ id }) => `has ${id}`) : []),
  ];
}

function shardFacts(old: ServerNode, now: ServerNode): string[] {
  if (!('shards' in old.machine) || !('shards' in now.machine)) return [];
  const [had, has] = [old.machine.shards, now.machine.shards] as Record<string, { phase: string } | undefined>[];
  return Object.keys({ ...had, ...has })
    .filter((shard) => had?.[shard]?.phase !== has?.[shard]?.phase)
    .map((shard) => `shard ${has?.[shard]?.phase ?? 'gone'} ${now.group} ${shard}`);
}

function memberFacts(before: World, world: World): string[] {
  return Object.entries(world.ghost.groups).flatMap(([group, { committed }]) => {
    const known = before.ghost.groups[Number(group)]?.committed;
    if (known === committed) return [];
    const configsIn = (entries: readonly { entry: Entry }[]) =>
      entries.flatMap(({ entry: { op } }) => (op.type === 'config' ? op : []));
    const old = configsIn(known ? toArray(known) : []);
    return configsIn(toArray(committed))
      .filter((config) => !old.includes(config))
      .flatMap((config) =>
        config.outgoing ? 'joint' : serversOf(world).map(({ id }) => `${id} is ${memberKindOf(config, id)}`),
      );
  });
}
