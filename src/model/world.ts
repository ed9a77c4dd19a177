// The world: the whole simulation as immutable plain data. A world shares all unchanged parts with the previous world.

import type { EventRef, GroupId, LinkId, LogIndex, NodeId, Process, ShardId, StepIndex, Tick } from './base/ids.ts';
import type { List } from './base/list.ts';
import type { Ghost } from './ghost.ts';
import type { CoordinatorNode, JobNode, StoreNode, TaskTimers, WorkerNode } from './jobs/jobNodes.ts';
import type { JobPlan, JobTally } from './jobs/mapreduce.ts';
import type { ClientOp, MachineState } from './kv/kv.ts';
import type { KvState } from './kv/kvState.ts';
import type { Operation } from './kv/operation.ts';
import type { ConfigChange, ConfigQuery } from './kv/shard.ts';
import type { ShardConfig } from './kv/shardConfig.ts';
import type { Labrpc } from './network/labrpc.ts';
import type { Envelope, Message } from './network/message.ts';
import type { LeaderSearch, NodeBase, Timer, TrafficCounters } from './nodeBase.ts';
import type { Applier } from './raft/applier.ts';
import type { PersistentState, RaftState } from './raft/raft.ts';
import type { WaitingRead } from './raft/reads.ts';
import type { UserRules } from './raft/userRule.ts';
import type { LinkRule, MessageCommand, Nemesis, ScriptMessageKind, Workload } from './scenario/command.ts';
import type { Director } from './scenario/director.ts';
import type { Statement } from './scenario/scenario.ts';
import type { BugId, Setup } from './scenario/setup.ts';

/** A command that waits for the next message of `kind` from a process in `from` to a process in `to`. */
export interface AwaitedMessage {
  readonly command: MessageCommand;
  readonly kind: ScriptMessageKind;
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  /** The event of the command. */
  readonly cause: EventRef | null;
}

/** An outgoing message that waits until a disk write is done. */
export interface HeldMessage {
  readonly to: NodeId;
  readonly message: Message;
  /** The event of the decision to send the message. */
  readonly cause: EventRef | null;
}

/** A disk write in progress. At `doneAt` it becomes durable, and the `held` messages are sent. */
export interface DiskWrite {
  readonly persisted: PersistentState;
  readonly startedAt: Tick;
  readonly doneAt: Tick;
  readonly held: readonly HeldMessage[];
  readonly cause: EventRef | null;
  /** The disk reported an error, so none of this write is durable. */
  readonly failed?: true;
}

/** failing: the next write fails. lying: writes are reported as done, but a crash leaves only the state in `kept`. */
export type DiskFault = { readonly kind: 'failing' } | { readonly kind: 'lying'; readonly kept: PersistentState };

/** A server's disk. It does one write at a time, and merges later writes into `next` (group commit). */
export interface Disk {
  readonly durable: PersistentState;
  readonly writing: DiskWrite | null;
  /** A write that finished while the process was paused. The process is notified when it resumes. */
  readonly unheard: DiskWrite | null;
  readonly next: {
    readonly persisted: PersistentState;
    readonly held: readonly HeldMessage[];
    readonly cause: EventRef | null;
  } | null;
  readonly delay: readonly [Tick, Tick];
  readonly fault?: DiskFault;
  /** The copy that the `backup` command saved. */
  readonly backup?: PersistentState;
}

/** A clerk's request that waits at the leader until its entry is applied. The entry must match in both index and term. */
export interface WaitingRequest {
  readonly index: number;
  readonly term: number;
  readonly clerk: NodeId;
  readonly requestId: number;
}

/** The number of elections, commits and snapshots so far. */
export interface ServerCounters {
  readonly elections: number;
  readonly commits: number;
  readonly snapshots: number;
}

/** The server counters and the network traffic of the whole run. `bytes` are simulated sizes. */
export interface Totals extends ServerCounters {
  readonly messages: number;
  /** The number of messages that expect a reply (the labs' RPCs). */
  readonly requests: number;
  readonly bytes: number;
}

