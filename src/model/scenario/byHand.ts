// The lines after `by hand`. User commands change the run and annotations don't, so a scenario has a list of each.
import type { Annotation, ExactTime, Scenario, UserCommand } from './scenario.ts';

export type LinesByHand = Pick<Scenario, 'userCommands' | 'annotations'>;

/** An annotation, or the index of a user command. */
export type LineByHand = Annotation | number;

export const isCheck = ({ action }: Annotation): boolean => action.do === 'expect';

export const compareTimes = (a: ExactTime, b: ExactTime): number => a.tick - b.tick || a.after - b.after;

export const countAtTime = (userCommands: readonly UserCommand[], time: ExactTime): number =>
  userCommands.filter((command) => compareTimes(command, time) === 0).length;

/** Counts the user commands that run before an annotation. */
export function commandsBefore(annotation: Annotation, userCommands: readonly UserCommand[]): number {
  const earlier = userCommands.findLastIndex((command) => compareTimes(command, annotation) < 0) + 1;
  const { commandsAbove } = annotation;
  return commandsAbove ? earlier + Math.min(commandsAbove, countAtTime(userCommands, annotation)) : earlier;
}

/** Returns the user commands and annotations in the order of the text. */
export function linesByHand({ userCommands, annotations = [] }: LinesByHand): (UserCommand | Annotation)[] {
  const lines: (UserCommand | Annotation)[] = [];
  let done = 0;
  for (const annotation of annotations) {
    const before = Math.max(done, commandsBefore(annotation, userCommands));
    lines.push(...userCommands.slice(done, before), annotation);
    done = before;
  }
  return [...lines, ...userCommands.slice(done)];
}

export function withLinesByHand({ annotations: _, ...scenario }: Scenario, lines: LinesByHand): Scenario {
  const { userCommands, annotations = [] } = lines;
  return { ...scenario, userCommands, ...(annotations.length > 0 && { annotations }) };
}

export const withoutLinesByHand = (scenario: Scenario): Scenario => withLinesByHand(scenario, { userCommands: [] });
