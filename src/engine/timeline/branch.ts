// One branch of a run: the scenario plus a list of user commands, simulated up to a head.
import type { StepIndex, Tick } from '../../model/base/ids.ts';
import { append, emptyList, type List, take, toArray } from '../../model/base/list.ts';
import type { Annotation, UserCommand } from '../../model/scenario/scenario.ts';
import type { Episode } from '../../model/story.ts';
import type { BranchInfo } from '../../model/timeline.ts';
import { endedEpisode, firstStory } from '../story/story.ts';
import { advanceRun, type RunPosition, type StepResult, sortUserCommands } from './advance.ts';
import { addCheckpoint, type Checkpoints, checkpointsUpTo } from './checkpoints.ts';
import { collectMilestones, type Milestones, milestonesAtStart, milestonesUpTo } from './milestones.ts';
import type { RunSource, Stepper } from './source.ts';

/** One branch of a run. Its past never changes. Its head moves forward, and commands given at the head are appended. */
export interface Branch {
  readonly id: number;
  /** The id of the parent branch. Null for the first branch, or if the parent was discarded. */
  parent: number | null;
  /** The last step that the branch shares with its parent. */
  forkStep: StepIndex;
  forkTick: Tick;
  userCommands: readonly UserCommand[];
  annotations: readonly Annotation[];
  /** For each user command performed so far, the step of the world that it was applied to. */
  userCommandSteps: StepIndex[];
  checkpoints: Checkpoints;
  /** The furthest position simulated. */
  head: RunPosition;
  /** The time up to which the branch was simulated. Nothing happens between the head and this time. */
  headTick: Tick;
  milestones: Milestones;
  /** The episodes of its story that have ended. The head has the current one. */
  episodes: List<Episode>;
  /** The timeline's revision when this branch was last entered. */
  usedAt: number;
}

/** Creates the first branch of a run, at step 0. */
export function createRootBranch({ start: world, userCommands, annotations = [] }: RunSource): Branch {
  const start: RunPosition = { world, done: 0, story: world.setup.isRecorded ? undefined : firstStory(world) };
  return {
    id: 0,
    parent: null,
    forkStep: 0,
    forkTick: 0,
    userCommands: sortUserCommands(userCommands),
    annotations,
    userCommandSteps: [],
    checkpoints: [start],
    head: start,
    headTick: 0,
    milestones: { list: milestonesAtStart(world), thinning: {} },
    episodes: emptyList(),
    usedAt: 0,
  };
}

/** Creates a branch that leaves `parent` at a position and time. The parent's annotations and later user commands are left out. */
export function forkBranch(parent: Branch, { world, done, story }: RunPosition, tick: Tick, id: number): Branch {
  const ended = toArray(parent.episodes).filter(({ step }) => step < (story?.step ?? 0));
  return {
    id,
    parent: parent.id,
    forkStep: world.step,
    forkTick: tick,
    userCommands: parent.userCommands.slice(0, done),
    annotations: [],
    userCommandSteps: parent.userCommandSteps.slice(0, done),
    checkpoints: checkpointsUpTo(parent.checkpoints, world.step),
    head: { world, done, story },
    headTick: tick,
    milestones: milestonesUpTo(parent.milestones, world.step),
    episodes: take(parent.episodes, ended.length),
    usedAt: 0,
  };
}

/** Simulates one step after the head. Does nothing if no step is due. */
export function extendBranch(branch: Branch, stepper: Stepper): StepResult {
  return moveHead(branch, advanceRun(branch.head, branch.userCommands, stepper));
}

/** Moves the head to the result of the next step, and records its checkpoint, milestones and story. */
export function moveHead(branch: Branch, arrival: StepResult): StepResult {
  const { head } = branch;
  if (arrival.world === head.world) return arrival;
  if (arrival.done > head.done) branch.userCommandSteps.push(head.world.step);
  const ended = head.story && arrival.story && endedEpisode(head.world, head.story, arrival.story);
  if (ended) branch.episodes = append(branch.episodes, ended);
  branch.head = arrival;
  branch.headTick = Math.max(branch.headTick, arrival.world.now);
  branch.checkpoints = addCheckpoint(branch.checkpoints, branch.head);
  collectMilestones(branch.milestones, arrival.events, branch.head.world.processes);
  return arrival;
}

/**
 * Saves a branch's head, and returns a function that restores it. Otherwise, steps that the user never saw would make the next
 * command fork a new branch.
 */
export function saveBranchHead(branch: Branch): () => void {
  const { head, headTick, checkpoints, episodes } = branch;
  const userCommandSteps = [...branch.userCommandSteps];
  const milestones = milestonesUpTo(branch.milestones, head.world.step);
  return () => Object.assign(branch, { head, headTick, checkpoints, userCommandSteps, milestones, episodes });
}

/** Whether a position is the end of a branch: the head, with no user commands left to perform. */
export function isBranchEnd(branch: Branch, place: RunPosition): boolean {
  return place.world.step === branch.head.world.step && place.done === branch.userCommands.length;
}

/** Whether a branch has exactly these user commands. */
export function hasUserCommands(branch: Branch, userCommands: readonly UserCommand[]): boolean {
  return (
    branch.userCommands.length === userCommands.length &&
    userCommands.every((userCommand, i) => branch.userCommands[i] === userCommand)
  );
}

/** Returns the summary of a branch that is sent to the page. */
export function branchInfo(branch: Branch): BranchInfo {
  const { id, parent, forkStep, forkTick, head, headTick, userCommands, annotations } = branch;
  const info = { id, parent, forkStep, forkTick, headStep: head.world.step, headTick, userCommands };
  return annotations.length > 0 ? { ...info, annotations } : info;
}
