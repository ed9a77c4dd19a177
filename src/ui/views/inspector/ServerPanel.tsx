// The inspector panel for a server: its Figure 2 state, timers, disk and state machine.

import type { ReactNode } from 'react';
import { type JobState, taskName } from '../../../model/jobs/mapreduce.ts';
import type { MachineState } from '../../../model/kv/kv.ts';
import { leaderOf, memberKindsOf, serversInGroup } from '../../../model/raft/group.ts';
import { leaseOf } from '../../../model/raft/lease.ts';
import { lastIndexOnDisk, mayLoseWrites } from '../../../model/raft/onDisk.ts';
import {
  type FollowerProgress,
  type Log,
  type PersistentState,
  persistedBytes,
  type RaftState,
  type Snapshot,
} from '../../../model/raft/raft.ts';
import type { ReadWait } from '../../../model/raft/reads.ts';
import type { MissingData } from '../../../model/recordedRun.ts';
import { memberIds, processesOf } from '../../../model/scenario/processes.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { nodeOf, type ServerNode, type World } from '../../../model/world.ts';
import { later, t } from '../../../translations/translate.ts';
import { glossaryDefinition } from '../../../wording/glossary.ts';
import { groupName } from '../../../wording/shards/groupNames.ts';
import { exactSizeText, msRangeText } from '../../../wording/text/amounts.ts';
import { membersText } from '../../../wording/text/op.ts';
import { count, joinWithCommas } from '../../../wording/text/richText.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectHasPanels, selectMilestones, selectMissingData, selectStep } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { ExpectButton } from '../../widgets/ExpectButton.tsx';
import { TermBadge } from '../../widgets/TermBadge.tsx';
import { ActionRow } from './ActionRow.tsx';
import { BugList } from './BugList.tsx';
import { Countdowns } from './Countdowns.tsx';
import { type Fact, FactList, fact, multiValueFact, PanelHeader, PanelSection } from './Facts.tsx';
import { Sessions } from './KeyList.tsx';
import { andMoreItem } from './phrases.ts';
import { StoreContents } from './StorePanel.tsx';
import { shardMachineFacts, shardOwnershipFacts } from './shardFacts.ts';
import { serverStatusText } from './statusText.ts';

/** A shared moment doesn't wait for the dots. If their download fails, the values are still shown. */
const ChangeDot = lazyView<{ readonly id: string; readonly field: string }>(async () => {
  const dots = await import('../../widgets/breakpoints/BreakpointDot.tsx').catch(() => null);
  return { default: dots?.ChangeDot ?? (() => null) };
});

export function ServerPanel(props: {
  readonly server: ServerNode;
  readonly world: World;
  readonly before: World | null;
}) {
  const { server, world, before } = props;
  const milestones = useThrottled('inspector', selectMilestones);
  const step = useThrottled('inspector', selectStep);
  const missing = usePage(selectMissingData);
  const hasDots = usePage(selectHasPanels);
  const factsOf = (one: ServerNode) =>
    withUnrecordedHidden([...serverFacts(one, world.setup), ...serverProcessFacts(one, world.setup)], missing);
  const target = { kind: 'node', id: server.id } as const;
  const down = server.health === 'down';
  const old = serverBefore(server, before);
  const ids = serversInGroup(world, server.group).map(({ id }) => id);
  const ofGroup = milestones.filter(({ node }) => node !== null && ids.includes(node));
  const status = serverStatusText(
    server,
    ofGroup,
    step,
    memberKindsOf(world, server.group).get(server.id),
    leaderOf(world, server.group),
  );
  return (
    <>
      <PanelHeader
        mark={<TermBadge term={down ? server.disk.durable.currentTerm : server.raft.currentTerm} />}
        name={server.id}
        phrase={world.setup.shards === 0 ? status : joinWithCommas(status, groupName(server.group))}
      />
      <ActionRow
        target={target}
        ids={[down ? 'restart' : 'crash', server.health === 'paused' ? 'resume' : 'pause', 'timeout', 'snapshot']}
      />
      {down ? <p className="secondary">{t`Its memory is lost. This is what’s on its disk:`}</p> : null}
      <div className={hasDots ? 'watched' : undefined}>
        <FactList
          facts={factsOf(server)}
          before={old && factsOf(old)}
          markOf={(field) => hasDots && <ChangeDot id={server.id} field={field} />}
        />
      </div>
      <Countdowns node={server} lease={down ? null : leaseOf(server, world.setup)} />
      <div className="expect-row">
        <ExpectButton label={t`Expect this`} />
      </div>
      <BugList bugs={server.bugs} />
    </>
  );
}

