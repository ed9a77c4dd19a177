// The page's messages for a line of a scenario's script that failed.
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';
import type { FailedCheck, ScriptProblem, SetupMistake } from '../../model/problems/scriptProblem.ts';
import type { OldLeader } from '../../model/scenario/oldLeader.ts';
import { NEMESIS_LINE } from '../../model/scenario/scriptEvent.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';
import { formatterByCode } from '../text/textsByCode.ts';
import { conditionMismatchText } from './mismatch.ts';
import { ruleFaultText } from './ruleFault.ts';

const setupMistakeText = formatterByCode<SetupMistake>({
  'snapshots-off': () =>
    t`Snapshots are off. To take one after every 10 entries, add the setup line “snapshot-every 10”.`,
  'no-group': ({ client }) =>
    t`No shard group has joined, so nobody serves the key. Put “call ${client} join 100” before the request.`,
  'fixed-timeout': ({ timeout }) =>
    t`All servers have the same election timeout, so they split their votes. Give a range, as in “election ${timeout}..${2 * timeout}”.`,
  'empty-group': ({ shard, group, groups }) =>
    t`Shard ${shard} was given to group ${group}, which has no servers. Use a group that has some: ${groups.join(', ')}.`,
});

function comparisonText(old: OldLeader | null): string {
  if (old === null) return t`No leader was elected before, so any leader counts as new.`;
  const { id, term, hitLine: line } = old;
  if (line === null)
    return t`No line such as “crash leader” has hit the leader, so “new leader” compares with the first one, ${id} of term ${term}.`;
  if (line > 0) return t`Line ${line} has hit the leader, so “new leader” compares with ${id} of term ${term}.`;
  return line === NEMESIS_LINE
    ? t`A random fault has hit the leader, so “new leader” compares with ${id} of term ${term}.`
    : t`A command by hand has hit the leader, so “new leader” compares with ${id} of term ${term}.`;
}

/** Says why a check has failed, as far as that is known. It may be empty. */
export function failureCauseText({ mistake, oldLeader }: FailedCheck<ConditionMismatch | null>): string {
  return sentences(mistake && setupMistakeText(mistake), oldLeader !== undefined && comparisonText(oldLeader));
}

/** Says what a failed check has found instead, and why. */
export function foundInsteadText(check: FailedCheck<ConditionMismatch | null>): string {
  return sentences(check.mismatch && conditionMismatchText(check.mismatch), failureCauseText(check));
}

export const scriptProblemText = formatterByCode<ScriptProblem>({
  expect: (check) => sentences(t`Expected “${check.condition}”, but it isn’t true.`, foundInsteadText(check)),
  always: (check) =>
    sentences(t`Expected “${check.condition}” at all times, but it isn’t true now.`, foundInsteadText(check)),
  await: (check) =>
    sentences(t`Waited ${check.within} ms for “${check.condition}”, but it didn’t happen.`, foundInsteadText(check)),
  agree: ({ within, mismatch }) =>
    sentences(
      within === null ? t`The servers didn’t agree.` : t`The servers didn’t agree within ${within} ms.`,
      conditionMismatchText(mismatch),
    ),
  reveal: ({ right }) =>
    right === 0
      ? t`Expected exactly one choice to be right, but none is.`
      : t`Expected exactly one choice to be right, but ${right} are.`,
  let: () => t`This amount has no value now.`,
  goal: ({ goal, mismatches }) =>
    sentences(t`The goal “${scenarioText(goal)}” wasn’t reached.`, ...mismatches.map(conditionMismatchText)),
  'own-rule': ({ ownRule, fault }) => sentences(t`Your ${ownRule} failed.`, ruleFaultText(fault)),
});
