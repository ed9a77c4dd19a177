// The next world while it is being made: one step or one command opens what it touches, and shares the rest.

import type { LinkRule } from '../../model/command.ts';
import type { CopyOf } from '../../model/copyOf.ts';
import type { Event, EventRef } from '../../model/event.ts';
import type { GroupId, NodeId, Tick } from '../../model/ids.ts';
import { isRequest } from '../../model/messageTraits.ts';
import { withFields } from '../../model/withFields.ts';
import { type Envelope, linkRule, type Message, type Node, type World } from '../../model/world.ts';
import { found } from '../base/assert.ts';
import { record, recordMessage } from '../base/recorder.ts';
import { NO_SENDS, type ProcessContext, type Send } from '../process/context.ts';
import { open, wakeAtOf } from '../process/process.ts';
import { again, delayOf, isDuplicated, merge, messageBytes } from '../sim/bus.ts';
import { labrpcDelay } from '../sim/labrpc.ts';
import { launch } from './calls.ts';

/** What a step may set of a world. */
type Settable =
  | 'setup'
  | 'bus'
  | 'nextSeq'
  | 'nodes'
  | 'link'
  | 'links'
  | 'unplugged'
  | 'labrpc'
  | 'operations'
  | 'director'
  | 'nemesis'
  | 'counters'
  | 'tally'
  | 'nextMessages';

/**
 * A world in the making: a copy of the one before. Its fields are set, what they hold is replaced and never written to; but for
 * `nodes` and the processes opened in it, which are the draft's own once one is opened.
 */
type Opened = Unlocked<Pick<World, Settable>> & Readonly<Omit<World, Settable>>;

type Unlocked<T> = { -readonly [Field in keyof T]: T[Field] };

/** The next world in the making, and the context of the process that acts in it. */
export interface Draft extends ProcessContext {
  readonly before: World;
  readonly world: Opened;
  /** This message leaves the bus in this step; `posted` are to come on it. */
  readonly taken: Envelope | null;
  posted: Envelope[];
}

/** Nothing is posted yet. Never pushed to. */
const NO_POSTS: never[] = [];

/** What a transition yields: the next world and what happened on the way to it. */
export interface Transition {
  readonly world: World;
  readonly events: readonly Event[];
}

type Groups = ProcessContext['groups'];

/** The servers of each run. `latest` is the run that was asked about last. */
const groupsByRun = new WeakMap<World['processes'], Groups>();
let latest: { readonly processes: World['processes']; readonly groups: Groups } = { processes: [], groups: {} };

/** The ids of the servers of each group, in order. The record is the same for all worlds of a run. */
export function groupsIn({ processes }: World): Groups {
  if (latest.processes !== processes) {
    const groups = groupsByRun.get(processes) ?? groupServers(processes);
    groupsByRun.set(processes, groups);
    latest = { processes, groups };
  }
  return latest.groups;
}

function groupServers(processes: World['processes']): Groups {
  const groups: Record<GroupId, NodeId[]> = {};
  for (const { id, group } of processes) if (group !== null) groups[group] = [...(groups[group] ?? []), id];
  return groups;
}

/** Begins the next world, at an instant, on account of an event of an earlier step; `taken` leaves the bus. */
export function beginDraft(before: World, now: Tick, cause: EventRef | null, taken: Envelope | null = null): Draft {
  const step = before.step + 1;
  const after = now === before.now ? before.after + 1 : 1;
  const groups = groupsIn(before);
  // Copied field by field, like a process. Compute nothing inside this literal: V8 would then write every field twice.
  const draft: Draft = {
    before,
    world: {
      setup: before.setup,
      script: before.script,
      now,
      step,
      after,
      bus: before.bus,
      nextSeq: before.nextSeq,
      processes: before.processes,
      nodes: before.nodes,
      nodeIndex: before.nodeIndex,
      link: before.link,
      links: before.links,
      unplugged: before.unplugged,
      labrpc: before.labrpc,
      operations: before.operations,
      director: before.director,
      nemesis: before.nemesis,
      counters: before.counters,
      job: before.job,
      tally: before.tally,
      ghost: before.ghost,
    } satisfies CopyOf<World, 'nextMessages'>,
    setup: before.setup,
    now,
    step,
    events: [],
    cause,
    groups,
    sends: NO_SENDS,
    taken,
    posted: NO_POSTS,
  };
  if (before.nextMessages !== undefined) draft.world.nextMessages = before.nextMessages;
  return draft;
}

