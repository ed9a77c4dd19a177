// Writes a lesson's run as a scenario in which the reader's commands stay actions by hand.
import { type FlatRun, scenarioOfRun } from '../../model/scenario/flatRun.ts';
import type { Scenario, Statement, UserCommand } from '../../model/scenario/scenario.ts';

/** `flat` is the run of `lesson`. It doesn't say who gave a command, so the reader's are found by time and type. */
export function scenarioWithReadersCommands(flat: FlatRun, lesson: Scenario): Scenario {
  const unmatched = [...lesson.userCommands];
  const script: Statement[] = [...flat.opening];
  const userCommands: UserCommand[] = [];
  const lines = flat.lines.filter((line) => line.kind === 'command');
  for (const [i, { tick, after: steps, command }] of lines.entries()) {
    // Each earlier command of the millisecond takes a step.
    const after = steps + i - lines.findIndex((line) => line.tick === tick);
    const match = unmatched.findIndex((move) => move.tick === tick && move.command.type === command.type);
    if (match >= 0) {
      unmatched.splice(match, 1);
      userCommands.push({ tick, after, command });
    } else
      script.push({
        line: 0,
        when: { kind: 'at', tick, ...(after > 0 && { after }) },
        action: { do: 'command', command },
      });
  }
  return { ...scenarioOfRun(flat, lesson.title, () => []), script, userCommands };
}
