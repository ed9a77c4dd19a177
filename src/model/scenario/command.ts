// Commands: the things that the user or a scenario can do to the simulation, such as `crash n3`.

import type { GroupId, MessageId, NodeId, ShardId, Tick } from '../base/ids.ts';
import type { KvOpType } from '../kv/kv.ts';
import type { ConfigQuery } from '../kv/shard.ts';
import type { RaftMessage } from '../raft/raft.ts';
import type { UserRuleId } from '../raft/userRule.ts';
import type { ChangeableOption, SwitchableOption } from './runtimeOptions.ts';
import type { BugId } from './setup.ts';
import type { PriorityOrder } from './setupOption.ts';

/** The lists of servers in a Raft configuration. Witnesses are also voters. */
export const MEMBER_LISTS = ['voters', 'learners', 'witnesses'] as const;
export type MemberList = (typeof MEMBER_LISTS)[number];

/**
 * Chooses the processes that a command applies to. A selector is resolved when the command runs.
 * - `leader`: the connected, running leader of the highest term. `leaders`: the leaders of any term that haven't crashed.
 * - `old leader`: the server that led when a command last hit the leader. `new leader`: a leader that has followed it.
 * - `followers`: all other servers that haven't crashed. `connected`: the servers that are up and not disconnected.
 * - `any`: `count` random processes from `of`. `majority`, `minority`: that many random voters. A check counts instead.
 * - `voters`, `learners`, `witnesses`: taken from the configuration in use.
 * - `all`: every process but the clerks. At the end of a link, it has them too.
 * - `rest`: every process but the clerks that the command doesn't name elsewhere.
 * - `of`: limits a selector to one group. Without `of`, `leader` uses the first group that has a leader.
 */
