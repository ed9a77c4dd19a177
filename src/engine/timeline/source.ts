// Where the worlds of a run come from. A timeline knows nothing else about its run, so that a recorded run can be seeked,
// searched and asked "why" exactly like a simulated one.
import type { Command } from '../../model/command.ts';
import type { Tick } from '../../model/ids.ts';
import type { JobData } from '../../model/mapreduce.ts';
import type { Scenario, UserCommand } from '../../model/scenario.ts';
import type { World } from '../../model/world.ts';
import { checkedPerform, checkedStep } from '../check/checkedStep.ts';
import { createWorld } from '../world/create.ts';
import type { Transition } from '../world/draft.ts';
import { perform } from '../world/perform.ts';
import { nextAt, step } from '../world/step.ts';

/** How a world moves on. Pure: the same world always has the same next one. */
export interface Stepper {
  /** When the next thing happens by itself; NEVER when nothing will. Not before the world's `now`. */
  readonly nextAt: (world: World) => Tick;
  /** The next thing happens. The same world comes back when nothing is pending. */
  readonly step: (world: World) => Transition;
  /** A command is performed. One that is not possible has a `CommandIgnored` with the reason, and no `CommandPerformed`. */
  readonly perform: (world: World, command: Command, tick: Tick, line: number) => Transition;
}

/** A whole run: its first world, the commands given by hand that came with it, and how it moves on. */
export interface RunSource extends Stepper {
  readonly start: World;
  readonly userCommands: readonly UserCommand[];
}

/** The simulator, with every rule checked after every step. */
export const CHECKED: Stepper = { nextAt, step: checkedStep, perform: checkedPerform };

/** The simulator without the checks, for measuring and for tests that are not about them. */
export const BARE: Stepper = { nextAt, step, perform };

/** The run of a scenario. `data` is what its job needs beside the scenario. */
export function simulate(scenario: Scenario, stepper: Stepper = CHECKED, data?: JobData): RunSource {
  return { ...stepper, start: createWorld(scenario, data), userCommands: scenario.userCommands };
}
