// The inspector panel for a log entry: its operation, which servers have it, and whether it is committed.

import type { ReactNode } from 'react';
import type { GroupId, LogIndex } from '../../../model/base/ids.ts';
import { at, toArray } from '../../../model/base/list.ts';
import { committedAt } from '../../../model/ghost.ts';
import { deviationAt } from '../../../model/kv/entryEffect.ts';
import { findOperation, isSameRequest } from '../../../model/kv/requestTrail.ts';
import { serversInGroup } from '../../../model/raft/group.ts';
import { lastIndexOnDisk } from '../../../model/raft/onDisk.ts';
import type { Entry } from '../../../model/raft/raft.ts';
import { sameEntry } from '../../../model/raft/sameEntry.ts';
import { nodeOf, type ServerNode, type World } from '../../../model/world.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { leaderLackingEntry } from '../../../wording/captions/lostEntries.ts';
import { droppedText } from '../../../wording/events/shards.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { opOutcomeText } from '../../../wording/text/opResult.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { type AppliedState, appliedState } from '../../store/appliedState.ts';
import { selectKeepsSessions } from '../../store/keepsSessions.ts';
import { selectReplacedEntries } from '../../store/replacedEntries.ts';
import { usePage } from '../../store/store.ts';
import { MentionButton } from '../../widgets/MentionButton.tsx';
import { rich, richWith } from '../../widgets/Rich.tsx';
import { TermBadge } from '../../widgets/TermBadge.tsx';
import { FactList, fact, PanelHeader, PanelSection } from './Facts.tsx';
import { RequestLink } from './OperationPanel.tsx';
import { ReplacedNote } from './ReplacedNote.tsx';
import { SkipNote } from './SkipNote.tsx';
import { opFacts } from './shardFacts.ts';

export function EntryPanel({
  node,
  index,
  world,
}: {
  readonly node: string;
  readonly index: number;
  readonly world: World;
}) {
  const server = nodeOf(world, node);
  const entry = server?.kind === 'server' ? entryAt(server, index) : null;
  if (server?.kind !== 'server' || !entry) {
    const compacted = server?.kind === 'server' && index <= server.raft.log.base;
    return (
      <>
        <PanelHeader name={t`Index ${index}`} phrase={t`in the log of ${node}`} />
        <p className="secondary">
          {compacted ? t`A snapshot has replaced this entry on ${node}.` : t`${node} has no entry at this index.`}
        </p>
      </>
    );
  }
  const request = findOperation(world, ({ op }) => isSameRequest(entry.op, op));
  return (
    <>
      <PanelHeader mark={<TermBadge term={entry.term} />} name={t`Entry ${index}`} phrase={t`in the log of ${node}`} />
      {request !== null && <SkipNote world={world} offset={request} />}
      <FailureNote world={world} server={server} entry={entry} />
      <ReplacedNote node={node} entry={entry} />
      <FactList facts={[...opFacts(entry.op), fact(t`term`, entry.term), fact(t`size`, exactSizeText(entry.bytes))]} />
      {entry.op.type === 'noop' && (
        <p className="secondary">{t`A new leader adds this empty entry, so that it can commit the entries of earlier terms at once (§8). Figure 2 doesn’t ask for it.`}</p>
      )}
      <CommitStatus world={world} server={server} entry={entry} />
      <DuplicateNote server={server} entry={entry} />
      {request !== null && <RequestLink offset={request} label={t`Show its request`} />}
      <PanelSection title={t`Who has it`}>
        <Holders world={world} group={server.group} entry={entry} />
      </PanelSection>
    </>
  );
}

interface EntryProps {
  readonly world: World;
  readonly server: ServerNode;
  readonly entry: Entry;
}

/** Says why a committed entry changes nothing. */
function FailureNote({ world: { ghost }, server, entry }: EntryProps): ReactNode {
  const keepsSessions = usePage(selectKeepsSessions);
  const failure =
    deviationAt(ghost, server.id, entry.index)?.result ?? committedAt(ghost, server.group, entry.index)?.failure;
  if (!failure || appliedState(server, entry, ghost, keepsSessions) !== 'failed') return null;
  const outcome = opOutcomeText(entry.op, failure);
  return (
    <p className="secondary request-note">
      <strong>{failure.ok ? droppedText(entry.op) : t`At its place in the log, this command ${outcome}.`}</strong>
    </p>
  );
}

function Holders(props: { readonly world: World; readonly group: GroupId; readonly entry: Entry }): ReactNode {
  const { world, group, entry } = props;
  const { index } = entry;
  const keepsSessions = usePage(selectKeepsSessions);
  const replaced = usePage(selectReplacedEntries);
  const stateOf = ({ id, holding }: Replica): ReplicaState => {
    const server = nodeOf(world, id);
    if (holding !== 'applied' || server?.kind !== 'server') return holding;
    return replaced[id]?.includes(index) ? 'stored' : appliedState(server, entry, world.ghost, keepsSessions);
  };
  return (
    <ul className="holders">
      {replicasOfEntry(world, group, entry).map((holder) => (
        <li key={holder.id} data-holding={stateOf(holder)}>
          <MentionButton target={{ kind: 'entry', node: holder.id, index }}>{holder.id}</MentionButton>
          <span>{replicaText({ ...holder, holding: stateOf(holder) })}</span>
        </li>
      ))}
    </ul>
  );
}

