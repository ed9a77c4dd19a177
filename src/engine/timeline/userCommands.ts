// The user's actions on a run: commands, undo, redo, and switching between branches.

import type { Tick } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { commandsBefore, isCheck, type LinesByHand } from '../../model/scenario/byHand.ts';
import type { Command } from '../../model/scenario/command.ts';
import { openPuzzle } from '../../model/scenario/director.ts';
import { MOVE_MS } from '../../model/scenario/puzzle.ts';
import type { Cursor, UserCommand } from '../../model/scenario/scenario.ts';
import { goalSolutionCommands } from '../world/stops.ts';
import { positionAfter, type RunPosition } from './advance.ts';
import { annotationsOfFork, knownAnnotation, timeAtCursor } from './annotations.ts';
import { type Branch, forkBranch, hasUserCommands, isBranchEnd, moveHead } from './branch.ts';
import { branchById, moveCursorTo, seek, seekOnBranch, type Timeline } from './timeline.ts';

/** Above this limit, the least recently used branch is discarded. */
export const MAX_BRANCHES = 50;

/** The press that has made a command, if it may have made several. Branches share their commands' objects. */
const pressOf = new WeakMap<UserCommand, number | object>();

/** Tries a command at the cursor without changing the timeline. `refusal` is null if the command is possible. */
function tryOut(timeline: Timeline, command: Command, tick: Tick) {
  const { director, now } = timeline.place.world;
  const time = openPuzzle(director) ? { tick: now + MOVE_MS, after: 0 } : timeAtCursor(timeline, tick);
  const { world, events } = timeline.source.perform(timeline.place.world, command, time.tick, 0);
  const ignored = events.find((e) => e.type === 'CommandIgnored');
  const isDone = events.some((e) => e.type === 'CommandPerformed');
  const refusal: CommandRefusal | null = isDone ? null : (ignored?.refusal ?? { code: 'no-effect' });
  return { time, world, events, refusal };
}

/** Returns why a command is impossible at the cursor, or null if it is possible. Changes nothing. */
export function refusalAtCursor(timeline: Timeline, command: Command, tick: Tick): CommandRefusal | null {
  return tryOut(timeline, command, tick).refusal;
}

/**
 * Performs a command at the cursor. At the end of a branch it extends the branch, and in the past it forks a new one. Returns
 * null on success, or the reason why the command was refused. Commands with the same `press` are undone together.
 */
export function performUserCommand(
  timeline: Timeline,
  command: Command,
  tick: Tick,
  press?: number,
): CommandRefusal | null {
  const { place } = timeline;
  const { time, world, events, refusal } = tryOut(timeline, command, tick);
  if (refusal !== null) return refusal;
  forkIfInPast(timeline, time.tick);
  const userCommand: UserCommand = { ...time, command };
  if (press) pressOf.set(userCommand, press);
  timeline.branch.userCommands = [...timeline.branch.userCommands, userCommand];
  timeline.undone = [];
  timeline.revision += 1;
  moveCursorTo(timeline, moveHead(timeline.branch, positionAfter(place, { world, events }, place.done + 1)));
  return null;
}

/**
 * Schedules the commands that solve the lesson's open goal, forking if the cursor is in the past. Returns false if no goal is
 * open.
 */
export function solveGoal(timeline: Timeline): boolean {
  const solution = goalSolutionCommands(timeline.place.world);
  if (solution.length === 0) return false;
  // The reader steps through a puzzle's solution, with a press for each move.
  if (!openPuzzle(timeline.place.world.director)) for (const one of solution) pressOf.set(one, solution);
  forkIfInPast(timeline, timeline.tick);
  timeline.branch.userCommands = [...timeline.branch.userCommands, ...solution];
  timeline.undone = [];
  timeline.revision += 1;
  return true;
}

/** Later notes are about the future that a new command replaces, so they stay on the old branch. */
function forkIfInPast(timeline: Timeline, tick: Tick): void {
  const { branch, place } = timeline;
  const hasLater = annotationsOfFork(timeline, place, tick).length < branch.annotations.length;
  if (hasLater || !isBranchEnd(branch, place)) timeline.branch = addFork(timeline, tick);
}

/** Undoes the user commands of the branch's last press. Returns false if there is no command. */
export function undo(timeline: Timeline): boolean {
  const lastPress = () => {
    const last = timeline.branch.userCommands.at(-1);
    return last && pressOf.get(last);
  };
  const press = lastPress();
  if (!undoCommand(timeline)) return false;
  // Redo needs only the branch that has them all.
  while (press && lastPress() === press && undoCommand(timeline)) timeline.undone.pop();
  return true;
}

