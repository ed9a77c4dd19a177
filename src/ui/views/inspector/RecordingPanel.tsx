// For a recording, in the place of what to try: our own servers can go on from the moment shown.

import { ArrowRight, RotateCcw } from 'lucide-react';
import { missingState } from '../../../model/recording.ts';
import { listed } from '../../../wording/richText.ts';
import { secondsText } from '../../../wording/timeText.ts';
import { showStart } from '../../app/openRecording.ts';
import { session } from '../../session/pageSession.ts';
import { selectContinuedFrom, selectMissing } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';

export function RecordingPanel() {
  const from = usePage(selectContinuedFrom);
  const missing = missingState(usePage(selectMissing));
  if (missing.length > 0)
    return (
      <div className="recording-panel">
        <h2>See inside your servers</h2>
        <p className="muted">
          Their {listed(missing)} can’t be read from this file. Record them, and the page can check more rules.
        </p>
        <button type="button" className="button" onClick={() => showStart(true)}>
          Show me how <ArrowRight aria-hidden />
        </button>
      </div>
    );
  return from === null ? (
    <div className="recording-panel">
      <h2>What would correct Raft do?</h2>
      <p className="muted">
        Start this page’s own servers with the terms, votes and logs shown, and see what they do next.
      </p>
      <button type="button" className="button" onClick={() => void session.continueFromHere()}>
        Continue with correct Raft <ArrowRight aria-hidden />
      </button>
    </div>
  ) : (
    <div className="recording-panel">
      <p className="muted">
        These are this page’s own servers. They took over at {secondsText(from.at)} s of the recording, with no messages
        on their way. Candidates start again as followers.
      </p>
      <button type="button" className="button" onClick={() => void session.backToRecording()}>
        <RotateCcw aria-hidden /> Back to the recording
      </button>
    </div>
  );
}
