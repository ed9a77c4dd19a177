// The branches of a run, and its milestones: the notable moments that the user can jump to.

import type { NodeId, StepIndex, Term, Tick } from './base/ids.ts';
import type { Event } from './event.ts';
import type { PartitionCaveat } from './network/linkFacts.ts';
import type { Command } from './scenario/command.ts';
import type { Annotation, UserCommand } from './scenario/scenario.ts';

/** The kinds of moments that the timeline marks. */
export type MilestoneKind =
  | 'candidate'
  | 'leader'
  | 'stepdown'
  | 'commit'
  /** A MapReduce task is done, or all map or all reduce tasks are. */
  | 'result'
  | 'crash'
  | 'restart'
  | 'fault'
  /** A MapReduce task has timed out, so the coordinator can reassign it. */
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
  /** A bug or a user's rule decides otherwise than the correct rules. */
  | 'wrong'
  | 'violation'
  | 'failure'
  | 'end';

/** The kinds of milestones at which a lesson shows a text. */
export const LESSON_STOP_KINDS: readonly MilestoneKind[] = ['stop', 'question', 'goal'];

/** How far ahead a jump or a search for a breakpoint simulates, in virtual time. */
export const SEARCH_HORIZON_MS = 60_000;

/**
 * A notable moment on the timeline. `text` is a text from the scenario, or the id of a broken rule. `command` or `event` gives
 * details where needed. `by` says who caused the moment.
 */
export interface Milestone {
  readonly kind: MilestoneKind;
  readonly step: StepIndex;
  readonly at: Tick;
  readonly node: NodeId | null;
  /** The term of a candidate or leader, otherwise 0. */
  readonly term: Term;
  readonly text: string;
  readonly command?: Command;
  readonly caveat?: PartitionCaveat;
  readonly event?: Event;
  readonly by: 'world' | 'script' | 'hand' | 'nemesis';
}

/** Returns the first milestone of one of `kinds` after step `from` and up to step `to`. */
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

/** A branch of a run: the scenario plus these user commands. `forkStep` is the last step that it shares with its parent. */
export interface BranchInfo {
  readonly id: number;
  readonly parent: number | null;
  readonly forkStep: StepIndex;
  readonly forkTick: Tick;
  readonly headStep: StepIndex;
  readonly headTick: Tick;
  readonly userCommands: readonly UserCommand[];
  readonly annotations?: readonly Annotation[];
}

/** A command that the user has undone: the branch that still has it, and the step right after it. */
export interface UndoneCommand {
  readonly branch: number;
  readonly step: StepIndex;
}

/** Whether any branch's parent continues past the fork, so that the user can return to that other future. */
export function hasAbandonedBranch(branches: readonly BranchInfo[]): boolean {
  return branches.some(({ parent, forkTick, userCommands }) => {
    const left = branches.find(({ id }) => id === parent);
    if (left?.annotations?.some(({ tick }) => tick > forkTick)) return true;
    return left !== undefined && (left.headTick > forkTick || left.userCommands.length >= userCommands.length);
  });
}
