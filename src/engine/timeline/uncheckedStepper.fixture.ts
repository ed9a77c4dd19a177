// The simulator without invariant checks, for tests that don't need them.
import { performCommand } from '../world/perform.ts';
import { nextStepAt, step } from '../world/step.ts';
import type { Stepper } from './source.ts';

export const UNCHECKED_STEPPER: Stepper = { nextAt: nextStepAt, step, perform: performCommand };
