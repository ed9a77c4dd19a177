// Finds what a step has changed, by comparing the inspector's rows of each process before and after it.

import type { LogIndex, NodeId } from '../../../../model/base/ids.ts';
import { isEqual } from '../../../../model/base/isEqual.ts';
import { at } from '../../../../model/base/list.ts';
import { deletedBySnapshot } from '../../../../model/raft/deletedEntries.ts';
import { type Log, persistedBytes } from '../../../../model/raft/raft.ts';
import type { RecordedRun } from '../../../../model/recordedRun.ts';
import { type Node, nodeOf, type ServerNode, type World } from '../../../../model/world.ts';
import { later, t } from '../../../../translations/translate.ts';
import { isPreCandidate } from '../../../../wording/captions/clusterSummary.ts';
import { exactSizeText } from '../../../../wording/text/amounts.ts';
import { keyOrValueText } from '../../../../wording/text/op.ts';
import { roleName } from '../../../figures/names.ts';
import { type Fact, fact, multiValueFact, withPreviousValues } from '../Facts.tsx';
import { jobNodeFacts } from '../JobPanels.tsx';
import { valueText } from '../KeyList.tsx';
import { clerkPanelFacts } from '../OperationPanel.tsx';
import { andMoreItem } from '../phrases.ts';
import { machineFacts, serverFacts, serverProcessFacts } from '../ServerPanel.tsx';
import { serviceFacts } from '../ServiceSection.tsx';
import { shardOwnershipFacts } from '../shardFacts.ts';
import type { LastStep } from '../useLastStep.ts';

/** The values of one process that a step has changed. A value that didn't exist before has no `was`. */
export interface ProcessChanges {
  readonly id: NodeId;
  readonly facts: readonly Fact[];
}

/** Says what a recording has and lacks. */
export type RecordedData = Pick<RecordedRun, 'untold' | 'fields'>;

/** `recording` is null in a simulated run. */
export function findChanges(step: LastStep, recording: RecordedData | null): ProcessChanges[] {
  return step.world.nodes
    .map((node) => ({
      id: node.id,
      facts: recording ? recordedChanges(node, step, recording) : nodeChanges(node, step),
    }))
    .filter(({ facts }) => facts.length > 0);
}

const HEALTH = { up: later`up [as status]`, paused: later`paused`, down: later`down [as status]` } as const;

const statusFact = ({ health }: Node): Fact => fact(t`status [as of a process]`, t(HEALTH[health]));

function nodeChanges(node: Node, step: LastStep): Fact[] {
  const { before, world } = step;
  const old = nodeOf(before, node.id);
  if (!old || old === node) return [];
  const facts = nodeFacts(node, world);
  const oldFacts = nodeFacts(old, before);
  if (node.kind !== 'server' || old.kind !== 'server') return changedFacts(facts, oldFacts);
  const changed = changedFacts([...facts, ...endedFacts(node, old, facts, oldFacts)], oldFacts);
  return [
    ...changed.filter((row) => !isOwnVote(row, node.id)).map(joinEqualProgress),
    ...logChanges(node, old, step),
    ...storeChanges(node, old),
  ];
}

function nodeFacts(node: Node, world: World): Fact[] {
  if (node.kind === 'clerk') return [statusFact(node), ...clerkPanelFacts(node)];
  if (node.kind !== 'server') return [statusFact(node), ...jobNodeFacts(node, world)];
  const isRunning = node.health !== 'down';
  // The log is compared entry by entry. The other two rows would repeat the messages that the server got and sent.
  const omitted = ['log', t`unanswered`, t`waiting [as clients]`];
  return [
    statusFact(node),
    ...(isRunning ? [fact('role', isPreCandidate(node) ? t`pre-candidate` : roleName(node))] : []),
    ...serverFacts(node, world.setup),
    ...serverProcessFacts(node, world.setup),
    ...(isRunning && node.machine.kind === 'coordinator' ? machineFacts(node) : []),
  ].filter(({ label }) => !omitted.includes(label));
}

