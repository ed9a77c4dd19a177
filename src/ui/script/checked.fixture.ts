// Checks a script as the editor does.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { startLineRun } from '../../engine/trials/lineRun.ts';
import type { FinishedCheck } from './checker.ts';
import { lineNotes } from './marks.ts';

export const LED = 'raft 1 / nodes 3 / timeout n1 / await applied 1 on 3';

/** ` / ` separates lines. */
export function checked(lines: string): FinishedCheck {
  const text = lines.replaceAll(' / ', '\n');
  const scenario = builtInScenario(text);
  const run = startLineRun(scenario)();
  if (run.type !== 'lineResults') throw new Error('The run has not finished.');
  return { kind: 'ran', text, scenario, run };
}

export const noteOf = (check: FinishedCheck, line: number) =>
  lineNotes(check)
    .find((note) => note.line === line)
    ?.text.replace(/\s/g, ' ');