export type Selector =
  | { readonly kind: 'id'; readonly id: string }
  | {
      readonly kind:
        | 'leader'
        | 'old leader'
        | 'new leader'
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
  /** The servers that have (or lack) an entry at `index` in their log or snapshot. A string `index` is a variable's name. */
  | { readonly kind: 'with' | 'without'; readonly index: number | string; readonly of: Selector }
  /** The processes that a `let` line stored in this variable. */
  | { readonly kind: 'name'; readonly name: string };

/** The union of several selectors, in the order written. */
export type SelectorList = readonly Selector[];

/**
 * A request to the key/value store. A `*` at the end of `value` becomes the step number, which makes the value unique. Only cas
 * uses `expected`; null means that the key must not exist.
 */
export interface KvCall {
  readonly type: KvOpType;
  readonly key: string;
  readonly value: string;
  readonly expected: string | null;
  /** Set if the `*` at the end of `value` stays as it is. */
  readonly isLiteral?: true;
  /** Only for vput: the version that the key must have, or the name of a variable that holds it. */
  readonly version?: number | string;
}

/** A request to the shard controller. If `servers` is null in a join, the group joins with its simulated servers. */
export type ControllerCall =
  | {
      readonly type: 'join';
      readonly groups: readonly { readonly gid: GroupId; readonly servers: readonly NodeId[] | null }[];
    }
  | { readonly type: 'leave'; readonly gids: readonly GroupId[] }
  | { readonly type: 'move'; readonly shard: ShardId; readonly gid: GroupId }
  | { readonly type: 'recover' }
  | ConfigQuery;

/** Any request that a `call` command can give to a clerk. */
export type ClientCall = KvCall | ControllerCall;

/**
 * Random requests that a clerk sends, one after another. They use the keys k0 to k(keys-1). With `own`, each clerk uses one key,
 * named after the clerk.
 */
export interface Workload {
  readonly keys: number | 'own';
  /** Keys and values are everyday words, so values can repeat. */
  readonly words?: true;
  /** The range of the pause between an answer and the next request, in ms. */
  readonly gap: readonly [Tick, Tick];
  /** The integer weight of each operation type. A missing one means 0. */
  readonly mix: Readonly<Record<'get' | 'put' | 'append' | 'cas', number> & Partial<Record<KvOpType, number>>>;
  /** No request starts at or after this time. null: the workload never ends. */
  readonly until: Tick | null;
}

/** The kinds of random fault. The nemesis also undoes each fault, except `members`, which changes the membership. */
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

/** Settings for random faults: one of `kinds` happens after each pause from the range `every`. At `until`, all are repaired. */
export interface Nemesis {
  readonly every: readonly [Tick, Tick];
  readonly kinds: readonly FaultKind[];
  readonly until: Tick | null;
}

/** The behaviour of one direction of a network link. `loss` and `duplicate` are probabilities in thousandths. */
export interface LinkRule {
  readonly cut: boolean;
  readonly loss: number;
  readonly duplicate: number;
  readonly latency: readonly [Tick, Tick];
}

/** The kinds of message that a scenario can wait for. An AppendEntries without entries also counts as `heartbeat`. */
const KINDS: Readonly<Record<Exclude<RaftMessage['type'], 'Heartbeat'> | 'heartbeat' | 'answer' | 'message', true>> = {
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
  answer: true,
  message: true,
};
/** A message kind in a scenario. `message` matches any message, and `answer` the result that a clerk waits for. */
export type ScriptMessageKind = keyof typeof KINDS;
export const SCRIPT_MESSAGE_KINDS = Object.keys(KINDS) as readonly ScriptMessageKind[];

/** Selects the matching message in flight that arrives first or, if there is none, the next matching message that is sent. */
export interface NextMessage {
  readonly next: ScriptMessageKind;
  readonly from: SelectorList;
  readonly to: SelectorList;
}

/** An action on the simulation. The page's controls and a scenario's lines use the same commands. */
export type Command =
  /** Each selected clerk sends one request, and finds the leader. It starts at `first`, if given. With `via`, it only ever asks that server. */
  | {
      readonly type: 'call';
      readonly clerk: Selector;
      readonly call: ClientCall;
      readonly via: Selector | null;
      readonly first?: Selector;
    }
  /** Clerks stop waiting for their current request, which may still take effect. */
  | { readonly type: 'give-up'; readonly nodes: SelectorList }
  /** Proposes a value directly to servers, like Start in the labs. Only a leader accepts it. */
  | { readonly type: 'start'; readonly nodes: SelectorList; readonly value: string }
  | { readonly type: 'workload'; readonly clerks: SelectorList; readonly load: Workload | null }
  | { readonly type: 'nemesis'; readonly nemesis: Nemesis | null }
  /**
   * crash: loses volatile state and unsynced writes. pause: stops the process, and its messages wait. timeout, heartbeat: fires
   * that timer now. sync: finishes the current disk write now. snapshot: compacts the log up to lastApplied.
   */
  | {
      readonly type: 'crash' | 'restart' | 'pause' | 'resume' | 'timeout' | 'heartbeat' | 'sync' | 'snapshot';
      readonly nodes: SelectorList;
    }
  /** The leader transfers leadership to the server `to`. */
  | { readonly type: 'transfer'; readonly to: Selector }
  /** The leader adds servers to its group. Adding several voters at once uses joint consensus. */
  | { readonly type: 'add'; readonly nodes: SelectorList; readonly as: 'voter' | 'learner' | 'witness' }
  | {
      readonly type: 'remove';
      readonly nodes: SelectorList;
      /** The servers are stopped once their removal is committed. */
      readonly thenStop?: true;
    }
  /** Learners become voters. */
  | { readonly type: 'promote'; readonly nodes: SelectorList }
  /** Voters become learners. */
  | { readonly type: 'demote'; readonly nodes: SelectorList }
  | { readonly type: 'replace'; readonly nodes: SelectorList; readonly by: SelectorList }
  /** Forced recovery, outside Raft: these servers restart as the only members, all with the best log among them. */
  | { readonly type: 'recover'; readonly nodes: SelectorList }
  /** Turns a setup option on or off for all servers. For `priorities`, `on` can also be a list of servers. */
  | { readonly type: 'switch'; readonly option: SwitchableOption | 'noop'; readonly on: PriorityOrder }
  /** Sets a numeric setup option for all servers and links. */
  | { readonly type: 'change'; readonly option: ChangeableOption | 'batch'; readonly value: number }
  /** Sets the range of election timeouts. Timers that are already set don't change. */
  | { readonly type: 'change'; readonly option: 'election'; readonly value: readonly [Tick, Tick] }
  /** Erases the disk of a crashed server. */
  | { readonly type: 'wipe'; readonly nodes: SelectorList }
  /** `backup` saves a copy of the disk. `restore` puts that copy back on a crashed server's disk. */
  | { readonly type: 'backup' | 'restore'; readonly nodes: SelectorList }
  /** Sets the duration of the servers' disk writes, in ms. */
  | { readonly type: 'disk'; readonly nodes: SelectorList; readonly delay: readonly [Tick, Tick] }
  /** Makes the servers' disks reliable, failing or lying. */
  | { readonly type: 'disk'; readonly nodes: SelectorList; readonly health: DiskHealth }
  /** Sets how long the servers need to apply an entry, in ms. `now` instead finishes the entry that they are applying. */
  | { readonly type: 'apply'; readonly nodes: SelectorList; readonly delay: readonly [Tick, Tick] | 'now' }
  /** Sets a process's clock speed in thousandths: 500 is half speed. Timers that are already set don't change. */
  | { readonly type: 'clock'; readonly nodes: SelectorList; readonly rate: number }
  /** `cut` blocks the links between two sets of processes, in one or both directions. `mend` restores them. */
  | { readonly type: 'cut' | 'mend'; readonly from: SelectorList; readonly to: SelectorList; readonly both: boolean }
  /** Sets loss, duplication or latency of the links between two sets of processes. A null field stays unchanged. */
  | {
      readonly type: 'link';
      readonly from: SelectorList;
      readonly to: SelectorList;
      readonly both: boolean;
      readonly loss: number | null;
      readonly duplicate: number | null;
      readonly latency: readonly [Tick, Tick] | null;
    }
  /** Disconnects a process from all others, or reconnects it. Cut links stay cut. */
  | { readonly type: 'disconnect' | 'connect'; readonly nodes: SelectorList }
  /** Changes the settings of the labs' network (see `Labrpc`). A null field stays unchanged. */
  | {
      readonly type: 'network';
      readonly unreliable: boolean | null;
      readonly reordering: boolean | null;
      readonly longDelays: boolean | null;
    }
  /** Servers can only reach their own side. Those on no side form one more. A clerk on no side reaches all servers. */
  | { readonly type: 'partition'; readonly sides: readonly SelectorList[] }
  /** Restores all cut links and reconnects all processes. Loss, latency and duplication don't change. */
  | { readonly type: 'heal' }
  /** Acts on one message. `deliver` makes it arrive now. `delay` makes it arrive `by` ms later. */
  | { readonly type: 'drop' | 'duplicate' | 'deliver'; readonly message: MessageId | NextMessage }
  | { readonly type: 'delay'; readonly message: MessageId | NextMessage; readonly by: Tick }
  /** Turns a bug on or off. If `nodes` is null, the command applies to every server. */
  | { readonly type: 'bug'; readonly bug: BugId; readonly nodes: SelectorList | null; readonly on: boolean }
  /** Replaces one of Raft's rules with the user's code on all servers. If `code` is null, restores the paper's rule. */
  | { readonly type: 'rule'; readonly rule: UserRuleId; readonly code: string | null };

/** failing: the next write fails. lying: writes are reported as done, and a crash loses them. */
export const DISK_HEALTHS = ['reliable', 'failing', 'lying'] as const;
export type DiskHealth = (typeof DISK_HEALTHS)[number];

export type CommandType = Command['type'];

/** A command that acts on one message. */
export type MessageCommand = Extract<Command, { readonly message: unknown }>;

/** Returns the value that a call writes if it's made at this step. */
export function valueOfCall({ value, isLiteral }: KvCall, step: number): string {
  return isLiteral ? value : expandWildcard(value, step);
}

/** Replaces a `*` at the end of a value with the step number. */
export function expandWildcard(value: string, step: number): string {
  return value.endsWith('*') ? `${value.slice(0, -1)}${step}` : value;
}