/** Adds up the traffic of all processes, and includes the server counters. */
export function totalsOf({ nodes, counters }: Pick<World, 'nodes' | 'counters'>): Totals {
  const total = (field: keyof TrafficCounters) => nodes.reduce((sum, node) => sum + node[field], 0);
  return { messages: total('sent'), requests: total('sentRequests'), bytes: total('sentBytes'), ...counters };
}

/**
 * The state of a shard group leader's background task, which polls for the next configuration and resends leaving shards. It is
 * volatile, because a new leader can rebuild it from the state machine.
 */
export interface Mover {
  readonly timer: Timer | null;
  /** The server to contact in each other group. Group 0 is the shard controller. */
  readonly asks: Readonly<Record<GroupId, NodeId>>;
  /** The groups that haven't answered since the timer last fired. */
  readonly silent: readonly GroupId[];
  /** The leader search for each group whose leader is unknown. */
  readonly sweeps: Readonly<Record<GroupId, LeaderSearch>>;
}

/** A Raft server with its state machine and disk. A step may assign the fields of its own copy, but never mutates their contents. */
export interface ServerNode extends NodeBase {
  readonly kind: 'server';
  readonly group: GroupId;
  raft: RaftState;
  machine: MachineState;
  /** Absent while the server has never been slow to apply. It then applies an entry in the step that commits it. */
  applier?: Applier;
  disk: Disk;
  electionTimer: Timer | null;
  heartbeatTimer: Timer | null;
  waiters: readonly WaitingRequest[];
  /** The unanswered reads that skip the log. Absent if there are none. */
  reads?: readonly WaitingRead[];
  /** When the server last heard from a leader; null if never, or if that contact has expired. */
  heardAt: Tick | null;
  /** The task that moves shards; null unless the server is in a shard group. */
  mover: Mover | null;
  /** The timers of MapReduce tasks; null unless the server replicates a coordinator. */
  taskTimers: TaskTimers | null;
  /** The bugs that are switched on. */
  bugs: readonly BugId[];
  /** Rules that the user has written. */
  ownRules?: UserRules;
  /** The server is down because it was stopped after its removal. */
  isStopped?: true;
  /** How often the process has started, from 1. */
  incarnation: number;
}

/**
 * The request that a clerk waits for while it changes the shard configuration. reads: get the current configuration. looks: get
 * the announced one, in case another clerk started a change. announces: store its own. freezes, installs, deletes: move one
 * shard. publishes: make the new configuration current.
 */
export type ReconfigurationStage = 'reads' | 'looks' | 'announces' | 'freezes' | 'installs' | 'deletes' | 'publishes';

/** The state of a clerk that changes the shard configuration and moves the shards itself. */
export interface Reconfiguration {
  readonly call: ConfigChange | ConfigQuery;
  readonly stage: ReconfigurationStage;
  /** The current shard configuration, as the clerk last read it. */
  readonly config: ShardConfig;
  /** The target configuration, which may come from another clerk; null until it is known. */
  readonly next: ShardConfig | null;
  /** Whether `next` is this clerk's own change. null: the clerk doesn't know yet whether another clerk announced first. */
  readonly isOwn: boolean | null;
  /** The shard being moved. `kv` has its contents from when it was frozen. */
  readonly shard: ShardId;
  readonly kv: KvState;
}

