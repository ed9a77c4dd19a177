// The simulated world as plain data. Each world shares everything with the one before, except what the last step changed.
import type { LinkRule, Load, MessageCommand, MessageKind, Nemesis } from './command.ts';
import type { Director } from './director.ts';
import type { Ghost } from './ghost.ts';
import type { EventRef, GroupId, LinkId, NodeId, Process, ShardId, StepIndex, Tick } from './ids.ts';
import type { CoordinatorNode, JobNode, StoreNode, TaskTimers, WorkerNode } from './jobNodes.ts';
import type { ClientOp, MachineState } from './kv.ts';
import type { KvState } from './kvState.ts';
import type { Labrpc } from './labrpc.ts';
import type { List } from './list.ts';
import type { JobPlan, JobTally } from './mapreduce.ts';
import type { Envelope, Message } from './message.ts';
import type { NodeBase, Sweep, Timer, Traffic } from './nodeBase.ts';
import type { Operation } from './operation.ts';
import type { OwnRules } from './ownRule.ts';
import type { Persisted, RaftState } from './raft.ts';
import type { WaitingRead } from './reads.ts';
import type { Statement } from './scenario.ts';
import type { BugId, Setup } from './setup.ts';
import type { ConfigChange, ConfigQuery } from './shard.ts';
import type { ShardConfig } from './shardConfig.ts';

/** A command that waits for the next message of a kind from one of these processes to one of those. */
export interface AwaitedMessage {
  readonly command: MessageCommand;
  readonly kind: MessageKind;
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  /** The command's event. */
  readonly cause: EventRef | null;
}

/** A message that waits for a disk write. */
export interface Held {
  readonly to: NodeId;
  readonly message: Message;
  /** The decision event behind it. */
  readonly cause: EventRef | null;
}

/** A disk write under way: it becomes `durable` at `doneAt`, and then the held messages leave. */
export interface Write {
  readonly persisted: Persisted;
  readonly startedAt: Tick;
  readonly doneAt: Tick;
  readonly held: readonly Held[];
  readonly cause: EventRef | null;
  /** The disk has reported an error: nothing of it is durable. */
  readonly failed?: true;
}

/** failing: the next write fails. lying: writes are reported as done, but a power cut leaves only what `kept` holds. */
export type DiskFault = { readonly kind: 'failing' } | { readonly kind: 'lying'; readonly kept: Persisted };

/** A server's disk. One write at a time; what comes meanwhile waits in `next` as one further write (group commit). */
export interface Disk {
  readonly durable: Persisted;
  readonly writing: Write | null;
  /** A write that was finished while the process was paused: it is durable, and the process hears of it when it resumes. */
  readonly unheard: Write | null;
  readonly next: {
    readonly persisted: Persisted;
    readonly held: readonly Held[];
    readonly cause: EventRef | null;
  } | null;
  readonly delay: readonly [Tick, Tick];
  readonly fault?: DiskFault;
  /** A copy of what it held earlier. */
  readonly backup?: Persisted;
}

/** A clerk's request that waits at the leader for its entry to be applied. Matched by index and term, never by index alone. */
export interface Waiter {
  readonly index: number;
  readonly term: number;
  readonly clerk: NodeId;
  readonly requestId: number;
}

/** Running totals of what the servers have done. */
export interface Counters {
  readonly elections: number;
  readonly commits: number;
  readonly snapshots: number;
}

/** Running totals, those of all processes' traffic among them. Bytes are canonical sizes. */
export interface Totals extends Counters {
  readonly messages: number;
  /** Messages that ask for an answer: the labs' RPCs. */
  readonly requests: number;
  readonly bytes: number;
}

/** What all processes together have sent, and what the servers have done, so far. */
export function totalsOf({ nodes, counters }: Pick<World, 'nodes' | 'counters'>): Totals {
  const total = (field: keyof Traffic) => nodes.reduce((sum, node) => sum + node[field], 0);
  return { messages: total('sent'), requests: total('sentRequests'), bytes: total('sentBytes'), ...counters };
}

/**
 * What a server of the sharded store does beside Raft while it leads: at every beat it asks for the next configuration, or
 * sends again what has to leave. Volatile: a leader that is new, or has restarted, finds all it needs in its machine.
 */
export interface Mover {
  readonly timer: Timer | null;
  /** The server to ask of each group: 0 the controller, others where shards go. */
  readonly asks: Readonly<Record<GroupId, NodeId>>;
  /** The groups it has asked since the last beat that haven't answered. */
  readonly silent: readonly GroupId[];
  /** Of the groups whose leader it looks for. */
  readonly sweeps: Readonly<Record<GroupId, Sweep>>;
}