/** Returns a last value for the rows that the inspector has only while a write or a shard's move is under way. */
function endedFacts(server: ServerNode, old: ServerNode, facts: readonly Fact[], oldFacts: readonly Fact[]): Fact[] {
  if (server.health === 'down') return [];
  const moves = shardOwnershipFacts(old).map(({ label }) => fact(label, t`none [as value]`));
  return [fact(t`on disk`, t`all of it`), ...moves].filter(
    ({ label }) => findFact(oldFacts, label) && !findFact(facts, label),
  );
}

const findFact = (facts: readonly Fact[], label: string): Fact | undefined => facts.find((row) => row.label === label);

/** Keeps the values that are new or different. */
function changedFacts(facts: readonly Fact[], oldFacts: readonly Fact[]): Fact[] {
  // Values are compared by their names, so a row with one name twice would differ from itself.
  const differing = facts.filter((row) => !isEqual(row.parts, findFact(oldFacts, row.label)?.parts));
  return withPreviousValues(differing, oldFacts)
    .map((row) => {
      const oldNames = findFact(oldFacts, row.label)?.parts.map(({ name }) => name) ?? [];
      return { ...row, parts: row.parts.filter(({ name, was }) => was !== null || !oldNames.includes(name)) };
    })
    .filter(({ parts }) => parts.length > 0);
}

/** A new candidate's first vote only repeats `votedFor`. */
const isOwnVote = ({ label, parts }: Fact, id: NodeId): boolean =>
  label === t`votes [as label]` && parts.every(({ name }) => name === id);

/** Whether a row has one of a leader's values for each follower. */
export const isProgress = ({ label }: Fact): boolean => label === 'nextIndex' || label === 'matchIndex';

/** A new leader starts with one nextIndex and one matchIndex for all followers, so each is given once. */
function joinEqualProgress(row: Fact): Fact {
  const [first, second] = row.parts;
  if (!first || !second || !isProgress(row)) return row;
  const areEqual = row.parts.every(({ text, was }) => was === null && text === first.text);
  return areEqual ? fact(row.label, first.text, row.about) : row;
}

const currentLog = ({ health, disk, raft }: ServerNode): Log => (health === 'down' ? disk.durable : raft).log;

/** The size is told only with a snapshot, which is taken to reduce it. */
const sizeFact = (log: Log): Fact => fact(t`log size`, exactSizeText(persistedBytes(log)));

/** Names the entries that went and came. The log's length alone would hide an entry that replaces another. */
function logChanges(server: ServerNode, oldServer: ServerNode, step: LastStep): Fact[] {
  const log = currentLog(server);
  const old = currentLog(oldServer);
  if (log === old) return [];
  const end = ({ base, entries }: Log): LogIndex => base + entries.size;
  const termAt = ({ base, entries }: Log, index: LogIndex) => at(entries, index - base - 1)?.term;
  const commonEnd = Math.min(end(log), end(old));
  let agreed = Math.max(log.base, old.base);
  while (agreed < commonEnd && termAt(log, agreed + 1) === termAt(old, agreed + 1)) agreed++;
  const goneEnd = Math.min(log.base, end(old));
  const firstDeleted = Math.min(agreed + 1, firstLostToSnapshot(server.id, step));
  const ranges: [name: string, first: LogIndex, last: LogIndex][] = [
    [goneVerb(step.world), old.base + 1, Math.min(goneEnd, firstDeleted - 1)],
    [t`deleted [as change of a log]`, firstDeleted, end(old)],
    // A crash brings entries back if their snapshot wasn't on the disk yet.
    [t`restored [as entries]`, log.base + 1, Math.min(old.base, end(log))],
    [t`added [as entries]`, agreed + 1, end(log)],
  ];
  const parts = ranges
    .filter(([, first, last]) => first <= last)
    .map(([name, first, last]) => [name, first === last ? t`entry ${first}` : t`entries ${first} to ${last}`] as const);
  if (parts.length === 0) return [];
  const entries = multiValueFact('log', parts);
  return log.base > old.base ? [entries, ...changedFacts([sizeFact(log)], [sizeFact(old)])] : [entries];
}

