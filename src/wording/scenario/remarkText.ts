// Words the remark on a line: a fact of the run, and the line to write instead. For the editor and the CLI alike.
import type { Remark } from '../../model/scenario/lineRemark.ts';
import { t } from '../../translations/translate.ts';
import { subjectOf } from '../story/subject.ts';
import { plural, sentences } from '../text/richText.ts';

export function remarkText(remark: Remark): string {
  const { instead } = remark;
  const { who, size } = subjectOf('nodes' in remark ? remark.nodes : []);
  switch (remark.code) {
    case 'no-side':
      return sentences(
        t`${who} are on no side, so each of them is alone. To keep them together, write “${instead}”.`,
        remark.cut && t`To cut only one link, write “${remark.cut}”.`,
      );
    case 'no-cut':
      return sentences(
        remark.emptySide
          ? t`This cuts nothing, because “${remark.emptySide}” selects nobody at this moment.`
          : t`This cuts nothing, because one side has all servers.`,
        t`For two sides, write a line such as “${instead}”.`,
      );
    case 'cut-apart':
      return t`This also cuts ${who} off from each other, because here “rest” includes them. To keep them together, write “${instead}”.`;
    case 'still-down': {
      const { who: faulty, size: n } = subjectOf(remark.faulty);
      return sentences(
        plural(size, t`This restarts ${who}, which was running.`, t`This restarts ${who}, which were running.`),
        plural(n, t`${faulty} is still down.`, t`${faulty} are still down.`),
        t`To undo the crash, write “${instead}”.`,
      );
    }
    case 'still-disconnected': {
      const { who: faulty, size: n } = subjectOf(remark.faulty);
      return sentences(
        plural(size, t`This selects ${who}, which was connected.`, t`This selects ${who}, which were connected.`),
        plural(n, t`${faulty} is still disconnected.`, t`${faulty} are still disconnected.`),
        t`To undo that, write “${instead}”.`,
      );
    }
    case 'wider-word': {
      const { word, others } = remark;
      return t`“${word}” is a selector of its own, so this also selects ${who}. For only “${others}”, write “${instead}”.`;
    }
    case 'needless-recovery':
      return t`“recover” is for replacing a lost cluster by force, but a majority is running. To bring ${who} back, write “${instead}”.`;
  }
}

/** A part of a verdict. */
export const remarkedLineText = (line: number): string => t`line ${line} may not do what it says`;