/** A clerk's current operation. `operation` is its offset in world.operations. */
export interface PendingOp {
  readonly op: ClientOp;
  readonly operation: number;
  /**
   * The server that the clerk asked last or, after a not-leader reply, will ask next. A clerk that doesn't know a key's owner
   * asks the shard controller first.
   */
  readonly server: NodeId;
  readonly group: GroupId;
  /** The only server to ask, if the call has `via`. */
  readonly via: NodeId | null;
  /** The number of requests sent for this operation. `askedHere` counts only those to the current group. */
  readonly attempts: number;
  readonly askedHere: number;
  /** The leader search for each group whose leader is unknown. */
  readonly sweeps: Readonly<Record<GroupId, LeaderSearch>>;
  /** The operation may have run or may still run, because a reply is missing or the server lost its leadership. */
  readonly mayHaveRun: boolean;
  /** Why the last answer was a refusal. The clerk pauses before it tries again. */
  readonly backingOff: 'not-leader' | 'wrong-group' | 'no-owner' | null;
  /** The configuration change that this operation is a step of; null for an ordinary operation. */
  readonly reconfiguration: Reconfiguration | null;
}

/** Whether a clerk has a workload of random requests that hasn't ended. */
export function hasActiveWorkload({ load }: Pick<ClerkNode, 'load'>, now: Tick): boolean {
  return load !== null && (load.until === null || now < load.until);
}

/** An operation that a clerk has yet to begin. `via` is the only server to ask, and `first` the one to start at. */
export interface QueuedOp {
  readonly op: ClientOp;
  readonly via: NodeId | null;
  readonly first?: NodeId | undefined;
}

/** A clerk (client). It runs one operation at a time, and further calls wait in `queue`. */
export interface ClerkNode extends NodeBase {
  readonly kind: 'clerk';
  pending: PendingOp | null;
  queue: readonly QueuedOp[];
  /** For each group, the server that answered last. The clerk asks that server first next time. */
  leaders: Readonly<Record<GroupId, NodeId>>;
  /** The newest shard configuration that the clerk has received; null if none. */
  config: ShardConfig | null;
  /** Request ids start at 1 and are never reused, even after a crash. */
  nextRequestId: number;
  retryTimer: Timer | null;
  load: Workload | null;
  loadTimer: Timer | null;
}

export type Node = ServerNode | ClerkNode | JobNode;

/** The whole simulated system at one step. */
export interface World {
  readonly setup: Setup;
  readonly script: readonly Statement[];
  readonly now: Tick;
  readonly step: StepIndex;
  /** The number of steps executed so far in the millisecond `now`. Both together give the position of a user command. */
  readonly after: number;
  /** All messages in flight, sorted by (deliverAt, seq). */
  readonly bus: readonly Envelope[];
  readonly nextSeq: number;
  /** The list of processes. All worlds of a run share it. */
  readonly processes: readonly Process[];
  /** The state of each process, in the order of `processes`. `nodeIndex` maps an id to its offset. */
  readonly nodes: readonly Node[];
  readonly nodeIndex: Readonly<Record<NodeId, number>>;
  /** The default behaviour of network links. `links` has the exceptions. */
  readonly link: LinkRule;
  readonly links: Readonly<Record<LinkId, LinkRule>>;
  /** Disconnected processes. */
  readonly unplugged: readonly NodeId[];
  /** The state of the labs' network; null with `network plain`. */
  readonly labrpc: Labrpc | null;
  readonly operations: List<Operation>;
  readonly director: Director;
  readonly nemesis: { readonly plan: Nemesis; readonly nextAt: Tick; readonly count: number } | null;
  readonly counters: ServerCounters;
  /** The fixed data of the MapReduce job, if there is one. `tally` has the job's counters. */
  readonly job: JobPlan | null;
  readonly tally: JobTally;
  /** What the invariant checks remember. Only engine/check writes it. Views and conditions read it. */
  readonly ghost: Ghost;
  /** The commands that wait for a message that isn't sent yet, oldest first. Absent if there are none. */
  readonly nextMessages?: readonly AwaitedMessage[];
  /** The servers to stop once their removal is committed, each with the index of that entry. Absent if there are none. */
  readonly removals?: readonly { readonly node: NodeId; readonly index: LogIndex }[];
}

