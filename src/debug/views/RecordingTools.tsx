// The toolbar of a recording. A recording can't be changed, but simulated servers can continue from the shown moment.

import { ArrowRight, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../translations/translate.ts';
import { showDebugStart } from '../../ui/app/debugArea.ts';
import {
  selectContinuedFrom,
  selectHasImpliedLogs,
  selectIsRecording,
  selectMissingData,
} from '../../ui/store/selectors.ts';
import { usePage } from '../../ui/store/store.ts';
import { Button, ButtonGroup } from '../../ui/widgets/Button.tsx';
import { richWith } from '../../ui/widgets/Rich.tsx';
import { secondsText } from '../../wording/text/richText.ts';
import { persistentPartsText } from '../findings/checkedRules.ts';
import { recordings } from '../page/openRecording.ts';
import { missingState } from '../recording/recording.ts';

export default function RecordingTools() {
  const isContinued = usePage(selectContinuedFrom) !== null;
  if (usePage(selectIsRecording)) return <ContinueRecording />;
  return isContinued && <BackToRecording />;
}

function ContinueRecording() {
  const missing = missingState(usePage(selectMissingData));
  // The simulator can continue one Raft group, but not another program's shards.
  const isOneRaft = usePage(({ world }) => !world?.setup.shards && !world?.ghost.services?.withoutRaft.length);
  const isImplied = usePage(selectHasImpliedLogs);
  if (!isOneRaft) return null;
  if (isImplied) {
    return (
      <div className="tools">
        <p>{t`This file doesn’t have the servers’ own logs. Those shown are what each server has sent or confirmed.`}</p>
      </div>
    );
  }
  return (
    <ButtonGroup className="tools" label={t`Tools`}>
      {missing.length > 0 ? (
        <>
          <p>{t`The servers’ ${persistentPartsText(missing)} can’t be read from this file. Record them, and more rules can be checked.`}</p>
          <Button onClick={() => showDebugStart(true)}>
            {t`How to record the ${persistentPartsText(missing)}`} <ArrowRight aria-hidden />
          </Button>
        </>
      ) : (
        <>
          <p>{t`What would correct servers do with these terms, votes and logs?`}</p>
          <Button onClick={() => void recordings.continueFromHere()}>
            {t`Continue with correct Raft`} <ArrowRight aria-hidden />
          </Button>
        </>
      )}
    </ButtonGroup>
  );
}

/** Marks words that are hidden when the toolbar is narrow. */
const aside = (words: ReactNode) => <span className="tools-aside">{words}</span>;

function BackToRecording() {
  const from = usePage(selectContinuedFrom);
  return (
    <>
      <p
        className="tools-aside"
        title={t`They began with no messages on their way. Candidates started again as followers.`}
      >
        {t`This page’s own servers took over at ${secondsText(from?.at ?? 0)} s.`}
      </p>
      <Button className="tool" aria-label={t`Back to the recording`} onClick={() => void recordings.backToRecording()}>
        <RotateCcw aria-hidden />
        <span>{richWith({ aside })`Back<aside> to the recording</aside>`}</span>
      </Button>
    </>
  );
}
