// Says why a line of a script had no effect. For the editor and the CLI alike.
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import type { Command } from '../../model/scenario/command.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { commandRefusalText } from '../problems/commandRefusal.ts';
import { sentences, withFullStop } from '../text/richText.ts';
import { neededRepairText } from './fateText.ts';

/** `refusal` is null for a `next` that met no message, and for a repair. A repair has the commands that are `needed`. */
export function noEffectText(refusal: CommandRefusal | null, needed: readonly Command[] | undefined): string {
  if (needed) return neededRepairText(needed);
  if (refusal === null) return t`No such message is in flight, and none is sent until the run ends.`;
  if (refusal.code === 'nobody') return t`Nothing matches its selector at this moment.`;
  const lines = linesToWait(refusal);
  return sentences(withFullStop(commandRefusalText(refusal)), lines && t`Put “${lines}” before this command.`);
}

const AWAIT_WHOLE_LOG = verbatim`await leader.lastApplied = leader.lastIndex`;

/** Returns the lines after which a leader is ready for a change of the members, or null for any other refusal. */
function linesToWait(refusal: CommandRefusal): string | null {
  switch (refusal.code) {
    case 'must-commit-first':
      return refusal.hasNoEntry ? verbatim`start leader 1; ${AWAIT_WHOLE_LOG}` : AWAIT_WHOLE_LOG;
    case 'must-apply-earlier-terms':
    case 'must-apply-change':
    case 'must-complete-change':
      return AWAIT_WHOLE_LOG;
    default:
      return null;
  }
}
