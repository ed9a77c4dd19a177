// Words the remark on a line: a fact of the run, and the line to write instead. For the editor and the CLI alike.
import type { Remark } from '../../model/scenario/lineRemark.ts';
import { t } from '../../translations/translate.ts';
import { subjectOf } from '../story/subject.ts';
import { sentences } from '../text/richText.ts';

export function remarkText(remark: Remark): string {
  const { instead } = remark;
  switch (remark.code) {
    case 'no-cut':
      return sentences(
        remark.emptySide
          ? t`This cuts nothing, because “${remark.emptySide}” selects nobody at this moment.`
          : t`This cuts nothing, because one side has all servers.`,
        t`For two sides, write a line such as “${remark.instead}”.`,
      );
    case 'missed-repair': {
      const { who } = subjectOf(remark.nodes);
      return t`This misses the fault of ${who}, which remains. To repair it, write “${remark.instead}”.`;
    }
    case 'no-leader-stored':
      return t`This stores nobody, because “${remark.selector}” selects nobody at this moment. To wait for a leader, write “${remark.instead}”.`;
    case 'needless-recovery':
      return sentences(
        t`“recover” is for replacing a lost cluster by force, but a majority is running.`,
        instead && t`To end the fault, write “${instead}”.`,
      );
  }
}

/** A part of a verdict. */
export const remarkedLineText = (line: number): string => t`line ${line} may not do what it says`;
