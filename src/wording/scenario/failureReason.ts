// Says why a check has failed, and whether waiting would help. For the editor and the CLI alike.
import type { ScriptProblem } from '../../model/problems/scriptProblem.ts';
import type { LineAdvice, ServerLag } from '../../model/scenario/lineAdvice.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { t } from '../../translations/translate.ts';
import { waitedText } from '../story/obstacleText.ts';
import { andList, count, sentences } from '../text/richText.ts';

interface FailedCheck {
  readonly problem: ScriptProblem;
  readonly lag?: ServerLag;
}

/** It's empty if the run shows no reason. */
export function failureReasonText(
  { problem, lag }: FailedCheck,
  advice: LineAdvice | undefined,
  { annotations = [] }: Scenario,
  line: number,
): string {
  const isByHand = annotations.some((annotation) => annotation.line === line);
  // Only for an `expect` has the run been continued. An `await` may just have had too short a limit.
  const hasWaited = problem.code !== 'await' && (advice?.code === 'no-leader' || advice?.code === 'no-majority');
  return sentences(lag && lagText(lag), hasWaited && t`Waiting doesn’t help.`, advice && adviceText(advice, isByHand));
}

function lagText({ applied, committed, lost }: ServerLag): string {
  if (lost) return t`The leader ${lost.leader} lacks entry ${lost.index}, although that was committed.`;
  const entries = count(committed, 'entry', 'entries');
  return t`It’s behind: it has applied ${applied} of ${entries}.`;
}

function adviceText(advice: LineAdvice, isByHand: boolean): string {
  switch (advice.code) {
    case 'wait':
      return isByHand ? t`Try a later time.` : t`“expect” checks at once. With “await”, this line passes.`;
    case 'paused':
      return t`It can’t catch up while it’s paused.`;
    case 'cut':
      return t`It can’t exchange messages with the leader.`;
    case 'no-leader':
      return t`There is no leader.`;
    case 'no-majority':
      return t`The leader ${advice.leader} can’t exchange messages with a majority.`;
    case 'request': {
      const { op, obstacle, reachesOnly } = advice;
      return sentences(
        reachesOnly && t`${op.clientId} can exchange messages only with ${andList(reachesOnly)}.`,
        waitedText(op, obstacle),
      );
    }
    case 'fixed-timeout': {
      const { timeout } = advice;
      return t`The election timeout is fixed at ${timeout} ms, so the servers time out together and split the vote.`;
    }
  }
}
