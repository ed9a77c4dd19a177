// Says why a line of a script had no effect. For the editor and the CLI alike.
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import type { Command } from '../../model/scenario/command.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { commandRefusalText } from '../problems/commandRefusal.ts';
import { sentences, withFullStop } from '../text/richText.ts';
import { neededRepairText } from './fateText.ts';

/**
 * `refusal` is null for a `next` that met no message, and for a repair. A repair has the commands that are `needed`.
 * `isByHand` says whether the line is below `by hand`, where nothing can be awaited.
 */
export function noEffectText(
  refusal: CommandRefusal | null,
  needed: readonly Command[] | undefined,
  isByHand: boolean,
): string {
  if (needed) return neededRepairText(needed);
  if (refusal === null) return t`No such message is in flight, and none is sent until the run ends.`;
  if (refusal.code === 'nobody') return t`Nothing matches its selector at this moment.`;
  return sentences(withFullStop(commandRefusalText(refusal)), waitingAdvice(refusal, isByHand));
}

function waitingAdvice(refusal: CommandRefusal, isByHand: boolean): string | null {
  const lines = linesToWait(refusal);
  if (lines === null) return null;
  if (!isByHand) return t`Put “${lines}” before this command.`;
  // Time alone gives a leader no entry of its term.
  return 'hasNoEntry' in refusal ? null : t`Give this command a later time.`;
}

const AWAIT_WHOLE_LOG = verbatim`await leader.lastApplied = leader.lastIndex`;

/** Returns the lines after which the server is ready for a change of the members or an election, or else null. */
function linesToWait(refusal: CommandRefusal): string | null {
  switch (refusal.code) {
    case 'must-commit-first':
      return refusal.hasNoEntry ? verbatim`start leader 1; ${AWAIT_WHOLE_LOG}` : AWAIT_WHOLE_LOG;
    case 'must-apply-change': {
      const { node, wouldCampaign } = refusal;
      return wouldCampaign ? verbatim`await ${node}.lastApplied = ${node}.commitIndex` : AWAIT_WHOLE_LOG;
    }
    case 'must-apply-earlier-terms':
    case 'must-complete-change':
      return AWAIT_WHOLE_LOG;
    default:
      return null;
  }
}