/** For each field, the part of a recording that must be present to know the field's value. */
const FIELD_NEEDS: Readonly<Record<string, MissingData>> = { votedFor: 'votes', log: 'logs', lastApplied: 'applied' };

/** Shows unrecorded fields as "unknown", because their initial values would look real. */
function withUnrecordedHidden(facts: readonly Fact[], missing: readonly MissingData[]): Fact[] {
  return facts.map((one) =>
    missing.some((what) => what === FIELD_NEEDS[one.label])
      ? fact(one.label, t`unknown`, t`It isn’t in the recording`)
      : one,
  );
}

function machineTitle(kind: Exclude<MachineState['kind'], 'kv'>, lastApplied: number): string {
  switch (kind) {
    case 'shardKv':
      return t`Shards after entry ${lastApplied}`;
    case 'shardController':
      return t`Configurations after entry ${lastApplied}`;
    case 'coordinator':
      return t`Tasks after entry ${lastApplied}`;
  }
}

export function StateMachineSection(props: {
  readonly server: ServerNode;
  readonly world: World;
  readonly before: World | null;
}): ReactNode {
  const { server, world, before } = props;
  const { health, machine, raft } = server;
  if (health === 'down') return null;
  if (machine.kind === 'kv') return <StoreContents server={server} world={world} />;
  const old = serverBefore(server, before);
  const data = machineFacts(server);
  return (
    <>
      <PanelSection title={machineTitle(machine.kind, raft.lastApplied)}>
        {data.length === 0 ? (
          <p className="secondary">{t`It’s empty.`}</p>
        ) : (
          <FactList facts={data} before={old && machineFacts(old)} />
        )}
      </PanelSection>
      <Sessions machine={machine} />
    </>
  );
}

/** Returns the server as it was before the last step; null if the step didn't change the server. */
function serverBefore(server: ServerNode, before: World | null): ServerNode | null {
  const old = before ? nodeOf(before, server.id) : undefined;
  return old?.kind === 'server' && old !== server ? old : null;
}

const lastIndex = (log: Log) => log.base + log.entries.size;

/** Returns the inspector rows for a server's Raft state. A crashed server has only the state on its disk. */
export function serverFacts(
  server: ServerNode,
  setup: Pick<Setup, 'snapshot' | 'isRecorded'> & { readonly window?: number },
): Fact[] {
  if (server.health === 'down') return persistedFacts(server.disk.durable, setup);
  const { raft } = server;
  const [currentTerm, votedFor, ...rest] = persistedFacts(raft, setup);
  return [
    ...(currentTerm && votedFor ? [currentTerm, votedFor] : []),
    fact('commitIndex', raft.commitIndex, glossaryDefinition('commitIndex')),
    fact('lastApplied', raft.lastApplied, glossaryDefinition('lastApplied')),
    ...rest,
    ...(setup.isRecorded ? [] : shardOwnershipFacts(server)),
    ...roleFacts(raft, setup.window ?? 1),
    ...diskFacts(server),
  ];
}

/** Persistent state (§5.1, Figure 2) and the snapshot. */
function persistedFacts(
  { currentTerm, votedFor, log, snapshot }: PersistentState,
  setup: Pick<Setup, 'snapshot'>,
): Fact[] {
  const facts = [
    fact('currentTerm', currentTerm, glossaryDefinition('currentTerm')),
    fact('votedFor', votedFor ?? t`nobody [as votedFor]`, glossaryDefinition('votedFor')),
    logFact(log, setup.snapshot),
  ];
  if (snapshot) facts.push(fact(t`snapshot`, snapshotText(snapshot), t`Replaces all log entries up to this index`));
  return facts;
}