/** Lets one process act on a copy of itself, and carries out what it asks for. */
export function runProcess(draft: Draft, id: NodeId, act: (node: Node, ctx: ProcessContext) => void): void {
  const node = openProcess(draft, found(draft.world.nodeIndex[id], id));
  act(node, draft);
  settleProcess(draft, node);
}

/** Opens the process at an index of the list: a copy that may be written to. */
export function openProcess({ before, world }: Draft, place: number): Node {
  const nodes = world.nodes === before.nodes ? before.nodes.slice() : (world.nodes as Node[]);
  const node = open(nodes[place] as Node);
  nodes[place] = node;
  world.nodes = nodes;
  return node;
}

/** Carries out what a process has asked for. */
export function settleProcess(draft: Draft, node: Node): void {
  node.wakeAt = wakeAtOf(node);
  const { sends } = draft;
  if (sends.length === 0) return;
  for (const send of sends) postMessage(draft, node, send);
  draft.sends = NO_SENDS;
}

/** How many of the messages were sent in one direction at this instant, duplicates not counted. */
function sentNow(messages: readonly Envelope[], now: Tick, from: NodeId, to: NodeId): number {
  let count = 0;
  for (const e of messages) {
    if (e.sentAt === now && e.from === from && e.to === to && e.copy === 0) count += 1;
  }
  return count;
}

/** Puts an envelope on the bus. (Mostly it is the step's only one, as with `send`.) */
export function post(draft: Draft, envelope: Envelope): void {
  if (draft.posted.length === 0) draft.posted = [envelope];
  else draft.posted.push(envelope);
}

/** Sends a message, and its duplicate if the link makes one. */
function postMessage(draft: Draft, sender: Node, { to, message, cause }: Send): void {
  const { id: from } = sender;
  const { before, world, now, setup } = draft;
  const { labrpc } = world;
  const earlier = now > before.now ? 0 : sentNow(world.bus, now, from, to);
  const n = 1 + earlier + sentNow(draft.posted, now, from, to);
  const rule = linkRule(world, from, to);
  const leftAt = setup.bandwidth > 0 && labrpc === null ? departure(draft, from, to, messageBytes(message)) : now;
  const deliverAt = leftAt + travelTime(draft, rule, from, to, n, message, 0);
  const sent: Envelope = {
    from,
    to,
    sentAt: now,
    n,
    copy: 0,
    deliverAt,
    seq: world.nextSeq,
    message,
    cause: { step: draft.step, n: draft.events.length }, // its MessageSent, noted next
  };
  const envelope = leftAt > now ? withFields(sent, { leftAt }) : sent;
  const chain = draft.cause;
  draft.cause = cause;
  world.nextSeq += 2;
  sender.sent += 1;
  sender.sentBytes += messageBytes(message);
  if (isRequest(message)) sender.sentRequests += 1;
  recordMessage(draft, 'MessageSent', envelope);
  if (labrpc === null || launch(draft, labrpc, envelope)) post(draft, envelope);
  if (labrpc === null && isDuplicated(setup.seed, rule, envelope)) {
    const arrival = leftAt + travelTime(draft, rule, from, to, n, message, 1);
    const copy = again(envelope, 1, arrival, envelope.seq + 1);
    post(draft, copy);
    record(draft, { type: 'MessageDuplicated', envelope: copy });
  }
  draft.cause = chain;
}

/** With limited bandwidth: when a message has left its sender. It waits for those sent before it in the same direction. */
function departure({ world, posted, now, setup }: Draft, from: NodeId, to: NodeId, bytes: number): Tick {
  let free = now;
  for (const messages of [world.bus, posted])
    for (const e of messages) if (e.from === from && e.to === to && (e.leftAt ?? 0) > free) free = e.leftAt as Tick;
  return free + Math.floor(bytes / setup.bandwidth);
}

/** How long a message travels: by the link's figures, or by the labs' network where the setup asks for that. */
function travelTime(
  draft: Draft,
  rule: LinkRule,
  from: NodeId,
  to: NodeId,
  n: number,
  message: Message,
  copy: number,
): Tick {
  const { now, setup } = draft;
  const { labrpc } = draft.world;
  if (labrpc !== null) return labrpcDelay(setup.seed, labrpc, from, to, now, n, isRequest(message));
  return delayOf(setup.seed, rule, from, to, now, n, copy);
}

/** The finished world, one step on. */
export function closeDraft({ world, taken, posted, events }: Draft): Transition {
  world.bus = merge(world.bus, taken, posted);
  return { world, events };
}
