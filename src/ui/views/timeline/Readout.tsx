// Where the run stands and what comes next.
import type { ReactNode } from 'react';
import { countText, secondsText } from '../../../wording/timeText.ts';
import {
  selectBusy,
  selectIsRecording,
  selectNextAt,
  selectSearching,
  selectShownAt,
  selectStep,
  selectUserCommands,
  selectWorld,
} from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { FirstSuggestion } from '../../suggestions/Suggestions.tsx';
import { ONE_PANEL, useMedia } from '../../widgets/useMedia.ts';
import { awayText, nextEvent } from './next.ts';

/** `2.164 s · step 1 318`, and under it what is next; on a phone what to try, which is behind a tab there. */
export function Readout() {
  const phone = useMedia(ONE_PANEL);
  const world = useThrottled('clock', selectWorld);
  const searching = useThrottled('clock', selectSearching);
  // A recording can't be changed, so there's nothing to try.
  const isRecording = usePage(selectIsRecording);
  const isFree = phone && world !== null && searching === null && !isRecording;
  return (
    <>
      <Numbers>{isFree ? null : <Next />}</Numbers>
      {isFree ? <FirstSuggestion world={world} /> : null}
    </>
  );
}

function Numbers({ children }: { readonly children: ReactNode }) {
  return (
    <div className="readout">
      <p className="readout-now">
        <span>
          <Instant />
          <span className="faint"> s</span>
        </span>
        <span className="muted readout-step">
          step <Step />
        </span>
      </p>
      {children}
    </div>
  );
}

function Instant() {
  const shownAt = useThrottled('clock', selectShownAt);
  return <span className="readout-instant">{secondsText(shownAt)}</span>;
}

function Step() {
  return <span className="number">{countText(useThrottled('clock', selectStep))}</span>;
}

function Next() {
  const world = useThrottled('clock', selectWorld);
  const nextAt = useThrottled('clock', selectNextAt);
  const busy = useThrottled('clock', selectBusy);
  const isRecording = usePage(selectIsRecording);
  const searching = useThrottled('clock', selectSearching);
  const userCommands = useThrottled('clock', selectUserCommands);
  if (searching !== null) {
    return (
      <p className="readout-next">
        <span>searching for {searching}…</span>
      </p>
    );
  }
  const next = world && !busy ? nextEvent(world, nextAt, userCommands, isRecording) : null;
  const nothingNext = isRecording ? 'the recording ends here' : 'nothing left to happen';
  return (
    <p className="readout-next" title={next?.text}>
      {next === null ? (
        <span className="faint">{busy ? 'working…' : world ? nothingNext : 'starting…'}</span>
      ) : (
        <>
          <span>
            <span className="faint">next: </span>
            {next.short}
          </span>
          <Away at={next.at} />
        </>
      )}
    </p>
  );
}

function Away({ at }: { readonly at: number }) {
  const shownAt = useThrottled('clock', selectShownAt);
  return <span className="number readout-away">{awayText(at - shownAt)}</span>;
}
