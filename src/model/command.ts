// Commands: what the user or a line of a scenario can do to the simulated world.
import type { ChangedByChange, ChangedBySwitch } from './changeable.ts';
import type { GroupId, MessageId, NodeId, ShardId, Tick } from './ids.ts';
import type { OwnRuleId } from './ownRule.ts';
import type { RaftMessage } from './raft.ts';
import type { BugId } from './setup.ts';
import type { Order } from './setupOption.ts';
import type { ConfigQuery } from './shard.ts';

/** The lists of a configuration, as a scenario names them. Witnesses are voters too. */
export const MEMBER_LISTS = ['voters', 'learners', 'witnesses'] as const;
export type MemberList = (typeof MEMBER_LISTS)[number];

/**
 * Which processes a command means. Resolved when the command is performed, so that a scenario stays valid when an earlier
 * line changes. `id` names one; `leader` is the leader of the highest term, crashed and disconnected servers
 * left out; `leaders` are all that lead, in any term, and have not crashed; `followers` are all others that have not crashed; `connected` servers are up and not disconnected; `any` draws `count` of what `of` yields, from the seed; `majority`/`minority` draw that many servers;
 * `voters`, `learners` and `witnesses` are those of the configuration in use;
 * `rest` is every server and clerk that no other part of the same command names. `of` looks among the servers of one group
 * (100 and up of a sharded store, 0 the shard controller); without it `leader` is the first group's that has one.
 */
export type Selector =
  | { readonly kind: 'id'; readonly id: string }
  | {
      readonly kind:
        | 'leader'
        | 'leaders'
        | 'followers'
        | 'servers'
        | MemberList
        | 'workers'
        | 'coordinator'
        | 'store'
        | 'clerks'
        | 'all'
        | 'up'
        | 'down'
        | 'connected'
        | 'disconnected'
        | 'majority'
        | 'minority'
        | 'rest';
    }
  | { readonly kind: 'any'; readonly count: number; readonly of: Selector }
  | { readonly kind: 'of'; readonly group: GroupId; readonly of: Selector }
  /** Those whose log has an entry at this index, in it or in its snapshot; or has none. A text is the name of a kept amount. */
  | { readonly kind: 'with' | 'without'; readonly index: number | string; readonly of: Selector }
  /** What a `let` line kept: the process (or processes) that it meant then. */
  | { readonly kind: 'name'; readonly name: string };

/** Several selectors as one set, in the order written. */
export type Selection = readonly Selector[];

/**
 * What a clerk is asked to do. A value that ends in `*` stands for one that no other line has: the `*` becomes the number
 * of the step at which it is called. `expected` belongs to cas alone; null there means "no such key". */
export interface KvCall {
  readonly type: 'get' | 'put' | 'append' | 'cas' | 'vput';
  readonly key: string;
  readonly value: string;
  readonly expected: string | null;
  /** vput alone: the version that the key must have, or the name under which a `let` line keeps it. */
  readonly version?: number | string;
}

/**
 * What a clerk asks of the shard controller. A group that joins with `servers` null brings the servers which the world has
 * for it.
 */
export type ControlCall =
  | {
      readonly type: 'join';
      readonly groups: readonly { readonly gid: GroupId; readonly servers: readonly NodeId[] | null }[];
    }
  | { readonly type: 'leave'; readonly gids: readonly GroupId[] }
  | { readonly type: 'move'; readonly shard: ShardId; readonly gid: GroupId }
  | { readonly type: 'recover' }
  | ConfigQuery;

/** Everything that a clerk can be told to request. */
export type ClientCall = KvCall | ControlCall;

/**
 * A generated load: the clerk calls ops on the keys k0..k(keys-1), or on one that bears its own name and that no other
 * clerk of the load uses (`own`), pausing between an answer and the next call.
 */
