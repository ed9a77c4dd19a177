// The next world while it is being made: one step or one command opens what it touches, and shares the rest.
import type { CopyOf } from '../../model/copyOf.ts';
import type { Event } from '../../model/event.ts';
import type { EventRef, GroupId, NodeId, Tick } from '../../model/ids.ts';
import type { Envelope } from '../../model/message.ts';
import type { Node, World } from '../../model/world.ts';
import { NO_SENDS, type ProcessContext } from '../process/context.ts';
import { open } from '../process/process.ts';
import { merge } from '../sim/bus.ts';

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

/** Opens the process at an index of the list: a copy that may be written to. */
export function openProcess({ before, world }: Draft, place: number): Node {
  const nodes = world.nodes === before.nodes ? before.nodes.slice() : (world.nodes as Node[]);
  const node = open(nodes[place] as Node);
  nodes[place] = node;
  world.nodes = nodes;
  return node;
}

/** Puts an envelope on the bus. (Mostly it is the step's only one, as with `send`.) */
export function post(draft: Draft, envelope: Envelope): void {
  if (draft.posted.length === 0) draft.posted = [envelope];
  else draft.posted.push(envelope);
}

/** The finished world, one step on. */
export function closeDraft({ world, taken, posted, events }: Draft): Transition {
  world.bus = merge(world.bus, taken, posted);
  return { world, events };
}
