// Error texts for transcripts and JSON reports. They are English in every language.

import type { MissingInput } from '../model/jobs/mapreduce.ts';
import type { CommandRefusal } from '../model/problems/commandRefusal.ts';
import type { ConditionMismatch } from '../model/problems/mismatch.ts';
import type { FailedCheck, ScriptProblem } from '../model/problems/scriptProblem.ts';
import type { RuleFault } from '../model/raft/userRule.ts';
import { inEnglish } from '../translations/translate.ts';
import { missingInputText } from './jobs/missingInput.ts';
import { commandRefusalClause } from './problems/commandRefusal.ts';
import { conditionMismatchText } from './problems/mismatch.ts';
import { ruleFaultText } from './problems/ruleFault.ts';
import { failureCauseText } from './problems/scriptProblem.ts';
import { clause } from './text/clause.ts';
import { formatterByCode } from './text/textsByCode.ts';

export const commandRefusalLine = (refusal: CommandRefusal): string => inEnglish(() => commandRefusalClause(refusal));

export const missingInputLine = (missing: MissingInput): string => clause(inEnglish(() => missingInputText(missing)));

export function ruleFaultLine(fault: RuleFault): string {
  const text = inEnglish(() => ruleFaultText(fault));
  return fault.code === 'threw' && fault.error.fault.code === 'thrown' ? text.slice(0, -1) : clause(text);
}

export function conditionMismatchLine(mismatch: ConditionMismatch): string {
  const text = inEnglish(() => conditionMismatchText(mismatch));
  if (mismatch.code === 'rule-broken') return text;
  // These two messages begin with a user's key, which must keep its case.
  const isOfKey = mismatch.code === 'appended-twice' || mismatch.code === 'appended-out-of-order';
  return isOfKey ? text.slice(0, -1) : clause(text);
}

/** Says what a failed check has found instead, and why. */
function butClause(check: FailedCheck<ConditionMismatch | null>): string {
  const cause = inEnglish(() => failureCauseText(check)).slice(0, -1);
  return check.mismatch ? `, but ${conditionMismatchLine(check.mismatch)}${cause && `. ${cause}`}` : '';
}

export const scriptProblemLine = formatterByCode<ScriptProblem>({
  expect: (check) => `expected “${check.condition}”${butClause(check)}`,
  always: (check) => `expected “${check.condition}” at all times${butClause(check)}`,
  await: (check) => `waited ${check.within} ms for “${check.condition}”${butClause(check)}`,
  agree: ({ within, mismatch }) =>
    `expected the servers to agree${within === null ? '' : ` within ${within} ms`}, but ${conditionMismatchLine(mismatch)}`,
  reveal: ({ right }) => `expected exactly one choice to be right, but ${right === 0 ? 'none is' : `${right} are`}`,
  let: () => 'this amount has no value now',
  goal: ({ goal, mismatches }) =>
    `the goal “${goal}” wasn’t reached: ${mismatches.map(conditionMismatchLine).join(', and ')}`,
  'own-rule': ({ ownRule, fault }) => `Your ${ownRule} failed: ${ruleFaultLine(fault)}.`,
});