/** A Raft server with its machine and its disk. Fields assignable, contents not: a step works on its own copy. */
export interface ServerNode extends NodeBase {
  readonly kind: 'server';
  readonly group: GroupId;
  raft: RaftState;
  machine: MachineState;
  disk: Disk;
  electionTimer: Timer | null;
  heartbeatTimer: Timer | null;
  waiters: readonly Waiter[];
  /** Reads that don't go through the log and aren't answered yet, if there are any. */
  reads?: readonly WaitingRead[];
  /** When it last heard from a leader; null: never, or it no longer counts (engine/process/leaderContact.ts). */
  heardAt: Tick | null;
  /** Of a group of the sharded store; null elsewhere. */
  mover: Mover | null;
  /** Of a replicated coordinator; null elsewhere. */
  taskTimers: TaskTimers | null;
  /** The bugs that are switched on. */
  bugs: readonly BugId[];
  /** Rules that the user has written. */
  ownRules?: OwnRules;
  /** How many times it has been started; 1 after creation. */
  incarnation: number;
}

/**
 * What it has asked for last, and waits for. reads: the configuration in force. looks: the one that is announced, in case another
 * clerk has begun a change. announces: its own. freezes, installs, deletes: one shard at its owner, at the new one, and at the old
 * one again. publishes: the new configuration, in force from then on.
 */
export type ReconfigurationStage = 'reads' | 'looks' | 'announces' | 'freezes' | 'installs' | 'deletes' | 'publishes';

export interface Reconfiguration {
  readonly call: ConfigChange | ConfigQuery;
  readonly stage: ReconfigurationStage;
  /** The configuration in force, as it was read last. */
  readonly config: ShardConfig;
  /** The one that it goes over to, its own or what another clerk has begun; null before there is one. */
  readonly next: ShardConfig | null;
  /** Is that its own? null: it has announced it, and cannot know yet whether another clerk was first. */
  readonly isOwn: boolean | null;
  /** The shard that is being handed over, and what was in it when it was frozen. */
  readonly shard: ShardId;
  readonly kv: KvState;
}

/** The op a clerk is busy with. `operation` is its offset in world.operations. */
export interface Pending {
  readonly op: ClientOp;
  readonly operation: number;
  /**
   * The server asked last, and its group. After the refusal of a server that isn't the leader, it's the one to ask next.
   * A client of the sharded store that doesn't know who owns a key asks group 0 first.
   */
  readonly server: NodeId;
  readonly group: GroupId;
  /** Asked only here, when the call was pinned. */
  readonly via: NodeId | null;
  /** Requests sent for it in all, and in the group that is asked now. */
  readonly attempts: number;
  readonly askedHere: number;
  /** Of the groups whose leader it looks for. */
  readonly sweeps: Readonly<Record<GroupId, Sweep>>;
  /** A request of it may have run, or may run yet: its answer is missing, or its server has ceased to lead. */
  readonly mayHaveRun: boolean;
  /** Why the last answer was a refusal. The clerk pauses before it tries again. */
  readonly backingOff: 'not-leader' | 'wrong-group' | 'no-owner' | null;
  /** The reconfiguration of which this op is a part; null: it is what was called for. */
  readonly reconfiguration: Reconfiguration | null;
}

/** Whether a clerk sends random requests, and hasn't come to the end of that. */
export function hasLoad({ load }: Pick<ClerkNode, 'load'>, now: Tick): boolean {
  return load !== null && (load.until === null || now < load.until);
}

/** A clerk: one op at a time, further calls wait in `queue`. */
export interface ClerkNode extends NodeBase {
  readonly kind: 'clerk';
  pending: Pending | null;
  queue: readonly { readonly op: ClientOp; readonly via: NodeId | null }[];
  /** Of each group the server that answered last, asked first next time. */
  leaders: Readonly<Record<GroupId, NodeId>>;
  /** The newest configuration that the clerk has been told; null: none, or no sharded store. */
  config: ShardConfig | null;
  /** Request ids count from 1; never reused, not even after a crash. */
  nextRequestId: number;
  retryTimer: Timer | null;
  load: Load | null;
  loadTimer: Timer | null;
}

export type Node = ServerNode | ClerkNode | JobNode;

