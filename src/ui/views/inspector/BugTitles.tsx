// Names the bugs of a process.
import type { ReactNode } from 'react';
import type { BugId } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { joinWithSemicolons } from '../../../wording/text/richText.ts';
import { rich } from '../../widgets/Rich.tsx';

export default function BugTitles({ bugs }: { readonly bugs: readonly BugId[] }): ReactNode {
  const titles = joinWithSemicolons(bugs.map((bug) => t(BUG_TEXTS[bug].title)));
  return <p className="secondary">{rich`<b>With a bug:</b> ${titles}.`}</p>;
}
