// A server: every field of Figure 2, its timers, disk and state machine.
import { groupMembers, partsOf } from '../../../model/group.ts';
import { leaseOf } from '../../../model/lease.ts';
import { type JobState, taskName } from '../../../model/mapreduce.ts';
import { indexOnDisk, mayLoseWrites } from '../../../model/onDisk.ts';
import { memberIds, processesOf } from '../../../model/processes.ts';
import {
  type Log,
  type Persisted,
  type Progress,
  persistedBytes,
  type RaftState,
  type Snapshot,
} from '../../../model/raft.ts';
import type { ReadWait } from '../../../model/reads.ts';
import type { Missing } from '../../../model/recording.ts';
import type { Setup } from '../../../model/setup.ts';
import { configIn } from '../../../model/shard.ts';
import { nodeOf, type ServerNode, type World } from '../../../model/world.ts';
import { bytes, count, range } from '../../../wording/amounts.ts';
import { BUG_TEXTS } from '../../../wording/bugs.ts';
import { meaningOf } from '../../../wording/glossary.ts';
import { groupName } from '../../../wording/groupWords.ts';
import { heldText, membersText } from '../../../wording/op.ts';
import { selectMilestones, selectMissing, selectStep } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { TermBadge } from '../../widgets/TermBadge.tsx';
import { ActionRow } from './ActionRow.tsx';
import { Countdowns } from './Countdowns.tsx';
import { type Fact, FactList, fact, factOf, Head, Section } from './Facts.tsx';
import { ownerFacts, shardSessionFacts, storeFacts } from './shardFacts.ts';
import { serverStanding } from './standing.ts';

export function ServerPanel(props: {
  readonly server: ServerNode;
  readonly world: World;
  readonly before: World | null;
}) {
  const { server, world, before } = props;
  const milestones = useThrottled('inspector', selectMilestones);
  const step = useThrottled('inspector', selectStep);
  const untold = usePage(selectMissing);
  const factsOf = (one: ServerNode) =>
    asRecorded([...serverFacts(one, world.setup), ...processFacts(one, world.setup)], untold);
  const target = { kind: 'node', id: server.id } as const;
  const down = server.health === 'down';
  const old = serverBefore(server, before);
  const ids = groupMembers(world, server.group).map(({ id }) => id);
  const ofGroup = milestones.filter(({ node }) => node !== null && ids.includes(node));
  const standing = serverStanding(server, ofGroup, step, partsOf(world, server.group).get(server.id));
  return (
    <>
      <Head
        mark={<TermBadge term={down ? server.disk.durable.currentTerm : server.raft.currentTerm} />}
        name={server.id}
        phrase={world.setup.shards === 0 ? standing : `${standing}, ${groupName(server.group)}`}
      />
      <ActionRow
        target={target}
        ids={[down ? 'restart' : 'crash', server.health === 'paused' ? 'resume' : 'pause', 'timeout', 'snapshot']}
      />
      {down ? <p className="secondary">Its memory is lost. This is what’s on its disk:</p> : null}
      <FactList facts={factsOf(server)} before={old && factsOf(old)} />
      <Countdowns node={server} lease={down ? null : leaseOf(server, world.setup)} />
      {server.bugs.length > 0 ? <ReplacedRules server={server} /> : null}
    </>
  );
}

/** What a recording has to tell for a field to be known. */
const FIELD_NEEDS: Readonly<Record<string, Missing>> = { votedFor: 'votes', log: 'logs', lastApplied: 'applied' };

/** A field that isn't recorded still has its first value, which would look real. */
function asRecorded(facts: readonly Fact[], untold: readonly Missing[]): Fact[] {
  return facts.map((one) =>
    untold.some((what) => what === FIELD_NEEDS[one.label])
      ? fact(one.label, 'unknown', 'It isn’t in the recording')
      : one,
  );
}

function ReplacedRules({ server }: { readonly server: ServerNode }) {
  return (
    <p className="secondary">
      <b>With a bug:</b> {server.bugs.map((bug) => BUG_TEXTS[bug].title).join('; ')}.
    </p>
  );
}

const MACHINES = {
  kv: 'Key/value store',
  shardKv: 'Shards',
  shardController: 'Configurations',
  coordinator: 'Tasks',
} as const;

export function MachinePart(props: { readonly server: ServerNode; readonly before: World | null }) {
  const { server, before } = props;
  if (server.health === 'down') return null;
  const old = serverBefore(server, before);
  const data = machineFacts(server);
  return (
    <Section title={`${MACHINES[server.machine.kind]} after entry ${server.raft.lastApplied}`}>
      {data.length === 0 ? (
        <p className="secondary">
          {server.machine.kind === 'kv' && server.raft.lastApplied > 0
            ? 'It’s empty, because no entry so far has set a key.'
            : 'It’s empty.'}
        </p>
      ) : (
        <FactList facts={data} before={old && machineFacts(old)} />
      )}
      {sessionFacts(server).length > 0 ? (
        <details className="sessions">
          <summary>Last request of each client</summary>
          <FactList facts={sessionFacts(server)} before={old && sessionFacts(old)} />
        </details>
      ) : null}
    </Section>
  );
}

