// Says why a script or its captions have ended. The first screen needs these, but not the messages for failed lines.
import type { ScriptProblem } from '../../model/problems/scriptProblem.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';
import { conditionMismatchText } from './mismatch.ts';

/** Says why a script ended early after the user changed the run. `last` is the script's last problem. */
export function scriptEndedEarlyText(last: ScriptProblem | undefined): string {
  if (last?.code !== 'await') return t`It was waiting for something that didn’t happen after you changed the run.`;
  return sentences(
    t`After you changed the run, it waited ${last.within} ms for “${last.condition}”.`,
    last.mismatch && conditionMismatchText(last.mismatch),
  );
}

/** Says why the captions ended at a failed line. */
export function captionsEndedText(problem: ScriptProblem): string {
  if (!('condition' in problem)) return t`The captions have ended, because this run went another way.`;
  return t`The captions have ended: they need “${problem.condition}”, but this run went another way.`;
}
