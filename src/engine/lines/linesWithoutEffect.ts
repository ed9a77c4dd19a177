// Finds the lines of the commands that had no effect. It needs the parser, which is why it isn't part of every trial.
import type { Scenario } from '../../model/scenario/scenario.ts';
import { userCommandLines } from '../../scenario/sourceText.ts';
import type { CommandOrigin } from './commandEffects.ts';

/** Returns a function that gives a command's line. It parses the text at most once, for the first command by hand. */
export function createLineFinder(scenario: Scenario): (origin: CommandOrigin) => number | undefined {
  let byHand: readonly number[] | undefined;
  return (origin) => {
    if (typeof origin !== 'number') return origin.line;
    byHand ??= userCommandLines(scenario);
    return byHand[origin];
  };
}

/** `origins` are a trial's `commandsWithoutEffect`. The lines are in the order of the text. */
export function linesWithoutEffect(scenario: Scenario, origins: readonly CommandOrigin[]): number[] {
  const findLine = createLineFinder(scenario);
  const lines = origins.map(findLine).filter((line) => line !== undefined);
  return [...new Set(lines)].sort((a, b) => a - b);
}
