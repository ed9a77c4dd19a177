// The tools of a recording. Its past can't be changed, but our own servers can go on from the moment shown.
import { ArrowRight, RotateCcw } from 'lucide-react';
import { missingState } from '../../../model/recording.ts';
import { listed } from '../../../wording/richText.ts';
import { secondsText } from '../../../wording/timeText.ts';
import { showStart } from '../../app/openRecording.ts';
import { session } from '../../session/pageSession.ts';
import { selectContinuedFrom, selectHasImpliedLogs, selectMissing } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';

export function ContinueRecording() {
  const missing = missingState(usePage(selectMissing));
  // Our servers can go on with the logs of one group, but not with another program's shards.
  const isOneRaft = usePage(({ world }) => !world?.setup.shards && !world?.ghost.services?.withoutRaft.length);
  const isImplied = usePage(selectHasImpliedLogs);
  if (!isOneRaft) return null;
  if (isImplied) {
    return (
      <div className="tools">
        <p>This file doesn’t have the servers’ own logs. Those shown are what each server has sent or confirmed.</p>
      </div>
    );
  }
  return (
    <div className="tools" role="toolbar" aria-label="Tools">
      {missing.length > 0 ? (
        <>
          <p>
            The servers’ {listed(missing)} can’t be read from this file. Record them, and more rules can be checked.
          </p>
          <button type="button" className="button" onClick={() => showStart(true)}>
            See inside your servers <ArrowRight aria-hidden />
          </button>
        </>
      ) : (
        <>
          <p>What would correct servers do with these terms, votes and logs?</p>
          <button type="button" className="button" onClick={() => void session.continueFromHere()}>
            Continue with correct Raft <ArrowRight aria-hidden />
          </button>
        </>
      )}
    </div>
  );
}

export function BackToRecording() {
  const from = usePage(selectContinuedFrom);
  return (
    <>
      <p
        className="tools-aside"
        title="They began with no messages on their way. Candidates started again as followers."
      >
        This page’s own servers took over at {secondsText(from?.at ?? 0)} s.
      </p>
      <button
        type="button"
        className="button tool"
        aria-label="Back to the recording"
        onClick={() => void session.backToRecording()}
      >
        <RotateCcw aria-hidden />
        <span>
          Back<span className="tools-aside"> to the recording</span>
        </span>
      </button>
    </>
  );
}
