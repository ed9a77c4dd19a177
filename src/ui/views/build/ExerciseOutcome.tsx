// Shows the result of testing the user's code.
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { useScrollToNewest } from '../../browser/useScrollToNewest.ts';
import type { ExerciseResult } from './work.ts';

export function ExerciseOutcome({
  verdict,
  children,
}: {
  readonly verdict: ExerciseResult | null;
  readonly children?: ReactNode;
}) {
  const ref = useScrollToNewest<HTMLDivElement>(verdict);
  // The progress changes with every seed.
  useAnnouncement(
    verdict?.kind === 'running'
      ? t`Running your code…`
      : sentences(verdict?.text, verdict?.kind === 'failed' && verdict.call),
  );
  return (
    <div ref={ref} className={`task-outcome ${verdict?.kind ?? ''}`}>
      {verdict && (
        <div className="task-message">
          <p>{verdict.text}</p>
          {verdict.kind === 'failed' && verdict.call !== null && <code>{verdict.call}</code>}
        </div>
      )}
      {verdict?.kind === 'failed' && verdict.run !== null && (
        // biome-ignore lint/security/noBlankTarget: it's this page, and only with its opener does it know that the user has written this code
        <a href={verdict.run} target="_blank" rel="opener">{t`Show me the run`}</a>
      )}
      {children}
    </div>
  );
}
