// What is wrong with a lesson: in its text, or when it runs. Each problem says where it is and what to do.

import type { ScenarioError } from '../../../language/parse.ts';
import type { Statement } from '../../../model/scenario.ts';
import type { TrialReply } from '../../../wire/protocol.ts';
import { errorHint, errorText } from '../../../wording/scenario/errors.ts';
import { scriptProblemText } from '../../../wording/scriptProblem.ts';
import type { TextPosition } from '../../widgets/editor/CodeEditor.tsx';
import { stopsIn } from './lessonText.ts';

export interface Problem extends TextPosition {
  readonly message: string;
  /** '' if the message says it. */
  readonly advice: string;
}

export const problemsOfText = (errors: readonly ScenarioError[]): readonly Problem[] =>
  errors.map((error) => ({ ...error, message: errorText(error), advice: errorHint(error) ?? '' }));

/** By the kind of the line that has failed. */
const ADVICE: Readonly<Partial<Record<Statement['action']['do'], string>>> = {
  await: 'Change the lines above so that it happens, or wait for something else.',
  reveal: 'Exactly one “if” of the question must be true here. Change them, or let more happen before “reveal”.',
  goal: 'The commands after “solve” must make every “reach” true.',
};

/** `run`: a text says why the lesson couldn't be run. */
export function problemsOfRun(text: string, script: readonly Statement[], run: TrialReply | string): Problem[] {
  const lines = text.split('\n');
  const at = (line: number, message: string): Problem => ({
    line: Math.max(1, line),
    column: 1,
    length: lines[line - 1]?.length ?? 0,
    message,
    advice: ADVICE[script.find((one) => one.line === line)?.action.do ?? 'end'] ?? '',
  });
  if (typeof run === 'string') return [at(1, run)];
  const stops = stopsIn(script);
  if (stops.length === 0) return [at(1, 'Nothing waits for the student yet. Add a stop, a question or a goal.')];
  if (run.failures.length > 0) return run.failures.map(({ line, problem }) => at(line, scriptProblemText(problem)));
  const missed = stops[run.stops.length];
  if (!missed) return [];
  const advice = 'Look for an “end” above it, or a goal that its “solve” doesn’t reach.';
  return [{ ...at(missed.line, 'Students never get here.'), advice }];
}
