// What a process can read and request during a step. A process only lists its messages. The world sends them afterwards.

import type { EventRef, GroupId, NodeId, Process, Tick } from '../../model/base/ids.ts';
import type { List } from '../../model/base/list.ts';
import type { EventBody } from '../../model/event.ts';
import type { JobPlan, JobTally } from '../../model/jobs/mapreduce.ts';
import type { Operation } from '../../model/kv/operation.ts';
import type { Message } from '../../model/network/message.ts';
import type { Timer } from '../../model/nodeBase.ts';
import { withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import { initialMemberIds } from '../../model/scenario/processes.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { ServerCounters, World } from '../../model/world.ts';
import { type EventRecorder, recordCause } from '../base/eventRecorder.ts';
import { rand, randomInRange } from '../base/rand.ts';

/** A message that a process asks to send in this step. */
export interface PendingSend {
  readonly to: NodeId;
  readonly message: Message;
  readonly cause: EventRef | null;
}

/** The parts of the next world that all processes share: the process list, the job, the history and the counters. */
export interface SharedWorldState {
  readonly setup: Setup;
  readonly processes: readonly Process[];
  readonly nodes: World['nodes'];
  readonly director: World['director'];
  readonly job: JobPlan | null;
  tally: JobTally;
  operations: List<Operation>;
  counters: ServerCounters;
}

/** The context of a process that handles a message or a timer. It also records the step's events. */
export interface ProcessContext extends EventRecorder {
  readonly setup: Setup;
  readonly world: SharedWorldState;
  /** Ids of the servers of each group, in order. */
  readonly groups: Readonly<Record<GroupId, readonly NodeId[]>>;
  sends: PendingSend[];
}

/** Counts an election, a commit or a snapshot. */
export function incrementCounter(ctx: ProcessContext, what: keyof ServerCounters): void {
  const { elections, commits, snapshots } = ctx.world.counters;
  ctx.world.counters = {
    elections: what === 'elections' ? elections + 1 : elections,
    commits: what === 'commits' ? commits + 1 : commits,
    snapshots: what === 'snapshots' ? snapshots + 1 : snapshots,
  };
}

/** Returns a group's server ids in order, without hidden spares, or an empty list for an unknown group. */
export function serversOfGroup(ctx: ProcessContext, group: GroupId): readonly NodeId[] {
  const ids = ctx.groups[group] ?? NO_SERVERS;
  return ctx.setup.hiddenSpares === 0 ? ids : withoutHiddenSpares(ctx.world, ids, (id) => id);
}

/** The members of a group before any configuration entry. */
export function initialMembersOf(ctx: ProcessContext, group: GroupId): readonly NodeId[] {
  return ctx.setup.spares === 0 ? serversOfGroup(ctx, group) : initialMemberIds(ctx.world.processes, group);
}

const NO_SERVERS: readonly NodeId[] = [];

/** A shared empty list of sends. Never push to it: the first send creates a new array. */
export const NO_SENDS: never[] = [];

/** Queues a message for sending. The first gets a new array, because a push to an empty array allocates 17 slots. */
export function queueSend(ctx: ProcessContext, to: NodeId, message: Message, cause: EventRef | null): void {
  const pending: PendingSend = { to, message, cause };
  if (ctx.sends.length === 0) ctx.sends = [pending];
  else ctx.sends.push(pending);
}

/** Queues several messages for sending. The context takes over the array and may push to it. */
export function queueSends(ctx: ProcessContext, sends: PendingSend[]): void {
  if (sends.length === 0) return;
  ctx.sends = ctx.sends.length === 0 ? sends : [...ctx.sends, ...sends];
}

/** Creates a timer that fires after `ticks` ms of the process's own clock. Its cause is the context's current cause. */
export function startTimer(ctx: ProcessContext, rate: number, ticks: Tick): Timer {
  const { now } = ctx;
  const real = rate === 1000 ? ticks : Math.max(1, Math.floor((ticks * 1000) / rate));
  return { armedAt: now, firesAt: now + real, cause: ctx.cause };
}

/** Returns the earlier of `at` and the timer's deadline. Math.min would return a float, which is slower than an integer. */
export function earlierDeadline(at: Tick, timer: Timer | null): Tick {
  return timer !== null && timer.firesAt < at ? timer.firesAt : at;
}

/** Records that a timer has fired. The cause is the event that set the timer. */
export function recordTimerFired(
  ctx: ProcessContext,
  node: NodeId,
  timer: Fired['timer'],
  { armedAt, cause }: Timer,
  after: Fired['after'] = null,
): void {
  ctx.cause = cause;
  recordCause(ctx, { type: 'TimerFired', node, timer, armedAt, after });
}

type Fired = Extract<EventBody, { readonly type: 'TimerFired' }>;

/** Returns a random duration within `range`, determined by the purpose, the process and the current time. */
export function randomDuration(
  ctx: ProcessContext,
  purpose: string,
  id: NodeId,
  range: readonly [Tick, Tick],
  ordinal = 0,
): Tick {
  const lo = range[0];
  const hi = range[1];
  return lo === hi ? lo : randomInRange(rand(ctx.setup.seed, purpose, id, ctx.now, ordinal), lo, hi);
}
