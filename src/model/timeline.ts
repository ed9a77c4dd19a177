// The outline of a run: its branches, and the moments worth jumping to.

import type { Command } from './command.ts';
import type { Event } from './event.ts';
import type { NodeId, StepIndex, Term, Tick } from './ids.ts';
import type { UserCommand } from './scenario.ts';

/** The kinds of moments that the timeline marks. */
export type MilestoneKind =
  | 'candidate'
  | 'leader'
  | 'stepdown'
  | 'commit'
  /** A task of a job is done, or all of a kind are. */
  | 'result'
  | 'crash'
  | 'restart'
  | 'fault'
  /** A task's worker has taken too long, so the coordinator can give the task to another. */
  | 'late'
  | 'call'
  /** A client gets its answer. */
  | 'return'
  | 'snapshot'
  | 'note'
  | 'stop'
  | 'question'
  | 'answer'
  | 'goal'
  | 'reached'
  | 'violation'
  | 'failure'
  | 'end';

/**
 * A moment on the timeline. `text` is the scenario's own text, such as a caption, or the id of a broken rule. Where the kind
 * doesn't say enough, it has the `command` or `event` that it stands for. `by` tells who did it.
 */
export interface Milestone {
  readonly kind: MilestoneKind;
  readonly step: StepIndex;
  readonly at: Tick;
  readonly node: NodeId | null;
  /** Term of a candidate or leader, otherwise 0. */
  readonly term: Term;
  readonly text: string;
  readonly command?: Command;
  readonly event?: Event;
  readonly by: 'world' | 'script' | 'hand' | 'nemesis';
}

/** The first milestone of these kinds after step `from` and up to step `to`. */
export function milestoneBetween(
  milestones: readonly Milestone[],
  kinds: readonly MilestoneKind[],
  from: StepIndex,
  to: StepIndex,
): Milestone | null {
  let first = null;
  for (let i = milestones.length - 1; i >= 0; i--) {
    const milestone = milestones[i];
    if (!milestone || milestone.step <= from) break;
    if (milestone.step <= to && kinds.includes(milestone.kind)) first = milestone;
  }
  return first;
}

/** A branch: the scenario with these commands by hand. `forkStep` is the last step it shares with its parent. */
export interface BranchInfo {
  readonly id: number;
  readonly parent: number | null;
  readonly forkStep: StepIndex;
  readonly forkTick: Tick;
  readonly headStep: StepIndex;
  readonly headTick: Tick;
  readonly userCommands: readonly UserCommand[];
}

/** A command that undo has taken back: the branch that still has it, and the step just after it. */
export interface Undone {
  readonly branch: number;
  readonly step: StepIndex;
}

/** Whether a run has another future to go back to: a branch that had been run beyond the command that started a new one. */
export function hasLeftFuture(branches: readonly BranchInfo[]): boolean {
  return branches.some(({ parent, forkTick, userCommands }) => {
    const left = branches.find(({ id }) => id === parent);
    return left !== undefined && (left.headTick > forkTick || left.userCommands.length >= userCommands.length);
  });
}