/** A recording doesn't say which entries a snapshot contains, so its word fits both compacted and lost ones. */
const goneVerb = ({ setup }: World): string =>
  setup.isRecorded ? t`discarded [as entries]` : t`compacted [as entries]`;

/** Returns the index of the first entry that a leader's snapshot has replaced without containing it, or else Infinity. */
function firstLostToSnapshot(id: NodeId, { before, events }: LastStep): LogIndex {
  const installed = events.find((event) => event.type === 'SnapshotInstalled');
  if (installed?.node !== id || before.setup.isRecorded) return Infinity;
  return deletedBySnapshot(before, installed)[0]?.index ?? Infinity;
}

/** A snapshot or a shard can bring hundreds of keys. */
const MAX_LISTED_KEYS = 4;

function storeData({ machine, health }: ServerNode): Readonly<Record<string, string>> {
  if (health === 'down') return {};
  if (machine.kind === 'kv') return machine.data;
  const shards = machine.kind === 'shardKv' ? Object.values(machine.shards) : [];
  return Object.fromEntries(shards.flatMap(({ kv }) => Object.entries(kv.data)));
}

function storeChanges(server: ServerNode, oldServer: ServerNode): Fact[] {
  if (server.health === 'down') return [];
  const data = storeData(server);
  const old = storeData(oldServer);
  const keys = Object.keys({ ...old, ...data }).filter((key) => data[key] !== old[key]);
  if (keys.length === 0) return [];
  const listed = keys.slice(0, MAX_LISTED_KEYS).map((key) => ({
    name: `${keyOrValueText(key)} =`,
    text: valueText(data, key),
    was: Object.hasOwn(old, key) ? valueText(old, key) : null,
  }));
  const unlisted = keys.length - listed.length;
  const rest = multiValueFact(t`store [as key/value store]`, unlisted > 0 ? [andMoreItem(unlisted)] : []);
  return [{ ...rest, parts: [...listed, ...rest.parts] }];
}

/** Keeps what the program has reported. A replay infers more, such as the known leader, the votes and the disk. */
function recordedChanges(node: Node, step: LastStep, { untold, fields }: RecordedData): Fact[] {
  const { before, world, events } = step;
  const old = nodeOf(before, node.id);
  if (node.kind !== 'server' || old?.kind !== 'server') return [];
  if (node.health !== old.health || node.incarnation !== old.incarnation)
    return changedFacts([statusFact(node)], [statusFact(old)]);
  const service = serviceChanges(node.id, step);
  const hasRaft = !untold.includes('state') && !world.ghost.services?.withoutRaft.includes(node.group);
  // A message is a step of its own, and what it changes is recorded in a later one.
  if (!hasRaft || events.some((event) => 'envelope' in event)) return service;
  const changes = nodeChanges(node, step);
  const wasLeader = old.raft.role.kind === 'leader';
  const hasField = (name: string): boolean => fields.find(({ key }) => key === `server.${name}`)?.field !== null;
  const isReported: Readonly<Record<string, boolean>> = {
    role: hasField('role'),
    currentTerm: !untold.includes('terms'),
    votedFor: !untold.includes('votes'),
    log: !untold.includes('logs'),
    lastApplied: !untold.includes('applied'),
    // An applied entry and a snapshot also raise it.
    commitIndex:
      hasField('commitIndex') && !findFact(changes, 'lastApplied') && node.raft.commitIndex !== node.raft.log.base,
    // Until it's reported, it follows the end of the log.
    nextIndex: wasLeader && !findFact(changes, 'log'),
    matchIndex: wasLeader,
  };
  return [...changes.filter(({ label }) => isReported[label]), ...service];
}

function serviceChanges(id: NodeId, { before, world }: LastStep): Fact[] {
  const state = world.ghost.services?.states[id];
  const old = before.ghost.services?.states[id];
  return state && old && state !== old ? changedFacts(serviceFacts(state, old), serviceFacts(old, state)) : [];
}