export interface Load {
  readonly keys: number | 'own';
  /** Pause in ms. */
  readonly gap: readonly [Tick, Tick];
  /** Shares of the kinds of op, as whole numbers. Without `vput` there are no versioned puts. */
  readonly mix: {
    readonly get: number;
    readonly put: number;
    readonly append: number;
    readonly cas: number;
    readonly vput?: number;
  };
  /** No call starts at or after this instant; null: never ends. */
  readonly until: Tick | null;
}

/** The kinds of fault that a nemesis can draw. Each comes with its own cure, but for `members`, which changes who belongs to the cluster. */
export const FAULT_KINDS = [
  'crash',
  'restart',
  'partition',
  'heal',
  'pause',
  'cut',
  'slow-disk',
  'failing-disk',
  'members',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/** Generated faults: after every pause drawn from `every`, one of `kinds`; at `until` all is healed, restarted and resumed. */
export interface Nemesis {
  readonly every: readonly [Tick, Tick];
  readonly kinds: readonly FaultKind[];
  readonly until: Tick | null;
}

/** What a direction of a link does to messages. Chances in thousandths. */
export interface LinkRule {
  readonly cut: boolean;
  readonly loss: number;
  readonly duplicate: number;
  readonly latency: readonly [Tick, Tick];
}

/** The kinds of message that a scenario can wait for: Raft's by their names, but an AppendEntries without entries is a heartbeat, too. */
const KINDS: Readonly<Record<Exclude<RaftMessage['type'], 'Heartbeat'> | 'heartbeat' | 'message', true>> = {
  AppendEntries: true,
  heartbeat: true,
  HeartbeatReply: true,
  AppendEntriesReply: true,
  RequestVote: true,
  RequestVoteReply: true,
  InstallSnapshot: true,
  InstallSnapshotReply: true,
  PreVote: true,
  PreVoteReply: true,
  TimeoutNow: true,
  ReadIndex: true,
  ReadIndexReply: true,
  message: true,
};
/** `message`: whatever it is. */
export type MessageKind = keyof typeof KINDS;
export const MESSAGE_KINDS = Object.keys(KINDS) as readonly MessageKind[];

/** The first message of this kind to arrive of those on their way from one set to another or, if there is none, the next to be sent. */
export interface NextMessage {
  readonly next: MessageKind;
  readonly from: Selection;
  readonly to: Selection;
}

/** Something to do to the world. A command by hand in the page and a line of a scenario are the same thing. */
export type Command =
  /** A clerk runs one op. `via` pins it to one server, which is then asked again and again; null lets the clerk find the leader. */
  | { readonly type: 'call'; readonly clerk: Selector; readonly call: ClientCall; readonly via: Selector | null }
  /** An opaque value is proposed straight at servers, as the labs' Start does; only a leader takes it. */
  | { readonly type: 'start'; readonly nodes: Selection; readonly value: string }
  | { readonly type: 'workload'; readonly clerks: Selection; readonly load: Load | null }
  | { readonly type: 'nemesis'; readonly nemesis: Nemesis | null }
  /** crash: volatile state and unsynced writes are lost. pause: the process stands still, messages wait. timeout: the
   *  election timer fires now. heartbeat: a leader's heartbeat timer does. sync: the disk write under way is done now.
   *  snapshot: compact through lastApplied now. */
  | {
      readonly type: 'crash' | 'restart' | 'pause' | 'resume' | 'timeout' | 'heartbeat' | 'sync' | 'snapshot';
      readonly nodes: Selection;
    }
  /** The leader hands over to this server of its group. */
  | { readonly type: 'transfer'; readonly to: Selector }
  /** The leader changes the members of its group. Several voters at once take joint consensus. */
  | { readonly type: 'add'; readonly nodes: Selection; readonly as: 'voter' | 'learner' | 'witness' }
  | { readonly type: 'remove'; readonly nodes: Selection }
  /** Learners become voters. */
  | { readonly type: 'promote'; readonly nodes: Selection }
  /** Voters become learners. */
  | { readonly type: 'demote'; readonly nodes: Selection }
  | { readonly type: 'replace'; readonly nodes: Selection; readonly by: Selection }
  /** Outside the protocol: these servers restart as the only members, all with the best log among them. */
  | { readonly type: 'recover'; readonly nodes: Selection }
  /** Switches an option of the setup on or off, for all servers. Only priorities can be an order of servers. */
  | { readonly type: 'switch'; readonly option: ChangedBySwitch; readonly on: Order }
  /** Gives an option of the setup another value, for all servers and links. */
  | { readonly type: 'change'; readonly option: ChangedByChange; readonly value: number }
  /** The disk of a crashed server loses everything (it returns blank). */
  | { readonly type: 'wipe'; readonly nodes: Selection }
  /** backup: copies what is on the disk. restore: a crashed server's disk holds that copy again. */
  | { readonly type: 'backup' | 'restore'; readonly nodes: Selection }
  /** How long the servers' disk writes take from now on, in ms. */
  | { readonly type: 'disk'; readonly nodes: Selection; readonly delay: readonly [Tick, Tick] }
  /** How the disks treat what is written to them from now on. */
  | { readonly type: 'disk'; readonly nodes: Selection; readonly health: DiskHealth }
  /** Speed of a process's clock in thousandths: 500 is half speed. It affects timers that are set from now on. */
  | { readonly type: 'clock'; readonly nodes: Selection; readonly rate: number }
  /** One or both directions between two sets; `mend` undoes it. */
  | { readonly type: 'cut' | 'mend'; readonly from: Selection; readonly to: Selection; readonly both: boolean }
  /** Changes some figures of the directions between two sets; null fields stay. `from` and `to` both 'all' means every link. */
  | {
      readonly type: 'link';
      readonly from: Selection;
      readonly to: Selection;
      readonly both: boolean;
      readonly loss: number | null;
      readonly duplicate: number | null;
      readonly latency: readonly [Tick, Tick] | null;
    }
  /** Disconnects a process from all others, or reconnects it. Cut links stay cut. */
  | { readonly type: 'disconnect' | 'connect'; readonly nodes: Selection }
  /** How the labs' network (setup `network labrpc`) is from now on, as in `Labrpc`; null stays. */
  | {
      readonly type: 'network';
      readonly unreliable: boolean | null;
      readonly reordering: boolean | null;
      readonly longDelays: boolean | null;
    }
  /** Servers talk only within their own side; a server in no side is alone, a clerk in no side reaches everybody. */
  | { readonly type: 'partition'; readonly sides: readonly Selection[] }
  /** No link is cut and nobody disconnected any more; loss, delay and duplication stay as they are. */
  | { readonly type: 'heal' }
  /** One chosen message. deliver: it arrives now. delay: it arrives `by` ms later. */
  | { readonly type: 'drop' | 'duplicate' | 'deliver'; readonly message: MessageId | NextMessage }
  | { readonly type: 'delay'; readonly message: MessageId | NextMessage; readonly by: Tick }
  /** Switches a bug on or off. `nodes` null: on every server. */
  | { readonly type: 'bug'; readonly bug: BugId; readonly nodes: Selection | null; readonly on: boolean }
  /** All servers decide by the user's own code from now on; null: by the paper's rule again. */
  | { readonly type: 'rule'; readonly rule: OwnRuleId; readonly code: string | null };

/** failing: the next write fails. lying: writes are reported as done, and a crash loses them. */
export const DISK_HEALTHS = ['reliable', 'failing', 'lying'] as const;
export type DiskHealth = (typeof DISK_HEALTHS)[number];

export type CommandType = Command['type'];

/** A command that acts on one message. */
export type MessageCommand = Extract<Command, { readonly message: unknown }>;

/** A value as it is when the command is carried out at a step: a `*` at its end becomes the number of that step. */
export function valueAt(value: string, step: number): string {
  return value.endsWith('*') ? `${value.slice(0, -1)}${step}` : value;
}
