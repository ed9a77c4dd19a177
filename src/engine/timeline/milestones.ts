// Collects milestones while a run is simulated. A milestone is a notable event that users can jump to.

import type { Process, StepIndex } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import { leadersOf } from '../../model/raft/group.ts';
import { singleTarget } from '../../model/scenario/commandTargets.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { Milestone, MilestoneKind } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';

/** More milestones of one kind would not fit on the timeline's pixels. */
export const MAX_MILESTONES_PER_KIND = 2000;

/** The kinds of milestone that can be thinned out. Other kinds, and milestones of user commands, are always kept. */
const FREQUENT_KINDS: readonly MilestoneKind[] = [
  'commit',
  'result',
  'call',
  'return',
  'snapshot',
  'candidate',
  'crash',
  'restart',
  'fault',
  'late',
  'wrong',
];

/** The counts for one kind of milestone. One in every `stride` milestones is kept. */
interface Thinning {
  seen: number;
  stride: number;
  kept: number;
}

/** The milestones of a branch, in order. The list grows in place, and thinning replaces it with a new list. */
export interface Milestones {
  list: Milestone[];
  readonly thinning: Partial<Record<MilestoneKind, Thinning>>;
}

/** Whether no milestone of these kinds has been thinned out. */
export function hasAllMilestones({ thinning }: Milestones, kinds: readonly MilestoneKind[]): boolean {
  return kinds.every((kind) => (thinning[kind]?.stride ?? 1) === 1);
}

/** Adds the milestones of a step. When a kind has too many, every second milestone of that kind is dropped. */
export function collectMilestones(
  milestones: Milestones,
  events: readonly Event[],
  processes: readonly Process[],
): void {
  for (const milestone of milestonesOf(events, processes)) {
    if (isFrequent(milestone)) {
      milestones.thinning[milestone.kind] ??= { seen: 0, stride: 1, kept: 0 };
      const thinning = milestones.thinning[milestone.kind] as Thinning;
      if (thinning.seen++ % thinning.stride !== 0) continue;
      if (++thinning.kept > MAX_MILESTONES_PER_KIND) thinOut(milestones, milestone.kind, thinning);
    }
    milestones.list.push(milestone);
  }
}

function isFrequent({ kind, by }: Milestone): boolean {
  return by !== 'hand' && FREQUENT_KINDS.includes(kind);
}

function thinOut(milestones: Milestones, kind: MilestoneKind, thinning: Thinning): void {
  let nth = 0;
  milestones.list = milestones.list.filter((m) => m.kind !== kind || !isFrequent(m) || nth++ % 2 === 0);
  thinning.stride *= 2;
  thinning.kept = (nth + 1) >> 1;
}

/** Returns a copy of the milestones up to a step, for a branch that forks there. */
export function milestonesUpTo({ list, thinning }: Milestones, step: StepIndex): Milestones {
  const own: Milestones['thinning'] = {};
  for (const kind of FREQUENT_KINDS) if (thinning[kind]) own[kind] = { ...thinning[kind] };
  return { list: list.filter((m) => m.step <= step), thinning: own };
}

const NONE: readonly Milestone[] = [];

/** Returns a milestone for each initial leader. A run that continues a recording can start with a leader. */
export function milestonesAtStart({ nodes, step, now }: Pick<World, 'nodes' | 'step' | 'now'>): Milestone[] {
  const byTerm = leadersOf({ nodes }).toReversed();
  return byTerm.map(({ id, raft }) => {
    return { kind: 'leader', step, at: now, node: id, term: raft.currentTerm, text: '', by: 'world' };
  });
}

/** Returns the milestones among these events. */
export function milestonesOf(events: readonly Event[], processes: readonly Process[]): readonly Milestone[] {
  let found: Milestone[] | null = null; // allocated late, because most steps have no milestone
  let by: Milestone['by'] = 'world';
  for (const event of events) {
    if (event.n === 0) by = 'world'; // a new step
    if (event.type === 'CommandPerformed') by = author(event.line);
    if (event.wrong) {
      const { step, at, wrong } = event;
      found ??= [];
      found.push({ kind: 'wrong', step, at, node: wrong.node, term: 0, text: '', by: 'world', event });
    }
    const what = describe(event, processes);
    if (!what) continue;
    found ??= [];
    found.push({ step: event.step, at: event.at, node: null, term: 0, text: '', by, ...what });
  }
  return found ?? NONE;
}

function author(line: number): Milestone['by'] {
  return line === 0 ? 'hand' : line < 0 ? 'nemesis' : 'script';
}

type Described = Pick<Milestone, 'kind'> & Partial<Milestone>;

function describe(event: Event, processes: readonly Process[]): Described | null {
  switch (event.type) {
    case 'BecameCandidate':
      return { kind: 'candidate', node: event.node, term: event.term };
    case 'BecameLeader':
      return { kind: 'leader', node: event.node, term: event.term };
    case 'BecameFollower':
      return event.was === 'leader' ? { kind: 'stepdown', node: event.node } : null;
    case 'ResultAccepted':
      return { kind: 'result', node: event.worker, event };
    case 'MapsEnded':
    case 'JobEnded':
      return { kind: 'result', node: event.node, event };
    case 'TaskTimedOut':
      return { kind: 'late', node: event.worker, event };
    case 'CommitAdvanced': // Skip followers, which only learn of commits, and the shard controller, which commits queries all the time.
      return event.holders.length > 0 && groupOfProcess(processes, event.node) !== CONTROLLER_GROUP
        ? { kind: 'commit', node: event.node, event }
        : null;
    case 'NodeCrashed':
      return { kind: 'crash', node: event.node };
    case 'NodeRestarted':
      return { kind: 'restart', node: event.node };
    case 'OperationCalled':
      return { kind: 'call', node: event.operation.clerk, event };
    case 'OperationReturned':
      return { kind: 'return', node: event.operation.clerk };
    case 'CommandPerformed':
      return describeCommand(event);
    case 'SnapshotTaken':
    case 'SnapshotInstalled':
      return { kind: 'snapshot', node: event.node, event };
    case 'NoteShown':
      return event.text === '' ? null : { kind: 'note', text: event.text, by: 'script' };
    case 'StopReached':
      return { kind: event.stop, text: event.text, by: 'script' };
    case 'AnswerShown':
      return { kind: 'answer', text: event.text, by: 'script' };
    case 'GoalReached':
      return { kind: 'reached', text: event.text, by: 'script' };
    case 'InvariantViolated':
      return { kind: 'violation', text: event.violation.invariant };
    case 'MistakeFound': {
      const { kind, facts, nodes } = event.finding;
      return { kind: kind === 'rule' ? 'violation' : 'note', text: facts.code, event, node: nodes[0] ?? null };
    }
    case 'RuleFailed':
      return { kind: 'failure', node: event.node, event };
    case 'ExpectationFailed':
      return { kind: 'failure', event, by: 'script' };
    case 'ScenarioEnded':
      return { kind: 'end', event, by: 'script' };
    default:
      return null;
  }
}

/** Returns a command's milestone, or null if the command's effect (such as a crash) already has one. */
function describeCommand({ command, nodes, caveat }: EventOf<'CommandPerformed'>): Described | null {
  switch (command.type) {
    case 'crash':
    case 'restart':
    case 'call':
    case 'snapshot':
      return null;
    case 'start':
    case 'give-up':
    case 'workload':
      return { kind: 'call', command };
    default:
      return { kind: 'fault', node: singleTarget(command, nodes), command, ...(caveat && { caveat }) };
  }
}
