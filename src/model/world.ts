// The simulated world as plain data. Each world shares everything with the one before, except what the last step changed.
import type { LinkRule, Load, MessageCommand, MessageKind, Nemesis } from './command.ts';
import type { Director } from './director.ts';
import type { EventRef } from './event.ts';
import type { Ghost } from './ghost.ts';
import type { GroupId, LinkId, MessageId, NodeId, Process, StepIndex, Term, Tick } from './ids.ts';
import type { JobNode, TaskTimers } from './jobNodes.ts';
import { type ClientOp, isKvOp, type KvOp, type KvState, type MachineState, type OpResult } from './kv.ts';
import type { Labrpc } from './labrpc.ts';
import type { List } from './list.ts';
import type { JobMessage, JobPlan, JobTally } from './mapreduce.ts';
import type { OwnRules } from './ownRule.ts';
import type { Persisted, RaftMessage, RaftState } from './raft.ts';
import type { WaitingRead } from './reads.ts';
import type { Statement } from './scenario.ts';
import type { BugId, Setup } from './setup.ts';
import type { ConfigChange, ConfigQuery, ShardConfig, ShardId } from './shard.ts';

/** A clerk's request to a server; or, to the shard controller, that of a leader of the sharded store. */
export interface ClerkRequest {
  readonly type: 'ClerkRequest';
  readonly op: ClientOp;
}
/** A server's answer to a clerk: the result or, if it isn't the leader, who it thinks is. */
export interface ClerkReply {
  readonly type: 'ClerkReply';
  readonly requestId: number;
  readonly result: OpResult | null;
  readonly leaderId: NodeId | null;
  /** The shard controller was asked for a change that changes nothing. */
  readonly isUnchanged?: true;
}
/** A shard on its way from its former owner to the new one, with all that belongs to it, for configuration `num`. */
export interface InstallShard {
  readonly type: 'InstallShard';
  readonly num: number;
  readonly shard: ShardId;
  /** The group that it goes to. */
  readonly gid: GroupId;
  readonly kv: KvState;
}
/**
 * installed: the new owner's log has the shard, so that the former one may delete it. waiting: its group has not come to that
 * configuration yet. not-leader: somebody else must be asked (`leaderId`, if it knows).
 */
export interface InstallShardReply {
  readonly type: 'InstallShardReply';
  readonly num: number;
  readonly shard: ShardId;
  readonly verdict: 'installed' | 'waiting' | 'not-leader';
  readonly leaderId: NodeId | null;
}
/** A message of a recorded run that isn't one of the paper's, or of which the recording doesn't tell every field. */
export interface ForeignMessage {
  readonly type: 'ForeignMessage';
  /** Its author's name for it. */
  readonly name: string;
  readonly call: 'vote' | 'append' | 'snapshot' | 'other';
  readonly isReply: boolean;
  /** It carries no entries, or answers one that doesn't. */
  readonly isHeartbeat: boolean;
  /** What a reply says; null: a request, or not known. */
  readonly verdict: boolean | null;
  readonly term: Term | null;
  /** What else is known of it, by the paper's names. */
  readonly fields: Readonly<Record<string, number>>;
}
/** Every message in the simulated network, and in a recorded one. */
export type Message =
  | RaftMessage
  | ClerkRequest
  | ClerkReply
  | InstallShard
  | InstallShardReply
  | JobMessage
  | ForeignMessage;

/** A message in flight. `n` numbers the messages of one direction at one tick from 1; `copy` is 0 but for duplicates. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: Tick;
  readonly n: number;
  readonly copy: number;
  readonly deliverAt: Tick;
  /** With limited bandwidth: when all of it has left its sender, and the next message of this direction can go. */
  readonly leftAt?: Tick;
  /** Tie-break among messages due at one tick. */
  readonly seq: number;
  readonly message: Message;
  /** The MessageSent event. */
  readonly cause: EventRef;
  /** It had arrived when its receiver was paused, so no link can lose it any more. */
  readonly received?: true;
}

/** A command that waits for the next message of a kind from one of these processes to one of those. */
export interface AwaitedMessage {
  readonly command: MessageCommand;
  readonly kind: MessageKind;
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  /** The command's event. */
  readonly cause: EventRef | null;
}

/** The name of a message: `n1>n3@1000`, `.2` for the second of that direction and tick, `*1` for a duplicate. */
export function messageId(e: Pick<Envelope, 'from' | 'to' | 'sentAt' | 'n' | 'copy'>): MessageId {
  return `${e.from}>${e.to}@${e.sentAt}${e.n > 1 ? `.${e.n}` : ''}${e.copy > 0 ? `*${e.copy}` : ''}`;
}

/** An armed timer. `cause` is the event that armed it. */
export interface Timer {
  readonly armedAt: Tick;
  readonly firesAt: Tick;
  readonly cause: EventRef | null;
  /** What a worker computes stands still while the worker is paused: since then. */
  readonly stoppedAt?: Tick;
}

/** A process runs (up), has crashed (down), or stands still with its memory intact (paused). */
export type Health = 'up' | 'down' | 'paused';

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

/** How many messages a process has sent, how many of them ask for an answer, their canonical bytes; and how many came to it. */
export interface Traffic {
  sent: number;
  sentRequests: number;
  sentBytes: number;
  received: number;
  receivedRequests: number;
}

/** The traffic of a process before anything has happened. */
export const NO_TRAFFIC: Traffic = { sent: 0, sentRequests: 0, sentBytes: 0, received: 0, receivedRequests: 0 };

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

/** What all processes have. `rate` is the clock's, in thousandths. `wakeAt`: the earliest instant at which it acts by itself. */
export interface NodeBase extends Traffic {
  readonly id: NodeId;
  health: Health;
  rate: number;
  /** Messages that arrived while the process was paused, oldest first. */
  inbox: readonly Envelope[];
  wakeAt: Tick;
}

/** In the search for a group's leader: the servers that haven't been asked lately, and when it's their turn at the latest. */
export interface Sweep {
  readonly unasked: readonly NodeId[];
  readonly dueAt: Tick;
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

/** A clerk's call as the client saw it: what the linearizability checker judges. Instants in virtual ms. */
export interface Operation {
  readonly clerk: NodeId;
  readonly op: ClientOp;
  readonly calledAt: Tick;
  /** Step of the call; `returnedStep` of the answer. Total order within a tick. */
  readonly calledStep: StepIndex;
  readonly returnedAt: Tick | null;
  readonly returnedStep: StepIndex | null;
  readonly result: OpResult | null;
  readonly server: NodeId | null;
}

/** A call to the key/value store, which the linearizability check looks at. Calls to the shard controller aren't. */
export interface StoreOperation extends Operation {
  readonly op: KvOp;
}

/** Is this a call of the store? */
export function isStoreOperation(operation: Operation): operation is StoreOperation {
  return isKvOp(operation.op);
}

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
