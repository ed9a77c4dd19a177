// What the reader does to a run: commands by hand, taking them back, and changing from one future to another.

import type { Command } from '../../model/command.ts';
import type { Tick } from '../../model/ids.ts';
import type { CommandRefusal } from '../../model/refusal.ts';
import type { Cursor } from '../../model/scenario.ts';
import { solutionAt } from '../world/stops.ts';
import { type Branch, fork, hasUserCommands, isEnd, moveHead } from './branch.ts';
import { arrive, goTo, seek, type Timeline } from './timeline.ts';
import { nextTick } from './walk.ts';

/** Most branches kept; beyond it the one not looked at for longest goes. */
export const MOST_BRANCHES = 50;

/** What a command at the cursor would do, and why it makes no sense there; null: it does. */
function tryOut({ branch, place, source }: Timeline, command: Command, tick: Tick) {
  const at = Math.max(place.world.now, Math.min(tick, nextTick(place, branch.userCommands, source)));
  const { world, events } = source.perform(place.world, command, at, 0);
  const ignored = events.find((e) => e.type === 'CommandIgnored');
  const isDone = events.some((e) => e.type === 'CommandPerformed');
  const refusal: CommandRefusal | null = isDone ? null : (ignored?.refusal ?? { code: 'no-effect' });
  return { at, world, events, refusal };
}

/** Why a command makes no sense at the cursor; null: it does. Nothing changes. */
export function whyRefused(timeline: Timeline, command: Command, tick: Tick): CommandRefusal | null {
  return tryOut(timeline, command, tick).refusal;
}

/**
 * Performs a command at the cursor, at the instant shown. At the end of a branch it becomes part of that branch; in the
 * past it forks a new one. Returns null, or why the command makes no sense here: then nothing has changed.
 */
export function performByHand(timeline: Timeline, command: Command, tick: Tick): CommandRefusal | null {
  const { branch, place } = timeline;
  const { now, after } = place.world;
  const { at, world, events, refusal } = tryOut(timeline, command, tick);
  if (refusal !== null) return refusal;
  if (!isEnd(branch, place)) timeline.branch = addFork(timeline, at);
  timeline.branch.userCommands = [
    ...timeline.branch.userCommands,
    { tick: at, after: at === now ? after : 0, command },
  ];
  timeline.undone = [];
  timeline.revision += 1;
  arrive(timeline, moveHead(timeline.branch, { world, events, done: place.done + 1 }));
  return null;
}

/**
 * Gives the commands that reach the open goal, each at its time: they're carried out as the run goes on. What was to come after the
 * cursor is left on its own branch. False: no goal is open here.
 */
export function solve(timeline: Timeline): boolean {
  const { branch, place } = timeline;
  const solution = solutionAt(place.world);
  if (solution.length === 0) return false;
  if (!isEnd(branch, place)) timeline.branch = addFork(timeline, timeline.tick);
  timeline.branch.userCommands = [...timeline.branch.userCommands, ...solution];
  timeline.undone = [];
  timeline.revision += 1;
  return true;
}

/**
 * Takes back the last hand of the branch, at its place: on to the future that it had replaced, or to one without it. False: there is
 * no hand.
 */
export function undo(timeline: Timeline): boolean {
  const { branch } = timeline;
  const hand = branch.userCommands.at(-1);
  if (!hand) return false;
  const userCommands = branch.userCommands.slice(0, -1);
  const performedOn = branch.userCommandSteps[userCommands.length];
  if (performedOn !== undefined) seek(timeline, { step: performedOn });
  const { step, now } = timeline.place.world;
  const tick = performedOn === undefined ? timeline.tick : Math.max(now, hand.tick);
  let target =
    replacedBy(timeline, userCommands.length) ?? timeline.branches.find((b) => hasUserCommands(b, userCommands));
  if (!target) {
    target = addFork(timeline, tick);
    target.userCommands = userCommands;
  }
  timeline.undone.push({ branch: branch.id, step: performedOn === undefined ? step : step + 1 });
  enter(timeline, target, { step });
  timeline.tick = tick;
  return true;
}

/**
 * The future that the shown branch left with its hand of this number; undefined: it didn't leave one with that. A future whose next
 * hand was given at the same place isn't one: that hand had been taken back before.
 */
function replacedBy({ branches, branch }: Timeline, number: number): Branch | undefined {
  if (branch.forkStep !== branch.userCommandSteps[number]) return undefined;
  const parent = branches.find(({ id }) => id === branch.parent);
  const isLater = (parent?.userCommandSteps[number] ?? Number.POSITIVE_INFINITY) > branch.forkStep;
  return isLater && branch.userCommands.slice(0, number).every((hand, i) => parent?.userCommands[i] === hand)
    ? parent
    : undefined;
}

/** Gives back what was last taken: the branch that has it, just after it. False: nothing was taken. */
export function redo(timeline: Timeline): boolean {
  const last = timeline.undone.pop();
  const target = last && branchOf(timeline, last.branch);
  if (!target) return false;
  enter(timeline, target, { step: last.step });
  return true;
}

/** Moves the cursor to another branch; otherwise as `seek`. Undefined: there is no such branch (any more). */
export function switchTo(timeline: Timeline, id: number, cursor: Cursor, more?: () => boolean): boolean | undefined {
  const target = branchOf(timeline, id);
  if (!target) return undefined;
  timeline.undone = [];
  return enter(timeline, target, cursor, more);
}

function branchOf(timeline: Timeline, id: number): Branch | undefined {
  return timeline.branches.find((b) => b.id === id);
}

function enter(timeline: Timeline, target: Branch, cursor: Cursor, more?: () => boolean): boolean {
  target.usedAt = timeline.revision += 1;
  return goTo(timeline, target, cursor, more);
}

/** A new branch that leaves the current one at the cursor. */
function addFork(timeline: Timeline, tick: Tick): Branch {
  const branch = fork(timeline.branch, timeline.place, tick, timeline.nextBranch++);
  branch.usedAt = timeline.revision += 1;
  timeline.branches.push(branch);
  if (timeline.branches.length > MOST_BRANCHES) drop(timeline, leastUsed(timeline, branch));
  return branch;
}

/** The branch that has not been current for longest, a leaf if there is one; never the newest, nor the one it leaves. */
function leastUsed({ branches, branch }: Timeline, newest: Branch): Branch {
  const others = branches.filter((b) => b !== newest && b !== branch);
  const leaves = others.filter((b) => !branches.some((c) => c.parent === b.id));
  return (leaves.length > 0 ? leaves : others).reduce((least, b) => (b.usedAt < least.usedAt ? b : least));
}

/** Forgets a branch. What grew from it now grows from its parent. */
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