/** Shows the number of entries, or their index range once a snapshot has compacted the log. */
function entriesPart({ base, entries: { size } }: Log): [string, string | number] {
  if (base === 0 || size === 0) return [t`entries [as their number]`, size];
  return size === 1 ? [t`entry`, base + 1] : [t`entries`, t`${base + 1} to ${base + size}`];
}

function logFact(log: Log, threshold: number): Fact {
  const size = exactSizeText(persistedBytes(log));
  return multiValueFact(
    'log',
    [entriesPart(log), [t`size`, threshold > 0 ? t`${size} of ${exactSizeText(threshold)} [as size and limit]` : size]],
    t`Entries since the last snapshot, and the size of the state to save: the log, currentTerm and votedFor. Close to its limit, the server takes a snapshot`,
  );
}

function snapshotText({ lastIncludedIndex, lastIncludedTerm, bytes: size }: Snapshot): string {
  return t`to ${lastIncludedIndex}, term ${lastIncludedTerm} · ${exactSizeText(size)}`;
}

function roleFacts({ role }: RaftState, window: number): Fact[] {
  switch (role.kind) {
    case 'follower':
      return [fact(t`leader`, role.leaderId ?? t`unknown`, t`The leader, as far as this server knows`)];
    case 'candidate':
      return [
        multiValueFact(
          t`votes [as label]`,
          Object.entries(role.votes).map(([voter, granted]) => [voter, granted ? t`yes [as vote]` : t`no [as vote]`]),
          t`Answers this candidate has received`,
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
        multiValueFact(
          'nextIndex',
          peers.map((p) => [p.id, p.nextIndex]),
          glossaryDefinition('nextIndex'),
        ),
        multiValueFact(
          'matchIndex',
          peers.map((p) => [p.id, p.matchIndex]),
          glossaryDefinition('matchIndex'),
        ),
        ...(window > 1
          ? [
              multiValueFact(
                t`sending [as mode]`,
                grouped(peers.map((p) => [p.id, p.flow?.state ?? 'probe'])),
                t`probe: one batch at a time. replicate: up to ${window} without an answer. snapshot: nothing else until it’s installed`,
              ),
            ]
          : []),
        ...(rounds
          ? [
              multiValueFact(
                t`round ${rounds.round}`,
                [[t`answers [as of servers]`, rounds.answered.length]],
                t`Its last round of heartbeats. With answers from a majority, it knows that it still led when the round began`,
              ),
            ]
          : []),
        ...(sending.length > 0
          ? [
              multiValueFact(
                t`unanswered`,
                grouped(sending),
                t`What the leader is sending them. No answer has confirmed it yet`,
              ),
            ]
          : []),
      ];
    }
  }
}

/** Describes what the leader has sent to a follower without an answer yet; '' if nothing. */
function unansweredText({ inFlight, flow, sending }: FollowerProgress): string {
  if (flow?.state === 'replicate') {
    const { unanswered } = flow;
    return unanswered.length === 0
      ? ''
      : t`${count(unanswered.length, 'batch', 'batches')} up to entry ${unanswered.at(-1) ?? 0}`;
  }
  if (inFlight === 0) return '';
  if (sending) return t`snapshot from byte ${sending.offset} of ${sending.snapshot.bytes}`;
  return flow ? t`snapshot` : t`up to entry ${inFlight}`;
}

/** Groups the servers that have the same value: `n2 n3 up to entry 7`. */
function grouped(parts: readonly (readonly [string, string])[]): [string, string][] {
  const names = new Map<string, string[]>();
  for (const [name, text] of parts) names.set(text, [...(names.get(text) ?? []), name]);
  return [...names].map(([text, ids]) => [ids.join(' '), text]);
}

/** Returns a row that says how much of the log is on disk; no row if no write is pending or at risk. */
function diskFacts(server: ServerNode): Fact[] {
  const { raft, disk } = server;
  const last = lastIndex(raft.log);
  const durable = lastIndexOnDisk(server);
  const text =
    durable < last
      ? t`${durable} of ${count(last, 'entry', 'entries')}`
      : disk.writing
        ? t`still writing`
        : t`all of it`;
  if (disk.fault?.kind === 'lying')
    return [fact(t`on disk`, text, t`Its disk says that it has everything. A crash loses what it doesn’t have`)];
  if (!disk.writing && !mayLoseWrites(server)) return [];
  return [fact(t`on disk`, text, t`How much of its log is on disk. A crash loses the rest`)];
}