/** Notes that an earlier entry holds the same client request. Servers with sessions don't execute a request twice. */
function DuplicateNote({ server, entry }: { readonly server: ServerNode; readonly entry: Entry }) {
  const first = findEarlierDuplicate(server, entry);
  if (first === null) return null;
  const earlier = (
    <MentionButton target={{ kind: 'entry', node: server.id, index: first }}>{t`entry ${first}`}</MentionButton>
  );
  return <p className="secondary">{rich`The client has sent this request before: it’s the same as in ${earlier}.`}</p>;
}

/** Returns the index of the first entry with the same client request; null if this entry is the first. */
export function findEarlierDuplicate(server: ServerNode, { index, op }: Entry): LogIndex | null {
  if (!('clientId' in op)) return null;
  const isSame = ({ op: other }: Entry) =>
    'clientId' in other && other.clientId === op.clientId && other.requestId === op.requestId;
  const first = toArray(survivingState(server).log.entries).find(isSame);
  return first === undefined || first.index === index ? null : first.index;
}

function CommitStatus({ world, server, entry }: EntryProps): ReactNode {
  const committed = findCommit(world, server.group, entry);
  if (committed === null)
    return <p className="secondary">{t`Not committed yet. A new leader may still replace it.`}</p>;
  if (committed === 'other')
    return (
      <p className="secondary">
        {sentences(
          t`A different entry was committed at this index.`,
          server.raft.lastApplied >= entry.index
            ? t`This server has already applied an entry at this index.`
            : t`So this one has to be replaced.`,
        )}
      </p>
    );
  const without = leaderLackingEntry(world, server.group, { entry, commitTerm: committed.term });
  const link = (words: ReactNode) => (
    <button type="button" className="mention" onClick={() => void session.seek({ step: committed.step })}>
      {words}
    </button>
  );
  return (
    <p className="secondary">
      {without
        ? richWith({
            link,
          })`Committed by the leader of term ${committed.term}. <link>Go to this moment</link>. It has been lost since then: ${without.id} leads term ${without.raft.currentTerm} without it.`
        : richWith({
            link,
          })`Committed by the leader of term ${committed.term}. <link>Go to this moment</link>. Every later leader must have it.`}
    </p>
  );
}

/**
 * The state of an entry on one server. `unaware`: the entry is committed, but the server doesn't know yet.
 * `other`: the server has a different entry at that index (§5.3, Log Matching).
 */
type ReplicaState = AppliedState | 'committed' | 'unaware' | 'stored' | 'compacted' | 'other' | 'missing';

interface Replica {
  readonly id: string;
  readonly holding: ReplicaState;
  /** The term of the server's entry at this index; null if the entry is missing or compacted. */
  readonly term: number | null;
  /** Whether the entry is on the server's disk. */
  readonly durable: boolean;
  readonly down: boolean;
}

const REPLICA_STATE_TEXTS: Readonly<Record<Exclude<ReplicaState, 'other'>, Untranslated>> = {
  applied: later`applied [as state of an entry]`,
  skipped: later`skipped [as entry]`,
  failed: later`applied, and changed nothing`,
  committed: later`committed, not applied yet`,
  stored: later`has it`,
  unaware: later`has it, doesn’t know it’s committed`,
  compacted: later`in its snapshot`,
  missing: later`doesn’t have it`,
};

function replicaText({ holding, term, durable, down }: Replica): string {
  const state = holding === 'other' ? t`another entry, of term ${term ?? 0}` : t(REPLICA_STATE_TEXTS[holding]);
  if (down) return t`${state}, and it’s down`;
  return durable || holding === 'missing' || holding === 'other' ? state : t`${state}, only in memory`;
}

/** Returns null if the entry is missing or compacted into a snapshot. */
function entryAt(server: ServerNode, index: number): Entry | null {
  const { log } = survivingState(server);
  return at(log.entries, index - log.base - 1) ?? null;
}

/** Returns the state of `entry` on each server of a group. */
export function replicasOfEntry(world: Pick<World, 'nodes' | 'ghost'>, group: GroupId, entry: Entry): Replica[] {
  const { index } = entry;
  const found = findCommit(world, group, entry);
  return serversInGroup(world, group).map((server) => {
    const { log } = survivingState(server);
    const here = entryAt(server, index);
    const down = server.health === 'down';
    const durable = down ? here !== null : index <= lastIndexOnDisk(server);
    return {
      id: server.id,
      holding: replicaState(server, entry, found),
      term: here?.term ?? null,
      durable: durable && index <= log.base + log.entries.size,
      down,
    };
  });
}

function replicaState(server: ServerNode, entry: Entry, commit: ReturnType<typeof findCommit>): ReplicaState {
  const { index } = entry;
  const { log } = survivingState(server);
  if (index <= log.base) return commit === 'other' ? 'missing' : 'compacted';
  const here = entryAt(server, index);
  if (!here) return 'missing';
  if (!sameEntry(here, entry)) return 'other';
  if (server.health === 'down') return 'stored';
  if (index <= server.raft.lastApplied) return 'applied';
  if (index <= server.raft.commitIndex) return 'committed';
  return commit !== null && commit !== 'other' ? 'unaware' : 'stored';
}

/** Returns a running server's Raft state, or a crashed server's state on disk. */
function survivingState(server: ServerNode) {
  return server.health === 'down' ? server.disk.durable : server.raft;
}

/** Returns the step and term in which the entry was committed; 'other' if a different entry was committed at its index; else null. */
export function findCommit(
  world: Pick<World, 'ghost'>,
  group: GroupId,
  entry: Entry,
): { readonly step: number; readonly term: number } | 'other' | null {
  const committed = committedAt(world.ghost, group, entry.index);
  if (!committed) return null;
  return sameEntry(committed.entry, entry) ? { step: committed.step, term: committed.commitTerm } : 'other';
}
