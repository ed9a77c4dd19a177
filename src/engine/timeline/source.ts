// The interface through which a timeline gets its worlds. Recorded and simulated runs both implement it, so both support seeking,
// jumps and "why?".

import type { Tick } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Annotation, Scenario, UserCommand } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { checkedPerform, checkedStep } from '../check/checkedStep.ts';
import { createWorld } from '../world/create.ts';
import type { Transition } from '../world/draft.ts';
import { performCommand } from '../world/perform.ts';
import { nextStepAt, step } from '../world/step.ts';
import { markWrongDecisions } from './wrongDecisions.ts';

/** Advances a world. The functions are pure: the same world always has the same next world. */
export interface Stepper {
  /** Returns the time of the next step, never before `world.now`, or NEVER if no step is due. */
  readonly nextAt: (world: World) => Tick;
  /** Performs the next step. Returns the same world if no step is due. */
  readonly step: (world: World) => Transition;
  /** Performs a command. An impossible command gives a `CommandIgnored` event instead of `CommandPerformed`. */
  readonly perform: (world: World, command: Command, tick: Tick, line: number) => Transition;
}

/** A whole run: its first world, its initial user commands, and the functions that advance it. */
export interface RunSource extends Stepper {
  readonly start: World;
  readonly userCommands: readonly UserCommand[];
  readonly annotations?: readonly Annotation[];
}

/** The simulator, with all invariants checked after every step. */
export const CHECKED_STEPPER: Stepper = { nextAt: nextStepAt, step: checkedStep, perform: checkedPerform };

/** The checked simulator, which also marks the events of wrong decisions. Its worlds are those of `CHECKED_STEPPER`. */
export const MARKING_STEPPER: Stepper = {
  nextAt: nextStepAt,
  step: (world) => markWrongDecisions(world, checkedStep(world), step),
  perform: (world, command, tick, line) =>
    markWrongDecisions(world, checkedPerform(world, command, tick, line), (correct) =>
      performCommand(correct, command, tick, line),
    ),
};

/** Creates the simulated run of a scenario. `data` is the input of its MapReduce job, if any. */
export function simulatedSource(scenario: Scenario, stepper: Stepper = CHECKED_STEPPER, data?: JobData): RunSource {
  const { userCommands, annotations = [] } = scenario;
  return { ...stepper, start: createWorld(scenario, data), userCommands, annotations };
}
