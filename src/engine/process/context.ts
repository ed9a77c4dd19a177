// What a process may look at while it acts, and what it asks for. A process schedules nothing itself; the world
// settles its wishes afterwards.
import type { Happening } from '../../model/event.ts';
import type { EventRef, GroupId, NodeId, Process, Tick } from '../../model/ids.ts';
import type { List } from '../../model/list.ts';
import type { JobPlan, JobTally } from '../../model/mapreduce.ts';
import type { Message } from '../../model/message.ts';
import type { Timer } from '../../model/nodeBase.ts';
import type { Operation } from '../../model/operation.ts';
import { firstMembers } from '../../model/processes.ts';
import type { Setup } from '../../model/setup.ts';
import type { Counters } from '../../model/world.ts';
import { between, rand } from '../base/rand.ts';
import { note, type Recorder } from '../base/recorder.ts';

/** A message a process wants sent now. */
export interface Send {
  readonly to: NodeId;
  readonly message: Message;
  readonly cause: EventRef | null;
}

/** What all processes share, of the world that is being made: the job that workers are busy with, and what is kept of the run. */
export interface Shared {
  readonly processes: readonly Process[];
  readonly job: JobPlan | null;
  tally: JobTally;
  operations: List<Operation>;
  counters: Counters;
}

/** What a process gets when a message or a timer wakes it. It records what happens meanwhile. */
export interface ProcessContext extends Recorder {
  readonly setup: Setup;
  readonly world: Shared;
  /** Ids of the servers of each group, in order. */
  readonly groups: Readonly<Record<GroupId, readonly NodeId[]>>;
  sends: Send[];
}

/** Counts an election, a commit or a snapshot. */
export function count(ctx: ProcessContext, what: keyof Counters): void {
  const { elections, commits, snapshots } = ctx.world.counters;
  ctx.world.counters = {
    elections: what === 'elections' ? elections + 1 : elections,
    commits: what === 'commits' ? commits + 1 : commits,
    snapshots: what === 'snapshots' ? snapshots + 1 : snapshots,
  };
}

/** The servers of a group, in order; none of one that the world does not have. */
export function membersOf(ctx: ProcessContext, group: GroupId): readonly NodeId[] {
  return ctx.groups[group] ?? NOBODY_THERE;
}

/** The members of a group before any configuration entry. */
export function bootstrapOf(ctx: ProcessContext, group: GroupId): readonly NodeId[] {
  return ctx.setup.spares === 0 ? membersOf(ctx, group) : firstMembers(ctx.world.processes, group);
}

const NOBODY_THERE: readonly NodeId[] = [];

/** No wishes yet. Never pushed to: the first wish makes an array of its own. */
export const NO_SENDS: never[] = [];

/** Asks for a message to be sent. (Mostly it is the only one of the step, and a push to an empty array takes room for 17.) */
export function send(ctx: ProcessContext, to: NodeId, message: Message, cause: EventRef | null): void {
  const wish: Send = { to, message, cause };
  if (ctx.sends.length === 0) ctx.sends = [wish];
  else ctx.sends.push(wish);
}

/** Asks for several messages to be sent. The array is the context's from then on: it may grow. */
export function sendAll(ctx: ProcessContext, wishes: Send[]): void {
  if (wishes.length === 0) return;
  ctx.sends = ctx.sends.length === 0 ? wishes : [...ctx.sends, ...wishes];
}

/** A timer that a process arms: so many ms of its own clock from now, on account of what was just noted. */
export function arm(ctx: ProcessContext, rate: number, ticks: Tick): Timer {
  const { now } = ctx;
  const real = rate === 1000 ? ticks : Math.max(1, Math.floor((ticks * 1000) / rate));
  return { armedAt: now, firesAt: now + real, cause: ctx.cause };
}

/** The earlier of an instant and of when a timer runs out, if it is armed. Math.min would return a float, which is slower than an integer. */
export function sooner(at: Tick, timer: Timer | null): Tick {
  return timer !== null && timer.firesAt < at ? timer.firesAt : at;
}

/** Notes that a timer of a process runs out, on account of what armed it. */
export function fire(
  ctx: ProcessContext,
  node: NodeId,
  timer: Fired['timer'],
  { armedAt, cause }: Timer,
  after: Fired['after'] = null,
): void {
  ctx.cause = cause;
  note(ctx, { type: 'TimerFired', node, timer, armedAt, after });
}

type Fired = Extract<Happening, { readonly type: 'TimerFired' }>;

/** A duration drawn for a process at this instant. */
export function draw(
  ctx: ProcessContext,
  purpose: string,
  id: NodeId,
  range: readonly [Tick, Tick],
  ordinal = 0,
): Tick {
  const lo = range[0];
  const hi = range[1];
  return lo === hi ? lo : between(rand(ctx.setup.seed, purpose, id, ctx.now, ordinal), lo, hi);
}