/** The same server before the last step, if that changed it. */
function serverBefore(server: ServerNode, before: World | null): ServerNode | null {
  const old = before ? nodeOf(before, server.id) : undefined;
  return old?.kind === 'server' && old !== server ? old : null;
}

const lastIndex = (log: Log) => log.base + log.entries.size;

/** For a crashed server, only what's on its disk. */
export function serverFacts(
  server: ServerNode,
  setup: Pick<Setup, 'snapshot' | 'isRecorded'> & { readonly window?: number },
): Fact[] {
  if (server.health === 'down') return persistedFacts(server.disk.durable, setup);
  const { raft } = server;
  const [currentTerm, votedFor, ...rest] = persistedFacts(raft, setup);
  return [
    ...(currentTerm && votedFor ? [currentTerm, votedFor] : []),
    fact('commitIndex', raft.commitIndex, meaningOf('commitIndex')),
    fact('lastApplied', raft.lastApplied, meaningOf('lastApplied')),
    ...rest,
    ...(setup.isRecorded ? [] : ownerFacts(server)),
    ...roleFacts(raft, setup.window ?? 1),
    ...diskFacts(server),
  ];
}

/** Persistent state (§5.1, Figure 2) and the snapshot. */
function persistedFacts({ currentTerm, votedFor, log, snapshot }: Persisted, setup: Pick<Setup, 'snapshot'>): Fact[] {
  const facts = [
    fact('currentTerm', currentTerm, meaningOf('currentTerm')),
    fact('votedFor', votedFor ?? 'nobody', meaningOf('votedFor')),
    logFact(log, setup.snapshot),
  ];
  if (snapshot) facts.push(fact('snapshot', snapshotText(snapshot), 'Replaces all log entries up to this index'));
  return facts;
}

/** After a snapshot, their number says less than their indexes. */
function entriesPart({ base, entries: { size } }: Log): [string, string | number] {
  if (base === 0 || size === 0) return ['entries', size];
  return size === 1 ? ['entry', base + 1] : ['entries', `${base + 1} to ${base + size}`];
}

function logFact(log: Log, threshold: number): Fact {
  const size = bytes(persistedBytes(log));
  return factOf(
    'log',
    [entriesPart(log), ['size', threshold > 0 ? `${size} of ${bytes(threshold)}` : size]],
    'Entries since the last snapshot, and the size of the state to save: the log, currentTerm and votedFor. Close to its limit, the server takes a snapshot',
  );
}

function snapshotText({ lastIncludedIndex, lastIncludedTerm, bytes: size }: Snapshot): string {
  return `to ${lastIncludedIndex}, term ${lastIncludedTerm} · ${bytes(size)}`;
}

function roleFacts({ role }: RaftState, window: number): Fact[] {
  switch (role.kind) {
    case 'follower':
      return [fact('leader', role.leaderId ?? 'unknown', 'The leader it follows')];
    case 'candidate':
      return [
        factOf(
          'votes',
          Object.entries(role.votes).map(([voter, granted]) => [voter, granted ? 'yes' : 'no']),
          'Answers this candidate has received',
        ),
      ];
    case 'leader': {
      const { peers, rounds } = role;
      if (peers.length === 0) return [];
      const sending = peers.flatMap((p): [string, string][] => {
        const text = unansweredText(p);
        return text === '' ? [] : [[p.id, text]];
      });
      return [
        factOf(
          'nextIndex',
          peers.map((p) => [p.id, p.nextIndex]),
          meaningOf('nextIndex'),
        ),
        factOf(
          'matchIndex',
          peers.map((p) => [p.id, p.matchIndex]),
          meaningOf('matchIndex'),
        ),
        ...(window > 1
          ? [
              factOf(
                'sending',
                grouped(peers.map((p) => [p.id, p.flow?.state ?? 'probe'])),
                `probe: one batch at a time. replicate: up to ${window} without an answer. snapshot: nothing else until it’s installed`,
              ),
            ]
          : []),
        ...(rounds
          ? [
              factOf(
                `round ${rounds.round}`,
                [['answers', rounds.answered.length]],
                'Its last round of heartbeats. With answers from a majority, it knows that it still leads',
              ),
            ]
          : []),
        ...(sending.length > 0
          ? [factOf('unanswered', grouped(sending), 'What the leader is sending them. No answer has confirmed it yet')]
          : []),
      ];
    }
  }
}

/** What a follower has been sent and hasn't answered; empty: nothing. */
function unansweredText({ inFlight, flow, sending }: Progress): string {
  if (flow?.state === 'replicate') {
    const { unanswered } = flow;
    return unanswered.length === 0
      ? ''
      : `${count(unanswered.length, 'batch', 'batches')} up to entry ${unanswered.at(-1)}`;
  }
  if (inFlight === 0) return '';
  if (sending) return `snapshot from byte ${sending.offset} of ${sending.snapshot.bytes}`;
  return flow ? 'snapshot' : `up to entry ${inFlight}`;
}