/** Returns the process with this id, or undefined. */
export function nodeOf(world: Pick<World, 'nodes' | 'nodeIndex'>, id: NodeId): Node | undefined {
  const place = world.nodeIndex[id];
  return place === undefined ? undefined : world.nodes[place];
}

export function serversOf(world: Pick<World, 'nodes'>): ServerNode[] {
  return world.nodes.filter((n): n is ServerNode => n.kind === 'server');
}

/** Returns the state machine of the group's server with the highest lastApplied. */
export function newestMachine(world: Pick<World, 'nodes'>, group: GroupId): MachineState | undefined {
  let best: ServerNode | undefined;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node.group !== group) continue;
    if (!best || node.raft.lastApplied > best.raft.lastApplied) best = node;
  }
  return best?.machine;
}

export function clerksOf(world: Pick<World, 'nodes'>): ClerkNode[] {
  return world.nodes.filter((n): n is ClerkNode => n.kind === 'clerk');
}

/** The `links` of a world in which every link follows the default rule. */
export const NO_LINKS: World['links'] = {};

/** Returns the behaviour of the link from one process to another. The link is cut if either end is disconnected. */
export function linkRule(
  world: Pick<World, 'link' | 'links'> & { readonly unplugged?: World['unplugged'] },
  from: NodeId,
  to: NodeId,
): LinkRule {
  const { link, links, unplugged = [] } = world;
  if (links === NO_LINKS && unplugged.length === 0) return link; // fast path: avoids building the link's id
  const rule = links[`${from}>${to}`] ?? link;
  return unplugged.includes(from) || unplugged.includes(to) ? { ...rule, cut: true } : rule;
}

/** Whether the link between two processes is cut, in one direction or both. For what gets through, see `canReach`. */
export function isCut(world: Parameters<typeof linkRule>[0], a: NodeId, b: NodeId): boolean {
  return linkRule(world, a, b).cut || linkRule(world, b, a).cut;
}

/** Returns the cut link directions, such as `n1>n2`. Ignores links between two clerks or two workers, which carry no messages. */
export function cutLinkIds(world: Pick<World, 'links' | 'nodes' | 'nodeIndex'>): LinkId[] {
  return Object.keys(world.links).filter((direction) => {
    if (!world.links[direction]?.cut) return false;
    const [from, to] = direction.split('>').map((id) => nodeOf(world, id)?.kind);
    return from !== to || (from !== 'clerk' && from !== 'worker');
  });
}

/** Whether any link is cut or any process is disconnected. */
export function hasCuts(world: Pick<World, 'link' | 'links' | 'unplugged' | 'nodes' | 'nodeIndex'>): boolean {
  return world.unplugged.length > 0 || world.link.cut || cutLinkIds(world).length > 0;
}

/** Returns the MapReduce coordinator; undefined if it is replicated or there is no job. */
export function coordinatorOf(world: Pick<World, 'nodes'>): CoordinatorNode | undefined {
  return world.nodes.find((n): n is CoordinatorNode => n.kind === 'coordinator');
}

/** Returns the MapReduce file store; undefined if there is no job. */
export function storeOf(world: Pick<World, 'nodes'>): StoreNode | undefined {
  return world.nodes.find((n): n is StoreNode => n.kind === 'store');
}

export function workersOf(world: Pick<World, 'nodes'>): WorkerNode[] {
  return world.nodes.filter((n): n is WorkerNode => n.kind === 'worker');
}

export function isJobNode(node: Node): node is JobNode {
  return node.kind === 'coordinator' || node.kind === 'worker' || node.kind === 'store';
}

/** Whether a message in flight will be lost because its link is cut now. The labs' network checks the link only at sending. */
export function isLostAtCut(
  world: Parameters<typeof linkRule>[0] & Pick<World, 'setup'>,
  { from, to, received }: Pick<Envelope, 'from' | 'to' | 'received'>,
): boolean {
  return world.setup.network === 'plain' && !received && linkRule(world, from, to).cut;
}
