// A button that copies a lesson's link for students, or for the lecture.

import { Check, Link2 } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { asLectureLink } from '../../../links/lectureLink.ts';
import { encodeLink } from '../../../links/link.ts';
import { firstStopLink, studentLink } from '../../../links/studentLink.ts';
import { parse } from '../../../scenario/parse.ts';
import { t } from '../../../translations/translate.ts';
import { urlWithFragment } from '../../app/permalink.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { CopyLabel } from '../../widgets/CopyLabel.tsx';
import { copyText } from '../../widgets/copy.ts';

interface Props {
  readonly kind: 'students' | 'lecture';
  readonly text: string;
  /** The lesson has run without a problem. */
  readonly isReady: boolean;
}

export function LessonLink({ kind, text, isReady }: Props): ReactNode {
  const label = kind === 'students' ? t`Copy link for students` : t`Copy link for the lecture`;
  /** The lesson text whose link was copied. The link contains the text, so an edit needs a new link. */
  const [copied, setCopied] = useState<string | null>(null);
  // "Link copied" stays until the next press. The focus may return to the text before that.
  useEffect(() => {
    const presses = new AbortController();
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, () => setCopied(null), { capture: true, signal: presses.signal });
    return () => presses.abort();
  }, []);
  const copy = async () => {
    const parsed = parse(text);
    if (!parsed.ok) return;
    const link = kind === 'students' ? studentLink(parsed.scenario) : asLectureLink(firstStopLink(parsed.scenario));
    if (await copyText(urlWithFragment(`#${encodeLink(link)}`))) setCopied(text);
    else openDialog('share'); // The share dialog shows the link for copying by hand.
  };
  return (
    <Button className={kind === 'students' ? 'solid' : 'write-lecture'} disabled={!isReady} onClick={() => void copy()}>
      {copied === text ? <Check aria-hidden /> : <Link2 aria-hidden />}
      <CopyLabel label={label} copiedLabel={t`Link copied`} isCopied={copied === text} />
    </Button>
  );
}
