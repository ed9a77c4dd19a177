// Shows the current time of the run and its next event. During playback, both change so often that they would flood a screen
// reader, so they are hidden from it.

import type { ReactNode } from 'react';
import { NEVER } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import {
  selectBusy,
  selectIsLoaded,
  selectIsRecording,
  selectNextEvent,
  selectNextStepTime,
  selectPlaying,
  selectSearching,
  selectShownTime,
} from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { richWith } from '../../widgets/Rich.tsx';
import { countdownText, nextText } from './nextText.ts';

/** Shows the time, such as `2.164 s`. */
export function CurrentTime() {
  const shownAt = useThrottled('timeline', selectShownTime);
  const playing = usePage(selectPlaying);
  return (
    <div className="readout" aria-hidden={playing}>
      <p className="readout-now">
        <span className="readout-instant">{secondsText(shownAt)}</span>
        <span className="faint"> s</span>
      </p>
    </div>
  );
}

/** Shows what happens next, and how soon. */
export function NextEventLine() {
  const playing = usePage(selectPlaying);
  return (
    <div className="readout-line" aria-hidden={playing}>
      <NextText />
    </div>
  );
}

const FAINT = { faint: (words: ReactNode) => <span className="faint">{words}</span> };

function NextText() {
  const isLoaded = useThrottled('timeline', selectIsLoaded);
  const event = useThrottled('timeline', selectNextEvent);
  const nextAt = useThrottled('timeline', selectNextStepTime);
  const busy = useThrottled('timeline', selectBusy);
  const isRecording = usePage(selectIsRecording);
  const searching = useThrottled('timeline', selectSearching);
  if (searching !== null) {
    return (
      <p className="readout-next">
        <span>{t`searching for ${searching}…`}</span>
      </p>
    );
  }
  const goesOn = isRecording ? t`the recording continues` : t`the scenario continues`;
  const words = event ? nextText(event) : { text: goesOn, short: goesOn };
  const next = isLoaded && !busy && nextAt !== NEVER ? words : null;
  const nothingNext = isRecording ? t`the recording ends here` : t`no more events`;
  return (
    <p className="readout-next" title={next?.text}>
      {next === null ? (
        <span className="faint">{busy ? t`working…` : isLoaded ? nothingNext : t`starting…`}</span>
      ) : (
        <NextWithCountdown at={event?.at ?? nextAt} what={next.short} />
      )}
    </p>
  );
}

/** The time stands first, where it can't be read as a part of the event, and is never cut off. */
function NextWithCountdown({ at, what }: { readonly at: number; readonly what: string }): ReactNode {
  const shownAt = useThrottled('timeline', selectShownTime);
  const when = <span className="number">{countdownText(at - shownAt)}</span>;
  return <span>{richWith(FAINT)`<faint>next, ${when}: </faint>${what}`}</span>;
}
