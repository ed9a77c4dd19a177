// Keeps an older or a broken version of the lesson editor's text from being given out.
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { lessonRevision } from '../../../links/studentLink.ts';
import { t } from '../../../translations/translate.ts';
import { draftVerdict } from '../../store/draftVerdict.ts';
import type { PageState } from '../../store/store.ts';
import { CopyField } from './CopyField.tsx';

interface Props {
  /** The run that the children give out. */
  readonly run: Pick<PageState, 'isPreview' | 'scenario'>;
  readonly children: ReactNode;
}

/** If the run is the editor's preview, shows the children only once it's that of an accepted text. */
export function IfDraftAccepted({ run, children }: Props): ReactNode {
  const verdict = useStore(draftVerdict);
  if (!run.isPreview || (verdict.kind === 'accepted' && verdict.revision === lessonRevision(run.scenario)))
    return children;
  if (verdict.kind !== 'refused') return <p className="muted">{t`The editor is checking your lesson…`}</p>;
  return (
    <div className="share-refused">
      <div role="alert">
        <strong>{t`This lesson isn’t ready for students.`}</strong>
        <p>{verdict.reason}</p>
      </div>
      <CopyField label={t`To ask about your text, send it`} text={verdict.text} rows={3} button={t`Copy text`} />
    </div>
  );
}
