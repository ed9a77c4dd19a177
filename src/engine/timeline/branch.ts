// One future of a scenario: the scenario with certain hand commands, as far as it has been run.
import type { StepIndex, Tick } from '../../model/ids.ts';
import type { UserCommand } from '../../model/scenario.ts';
import type { BranchInfo } from '../../model/timeline.ts';
import { type Checkpoints, keep, upTo } from './checkpoints.ts';
import { collect, type Milestones, milestonesAtStart, milestonesUpTo } from './milestones.ts';
import type { RunSource, Stepper } from './source.ts';
import { type Arrival, advance, inOrder, type Place } from './walk.ts';

/** A branch. Its past never changes; its head moves on, and commands given at the head are added to its user commands. */
export interface Branch {
  readonly id: number;
  /** What it grew from; null of the first branch, or when that has been forgotten. */
  parent: number | null;
  /** The last step and instant that it shares with its parent. */
  forkStep: StepIndex;
  forkTick: Tick;
  userCommands: readonly UserCommand[];
  /** For each hand that has been performed: the step of the world it was performed on. */
  userCommandSteps: StepIndex[];
  checkpoints: Checkpoints;
  /** The furthest place reached. */
  head: Place;
  /** The instant up to which it has been run: nothing happens between the head and this. */
  headTick: Tick;
  milestones: Milestones;
  /** When it was last current, as a count of changes of branch. */
  usedAt: number;
}

/** The branch that a run begins with, not run at all. */
export function firstBranch({ start: world, userCommands }: RunSource): Branch {
  const start: Place = { world, done: 0 };
  return {
    id: 0,
    parent: null,
    forkStep: 0,
    forkTick: 0,
    userCommands: inOrder(userCommands),
    userCommandSteps: [],
    checkpoints: [start],
    head: start,
    headTick: 0,
    milestones: { list: milestonesAtStart(world), thinning: {} },
    usedAt: 0,
  };
}

/** A branch that leaves another at one of its places (shown at the instant `tick`), without the user commands that come later there. */
export function fork(parent: Branch, { world, done }: Place, tick: Tick, id: number): Branch {
  return {
    id,
    parent: parent.id,
    forkStep: world.step,
    forkTick: tick,
    userCommands: parent.userCommands.slice(0, done),
    userCommandSteps: parent.userCommandSteps.slice(0, done),
    checkpoints: upTo(parent.checkpoints, world.step),
    head: { world, done },
    headTick: tick,
    milestones: milestonesUpTo(parent.milestones, world.step),
    usedAt: 0,
  };
}

/** The next step beyond the head. Nothing happens when nothing is pending. */
export function grow(branch: Branch, stepper: Stepper): Arrival {
  return moveHead(branch, advance(branch.head, branch.userCommands, stepper));
}

/** Makes the place after the head the new head. */
export function moveHead(branch: Branch, arrival: Arrival): Arrival {
  const { head } = branch;
  if (arrival.world === head.world) return arrival;
  if (arrival.done > head.done) branch.userCommandSteps.push(head.world.step);
  branch.head = arrival;
  branch.headTick = Math.max(branch.headTick, arrival.world.now);
  branch.checkpoints = keep(branch.checkpoints, branch.head);
  collect(branch.milestones, arrival.events, branch.head.world.processes);
  return arrival;
}

/**
 * Keeps how far a branch has been run. What this returns takes it back there: ground that was run in vain is a future that
 * nobody has seen, beside which the next command would begin another one.
 */
export function bookmark(branch: Branch): () => void {
  const { head, headTick, checkpoints } = branch;
  const userCommandSteps = [...branch.userCommandSteps];
  const milestones = milestonesUpTo(branch.milestones, head.world.step);
  return () => Object.assign(branch, { head, headTick, checkpoints, userCommandSteps, milestones });
}

/** Whether a place is the end of a branch: nothing has happened beyond it, and no hand is still to come. */
export function isEnd(branch: Branch, place: Place): boolean {
  return place.world.step === branch.head.world.step && place.done === branch.userCommands.length;
}

/** Whether a branch has these user commands and no others. */
export function hasUserCommands(branch: Branch, userCommands: readonly UserCommand[]): boolean {
  return (
    branch.userCommands.length === userCommands.length &&
    userCommands.every((hand, i) => branch.userCommands[i] === hand)
  );
}

/** The branch as the page knows it. */
export function branchInfo({ id, parent, forkStep, forkTick, head, headTick, userCommands }: Branch): BranchInfo {
  return { id, parent, forkStep, forkTick, headStep: head.world.step, headTick, userCommands };
}