/** Undoes the branch's last user command, by switching to a branch without it. Returns false if there is no command. */
function undoCommand(timeline: Timeline): boolean {
  const { branch } = timeline;
  const userCommand = branch.userCommands.at(-1);
  if (!userCommand) return false;
  const userCommands = branch.userCommands.slice(0, -1);
  const performedOn = branch.userCommandSteps[userCommands.length];
  if (performedOn !== undefined) seek(timeline, { step: performedOn });
  const { step, now } = timeline.place.world;
  const tick = performedOn === undefined ? timeline.tick : Math.max(now, userCommand.tick);
  let target =
    replacedBy(timeline, userCommands.length) ?? timeline.branches.find((b) => hasUserCommands(b, userCommands));
  if (!target) {
    target = addFork(timeline, tick);
    target.userCommands = userCommands;
    target.annotations = branch.annotations.filter(
      (one) => isCheck(one) || commandsBefore(one, branch.userCommands) <= userCommands.length,
    );
  }
  timeline.undone.push({ branch: branch.id, step: performedOn === undefined ? step : step + 1 });
  enter(timeline, target, { step });
  timeline.tick = tick;
  return true;
}

/**
 * Returns the parent branch, if the user command with this index caused the fork. A parent whose next command is at the same step
 * doesn't count, because that command was undone earlier.
 */
function replacedBy({ branches, branch }: Timeline, number: number): Branch | undefined {
  if (branch.forkStep !== branch.userCommandSteps[number]) return undefined;
  const parent = branches.find(({ id }) => id === branch.parent);
  const isLater = (parent?.userCommandSteps[number] ?? Number.POSITIVE_INFINITY) > branch.forkStep;
  return isLater &&
    branch.userCommands.slice(0, number).every((userCommand, i) => parent?.userCommands[i] === userCommand)
    ? parent
    : undefined;
}

/** Returns to the branch of the last undone command, just after that command. Returns false if nothing was undone. */
export function redo(timeline: Timeline): boolean {
  const last = timeline.undone.pop();
  const target = last && branchById(timeline, last.branch);
  if (!target) return false;
  enter(timeline, target, { step: last.step });
  return true;
}

/** Like `seek`, but on another branch. Returns undefined if that branch doesn't exist. */
export function switchBranch(
  timeline: Timeline,
  id: number,
  cursor: Cursor,
  more?: () => boolean,
): boolean | undefined {
  const target = branchById(timeline, id);
  if (!target) return undefined;
  timeline.undone = [];
  return enter(timeline, target, cursor, more);
}

/** Like `seek`, but on a branch with these lines. Only what no branch has simulated yet is simulated. */
export function setLinesByHand(timeline: Timeline, lines: LinesByHand, cursor: Cursor, more?: () => boolean): boolean {
  const { userCommands, annotations = [] } = lines;
  const target =
    [timeline.branch, ...timeline.branches].find((one) => isEqual(one.userCommands, userCommands)) ??
    forkWithCommands(timeline, userCommands);
  target.annotations = annotations.map((one) => knownAnnotation(timeline, one));
  timeline.undone = [];
  return enter(timeline, target, cursor, more);
}

/** Forks before the first command that either the current branch or the list lacks. */
function forkWithCommands(timeline: Timeline, userCommands: readonly UserCommand[]): Branch {
  const { userCommands: old, userCommandSteps, head } = timeline.branch;
  let shared = 0;
  while (shared < old.length && isEqual(old[shared], userCommands[shared])) shared++;
  seek(timeline, { step: userCommandSteps[shared] ?? head.world.step });
  const added = userCommands[shared];
  if (added && added.tick <= timeline.tick) seek(timeline, added.tick > 0 ? { tick: added.tick - 1 } : { step: 0 });
  const fork = addFork(timeline, timeline.tick);
  fork.userCommands = [...old.slice(0, shared), ...userCommands.slice(shared)];
  return fork;
}

function enter(timeline: Timeline, target: Branch, cursor: Cursor, more?: () => boolean): boolean {
  target.usedAt = timeline.revision += 1;
  return seekOnBranch(timeline, target, cursor, more);
}

/** Adds a branch that forks from the current branch, by default at the cursor. */
export function addFork(timeline: Timeline, tick: Tick, place: RunPosition = timeline.place): Branch {
  const branch = forkBranch(timeline.branch, place, tick, timeline.nextBranch++);
  branch.annotations = annotationsOfFork(timeline, place, tick);
  branch.usedAt = timeline.revision += 1;
  timeline.branches.push(branch);
  if (timeline.branches.length > MAX_BRANCHES) drop(timeline, leastUsed(timeline, branch));
  return branch;
}

/** Returns the least recently used branch, preferably a leaf. Never returns the newest or the current branch. */
function leastUsed({ branches, branch }: Timeline, newest: Branch): Branch {
  const others = branches.filter((b) => b !== newest && b !== branch);
  const leaves = others.filter((b) => !branches.some((c) => c.parent === b.id));
  return (leaves.length > 0 ? leaves : others).reduce((least, b) => (b.usedAt < least.usedAt ? b : least));
}

/** Discards a branch. Its children become children of its parent. */
function drop(timeline: Timeline, gone: Branch): void {
  timeline.branches = timeline.branches.filter((b) => b !== gone);
  timeline.undone = timeline.undone.filter(({ branch }) => branch !== gone.id);
  for (const child of timeline.branches) {
    if (child.parent !== gone.id) continue;
    child.parent = gone.parent;
    child.forkStep = Math.min(child.forkStep, gone.forkStep);
    child.forkTick = Math.min(child.forkTick, gone.forkTick);
  }
}