const READ_WAITS: Readonly<Record<ReadWait, (round: number, readIndex: number) => string>> = {
  'own-entry': () => t`entry of its term`,
  round: (round) => t`round ${round}`,
  leader: () => t`the leader`,
  apply: (_round, readIndex) => t`entry ${readIndex}`,
};

/** Lists at most four waiting clients, because a retrying client can have dozens of entries. */
function waiterParts(waiters: ServerNode['waiters']): [string, string][] {
  const listed = waiters.slice(0, 4).map(({ index, clerk }): [string, string] => [t`entry ${index}`, clerk]);
  return waiters.length > listed.length ? [...listed, andMoreItem(waiters.length - listed.length)] : listed;
}

/** Returns inspector rows for a server's unusual conditions, such as restarts or a different clock speed. */
export function serverProcessFacts(server: ServerNode, setup: Setup): Fact[] {
  const facts: Fact[] = [];
  const { rate, inbox, incarnation, waiters, raft, disk } = server;
  if (waiters.length > 0) {
    facts.push(
      multiValueFact(
        t`waiting [as clients]`,
        waiterParts(waiters),
        t`Clients that get their answer when the entry is applied`,
      ),
    );
  }
  if (server.reads) {
    const waits = server.reads.map(
      ({ op, waitsFor, round, readIndex }) => [op.clientId, READ_WAITS[waitsFor](round, readIndex)] as const,
    );
    facts.push(
      multiValueFact(
        t`reads [as waiting reads]`,
        waits,
        t`Reads that it can’t answer yet, and what each is waiting for`,
      ),
    );
  }
  if (inbox.length > 0)
    facts.push(fact(t`inbox`, count(inbox.length, 'message'), t`Messages that arrived during the pause`));
  if (rate !== 1000) facts.push(fact(t`clock`, t`${rate / 1000}× speed`, t`The speed of its clock`));
  if (disk.delay[0] !== setup.disk[0] || disk.delay[1] !== setup.disk[1]) {
    facts.push(fact(t`disk delay`, disk.delay[1] === 0 ? t`none [as value]` : msRangeText(disk.delay)));
  }
  if (disk.fault)
    facts.push(fact(t`disk`, disk.fault.kind === 'lying' ? t`lies about its writes` : t`next write fails`));
  if (disk.backup) {
    const { currentTerm, log } = disk.backup;
    facts.push(
      fact(t`backup`, t`to ${lastIndex(log)}, term ${currentTerm}`, t`The copy of its disk ends with this entry`),
    );
  }
  if (incarnation > 1)
    facts.push(fact(t`started [as how often]`, t`${incarnation} times`, t`How often it has been started`));
  const { members } = raft;
  if (members.index > 0 || members.voters.length !== memberIds(processesOf(setup), server.group).length)
    facts.push(fact(t`members`, membersText(members), t`Set by entry ${members.index}`));
  return facts;
}

/** Returns inspector rows for a state machine's tasks, shards or configurations. A plain store has none. */
export function machineFacts({ machine }: { readonly machine: MachineState }): Fact[] {
  if (machine.kind === 'coordinator') return tableFacts(machine);
  return machine.kind === 'kv' ? [] : shardMachineFacts(machine);
}

const TASK_STATUSES = {
  idle: later`idle [as status of a task]`,
  'in-progress': later`in-progress [as status of a task]`,
  completed: later`completed [as status of a task]`,
} as const;

/** Returns the status of each assigned task, for a MapReduce coordinator's state machine. */
function tableFacts({ maps, reduces }: JobState): Fact[] {
  return [...maps, ...reduces].flatMap((task) => {
    const last = task.attempts.at(-1);
    return last
      ? [
          fact(
            taskName(task),
            joinWithCommas(t(TASK_STATUSES[task.status]), last.worker),
            t`Attempt ${task.attempts.length}`,
          ),
        ]
      : [];
  });
}