/** Groups the servers that have the same value: `n2 n3 up to entry 7`. */
function grouped(parts: readonly (readonly [string, string])[]): [string, string][] {
  const names = new Map<string, string[]>();
  for (const [name, text] of parts) names.set(text, [...(names.get(text) ?? []), name]);
  return [...names].map(([text, ids]) => [ids.join(' '), text]);
}

/** Empty if everything is on disk. */
function diskFacts(server: ServerNode): Fact[] {
  const { raft, disk } = server;
  const last = lastIndex(raft.log);
  const durable = indexOnDisk(server);
  const text = durable >= last && !disk.writing ? 'all of it' : `to ${durable} of ${last}`;
  if (disk.fault?.kind === 'lying')
    return [fact('on disk', text, 'Its disk says that it has everything. A crash loses what it doesn’t have')];
  if (!disk.writing && !mayLoseWrites(server)) return [];
  return [fact('on disk', text, 'How much of its log is on disk. A crash loses the rest')];
}

const READ_WAITS: Readonly<Record<ReadWait, (round: number, readIndex: number) => string>> = {
  'own-entry': () => 'entry of its term',
  round: (round) => `round ${round}`,
  leader: () => 'the leader',
  apply: (_round, readIndex) => `entry ${readIndex}`,
};

/** A client that tries again and again can have dozens of entries. They would push "why?" out of sight. */
function waiterParts(waiters: ServerNode['waiters']): [string, string][] {
  const listed = waiters.slice(0, 4).map(({ index, clerk }): [string, string] => [`entry ${index}`, clerk]);
  return waiters.length > listed.length ? [...listed, ['and', `${waiters.length - listed.length} more`]] : listed;
}

/** Only what's unusual, like a restart or another clock speed. */
export function processFacts(server: ServerNode, setup: Setup): Fact[] {
  const facts: Fact[] = [];
  const { rate, inbox, incarnation, waiters, raft, disk } = server;
  if (waiters.length > 0) {
    facts.push(factOf('waiting', waiterParts(waiters), 'Clients that get their answer when the entry is applied'));
  }
  if (server.reads) {
    const waits = server.reads.map(
      ({ op, waitsFor, round, readIndex }) => [op.clientId, READ_WAITS[waitsFor](round, readIndex)] as const,
    );
    facts.push(factOf('reads', waits, 'Reads that it can’t answer yet, and what each is waiting for'));
  }
  if (inbox.length > 0)
    facts.push(fact('inbox', count(inbox.length, 'message'), 'Messages that arrived during the pause'));
  if (rate !== 1000) facts.push(fact('clock', `${rate / 1000}× speed`, 'The speed of its clock'));
  if (disk.delay[0] !== setup.disk[0] || disk.delay[1] !== setup.disk[1]) {
    facts.push(fact('disk delay', disk.delay[1] === 0 ? 'none' : range(disk.delay)));
  }
  if (disk.fault) facts.push(fact('disk', disk.fault.kind === 'lying' ? 'lies about its writes' : 'next write fails'));
  if (disk.backup) {
    const { currentTerm, log } = disk.backup;
    facts.push(
      fact('backup', `to ${lastIndex(log)}, term ${currentTerm}`, 'The copy of its disk ends with this entry'),
    );
  }
  if (incarnation > 1) facts.push(fact('started', `${incarnation} times`, 'How often it has been started'));
  const { members } = raft;
  if (members.index > 0 || members.voters.length !== memberIds(processesOf(setup), server.group).length)
    facts.push(fact('members', membersText(members), `Named by entry ${members.index}`));
  return facts;
}

/** The data in the state machine, in the order of its keys. */
export function machineFacts({ machine }: ServerNode): Fact[] {
  if (machine.kind === 'coordinator') return tableFacts(machine);
  if (machine.kind !== 'kv') return storeFacts(machine);
  const { data } = machine;
  return Object.keys(data)
    .sort()
    .map((key) => fact(key, valueText(data[key] ?? '')));
}

function valueText(value: string): string {
  if (configIn(value)) return heldText(value);
  return value === '' ? '(empty)' : value;
}

/** If the state machine is a job's table: the progress of its tasks. */
function tableFacts({ maps, reduces }: JobState): Fact[] {
  return [...maps, ...reduces].flatMap((task) => {
    const last = task.attempts.at(-1);
    return last ? [fact(taskName(task), `${task.status}, ${last.worker}`, `Attempt ${task.attempts.length}`)] : [];
  });
}

/** The last executed request of each client. */
export function sessionFacts({ machine }: ServerNode): Fact[] {
  if (machine.kind === 'shardKv') return shardSessionFacts(machine);
  if (machine.kind === 'coordinator') return [];
  return Object.entries(machine.sessions).map(([clerk, { requestId }]) => fact(clerk, `request ${requestId}`));
}