/** The whole simulated system at one step. */
export interface World {
  readonly setup: Setup;
  readonly script: readonly Statement[];
  readonly now: Tick;
  readonly step: StepIndex;
  /** Occurrences and commands executed at `now` so far: with `now` it names a hand command's place. */
  readonly after: number;
  /** Messages in flight, ordered by (deliverAt, seq). There is no second list of them. */
  readonly bus: readonly Envelope[];
  readonly nextSeq: number;
  /** Who takes part. The same list in all worlds of a run. */
  readonly processes: readonly Process[];
  /** The state of each process, in the same order. `nodeIndex` maps an id to its offset. */
  readonly nodes: readonly Node[];
  readonly nodeIndex: Readonly<Record<NodeId, number>>;
  /** Rule of every link that no entry of `links` names. */
  readonly link: LinkRule;
  readonly links: Readonly<Record<LinkId, LinkRule>>;
  /** Disconnected processes. */
  readonly unplugged: readonly NodeId[];
  /** null under `network plain`. */
  readonly labrpc: Labrpc | null;
  readonly operations: List<Operation>;
  readonly director: Director;
  readonly nemesis: { readonly plan: Nemesis; readonly nextAt: Tick; readonly count: number } | null;
  readonly counters: Counters;
  /** The MapReduce job, if the setup has one: what is settled of it, and how far it is. */
  readonly job: JobPlan | null;
  readonly tally: JobTally;
  /** History variables of the checks; only engine/check writes them; pictures and conditions read them. */
  readonly ghost: Ghost;
  /** Commands for messages that haven't been sent yet, in the order in which they were given. Missing: there are none. */
  readonly nextMessages?: readonly AwaitedMessage[];
}

/** The process of this name, or undefined. */
export function nodeOf(world: Pick<World, 'nodes' | 'nodeIndex'>, id: NodeId): Node | undefined {
  const place = world.nodeIndex[id];
  return place === undefined ? undefined : world.nodes[place];
}

export function serversOf(world: Pick<World, 'nodes'>): ServerNode[] {
  return world.nodes.filter((n): n is ServerNode => n.kind === 'server');
}

/** The machine of a group as far as any of its servers has come. */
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

/** The rule of one direction of a link. */
export function linkRule(
  world: Pick<World, 'link' | 'links'> & { readonly unplugged?: World['unplugged'] },
  from: NodeId,
  to: NodeId,
): LinkRule {
  const { link, links, unplugged = [] } = world;
  if (links === NO_LINKS && unplugged.length === 0) return link; // mostly, and it costs no name
  const rule = links[`${from}>${to}`] ?? link;
  return unplugged.includes(from) || unplugged.includes(to) ? { ...rule, cut: true } : rule;
}

/** Whether the link between two processes is cut, in one direction or both. */
export function isCut(world: Parameters<typeof linkRule>[0], a: NodeId, b: NodeId): boolean {
  return linkRule(world, a, b).cut || linkRule(world, b, a).cut;
}

/** The directions of links that are cut, as `n1>n2`. Two clients, or two workers, never send each other anything, so theirs don't count. */
export function cutWays(world: Pick<World, 'links' | 'nodes' | 'nodeIndex'>): LinkId[] {
  return Object.keys(world.links).filter((way) => {
    if (!world.links[way]?.cut) return false;
    const [from, to] = way.split('>').map((id) => nodeOf(world, id)?.kind);
    return from !== to || (from !== 'clerk' && from !== 'worker');
  });
}

/** Whether any message can't get through because of a cut, so that there is something to repair. */
export function hasCuts(world: Pick<World, 'link' | 'links' | 'unplugged' | 'nodes' | 'nodeIndex'>): boolean {
  return world.unplugged.length > 0 || world.link.cut || cutWays(world).length > 0;
}

/** The job's coordinator, unless it is replicated or there is no job. */
export function coordinatorOf(world: Pick<World, 'nodes'>): CoordinatorNode | undefined {
  return world.nodes.find((n): n is CoordinatorNode => n.kind === 'coordinator');
}

/** The shared file store, if there is a job. */
export function storeOf(world: Pick<World, 'nodes'>): StoreNode | undefined {
  return world.nodes.find((n): n is StoreNode => n.kind === 'store');
}

export function workersOf(world: Pick<World, 'nodes'>): WorkerNode[] {
  return world.nodes.filter((n): n is WorkerNode => n.kind === 'worker');
}

export function isJobNode(node: Node): node is JobNode {
  return node.kind === 'coordinator' || node.kind === 'worker' || node.kind === 'store';
}

/**
 * Does a message in flight end where its link is cut now? In the labs' network it does not: there the link is looked at when a
 * message leaves, and what has left arrives.
 */
export function endsAtCut(
  world: Parameters<typeof linkRule>[0] & Pick<World, 'setup'>,
  { from, to, received }: Pick<Envelope, 'from' | 'to' | 'received'>,
): boolean {
  return world.setup.network === 'plain' && !received && linkRule(world, from, to).cut;
}
