// Replays a student's moves in a lesson, to find the right answer to one question, or whether one goal was reached.

import type { Tick } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { MOVE_MS } from '../../model/scenario/puzzle.ts';
import { offeredMove } from '../../model/scenario/puzzleMoves.ts';
import type { Scenario, UserCommand } from '../../model/scenario/scenario.ts';
import type { StopReplay } from '../../model/scenario/stopReplay.ts';
import type { World } from '../../model/world.ts';
import { advanceRun, nextStepTick, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../timeline/source.ts';

/** A goal counts as missed if it's still open this long after its start and the last move. */
const GOAL_TIMEOUT_MS: Tick = 60_000;

/** Every goal allows what Raft has to cope with. The other commands change its rules or its disks, and can reach almost any goal. */
const ORDINARY_MOVES: readonly CommandType[] = [
  ...(['crash', 'restart', 'pause', 'resume', 'timeout', 'heartbeat', 'snapshot', 'transfer', 'clock'] as const),
  ...(['disconnect', 'connect', 'cut', 'mend', 'link', 'partition', 'heal'] as const),
  ...(['deliver', 'delay', 'duplicate', 'drop', 'call', 'give-up', 'workload'] as const),
  ...(['add', 'remove', 'promote', 'demote', 'replace'] as const),
];

function isAllowed(world: World, { tick, command }: UserCommand): boolean {
  const { director, now } = world;
  const goal = director.stop?.action;
  if (goal?.do !== 'goal' || !isGoalOpen(director)) return false;
  // Waiting isn't a move of a puzzle, and it could end a lease.
  if (goal.puzzle) return tick === now + MOVE_MS && offeredMove(world, command) !== null;
  return ORDINARY_MOVES.includes(command.type) || goal.solution.some((step) => step.command.type === command.type);
}

/** The moves are the scenario's user commands. `number` counts the stops from 1. `hasTime` is asked before each step. */
export function replayToStop(
  scenario: Scenario,
  number: number,
  data: JobData | undefined,
  hasTime: () => boolean,
): StopReplay {
  const moves = scenario.userCommands;
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0 };
  while (hasTime()) {
    const { director } = place.world;
    const { stop } = director;
    if (stop?.number === number && stop.right !== null) return { kind: 'answered', right: stop.right };
    if (stop?.number === number && stop.isReached) return { kind: 'reached' };
    if ((stop?.number ?? 0) > number || director.frames.length === 0) return { kind: 'missed' };
    if (isGoalOpen(director) && place.done === moves.length) {
      const deadline = Math.max(stop?.at ?? 0, moves.at(-1)?.tick ?? 0) + GOAL_TIMEOUT_MS;
      if (nextStepTick(place, moves, CHECKED_STEPPER) > deadline) return { kind: 'missed' };
    }
    const next = advanceRun(place, moves, CHECKED_STEPPER);
    if (next.world === place.world) return { kind: 'missed' };
    const move = next.done > place.done ? moves[place.done] : undefined;
    if (move && !isAllowed(place.world, move)) return { kind: 'not-allowed', move: place.done };
    place = next;
  }
  return { kind: 'too-slow' };
}
